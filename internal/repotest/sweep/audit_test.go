package sweep

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tracelaws"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A doubtfulStatement is a statement that is false, or that no rule checks.
type doubtfulStatement struct {
	class string // its surface and message key
	step  int    // 0 for the preview and the summary
	text  string
}

// An audit checks the display of one run against the fold of its events.
type audit struct {
	step     int
	checked  map[kind]int
	facts    map[*fact.Kind]int // the number of facts checked
	findings []doubtfulStatement
}

func newAudit() *audit {
	return &audit{checked: map[kind]int{}, facts: map[*fact.Kind]int{}}
}

// auditDisplay checks everything in d. If d has a preview, base is the run without the fault.
func auditDisplay(d *display, base *trace.Trace) *audit {
	a := newAudit()
	a.checkLaws(d.rec)
	events := rawEvents(d.rec.Trace)
	final, state := newFold(d.rec.Trace).advance(events), newFold(d.rec.Trace)
	past := newHistory(d.rec.Trace, events, final)
	end := claim{fold: final, m: past.after(never)}
	if d.preview != "" {
		c := end
		c.during, c.start = past.between(d.branch+1, never), events[d.branch].At
		if d.rec.Moves[len(d.rec.Moves)-1].Act != "" { // an act has no event of its own
			c.during, c.start = past.between(d.branch, never), events[d.branch-1].At
		}
		c.isDriven = d.rec.Driven()
		c.branch = d.branch
		c.original = newFold(base).advance(rawEvents(base))
		a.checkText(previews, d.preview, c)
	}
	for _, s := range d.steps {
		a.step = s.number
		c := claim{fold: state.advance(events[:s.End]), m: past.after(s.End), during: past.between(s.From, s.End), later: past.between(s.End, never)}
		a.checkText(headlines, s.picture.Headline+" "+s.picture.Outlook, c)
		a.checkNarration(s, c)
		a.checkFacts(past, s)
		a.checkPicture(s.picture, c)
		a.checkQueue(s.queue, c)
	}
	a.step = 0
	for _, q := range d.rec.Questions {
		if !q.Withdrawn && len(q.Choices) > 0 && q.Event >= d.branch {
			a.expect(slices.Contains(q.Choices, q.AnswerText()), kind{"quiz", answering}, "choices", q.Ask, q.AnswerText())
		}
	}
	a.checkText(blockers, d.blocker, end)
	a.checkSummary(summaries, d.summary, ownText(d.rec), end)
	a.checkProse("summary", strings.Join(d.summary, "\n"), end)
	if d.printed != "" {
		a.checkPrinted(d, end)
	}
	return a
}

// checkLaws checks that the trace does not contradict itself, which the other rules take for granted.
func (a *audit) checkLaws(rec *scenarios.Recording) {
	releasesWrongMode := strings.HasSuffix(rec.Plan.Scenario.File, "wrong-release.yaml") // its job does that on purpose
	for _, v := range tracelaws.Check(rec.Trace) {
		isIntended := releasesWrongMode && v.Law == tracelaws.ReleaseMatchesGrant
		a.expect(isIntended, kind{"trace", "laws"}, string(v.Law), v)
	}
}

// expect records the check of one statement.
func (a *audit) expect(ok bool, k kind, key string, text ...any) {
	a.checked[k]++
	if !ok {
		a.findings = append(a.findings, doubtfulStatement{k.surface + " " + key + " (" + k.topic + ")", a.step, strings.TrimSpace(fmt.Sprintln(text...))})
	}
}

// checkText checks each statement in text against the evidence in c.
func (a *audit) checkText(s *surface, text string, c claim) {
	for _, r := range s.judge(text, c) {
		a.expect(r.ok, r.kind, r.key, r.text)
	}
}

// checkSummary checks the paragraphs of a summary, each of which may start with one of the scenario's own lines.
func (a *audit) checkSummary(s *surface, paragraphs, own []string, c claim) {
	own = trimmedLines(own)
	slices.SortFunc(own, func(a, b string) int { return len(b) - len(a) })
	var rest []string
	for _, line := range trimmedLines(paragraphs) {
		if i := slices.IndexFunc(own, func(text string) bool { return strings.HasPrefix(line+" ", text+" ") }); i >= 0 {
			line = line[len(own[i]):]
		}
		rest = append(rest, line)
	}
	a.checkText(s, strings.Join(rest, "\n"), c)
}

// trimmedLines splits texts into lines without indentation or a leading symbol, and drops the empty ones.
func trimmedLines(texts []string) (lines []string) {
	for line := range strings.Lines(strings.Join(texts, "\n")) {
		if line = strings.TrimSpace(strings.TrimLeft(line, " ✓✗?")); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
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
		return believedInStep(c) || c.hasEntry(c.arg("who"))
	}},
	{waiting, regexp.MustCompile(`\b(?P<who>[a-z]\d) is (still )?waiting\.`), is("who", isPending)},
	{notifying, regexp.MustCompile(`\bwoke (every|only one)`), func(c claim) bool { return c.notifications > 0 }},
	{counting, regexp.MustCompile(`\b(?P<n>[\d,]+) (clients|waiters|members|servers|znodes|permits)\b`), func(c claim) bool { return c.number("n") != 1 }},
	{failing, regexp.MustCompile(`(?P<who>` + namePattern + `)('s watchdog)? (stops renewing|cannot renew[^.]*\. [^.]*\bstops)`), stopsRenewing},
}

// stopsRenewing reports whether a client sends no further renewal until it requests the lock again.
func stopsRenewing(c claim) bool {
	who := c.node("who")
	return !slices.ContainsFunc(c.m.requests[who], func(x *exchange) bool {
		return x.request.Purpose == trace.Renew && x.sent >= c.m.n && !c.m.did(who, c.m.n, x.sent, requests)
	})
}

func (a *audit) checkProse(surface, text string, c claim) {
	for _, r := range proseRules {
		for _, m := range r.phrase.FindAllStringSubmatch(text, -1) {
			c.args = namedGroups(r.phrase, m)
			c.trial = &trial{}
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
		return holding, c.hasEntry(client) && (!isZnode || c.name(z.Creator) == client)
	case edge == scene.Notifies:
		return notifying, did(c.during, wakes)(client) || c.awaitsNotification(client)
	case edge == scene.Watches && len(c.znodes) > 0:
		return waiting, c.hasWatch(client, path, false) || c.hasWatch(client, path, true) || c.procs[client].WaitOn == path
	}
	return waiting, c.waits(client)
}
