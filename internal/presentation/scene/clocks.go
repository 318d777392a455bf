package scene

import (
	"slices"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/fault"
)

var clockText = i18n.Area("clock")

// clocks holds what a run reveals about the nodes' wall clocks.
type clocks struct {
	jumps []clockJump
	drift map[trace.Node]int // in percent; 0 unless all of a server's leases agree on it
}

type clockJump struct {
	event int
	node  trace.Node
	by    time.Duration
}

// note records what e, the latest event of c, reveals.
func (k *clocks) note(c *trace.Cursor, e *trace.Event) {
	if e.Kind == trace.Fault && e.Fault == fault.JumpClock {
		k.jumps = append(k.jumps, clockJump{e.N, e.Node, e.By})
	}
	if percent, ok := fact.Drift(c, e); ok {
		if earlier, known := k.drift[e.Node]; known && earlier != percent {
			percent = 0
		}
		k.drift[e.Node] = percent
	}
}

// clockOffset returns the sum of the jumps of a node's clock so far. A restart does not reset a clock.
func (b *builder) clockOffset(n trace.Node) (offset time.Duration) {
	for _, jump := range b.clocks.jumps {
		if jump.node == n && jump.event < b.cursor.N() {
			offset += jump.by
		}
	}
	return offset
}

func (b *builder) hasServerClockJumped() bool {
	return slices.ContainsFunc(b.Servers, func(s Server) bool { return b.clockOffset(s.Node) != 0 })
}

// addClocks marks the running nodes whose clocks are wrong. A client's other notes are more urgent.
func (b *builder) addClocks() {
	if b.isPastIndex() {
		return
	}
	for i := range b.Servers {
		if s := &b.Servers[i]; !s.Down {
			s.Clock, s.BriefClock = b.describeClock(s.Node)
		}
	}
	for i := range b.Clients {
		if c := &b.Clients[i]; c.Note == "" && c.State != Crashed {
			c.Note, _ = b.describeClock(c.Node)
		}
	}
}

// describeClock says how a node's clock is wrong, or returns "". It also returns a shorter form.
func (b *builder) describeClock(n trace.Node) (note, brief string) {
	var jump, rate string
	switch offset := b.clockOffset(n); {
	case offset > 0:
		jump = "+" + fault.Duration(offset)
	case offset < 0:
		jump = "-" + fault.Duration(-offset)
	}
	switch percent := b.clocks.drift[n]; {
	case percent > 0:
		rate = clockText.T("fast", "percent", percent)
	case percent < 0:
		rate = clockText.T("slow", "percent", -percent)
	}
	brief = i18n.JoinClauses(jump, rate)
	if brief == "" {
		return "", ""
	}
	return clockText.T("wrong", "error", brief), brief
}
