// Package releasecost divides the requests of a run among its releases, so that a front end can draw one bar for each.
// The bars of a herd form a triangle, and those of a queue a flat line.
//
// Call [Of] for each run, and draw its [Run.Columns] on the [Scale] of all runs. [Ratio] compares their totals.
package releasecost

import (
	"context"
	"slices"

	"lockstep/scenarios"
	"lockstep/trace"
)

// minReleases is the number of bars that it takes to show a trend. The last release wakes no client.
const minReleases = 3

// A Cost counts the messages of a part of a run.
type Cost struct {
	Requests      int `json:"requests"`
	Notifications int `json:"notifications"`
	Messages      int `json:"messages"` // requests, replies and notifications
}

// CostOf returns the cost of a whole run.
func CostOf(r *scenarios.Result) Cost { return Cost{r.Requests["total"], r.WatchEvents, r.Messages} }

func (c Cost) minus(other Cost) Cost {
	return Cost{c.Requests - other.Requests, c.Notifications - other.Notifications, c.Messages - other.Messages}
}

// A Bar counts everything that is sent from the start of one release until the next release or the end of the run. That
// includes polls and the requests of newly arrived clients, so that the bars account for the total.
type Bar struct {
	Release int `json:"release"` // counting from 1
	Event   int `json:"event"`   // the event that starts the release
	Waiters int `json:"waiters"` // the clients that are then trying to acquire a lock
	Cost
}

// A Run holds the bars of one run. Join, Other and Bars add up to Total.
type Run struct {
	// Join is the cost of queueing all clients, and Other the rest of what is sent before the first release. If the two cannot
	// be told apart, Other has both.
	Join  Cost  `json:"join"`
	Other Cost  `json:"other"`
	Bars  []Bar `json:"bars"`
	Total Cost  `json:"total"`
}

// Releases returns the events at which the releases of a run start. It reads only the trace's summary.
func Releases(t *trace.Trace) (events []int) {
	for _, l := range t.Summary().Landmarks {
		if l.Kind == trace.ReleasedMark {
			events = append(events, l.Event)
		}
	}
	return events
}

// HasTrend reports whether a run has enough bars to be worth drawing. It reads only the trace's summary.
func HasTrend(t *trace.Trace) bool { return t.Kept() && len(Releases(t)) >= minReleases }

// Of returns the bars of a trace, which must keep its events. It replays much of the trace, so an interactive caller should
// run it in the background. It fails only if ctx is done.
func Of(ctx context.Context, t *trace.Trace) (*Run, error) {
	total := costAt(t.Head())
	r := &Run{Other: total, Total: total}
	releases := Releases(t)
	if len(releases) == 0 {
		return r, nil
	}
	r.Join = joiningCost(t, releases[0])
	c := t.Cursor()
	c.Seek(releases[0])
	r.Other = costAt(c.State()).minus(r.Join)
	for i, start := range releases {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		end := t.Len()
		if i+1 < len(releases) {
			end = releases[i+1]
		}
		before := costAt(c.State())
		waiters := countWaiters(c.State())
		c.Seek(end)
		r.Bars = append(r.Bars, Bar{Release: i + 1, Event: start, Waiters: waiters, Cost: costAt(c.State()).minus(before)})
	}
	return r, nil
}

func costAt(s *trace.State) Cost { return Cost{s.Counts.Total(), s.Counts.Notices, s.Counts.Messages} }

func countWaiters(s *trace.State) (n int) {
	for i := range s.Procs {
		if p := &s.Procs[i]; p.Phase == trace.Acquiring && p.Health != trace.Crashed {
			n++
		}
	}
	return n
}

// TotalAfter returns the cost up to the end of the first n releases.
func (r *Run) TotalAfter(n int) Cost {
	total := r.Total
	for _, b := range r.Bars[max(0, min(n, len(r.Bars))):] {
		total = total.minus(b.Cost)
	}
	return total
}

// Columns returns at most limit bars. If there are more releases, each column is the tallest of several consecutive bars, so
// that no peak is hidden.
func (r *Run) Columns(limit int) []Bar {
	n := max(0, min(limit, len(r.Bars)))
	columns := make([]Bar, n)
	for i := range columns {
		columns[i] = Tallest(r.Bars[i*len(r.Bars)/n : (i+1)*len(r.Bars)/n])
	}
	return columns
}

// Tallest returns the first of the bars with the most requests, or the zero Bar if there are none.
func Tallest(bars []Bar) (tallest Bar) {
	for i, b := range bars {
		if i == 0 || b.Requests > tallest.Requests {
			tallest = b
		}
	}
	return tallest
}

// Scale returns the requests of the tallest bar of the runs, and at least 1.
func Scale(runs ...*Run) int {
	top := 1
	for _, r := range runs {
		top = max(top, Tallest(r.Bars).Requests)
	}
	return top
}

// Reference returns the costliest release of a herd of r's size, for a chart that shows r alone to share a scale with. On a scale
// of its own, the constant cost of a queue would fill the chart, and look higher than that of a herd.
func (r *Run) Reference() *Run {
	const requestsPerWaiter = 2
	waiters := max(0, len(r.Bars)-1)
	return &Run{Bars: []Bar{{Release: 1, Requests: requestsPerWaiter * waiters}}}
}

// Summarizes reports whether the bars belong in the summary of a run, because its result is its cost: a chosen number of
// clients take turns, and nothing goes wrong.
func Summarizes(rec *scenarios.Recording) bool {
	isIncident := func(l trace.Landmark) bool {
		return l.Kind == trace.FaultMark || l.Kind == trace.ExpiryMark || l.Kind == trace.ViolationMark
	}
	scales := rec.Plan.Scenario.HasClientCount() && HasTrend(rec.Trace)
	takesTurns := rec.Result.MaxHolders == 1 && len(rec.Result.Waiting) == 0
	return scales && takesTurns && !slices.ContainsFunc(rec.Trace.Summary().Landmarks, isIncident)
}
