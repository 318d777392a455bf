package scene

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/view"
	"lockstep/internal/record/label"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
)

const (
	// maxSharedSlots limits the positions that are reserved in the shared band (see the package comment).
	maxSharedSlots = 4
	// maxSharedColumns limits [Scene.SharedColumns], which narrow the clients.
	maxSharedColumns = 2
)

// Layout holds the positions of a run's clients and entries.
type Layout struct {
	run *runIndex

	clients []trace.Node       // by column
	column  map[trace.Node]int // the inverse of clients

	shared        []string            // paths of the shared entries, indexed by slot
	sharedColumns int                 // see Scene.SharedColumns
	private       map[string]position // positions of the private entries, by path
	privateRows   int

	treeRoot string // the top of the tree, if a run of recipes is drawn as one
	treeSize int    // the number of znodes that the run uses in that tree

	growing   bool // see NewChallengeLayout
	showsCost bool // see Layout.WithCost
}

type position struct{ column, row int }

// NewLayout returns the layout for t, based on the events recorded so far. An entry that first appears after
// maxIndexedEvents events has no reserved position.
func NewLayout(t *trace.Trace) *Layout { return newLayout(t, false, nil) }

// Next returns the layout for another run on the same screen, such as a branch or a longer part of a live run. The clients
// keep their order, and new ones come last. The servers keep the notes about their copies of a znode.
func (l *Layout) Next(t *trace.Trace) *Layout {
	next := newLayout(t, l.growing, l)
	next.showsCost = l.showsCost
	return next
}

// NewChallengeLayout returns the layout for a run that grows move by move. Its clients stay in their declared order, and
// its znodes in their owners' columns. It reserves room for the znodes of later moves: one that the clients share or, if
// they have asked to join a queue, one for each client and one more for each reply that may be lost.
func NewChallengeLayout(t *trace.Trace, lostReplies int) *Layout {
	l := newLayout(t, true, nil)
	if l.run.hasQueue {
		l.privateRows = max(l.privateRows, 1+lostReplies)
	} else if len(l.shared) == 0 {
		l.shared = []string{""}
	}
	return l
}

// WithCost makes the scenes of l include [Scene.Release], which takes a pass over the latest events. It returns l.
func (l *Layout) WithCost() *Layout {
	l.showsCost = true
	return l
}

// newLayout returns the layout for t. previous is the layout that it follows on a screen, or nil.
func newLayout(t *trace.Trace, growing bool, previous *Layout) *Layout {
	var earlier *runIndex
	if previous != nil {
		earlier = previous.run
	}
	l := &Layout{run: newRunIndex(t, earlier), column: map[trace.Node]int{}, private: map[string]position{}, growing: growing}
	for n, info := range t.Nodes {
		if info.Role == trace.Process {
			l.addClient(trace.Node(n))
		}
	}
	if l.run.isTree() {
		return l
	}
	if !growing {
		l.orderClients()
	}
	follows := previous != nil && !earlier.isTree()
	if follows {
		l.keepOrder(previous)
	}
	l.reservePositions()
	l.findHierarchy(previous)
	switch {
	case follows:
		l.sharedColumns = previous.sharedColumns
	case l.privateRows > 0 && len(l.shared) <= maxSharedColumns && !growing:
		l.sharedColumns = len(l.shared)
	}
	return l
}

// addClient gives client n the next column.
func (l *Layout) addClient(n trace.Node) {
	l.column[n] = len(l.clients)
	l.clients = append(l.clients, n)
}

// reservePositions assigns the paths to the private and the shared band. Private entries whose lifetimes do not overlap
// can have the same position.
func (l *Layout) reservePositions() {
	freeFrom := map[position]int{} // the event at which the latest entry at a position ends
	for _, u := range l.run.paths {
		switch {
		case u.directory && !u.watched: // no edge would lead to it
		case l.isPrivate(u):
			p := position{l.column[u.creator], 0}
			for freeFrom[p] > u.first {
				p.row++
			}
			freeFrom[p] = u.last
			l.private[u.path] = p
			l.privateRows = max(l.privateRows, p.row+1)
		case len(l.shared) < maxSharedSlots:
			l.shared = append(l.shared, u.path)
		}
	}
	// The znode whose data the run follows needs a position, although no client may own or watch it.
	if r := l.run.replication; r != nil && r.hasData && !l.hasPosition(r.path) {
		l.shared = append(l.shared, r.path)
	}
}

// isPrivate reports whether a path belongs in the column of its creator. A name that is neither sequential nor the
// creator's own is one that clients could compete for, so it is shared as long as that band has room.
func (l *Layout) isPrivate(u *pathUsage) bool {
	_, createdByClient := l.column[u.creator]
	if !createdByClient || u.directory || u.contested {
		return false
	}
	creator := l.run.trace.Name(u.creator)
	host, _, _ := strings.Cut(label.ZnodeName(u.path), ":") // a member of a group often registers its address
	namedAfterCreator := strings.HasSuffix(u.path, creator) || host == creator
	sharedBandIsFull := len(l.shared) == maxSharedSlots
	return isSequential(u.path) || namedAfterCreator || sharedBandIsFull
}

// hasPosition reports whether the layout reserves a position for path.
func (l *Layout) hasPosition(path string) bool {
	_, private := l.private[path]
	return private || slices.Contains(l.shared, path)
}

func isSequential(path string) bool { return view.IsZnode(path) && lockname.IsSequential(path) }

// place gives each entry its reserved position, or else the first free one.
func (l *Layout) place(s *Scene) {
	const sharedBand = -1 // pseudo-column for shared entries; the row is then the slot number
	owners := map[int]int{}
	for _, e := range s.Edges {
		if e.Kind == Owns {
			owners[e.Entry] = e.Client
		}
	}
	s.SharedSlots = len(l.shared)
	s.SharedColumns = l.sharedColumns
	s.PrivateRows = l.privateRows
	taken := map[position]bool{}
	put := func(e *Entry, p position) {
		for taken[p] {
			p.row++
		}
		taken[p] = true
		if p.column == sharedBand {
			e.Shared = true
			e.Slot = p.row
			s.SharedSlots = max(s.SharedSlots, p.row+1)
		} else {
			e.Slot = p.column
			e.Row = p.row
			s.PrivateRows = max(s.PrivateRows, p.row+1)
		}
	}
	var unreserved []int
	for i := range s.Entries {
		e := &s.Entries[i]
		if p, ok := l.private[e.Path]; ok {
			put(e, p)
		} else if slot := slices.Index(l.shared, e.Path); slot >= 0 {
			put(e, position{sharedBand, slot})
		} else {
			unreserved = append(unreserved, i)
		}
	}
	for _, i := range unreserved {
		column, owned := owners[i]
		if isPrivate := s.Entries[i].partial || isSequential(s.Entries[i].Path); !owned || !isPrivate {
			column = sharedBand
		}
		put(&s.Entries[i], position{column, 0})
	}
	if !l.growing {
		orderQueues(s)
	}
}
