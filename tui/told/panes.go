package told

import (
	"slices"

	"lockstep/internal/service/traits"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/tui/pane"
)

// The panes beside the timeline and the why.
const (
	Lanes = iota
	Queue
	Znodes
	Sessions
	Counts
	Servers
	Account
	Source
	NumPanes
)

// Panes are those of a run, and which of them are there from the beginning.
func Panes(rec *scenarios.Recording) (panes [NumPanes]pane.Pane, opened [NumPanes]bool) {
	panes = [NumPanes]pane.Pane{pane.NewLanes(), pane.NewQueue(), pane.NewZnodes(), pane.NewSessions(), pane.NewCounts(),
		pane.NewServers(), pane.NewAccount(), pane.NewSource()}
	service := traits.Of(rec.Trace)
	if service.Rows {
		panes[Znodes] = pane.NewRows()
	} else if !service.Tree {
		panes[Znodes] = pane.NewKeys()
	}
	if service.Leases {
		panes[Sessions] = pane.NewLeases()
	}
	locks := rec.Plan.UsesLock()
	opened[Lanes], opened[Queue], opened[Znodes] = true, locks, !locks
	return panes, opened
}

// Never is later than the end of any run.
const Never = int(^uint(0) >> 1)

// MostLooked bounds how many events are looked at one by one.
const MostLooked = 20_000

// Joins says after how many events of a run each pane is on the screen.
type Joins []int

// NewJoins says it of the panes that are there although no text has spoken of what they show: counts when the lock is first
// given up, the account when somebody first reads it, servers when one has said something of itself, which only real ones do.
func NewJoins(rec *scenarios.Recording) Joins {
	at := slices.Repeat(Joins{Never}, NumPanes)
	marks := rec.Trace.Summary().Landmarks
	if i := slices.IndexFunc(marks, func(l trace.Landmark) bool { return l.Mark == trace.ReleasedMark }); i >= 0 {
		at[Counts] = marks[i].Event + 1
	}
	if used := rec.Trace.Summary().Entries; len(used) > 0 {
		at[Account] = used[0].Event + 1
	}
	at[Servers] = firstEvent(rec.Trace, func(e *trace.Event) bool { return e.Work.What == trace.Reports })
	return at
}

// Observe records the moment as the first at which pane p is shown, if the step needs that pane.
func (j Joins) Observe(p int, shown pane.Pane, moment *pane.Moment) {
	if n := moment.N(); j[p] > n && Needs(shown, moment) {
		j[p] = n
	}
}

// Needs reports whether the current step needs a pane. The step's events decide. In a user's own
// scenario, the narrator can also bring up a pane by mentioning its subject.
func Needs(p pane.Pane, moment *pane.Moment) bool {
	if pane.Relevant(p, moment) {
		return true
	}
	if moment.Rec.Plan.Scenario.Lesson() != "" {
		return false
	}
	from := max(moment.From, moment.Told)
	for n := from; n < min(moment.N(), from+mostNarrated); n++ {
		if e := moment.Cursor.At(n); e.Kind == trace.Say && SpeaksOf(p, moment, e.Text) {
			return true
		}
	}
	return false
}

// mostNarrated bounds the search for narration, which is at the start of a step.
const mostNarrated = 100

// Note is like Observe, but decides by whether text mentions the subject of the pane.
func (j Joins) Note(p int, shown pane.Pane, moment *pane.Moment, text string) {
	if n := moment.N(); j[p] > n && SpeaksOf(shown, moment, text) {
		j[p] = n
	}
}

// firstEvent is after how many events the first is there that something is true of; Never if there is none among those
// that are looked at.
func firstEvent(t *trace.Trace, is func(*trace.Event) bool) int {
	c := t.Cursor()
	for n := range min(t.Len(), MostLooked) {
		if e := c.At(n); is(&e) {
			return n + 1
		}
	}
	return Never
}

// SpeaksOf reports whether a text about a moment speaks of what a pane shows.
func SpeaksOf(p pane.Pane, moment *pane.Moment, text string) bool {
	s, ok := p.(pane.Subject)
	return ok && s.Told(moment, text)
}
