package pane

import (
	"lockstep/internal/analysis/status"
	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// pickSign returns the Unicode or ASCII form of a symbol that is not part of look.Signs.
func pickSign(s *look.Signs, unicode, ascii string) string {
	if s == look.ASCII {
		return ascii
	}
	return unicode
}

func sessionStartSign(s *look.Signs) string { return pickSign(s, "┬", "+") }
func sessionEndSign(s *look.Signs) string   { return pickSign(s, "┴", "+") }
func holderSign(s *look.Signs) string       { return pickSign(s, "┃", "#") } // lifeline of a holder
func pausedSign(s *look.Signs) string       { return pickSign(s, "║", "\"") }
func partitionSign(s *look.Signs) string    { return pickSign(s, "╱", "/") }
func timesSign(s *look.Signs) string        { return pickSign(s, "×", "x") }

// Life is the state of a node as shown by its lifeline.
type Life uint8

const (
	Gone Life = iota // not started, finished, failed or crashed
	Alive
	Holds
	Conflicting // thinks it holds the lock while there are too many holders
	Paused      // paused by a fault
)

// lifelineState returns the lifeline of a node at an earlier row, for which only the node's own state is known.
func lifelineState(p trace.Proc, server, permitsExceeded bool) Life {
	unstarted := p.Phase == trace.NotStarted && p.ConnState == trace.NoSession
	switch c := status.OfProcess(p); {
	case c.Kind == status.Crashed:
		return Gone
	case c.Condition == status.Paused:
		return Paused
	case server:
		return Alive
	case unstarted, c.Kind == status.Done, c.Kind == status.Failed:
		return Gone
	case c.ThinksItHolds() && permitsExceeded:
		return Conflicting
	case c.ThinksItHolds():
		return Holds
	}
	return Alive
}

// lifelineSign returns the symbol and role with which l is drawn.
func lifelineSign(s *look.Signs, l Life) (string, look.Role) {
	switch l {
	case Alive:
		return s.Vertical, look.Faint
	case Holds:
		return holderSign(s), look.Holder
	case Conflicting:
		return holderSign(s), look.Bad
	case Paused:
		return pausedSign(s), look.Bad
	}
	return " ", look.Faint
}

// statusSign returns the symbol of a client's status, or "" if it has none, and the role in which to draw it.
func statusSign(s *look.Signs, c status.Client) (string, look.Role) {
	switch {
	case c.Kind == status.Crashed, c.Kind == status.Failed:
		return s.Fault, look.Bad
	case c.IsStale():
		return s.Violation, look.Bad
	case c.ThinksItHolds(), c.Kind == status.First:
		return s.Holds, look.Holder
	case c.Blocked, c.Requests && c.Granted:
		return s.Waits, look.Waiter
	}
	return "", look.Normal
}

// columnSign returns the symbol that is shown before the name of a column, and its role. A pause replaces the symbol of
// a waiter. For a holder, only the lifeline shows it.
func (m *Moment) columnSign(l *column) (string, look.Role) {
	c := m.status(l.displayedNode(m.State().Procs))
	if c.Condition == status.Paused && !c.ThinksItHolds() {
		return pausedSign(m.Look.Signs), look.Bad
	}
	return statusSign(m.Look.Signs, c)
}
