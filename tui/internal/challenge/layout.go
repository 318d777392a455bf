package challenge

import (
	"slices"
	"strings"

	"lockstep/internal/board"
	"lockstep/tui/internal/boardview"
	"lockstep/tui/internal/topology"
	"lockstep/tui/look"
)

// A placement says where the picture is.
type placement uint8

const (
	hidden placement = iota // a summary in the code's frame stands for it
	beside                  // to the left of the code
	above
	alone // the game has no lock, and so no code
)

// A layout divides the window. It depends on the challenge but not on the position, so nothing moves during a game. The
// code gets the room for all of its lines first, and the picture takes what is left.
type layout struct {
	menuWidth, menuHeight int // the log is as high, and has the remaining width

	picture      placement
	pictureWidth int  // if it is beside the code
	narrowIndent bool // the code is indented by two spaces instead of four
}

const (
	frame       = 2 // rows or columns that a box needs for its border
	minMenuRows = 3 // for the options after a win, and for a hint in the log
	minCodeRows = 7

	// The widths of a client's column in the picture. The narrow one has no boxes.
	narrowColumn, roomyColumn = 7, 13
)

func (m *Model) layout() layout {
	room := m.h - 2 - len(m.goal())
	lay := layout{menuWidth: m.menuWidth(), menuHeight: max(minMenuRows, m.mostMoves()) + frame, picture: alone}
	lay.menuHeight = max(lay.menuHeight, m.h/4)
	if !m.hasLock() {
		return lay
	}
	codeHeight := len(m.board.Code) + frame
	if m.mostMoves()+frame < lay.menuHeight { // the log has more than it needs
		lay.menuHeight = max(minMenuRows+frame, m.mostMoves()+frame, min(lay.menuHeight, room-codeHeight))
	}
	lay.menuHeight = min(lay.menuHeight, max(minMenuRows+frame, room-minCodeRows-frame))

	columns := m.Challenge.Clients
	if m.losesReplies() && columns == 1 { // a retry leaves a second znode in the client's column
		columns++
	}
	spare, spareIfNarrow := m.w-m.codeWidth(false), m.w-m.codeWidth(true)
	lay.narrowIndent = spare < 0
	switch {
	case spare >= columns*roomyColumn:
		lay.picture, lay.pictureWidth = beside, min(spare, max(m.w*2/5, columns*roomyColumn))
	case spareIfNarrow >= columns*roomyColumn:
		lay.picture, lay.pictureWidth, lay.narrowIndent = beside, spareIfNarrow, true
	case spareIfNarrow >= 0 && room-lay.menuHeight-codeHeight >= topology.MinStageHeight(m.hasAccount):
		lay.picture = above
	case spareIfNarrow >= columns*narrowColumn:
		lay.picture, lay.pictureWidth, lay.narrowIndent = beside, spareIfNarrow, true
	default:
		lay.picture = hidden
	}
	return lay
}

// mostMoves returns the usual length of the menu: each client's next step, and each fault for each client.
func (m *Model) mostMoves() int { return m.Challenge.Clients * (1 + len(m.Challenge.Faults)) }

func (m *Model) losesReplies() bool { return m.Challenge.Faults["lost-reply"] > 0 }

// menuWidth fits the longest moves. Those that lose a reply also name their request.
func (m *Model) menuWidth() int {
	const usual, withLostReplies, minLogWidth = 36, 47, 26
	need := usual
	if m.losesReplies() {
		need = withLostReplies
	}
	return min(max(need, m.w*2/5), m.w-minLogWidth)
}

// margin returns the width of the names of all clients, such as "c1,c2".
func (m *Model) margin() int { return len("c1,")*m.Challenge.Clients - 1 }

// codeWidth returns the width of a box in which no line of the code wraps.
func (m *Model) codeWidth(narrowIndent bool) int {
	lines := m.board.Code
	if narrowIndent {
		lines = withNarrowIndent(lines)
	}
	widest := 0
	for _, line := range lines {
		widest = max(widest, look.Width(line.String()))
	}
	return m.margin() + boardview.PointerWidth + widest + frame
}

func (m *Model) layOutCode(lines []board.Line, w int) *boardview.Code {
	return boardview.LayOut(m.look, lines, m.margin(), w)
}

func withNarrowIndent(lines []board.Line) []board.Line {
	lines = slices.Clone(lines)
	for i, line := range lines {
		first := line.Spans[0]
		indent := len(first.Text) - len(strings.TrimLeft(first.Text, " "))
		first.Text = first.Text[indent/2:]
		lines[i].Spans = append([]board.Span{first}, line.Spans[1:]...)
	}
	return lines
}
