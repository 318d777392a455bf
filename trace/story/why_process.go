package story

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/trace"
)

// How far a process has come, and what it believes.

// process explains a change of a process.
func (w *why) process(e *trace.Event, p *trace.ProcChange) {
	who := w.name(p.Node)
	if p.Old.Phase != p.New.Phase {
		switch p.New.Phase {
		case trace.Holding, trace.Idle:
			if p.Acquires() {
				w.holds(e, p)
			} else if e.Text != "" {
				w.add(6, "goes.on", "who", who, "why", i18n.Text(e.Text))
			}
		case trace.Running:
			w.add(4, "runs", "who", who, "what", e.Text)
		case trace.Acquiring:
			w.add(small, "wants", "who", who, "lock", w.t.lock(w.c, p.New.Part))
		case trace.Releasing:
			key := "releases"
			switch {
			case w.s.Sessions[p.New.Session].State == trace.SessionTimeout:
				key = "releases.late"
			case p.New.View == trace.Disconnected:
				key = "releases.offline"
			}
			w.add(small, key, "who", who)
		case trace.Failed:
			w.add(7, "failed", "who", who, "why", i18n.Text(e.Text))
		case trace.Done:
			w.add(1, "done", "who", who)
		}
	}
	if p.Old.View == p.New.View {
		return
	}
	timeout := w.timeout(p.New.Session)
	switch p.New.View {
	case trace.Connected:
		if p.Old.View == trace.Connecting {
			w.add(small-1, "connected", "who", who, "timeout", w.t.Seconds(timeout))
		} else {
			w.gather(p.Node, "reconnected")
		}
	case trace.Disconnected:
		key, words := "disconnected", []string(nil)
		if Left(w.c, e) {
			key, words = "disconnected.left", []string{"timeout", w.t.Seconds(timeout)}
		} else if e.Cause >= 0 && w.c.At(e.Cause).Msg.Class == trace.Hangup {
			key = "disconnected.broken"
			if w.servers.Role(e.Peer) == trace.Looking {
				key, words = "disconnected.leaderless", []string{"server", w.name(e.Peer)}
			}
		}
		w.gather(p.Node, key, words...).weight = 6
		if p.New.Believes() {
			w.add(6, "disconnected.holds", "who", who)
		}
	case trace.SessionExpired:
		key := "expired.learns"
		switch p.Old.Phase {
		case trace.Failed: // it has stepped back
			key = "expired.learns.idle"
		case trace.Acquiring:
			key = "expired.learns.waiting"
		case trace.Running:
			key = "expired.learns.free"
		}
		w.add(7, key, "who", who)
	}
}

// opened is how many sessions there have been.
func (w *why) opened() int { return len(w.s.Sessions) }

// holds explains why a process holds: because of what it has just learned.
func (w *why) holds(e *trace.Event, p *trace.ProcChange) {
	n := p.Node
	words := []string{"who", w.name(n), "why", i18n.Text(e.Text), "lock", w.t.lock(w.c, p.New.Part)}
	if cause := e.Cause; cause >= 0 && w.c.At(cause).Msg.Class == trace.Notice {
		for _, v := range w.violations {
			if other := slices.IndexFunc(v.Believers, func(b trace.Node) bool { return b != n }); v.Event == e.N && other >= 0 {
				w.add(causes, "holds.woken.before", append(words, "owner", w.name(v.Believers[other]))...)
				return
			}
		}
		w.add(9, "holds.woken", words...)
		return
	}
	key := "holds"
	if w.because[n] {
		key = "holds.so"
	}
	w.add(7, key, words...)
}

// violation says so when more believe than may, and it began in this step.
func (w *why) violation() {
	for _, v := range w.violations {
		for _, n := range v.Believers {
			if w.s.Sessions[w.s.Procs[n].Session].State == trace.SessionTimeout {
				w.add(causes, "violation.unaware", "who", w.name(n))
			}
		}
		w.add(begun, "violation", "names", List(nodeNames(w.c, v.Believers)))
	}
}

// violationsFrom are those that begin from an event on, up to the cursor.
func violationsFrom(c *trace.Cursor, from int) []trace.Overlap {
	var begin []trace.Overlap
	for _, v := range c.Trace().Summary().Violations {
		if v.Event >= from && v.Event < c.N() {
			begin = append(begin, v)
		}
	}
	return begin
}
