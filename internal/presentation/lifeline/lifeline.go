// Package lifeline describes the strip that shows, on a time axis, what keeps each session or lease alive:
//
//	c1      •────────♥━━━✗━━━━━ timeout 6 s ━━━━┫━━━◷ check    expired at 10 s
//	c2      •────────♥────────♥────────♥────────♥────          heard 993 ms ago
//	   0 s      2 s      4 s      6 s      8 s      10 s       ♥ heartbeat
//
// A [Strip] holds no pixels or terminal cells; the terminal, the pages and the SVG export each draw it. It depends only on the
// events before its moment, so it also serves a run that is still growing. Labels are in lifeline.txt under internal/i18n/messages.
package lifeline

import (
	"slices"
	"time"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
)

var msg = i18n.Area("lifeline")

// MaxRows is the most rows that a strip needs. Further rows would only repeat the healthy one.
const MaxRows = 4

// A Run makes the strips of one recording.
type Run struct {
	index       *view.Lifetimes
	tick        time.Duration // 0 if it is unknown, and for leases
	isExact     bool          // the deadlines are not merely upper bounds
	hasEnsemble bool          // a follower may yet report a heartbeat, so the check that expires a session cannot be forecast
	hasLeases   bool
	hasManyKeys bool
	vacancy     findings.Vacancy // the one that the ending of the run names, if any
}

// Of returns the lifelines of a recording, or nil if no timeout decides its outcome.
func Of(rec *scenarios.Recording) *Run {
	t := rec.Trace
	if !t.Kept() || rec.Captured() {
		return nil
	}
	r := &Run{index: view.LifetimesOf(t), isExact: !servicetraits.BoundsDeadlines(t), hasLeases: !servicetraits.Of(t).Tree}
	if !slices.ContainsFunc(r.index.All, r.isDecisive) {
		return nil
	}
	if !r.hasLeases {
		r.tick = rec.Tick()
		r.hasEnsemble = len(view.ServersAt(t.Cursor()).Nodes) > 1
	}
	if rec.PlayedOut() {
		if ending := rec.Findings().Ending; ending != nil {
			r.vacancy = ending.Vacancy
		}
	}
	r.hasManyKeys = slices.ContainsFunc(r.index.All, func(l *view.Lifetime) bool { return l.Key != r.index.All[0].Key })
	return r
}

// isDecisive reports whether the timeout of a life matters while the servers are healthy: it passes, a fault lets it run down, or
// only renewals keep a lease from running out.
func (r *Run) isDecisive(whole *view.Lifetime) bool {
	if whole.Start().Event >= r.index.FirstServerFault || whole.Ending == view.Forced {
		return false
	}
	l := whole.UpTo(r.index.FirstServerFault)
	outlastsFirstLease := r.hasLeases && l.Timer().At >= l.Timers[0].Deadline
	return l.Ending == view.TimedOut || len(l.Faults) > 0 || outlastsFirstLease
}

// Rows returns the number of rows that the strips of the run can fill, at most [MaxRows].
func (r *Run) Rows() int { return min(len(r.index.All), MaxRows) }

// Options says what a strip shows.
type Options struct {
	Rows int // the most rows that fit
	// HideFuture omits when a timeout will pass, which could give away the answer to a question.
	HideFuture bool
}

// A Strip is the lifelines at one moment. Its spans, marks and axis all lie within [From, To].
type Strip struct {
	Rows     []Row
	Omitted  int // the number of sessions or leases that have no row
	From, To trace.Time
	Now      trace.Time

	Legend string // explains the mark [KeepAlive]
	Note   string // says why there are no rows

	unit time.Duration // the finest division of the axis
}

// A Row is one session or lease.
type Row struct {
	Client trace.Node // NoNode for a key that has no token
	Name   string
	Spans  []Span // to be drawn in this order
	Marks  []Mark // to be drawn in this order, over the spans
	Status string
	Alarm  bool // it has expired, or its client is silent
}

// A SpanKind is the meaning of a part of a row.
type SpanKind string

// The kinds of span.
const (
	Alive   SpanKind = "alive"   // from the start to the end, or to now
	Silence SpanKind = "silence" // a timeout runs down, because the client is silent
	Lease   SpanKind = "lease"   // the lease of a healthy client runs down
	Tick    SpanKind = "tick"    // the timeout has passed, and the server has yet to act
)

// A Span is a period of a row. Any part after [Strip.Now] is a forecast, which holds unless the client makes contact.
type Span struct {
	Kind     SpanKind
	From, To trace.Time
	Labels   []string // alternatives, the longest first
}

// A MarkKind is the meaning of a point of a row.
type MarkKind string

// The kinds of mark.
const (
	Contact   MarkKind = "contact"   // the start, or a request
	KeepAlive MarkKind = "keepalive" // a heartbeat or renewal
	Crash     MarkKind = "crash"
	Pause     MarkKind = "pause"
	Partition MarkKind = "partition"
	Recovery  MarkKind = "recovery" // a pause or partition ends
	Timeout   MarkKind = "timeout"  // the session timeout passes
	Expiry    MarkKind = "expiry"
)

// A Mark is a point of a row.
type Mark struct {
	Kind       MarkKind
	At         trace.Time
	IsForecast bool
}

// At returns the strip at the cursor, and at the time of its state.
func (r *Run) At(c *trace.Cursor, o Options) *Strip {
	s := &Strip{Now: c.State().At}
	switch {
	case c.N() > r.index.FirstServerFault:
		s.Note = msg.T("none.server_fault")
		return s
	case c.N() > view.MaxLifetimeEvents:
		s.Note = msg.T("none.long_run")
		return s
	}
	all := r.linesAt(c)
	lines := choose(all, o.Rows)
	if len(lines) == 0 {
		return s
	}
	s.Omitted = len(all) - len(lines)
	s.frame(lines[0], r.tick, o.HideFuture)
	slices.SortFunc(lines, compareByClient)
	for _, l := range lines {
		row := r.row(l, o.HideFuture)
		row.Name = r.name(c.Trace(), l)
		s.Rows = append(s.Rows, s.clip(row))
	}
	s.Legend = msg.T("legend.heartbeat")
	if r.hasLeases {
		s.Legend = msg.T("legend.renewal")
	}
	return s
}

// Text describes the strip in sentences, as an alternative to the picture.
func (s *Strip) Text() string {
	sentences := []string{s.Note}
	for _, row := range s.Rows {
		sentences = append(sentences, msg.T("text.row", "name", row.Name, "status", row.Status))
	}
	if s.Omitted > 0 {
		sentences = append(sentences, msg.N("text.omitted", s.Omitted))
	}
	return i18n.JoinSentences(sentences...)
}

// OmittedLabel returns a short label that counts the omitted rows, or "" if there are none.
func (s *Strip) OmittedLabel() string {
	if s.Omitted == 0 {
		return ""
	}
	return msg.T("name.omitted", "n", s.Omitted)
}
