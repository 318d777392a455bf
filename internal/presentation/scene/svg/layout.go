package svg

import (
	"math"
	"slices"

	"lockstep/internal/presentation/scene"
	"lockstep/trace"
)

const (
	margin         = 6
	gap            = 6 // space between neighboring boxes
	captionHeight  = 62
	entryHeight    = 50
	clientHeight   = 68
	serverHeight   = 60
	accountWidth   = 280
	accountHeight  = 68
	accountColumns = 2 // in a row of servers; one column would cut the balance
	hostWidth      = 120
	hostHeight     = 26
	minColumnWidth = 62 // clients are drawn as dots if their columns would be narrower
	ringHeight     = 284
	messageRoom    = 72 // length of the shortest way that a message travels
	maxLane        = 260
	arcHeight      = 24 // room below a row of servers for the connections between them

	// The lanes fill a picture up to this part of its width, or up to minHeight. Pages give a picture about that shape.
	aspect    = 0.8
	minHeight = 390

	// Clients and entries beyond these limits are omitted. The ring layout has lower limits for entries: two shared
	// slots and two private rows. A footnote counts the omitted clients or, if there are none, the omitted entries.
	maxClients     = 200
	maxSharedSlots = 4
	maxPrivateRows = 4
)

// layout maps a scene's slots to coordinates. From the top, a picture has a caption, the entries, the clients, a
// cluster's servers, the protected resource, lifelines and a legend. A standalone server is drawn around the entries. If the clients
// do not fit in a row, they form a ring around the entries. A tree has a layout of its own; see placeTree. Above a ring or
// a tree, a cluster's servers are on top, because those pictures have no lines to them.
type layout struct {
	width         float64
	bottom        float64 // lower edge of the content placed so far
	lane          float64 // room between the clients and the rows above and below them
	stripHeight   float64
	clientsAsDots bool
	store         box                // area that holds the entries; in a ring, only the shared ones
	ring          box                // set only if the clients are dots
	nodes         map[trace.Node]box // boxes of the clients and servers
	entries       map[int]box        // keyed by index in Scene.Entries

	host trace.Node // the server that encloses the entries, or trace.NoNode

	privateTop, clientColumnWidth float64 // set only if the clients are in a row

	rows   []scene.Row // set only for a tree
	indent float64     // indentation for each level of the tree

	treeEdges []scene.Edge // the edges that a tree shows, from top to bottom
	crossing  int          // the number of edges that a tree omits because they would cross those
}

// newLayout shortens the lanes, as far as it can, to make room for a strip of the given height.
func newLayout(s *scene.Scene, width, stripHeight float64) *layout {
	width = max(width, float64(clusterColumns(s.Servers)*minColumnWidth+2*margin))
	l := &layout{
		width:       width,
		stripHeight: stripHeight,
		bottom:      captionHeight,
		lane:        messageRoom,
		nodes:       map[trace.Node]box{},
		entries:     map[int]box{},
		host:        trace.NoNode,
	}
	l.clientsAsDots = !s.Tree && l.columnWidth(len(s.Clients)) < minColumnWidth
	servers := slices.DeleteFunc(slices.Clone(s.Servers), func(s scene.Server) bool { return s.Resource })
	isTreeOrRing := s.Tree || l.clientsAsDots
	if len(servers) == 1 {
		l.host = servers[0].Node
		l.nodes[l.host] = box{point{2*margin + hostWidth/2, l.bottom + gap + hostHeight/2}, hostWidth, hostHeight}
	} else if len(servers) > 1 && isTreeOrRing {
		l.bottom += arcHeight
		l.placeCluster(servers)
		l.bottom += arcHeight
	}
	switch {
	case s.HasOnlyAccount():
		l.bottom = margin
		l.placeClients(s)
	case s.Tree:
		l.placeTree(s)
	case l.clientsAsDots:
		l.placeRing(s)
	default:
		l.placeRows(s)
		if len(servers) > 1 { // below the clients, so that no connection crosses an entry
			l.bottom += l.lane
			l.placeCluster(s.Servers)
			return l
		}
	}
	if i := slices.IndexFunc(s.Servers, func(s scene.Server) bool { return s.Resource }); i >= 0 {
		l.nodes[s.Servers[i].Node] = l.cell(0, 1, l.bottom+l.lane, accountWidth, accountHeight)
		l.bottom += l.lane + gap + accountHeight
	}
	return l
}

// placeCluster adds a row of servers, with room below it for the connections between them.
func (l *layout) placeCluster(servers []scene.Server) {
	column := l.columnWidth(clusterColumns(servers))
	left := float64(margin)
	for _, server := range servers {
		room, maxWidth := column, 130.0
		if server.Resource {
			room, maxWidth = accountColumns*column, accountWidth
		}
		l.nodes[server.Node] = box{point{left + room/2, l.bottom + serverHeight/2}, min(maxWidth, room-gap), serverHeight}
		left += room
	}
	l.bottom += serverHeight + arcHeight + gap
}

// clusterColumns returns the number of columns that a row of servers takes.
func clusterColumns(servers []scene.Server) int {
	if slices.ContainsFunc(servers, func(s scene.Server) bool { return s.Resource }) {
		return len(servers) - 1 + accountColumns
	}
	return len(servers)
}

// headerHeight returns the room at the top of the store for its heading and its host.
func (l *layout) headerHeight() float64 {
	if l.host == trace.NoNode {
		return 22
	}
	return hostHeight + 2*gap
}

func (l *layout) columnWidth(count int) float64 { return (l.width - 2*margin) / float64(max(1, count)) }

// cell returns the box at index i in a row of count evenly spaced boxes.
func (l *layout) cell(i, count int, top, maxWidth, height float64) box {
	column := l.columnWidth(count)
	return box{point{margin + column*(float64(i)+0.5), top + height/2}, min(maxWidth, column-gap), height}
}

func (l *layout) placeRows(s *scene.Scene) {
	const (
		rowHeight    = entryHeight + 14
		sharedWidth  = 190
		privateWidth = 150
	)
	heading := l.headerHeight()
	slots := min(s.SharedSlots, maxSharedSlots)
	depth := min(s.PrivateRows, maxPrivateRows)
	perRow := 1 // a client's entries are placed side by side if they fit, so that edges avoid them
	if depth > 1 && l.columnWidth(len(s.Clients)*depth) >= minColumnWidth {
		perRow = depth
	}
	rows := max(1, min(slots, 1)+depth/perRow)
	top := l.bottom + heading
	routingGap := 0 // extra room below the shared band, where routed edges converge
	if slots > 0 && depth > 0 {
		routingGap = 16
	}
	for i, e := range s.Entries {
		if e.Shared && e.Slot < slots {
			l.entries[i] = l.cell(e.Slot, slots, top, sharedWidth, entryHeight)
		} else if !e.Shared && e.Row < depth {
			y := top + float64(routingGap+(rows-1-e.Row/perRow)*rowHeight)
			l.entries[i] = l.cell(e.Slot*perRow+e.Row%perRow, len(s.Clients)*perRow, y, privateWidth, entryHeight)
		}
	}
	l.store = l.cell(0, 1, l.bottom, l.width, heading+float64(routingGap+rows*rowHeight-gap))
	l.store.w = l.width - margin
	l.privateTop = top + float64(routingGap+min(slots, 1)*rowHeight)
	l.clientColumnWidth = l.columnWidth(len(s.Clients))
	l.bottom += l.store.h
	l.lane = l.spareLane(s)
	l.bottom += l.lane
	l.placeClients(s)
}

// spareLane returns the height of each lane if the lanes share what the other rows leave of the picture's height.
func (l *layout) spareLane(s *scene.Scene) float64 {
	const footnotes = 50
	lane := max(aspect*l.width, minHeight) - l.bottom - clientHeight - l.stripHeight - footnotes
	if len(s.Servers) > 1 { // a second lane leads to the cluster or the account
		lane = (lane - accountHeight - arcHeight) / 2
	}
	return min(max(lane, messageRoom), maxLane)
}

// placeClients adds a row of clients at the bottom.
func (l *layout) placeClients(s *scene.Scene) {
	for i, c := range s.Clients {
		l.nodes[c.Node] = l.cell(i, len(s.Clients), l.bottom, 130, clientHeight)
	}
	l.bottom += clientHeight + gap
}

func (l *layout) placeRing(s *scene.Scene) {
	const padding, rowHeight = 22, entryHeight + 2
	slots := min(s.SharedSlots, 2)
	height := float64(ringHeight + max(0, slots-1)*rowHeight)
	l.ring = l.cell(0, 1, l.bottom+padding, min(l.width-2*padding, 500), height)
	l.store = box{l.ring.point, hostWidth + 2*gap, float64(hostHeight + 2*gap + slots*rowHeight)}
	if l.host != trace.NoNode {
		width := float64(hostWidth)
		if slots > 0 { // the edge of the first client passes on its right
			width = hostWidth/2 - gap
		}
		l.nodes[l.host] = box{l.store.add((width-hostWidth)/2, gap+(hostHeight-l.store.h)/2), width, hostHeight}
	}
	points, spacing := l.ring.ring(min(len(s.Clients), maxClients))
	size := min(34, spacing*0.65)
	for i, p := range points {
		l.nodes[s.Clients[i].Node] = box{p, size, size}
	}
	small := min(12, size*0.6)
	for i, e := range s.Entries {
		if e.Shared && e.Slot < slots {
			offset := (l.store.h-entryHeight)/2 - gap/2 - float64((slots-1-e.Slot)*rowHeight)
			l.entries[i] = box{l.store.add(0, offset), hostWidth, entryHeight}
		} else if !e.Shared && e.Slot < len(points) && e.Row < 2 {
			p := points[e.Slot]
			inset := size/2 + 22 + float64(e.Row)*(small+4)
			l.entries[i] = box{p.interpolate(l.ring.point, inset/p.distance(l.ring.point)), small, small}
		}
	}
	l.bottom += height + 2*padding
}

// connect returns the curve from one box to another.
func (l *layout) connect(from, to box) curve {
	inSameRow := from.y == to.y && from.h == to.h && from.h >= serverHeight
	switch {
	case inSameRow: // curve below the boxes in between
		control := from.interpolate(to.point, 0.5).add(0, from.h/2+min(1.6*arcHeight, 26+from.distance(to.point)/16))
		return curve{from.port(control), control, to.port(control)}
	case l.clientsAsDots:
		return straight(from.border(to.point), to.border(from.point))
	}
	return straight(from.port(to.point), to.port(from.point))
}

// route returns the points of an edge from a client to an entry. If other rows of entries lie in between, the edge
// passes through the gap between two columns.
func (l *layout) route(client, entry box, e scene.Edge) []point {
	if l.rows != nil {
		return l.routeToRow(client, entry, e)
	}
	bottom := l.store.y + l.store.h/2
	endsAtServer := entry.overlaps(l.store) || e.Kind == scene.Notifies
	if l.clientsAsDots && endsAtServer { // at its border, to keep off its name
		entry = l.store
	}
	inLowestRow := bottom-entry.y < entryHeight
	if l.clientsAsDots || inLowestRow {
		c := l.connect(client, entry)
		return []point{c.from, c.to}
	}
	x := client.x + math.Copysign(l.clientColumnWidth/2, entry.x-client.x+1)
	if e.Kind == scene.Owns { // the watches use the same gap
		x -= math.Copysign(gap, entry.x-client.x+1)
	}
	low, high := point{x, bottom}, point{x, max(l.privateTop-3, entry.y+entry.h/2+11)}
	return []point{client.port(low), low, high, entry.port(high)}
}
