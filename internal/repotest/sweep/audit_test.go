package sweep

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"lockstep/internal/fact"
	"lockstep/internal/scene"
	"lockstep/trace"
)

// A surface is a part of the display whose text is built from messages.
type surface struct {
	name    string
	grammar *grammar
	rules   []rule
	byKey   sync.Map // from a message key to the rules that cover it
}

var (
	previewClauses = &surface{name: "preview", grammar: newGrammar("branch", "fact.", true), rules: previewRules}
	previews       = &surface{name: "preview", grammar: newGrammar("branch", "", false), rules: previewRules}
	headlines      = &surface{name: "headline", grammar: newGrammar("scene", "", false), rules: headlineRules}
	situations     = &surface{name: "situation", grammar: newGrammar("situation", "", false), rules: situationRules}
	summaries      = &surface{name: "summary", grammar: newGrammar("summary", "", false), rules: summaryRules}
)

func (s *surface) rulesFor(key string) []rule {
	rules, ok := s.byKey.Load(key)
	if !ok {
		rules = slices.DeleteFunc(slices.Clone(s.rules), func(r rule) bool { return !r.covers(key) })
		s.byKey.Store(key, rules)
	}
	return rules.([]rule)
}

// A finding is a false statement.
type finding struct {
	class string // its surface and message key
	step  int    // 0 for the preview and the summary
	text  string
}

// An audit checks the display of one run against the fold of its events.
type audit struct {
	step      int
	checked   map[kind]int
	unchecked map[string]int     // the number of statements that no rule covers, by surface
	facts     map[*fact.Kind]int // the number of facts checked
	findings  []finding
}

func newAudit() *audit {
	return &audit{checked: map[kind]int{}, unchecked: map[string]int{}, facts: map[*fact.Kind]int{}}
}

// auditDisplay checks everything in d. If d has a preview, base is the run without the fault.
func auditDisplay(d *display, base *trace.Trace) *audit {
	a := newAudit()
	events := rawEvents(d.rec.Trace)
	final, state := newFold(d.rec.Trace).advance(events), newFold(d.rec.Trace)
	past := newHistory(d.rec.Trace, events, final)
	if d.preview != "" {
		a.checkPreview(d.preview, claim{fold: final, during: past.between(d.branch+1, never)}, events[d.branch].At, base)
	}
	for _, s := range d.steps {
		a.step = s.number
		c := claim{fold: state.advance(events[:s.N]), during: past.between(s.From, s.N), later: past.between(s.N, never)}
		a.checkText(headlines, s.picture.Headline+" "+s.picture.Outlook, c)
		a.checkNarration(s, c)
		a.checkFacts(past, s)
		a.checkPicture(s.picture, c)
	}
	a.step = 0
	for _, q := range d.rec.Questions {
		if !q.Withdrawn && len(q.Choices) > 0 && q.Event >= d.branch {
			a.expect(slices.Contains(q.Choices, q.AnswerText()), kind{"quiz", answering}, "choices", q.Ask, q.AnswerText())
		}
	}
	for _, text := range d.summary {
		a.checkText(summaries, text, claim{fold: final})
		a.checkProse("summary", text, claim{fold: final})
	}
	return a
}

// expect records the check of one statement.
func (a *audit) expect(ok bool, k kind, key string, text ...any) {
	a.checked[k]++
	if !ok {
		a.findings = append(a.findings, finding{k.surface + " " + key + " (" + k.topic + ")", a.step, strings.TrimSpace(fmt.Sprintln(text...))})
	}
}

// checkText checks each statement in text against the evidence in c. It returns the sentences that are not messages of
// the surface.
func (a *audit) checkText(s *surface, text string, c claim) (others string) {
	for _, c.statement = range s.grammar.parse(text) {
		rules := s.rulesFor(c.key)
		if c.key == "" {
			others += c.text
		} else if len(rules) == 0 {
			a.unchecked[s.name]++
		}
		for _, r := range rules {
			a.expect(r.holds(c), kind{s.name, r.topic}, c.key, c.text)
		}
	}
	return others
}

// checkPreview checks the preview of a fault at the given time. The incidents in c are those that follow the fault.
func (a *audit) checkPreview(text string, c claim, start trace.Time, base *trace.Trace) {
	for _, s := range previews.grammar.parse(text) {
		switch s.key {
		case "when":
			delay, precision := parseDuration(strings.NewReplacer("After", "", "At once", "0ms").Replace(s.args["when"]))
			then := c
			then.during = slices.DeleteFunc(slices.Clone(c.during), func(f incident) bool { return (f.at.Sub(start) - delay).Abs() > precision })
			unknown := a.checkText(previewClauses, strings.ReplaceAll(s.args["what"], " (they also overlap without this fault)", ""), then)
			a.expect(unknown == "" && len(then.during) > 0, kind{"preview", timing}, s.key, s.text)
		case "unchanged":
			original := newFold(base).advance(rawEvents(base))
			a.expect(slices.Equal(acquisitions(original.incidents), acquisitions(c.incidents)), kind{"preview", holding}, s.key, s.text)
			return
		default:
			a.expect(a.checkText(previews, s.text, c) == "", kind{"preview", holding}, "unknown", s.text)
		}
	}
}

// checkNarration checks the text of a step that no fact describes: the lesson's own, and the situation that replaces it.
func (a *audit) checkNarration(s step, c claim) {
	a.checkProse("narration", s.narration, c)
	for i := range s.selected {
		if s.selected[i].Kind == fact.Situation {
			a.checkText(situations, s.sentence(i), c)
		}
	}
}

// proseRules cover phrases in any text, including the free text of lessons.
var proseRules = []struct {
	topic  string
	phrase *regexp.Regexp
	holds  func(claim) bool
}{
	{holding, regexp.MustCompile(`\b(?P<who>[a-z]\d) (now |still |already )?holds the lock`), func(c claim) bool {
		return believedInStep(c) || c.hasEntry(c.args["who"])
	}},
	{waiting, regexp.MustCompile(`\b(?P<who>[a-z]\d) is (still )?waiting\.`), is("who", isPending)},
	{notifying, regexp.MustCompile(`\bwoke (every|only one)`), func(c claim) bool { return c.notifications > 0 }},
	{counting, regexp.MustCompile(`\b(?P<n>[\d,]+) (clients|waiters|members|servers|znodes|permits)\b`), func(c claim) bool { return c.number("n") != 1 }},
}

func (a *audit) checkProse(surface, text string, c claim) {
	for _, r := range proseRules {
		if m := r.phrase.FindStringSubmatch(text); m != nil {
			c.args = map[string]string{}
			for i, name := range r.phrase.SubexpNames() {
				c.args[name] = m[i]
			}
			a.expect(r.holds(c), kind{surface, r.topic}, "prose", text)
		}
	}
}

// checkPicture checks the shapes of the topology view.
func (a *audit) checkPicture(s *scene.Scene, c claim) {
	expect := func(ok bool, topic, key string, text ...any) { a.expect(ok, kind{"picture", topic}, key, text...) }
	expect(s.Requests == c.requests && s.Notifications == c.notifications, counting, "totals", s.Requests, "requests,", s.Notifications, "notifications")
	conflicting := c.conflicting()
	for _, client := range s.Clients {
		name, state := client.Name, client.State
		holder := state == scene.Holding || state == scene.Stale
		expect(holder == c.believes(name) && client.Conflict == slices.Contains(conflicting, name), holding, "holder", name, "is", state)
		expect((state == scene.Crashed) == c.crashed(name), failing, "crashed", name, "is", state)
		switch state {
		case scene.Holding:
			expect(c.hasEntry(name) || holdsByData(c.fold, name), holding, "granted", name, "is", state)
		case scene.Stale:
			expect(!c.uncontested(name), holding, "stale", name, "is", state)
		case scene.Waiting:
			expect(c.waits(name), waiting, "waiting", name, "is", state)
		}
	}
	for _, e := range s.Entries {
		if _, exists := c.znodes[e.Path]; len(c.znodes) > 0 {
			expect(exists != e.Missing, deleting, "entry", e.Path, "is", e.Label)
		}
	}
	for _, edge := range s.Edges {
		topic, ok := checkEdge(edge.Kind, s.Clients[edge.Client].Name, s.Entries[edge.Entry].Path, c)
		expect(ok, topic, string(edge.Kind), s.Clients[edge.Client].Name, edge.Kind, s.Entries[edge.Entry].Path)
	}
}

// checkEdge reports whether a client is related to the entry at path as an edge says.
func checkEdge(edge scene.EdgeKind, client, path string, c claim) (topic string, ok bool) {
	switch z, isZnode := c.znodes[path]; {
	case edge == scene.Owns:
		return holding, c.hasEntry(client) && (!isZnode || c.name(z.Maker) == client)
	case edge == scene.Notifies:
		return notifying, did(c.during, wakes)(client) || c.awaitsNotification(client)
	case edge == scene.Watches && len(c.znodes) > 0:
		return waiting, c.hasWatch(client, path, false) || c.hasWatch(client, path, true) || c.procs[client].WaitOn == path
	}
	return waiting, c.waits(client)
}
