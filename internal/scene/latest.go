package scene

import "lockstep/trace"

// Latest returns the scene at the end of a shell session's trace, without the clients that have not been used. The
// current step starts at the event numbered from. Unlike [NewLayout], it reads earlier events only to find the znodes' data.
func Latest(t *trace.Trace, from int) *Scene {
	c := t.Cursor()
	c.Seek(t.Len())
	state, linked := c.State(), map[trace.Node]bool{}
	for key := range state.Links {
		linked[key.A], linked[key.B] = true, true
	}
	l := &Layout{trace: t, column: map[trace.Node]int{}}
	for i, info := range t.Nodes {
		if n := trace.Node(i); info.Role == trace.Process && (state.Procs[n] != trace.Proc{} || linked[n]) {
			l.column[n] = len(l.clients)
			l.clients = append(l.clients, n)
		}
	}
	s := l.At(c, from)
	s.addData(c)
	return s
}
