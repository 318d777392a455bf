package topology

import (
	"cmp"
	"slices"

	"lockstep/internal/scene"
	"lockstep/tui/look"
)

// A net is a line from an entry down to a horizontal track, and from there down to one or more clients. No two nets
// share a column or a stretch of track, so lines can cross but never merge.
type net struct {
	kind        scene.EdgeKind
	entry       int
	clients     []int
	top         int   // column at which the line meets the entry
	bottoms     []int // columns at which the line meets the clients
	left, right int
	track       int // line of the channel that holds the horizontal part
}

// nets groups the edges into one net per entry and kind. At a hub, each edge has its own net. Ownership edges come
// first, so that they get the straight routes.
func (g *graph) nets(s *scene.Scene) []*net {
	var nets []*net
	connected := map[[2]int]bool{}
	for _, kind := range []scene.EdgeKind{scene.Owns, scene.Watches, scene.Suspended, scene.Polls, scene.Notifies} {
		for _, e := range s.Edges {
			ends := [2]int{e.Client, e.Entry}
			if e.Kind != kind || kind == scene.Notifies && connected[ends] { // draw a notification only if no other edge joins the pair
				continue
			}
			connected[ends] = true
			if last := len(nets) - 1; g.ports == nil && last >= 0 && nets[last].entry == e.Entry && nets[last].kind == kind {
				nets[last].clients = append(nets[last].clients, e.Client)
			} else {
				nets = append(nets, &net{kind: kind, entry: e.Entry, clients: []int{e.Client}})
			}
		}
	}
	return nets
}

// route returns the nets with their columns and tracks assigned, and reports whether they all fit.
func (g *graph) route(s *scene.Scene) (nets []*net, ok bool) {
	nets, ok = g.nets(s), true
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
	for _, n := range nets {
		// toward returns the column at which a line from src to dst leaves src. The center is reserved for ownership
		// edges, except at a hub.
		toward := func(src, dst rect) int {
			if n.kind == scene.Owns || g.ports != nil {
				return src.center()
			}
			return src.center() + cmp.Compare(dst.center(), src.center())*2
		}
		entry := g.entries[n.entry]
		want := toward(entry, g.clients[n.clients[0]])
		if g.ports != nil {
			want = g.ports[n.clients[0]]
		}
		n.top = pin(n, entry, want)
		for _, c := range n.clients {
			n.bottoms = append(n.bottoms, pin(n, g.clients[c], toward(g.clients[c], entry)))
		}
		n.left, n.right = min(n.top, slices.Min(n.bottoms)), max(n.top, slices.Max(n.bottoms))
	}
	return nets, ok && g.assignTracks(nets)
}

// assignTracks assigns a track to each net, and reports whether they all fit in the channel. A net is placed above the
// shorter nets that it overlaps, so that the edges of a hub do not cross.
func (g *graph) assignTracks(nets []*net) bool {
	slices.SortStableFunc(nets, func(a, b *net) int { return cmp.Compare(b.right-b.left, a.right-a.left) })
	for i, n := range nets {
		if n.left == n.right {
			break
		}
		n.track = 1 // the first line is for arrowheads
		if n.kind == scene.Notifies && g.channel.h <= max(2, len(g.ports)/2+1) {
			n.track = 0 // a notification's arrowhead is on the last line instead
		}
		for _, above := range nets[:i] {
			if above.left <= n.right && n.left <= above.right {
				n.track = max(n.track, above.track+1)
			}
		}
		if n.track >= g.channel.h {
			return false
		}
	}
	return true
}

// Bit flags for the directions in which a line leaves a cell. A combination of flags is an index into a table of
// strokes.
const (
	up = 1 << iota
	down
	left
	right
)

var (
	heavyStrokes  = []rune("   ┃ ┛┓┫ ┗┏┣━┻┳╋")
	thinStrokes   = []rune("   │ ╯╮┤ ╰╭├─┴┬┼")
	dottedStrokes = []rune("   ┆ ╯╮┤ ╰╭├┄┴┬┼")
	strokes       = map[scene.EdgeKind][]rune{scene.Owns: heavyStrokes, scene.Notifies: thinStrokes,
		scene.Watches: dottedStrokes, scene.Suspended: dottedStrokes, scene.Polls: dottedStrokes}
)

// directions returns the directions in which the net leaves the cell at column x on line y of the channel.
func (n *net) directions(x, y int) (d int) {
	above, below := x == n.top, slices.Contains(n.bottoms, x)
	if y != n.track {
		if y < n.track && above || y > n.track && below {
			return up | down
		}
		return 0
	}
	for bit, leaves := range []bool{above, below, x > n.left, x < n.right} {
		if leaves {
			d |= 1 << bit
		}
	}
	return d
}

func (p *Picture) drawWires(nets []*net, channel rect) {
	p.canvas.Strict = false // lines may cross
	defer func() { p.canvas.Strict = true }()
	for _, n := range nets {
		for x := n.left; x <= n.right; x++ {
			client, role := p.scene.Clients[n.clients[max(0, slices.Index(n.bottoms, x))]], edgeRoles[n.kind]
			if n.kind == scene.Owns {
				role = entryRole(p.scene.Entries[n.entry])
			}
			role = p.beginTarget(Target{client.Node, true}, role)
			for y := range channel.h {
				d := n.directions(x, y)
				if d == 0 || d == left|right && p.canvas.At(x, channel.y+y).Used { // at a crossing, the vertical line is on top
					continue
				}
				text, role := string(strokes[n.kind][d]), role
				switch atClient := y == channel.h-1 && d&down != 0; {
				case atClient && client.CutOff:
					text, role = "╳", look.Bad
				case atClient && n.kind == scene.Notifies:
					text = "▼"
				case y == 0 && d&up != 0 && (n.kind == scene.Watches || n.kind == scene.Polls):
					text = "▲"
				case y == 0 && d&up != 0 && n.kind == scene.Suspended:
					text = "△"
				}
				p.text(x, channel.y+y, text, role)
			}
		}
	}
}
