package challenge

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/internal/board"
	"lockstep/internal/course"
	"lockstep/internal/scene"
	"lockstep/lock/resource"
	"lockstep/trace/view"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/topology"
	"lockstep/tui/look"
)

// upperPanes renders the picture and the code in at most h lines. After a win, it adds the explanation.
func (m *Model) upperPanes(lay layout, h int) []string {
	stage := m.stage()
	switch {
	case lay.picture == alone || m.onlyPicture:
		return stage.Draw(m.look, m.w, h)
	case lay.picture == beside:
		w := m.w - lay.pictureWidth
		why := m.whyBox(w, 0)
		right := m.look.FitAll(append(m.codeBox(lay, w, h-len(why)), why...), w, h)
		return look.Beside(stage.Draw(m.look, lay.pictureWidth, h), right)
	case m.hasWon():
		return m.winWithoutRoomBeside(lay, stage, h)
	case lay.picture == above && h-len(m.board.Code)-frame >= topology.MinStageHeight(m.hasAccount):
		codeHeight := len(m.board.Code) + frame
		return append(stage.Draw(m.look, m.w, h-codeHeight), m.codeBox(lay, m.w, codeHeight)...)
	}
	return m.codeBox(lay, m.w, h)
}

// hidesPicture reports whether T is the only way to see the picture.
func (m *Model) hidesPicture(lay layout) bool {
	return lay.picture == hidden || lay.picture == above && m.hasWon()
}

// winWithoutRoomBeside renders the damage and the explanation below the code, and the picture above it if rows are left.
func (m *Model) winWithoutRoomBeside(lay layout, stage topology.Stage, h int) []string {
	const minWhyWidth, minCodeHeight = 44, 3 + frame
	damage := m.damage().Draw(m.look)
	whyWidth := m.w - look.Width(damage[0])
	outcome := m.whyBox(whyWidth, len(damage))
	switch {
	case whyWidth >= minWhyWidth && h-len(outcome) >= minCodeHeight:
		outcome = look.Beside(m.look.FitAll(damage, m.w-whyWidth, len(outcome)), outcome)
	case h-len(m.whyBox(m.w, 0)) >= minCodeHeight:
		outcome = m.whyBox(m.w, 0)
	default:
		outcome = m.paragraph(look.Normal, m.Position.Board.Cause, m.w)
	}
	room := h - len(outcome)
	pictureHeight := room - len(m.board.Code) - 1 - frame // the comment on the bug may take a row
	if pictureHeight < topology.MinStageHeight(m.hasAccount) {
		return append(m.codeBox(lay, m.w, room), outcome...)
	}
	stage.Damage = nil
	return slices.Concat(stage.Draw(m.look, m.w, pictureHeight), m.codeBox(lay, m.w, room-pictureHeight), outcome)
}

// whyBox renders the explanation of the win in at least minHeight lines. It returns nil before a win.
func (m *Model) whyBox(w, minHeight int) []string {
	if !m.hasWon() {
		return nil
	}
	text := m.paragraph(look.Normal, m.Position.Board.Cause, w-frame)
	return m.look.Box(screenText.T("why"), text, w, max(minHeight, len(text)+frame), false)
}

// code returns the listing after the latest move or, after a win, the selected one.
func (m *Model) code() []board.Line {
	if m.hasWon() {
		return m.Position.Board.Listing(m.move)
	}
	return m.board.Code
}

// codeBox renders as much of the code as fits in w by h cells, and always each client's line.
func (m *Model) codeBox(lay layout, w, h int) []string {
	lines := m.code()
	if lay.narrowIndent {
		lines = withNarrowIndent(lines)
	}
	code, title := m.layOutCode(lines, w-frame), m.codeTitle(lay, w)
	if lacksOneRow := len(code.Rows)+frame == h+1; lacksOneRow { // the boxes below close the frame
		return m.look.Box(title, code.Rows, w, h+1, false)[:h]
	}
	rows := code.Excerpt(h - frame)
	box := m.look.Box(title, rows, w, max(0, h), false)
	if len(code.Rows) > h-frame {
		box = chrome.WithFooter(m.look, box, keybar.Hint(m.look, look.KeyHint{Key: "c", Label: screenText.T("key.all")}))
	}
	return box
}

// codeTitle names the code's box. If the picture is hidden, it adds the summary, which comes first when room is short.
func (m *Model) codeTitle(lay layout, w int) string {
	const titleMargins = 4
	title := messages.T("code")
	if lay.picture != hidden || m.hasWon() {
		return title
	}
	rule := m.look.Paint(look.Faint, " "+m.look.Signs.Horizontal+m.look.Signs.Horizontal+" ")
	summary := m.look.Paint(look.Voice, m.board.Znodes)
	if both := title + rule + summary; look.Width(both)+titleMargins <= w {
		return both
	}
	return summary
}

// stage describes the latest move or, after a win, the selected one.
func (m *Model) stage() topology.Stage {
	t := m.Position.Trace
	from, to := m.Position.From, t.Len()
	if m.hasWon() {
		entry := m.Position.Board.Log[m.move]
		from, to = entry.From, entry.To
	}
	cursor := t.Cursor()
	cursor.Seek(to)
	s := topology.Stage{Scene: scene.NewChallengeLayout(t, m.Challenge.Faults["lost-reply"]).At(cursor, from)}
	if m.Item.Hides(course.Timers) {
		s.Scene.HideTimers()
	}
	if m.hasAccount {
		s.Account = cmp.Or(view.AccountAt(t, to), &view.Account{Holds: resource.InitialBalance})
	}
	if m.hasWon() && m.move == m.Position.Board.Breaking {
		s.Damage = m.damage()
	}
	return s
}

// damage describes what the winning run has broken.
func (m *Model) damage() *topology.Damage {
	t, run := m.Position.Trace, m.Position.Board
	account, holders := view.AccountAt(t, t.Len()), run.Holders(run.Breaking)
	switch {
	case account != nil && account.Lost() > 0:
		amounts := []any{"balance", account.Holds, "due", account.Due}
		return &topology.Damage{Title: screenText.T("damage.lost"), Figure: strconv.FormatInt(-account.Lost(), 10),
			Captions: []string{screenText.T("damage.balance", amounts...), screenText.T("damage.balance.short", amounts...)}}
	case len(holders) > 1:
		return &topology.Damage{Title: screenText.T("damage.holders"), Figure: strconv.Itoa(len(holders)),
			Captions: []string{screenText.T("damage.one-lock")}}
	}
	return &topology.Damage{Title: screenText.T("damage.stuck"), Figure: "∞", Captions: []string{screenText.T("damage.forever")}}
}
