package topology

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/scene"
	"lockstep/tui/look"
)

const (
	minColumnWidth   = 6  // cells for a client or an entry, including the gap
	boxColumnWidth   = 12 // minimum column width for drawing a box
	maxColumnWidth   = 38
	clientWidth      = 19
	entryWidth       = 29
	hubWidth         = 37
	portSpacing      = 4 // cells between the edges that end at a hub; see graph.hub
	maxSharedColumns = 2 // maximum number of shared entries beside private ones
	maxChannelHeight = 7
)

// A graph is a layout with the entries in one row and the clients in another. The lines between the two rows, in which
// the edges run, are called the channel.
type graph struct {
	columns, clients, entries []rect
	entryRow, channel         rect
	ports                     []int // x of each client's edge at the hub; nil if there is no hub
	tight                     bool  // see graphStyle
	hasNotes                  bool  // there is a line for notes below the clients
}

// A graphSize has the heights of the entries and of the clients, and the least height of the channel.
type graphSize struct{ entry, client, channel int }

// A graphStyle lists the sizes to try, from the largest.
type graphStyle struct {
	sizes []graphSize
	tight bool // narrow columns keep their boxes, which may then touch
}

var paneStyle = graphStyle{sizes: []graphSize{{4, 4, 4}, {3, 3, 2}, {3, 2, 2}, {1, 2, 2}, {1, 1, 2}}}

// drawGraph draws the scene as a graph of the first size that fits in r, and returns it. It returns nil if none fits.
func (p *Picture) drawGraph(r rect, style graphStyle, needsNotes bool) *graph {
	for _, size := range style.sizes {
		var g *graph
		var nets []*net
		ok := true
		for i := 0; ok && i < len(p.run); i++ { // the last scene is the one to draw
			g = newGraph(p.run[i], r, size, style.tight, needsNotes)
			if g == nil {
				ok = false
			} else {
				nets, ok = g.route(p.run[i])
			}
		}
		if !ok {
			continue
		}
		p.canvas.Tag = nil
		for i, e := range p.scene.Entries {
			p.drawEntry(e, g.entries[i])
		}
		for i := range p.scene.Clients {
			p.drawClient(g, i)
		}
		p.drawWires(nets, g.channel)
		return g
	}
	return nil
}

// needsNotes reports whether the clients need a line for notes. A lone scene reserves one for its successors.
func (p *Picture) needsNotes() bool {
	return len(p.run) == 1 || slices.ContainsFunc(p.run, hasNotes)
}

func hasNotes(s *scene.Scene) bool {
	return slices.ContainsFunc(s.Clients, func(c scene.Client) bool { return c.Note != "" || c.Expired || c.Session != nil && c.Session.Draining })
}

// newGraph lays out the scene in r at the given size. It returns nil if the scene does not fit.
func newGraph(s *scene.Scene, r rect, size graphSize, tight, needsNotes bool) *graph {
	entryH, clientH, channelH := size.entry, size.client, size.channel
	n, sharedColumns, compact := len(s.Clients), 0, entryH == 1
	if s.PrivateRows > 0 {
		sharedColumns = s.SharedSlots // shared entries get columns of their own
	}
	if sharedColumns > maxSharedColumns {
		return nil
	}
	r = r.narrow(max(n+sharedColumns, s.SharedSlots) * maxColumnWidth * max(1, s.PrivateRows))
	column, slot, nameWidth := r.w/(n+sharedColumns), r.w/max(1, s.SharedSlots), 0
	if s.PrivateRows > 0 {
		slot = column / s.PrivateRows
	}
	for _, c := range s.Clients {
		nameWidth = max(nameWidth, look.Width(c.Name))
	}
	gap, minClientBox, minEntryBox := 1, max(boxColumnWidth, nameWidth+5), boxColumnWidth-3
	if tight && min(column, slot) < minEntryBox+gap {
		gap = 0
	}
	if tight {
		minClientBox, minEntryBox = nameWidth+5, minColumnWidth+1
	}
	if column < minClientBox {
		clientH = min(clientH, 2)
	}
	if slot < minEntryBox {
		entryH = 1
	}
	free := r.h - entryH - clientH
	g := &graph{tight: tight, hasNotes: needsNotes && free > channelH}
	tooNarrow := column < max(minColumnWidth, nameWidth+3) || slot < minColumnWidth
	if tooNarrow || free < channelH || needsNotes && !g.hasNotes && !compact {
		return nil
	}
	if g.hasNotes {
		free--
	}
	channelH = min(free, maxChannelHeight)
	entries := rect{r.x, r.y + (free-channelH)/2, r.w, entryH}
	g.entryRow = entries
	g.channel = rect{r.x, entries.y + entryH, r.w, channelH}
	for i := range n {
		at := rect{r.x, g.channel.y + channelH, r.w, clientH}.column(sharedColumns+i, sharedColumns+n)
		g.columns, g.clients = append(g.columns, at), append(g.clients, at.narrow(min(column-gap, max(clientWidth, nameWidth+4))))
	}
	for _, e := range s.Entries {
		var at rect
		switch {
		case !e.Shared:
			at = entries.column(sharedColumns+e.Slot, sharedColumns+n).column(e.Row, s.PrivateRows)
		case sharedColumns > 0:
			at = entries.column(e.Slot, sharedColumns+n)
		case s.SharedSlots > 1:
			at = entries.column(e.Slot, s.SharedSlots)
		default:
			g.entries = append(g.entries, g.hub(entries))
			continue
		}
		g.entries = append(g.entries, at.narrow(min(at.w-gap, entryWidth)))
	}
	return g
}

// hub lays out a hub, which is a shared entry that is the only entry in the graph. It returns the hub's box, and sets
// g.ports to the x position at which each client's edge meets the box. If there is too little room for the edges to
// converge, the box spans all the clients and the edges are straight.
func (g *graph) hub(row rect) rect {
	n := len(g.clients)
	converge := n/2 < g.channel.h && g.columns[0].w >= boxColumnWidth
	middle := (g.clients[0].center() + g.clients[n-1].center()) / 2
	for i, c := range g.clients {
		x := c.center()
		if converge {
			x = middle + (2*i-n+1)*portSpacing/2
		}
		g.ports = append(g.ports, x)
	}
	return row.narrow(max(min(hubWidth, row.w-2), g.ports[n-1]-g.ports[0]+7))
}

func (p *Picture) drawEntry(e scene.Entry, r rect) {
	role, frame := entryRole(e), thinBorder
	if e.Missing {
		frame = dottedBorder
	}
	name, label := abbreviate(e.Name, r.w-2), entryLabel(e, r.w-2)
	if r.h > 1 && name != e.Name && look.Width(e.Name) <= r.w {
		name = e.Name
	}
	switch {
	case r.h == 4:
		p.box(r, frame, role, "", name, label, "")
	case r.h == 3:
		p.box(r, frame, role, label, name, "")
	case name == e.Name:
		p.box(r, border{"[", "]", 4: frame[4]}, role, join(" ", name, entryLabel(e, r.w-3-look.Width(name))))
	case e.Missing:
		p.centered(r, 0, "✗"+shortEntryName(e, r.w-1), role)
	default:
		p.centered(r, 0, shortEntryName(e, r.w), role)
	}
}

// shortEntryName shortens the name of an entry to w cells. If too little of the name would remain, it returns only the
// sequence number.
func shortEntryName(e scene.Entry, w int) string {
	const minElidedWidth = 8
	if number := e.Number(); number != "" && w < min(minElidedWidth, look.Width(e.Name)) {
		return abbreviate(number, w)
	}
	return abbreviate(e.Name, w)
}

func (p *Picture) drawClient(g *graph, i int) {
	c, r := p.scene.Clients[i], g.clients[i]
	polls := func(e scene.Edge) bool { return e.Client == i && e.Kind == scene.Polls }
	if c.State == scene.Waiting && slices.ContainsFunc(p.scene.Edges, polls) {
		c.Label = msg.T("polling")
	}
	symbol, frame := clientSymbol(c), thinBorder
	name, role := symbol.sign+" "+c.Name, p.beginTarget(Target{Node: c.Node}, symbol.role)
	if token := "  " + c.Token; c.Token != "" {
		balanced := strings.Repeat(" ", look.Width(token)) + name + token // the name stays in place when the token appears
		room := r.w - 2
		if r.h <= 2 { // there is no box
			room = g.columns[i].w
		}
		name = cmp.Or(fit(room, balanced), fit(r.w-2, name+token), name)
	}
	switch c.State {
	case scene.Holding, scene.Stale:
		frame = doubleBorder
	case scene.Crashed, scene.Completed, scene.Failed:
		frame = dottedBorder
	}
	label := clientLabel(c, r.w-2)
	if label == "" && g.tight { // it may replace the sides of the box
		label = clientLabel(c, r.w)
	}
	switch r.h {
	case 4:
		p.box(r, frame, role, "", name, label, "")
	case 3:
		p.box(r, frame, role, "", name, label)
	case 2:
		p.centered(r, 1, clientLabel(c, r.w), role)
		fallthrough
	default:
		p.centered(r, 0, name, role)
	}
	if g.hasNotes {
		p.centered(r, r.h, clientNote(c, g.columns[i].w-1), look.Bad)
	}
}
