package histories

import (
	"math"
	"sort"
	"strconv"
	"time"

	"lockstep/trace"
	"lockstep/zk"
)

// never is the event number of something that does not happen. It is greater than all real event numbers.
const never = math.MaxInt

// Hold is one acquisition of the lock. The fields from Requested to SessionEnd are event numbers.
type Hold struct {
	Proc       trace.Node
	Number     int // sequence number in the queue, or -1
	Requested  int // call of acquire
	Acquired   int // return of acquire
	Exited     int // when the process stopped considering itself the holder, or never
	Freed      int // earliest time that the lock may have become available, or never
	Released   int // successful return of release, or never
	SessionEnd int // earliest time that the session may have ended, or never
	session    int64
}

// Ticket is a sequence number that a process received when it joined the queue.
type Ticket struct {
	Proc         trace.Node
	Number       int
	Call, Return int
}

// Access is one access to the register.
type Access struct {
	Proc         trace.Node
	Call, Return int // event numbers; Return is never if the outcome is unknown
	Done         int // number of the last event at which it can have taken effect: its return or a crash
	Write        bool
	Token        int64 // 0 for none
	Value        int   // value read or written
	Refused      bool
	session      int64 // session of its process
}

// History holds the operations of a run's processes and their results, in trace order.
type History struct {
	Trace       *trace.Trace
	Holds       []Hold
	Tickets     []Ticket
	Accesses    []Access
	sessionEnds map[int64]int // number of the earliest event at which each session may have ended
}

// Read extracts the history from a trace, whose events must have been kept.
func Read(t *trace.Trace) *History {
	h := &History{Trace: t, sessionEnds: map[int64]int{}}
	r := reader{History: h, contenders: make([]contender, len(t.Nodes)), znodeLost: map[int64]int{}}
	for n := range r.contenders {
		r.contenders[n] = contender{number: -1, hold: -1, access: -1}
	}
	for c := t.Cursor(); ; {
		e, ok := c.Next()
		if !ok {
			break
		}
		r.times = append(r.times, e.At)
		r.handleEvent(e, c.State())
	}
	for i := range h.Holds {
		h.Holds[i].applySessionEnd(h.sessionEnds)
	}
	return h
}

// applySessionEnd sets SessionEnd, and lowers Freed to it if the session ended first.
func (h *Hold) applySessionEnd(ends map[int64]int) {
	h.SessionEnd = never
	if end, ok := ends[h.session]; ok {
		h.SessionEnd = end
	}
	// Until here, Freed covers only a release by the process itself.
	h.Freed = min(h.Freed, h.SessionEnd)
}

// contender is the reader's state for one process.
type contender struct {
	requestEvent int // event number of its last call of acquire
	number       int // sequence number received since that call, or -1
	hold         int // index in Holds while it holds or releases the lock, or -1
	access       int // index in Accesses while an access is pending, or -1
}

type reader struct {
	*History
	contenders []contender
	times      []trace.Time  // time of each event
	znodeLost  map[int64]int // for each session, the first event at which one of its znodes disappeared without a request
}

// handleEvent processes an event, given the state after it.
func (r *reader) handleEvent(e *trace.Event, after *trace.State) {
	for _, c := range e.Changes {
		switch c := c.(type) {
		case *trace.ProcChange:
			if r.Trace.Nodes[c.Node].Role == trace.Process {
				r.handleProcChange(e, c)
			}
		case *trace.ZnodeChange:
			if _, seen := r.znodeLost[c.Old.Owner]; !seen && e.Inferred && e.Work.Kind == trace.ZnodeDeleted {
				r.znodeLost[c.Old.Owner] = e.N
			}
		case *trace.SessionChange:
			if c.New.State == trace.SessionEnded || c.New.State == trace.SessionTimeout {
				r.sessionEnds[c.ID] = r.earliestEnd(e, c.ID, time.Duration(c.New.Timeout)*time.Millisecond)
			}
		}
	}
	switch {
	case e.Kind == trace.Recv && e.Msg.Class == trace.Reply && e.Msg.Op == trace.Create && e.Msg.Err == "":
		p := &r.contenders[e.Node]
		if number, ok := sequenceNumber(e.Msg.Text); ok {
			p.number = number
			r.Tickets = append(r.Tickets, Ticket{e.Node, number, p.requestEvent, e.N})
		}
	case e.Kind == trace.Phase:
		if n, ok := parseNote(e.Text); ok {
			r.handleNote(e, n, after.Procs[e.Node].Session)
		}
	}
}

// earliestEnd returns the number of the earliest event at which a session may have ended, given the event e that
// recorded its end.
func (r *reader) earliestEnd(e *trace.Event, session int64, timeout time.Duration) int {
	if e.Kind != trace.Expired || !e.Inferred || e.Cause < 0 {
		return e.N
	}
	cause := r.Trace.Cursor().At(e.Cause)
	if cause.Kind == trace.Fault {
		return cause.N // forced expiry
	}
	expiry := cause.At.Add(timeout)
	end := min(e.N, sort.Search(len(r.times), func(i int) bool { return r.times[i] >= expiry }))
	if lost, ok := r.znodeLost[session]; ok {
		return min(end, lost) // the leader did not count the last messages
	}
	return end
}

// handleProcChange processes a change of a process's state.
func (r *reader) handleProcChange(e *trace.Event, c *trace.ProcChange) {
	p := &r.contenders[c.Node]
	before, now := c.Old, c.New
	if now.Health == trace.Crashed && p.access >= 0 {
		r.Accesses[p.access].Done = e.N
		p.access = -1
	}
	if now.Phase == trace.Acquiring && before.Phase != trace.Acquiring {
		p.requestEvent, p.number = e.N, -1
	}
	if now.IsHolder() && !before.IsHolder() {
		p.hold = len(r.Holds)
		r.Holds = append(r.Holds, Hold{Proc: c.Node, Number: p.number, Requested: p.requestEvent, Acquired: e.N,
			Exited: never, Freed: never, Released: never, session: now.Session})
	}
	if p.hold < 0 {
		return
	}
	hold := &r.Holds[p.hold]
	if before.IsHolder() && !now.IsHolder() {
		hold.Exited = e.N
		if now.Health != trace.Crashed { // a crashed process's session still holds the lock
			hold.Freed = e.N
		}
	}
	if before.Phase == trace.Releasing && now.Phase == trace.Idle && now.Health != trace.Crashed {
		hold.Released = e.N
	}
	if !now.IsHolder() && now.Phase != trace.Releasing {
		p.hold = -1
	}
}

// handleNote processes the call or return of a register access.
func (r *reader) handleNote(e *trace.Event, n note, session int64) {
	p := &r.contenders[e.Node]
	if n.kind == readCall || n.kind == writeCall {
		p.access = len(r.Accesses)
		r.Accesses = append(r.Accesses, Access{Proc: e.Node, Call: e.N, Return: never, Done: never,
			Write: n.kind == writeCall, Token: n.token, Value: n.value, session: session})
		return
	}
	if p.access < 0 {
		return
	}
	a := &r.Accesses[p.access]
	a.Return, a.Done = e.N, e.N
	a.Refused = n.kind == rejection
	if n.kind == readReturn {
		a.Value = n.value
	}
	p.access = -1
}

// sequenceNumber parses the sequence number at the end of a znode's path.
func sequenceNumber(path string) (int, bool) {
	const digits = 10
	name := zk.Base(path)
	if len(name) < digits {
		return 0, false
	}
	n, err := strconv.ParseUint(name[len(name)-digits:], 10, 32)
	return int(n), err == nil
}
