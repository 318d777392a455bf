package challenge

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/presentation/look"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/click"
)

// menuRows is the ID that identifies the menu's options in mouse clicks.
const menuRows = "menu"

// menuTitle names the menu, and the range [from, to) of its options that is visible if that is not all of them.
func (m *Model) menuTitle(from, to int) string {
	title := messages.T("choices")
	if m.hasWon() {
		title = messages.T("onward")
	}
	return title + chrome.RangeLabel(m.look, from, to, len(m.options()))
}

// menuList renders the options one below the other. If they do not all fit, it shows those around the selected one.
func (m *Model) menuList(w, h int) []string {
	inner, margin := w-frame, ""
	if !m.hasLock() { // no code is shown, so there is room for a margin
		margin = " "
	}
	var rows []string
	if m.continuesCourse() {
		rows = []string{" " + chrome.Button(m.look, course.ContinueLabel(), inner-1)}
	}
	var options [][]string
	for i, o := range m.options() {
		options = append(options, m.optionRows(o, i, margin, inner))
	}
	from, to := chrome.VisibleRange(options, m.selected, h-frame-len(rows))
	rows = append(rows, slices.Concat(options[from:to]...)...)
	return m.look.Box(m.menuTitle(from, to), rows, w, h, true)
}

// optionRows renders the option with the given index in rows of w cells.
func (m *Model) optionRows(o option, index int, margin string, w int) (rows []string) {
	role, sign := look.Normal, " "
	if index == m.selected && !m.continuesCourse() {
		role, sign = look.Select, m.look.Signs.Point
	} else if o.Fault {
		role = look.Bad
	}
	lead := margin + sign + m.look.Paint(look.Key, strconv.Itoa(o.Number)) + " "
	for _, line := range m.look.Wrap(role, m.look.Transliterate(o.Text), w-look.Width(lead)) {
		rows = append(rows, click.Item(m.look, menuRows, index, m.look.Fit(lead+line, w)))
		lead = strings.Repeat(" ", look.Width(lead))
	}
	return rows
}

// A gridColumn holds the options with the indexes [from, to), such as every client's next step.
type gridColumn struct {
	from, to int
	width    int
}

// menuGrid renders the options in rows of w cells, with a row for each client and a column for each kind of move. If the
// columns do not all fit, it shows those around the selected option.
func (m *Model) menuGrid(w int) (title string, rows []string) {
	const firstColumnWidth = 33 // fits the label of any step, so the second column does not move when the labels change
	options, columns := m.options(), m.gridColumns()
	rows = make([]string, m.gridRows())
	if len(columns) == 0 {
		return m.menuTitle(0, 0), rows
	}
	for totalWidth(columns) > w && len(columns) > 1 {
		if last := len(columns) - 1; m.selected < columns[last].from {
			columns = columns[:last]
		} else {
			columns = columns[1:]
		}
	}
	spare := w - totalWidth(columns)
	columns[0].width = min(columns[0].width+spare, max(columns[0].width, firstColumnWidth))
	if m.continuesCourse() {
		rows[0] = " " + chrome.Button(m.look, course.ContinueLabel(), columns[0].width-1)
	}
	x := 0
	for _, column := range columns {
		for i := column.from; i < column.to; i++ {
			_, row := m.gridCell(options[i])
			rows[row] = m.look.Fit(rows[row], x) + m.optionRows(options[i], i, "", column.width)[0]
		}
		x += column.width
	}
	return m.menuTitle(columns[0].from, columns[len(columns)-1].to), rows
}

// gridColumns returns the columns that have options.
func (m *Model) gridColumns() (columns []gridColumn) {
	previous := -1
	for i, o := range m.options() {
		if column, _ := m.gridCell(o); column != previous {
			columns = append(columns, gridColumn{from: i})
			previous = column
		}
		last := &columns[len(columns)-1]
		last.to = i + 1
		last.width = max(last.width, look.Width(m.look.Transliterate(" "+strconv.Itoa(o.Number)+" "+o.Text+" ")))
	}
	return columns
}

// gridCell returns the column and row of an option. They depend on its number, so the option stays in the same cell as
// the game proceeds.
func (m *Model) gridCell(o option) (column, row int) {
	cell := o.Number - 1
	if m.continuesCourse() { // the button comes first
		cell++
	}
	return cell / m.gridRows(), cell % m.gridRows()
}

func totalWidth(columns []gridColumn) (w int) {
	for _, column := range columns {
		w += column.width
	}
	return w
}
