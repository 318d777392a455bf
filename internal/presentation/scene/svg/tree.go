package svg

import (
	"cmp"
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/scene"
)

const (
	maxTreeRows    = 24
	maxTreeClients = 12
	treeRowHeight  = 38

	maxReservedRows  = 10 // for znodes that do not exist yet, or no longer
	maxCrossingEdges = 12 // more edges than this are hard to follow if they cross
)

// placeTree lays out a znode tree as an outline inside the server, with the clients in a column on its right.
func (l *layout) placeTree(s *scene.Scene) {
	const padding, clientRow = 10, clientHeight + gap
	l.rows = s.Outline(maxTreeRows)
	clientWidth := min(130, l.width/5)
	edgeRoom := max(70, l.width/7)
	if s.IsRecipeTree() { // its clients have longer labels, and its edges cross
		clientWidth = min(150, l.width/4)
		edgeRoom = max(70, l.width/6)
	}
	left, right := float64(margin), l.width-margin-clientWidth-edgeRoom
	top := l.bottom + l.headerHeight()
	deepest := 1
	for _, row := range l.rows {
		deepest = max(deepest, row.Depth)
	}
	l.indent = min(22, (right-left)/3/float64(deepest))
	for i, row := range l.rows {
		x := left + padding + float64(row.Depth)*l.indent
		w := right - padding - x
		l.entries[row.Entry] = box{point{x + w/2, top + float64(i)*(treeRowHeight+gap) + treeRowHeight/2}, w, treeRowHeight}
	}
	clients := s.Clients[:min(len(s.Clients), maxTreeClients)]
	rows := max(len(l.rows), min(s.TreeSize, maxReservedRows))
	height := max(top-l.bottom+float64(rows*(treeRowHeight+gap))+gap, float64(len(clients)*clientRow))
	l.store = box{point{(left + right) / 2, l.bottom + height/2}, right - left, height}
	// The clients are spread over the reserved rows only, so that they keep their places as the tree grows.
	reserved := l.headerHeight() + float64(min(s.TreeSize, maxReservedRows)*(treeRowHeight+gap))
	for i, c := range clients {
		y := l.bottom + max(clientRow, reserved/float64(len(clients)))*(float64(i)+0.5)
		l.nodes[c.Node] = box{point{l.width - margin - clientWidth/2, y}, clientWidth, clientHeight}
	}
	l.bottom += height + gap
	l.chooseTreeEdges(s)
}

// chooseTreeEdges selects edges that do not cross, the most important first. Nothing is lost by omitting the others,
// because each row also names its owner and its watchers. A small tree of recipes keeps them all: a deadlock is a crossing.
func (l *layout) chooseTreeEdges(s *scene.Scene) {
	rank := func(e scene.Edge) int {
		switch {
		case e.Kind == scene.Notifies:
			return 0
		case e.Kind == scene.Owns && s.Entries[e.Entry].Grants:
			return 1
		case e.Kind != scene.Owns:
			return 2
		}
		return 3
	}
	compareRows := func(a, b scene.Edge) int { return cmp.Compare(l.entries[a.Entry].y, l.entries[b.Entry].y) }
	mayCross := s.IsRecipeTree() && len(s.Edges) <= maxCrossingEdges
	byRank := func(a, b scene.Edge) int { return rank(a) - rank(b) }
	for _, e := range slices.SortedStableFunc(slices.Values(s.Edges), byRank) {
		if _, shown := l.entries[e.Entry]; !shown || e.Client >= maxTreeClients {
			continue
		}
		crosses := func(other scene.Edge) bool { return (e.Client-other.Client)*compareRows(e, other) < 0 }
		if !mayCross && slices.ContainsFunc(l.treeEdges, crosses) {
			l.crossing++
		} else {
			l.treeEdges = append(l.treeEdges, e)
		}
	}
	slices.SortStableFunc(l.treeEdges, func(a, b scene.Edge) int { return cmp.Or(a.Client-b.Client, compareRows(a, b)) })
}

// routeToRow returns the points of an edge from a client to a row of the tree. The edges of one box are spread along its
// side in order. An edge runs level inside the server, so that it does not cross the other rows.
func (l *layout) routeToRow(client, row box, e scene.Edge) []point {
	offset := func(b box, elsewhere func(scene.Edge) bool) float64 {
		edges := slices.DeleteFunc(slices.Clone(l.treeEdges), elsewhere)
		spacing := min(12, (b.h-gap)/float64(len(edges)))
		return spacing * (float64(slices.Index(edges, e)) - float64(len(edges)-1)/2)
	}
	atClient := offset(client, func(other scene.Edge) bool { return other.Client != e.Client })
	atRow := offset(row, func(other scene.Edge) bool { return other.Entry != e.Entry })
	return []point{client.add(-client.w/2, atClient), {l.store.x + l.store.w/2 + gap, row.y + atRow}, row.add(row.w/2, atRow)}
}

// drawTree draws each row with a line to its parent.
func (p *painter) drawTree() {
	for _, row := range p.rows {
		e := p.Entries[row.Entry]
		b := p.entries[row.Entry]
		left := b.add(-b.w/2, 0)
		if row.Parent >= 0 {
			parent := p.entries[p.rows[row.Parent].Entry]
			x := left.x - p.indent/2
			p.add("branch "+e.Path, "branch", polyline(point{x, parent.y + parent.h/2}, point{x, b.y}, left))
		}
		parts := []Element{b.rect("body", 2), title(e.Path)}
		if p.IsRecipeTree() {
			parts = append(parts, timerBar(box{b.add(b.w/3, -b.h/2), b.w / 3, b.h}, e.Timer)...) // beside the name
		}
		name := label{row.Name, "strong start", 15}.fit(b.w - 2*gap)
		if details := rowDetails(e, row); details == "" {
			parts = append(parts, name.elementAt(left.add(gap, 0)))
		} else {
			parts = append(parts, name.elementAt(left.add(gap, -8)), label{details, "start", 12}.fit(b.w-2*gap).elementAt(left.add(gap, 9)))
		}
		p.add("entry "+e.Path, p.entryClass(row.Entry), markTime(parts, e.Timer)...)
	}
}

func rowDetails(e scene.Entry, row scene.Row) string {
	contents, short := e.Contents()
	if row.Watchers != "" {
		contents = short
		if contents != "" && row.Owner != "" && e.Tied {
			e.Label = "" // the line is full, and the owner implies that the znode is ephemeral
		}
	}
	return withTime(i18n.JoinClauses(contents, e.Label, row.Owner, row.Watchers), e.Timer)
}
