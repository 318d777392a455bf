package topology

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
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

// arrange places the entries of s in a row, and reports whether they have wires. Those must fit, and be easy to follow.
func (seats *seating) arrange(s *scene.Scene, row rect) (g *graph, isRouted bool) {
	g = seats.graph(s, row)
	return g, !isShuffled(s) && g.route(s)
}

// isShuffled reports whether the order of a queue is so unlike that of the clients that the wires of ownership would be a
// tangle. That happens when a client queues again. The wires of two znodes that have exchanged places are easy to follow.
func isShuffled(s *scene.Scene) bool {
	const maxDisplaced = 2
	var owners []int // from left to right
	for _, entry := range s.InQueueOrder(privatePlaces(s)) {
		ownsIt := func(e scene.Edge) bool { return e.Kind == scene.Owns && e.Entry == entry }
		if i := slices.IndexFunc(s.Edges, ownsIt); i >= 0 {
			owners = append(owners, s.Edges[i].Client)
		}
	}
	displaced := 0
	for i, client := range slices.Sorted(slices.Values(owners)) {
		if owners[i] != client {
			displaced++
		}
	}
	return displaced > maxDisplaced
}

// privatePlaces returns the indexes of the private entries, ordered by the places that the scene gives them.
func privatePlaces(s *scene.Scene) (entries []int) {
	for i, e := range s.Entries {
		if !e.Shared {
			entries = append(entries, i)
		}
	}
	slices.SortStableFunc(entries, func(a, b int) int {
		return cmp.Or(cmp.Compare(s.Entries[a].Slot, s.Entries[b].Slot), cmp.Compare(s.Entries[a].Row, s.Entries[b].Row))
	})
	return entries
}

func (seats *seating) graph(s *scene.Scene, row rect) *graph {
	below := row.y + row.h
	g := &graph{
		clients: seats.clients,
		entries: make([]rect, len(s.Entries)),
		channel: rect{row.x, below, row.w, seats.clients[0].y - below},
	}
	g.border = seats.frame.h - 1 - below
	private := seats.privateSpots(s, row.h < boxHeight)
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

// privateSpots returns the spots of the private entries, from left to right. They are above the owners, but the znodes of a
// queue exchange their spots to be in order.
func (seats *seating) privateSpots(s *scene.Scene, areBars bool) []spot {
	columnOf := func(entry int) int { return min(s.Entries[entry].Slot, len(seats.columns)-1) }
	places := privatePlaces(s)
	inColumn := make([]int, len(seats.columns))
	for _, i := range places {
		inColumn[columnOf(i)]++
	}
	room := seats.inside.w / (len(seats.shared) + len(seats.columns))
	spots := make([]spot, len(places))
	for at, entry := range s.InQueueOrder(places) {
		column := columnOf(places[at])
		spots[at] = spot{entry, seats.columns[column].center(), widthIn(room/inColumn[column], s.Entries[entry])}
		// A bar can drop its brackets. Widening it would push it away from its owner, and tangle the wires.
		if own := room/inColumn[column] - 1; areBars && look.Width(s.Entries[entry].Name) <= own {
			spots[at].width = min(spots[at].width, own)
		}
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
