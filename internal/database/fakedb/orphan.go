package fakedb

import (
	"slices"
	"time"

	"lockstep/internal/database"
	"lockstep/sim"
	"lockstep/trace"
)

// orphan is a statement that has outlived its connection; see [database.Engine.Orphan].
type orphan struct {
	id        int64 // ID in the engine
	arrival   int   // number of the trace event that records the statement's arrival
	timerID   int64 // identifies the orphan's current timer, as its Arg; 0 if it has none
	scheduled bool  // a timerOrphan timer is pending
}

// KeepStatement makes a client's waiting write outlive its connection, which is about to break. It does nothing if the
// client has no such statement.
func (s *Server) KeepStatement(p sim.Handle, client trace.Node) {
	c := s.connection(client)
	if c == nil || !s.engine.CanOrphan(int64(client)) {
		return
	}
	s.orphans = append(s.orphans, orphan{id: s.engine.Orphan(int64(client)), arrival: c.pending[0].arrival})
	s.limitWait(p, &s.orphans[len(s.orphans)-1])
	c.pending = nil
	c.timerID = 0
}

// limitWait sets the timer that ends an orphan's wait, if its session has a lock_timeout or a statement_timeout.
func (s *Server) limitWait(p sim.Handle, o *orphan) {
	if w := s.engine.Wait(o.id, now(p)); w != nil && w.Timeout != "" {
		s.lastTimerID++
		o.timerID = s.lastTimerID
		p.After(time.Duration(w.Limit)*time.Millisecond, sim.Timer{Kind: timerOrphanTimeout, Arg: o.timerID}, true)
	}
}

// scheduleOrphans sets a timer for each orphan that has been granted its lock, unless it already has one.
func (s *Server) scheduleOrphans(p sim.Handle) {
	for i := range s.orphans {
		o := &s.orphans[i]
		if o.scheduled || s.engine.Blocked(o.id) {
			continue
		}
		s.lastTimerID++
		o.timerID = s.lastTimerID
		o.scheduled = true
		p.After(stepTime, sim.Timer{Kind: timerOrphan, Arg: o.timerID}, false)
	}
}

// orphanOf returns the orphan that the timer t continues or ends, or nil if there is none.
func (s *Server) orphanOf(t sim.Timer) *orphan {
	i := slices.IndexFunc(s.orphans, func(o orphan) bool { return o.timerID == t.Arg })
	if t.Kind == timerExpire || i < 0 {
		return nil
	}
	return &s.orphans[i]
}

func (o *orphan) client() trace.Node { return trace.Node(database.ClientOf(o.id)) }

func (s *Server) fireOrphanTimer(p sim.Handle, o *orphan, kind int32) {
	recordResumption(p, o.arrival, o.client())
	if kind == timerOrphanTimeout {
		s.engine.Disconnect(o.id)
	} else {
		s.statementClock = s.engine.ResumeOrphan(o.id, now(p)).Clock
	}
	o.timerID = 0
	o.scheduled = false
	s.limitWait(p, o)
	s.orphans = slices.DeleteFunc(s.orphans, func(o orphan) bool { return !s.engine.Running(o.id) })
	s.updateTrace(p, true)
	s.schedule(p)
}
