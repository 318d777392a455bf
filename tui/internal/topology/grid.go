package topology

import (
	"cmp"
	"slices"

	"lockstep/internal/scene"
	"lockstep/tui/look"
)

// drawGrid draws a list of entries above a grid of clients.
func (p *Picture) drawGrid(r rect) {
	const labelWidth = 14
	clients, nameWidth := p.scene.Clients, 0
	for _, c := range clients {
		nameWidth = max(nameWidth, look.Width(c.Name))
	}
	room := r.h - min(r.h/3, 3)
	var width, perRow, rows int
	for _, width = range []int{nameWidth + 3 + labelWidth, nameWidth + 3, 3, 2, 1} {
		if perRow = min((r.w-2)/width, len(clients)); perRow > 10 && perRow < len(clients) {
			perRow -= perRow % 5 // multiples of five are easier to count
		}
		if rows = ceilDiv(len(clients), max(1, perRow)); perRow > 0 && rows <= room && (width <= nameWidth+3 || rows <= 2) {
			break
		}
	}
	perDot := 1
	if rows > room {
		rows, perDot = room, ceilDiv(len(clients), perRow*max(1, room-1))
	}
	listHeight := min(r.h-rows, max(6, p.scene.SharedSlots+p.scene.PrivateRows+2))
	r.y += (r.h - rows - listHeight) / 2
	p.canvas.Tag = nil
	p.drawEntryList(rect{r.x + 1, r.y, r.w - 2, listHeight - min(1, listHeight/4)})
	grid := rect{r.x, r.y + listHeight, r.w, rows}
	if perDot > 1 && rows > 1 {
		p.centered(grid, rows-1, fit(r.w, msg.N("scale", perDot)), look.Faint)
	}
	grid = grid.narrow(perRow * width)
	for i, group := range slices.Collect(slices.Chunk(clients, perDot)) {
		c := slices.MaxFunc(group, func(a, b scene.Client) int { return cmp.Compare(clientSymbol(a).rank, clientSymbol(b).rank) })
		symbol := clientSymbol(c)
		text := symbol.sign
		if width >= nameWidth+3 {
			text = join(" ", text+" "+c.Name, clientLabel(c, width-nameWidth-4))
		}
		p.text(grid.x+i%perRow*width, grid.y+i/perRow, text, p.beginTarget(Target{Node: c.Node}, symbol.role))
	}
}

// drawEntryList draws one line per entry: first those whose watches have fired, then the others in queue order. Entries
// that do not fit are summarized by a count. A single shared entry is drawn as a box if there is room.
func (p *Picture) drawEntryList(r rect) {
	s := p.scene
	var order []int
	for _, e := range s.Edges {
		if e.Kind == scene.Notifies && !slices.Contains(order, e.Entry) {
			order = append(order, e.Entry)
		}
	}
	for i := 0; i < len(s.Entries) && len(order) < r.h; i++ {
		if !slices.Contains(order, i) {
			order = append(order, i)
		}
	}
	shown := min(len(order), r.h)
	if shown < len(s.Entries) && shown > 1 {
		shown--
		p.centered(r, shown, fit(r.w, msg.N("more", len(s.Entries)-shown)), look.Faint)
	}
	for line, i := range order[:shown] {
		e := s.Entries[i]
		name, role := "["+abbreviate(e.Name, r.w-2)+"]", entryRole(e)
		waiters, fired := join(", ", p.describeEdges(i, scene.Watches), p.describeEdges(i, scene.Suspended), p.describeEdges(i, scene.Polls)), p.describeEdges(i, scene.Notifies)
		if fired != "" {
			role = look.Note
		}
		all := join(", ", p.describeEdges(i, scene.Owns), waiters, fired)
		if s.SharedSlots == 1 && s.PrivateRows == 0 && r.h > 3 {
			p.drawEntry(e, rect{r.x, r.y, r.w, r.h - 1}.narrow(hubWidth))
			p.centered(r, r.h-1, fit(r.w, all, cmp.Or(fired, waiters)), role)
			return
		}
		p.centered(r, line, fit(r.w, join(" ", name, join(", ", entryLabel(e, r.w), all)), join(" ", name, all),
			join(" ", name, cmp.Or(fired, waiters)), name), role)
	}
}

// describeEdges names or counts the clients that have an edge of the given kind to an entry. It returns "" if there are
// none.
func (p *Picture) describeEdges(entry int, kind scene.EdgeKind) string {
	var names []string
	for _, e := range p.scene.Edges {
		if e.Entry == entry && e.Kind == kind {
			names = append(names, p.scene.Clients[e.Client].Name)
		}
	}
	switch {
	case len(names) == 0:
		return ""
	case len(names) > 3:
		names = []string{msg.N("clients", len(names))}
	}
	return msg.T("edge."+string(kind), "who", join(", ", names...))
}
