package topology

import (
	"cmp"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
)

// A Tree is the picture of a shell session whose znodes are not a lock. It has the parts of a [Lock], without the wires:
//
//	╭ ZooKeeper ───────────────────────────────────╮
//	│ /                                            │
//	│ ╰ app  ephemeral ━ c1  ◁┄ watched by c2      │
//	╰────────────────────────── ━ owner  ◁┄ watch ─╯
//	 ╭────────────╮  ╭────────────╮
//	 │    · c1    │  │    · c2    │
//	 ╰────────────╯  ╰────────────╯
type Tree struct {
	Scene       *scene.Scene
	CountsCalls bool // the title has the numbers of requests and notifications
}

// TreeHeight returns the height at which a [Tree] has room for the given number of znodes, and for boxes below them.
func TreeHeight(znodes int) int { return frameHeight + znodes + clientBoxesHeight }

// Draw returns h lines of w cells.
func (t Tree) Draw(l *look.Look, w, h int) []string {
	p := newPicture(t.Scene, l, max(0, w), max(0, h))
	if w < minWidth || h < minTreeHeight {
		return p.Lines()
	}
	var counts []string
	if t.CountsCalls {
		counts = p.counts()
	}
	const fewestZnodes = 3 // that are worth the lines of the boxes
	clients := p.placeClients(h, h >= TreeHeight(fewestZnodes))
	frame := rect{0, 0, w, clients.y}
	room := frame.interior()
	if room.h > 1 && p.drawTraffic(room.x, room.y+room.h-1, room.w) > 0 {
		room.h--
	}
	if legend := fit(w-padding-2, p.treeLegend()); legend != "" && len(t.Scene.Edges) > 0 {
		p.text(w-padding-look.Width(legend), frame.h-1, " "+legend+" ", look.Faint)
	}
	p.drawTree(frame, room, clients, counts)
	return p.Lines()
}

// minTreeHeight holds a frame with one znode, and a line of clients.
const minTreeHeight = frameHeight + 2

// interior returns the part of a frame that lies within its borders and the spaces beside them.
func (r rect) interior() rect {
	return rect{r.x + padding/2, r.y + 1, r.w - padding, r.h - frameHeight}
}

// drawTree draws a frame with the znodes in room, and the clients below it. It reports whether one of titleNotes fits.
func (p *Picture) drawTree(frame, room rect, clients clientArea, titleNotes []string) (hasNote bool) {
	hasNote = p.drawTitle(frame, p.serverRows(frame.w, Compact), titleNotes)
	p.drawRows(room)
	p.drawFrame(frame, thinBorder)
	p.drawClientArea(clients) // now without the countdowns that the rows show
	return hasNote
}

// drawRows draws the znodes as an outline, with one line for each.
func (p *Picture) drawRows(r rect) {
	s := p.scene
	p.endTarget()
	skipped := 0
	if len(s.Entries) > r.h && hasPlainRoot(s) {
		skipped = 1
	}
	rows := s.Outline(r.h + skipped)
	if len(rows) < len(s.Entries) && r.h > 1 {
		rows = s.Outline(r.h + skipped - 1)
		p.text(r.x, r.y+len(rows)-skipped, fit(r.w, msg.N("more", len(s.Entries)-len(rows))), look.Faint)
	}
	guides, nameWidth := treeGuides(rows, r.w/3)[skipped:], 0
	rows = rows[skipped:]
	for i, row := range rows {
		nameWidth = max(nameWidth, look.Width(guides[i]+row.Name))
	}
	nameWidth = min(nameWidth, max(r.w*2/5, r.w-p.detailsWidth(rows)))
	for i, row := range rows {
		e, indent := s.Entries[row.Entry], look.Width(guides[i])
		p.text(r.x, r.y+i, guides[i], look.Faint)
		p.text(r.x+indent, r.y+i, abbreviate(row.Name, nameWidth-indent), entryRole(e))
		p.drawRowDetails(rect{r.x + nameWidth + 2, r.y + i, r.w - nameWidth - 2, 1}, e, row)
	}
}

// hasPlainRoot reports whether the first row of a recipe's tree has only a name, so that a low picture can omit it.
func hasPlainRoot(s *scene.Scene) bool {
	if !s.IsRecipeTree() {
		return false
	}
	root := s.Outline(1)[0]
	return root.Watchers == "" && s.Entries[root.Entry].Label == ""
}

const (
	watchersColumn  = 20 // where the watchers start within the details, if there is room to align them
	maxDetailsWidth = 42 // cells that a long name leaves for the details of its row
)

// detailsWidth returns the cells that the names of some rows leave for their details.
func (p *Picture) detailsWidth(rows []scene.Row) (w int) {
	const gap = 2
	for _, row := range rows {
		e := p.scene.Entries[row.Entry]
		if row.Owner != "" || row.Watchers != "" || e.Timer != nil {
			return maxDetailsWidth
		}
		contents, _ := e.Contents()
		w = max(w, gap+look.Width(join("  ", contents, e.Label)))
	}
	return min(w, maxDetailsWidth)
}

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
