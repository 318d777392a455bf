package compare

import (
	"context"

	tea "charm.land/bubbletea/v2"

	"lockstep/trace"
)

// Special values of Model.firstDiff.
const (
	diffPending = -1
	diffNone    = -2
)

// A diffMsg reports the result of the search for the first difference.
type diffMsg struct {
	left  *side // identifies the runs
	index int
}

// findDifference returns a command that finds the first position in m.keyEventAlignment at which the runs differ in
// their request, notification or expiry counts. The command runs in the background, so it uses its own cursors.
func (m *Model) findDifference(ctx context.Context) tea.Cmd {
	sides, positions := m.sides, m.keyEventAlignment.positions // a repetition may replace them
	return func() tea.Msg {
		var cursors []*trace.Cursor
		for _, s := range sides {
			cursors = append(cursors, s.rec.Trace.Cursor())
		}
		for i, p := range positions {
			if i&0xff == 0 && ctx.Err() != nil {
				return nil
			}
			for j, c := range cursors {
				c.Seek(sides[j].steps[p[j]].End)
				a, b := &cursors[0].State().Counts, &c.State().Counts
				if a.Requests != b.Requests || a.Notices != b.Notices || a.Expired != b.Expired {
					return diffMsg{sides[0], i}
				}
			}
		}
		return diffMsg{sides[0], diffNone}
	}
}

func (m *Model) seekDifference() {
	switch m.firstDiff {
	case diffPending:
		m.notice = m.format("difference.looking")
	case diffNone:
		m.notice = m.format("difference.none")
	default:
		m.setOrder(byKeyEvent)
		m.seek(m.firstDiff)
		m.notice = m.format("difference.here")
		m.atDifference = true
	}
}
