package player

import (
	"context"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/playback"
	"lockstep/scenarios"
)

// playOut starts a background job that plays a driven run out, and then opens its summary. A run that needs no playing out, or
// fails to, shows its summary as it is.
func (m *Model) playOut() tea.Cmd {
	idle := m.Recording()
	if !playback.CanFinish(idle) {
		return m.Finish()
	}
	m.autoplay.pause()
	move := idle.FinishMove()
	return startMoveJob(m, m.format("job.finish"), func(ctx context.Context, progress func(int)) (*scenarios.Recording, error) {
		rec, err := idle.Branch(ctx, move, progress)
		if err != nil {
			return nil, err
		}
		// Both results are cached. For a long run, they would otherwise block the screen.
		rec.Steps()
		rec.Findings()
		return rec, nil
	}, func(m *Model, rec *scenarios.Recording, err error) tea.Cmd {
		if err != nil {
			m.notice = m.format("notice.finish.failed", "why", i18n.ErrorText(err))
			return m.Finish()
		}
		if m.tree.extends(rec) {
			m.tree.extend(rec)
		} else {
			m.tree.add(rec)
		}
		m.notice = m.format("notice.finish", "step", strconv.Itoa(m.currentBranch().stepIndex()+1))
		return m.Finish()
	})
}
