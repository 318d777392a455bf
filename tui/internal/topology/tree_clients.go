package topology

import (
	"slices"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// This file draws the clients below a tree. They are boxes if there is room for all that they say, and otherwise a list.

const (
	clientBoxesHeight = boxHeight + 1 // with the line of notes
	clientSpacing     = 3             // cells between the clients of a list
)

// A clientArea is the place of the clients below a tree. It is the same in every scene of a run.
type clientArea struct {
	rect
	columnWidth int // of each box, including the gap; 0 for a list
}

// placeClients returns the area of the clients at the bottom of h lines.
func (p *Picture) placeClients(h int, hasRowsForBoxes bool) clientArea {
	area := clientArea{x: 1, w: p.width - 2}
	if hasRowsForBoxes {
		area.columnWidth = p.clientColumnWidth()
	}
	area.h = clientBoxesHeight
	if area.columnWidth == 0 {
		area.h = min(p.clientListHeight(), h/3)
	}
	area.y = h - area.h
	return area
}

// clientColumnWidth returns the width that each client's box takes, or 0 if the boxes would not fit side by side.
func (p *Picture) clientColumnWidth() int {
	const gap = 1
	const leastText = 10 // the notes below a box need about that much
	text, most := leastText, 0
	for _, s := range p.run {
		most = max(most, len(s.Clients))
		for _, c := range s.Clients {
			text = max(text, look.Width(join("  ", "* "+c.Name, c.Token)), look.Width(c.Label))
		}
	}
	needed, share := text+padding+gap, (p.width-2)/max(1, most)
	if most == 0 || share < needed {
		return 0
	}
	return min(share, max(needed, clientWidth+gap))
}

// clientListHeight returns the lines that the longest list of the run takes.
func (p *Picture) clientListHeight() (h int) {
	for _, s := range p.run {
		other := Picture{scene: s}
		h = max(h, len(other.clientLines(p.width-2)))
	}
	return h
}

// drawClientArea draws the clients from the left, as the tree is drawn, so that a new one moves no other.
func (p *Picture) drawClientArea(area clientArea) {
	defer p.endTarget()
	if area.columnWidth == 0 {
		p.drawClientList(area.rect)
		return
	}
	seats := &seating{}
	for i := range p.scene.Clients {
		column := rect{area.x + i*area.columnWidth, area.y, area.columnWidth, boxHeight}
		seats.columns = append(seats.columns, column)
		seats.clients = append(seats.clients, column.narrow(column.w-1))
	}
	p.drawClients(seats)
}

func (p *Picture) drawClientList(r rect) {
	for y, line := range p.limitClients(p.clientLines(r.w), r.w, r.h) {
		x := r.x
		for _, item := range line {
			p.endTarget()
			if item.target.Node != trace.NoNode {
				item.role = p.beginTarget(item.target, item.role)
			}
			p.text(x, r.y+y, item.text, item.role)
			x += look.Width(item.text) + clientSpacing
		}
	}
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
