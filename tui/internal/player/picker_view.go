package player

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/tui/internal/chrome"
)

func (p *picker) view(from host, w, h int) []string {
	const (
		frameWidth = 4 // the borders of the box, and a space inside each
		otherLines = 5 // the borders, the tabs, the headings and one line of description
	)
	src := from.moveSource()
	tab := &p.tabs[p.tab]
	inner := w - frameWidth
	about := src.look.Wrap(look.Faint, src.look.Transliterate(p.selected().about), chrome.ProseWidth(inner))
	if p.outcome != "" {
		about = src.look.Wrap(look.Voice, src.look.Transliterate(p.outcome), chrome.ProseWidth(inner))
	}
	rows := max(1, min(p.wantedRows(src), h-otherLines))
	p.rows = max(1, rows-max(0, len(about)-1))
	lines := slices.Concat([]string{p.tabLine(src, inner)}, p.grid(src, inner), about)
	lines = src.look.FitAll(lines, inner, min(max(len(lines), rows+otherLines-2), h-2))
	title := format(src.look, "faults.title", "title", p.title, "about", tab.description)
	if look.Width(title)+frameWidth > w {
		title = src.look.Transliterate(tab.description)
	}
	return textBox(src.look, title, lines, w)
}

// wantedRows returns the number of rows for entries. It is the same for every tab, so that the box keeps its size, and grows
// only as far as it leaves room for the topology. A longer column scrolls.
func (p *picker) wantedRows(src moveSource) int {
	const usualRows, otherLines = 6, 20 // the header, the picture, the rest of the picker, the timeline and the key bar
	rows := usualRows
	for _, tab := range p.tabs {
		starts := tab.columns()
		for i, end := range starts[1:] {
			rows = max(rows, min(end-starts[i], src.height-otherLines))
		}
	}
	return rows
}

// grid renders the headings of the selected tab's columns, and their visible entries, in w cells.
func (p *picker) grid(src moveSource, w int) []string {
	tab := &p.tabs[p.tab]
	starts := tab.columns()
	p.widths = p.columnWidths(src, w)
	p.firstRow = max(0, p.entry-starts[p.selectedColumn()]-p.rows+1)
	lines := make([]string, 1+p.rows)
	for column, start := range starts[:len(starts)-1] {
		width := p.widths[column]
		if width == 0 {
			continue
		}
		if !tab.isIdle {
			heading := format(src.look, columnHeadings[tab.entries[start].column])
			lines[0] += src.look.Fit(src.look.Paint(look.Faint, "  "+heading), width)
		}
		end := starts[column+1]
		for row := range p.rows {
			text := ""
			if i := start + p.firstRowOf(column) + row; i < end {
				hidesEarlier, hidesLater := row == 0 && i > start, row == p.rows-1 && i < end-1
				text = p.entryText(src, i, width, hidesEarlier || hidesLater)
			}
			lines[1+row] += src.look.Fit(text, width)
		}
	}
	return lines
}

// entryMargins is the width of an entry apart from its name: the pointer, the key and a gap.
const entryMargins = 5

// columnWidths divides w cells among the columns of the selected tab. They are equal if every entry then fits, at least by its
// short name. Otherwise each gets what it needs or, if that is too much, only the selected one is shown.
func (p *picker) columnWidths(src moveSource, w int) []int {
	const usualColumns = 3
	tab := &p.tabs[p.tab]
	starts := tab.columns()
	needed, total := make([]int, len(starts)-1), 0
	for column := range needed {
		for _, e := range tab.entries[starts[column]:starts[column+1]] {
			needed[column] = max(needed[column], entryMargins+look.Width(src.look.Transliterate(cmp.Or(e.shortName, e.name))))
		}
		total += needed[column]
	}
	share := w / max(usualColumns, len(needed))
	switch {
	case len(needed) > 1 && slices.Max(needed) <= share:
		return slices.Repeat([]int{share}, len(needed))
	case len(needed) > 1 && total <= w:
		return needed
	}
	widths := make([]int, len(needed))
	widths[p.selectedColumn()] = w
	return widths
}

// columnAt returns the column that has a cell in the latest view, or -1.
func (p *picker) columnAt(x int) int {
	for column, width := range p.widths {
		if x -= width; x < 0 {
			return column
		}
	}
	return -1
}

func (p *picker) selectedColumn() int {
	next, _ := slices.BinarySearch(p.tabs[p.tab].columns(), p.entry+1)
	return next - 1
}

// firstRowOf returns how far a column is scrolled. Only the selected one ever is.
func (p *picker) firstRowOf(column int) int {
	if column != p.selectedColumn() {
		return 0
	}
	return p.firstRow
}

// entryText renders entry i of the selected tab in w cells. If hidesMore is set, it shows that the column goes on beyond it.
func (p *picker) entryText(src moveSource, i, w int, hidesMore bool) string {
	e := &p.tabs[p.tab].entries[i]
	key, name, role, margin := src.look.Fit(e.key, 2), src.look.Transliterate(e.name), look.Recovery, "  "
	if look.Width(name) > w-entryMargins {
		name = src.look.Cut(src.look.Transliterate(cmp.Or(e.shortName, e.name)), w-entryMargins)
	}
	if i == p.entry {
		return src.look.Paint(look.Select, src.look.Signs.Point+" "+key+name)
	}
	if e.isHarmful() {
		role = look.Bad
	}
	if hidesMore {
		margin = src.look.Paint(look.Faint, src.look.Signs.Ellipsis+" ")
	}
	return margin + src.look.Paint(look.Key, key) + src.look.Paint(role, name)
}

// tabLine renders the tabs in w cells, with the pinned ones at the right end. If they do not all fit, it shows the page that
// contains the selected one. It also updates p.tabAtColumn.
func (p *picker) tabLine(src moveSource, w int) string {
	var line strings.Builder
	p.tabAtColumn = nil
	put := func(tab int, role look.Role, text string) {
		line.WriteString(src.look.Paint(role, text))
		p.tabAtColumn = append(p.tabAtColumn, slices.Repeat([]int{tab}, look.Width(text))...)
	}
	spare := w
	for _, t := range p.tabs {
		spare -= look.Width(t.name) + 2
	}
	fits := spare >= 0
	for i, t := range p.tabs {
		if t.isPinned() && spare > 0 {
			put(-1, look.Normal, strings.Repeat(" ", spare))
			spare = 0
		}
		if !fits && i > 0 && len(p.tabAtColumn)+look.Width(t.name)+3 > w {
			if i > p.tab {
				put(i, look.Key, src.look.Signs.ToRight)
				break
			}
			line.Reset()
			p.tabAtColumn = nil
			put(i-1, look.Key, src.look.Signs.ToLeft)
		}
		switch {
		case i == p.tab:
			put(i, look.Select, "["+t.name+"]")
		case t.isIdle:
			put(i, look.Faint, " "+t.name+" ")
		default:
			put(i, look.Normal, " "+t.name+" ")
		}
	}
	return line.String()
}
