package topology

import (
	"cmp"
	"slices"

	"lockstep/internal/presentation/scene"
)

// A graph has the entries in one row and the clients in another. The lines between the two rows, in which the wires run,
// are called the channel.
type graph struct {
	clients []rect
	entries []rect // indexed like the scene's; a hidden one has no width
	hidden  int    // the number of entries that do not fit
	channel rect
	border  int    // the line of the channel that is also the bottom of the frame
	nets    []*net // set by route
}

// A net is a line from entries down to a horizontal track, and from there down to clients. It has only one entry or only
// one client. No two nets share a column or a stretch of track, so lines can cross but never merge.
type net struct {
	kind             scene.EdgeKind
	entries, clients []int
	isStraight       bool  // its one client is below its one entry
	tops, bottoms    []int // columns at which the line meets the entries and the clients
	left, right      int
	track            int // line of the channel that holds the horizontal part
}

// drawnEdges returns the edges that have a wire. Ownership edges come first, so that they get the straight routes. A
// notification has a wire only if no watch joins its ends.
func drawnEdges(s *scene.Scene) (edges []scene.Edge) {
	for _, kind := range []scene.EdgeKind{scene.Owns, scene.Watches, scene.Suspended, scene.Polls, scene.Notifies} {
		for _, e := range s.Edges {
			if e.Kind != kind {
				continue
			}
			isWatchOfIt := func(o scene.Edge) bool { return o.Kind != scene.Owns && o.Client == e.Client && o.Entry == e.Entry }
			if kind != scene.Notifies || !slices.ContainsFunc(edges, isWatchOfIt) {
				edges = append(edges, e)
			}
		}
	}
	return edges
}

// route sets g.nets, with their columns and tracks, and reports whether they all fit. It bundles the wires of each entry
// or, if that takes too many tracks, those of each client.
func (g *graph) route(s *scene.Scene) bool {
	edges := drawnEdges(s)
	for _, byClient := range []bool{false, true} {
		g.bundle(edges, byClient)
		if !g.assignColumns() {
			continue
		}
		if g.assignTracks(g.passesArrowhead) || g.assignTracks(func(*net, int) bool { return false }) {
			return true
		}
	}
	return false
}

// bundle makes a net of each edge that can be straight. The other edges of one kind share a net if they have the same entry
// or, if byClient is set, the same client.
func (g *graph) bundle(edges []scene.Edge, byClient bool) {
	g.nets = nil
	for _, e := range edges {
		_, isStraight := straightColumn(g.entries[e.Entry], g.clients[e.Client])
		i := slices.IndexFunc(g.nets, func(n *net) bool {
			if isStraight || n.isStraight || n.kind != e.Kind {
				return false
			}
			if byClient {
				return n.clients[0] == e.Client
			}
			return n.entries[0] == e.Entry
		})
		switch {
		case i < 0:
			g.nets = append(g.nets, &net{kind: e.Kind, entries: []int{e.Entry}, clients: []int{e.Client}, isStraight: isStraight})
		case byClient:
			g.nets[i].entries = append(g.nets[i].entries, e.Entry)
		default:
			g.nets[i].clients = append(g.nets[i].clients, e.Client)
		}
	}
}

// straightColumn returns the best column for a straight wire from an entry to a client, and reports whether there is one.
func straightColumn(entry, client rect) (x int, ok bool) {
	overlap := (max(entry.x, client.x) + min(entry.x+entry.w, client.x+client.w)) / 2
	for _, x := range []int{client.center(), entry.center(), overlap} {
		if entry.covers(x) && client.covers(x) {
			return x, true
		}
	}
	return 0, false
}

// assignColumns chooses where each net meets its entries and its clients, and reports whether there are enough columns.
func (g *graph) assignColumns() bool {
	ok := true
	taken := map[int]*net{}
	pin := func(n *net, r rect, want int) int {
		for _, d := range []int{0, 2, 4, 1, 3, 5} { // try even offsets first, to leave a gap between lines
			for _, x := range []int{want + d, want - d} {
				if x >= r.x && x < r.x+r.w && (taken[x] == nil || taken[x] == n) {
					taken[x] = n
					return x
				}
			}
		}
		ok = false
		return want
	}
	for _, n := range g.nets {
		entry, client := g.entries[n.entries[0]], g.clients[n.clients[0]]
		if n.isStraight {
			want, _ := straightColumn(entry, client)
			n.tops = []int{pin(n, entry, want)}
			n.bottoms = []int{pin(n, client, n.tops[0])}
		} else {
			for _, e := range n.entries {
				n.tops = append(n.tops, pin(n, g.entries[e], n.exit(g.entries[e], client)))
			}
			for _, c := range n.clients {
				n.bottoms = append(n.bottoms, pin(n, g.clients[c], n.exit(g.clients[c], entry)))
			}
		}
		n.left = min(slices.Min(n.tops), slices.Min(n.bottoms))
		n.right = max(slices.Max(n.tops), slices.Max(n.bottoms))
	}
	return ok
}

// exit returns the column at which a bent net leaves src for dst. The center is reserved for ownership.
func (n *net) exit(src, dst rect) int {
	if n.kind == scene.Owns {
		return src.center()
	}
	return src.center() + cmp.Compare(dst.center(), src.center())*2
}

// assignTracks assigns a track to each net that bends, and reports whether they all fit in the channel. A net
// gets no track that it avoids.
func (g *graph) assignTracks(avoids func(n *net, track int) bool) bool {
	tracks := g.tracks()
	// Taking the nets from left to right needs no more tracks than there are nets that cross one column.
	slices.SortStableFunc(g.nets, func(a, b *net) int { return cmp.Compare(a.left, b.left) })
	usedTo := make([]int, g.channel.h) // the column after the last net of each track
	for _, n := range g.nets {
		if n.left == n.right {
			continue
		}
		i := slices.IndexFunc(tracks, func(track int) bool { return usedTo[track] <= n.left && !avoids(n, track) })
		if i < 0 {
			return false
		}
		n.track = tracks[i]
		usedTo[n.track] = n.right + 1
	}
	return true
}

// passesArrowhead reports whether a net of ownership would run through the arrowhead of a notification on a track, and so seem to
// be that notification.
func (g *graph) passesArrowhead(n *net, track int) bool {
	if n.kind != scene.Owns || track != g.channel.h-1 {
		return false
	}
	isPassed := func(x int) bool { return n.left < x && x < n.right }
	return slices.ContainsFunc(g.nets, func(other *net) bool {
		return other.kind == scene.Notifies && slices.ContainsFunc(other.bottoms, isPassed)
	})
}

// tracks returns the lines of the channel, the best for a track first. The first line is better left to arrowheads, and a
// track along the frame is the hardest to follow. A lengthened wire bends below the frame, as one of the usual length does.
func (g *graph) tracks() (lines []int) {
	var inside, below []int
	for y := 1; y < g.border; y++ {
		inside = append(inside, y)
	}
	for y := max(1, g.border+1); y < g.channel.h; y++ {
		below = append(below, y)
	}
	lines = slices.Concat(inside, below)
	if isLengthened := len(below) > 1; isLengthened {
		lines = slices.Concat(below, inside)
	}
	lines = append(lines, 0)
	if g.border > 0 {
		lines = append(lines, g.border)
	}
	return lines
}
