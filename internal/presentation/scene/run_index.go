package scene

import (
	"cmp"
	"time"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// maxIndexedEvents is the number of events that a runIndex reads. It bounds the time that a long run takes to open.
const maxIndexedEvents = 20_000

// A runIndex holds what the events of a run reveal about it as a whole. The state at one moment lacks that, and a scene would
// otherwise have to read the trace again at each step.
type runIndex struct {
	trace   *trace.Trace
	service *servicetraits.Traits

	isPartial bool // the trace has more than maxIndexedEvents events

	// The kind of run, which decides the form of its picture.
	hasKeys       bool
	hasRecipe     bool // some client runs a recipe
	hasLock       bool // some client requests a lock
	hasQueue      bool // some client asks to create a sequential znode
	mixesHolds    bool // some client has different holds at once
	crashesServer bool

	// Its znodes and keys.
	paths         []*pathUsage // in order of appearance
	values        values
	tokens        tokenSource
	history       history
	replication   *replication             // nil unless the run is about the servers' copies of a znode
	deleted       map[string]int           // the event at which each znode is first deleted
	leases        map[string]time.Duration // the longest lease of each key
	ttls          map[revision]ttlPeriod
	restartLosses []restartLoss

	// Its clients and servers.
	exchanges    exchangeLog
	lockRequests lockRequests
	contacts     map[trace.Node][]contact // the servers that each client turns to, in order
	forced       map[int64]int            // the event at which a fault forces a session to expire, by session ID
	clocks       clocks
}

// pathUsage summarizes how a run uses one path.
type pathUsage struct {
	path        string
	first, last int // event numbers that delimit the path's lifetime
	creator     trace.Node
	contested   bool // more than one client creates the path
	directory   bool
	watched     bool
}

// A contact is the event at which a client starts to use a server.
type contact struct {
	event  int
	server trace.Node
}

// newRunIndex returns the index of t. earlier is that of the run which it follows on a screen, or nil.
func newRunIndex(t *trace.Trace, earlier *runIndex) *runIndex {
	x := &runIndex{
		trace:        t,
		service:      servicetraits.Of(t),
		hasKeys:      !servicetraits.Of(t).Tree,
		values:       newValues(),
		tokens:       newTokenSource(),
		history:      newHistory(),
		deleted:      map[string]int{},
		leases:       map[string]time.Duration{},
		ttls:         map[revision]ttlPeriod{},
		exchanges:    newExchangeLog(),
		lockRequests: newLockRequests(),
		contacts:     map[trace.Node][]contact{},
		forced:       map[int64]int{},
		clocks:       clocks{drift: map[trace.Node]int{}},
	}
	x.scan()
	x.isPartial = t.Len() > maxIndexedEvents
	if earlier != nil {
		x.keepSubject(earlier)
	}
	if !x.isTree() {
		x.followCopies(earlier)
	}
	return x
}

// isTree reports whether the run is drawn as the whole tree of znodes, because its clients run no recipe.
func (x *runIndex) isTree() bool { return !x.hasKeys && !x.hasRecipe }

// keepSubject carries over what an earlier run has shown about the scenario, because a move can end a run before that shows.
func (x *runIndex) keepSubject(earlier *runIndex) {
	x.values.inherit(&earlier.values)
	x.crashesServer = x.crashesServer || earlier.crashesServer
	x.hasRecipe = x.hasRecipe || earlier.replication != nil // a tree has no place for the copies
}

// A scanner fills in a runIndex. Its own fields are needed only meanwhile.
type scanner struct {
	*runIndex
	cursor   *trace.Cursor
	usage    map[string]*pathUsage // by path
	sessions map[trace.Node]int64  // the latest session of each client
	roles    trace.State           // has only the servers' duties, as of the latest change
}

// scan reads the first maxIndexedEvents events.
func (x *runIndex) scan() {
	s := &scanner{
		runIndex: x,
		cursor:   x.trace.Cursor(),
		usage:    map[string]*pathUsage{},
		sessions: map[trace.Node]int64{},
		roles:    trace.State{ServerRoles: map[trace.Node]trace.ServerRole{}},
	}
	for range min(x.trace.Len(), maxIndexedEvents) {
		e, _ := s.cursor.Next()
		s.noteEvent(e)
		for _, change := range e.Changes {
			s.noteChange(e, change)
		}
	}
}

func (s *scanner) noteEvent(e *trace.Event) {
	s.noteContact(e)
	s.clocks.note(s.cursor, e)
	s.values.note(s.cursor, e)
	s.tokens.note(e)
	s.history.note(e)
	s.exchanges.note(s.cursor, e)
	s.hasQueue = s.hasQueue || e.Msg.Append
	switch {
	case e.Kind != trace.Fault:
	case e.Fault == fault.Crash && s.trace.Nodes[e.Node].Serves():
		s.crashesServer = true
	case e.Fault == fault.Expire:
		s.forced[s.sessions[e.Node]] = e.N
	}
}

func (s *scanner) noteChange(e *trace.Event, change trace.Change) {
	switch change := change.(type) {
	case *trace.ZnodeChange:
		s.noteZnode(s.use(change.Key.Path, e), change.New, e.N)
		s.noteTTL(s.cursor, e, change)
	case *trace.ProcChange:
		s.sessions[change.Node] = change.New.Session
		s.lockRequests.note(e, change)
		s.notePhase(change.New.Phase)
		s.mixesHolds = s.mixesHolds || areMixed(change.New.Holds)
	case *trace.WatchChange:
		s.use(change.Key.Path, e).watched = true
	case *trace.KeyChange:
		s.noteRestartLoss(e, change)
		s.noteKey(e, change)
	case *trace.ServerRoleChange:
		s.roles.ServerRoles[change.Server] = change.New
	}
}

// use returns the usage of a path, which begins at e unless it has begun earlier.
func (s *scanner) use(path string, e *trace.Event) *pathUsage {
	if s.usage[path] == nil {
		s.usage[path] = &pathUsage{path: path, first: e.N, creator: trace.NoNode}
		s.paths = append(s.paths, s.usage[path])
	}
	return s.usage[path]
}

// noteKey records a change to a key, if a client owns it or it is a lock or a counter.
func (s *scanner) noteKey(e *trace.Event, change *trace.KeyChange) {
	name, key := change.Key.Name, change.New
	hasIndependentMasters := len(view.Masters(&s.roles)) > 1
	owners := s.trace.Owners(key)
	if len(owners) == 0 && !s.isTokenlessLock(name, key) {
		if s.values.isCounter(name) && !hasIndependentMasters {
			s.use(name, e)
		}
		return
	}
	if key.Expires != trace.Forever {
		s.leases[name] = max(s.leases[name], key.Expires.Sub(e.At))
	}
	if !hasIndependentMasters {
		s.use(name, e)
		return
	}
	for _, owner := range owners {
		u := s.use(s.copiesPath(name, owner), e)
		u.creator = owner
		u.last = maxIndexedEvents
	}
}

// noteZnode records that event n leaves z at the path of u.
func (x *runIndex) noteZnode(u *pathUsage, z trace.Znode, n int) {
	if z.Mode == trace.NoZnode {
		u.last = n
		x.deleted[u.path] = cmp.Or(x.deleted[u.path], n)
		return
	}
	hasNewCreator := u.creator != trace.NoNode && u.creator != z.Creator
	u.contested = u.contested || hasNewCreator
	u.directory = u.directory || !isLeaf(z)
	u.creator = z.Creator
	u.last = maxIndexedEvents // until a deletion is seen
}

// notePhase records what the phase of one client proves about the run.
func (x *runIndex) notePhase(phase trace.ProcPhase) {
	runsRecipe := phase != trace.NotStarted && phase != trace.Idle
	x.hasRecipe = x.hasRecipe || runsRecipe
	x.hasLock = x.hasLock || phase == trace.Acquiring
}

// noteContact records the event if it shows that a client has turned to another server.
func (x *runIndex) noteContact(e *trace.Event) {
	sendsRequest := e.Kind == trace.Send && e.Msg.Class == trace.Request
	isAccepted := e.Kind == trace.Recv && e.Msg.Class == trace.Opened && e.Msg.Err == "" // a mere attempt is no connection
	if !sendsRequest && !isAccepted {
		return
	}
	if earlier := x.contacts[e.Node]; len(earlier) == 0 || earlier[len(earlier)-1].server != e.Peer {
		x.contacts[e.Node] = append(earlier, contact{e.N, e.Peer})
	}
}

// isLeaf reports whether a znode has never had children, and either a client created it or it has data from the start.
func isLeaf(z trace.Znode) bool {
	isChildless := z.Children == 0 && z.Pzxid <= z.Czxid
	return isChildless && (z.Creator != trace.NoNode || isPreset(z))
}
