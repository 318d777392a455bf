package scene

import (
	"lockstep/internal/analysis/traits"
	"lockstep/trace"
)

// Latest returns the scene at the end of a shell session's trace, without the clients that have not been used. The
// current step starts at the event numbered from, and timers count from now. Unlike [NewLayout], it reads earlier events
// only to find the znodes' data.
func Latest(t *trace.Trace, from int, now trace.Time) *Scene {
	c := t.Cursor()
	c.Seek(t.Len())
	state := c.State()
	linked := map[trace.Node]bool{}
	for key := range state.Links {
		linked[key.A], linked[key.B] = true, true
	}
	isUsed := func(n trace.Node) bool { return state.Procs[n] != trace.Proc{} || linked[n] }
	unread := &runIndex{trace: t, service: traits.Of(t)}
	l := &Layout{run: unread, column: map[trace.Node]int{}}
	for i, info := range t.Nodes {
		n := trace.Node(i)
		if info.Role == trace.Process && isUsed(n) {
			l.addClient(n)
		}
	}
	s := l.build(c, from, now)
	s.addData(c)
	return s
}
