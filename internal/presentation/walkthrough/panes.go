package walkthrough

import (
	"slices"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/course"
	"lockstep/internal/presentation/pane"
	"lockstep/scenarios"
	"lockstep/trace"
)

// Indexes of the panes in the result of [Panes]. The timeline and the explanation are not included.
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

// Panes returns the panes for a run, and reports which of them are open from the start.
func Panes(rec *scenarios.Recording) (panes [NumPanes]pane.Pane, opened [NumPanes]bool) {
	panes = [NumPanes]pane.Pane{pane.NewLanes(), pane.NewQueue(), pane.NewZnodes(), pane.NewSessions(), pane.NewCounts(),
		pane.NewServers(), pane.NewAccount(), pane.NewSource()}
	service := servicetraits.Of(rec.Trace)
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

// Never is an event number beyond the end of any run.
const Never = int(^uint(0) >> 1)

// MaxScannedEvents limits how many events of a run are examined individually.
const MaxScannedEvents = 20_000

// A PaneSchedule holds, for each pane, the number of events after which it opens automatically, or [Never].
type PaneSchedule []int

// NewPaneSchedule schedules the panes that appear at fixed points: the counts at the first release, the account at its
// first access, and the servers at the first status report, which only real servers send.
func NewPaneSchedule(rec *scenarios.Recording) PaneSchedule {
	at := slices.Repeat(PaneSchedule{Never}, NumPanes)
	keyEvents := rec.Trace.Summary().Landmarks
	if i := slices.IndexFunc(keyEvents, func(l trace.Landmark) bool { return l.Kind == trace.ReleasedMark }); i >= 0 {
		at[Counts] = keyEvents[i].Event + 1
	}
	if accesses := rec.Trace.Summary().Accesses; len(accesses) > 0 {
		at[Account] = accesses[0].Event + 1
	}
	at[Servers] = eventsUntil(rec.Trace, func(e *trace.Event) bool { return e.Work.Kind == trace.Reports })
	return at
}

// Observe schedules a pane to open at the given moment if the current step needs it. The pane is passed as shown, and p
// is its index in s. Observe does nothing if the pane is already scheduled to open earlier.
func (s PaneSchedule) Observe(p int, shown pane.Pane, moment *pane.Moment) {
	if n := moment.N(); s[p] > n && Needs(shown, moment) {
		s[p] = n
	}
}

// Needs reports whether the current step needs pane p, judging by the step's events. In a user-written scenario, the
// narrator can also bring up a pane by mentioning its subject.
func Needs(p pane.Pane, moment *pane.Moment) bool {
	if pane.Relevant(p, moment) {
		return true
	}
	if course.IsLesson(moment.Rec.Plan.Scenario) {
		return false
	}
	from := max(moment.From, moment.NarrateFrom)
	for n := from; n < min(moment.N(), from+maxNarrationEvents); n++ {
		if e := moment.Cursor.At(n); e.Kind == trace.Say && Mentions(p, moment, e.Text) {
			return true
		}
	}
	return false
}

// maxNarrationEvents is the number of events at the start of a step that are searched for narration.
const maxNarrationEvents = 100

// eventsUntil returns the number of events up to and including the first event that satisfies pred. It returns Never if
// there is no such event among the first MaxScannedEvents.
func eventsUntil(t *trace.Trace, pred func(*trace.Event) bool) int {
	c := t.Cursor()
	for n := range min(t.Len(), MaxScannedEvents) {
		if e := c.At(n); pred(&e) {
			return n + 1
		}
	}
	return Never
}

// Mentions reports whether text, which describes moment, mentions what pane p shows.
func Mentions(p pane.Pane, moment *pane.Moment, text string) bool {
	s, ok := p.(pane.Subject)
	return ok && s.Told(moment, text)
}
