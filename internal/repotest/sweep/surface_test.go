package sweep

import (
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/i18n"
)

// A surface is a part of the display whose text is built from messages. It accepts only the messages that have a rule.
type surface struct {
	name  string
	rules ruleBook
	grammar
}

// A ruleBook holds rules by the area of their messages.
type ruleBook map[string][]rule

// surfaces lists every surface, including those that parse a placeholder of another.
var surfaces []*surface

var (
	headlines  = newSurface("headline", " ", ruleBook{"scene": headlineRules})
	situations = newSurface("situation", " ", ruleBook{"situation": situationRules})
	previews   = newSurface("preview", " ", ruleBook{"branch": slices.Concat(previewRules, idleRules), "acts": pendingDropRules,
		"check": blockerRules, "overhold": overholdRules})
	blockers  = newSurface("blocker", " ", ruleBook{"check": blockerRules})
	summaries = newSurface("summary", " ", ruleBook{"summary": summaryRules, "check": blockerRules, "findings": findingRules,
		"overhold": overholdRules})
	runOutputs = newSurface("run", " ", ruleBook{"run": runRules, "summary": summaryRules, "check": blockerRules, "findings": findingRules,
		"overhold": overholdRules})
	queueRows  = newSurface("queue", "", ruleBook{"pane": slices.Concat(queueStatusRules, queueCompoundRules)})
	queueNotes = newSurface("queue", "", ruleBook{"pane": queueNoteRules})
)

func newSurface(name, separator string, book ruleBook) *surface {
	s := &surface{name: name, rules: book, separator: separator}
	for area := range book {
		for key, message := range i18n.Area(area).English() {
			if rules := book.find(area, key); len(rules) > 0 {
				s.add(key, message, rules)
			}
		}
	}
	s.sort()
	surfaces = append(surfaces, s)
	return s
}

// find returns the rules of a message.
func (b ruleBook) find(area, key string) []rule {
	return slices.DeleteFunc(slices.Clone(b[area]), func(r rule) bool { return !slices.Contains(strings.Fields(r.keys), baseKey(key)) })
}

// A ruling is the result of one check of a statement.
type ruling struct {
	kind
	key, text string
	ok        bool
}

func isUpheld(rulings []ruling) bool { return every(rulings, func(r ruling) bool { return r.ok }) }

// judge checks each statement in text against the evidence in c. A statement is true if one of its readings is.
func (s *surface) judge(text string, c claim) (all []ruling) {
	c.previous = statement{}
	for _, readings := range s.parse(text) {
		rulings := s.judgeReading(readings[0], c)
		for i := 1; i < len(readings) && !isUpheld(rulings); i++ {
			if other := s.judgeReading(readings[i], c); isUpheld(other) {
				rulings = other
			}
		}
		all = append(all, rulings...)
		c.previous = readings[0]
	}
	return all
}

// judgeReading applies the rules of a statement. It rejects text that matches no message with a rule, and a value that
// no rule has looked at.
func (s *surface) judgeReading(st statement, c claim) []ruling {
	if st.key == "" {
		return []ruling{{kind{s.name, unchecked}, "text", st.text, false}}
	}
	c.statement = st
	c.trial = &trial{}
	for _, r := range st.rules {
		ok := r.holds(c)
		c.rulings = append(c.rulings, ruling{kind{s.name, r.topic}, st.key, st.text, ok})
	}
	for name := range st.args {
		if !slices.Contains(c.read, name) && isUpheld(c.rulings) {
			c.rulings = append(c.rulings, ruling{kind{s.name, unchecked}, st.key + " {" + name + "}", st.text, false})
		}
	}
	return c.rulings
}

// sweptMessages gives the keys, by area, of the messages from which the surfaces are built.
var sweptMessages = map[string]string{"branch": "*", "scene": "*", "situation": "*", "summary": "*", "run": "*", "findings": "*",
	"acts": "idle.*", "check": "because.*", "pane": "queue.*", "story": "requests*"}

// exemptions lists the swept messages that have no rule, as patterns for "area/key". No surface accepts them, except
// where ownText yields the exact words.
var exemptions = []struct{ reason, keys string }{
	{"It quotes the scenario or its expectations, and must equal a line of ownText.",
		`summary/end.definition summary/end.hint summary/end.other summary/end.some.w summary/end.stopped
		run/question run/passed run/failed run/next.* run/compare run/source run/unchecked run/unmet run/stopped run/survived
		run/leak.check run/unfinished*`},
	{"It fills a placeholder, which the rule of the enclosing message checks.",
		`branch/when.* branch/lock branch/clients branch/request* scene/clients scene/name.* situation/lock* summary/past.clients summary/past.until.*`},
	{"It names a shape of the picture. checkPicture checks the shapes, and TestViewsAgree the labels of the clients.",
		`scene/client.* scene/role.* scene/server.* scene/entry.* scene/message.* scene/tree.* scene/text.* scene/account* scene/cost*
		scene/crashed scene/paused scene/expired scene/partitioned* scene/disconnected* scene/token scene/delayed scene/timer.due
		scene/service.* scene/vacancy.*`},
	{"It is help, a prompt or a notice, and says nothing about the events of a run.",
		`pane/queue.name pane/queue.help scene/fault.* branch/scripted branch/toolarge summary/picks summary/right summary/wrong
		summary/unanswered summary/score summary/end.score run/abridged run/quiz.* run/progress.* run/settled* acts/idle.lease`},
	{"It needs real servers. The scripts of package cmd/lockstep test it.", `run/servers.* run/sentinels`},
	{"It needs a longer run than any experiment has. Package tui/internal/topology tests it.", `scene/omission*`},
	{"It predicts what follows the run. Package tui/internal/player tests it by letting the time pass.", `acts/idle.failover`},
	{"It needs a promise, a faulty recipe or a run without events, which no experiment has. Package internal/analysis/findings tests it.",
		`findings/sharing findings/locked-out* findings/wakeup findings/requests findings/herd findings/polling findings/invariant
		findings/unrelated-znode findings/missing-znode findings/error.unknown findings/not-judged`},
	{"Another feature shows it: the checker, an edit, a comparison, a recording of real clients, a full report or a warning.",
		`check/because.error* check/because.deleted check/because.overtaken check/because.resources check/because.locked-out*
		check/because.fails-on-free-lock check/because.blocked-by-waiters check/because.cannot-finish check/because.piles-up
		check/because.not-released check/because.long-lease check/because.never-returns check/because.requests check/because.invariant*
		summary/verify.* summary/lock.* summary/end.same summary/end.witnessed summary/end.full summary/end.some summary/end.failed
		scene/release.* scene/headline.first pane/queue.first* pane/queue.placed branch/cutoff* run/dialect.* run/variant`},
}

func matches(pattern, key string) bool {
	ok, _ := path.Match(pattern, key)
	return ok
}

// A message that no experiment happens to show needs a rule too.
func TestEveryMessageHasRuleOrExemption(t *testing.T) {
	var patterns []string
	for _, e := range exemptions {
		patterns = append(patterns, strings.Fields(e.keys)...)
	}
	used := map[string]bool{}
	for area, keys := range sweptMessages {
		for _, key := range slices.Sorted(maps.Keys(i18n.Area(area).English())) {
			name := area + "/" + baseKey(key)
			hasRule := slices.ContainsFunc(surfaces, func(s *surface) bool { return len(s.rules.find(area, key)) > 0 })
			switch i := slices.IndexFunc(patterns, func(pattern string) bool { return matches(pattern, name) }); {
			case i >= 0 && hasRule:
				t.Errorf("%s has a rule, and is also exempted by %s", name, patterns[i])
			case i >= 0:
				used[patterns[i]] = true
			case !hasRule && matches(keys, key):
				t.Errorf("%s has neither a rule nor an exemption", name)
			}
		}
	}
	for _, pattern := range patterns {
		if !used[pattern] {
			t.Errorf("the exemption %s matches no message", pattern)
		}
	}
}

// A rule must not outlive its message.
func TestRulesNameExistingMessages(t *testing.T) {
	for _, s := range surfaces {
		for _, r := range slices.Concat(slices.Collect(maps.Values(s.rules))...) {
			for key := range strings.FieldsSeq(r.keys) {
				if !slices.ContainsFunc(s.patterns, func(p pattern) bool { return p.key == key }) {
					t.Errorf("%s: there is no message %s", s.name, key)
				}
			}
		}
	}
}
