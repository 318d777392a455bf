package sweep

import (
	"fmt"
	"maps"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/fact"
	"lockstep/trace"
)

// The evidence is what a check sees of a fact about one subject.
type evidence struct {
	*fact.Fact
	*history
	who    trace.Node   // the subject, or NoNode
	e      *trace.Event // the event at which the fact happened to that subject
	x      *exchange    // the request that the fact is about; all its events are never if there is none
	parent *fact.Fact   // the fact that a consequence follows
	found  []fact.Fact  // all the facts of the step, before selection

	start, end moment // of the step
	before, at moment // just before and after e
}

// A check tests one claim of a fact's message.
type check func(*evidence) bool

// factRules gives the checks that a fact of each kind must pass. They follow from its message in narration.txt.
type factRules map[*fact.Kind][]check

var rulesByKind = func() factRules {
	rules := factRules{}
	for _, table := range []factRules{lockRules, faultRules, sessionRules, znodeRules, messageRules, commandRules, leaseRules, causeRules} {
		maps.Copy(rules, table)
	}
	return rules
}()

func TestEveryKindHasRule(t *testing.T) {
	for _, k := range fact.Kinds {
		if len(rulesByKind[k]) == 0 {
			t.Errorf("no rule checks facts of the kind %s", k.Name)
		}
	}
}

// sampledEvents limits auditEvents, except in the full sweep.
const sampledEvents = 100

// auditEvents checks the facts of each event as a step of its own, which is how a learner follows single messages.
func auditEvents(t *trace.Trace) *audit {
	a, events := newAudit(), rawEvents(t)
	h, c := newHistory(t, events, newFold(t).advance(events)), t.Cursor()
	for n := range events {
		if !*all && n >= sampledEvents {
			break
		}
		c.Seek(n + 1)
		facts := fact.Step(c, n, n, nil)
		a.checkTruth(h, step{From: n, NarrateFrom: n, End: n + 1, facts: facts, selected: fact.Select(cloneFacts(facts))})
	}
	return a
}

// checkFacts checks that the facts of a step are true, in order and complete.
func (a *audit) checkFacts(h *history, s step) {
	a.checkOrder(h, s, a.checkTruth(h, s))
	a.checkComplete(h, s)
	a.checkOutcomes(h, s)
}

// checkTruth checks the facts before and after selection. For each selected fact, it returns the event of each subject.
func (a *audit) checkTruth(h *history, s step) (events [][]int) {
	for i := range s.facts {
		a.checkFact(h, s, &s.facts[i], nil, "unselected")
	}
	for i := range s.selected {
		f := &s.selected[i]
		events = append(events, a.checkFact(h, s, f, nil, "selected"))
		if f.Kind.Importance == fact.Essential && f.Kind.Parent != nil {
			brief := f.Brief()
			a.checkFact(h, s, &brief, nil, "brief of "+f.Kind.Name+" as")
		}
	}
	return events
}

// checkFact checks a fact and its consequences for each subject, and returns the events at which it happened to them.
func (a *audit) checkFact(h *history, s step, f, parent *fact.Fact, stage string) (events []int) {
	a.facts[f.Kind]++
	subjects := f.Who
	if len(subjects) == 0 {
		subjects = []trace.Node{trace.NoNode}
	}
	c := &evidence{Fact: f, history: h, parent: parent, found: s.facts, start: h.after(s.From), end: h.after(s.End)}
	for _, c.who = range subjects {
		failed := c.locate(s)
		if failed >= 0 {
			a.report(fmt.Sprintf("%s fact %s (%s)", stage, f.Kind.Name, describeCheck(f.Kind, failed)), h, s, describeFact(h, f))
		}
		events = append(events, c.e.N)
	}
	for i := range f.Then {
		a.checkFact(h, s, &f.Then[i], f, stage)
	}
	return events
}

// locate moves c to the event at which the fact is true of its subject. A merged fact has only the first subject's
// event, so the others' are looked for in the step. If there is none, locate returns the index of a failing check;
// otherwise -1.
func (c *evidence) locate(s step) (failed int) {
	if len(c.Who) > 1 || c.Kind == fact.LeaseEnded {
		for i := range s.facts {
			f := &s.facts[i]
			if f.Kind.General() == c.Kind.General() && f.Event >= c.Event && slices.Contains(f.Who, c.who) && c.try(f.Event, f.Cause) < 0 {
				return -1
			}
		}
		for n := c.Event; n < s.End; n++ {
			if c.try(n, n) < 0 {
				return -1
			}
		}
	}
	return c.try(c.Event, c.Cause)
}

var noExchange = &exchange{client: trace.NoNode, server: trace.NoNode, sent: never, served: never, replied: never, received: never}

// try moves c to an event, and returns the index of the first check that fails there, or -1.
func (c *evidence) try(event, cause int) (failed int) {
	c.e, c.x = &c.events[event], c.exchanges[cause]
	c.before, c.at = c.after(event), c.after(event+1)
	if c.x == nil {
		c.x = noExchange
	}
	checks := rulesByKind[c.Kind]
	failed = slices.IndexFunc(checks, func(holds check) bool { return !holds(c) })
	if failed < 0 && (event < c.start.n || event >= c.end.n || !reactsAsTold(c)) {
		return len(checks)
	}
	return failed
}

// reactsAsTold checks the variant of a message that says what the subject did next.
func reactsAsTold(c *evidence) bool {
	if c.Next == fact.NoAction || c.Next == fact.SendsOther {
		return true
	}
	next := c.first(c.e.N+1, never, func(e *trace.Event) bool {
		return e.Node == c.who && (e.Kind == trace.Wait || e.Kind == trace.Phase || e.Kind == trace.Send && e.Msg.Class == trace.Request)
	})
	if next == nil {
		return false
	}
	switch c.Next {
	case fact.Waits:
		return next.Kind == trace.Wait
	case fact.Holds:
		return c.did(c.who, next.N, next.N+1, acquires)
	case fact.Lists:
		return next.Msg.Op == trace.GetChildren
	}
	return next.Msg.Op == trace.Create
}

func describeCheck(k *fact.Kind, index int) string {
	if index == len(rulesByKind[k]) {
		return "its event or the subject's reaction"
	}
	f := runtime.FuncForPC(reflect.ValueOf(rulesByKind[k][index]).Pointer())
	file, line := f.FileLine(f.Entry())
	return fmt.Sprintf("check %d, %s:%d", index+1, filepath.Base(file), line)
}

func describeFact(h *history, f *fact.Fact) string {
	var who, nodes []string
	for _, n := range f.Who {
		who = append(who, h.trace.Name(n))
	}
	for _, n := range f.Nodes {
		nodes = append(nodes, h.trace.Name(n))
	}
	return strings.Join(strings.Fields(fmt.Sprintln(f.Kind.Name, f.Variant, who, labeled("event", f.Event), "other="+h.trace.Name(f.Other),
		nodes, f.Path, labeled("count", f.Count), labeled("total", f.Total), labeled("number", f.Number), labeled("timeout", f.Timeout),
		labeled("span", f.Span), labeled("time", f.Time), labeled("next", f.Next))), " ")
}

func (a *audit) report(class string, h *history, s step, what string) {
	a.findings = append(a.findings, doubtfulStatement{class, a.step, fmt.Sprintf("%s, in events %d to %d: %s", what, s.From, s.End-1, s.narration)})
}

// checkOrder checks that the facts are in event order, and that merging has not told any subject's part too early:
// before an earlier fact about that subject, or before an earlier essential fact. events is the result of checkTruth.
func (a *audit) checkOrder(h *history, s step, events [][]int) {
	a.checked[kind{"narration", ordering}]++
	for _, facts := range [][]fact.Fact{s.facts, s.selected} {
		for i := 1; i < len(facts); i++ {
			if facts[i].Event < facts[i-1].Event {
				a.report("order of events", h, s, describeFact(h, &facts[i-1])+" precedes "+describeFact(h, &facts[i]))
			}
		}
	}
	for i := range s.selected {
		merged := &s.selected[i]
		for j := i + 1; j < len(s.selected) && len(merged.Who) > 1; j++ {
			later := &s.selected[j]
			for k, who := range merged.Who {
				own := slices.Index(later.Who, who)
				if own >= 0 && events[j][own] < events[i][k] || later.Kind.Importance == fact.Essential && later.Event < events[i][k] {
					what := fmt.Sprintf("%s's part, at event %d, of %s precedes %s", h.trace.Name(who), events[i][k], describeFact(h, merged), describeFact(h, later))
					a.report("order of merged "+merged.Kind.General().Name, h, s, what)
					break
				}
			}
		}
	}
}
