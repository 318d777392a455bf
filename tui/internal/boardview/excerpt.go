package boardview

import (
	"fmt"
	"slices"
	"strings"

	"lockstep/internal/course/board"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
)

// An excerpt is the part of a board's code and log that fits in a number of rows.
type excerpt struct {
	look  *look.Look
	view  *View
	lines []board.Line
	width int

	margin           int // for the clients beside the code
	hasLine, hasMove []bool
	isWhole          []bool // the line has its comment and its whole value
	chosen           []int  // the lines that are shown, the most important first

	rows, codeRows int // that are left, in all and for the code
}

func (v *View) newExcerpt(l *look.Look, lines []board.Line, w, rows int) *excerpt {
	const minLogRows = 5
	return &excerpt{look: l, view: v, lines: lines, width: w, margin: v.margin(w),
		hasLine: make([]bool, len(lines)), isWhole: make([]bool, len(lines)), hasMove: make([]bool, len(v.Run.Log)),
		rows: rows, codeRows: rows - min(minLogRows, len(v.Run.Log), rows/2)}
}

// add shows a part if there is room for it.
func (x *excerpt) add(p board.Part) {
	if p.Move >= 0 {
		x.addMove(p.Move)
		return
	}
	missing := slices.DeleteFunc(slices.Clone(p.Lines), func(i int) bool { return x.hasLine[i] })
	cost := 0
	for _, i := range missing {
		cost += len(x.lineRows(i))
	}
	if !x.spendOnCode(cost) {
		return
	}
	for _, i := range missing {
		x.hasLine[i] = true
	}
	x.chosen = append(x.chosen, missing...)
}

// addMove shows a move if there is room for it. The selected move is always shown, as far as the box allows.
func (x *excerpt) addMove(i int) {
	if cost := len(x.moveRows(i)); !x.hasMove[i] && (cost <= x.rows || i == x.view.Move) {
		x.hasMove[i] = true
		x.rows -= cost
	}
}

// spendOnCode takes n rows for the code, and reports whether that many are left.
func (x *excerpt) spendOnCode(n int) bool {
	if n > min(x.rows, x.codeRows) {
		return false
	}
	x.rows -= n
	x.codeRows -= n
	return true
}

// completeLines gives the shown lines rows for their values and comments, as far as there are any.
func (x *excerpt) completeLines() {
	for _, i := range x.chosen {
		if x.isWhole[i] {
			continue
		}
		compact := len(x.lineRows(i))
		x.isWhole[i] = true
		x.isWhole[i] = x.spendOnCode(len(x.lineRows(i)) - compact)
	}
}

// fill spends the remaining rows on the other lines and moves.
func (x *excerpt) fill() {
	lines, moves := hiddenInOrder(x.hasLine), hiddenInOrder(x.hasMove)
	for n := range max(len(lines), len(moves)) {
		if n < len(lines) {
			x.add(board.LinePart(x.lines, lines[n]))
		}
		if n < len(moves) {
			x.addMove(moves[n])
		}
	}
}

// hiddenInOrder returns the elements that are not shown, those of the narrowest gap first, so that few gaps remain. Each
// gap starts next to an element that is shown.
func hiddenInOrder(isShown []bool) []int {
	var gaps [][]int
	for i, shown := range isShown {
		switch {
		case shown:
		case i == 0 || isShown[i-1]:
			gaps = append(gaps, []int{i})
		default:
			gaps[len(gaps)-1] = append(gaps[len(gaps)-1], i)
		}
	}
	if len(gaps) > 0 && gaps[0][0] == 0 && len(gaps[0]) < len(isShown) {
		slices.Reverse(gaps[0])
	}
	slices.SortStableFunc(gaps, func(a, b []int) int { return len(a) - len(b) })
	return slices.Concat(gaps...)
}

// lineRows renders a line. A blank one has no rows.
func (x *excerpt) lineRows(i int) []string {
	if x.lines[i].String() == "" {
		return nil
	}
	rows := wrapLine(x.look, x.lines[i], x.gutter(i), x.width, !x.isWhole[i])
	if _, others := x.splitClients(i); len(others) > 0 {
		return x.addClients(rows, others)
	}
	return rows
}

// splitClients returns the names of the clients at a line that fit in the margin, and the other clients.
func (x *excerpt) splitClients(i int) (inMargin string, others []string) {
	clients := x.lines[i].Clients
	if all := strings.Join(clients, ","); look.Width(all) <= x.margin {
		return all, nil
	}
	return x.look.Cut(clients[0], x.margin), clients[1:]
}

// addClients names further clients that are at a line, after its only row or else below its rows.
func (x *excerpt) addClients(rows, clients []string) []string {
	text := "  " + x.look.Transliterate(messages.N("also-here", len(clients), "who", i18n.List(clients)))
	if len(rows) == 1 && look.Width(rows[0]+text) <= x.width {
		return []string{rows[0] + x.look.Paint(look.Select, text)}
	}
	return append(rows, x.look.Paint(look.Select, x.look.Cut(strings.Repeat(" ", x.margin)+text, x.width)))
}

// gutter renders the clients that are at a line, a sign for hidden lines above it, and its number.
func (x *excerpt) gutter(i int) string {
	l, line := x.look, x.lines[i]
	clients, _ := x.splitClients(i)
	above := i - 1
	for above >= 0 && x.lines[above].String() == "" {
		above--
	}
	pointer, role, number := " ", look.Faint, "  "
	if line.Marked {
		pointer, role = l.Signs.Point, look.Select
	}
	if line.IsCause {
		role = look.Bad
	}
	if line.IsCause && !line.Marked {
		pointer = l.Signs.Fault
	}
	if line.Number > 0 {
		number = fmt.Sprintf("%2d", line.Number)
	}
	return strings.Repeat(" ", max(0, x.margin-look.Width(clients))) + l.Paint(look.Select, clients) +
		x.gapSign(above >= 0 && !x.hasLine[above]) + l.Paint(role, pointer+number) + " "
}

func (x *excerpt) gapSign(followsGap bool) string {
	if followsGap {
		return x.look.Paint(look.Faint, x.look.Signs.Folded)
	}
	return " "
}

// faultSign marks a move in which a fault occurs.
const faultSign = "!"

func (x *excerpt) moveSign(i int) (string, look.Role) {
	switch run := x.view.Run; {
	case i == x.view.Move:
		return x.look.Signs.Point, look.Select
	case i == run.Breaking && !x.view.isReplay():
		return x.look.Signs.Fault, look.Bad
	case run.Log[i].Fault:
		return faultSign, look.Waiter
	}
	return " ", look.Normal
}

func (x *excerpt) followsHiddenMove(i int) bool { return i > 0 && !x.hasMove[i-1] }

// moveRows renders a move after a sign for hidden moves before it.
func (x *excerpt) moveRows(i int) []string {
	sign, role := x.moveSign(i)
	rows := moveRows(x.look, x.view.Run.Log, i, sign, role, x.width-1)
	for n := range rows {
		rows[n] = x.gapSign(n == 0 && x.followsHiddenMove(i)) + rows[n]
	}
	return clickable(x.look, rows, i)
}

func (x *excerpt) code() (rows []string) {
	for i, isShown := range x.hasLine {
		if isShown {
			rows = append(rows, x.lineRows(i)...)
		}
	}
	return rows
}

func (x *excerpt) log() (rows []string) {
	for i, isShown := range x.hasMove {
		if isShown {
			rows = append(rows, x.moveRows(i)...)
		}
	}
	return rows
}

// hidesCode reports whether a line or a part of one is hidden.
func (x *excerpt) hidesCode() bool {
	all, _ := x.wholeCode()
	return len(x.code()) < len(all)
}

// wholeCode renders every line in full, and returns the row of the first one that the excerpt shows.
func (x *excerpt) wholeCode() (rows []string, top int) {
	whole := *x
	whole.hasLine = slices.Repeat([]bool{true}, len(x.lines))
	whole.isWhole = whole.hasLine
	first := slices.Index(x.hasLine, true)
	for i := range x.lines {
		if i == first {
			top = len(rows)
		}
		rows = append(rows, whole.lineRows(i)...)
	}
	return rows, top
}
