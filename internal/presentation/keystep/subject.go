package keystep

import (
	"lockstep/trace"
	"lockstep/trace/fault"
)

// faultReasons maps a fault to the message that describes it. A fault that only arms the loss of a message has none.
var faultReasons = map[fault.Kind]string{
	fault.Crash:      "fault.crash",
	fault.Pause:      "fault.pause",
	fault.Cut:        "fault.cut",
	fault.Disconnect: "fault.disconnect",
	fault.JumpClock:  "fault.clock",
}

// withSubject makes the reason for showing a moment specific: the fault and its target, or which client is notified.
func (s Step) withSubject(t *trace.Trace, m moment) Step {
	switch s.reason {
	case "notified":
		for _, c := range m.Clients {
			if c.Notified {
				s.who = t.Name(c.Node)
			}
		}
		if s.count == 1 {
			s.reason = "notified.client"
		}
	case "fault":
		for _, l := range m.marks {
			if l.Kind != trace.FaultMark {
				continue
			}
			if reason, ok := faultReasons[t.Cursor().At(l.Event).Fault]; ok {
				s.reason = reason
				s.who = t.Name(l.Node)
				return s
			}
		}
		if len(m.Lost) > 0 {
			s.reason = "fault.lost"
		}
	}
	return s
}
