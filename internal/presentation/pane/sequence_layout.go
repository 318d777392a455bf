package pane

import (
	"maps"
	"slices"
	"strconv"

	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// Distances between columns, in cells.
const (
	minPitch      = 6  // between two clients
	overflowPitch = 8  // between two clients, if there is an overflow column
	maxPitch      = 16 // maximum between two clients
	minGap        = 12 // from the last client to the first server
	mediumGap     = 17
	preferredGap  = 22
	maxGap        = 44
	serverPadding = 2  // between server names, for a space and a status symbol
	peerPitch     = 24 // between servers that exchange messages
)

// A column is a vertical strip of the diagram. It shows one node, a group of servers, or all the clients that do not
// fit (the overflow column).
type column struct {
	node   trace.Node   // NoNode for the overflow column
	others []trace.Node // other servers that share the column
	name   string
	x      int

	changed bool // the current step reassigned the column to another client
}

// A columnLayout holds the columns of one rendering and their positions.
type columnLayout struct {
	columns     []column
	columnIndex map[trace.Node]int // column index of each node not in the overflow column, or -1 if it has no column
	overflow    int                // index of the overflow column, or -1
	numOverflow int                // number of clients in the overflow column
	width       int                // total width of the columns
	timeX       int                // x position of the timestamps, or -1 if they do not fit
}

// indexOf returns the index of n's column, or -1 if it has none.
func (c *columnLayout) indexOf(n trace.Node) int {
	if i, ok := c.columnIndex[n]; ok {
		return i
	}
	return c.overflow
}

// inOverflow reports whether n is in the overflow column.
func (c *columnLayout) inOverflow(n trace.Node) bool {
	_, ok := c.columnIndex[n]
	return !ok && n != trace.NoNode
}

// layoutColumns lays out the servers and as many clients as fit in w cells. recent lists the rows that will be visible,
// newest first.
func (m *Moment) layoutColumns(w int, recent []row) *columnLayout {
	var processes, servers []trace.Node
	longest := 0 // width of the longest client name
	for n, info := range m.Trace().Nodes {
		if info.Serves() {
			servers = append(servers, trace.Node(n))
		} else {
			processes = append(processes, trace.Node(n))
			longest = max(longest, look.Width(info.Name))
		}
	}
	c := &columnLayout{columnIndex: map[trace.Node]int{}, overflow: -1, timeX: -1}
	const left = 1 // margin for row marks
	clientPitch := min(max(minPitch, longest+2), 14)
	for _, n := range servers { // mark every server as having no column until one is assigned below
		c.columnIndex[n] = -1
	}
	groups := m.groupServers(servers, w-left-(min(len(processes), 3)-1)*clientPitch-minGap)
	servers = servers[:0]
	for _, g := range groups {
		servers = append(servers, g[0])
	}
	pitch, last := m.serverPitch(groups)
	serverSpan := max(0, len(servers)-1) * pitch
	room := w - left - last
	if timeWidth := len(m.Trace().End().String()); w >= 36 { // the last heading may extend above the timestamps
		room = min(room, w-left-2-timeWidth-1)
		c.timeX = w - timeWidth
	}
	tight := serverSpan > 0 && room-serverSpan < mediumGap
	if room-serverSpan < (min(len(processes), 3)-1)*clientPitch+minGap {
		tight = true
	}
	if tight && c.timeX >= 0 {
		room, c.timeX = w-left-last, -1 // drop the timestamps to make room for labels
	}
	capacity := func(pitch, gap int) int {
		return 1 + max(0, room-gap-serverSpan)/pitch
	}
	if len(processes) > capacity(clientPitch, minGap) {
		clientPitch = max(clientPitch, overflowPitch)
		gap := max(minGap, min(preferredGap, room/2)) // leave room for the client names in the overflow column's labels
		if len(servers) > 1 {
			gap = max(minGap, min(mediumGap, room-serverSpan)) // leave room for the server columns
		}
		shown := m.selectClients(processes, recent, max(0, capacity(clientPitch, gap)-1))
		c.numOverflow = len(processes) - len(shown)
		processes = shown
	}
	for _, n := range processes {
		c.add(n, m.Trace().Name(n))
	}
	if c.numOverflow > 0 {
		c.overflow = len(c.columns)
		c.add(trace.NoNode, "")
		delete(c.columnIndex, trace.NoNode)
	}
	c.place(servers, pitch, room, left, clientPitch, m.Trace().Head().Counts.Peer > 0)
	for i, g := range groups {
		at := len(c.columns) - len(groups) + i
		c.columns[at].name, c.columns[at].others = m.groupName(g), g[1:]
		for _, n := range g {
			c.columnIndex[n] = at
		}
	}
	if c.overflow >= 0 {
		next := c.width
		if c.overflow+1 < len(c.columns) {
			next = c.columns[c.overflow+1].x
		}
		forms := m.forms("lane.others", "count", strconv.Itoa(c.numOverflow), "more", m.Look.Signs.Ellipsis)
		c.columns[c.overflow].name = m.fitOrTruncate(forms, max(1, next-c.columns[c.overflow].x-1))
	}
	return c
}

// markChanged marks each client column that shows a different node than it did in the given earlier layout.
func (c *columnLayout) markChanged(before *columnLayout) {
	for i := range c.overflow {
		c.columns[i].changed = i >= len(before.columns) || before.columns[i].node != c.columns[i].node
	}
}

func (c *columnLayout) add(n trace.Node, name string) {
	c.columnIndex[n] = len(c.columns)
	c.columns = append(c.columns, column{node: n, name: name})
}

// place appends the server columns and assigns each column its x position. Servers are at least serverPitch cells
// apart. If hasPeerTraffic is true, they are spread further, as far as room allows, to make space for the messages
// between them.
func (c *columnLayout) place(servers []trace.Node, serverPitch, room, left, clientPitch int, hasPeerTraffic bool) {
	spacing := serverPitch
	if n := len(servers); hasPeerTraffic && n > 1 {
		spacing = max(spacing, min((room-preferredGap-max(0, len(c.columns)-1)*clientPitch)/(n-1), peerPitch))
	}
	serverSpan := max(0, len(servers)-1) * spacing
	pitch := clientPitch
	if n := len(c.columns); n > 1 {
		pitch = min(max(clientPitch, (room-preferredGap-serverSpan)/(n-1)), maxPitch)
	}
	x := left + 1
	for i := range c.columns {
		c.columns[i].x = x
		x += pitch
	}
	if len(c.columns) > 0 {
		x -= pitch
		x += max(serverPitch, min(maxGap, left+room-serverSpan-x))
	}
	for _, n := range servers {
		c.columns = append(c.columns, column{node: n, x: x})
		x += spacing
	}
	c.width = x
	if len(servers) > 0 {
		c.width = x - spacing + 3
	}
	if c.timeX > c.width+1 {
		c.timeX = c.width + 1
	}
}

// selectClients returns up to limit clients, sorted by node. In order of priority, it picks the followed client,
// clients that think they hold the lock, clients that are releasing it, the client of recent[0] unless that row is
// narration, the first waiters, other recently active clients and finally any others.
func (m *Moment) selectClients(processes []trace.Node, recent []row, limit int) []trace.Node {
	chosen := map[trace.Node]bool{}
	choose := func(n trace.Node) {
		if len(chosen) < limit && n != trace.NoNode && m.Trace().Nodes[n].Role == trace.Process {
			chosen[n] = true
		}
	}
	state := m.State()
	choose(m.Follow)
	for _, n := range state.Holders() {
		choose(n)
	}
	for _, n := range processes {
		if p := state.Procs[n]; p.Phase == trace.Releasing && p.Health == trace.Alive {
			choose(n)
		}
	}
	if len(recent) > 0 && recent[0].shape != shapeNarration {
		choose(recent[0].client)
	}
	waiting := slices.DeleteFunc(m.View().Queue(), func(n trace.Node) bool { return m.View().ClaimOf(n) == nil && !state.Procs[n].Waits() })
	for i, n := range waiting {
		if i < max(1, (limit-len(chosen)+1)/2) {
			choose(n)
		}
	}
	for _, r := range recent {
		choose(r.client)
	}
	for _, n := range processes {
		choose(n)
	}
	return slices.Sorted(maps.Keys(chosen))
}
