package pane

import (
	"maps"
	"slices"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/playback"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A Moment is the user's position in a run, together with the display options.
type Moment struct {
	Rec         *scenarios.Recording
	Cursor      *trace.Cursor // positioned after N events
	From        int           // the current step is the events [From, N)
	NarrateFrom int           // if greater than From, the first event to narrate
	Repeaters   []trace.Node  // clients that act in a repeated step; see scenarios.Step
	Look        *look.Look
	Narrator    story.Narrator

	Follow trace.Node // client that the user follows, or NoNode
	Filter string     // if set, show only diagram rows that match this text
	Causes bool       // draw the causal chain of the newest row

	NoQuestions bool // leave the scenario's questions out, because the quiz is off or the screen asks elsewhere

	lockName   string     // if set, restricts the moment to this lock
	view       *view.View // cached result of View, valid if N equals viewAt and the cursor's state is viewOf
	viewAt     int
	viewOf     *trace.State
	obstacles  []status.Obstacle // cached with statuses
	statuses   []status.Client   // cached for status, valid if view is statusView
	statusView *view.View
	reasons    story.Reasons // cached result of Reasons, valid if reasonsAt is {From, NarrateFrom, N}
	reasonsAt  [3]int
	stepTopics topics // cached result of topics, valid if topicsAt is {From, NarrateFrom, N}
	topicsAt   [3]int
	previous   *Moment
}

// beforeStep returns the moment just before the current step.
func (m *Moment) beforeStep() *Moment {
	if m.previous == nil || m.previous.Rec != m.Rec {
		m.previous = &Moment{Rec: m.Rec, Cursor: m.Trace().Cursor()}
	}
	b := m.previous
	b.Look, b.Narrator, b.Follow, b.Filter = m.Look, m.Narrator, m.Follow, m.Filter
	b.Cursor.Seek(m.From)
	return b
}

// N returns the number of events before the cursor.
func (m *Moment) N() int { return m.Cursor.N() }

// Trace returns the trace of the run.
func (m *Moment) Trace() *trace.Trace { return m.Cursor.Trace() }

// State returns the state of [Moment.View]. It is valid until the cursor moves.
func (m *Moment) State() *trace.State { return m.View().State() }

// Now returns the time of the latest event.
func (m *Moment) Now() trace.Time { return m.Cursor.State().At }

// View returns the lock's holders and waiters at the cursor.
func (m *Moment) View() *view.View {
	if m.view == nil || m.viewAt != m.N() || m.viewOf != m.Cursor.State() {
		m.view, m.viewAt, m.viewOf = view.At(m.Cursor), m.N(), m.Cursor.State()
		if m.lockName != "" {
			m.view = m.view.Only(m.lockName)
		}
	}
	return m.view
}

// status returns the status of client n at the cursor.
func (m *Moment) status(n trace.Node) status.Client {
	if v := m.View(); m.statusView != v {
		m.statuses, m.statusView = status.All(m.Cursor, v), v
		m.obstacles = status.Obstacles(m.Trace(), v, m.statuses)
	}
	return m.statuses[n]
}

// perLock returns a copy of m restricted to each lock, sorted by lock name. If the run has at most one lock, it returns
// only m.
func (m *Moment) perLock() []*Moment {
	if len(m.Trace().Permits) < 2 {
		return []*Moment{m}
	}
	var all []*Moment
	for _, name := range slices.Sorted(maps.Keys(m.Trace().Permits)) {
		single := *m
		single.lockName, single.view = name, m.View().Only(name)
		all = append(all, &single)
	}
	return all
}

// Servers returns the state of the servers at the cursor.
func (m *Moment) Servers() *view.Servers { return m.View().Servers() }

// Reasons returns the explanation of the current step. The result is cached.
func (m *Moment) Reasons() story.Reasons {
	if at := [3]int{m.From, m.NarrateFrom, m.N()}; m.reasons == nil || m.reasonsAt != at {
		m.reasons, m.reasonsAt = m.Narrator.Step(m.Cursor, m.From, m.NarrateFrom, m.Repeaters), at
		if m.NoQuestions {
			m.reasons = playback.Statements(m.Rec, m.reasons, m.Cursor)
		}
		if note, event := playback.OverholdNote(m.Rec, m.From, m.N()); note != "" {
			m.reasons = m.reasons.With(note, event)
		}
	}
	return m.reasons
}

// OmitsQuestionAt reports whether an event asks a question that is to be left out.
func (m *Moment) OmitsQuestionAt(event int) bool {
	return m.NoQuestions && playback.AsksAt(m.Rec, event)
}

// Server returns the server whose data the panes show. In a ZooKeeper ensemble, it prefers a running server, and then
// the one with the newest tree.
func (m *Moment) Server() trace.Node { return m.Servers().Shown }

// isPartitioned reports whether n is partitioned from every other server. Crashed servers are ignored unless all the
// others have crashed. It reports false if there is no other server.
func (m *Moment) isPartitioned(n trace.Node) bool { return m.Servers().CutOff(m.State(), n) }

// A Pane is one view of a run.
type Pane interface {
	// Name returns the pane's title, in one or two words.
	Name() string
	// View renders m as h lines of w cells. Neither w nor h is negative. View must leave the cursor where it found it.
	View(m *Moment, w, h int) []string
	// Help describes the pane and its keys for the help screen.
	Help() string
}

// Keyed is a pane that handles its own keys.
type Keyed interface {
	Pane
	// Key handles the key with the given Bubble Tea name, and reports whether the pane recognized it.
	Key(m *Moment, key string) bool
}
