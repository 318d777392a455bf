package costs

import (
	"slices"
	"time"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/comparability"
	"lockstep/trace"
)

// The totals alone misjudge a lock that polls. Its requests depend on how long the lock is held, which differs between scenarios,
// and it can save requests by leaving the lock free for longer.

// A timing holds the durations that put the counts of a run in context.
type timing struct {
	hold   time.Duration // see [comparability.TypicalHold]
	unheld time.Duration // see [trace.Summary.Unheld]
	polled bool          // see [trace.Summary.Polled]
}

func timingOf(s *trace.Summary) timing {
	return timing{comparability.TypicalHold(s), s.Unheld, s.Polled}
}

// holds returns the hold of each scenario, over all runs that are ranked.
func (t *Table) holds() []comparability.Hold {
	holds := make([]comparability.Hold, len(t.Scenarios))
	for _, r := range comparableRows(t.Rows) {
		for i, c := range r.Costs {
			holds[i] = holds[i].Merge(c.Hold)
		}
	}
	return holds
}

// longerHoldNote returns the [comparability.LongerHoldNote] of the table, with names formatted by quote.
func (t *Table) longerHoldNote(quote func(string) string) string {
	if t.incomparableRow() != nil {
		return ""
	}
	var names []string
	for _, name := range t.Scenarios {
		names = append(names, quote(name))
	}
	return comparability.LongerHoldNote(names, t.holds())
}

// TimingNotes says how long the clients of each scenario hold the lock, and how long it stays free while one of them wants it.
// It is empty unless the costs can be compared, and the holds differ or matter. It formats names with quote.
func (t *Table) TimingNotes(quote func(string) string) []string {
	hold, unheld := t.describeTiming(quote)
	if hold == "" {
		return nil
	}
	if !slices.ContainsFunc(t.runs(), func(c Cost) bool { return c.timing.polled }) {
		return []string{hold, unheld}
	}
	return []string{hold, unheld, msg.T("timing.polls")}
}

// describeTiming returns the sentences of [Table.TimingNotes] that have figures, or empty strings.
func (t *Table) describeTiming(quote func(string) string) (hold, unheld string) {
	if t.incomparableRow() != nil {
		return "", ""
	}
	rows := comparableRows(t.Rows)
	if !rows[len(rows)-1].holdsDiffer() && !slices.ContainsFunc(t.holds(), comparability.Hold.Matters) {
		return "", ""
	}
	var holds, delays []string
	for i, name := range t.Scenarios {
		var longest time.Duration
		for _, r := range rows {
			longest = max(longest, r.Costs[i].timing.unheld)
		}
		holds = append(holds, describeDuration(quote(name), rows[len(rows)-1].Costs[i].timing.hold))
		delays = append(delays, describeDuration(quote(name), longest))
	}
	unheld = msg.T("timing.unheld", "times", i18n.List(delays))
	if len(rows) > 1 { // a chart has more sizes than a table, and may find a longer time
		unheld = msg.T("timing.unheld.sizes", "times", i18n.List(delays))
	}
	return msg.T("timing.hold", "times", i18n.List(holds)), unheld
}

func describeDuration(name string, d time.Duration) string {
	if d < time.Second {
		return msg.T("timing.ms", "lock", name, "ms", d.Milliseconds())
	}
	return msg.T("timing.seconds", "lock", name, "seconds", roundedSeconds(d.Milliseconds()))
}

// holdsDiffer reports whether the runs of a row hold the lock for such different times that their lengths say nothing about the
// locks. The tolerance allows for Lockstep's own waits on real servers.
func (r *Row) holdsDiffer() bool {
	const tolerance = 500 * time.Millisecond
	return slices.ContainsFunc(r.Costs, func(c Cost) bool { return (c.timing.hold - r.Costs[0].timing.hold).Abs() > tolerance })
}
