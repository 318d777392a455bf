package agreement

import "lockstep/trace"

// pollThreshold is the number of times that a client must send the same request during an acquire, without being
// notified in between, to count as polling. Two is too few: a client that subscribes checks once before and once after
// subscribing.
const pollThreshold = 3

// polling identifies the requests that clients repeat while waiting for a lock. The number of such requests depends on
// timing.
type polling struct {
	ops       map[trace.Op]bool // operations that at least one client used for polling
	acquiring map[trace.Op]int  // number of requests sent during an acquire, by operation
}

func findPolling(t *trace.Trace) polling {
	type request struct {
		server trace.Node
		op     trace.Op
		path   string
	}
	p := polling{map[trace.Op]bool{}, map[trace.Op]int{}}
	repeats := map[trace.Node]map[request]int{}
	for c := t.Cursor(); ; {
		e, ok := c.Next()
		switch {
		case !ok:
			return p
		case e.Kind != trace.Send && e.Kind != trace.Recv || t.Nodes[e.Node].Role != trace.Process:
		case c.State().Procs[e.Node].Phase != trace.Acquiring || e.Msg.Class == trace.Notice:
			delete(repeats, e.Node)
		case e.Msg.Class == trace.Request:
			if repeats[e.Node] == nil {
				repeats[e.Node] = map[request]int{}
			}
			r := request{e.Peer, e.Msg.Op, e.Msg.Path}
			p.acquiring[r.op]++
			repeats[e.Node][r]++
			if repeats[e.Node][r] >= pollThreshold {
				p.ops[r.op] = true
			}
		}
	}
}

// addCount adds a row for a number of messages. The values must be equal or, if they include polling, within a factor
// of 2.
func (r *Report) addCount(what string, sim, real int, polled bool) {
	r.addEqual(what, sim, real)
	if polled {
		row := &r.Rows[len(r.Rows)-1]
		row.Rule, row.OK = "polling: within a factor of 2", max(sim, real) <= 2*min(sim, real)
	}
}
