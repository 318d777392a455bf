package check

import "slices"

// Reduction: state table.
//
// Invariant: two states share an index only if every field of their clients, histories, server and fault budget is
// equal, or if a rankIndex finds them equivalent. The hash only selects the rows to compare.
//
// Soundness: equal states have the same futures, so each needs to be expanded once. A hash collision costs time, but
// never merges states.
//
// Tests: TestGraphSeparatesStatesWithEqualHashes.

// graph holds the states found so far, in breadth-first order. Each state is stored as a row of IDs of interned values:
// one for each client and one for the rest of the state. States are compared exactly, never by hash alone.
type graph struct {
	clients interner[packedClient]
	shared  interner[packedShared]
	width   int
	size    int
	chunks  [][]uint32 // rows, each followed by its parent state and the move from that parent
	slots   []uint64   // hash table; each slot holds a row's hash (high 32 bits) and index+1 (low 32 bits)
	ranks   *rankIndex // nil unless counters are compared by rank

	// edges[firstEdge[s]:firstEdge[s+1]] are the successors of state s that may lie on a fair cycle.
	firstEdge, edges []uint32
}

const chunkRows = 1 << 11

func newGraph(clients int) *graph {
	g := &graph{width: clients + 1, slots: make([]uint64, 1<<10), firstEdge: []uint32{0}}
	g.clients.latest = map[uint64]uint32{}
	g.shared.latest = map[uint64]uint32{}
	return g
}

func (g *graph) row(state int) []uint32 {
	return g.chunks[state/chunkRows][state%chunkRows*(g.width+2):][:g.width+2]
}

// load unpacks a state into w.
func (g *graph) load(state int, w *world) *world {
	row := g.row(state)
	for i := range w.clients {
		c := &g.clients.values[row[i]]
		w.clients[i] = c.clientState
		w.history[i] = c.history
		w.holds[i] = c.Holds
	}
	s := &g.shared.values[row[g.width-1]]
	w.sharedHistory = s.sharedHistory
	w.server = s.server
	w.faultsLeft = s.faultsLeft
	w.violation = violation{}
	w.gaveUp = false
	return w
}

// add returns the index of state w. If the state is new, add stores it, together with the parent state and the move
// that led to it.
func (g *graph) add(w *world, parent int, mv move) int {
	var buffer [MaxClients + 3]uint32
	row := buffer[:g.width]
	if g.size > 0 {
		copy(row, g.row(parent))
	}
	for i := range w.clients {
		row[i] = g.clientID(w, i, row[i])
	}
	row[g.width-1] = g.sharedID(w, row[g.width-1])

	h := hashRow(row)
	mask := uint64(len(g.slots) - 1)
	at := h & mask
	for ; g.slots[at] != 0; at = (at + 1) & mask {
		if state := int(uint32(g.slots[at])) - 1; g.slots[at]>>32 == h && slices.Equal(g.row(state)[:g.width], row) {
			return state
		}
	}
	if g.ranks != nil {
		if state, found := g.ranks.find(row); found {
			return state
		}
	}
	if g.size%chunkRows == 0 {
		g.chunks = append(g.chunks, make([]uint32, chunkRows*(g.width+2)))
	}
	copy(g.row(g.size), append(row, uint32(parent), uint32(mv.kind)<<24|uint32(mv.client)<<16|uint32(mv.arg)))
	g.size++
	g.slots[at] = h<<32 | uint64(g.size)
	if 3*g.size > 2*len(g.slots) {
		g.grow()
	}
	return g.size - 1
}

func (g *graph) grow() {
	old := g.slots
	g.slots = make([]uint64, 2*len(old))
	mask := uint64(len(g.slots) - 1)
	for _, slot := range old {
		if slot == 0 {
			continue
		}
		at := slot >> 32 & mask
		for g.slots[at] != 0 {
			at = (at + 1) & mask
		}
		g.slots[at] = slot
	}
}

// hashRow returns a 32-bit hash of a row.
func hashRow(row []uint32) uint64 {
	h := uint64(len(row))
	for _, n := range row {
		h = mixHash(h, uint64(n))
	}
	return h * 0xbf58476d1ce4e5b9 >> 32
}

func (g *graph) parent(state int) int { return int(g.row(state)[g.width]) }

// path returns a shortest sequence of moves from the initial state to the given state.
func (g *graph) path(state int) (moves []move) {
	for ; state > 0; state = g.parent(state) {
		n := g.row(state)[g.width+1]
		moves = append(moves, move{moveKind(n >> 24), uint8(n >> 16), uint16(n)})
	}
	slices.Reverse(moves)
	return moves
}

// successors returns the successors of a state that may lie on a fair cycle, or nil if the state has not been expanded.
func (g *graph) successors(state uint32) []uint32 {
	if int(state)+1 >= len(g.firstEdge) {
		return nil
	}
	return g.edges[g.firstEdge[state]:g.firstEdge[state+1]]
}

func (g *graph) memoryUsage() int {
	const perValue = 320
	slotBytes := 8 * len(g.slots)
	rowBytes := 4 * len(g.chunks) * chunkRows * (g.width + 2)
	edgeBytes := 4 * (cap(g.firstEdge) + cap(g.edges))
	valueBytes := perValue * (len(g.clients.values) + len(g.shared.values))
	return g.ranks.memoryUsage() + slotBytes + rowBytes + edgeBytes + valueBytes
}
