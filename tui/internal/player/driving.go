package player

import (
	"context"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/record/usermove"
	"lockstep/scenarios"
)

// After the user's first move, the script stops and the user drives. The last step of such a run is not its end: the run is idle
// there until the next move, or until the user has it played out.

// awaitsMove reports whether the screen shows the last step of a driven run that can continue. A real one cannot.
func (b *branch) awaitsMove() bool {
	return b.atEnd() && playback.CanFinish(b.rec)
}

// takeoverNotice announces the branch, which the named move has begun, and says what remains of the script.
func (b *branch) takeoverNotice(l *look.Look, move string) string {
	const maxNamed = 3
	switch arrivals := playback.Arrivals(b.rec); {
	case len(arrivals) == 0:
		return format(l, "notice.branch.driven", "what", move)
	case len(arrivals) > maxNamed:
		return format(l, "notice.branch.arrivals.many", "what", move, "n", strconv.Itoa(len(arrivals)))
	default:
		return format(l, "notice.branch.arrivals", "what", move, "who", i18n.List(arrivals))
	}
}

// proceedOrOfferMoves takes the next step or, if the run is idle, offers what can happen next.
func proceedOrOfferMoves(m *Model) tea.Cmd {
	if !m.currentBranch().awaitsMove() {
		return nextStep(m)
	}
	return m.loadPicker(nil, func(p *picker) {
		if !p.clientCanContinue { // so that Enter alone, repeated, reaches the summary
			p.selectMatching(func(_ *pickerTab, e *pickerEntry) bool { return e.key == usermove.FinishKey })
		}
	})
}

// stepWhileIdle lets a failover happen that is due. Any other idle run stays on the screen, even if the key is held down.
func (m *Model) stepWhileIdle() tea.Cmd {
	m.autoplay.pause()
	if wait, isDue := playback.AwaitFailover(m.Recording()); isDue {
		return m.enterBranch(wait)
	}
	m.notice = m.format("notice.idle-run")
	return nil
}

// returnToScript shows the run that the user has left, where they left it.
func (m *Model) returnToScript() {
	m.closeOverlay()
	m.tree.current = m.tree.scriptedBranch()
	m.notice = m.format("notice.returned")
	if m.Recording().Real() {
		m.notice = counterpartText.T("returned")
	}
}

// enterBranch starts a background job that reruns the current run with an additional move: a fault, an act or a choice
// of the next event. When the job finishes, the player switches to the resulting branch and shows the move.
func (m *Model) enterBranch(move scenarios.Move) tea.Cmd {
	parent := m.currentBranch().rec
	name := m.look.Transliterate(playback.Label(move))
	return startMoveJob(m, name, func(ctx context.Context, progress func(int)) (*scenarios.Recording, error) {
		return parent.Branch(ctx, move, progress)
	}, func(m *Model, rec *scenarios.Recording, err error) tea.Cmd {
		if err != nil {
			m.notice = m.format("notice.branch.failed", "what", name, "why", i18n.ErrorText(err))
			return nil
		}
		var notice string
		switch {
		case m.tree.extends(rec):
			m.tree.extend(rec)
		case rec.Driven():
			m.tree.add(rec)
			notice = m.currentBranch().takeoverNotice(m.look, name)
		default:
			m.tree.add(rec)
			notice = m.format("notice.branch", "what", name)
		}
		m.notice = i18n.JoinSentences(notice, m.currentBranch().report(m.look).StopReason())
		return nil
	})
}
