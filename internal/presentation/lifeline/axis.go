package lifeline

import (
	"slices"
	"strconv"
	"time"

	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// zoomLevels lists the lengths of the axis, in timeouts. There are few, so that the scale seldom changes. At the last one,
// heartbeats are barely distinguishable.
var zoomLevels = []time.Duration{2, 3, 4, 6, 8, 12}

// frame chooses the period that the strip shows. It zooms out before it scrolls, so that the timeout of the most important line
// stays in view beside the present.
func (s *Strip) frame(focus *line, tick time.Duration, hideFuture bool) {
	const longestTimeout = 365 * 24 * time.Hour // keeps the arithmetic from overflowing
	timer := focus.Timer()
	timeout := max(time.Millisecond, min(roundLength(timer.Length), longestTimeout))
	s.unit = tick
	if tick == 0 || tick > timeout {
		s.unit = roundUnit(timeout / 5)
	}
	last := s.Now
	if focus.runsDown() && !hideFuture {
		last = max(last, min(timer.Deadline, s.Now.Add(2*timeout)))
	}
	first := s.floor(focus.decisiveFrom().Add(-timeout / 3)) // room for the heartbeat before
	for _, level := range zoomLevels {
		for _, from := range []trace.Time{0, first} {
			s.From = from
			s.To = from.Add(level * timeout)
			if last <= s.To {
				return
			}
		}
	}
	length := zoomLevels[0] * timeout
	s.From = s.floor(last.Add(s.unit - length))
	s.To = s.From.Add(length)
}

// decisiveFrom returns the start of the part of a line that explains its state: its timeout, the silence that it has just
// survived, or its latest contacts.
func (l *line) decisiveFrom() trace.Time {
	timer := l.Timer()
	switch {
	case l.Ending == view.TimedOut:
		return l.expiredTimer().At
	case l.isSilent:
		return timer.At
	}
	recent := timer.At.Add(-timer.Length)
	if silences := l.survivedSilences(); len(silences) > 0 && silences[len(silences)-1].To >= recent {
		return silences[len(silences)-1].From
	}
	return recent
}

// floor rounds a time down to a division of the axis, but not below zero.
func (s *Strip) floor(t trace.Time) trace.Time { return max(0, t-t%trace.Time(s.unit)) }

// roundUnit returns the longest of 1 ms, 2 ms, 5 ms, 10 ms and so on that does not exceed d, or else the first.
func roundUnit(d time.Duration) time.Duration {
	decade := time.Millisecond
	for decade*10 <= d {
		decade *= 10
	}
	for _, factor := range []time.Duration{5, 2} {
		if factor*decade <= d {
			return factor * decade
		}
	}
	return decade
}

// clip removes what lies outside the strip's period from a row.
func (s *Strip) clip(row Row) Row {
	row.Marks = slices.DeleteFunc(row.Marks, func(m Mark) bool { return m.At < s.From || m.At > s.To })
	row.Spans = slices.DeleteFunc(row.Spans, func(p Span) bool { return p.To < s.From || p.From > s.To })
	for i, p := range row.Spans {
		row.Spans[i].From = max(p.From, s.From)
		row.Spans[i].To = min(p.To, s.To)
	}
	return row
}

// Position returns where a time lies on the axis, from 0 to 1.
func (s *Strip) Position(t trace.Time) float64 {
	return float64(t-s.From) / float64(max(1, s.To-s.From))
}

// A Division is a labelled point of the axis.
type Division struct {
	At    trace.Time
	Label string
}

// Axis divides the axis into at most n parts. If the server's tick is known, each part is a whole number of ticks.
func (s *Strip) Axis(n int) (divisions []Division) {
	if len(s.Rows) == 0 || n < 1 {
		return nil
	}
	unit := trace.Time(s.unit)
	for (s.To-s.From)/trace.Time(n) > unit {
		unit *= 2
	}
	for i := s.From / unit; i <= s.To/unit; i++ {
		if t := i * unit; t >= s.From {
			divisions = append(divisions, Division{t, instant(t)})
		}
	}
	return divisions
}

// instant formats a time of the run in seconds, to the millisecond.
func instant(t trace.Time) string {
	return i18n.Display.T("seconds", "n", strconv.FormatFloat(float64(t.Milliseconds())/1000, 'f', -1, 64))
}

// Length formats the length of a timeout, lease or tick.
func Length(d time.Duration) string {
	switch d = roundLength(d); {
	case d < time.Second:
		return i18n.Display.T("milliseconds", "n", d.Milliseconds())
	case d < 10*time.Minute:
		return instant(trace.Time(d))
	}
	return fault.Duration(d)
}

// roundLength rounds to three digits, because the trace has a lease only as the time between two events.
func roundLength(d time.Duration) time.Duration {
	precision := time.Millisecond
	for precision < time.Second && d >= 1000*precision {
		precision *= 10
	}
	return d.Round(precision)
}
