package topology

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/trace"
)

// drawOutline fills the picture with a scene that is a tree: the headline, the servers and the counts, the znodes and the
// clients, and the traffic or the legend.
func (p *Picture) drawOutline() {
	const minTreeHeight, roomyHeight = 5, 22
	top := p.captionHeight(max(1, p.height-minTreeHeight-1))
	p.drawCaption(0, top)
	if p.height-top > 2 {
		p.drawTitle(rect{-1, top, p.width + 2, 1}, p.serverRows(p.width, Compact), p.counts())
		top++
	}
	footer := 0
	if p.height >= roomyHeight {
		footer = 2
	} else if p.height-top > minTreeHeight+1 {
		footer = 1
	}
	if figure := (rect{0, top, p.width, p.height - top - footer}); figure.h > 0 {
		p.drawTree(figure)
	}
	p.drawFooter(p.height-footer, footer, []string{p.treeLegend()}, nil)
}

// drawTree draws the znodes as an outline, with one line for each, above a list of the clients.
func (p *Picture) drawTree(r rect) {
	s := p.scene
	r.x, r.w = r.x+1, r.w-2
	room := r.h - min(len(p.clientLines(r.w)), (r.h+1)/3)
	p.canvas.Tag = nil
	skipped := 0
	if len(s.Entries) > room && hasPlainRoot(s) {
		skipped = 1
	}
	rows := s.Outline(room + skipped)
	if len(rows) < len(s.Entries) && room > 1 {
		rows = s.Outline(room + skipped - 1)
		p.text(r.x, r.y+len(rows)-skipped, fit(r.w, msg.N("more", len(s.Entries)-len(rows))), look.Faint)
	}
	guides, nameWidth := treeGuides(rows, r.w/3)[skipped:], 0
	rows = rows[skipped:]
	for i, row := range rows {
		nameWidth = max(nameWidth, look.Width(guides[i]+row.Name))
	}
	nameWidth = min(nameWidth, max(r.w*2/5, r.w-detailsWidth))
	for i, row := range rows {
		e, indent := s.Entries[row.Entry], look.Width(guides[i])
		p.text(r.x, r.y+i, guides[i], look.Faint)
		p.text(r.x+indent, r.y+i, abbreviate(row.Name, nameWidth-indent), entryRole(e))
		p.drawRowDetails(rect{r.x + nameWidth + 2, r.y + i, r.w - nameWidth - 2, 1}, e, row)
	}
	clientLines := p.clientLines(r.w) // now without the countdowns that the rows show
	clientLines = p.limitClients(clientLines, r.w, r.h-room)
	for y, line := range clientLines {
		x := r.x
		for _, item := range line {
			p.endTarget()
			if item.target.Node != trace.NoNode {
				item.role = p.beginTarget(item.target, item.role)
			}
			p.text(x, r.y+room+y, item.text, item.role)
			x += look.Width(item.text) + clientSpacing
		}
	}
	p.endTarget()
}

// hasPlainRoot reports whether the first row of a recipe's tree has only a name, so that a low picture can omit it.
func hasPlainRoot(s *scene.Scene) bool {
	if !s.IsRecipeTree() {
		return false
	}
	root := s.Outline(1)[0]
	return root.Watchers == "" && s.Entries[root.Entry].Label == ""
}

// limitClients returns at most h of the lines. The last one then ends with the number of clients that are left out.
func (p *Picture) limitClients(lines [][]clientItem, w, h int) [][]clientItem {
	if len(lines) <= h || h == 0 {
		return lines[:min(len(lines), h)]
	}
	omitted := len(slices.Concat(lines[h-1:]...))
	var last []clientItem
	for _, item := range lines[h-1] {
		rest := w - look.Width(item.text) - clientSpacing
		if last != nil && rest < look.Width(msg.N("more", omitted-1)) {
			break
		}
		last = append(last, item)
		w = rest
		omitted--
	}
	count := clientItem{fit(w, msg.N("more", omitted)), look.Faint, Target{Node: trace.NoNode}}
	return append(lines[:h-1], append(last, count))
}

const (
	clientSpacing  = 3  // cells between the clients below a tree
	watchersColumn = 20 // where the watchers start within the details, if there is room to align them
	detailsWidth   = 42 // cells that a long name leaves for the details of its row
)

// drawRowDetails draws a znode's data, kind, owner and watchers. The kind is the first to be omitted if r is narrow.
func (p *Picture) drawRowDetails(r rect, e scene.Entry, row scene.Row) {
	owner, watchers := "", ""
	if row.Owner != "" {
		owner = "━ " + row.Owner
	}
	long, short := e.Contents()
	if e.Missing { // without its label, it would look like a znode that exists
		short = e.Label
	}
	if row.Watchers != "" {
		watchers = fit(r.w-look.Width(join(" ", short, owner))-2, "◁┄ "+row.Watchers, "◁┄ "+strings.Join(row.WatcherNames, " "), "◁┄")
		watchers = cmp.Or(watchers, fit(r.w-look.Width(owner)-2, "◁┄"))
	}
	w := r.w
	if watchers != "" {
		w -= look.Width(watchers) + 2
	}
	text := fit(w, join(" ", entryLabel(e, w-look.Width(owner)-1), owner), owner)
	if long != "" {
		all := join("  ", long, join(" ", entryLabel(e, w), owner))
		text = fit(w, all, join(" ", long, owner), join(" ", short, owner), text)
	}
	p.text(r.x, r.y, text, entryRole(e))
	p.noteTimer(row.Entry, text)
	left := r.x
	if text != "" {
		r.x += look.Width(text) + 2
	}
	if column := left + watchersColumn; p.scene.IsRecipeTree() && watchersColumn+look.Width(watchers) <= r.w {
		r.x = max(r.x, column)
	}
	p.text(r.x, r.y, watchers, look.Waiter)
}

// treeGuides returns the lines that join each row to its parent. A guide that is wider than w loses its left end.
func treeGuides(rows []scene.Row, w int) []string {
	guides, stems := make([]string, len(rows)), make([]string, len(rows))
	for i, row := range rows {
		if row.Parent < 0 {
			continue
		}
		branch, stem := "├ ", "│ "
		if row.Last {
			branch, stem = "╰ ", "  "
		}
		guides[i], stems[i] = stems[row.Parent]+branch, stems[row.Parent]+stem
		if cells := []rune(guides[i]); len(cells) > w {
			guides[i] = "…" + string(cells[len(cells)-max(0, w-1):])
		}
	}
	return guides
}

// A clientItem is the text that stands for a client below a tree.
type clientItem struct {
	text   string
	role   look.Role
	target Target
}

// clientLines breaks the list of clients into lines of w cells.
func (p *Picture) clientLines(w int) [][]clientItem {
	var lines [][]clientItem
	used := w
	for i := range p.scene.Clients {
		c := p.client(i)
		symbol := clientSymbol(c)
		name := symbol.sign + " " + c.Name
		if p.scene.IsRecipeTree() {
			name = join("@", name, c.Server)
		}
		text := strings.TrimSpace(fit(w, join(" ", name, clientLabel(c, w), c.Token, fit(w/2, faultNotes(c)...)),
			join(" ", name, clientLabel(c, w), c.Token), abbreviate(name, w)))
		if used+look.Width(text) > w || lines == nil {
			lines, used = append(lines, nil), 0
		}
		lines[len(lines)-1] = append(lines[len(lines)-1], clientItem{text, symbol.role, Target{Node: c.Node}})
		used += look.Width(text) + clientSpacing
	}
	return lines
}
