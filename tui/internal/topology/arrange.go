package topology

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/internal/scene"
	"lockstep/tui/look"
)

const (
	minEntryWidth = 5 // fits a sequence number in brackets
	entryWidth    = 28
	hubWidth      = 37 // the least width of a shared entry that is alone
)

// A spot is the place that an entry would take if no other were in its way.
type spot struct {
	entry         int
	center, width int
}

// arrange places the entries of s in a row, and reports whether their wires fit. A queue reads from left to right, unless
// that makes too many wires cross. Each of its znodes then stays above its owner.
func (seats *seating) arrange(s *scene.Scene, row rect) (g *graph, isRouted bool) {
	inOrder := seats.graph(s, row, true)
	if inOrder.route(s) {
		return inOrder, true
	}
	if aboveOwners := seats.graph(s, row, false); aboveOwners.route(s) {
		return aboveOwners, true
	}
	return inOrder, false
}

func (seats *seating) graph(s *scene.Scene, row rect, inQueueOrder bool) *graph {
	below := row.y + row.h
	g := &graph{
		clients: seats.clients,
		entries: make([]rect, len(s.Entries)),
		channel: rect{row.x, below, row.w, seats.clients[0].y - below},
	}
	g.border = g.channel.h - 2
	private := seats.privateSpots(s, inQueueOrder)
	spots := append(seats.sharedSpots(s, len(private) > 0), private...)
	if most := (row.w + 1) / (minEntryWidth + 1); len(spots) > most {
		row.w -= look.Width(hiddenLabel(len(spots)))
		most = (row.w + 1) / (minEntryWidth + 1)
		spots, g.hidden = spots[:most], len(spots)-most
	}
	for i, at := range spread(spots, row) {
		g.entries[spots[i].entry] = at
	}
	return g
}

// hiddenLabel counts the entries that do not fit in their row.
func hiddenLabel(n int) string { return " +" + strconv.Itoa(n) + " " }

// sharedSpots returns the spots of the shared entries, from left to right. Beside a queue, they are to its left. Otherwise
// they divide the width of the clients.
func (seats *seating) sharedSpots(s *scene.Scene, hasQueue bool) (spots []spot) {
	first, last := seats.clients[0], seats.clients[len(seats.clients)-1]
	span := rect{x: first.x, w: last.x + last.w - first.x}
	slots := s.SharedSlots
	for i, e := range s.Entries {
		if e.Shared {
			spots = append(spots, spot{entry: i})
			slots = max(slots, e.Slot+1)
		}
	}
	slices.SortStableFunc(spots, func(a, b spot) int { return cmp.Compare(s.Entries[a.entry].Slot, s.Entries[b.entry].Slot) })
	for i := range spots {
		at, e := &spots[i], s.Entries[spots[i].entry]
		switch {
		case e.Slot < len(seats.shared):
			column := seats.shared[e.Slot]
			at.center, at.width = column.center(), widthIn(column.w, e)
		case hasQueue || seats.shared != nil:
			at.width = look.Width(e.Name) + padding
			at.center = seats.inside.x + at.width/2
		case slots == 1:
			at.center, at.width = span.center(), max(span.w, hubWidth)
		default:
			column := seats.inside.narrow(max(len(seats.columns), slots)*maxColumnWidth).column(e.Slot, slots)
			at.center, at.width = column.center(), widthIn(column.w, e)
		}
	}
	return spots
}

// privateSpots returns the spots of the private entries, from left to right. Each is above its owner. If inQueueOrder is
// set, the znodes of a queue then exchange their spots.
func (seats *seating) privateSpots(s *scene.Scene, inQueueOrder bool) []spot {
	columnOf := make([]int, len(s.Entries))
	var order []int
	for i, e := range s.Entries {
		if !e.Shared {
			order = append(order, i)
			columnOf[i] = min(e.Slot, len(seats.columns)-1)
		}
	}
	for _, e := range s.Edges {
		if e.Kind == scene.Owns && !inQueueOrder {
			columnOf[e.Entry] = e.Client
		}
	}
	slices.SortStableFunc(order, func(a, b int) int {
		return cmp.Or(cmp.Compare(columnOf[a], columnOf[b]), cmp.Compare(s.Entries[a].Row, s.Entries[b].Row))
	})
	inColumn := make([]int, len(seats.columns))
	for _, i := range order {
		inColumn[columnOf[i]]++
	}
	shown := order
	if inQueueOrder {
		shown = s.InQueueOrder(order)
	}
	room := seats.inside.w / (len(seats.shared) + len(seats.columns))
	spots := make([]spot, len(order))
	for at, i := range order {
		column := columnOf[i]
		spots[at] = spot{shown[at], seats.columns[column].center(), widthIn(room/inColumn[column], s.Entries[shown[at]])}
	}
	return spots
}

// widthIn returns the width of an entry that has the given room, including a gap. It takes more if that keeps a short name
// whole.
func widthIn(room int, e scene.Entry) int {
	const shortName = 8
	return min(entryWidth, max(room-1, min(look.Width(e.Name), shortName)+2))
}

// spread places the spots in a row, in their order and with a gap between them. It narrows the widest ones if they do not
// fit, and moves them as little as it can.
func spread(spots []spot, row rect) []rect {
	limit := row.w
	taken := func() (total int) {
		for _, at := range spots {
			total += min(at.width, limit) + 1
		}
		return total - 1
	}
	for taken() > row.w {
		limit--
	}

	// A group is a run of spots without room to spare between them. It stands where its members want it on average.
	type group struct{ first, n, width, wanted int }
	left := func(g group) int { return max(row.x, min(g.wanted/g.n, row.x+row.w+1-g.width)) }
	var groups []group
	for i, at := range spots {
		width := min(at.width, limit)
		g := group{first: i, n: 1, width: width + 1, wanted: at.center - width/2}
		for len(groups) > 0 {
			before := groups[len(groups)-1]
			if left(before)+before.width <= left(g) {
				break
			}
			groups = groups[:len(groups)-1]
			g = group{before.first, before.n + g.n, before.width + g.width, before.wanted + g.wanted - g.n*before.width}
		}
		groups = append(groups, g)
	}

	var places []rect
	for _, g := range groups {
		x := left(g)
		for _, at := range spots[g.first : g.first+g.n] {
			width := min(at.width, limit)
			places = append(places, rect{x, row.y, width, row.h})
			x += width + 1
		}
	}
	return places
}
