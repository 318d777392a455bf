package player

import "lockstep/trace"

// A position measures how far a run has come. Event numbers and times differ between the backends, so it counts the events that
// both record.
type position struct {
	cursor                   *trace.Cursor
	faults, expiries, phases int64
	narrations               int64
	deliveries               int64 // of the lock's replies and notifications
	ignoresNarration         bool  // a timed replay has none
}

// advance moves forward until n events have passed.
func (p *position) advance(n int) {
	nodes := p.cursor.Trace().Nodes
	for p.cursor.N() < n {
		e, ok := p.cursor.Next()
		if !ok {
			return
		}
		switch e.Kind {
		case trace.Fault:
			p.faults++
		case trace.Expired:
			p.expiries++
		case trace.Phase:
			p.phases++
		case trace.Say:
			if !p.ignoresNarration {
				p.narrations++
			}
		case trace.Recv:
			if nodes[e.Node].Role == trace.Process && e.Msg.Class.IsLockTraffic() {
				p.deliveries++
			}
		}
	}
}

// distance returns the differences between two positions. Those that matter most to a what-if come first, and the others only
// break ties.
func (p *position) distance(q *position) []int64 {
	return []int64{
		abs(p.faults - q.faults),
		abs(p.phases-q.phases) + abs(p.expiries-q.expiries),
		abs(p.narrations - q.narrations),
		abs(p.deliveries - q.deliveries),
		abs(int64(p.cursor.State().At - q.cursor.State().At)),
	}
}

func abs(n int64) int64 { return max(n, -n) }
