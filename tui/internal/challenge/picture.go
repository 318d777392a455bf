package challenge

import (
	"strconv"

	"lockstep/internal/analysis/view"
	"lockstep/internal/course"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/service/account"
	"lockstep/trace"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/topology"
)

// lockPicture renders the lock in lines of w cells.
func (m *Model) lockPicture(w int, lay layout) *topology.Picture {
	s, cursor := m.scene()
	picture := topology.Lock{Scene: s, Readout: m.damage(), Spacing: lay.spacing}
	if m.hasAccount {
		s.Account = account.AccountAt(cursor.Trace(), cursor.N())
	} else if picture.Readout == nil {
		picture.Readout = topology.Holders(len(cursor.State().Holders()))
	}
	return picture.Draw(m.look, w, lay.size)
}

// depositsPicture renders a game without a lock in h lines of w cells.
func (m *Model) depositsPicture(w, h int, spacing chrome.Spacing) []string {
	s, cursor := m.scene()
	picture := topology.Deposits{Scene: s, Account: account.AccountAt(cursor.Trace(), cursor.N()), Damage: m.damage(), Spacing: spacing}
	return picture.Draw(m.look, w, h)
}

// scene describes the latest move or, after a win, the selected one. The cursor is at the end of that move.
func (m *Model) scene() (*scene.Scene, *trace.Cursor) {
	t := m.Position.Trace
	from, to := m.Position.From, t.Len()
	if m.hasWon() {
		entry := m.Position.Board.Log[m.move]
		from, to = entry.From, entry.To
	}
	cursor := t.Cursor()
	cursor.Seek(to)
	s := scene.NewChallengeLayout(t, m.Challenge.Faults["lost-reply"]).At(cursor, from)
	if m.Item.Hides(course.Timers) {
		s.HideTimers()
	}
	return s, cursor
}

// damage describes what the winning run has broken. It returns nil unless the screen shows the winning move.
func (m *Model) damage() *topology.Readout {
	if !m.showsWinningMove() {
		return nil
	}
	t, run := m.Position.Trace, m.Position.Board
	account, holders := view.AccountAt(t, t.Len()), run.Holders(run.Breaking)
	damage := &topology.Readout{Broken: true}
	switch {
	case account != nil && account.Lost() > 0:
		amounts := []any{"balance", account.Holds, "due", account.Due}
		damage.Title = screenText.T("damage.lost")
		damage.Figure = strconv.FormatInt(-account.Lost(), 10)
		damage.Captions = []string{screenText.T("damage.balance", amounts...), screenText.T("damage.balance.short", amounts...)}
	case len(holders) > 1:
		damage.Title = screenText.T("damage.holders")
		damage.Figure = strconv.Itoa(len(holders))
		damage.Captions = []string{screenText.T("damage.one-lock")}
	default:
		damage.Title = screenText.T("damage.stuck")
		damage.Figure = "∞"
		damage.Captions = []string{screenText.T("damage.forever"), screenText.T("damage.forever.short")}
	}
	return damage
}
