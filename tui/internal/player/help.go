package player

import (
	"slices"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
)

// helpNotes explains the focused pane, the timeline and the mouse. It returns nil if a dialog has taken their place.
func (m *Model) helpNotes() func(w int) []string {
	if screen := m.screen(); screen != keys.Player && screen != keys.Summary && screen != keys.Question {
		return nil
	}
	return func(w int) []string {
		p := m.panes.all[m.panes.focus].pane
		about := []string{m.look.Paint(look.Title, m.format("help.pane", "pane", p.Name()))}
		about = append(about, look.Wrap(m.look.Transliterate(p.Help()), w)...)
		mouse := m.look.Wrap(look.Faint, m.format("help.mouse"), w)
		s := m.look.Signs
		timeline := look.Wrap(m.format("help.timeline", "position", s.Position, "holds", s.Holds, "fault", s.Fault, "repair", s.Recovery,
			"expiry", s.Expiry, "violation", s.Violation), w)
		gap := []string{""}
		return slices.Concat(about, gap, timeline, gap, mouse)
	}
}

// unavailableActions returns the actions of the open editor that have no effect at present.
func (m *Model) unavailableActions() []keys.Action {
	if e, ok := m.overlay.(*editor); ok {
		return e.actions(m.workbench(), new(request)).Hidden()
	}
	return nil
}
