package parts

import "lockstep/tui/look"

// Role returns the color of a status.
func (s Status) Role() look.Role {
	return map[Status]look.Role{Held: look.Holder, Broken: look.Bad, Running: look.Voice, Open: look.Faint}[s]
}

// Sign returns the mark of a status.
func (s Status) Sign(l *look.Look) string {
	return map[Status]string{Held: l.Signs.Mend, Broken: l.Signs.Fault, Running: l.Signs.Point, Open: "-"}[s]
}
