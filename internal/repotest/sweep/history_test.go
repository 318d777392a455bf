package sweep

import (
	"maps"
	"math"
	"slices"
	"sort"
	"strings"

	"lockstep/trace"
)

// This file indexes the raw events, so that a rule can look at any moment of a run. Like the fold, it must not use
// anything that the display is built on.

// never is the number of an event that does not occur.
const never = math.MaxInt32

// A timeline holds the successive values of some registers.
type timeline[K comparable, V any] map[K][]version[V]

type version[V any] struct {
	event int
	value V
}

func (t timeline[K, V]) set(key K, event int, value V) {
	t[key] = append(t[key], version[V]{event, value})
}

// upTo returns the versions that the first n events wrote.
func (t timeline[K, V]) upTo(key K, n int) []version[V] {
	versions := t[key]
	return versions[:sort.Search(len(versions), func(i int) bool { return versions[i].event >= n })]
}

// at returns a register's value after n events.
func (t timeline[K, V]) at(key K, n int) (value V) {
	if versions := t.upTo(key, n); len(versions) > 0 {
		value = versions[len(versions)-1].value
	}
	return value
}

// An exchange is a request and its reply.
type exchange struct {
	client, server                  trace.Node
	request, reply                  trace.Msg
	sent, served, replied, received int // event numbers, or never
}

// A znodeLife spans the events from the first server's creation of a znode to the first server's deletion of it.
type znodeLife struct {
	trace.Znode
	path             string
	created, deleted int
}

// A deposit is an accepted write to the account.
type deposit struct {
	client             trace.Node
	read, balance, due int64
	basis              []*deposit           // the deposits that the balance includes, ending with this one
	overwritten        map[trace.Node]int64 // by how much this write reduces each client's part of the balance
}

// A history holds every state of a run.
type history struct {
	trace     *trace.Trace // for the nodes, the permits and the withdrawn narration
	events    []trace.Event
	incidents []incident

	procs    timeline[trace.Node, trace.Proc]
	duties   timeline[trace.Node, trace.ServerRole]
	sessions timeline[int64, trace.Session]
	links    timeline[trace.LinkKey, trace.Link]
	keys     timeline[trace.KeyID, trace.Key]
	copies   timeline[trace.ZnodeKey, trace.Znode]
	watches  map[string]timeline[trace.WatchKey, bool] // by path
	parents  map[string]bool                           // the paths that have a child at some time
	znodes   []*znodeLife

	arrivals  map[int]int                // from a Send event to its Recv or Lost event
	exchanges map[int]*exchange          // by each of their events
	requests  map[trace.Node][]*exchange // the lock's own traffic, by client
	deposits  map[int]*deposit           // by the event of the account's reply
}

func newHistory(t *trace.Trace, events []trace.Event, final *fold) *history {
	h := &history{trace: t, events: events, incidents: final.incidents,
		procs: timeline[trace.Node, trace.Proc]{}, duties: timeline[trace.Node, trace.ServerRole]{}, sessions: timeline[int64, trace.Session]{},
		links: timeline[trace.LinkKey, trace.Link]{}, keys: timeline[trace.KeyID, trace.Key]{}, copies: timeline[trace.ZnodeKey, trace.Znode]{},
		watches: map[string]timeline[trace.WatchKey, bool]{}, arrivals: map[int]int{}, exchanges: map[int]*exchange{},
		requests: map[trace.Node][]*exchange{}, deposits: map[int]*deposit{}, parents: map[string]bool{}}
	lives := map[znodeID]*znodeLife{}
	for n := range events {
		for _, change := range events[n].Changes {
			h.addChange(n, change, lives)
		}
	}
	h.pairMessages()
	h.followAccount()
	return h
}

func (h *history) addChange(n int, change trace.Change, lives map[znodeID]*znodeLife) {
	switch c := change.(type) {
	case *trace.ProcChange:
		h.procs.set(c.Node, n, c.New)
	case *trace.ServerRoleChange:
		h.duties.set(c.Server, n, c.New)
	case *trace.SessionChange:
		h.sessions.set(c.ID, n, c.New)
	case *trace.LinkChange:
		h.links.set(c.Key, n, c.New)
	case *trace.KeyChange:
		h.keys.set(c.Key, n, c.New)
	case *trace.WatchChange:
		if h.watches[c.Key.Path] == nil {
			h.watches[c.Key.Path] = timeline[trace.WatchKey, bool]{}
		}
		h.watches[c.Key.Path].set(c.Key, n, c.Armed)
	case *trace.ZnodeChange:
		h.copies.set(c.Key, n, c.New)
		if id := (znodeID{c.Key.Path, c.New.Czxid}); c.New.Mode != trace.NoZnode && lives[id] == nil {
			lives[id] = &znodeLife{c.New, id.path, n, never}
			h.znodes = append(h.znodes, lives[id])
			h.parents[parentOf(id.path)] = true
		} else if z := lives[znodeID{c.Key.Path, c.Old.Czxid}]; c.New.Mode == trace.NoZnode && z != nil {
			z.deleted = min(z.deleted, n)
		}
	}
}

var replyClasses = map[trace.Class]trace.Class{trace.Request: trace.Reply, trace.Upkeep: trace.UpkeepDone, trace.Access: trace.Accessed,
	trace.Close: trace.Closed}

// pairMessages matches each message with its arrival, and each reply with the latest such request that its server got.
func (h *history) pairMessages() {
	unanswered := map[trace.LinkKey][]*exchange{}
	for n := range h.events {
		e := &h.events[n]
		if !e.Kind.HasMsg() || e.Msg.Class.Heartbeat() {
			continue
		}
		link := trace.NewLinkKey(e.Node, e.Peer)
		_, isRequest := replyClasses[e.Msg.Class]
		var x *exchange
		switch {
		case e.Kind == trace.Send && isRequest:
			x = &exchange{client: e.Node, server: e.Peer, request: e.Msg, sent: n, served: never, replied: never, received: never}
			if e.Msg.Class == trace.Request {
				h.requests[e.Node] = append(h.requests[e.Node], x)
			}
		case e.Kind == trace.Send:
			for i, open := range slices.Backward(unanswered[link]) {
				if replyClasses[open.request.Class] == e.Msg.Class && open.request.Op == e.Msg.Op {
					x = open
					x.reply, x.replied = e.Msg, n
					unanswered[link] = slices.Delete(unanswered[link], i, i+1)
					break
				}
			}
		default:
			h.arrivals[e.Cause] = n
			x = h.exchanges[e.Cause]
			if x != nil && e.Kind == trace.Recv && isRequest {
				x.served = n
				unanswered[link] = append(unanswered[link], x)
			} else if x != nil && e.Kind == trace.Recv {
				x.received = n
			}
		}
		if x != nil {
			h.exchanges[n] = x
		}
	}
}

// followAccount works out which deposits each write builds on, and which it overwrites.
func (h *history) followAccount() {
	var current *deposit
	read := map[trace.Node]*deposit{}
	for n := range h.events {
		e := &h.events[n]
		if e.Kind != trace.Send || e.Msg.Class != trace.Accessed || e.Msg.Err != "" {
			continue
		}
		if current == nil {
			current = &deposit{balance: e.Msg.Number, due: e.Msg.Number}
		}
		base := read[e.Peer]
		if e.Msg.Op != trace.Set {
			read[e.Peer] = current
			continue
		} else if base == nil {
			base = &deposit{}
		}
		d := &deposit{client: e.Peer, read: base.balance, balance: e.Msg.Number, due: current.due + e.Msg.Number - base.balance}
		d.basis = append(slices.Clone(base.basis), d)
		d.overwritten = map[trace.Node]int64{}
		for _, old := range current.basis {
			d.overwritten[old.client] += old.balance - old.read
		}
		for _, kept := range base.basis {
			d.overwritten[kept.client] -= kept.balance - kept.read
		}
		maps.DeleteFunc(d.overwritten, func(_ trace.Node, lost int64) bool { return lost <= 0 })
		h.deposits[n], current = d, d
	}
}

// between returns the incidents of the events in [from, to).
func (h *history) between(from, to int) []incident {
	index := func(event int) int {
		return sort.Search(len(h.incidents), func(i int) bool { return h.incidents[i].event >= event })
	}
	return h.incidents[index(from):index(max(from, to))]
}

// did reports whether a node has an incident with one of the verbs in the events [from, to).
func (h *history) did(node trace.Node, from, to int, verbs ...verb) bool {
	return did(h.between(from, to), verbs...)(h.trace.Name(node))
}

// last returns the latest event in [from, to) that matches, or nil.
func (h *history) last(from, to int, match func(*trace.Event) bool) *trace.Event {
	for n := min(to, len(h.events)) - 1; n >= from; n-- {
		if match(&h.events[n]) {
			return &h.events[n]
		}
	}
	return nil
}

// first returns the earliest event in [from, to) that matches, or nil.
func (h *history) first(from, to int, match func(*trace.Event) bool) *trace.Event {
	for n := from; n < min(to, len(h.events)); n++ {
		if match(&h.events[n]) {
			return &h.events[n]
		}
	}
	return nil
}

func (h *history) nodes(match func(trace.Node) bool) (nodes []trace.Node) {
	for n := range trace.Node(len(h.trace.Nodes)) {
		if match(n) {
			nodes = append(nodes, n)
		}
	}
	return nodes
}

func (h *history) isServer(n trace.Node) bool {
	return n != trace.NoNode && h.trace.Nodes[n].Role == trace.Server
}
func (h *history) servers() []trace.Node { return h.nodes(h.isServer) }

func (h *history) owns(client trace.Node, k trace.Key) bool {
	return client != trace.NoNode && k.Kind != trace.NoKey && (k.Owner == client || ownsKey(h.trace.Name(client), k))
}

// A moment is the state of a run after n events.
type moment struct {
	*history
	n int
}

func (h *history) after(n int) moment { return moment{h, min(n, len(h.events))} }

func (m moment) now() trace.Time                    { return m.events[max(0, m.n-1)].At }
func (m moment) proc(n trace.Node) trace.Proc       { return m.procs.at(n, m.n) }
func (m moment) duty(n trace.Node) trace.ServerRole { return m.duties.at(n, m.n) }
func (m moment) link(a, b trace.Node) trace.Link    { return m.links.at(trace.NewLinkKey(a, b), m.n) }
func (m moment) session(n trace.Node) trace.Session { return m.sessions.at(m.proc(n).Session, m.n) }
func (m moment) runs(n trace.Node) bool             { return m.proc(n).Health == trace.Alive }
func (m moment) crashed(n trace.Node) bool          { return m.proc(n).Health == trace.Crashed }
func (m moment) waits(n trace.Node) bool            { return m.proc(n).Waiting && !m.crashed(n) }
func (m moment) key(s trace.Node, name string) trace.Key {
	return m.keys.at(trace.KeyID{Server: s, Name: name}, m.n)
}

// copyOf returns a server's copy of a znode.
func (m moment) copyOf(server trace.Node, path string) trace.Znode {
	return m.copies.at(trace.ZnodeKey{Server: server, Path: path}, m.n)
}

// believes reports whether a client thinks that it holds a lock.
func (m moment) believes(client trace.Node) bool {
	p := m.proc(client)
	return p.Holds != "" && p.Health != trace.Crashed && !stoppedWithSession(p)
}

// findZnodes returns the committed znodes that match.
func (m moment) findZnodes(match func(*znodeLife) bool) (found []*znodeLife) {
	for _, z := range m.znodes {
		if z.created < m.n && m.n <= z.deleted && match(z) {
			found = append(found, z)
		}
	}
	return found
}

// znode returns the committed znode at a path, or nil.
func (m moment) znode(path string) *znodeLife {
	if found := m.findZnodes(func(z *znodeLife) bool { return z.path == path }); found != nil {
		return found[0]
	}
	return nil
}

// znodesOf returns a client's znodes in a mode, other than those that it created as parents.
func (m moment) znodesOf(client trace.Node, modes ...trace.ZnodeMode) []*znodeLife {
	return m.findZnodes(func(z *znodeLife) bool {
		return z.Creator == client && slices.Contains(modes, z.Mode) && !m.parents[z.path]
	})
}

// keysOf returns the keys, rows and database locks that a client has on the servers that match.
func (m moment) keysOf(client trace.Node, on func(server trace.Node) bool) (keys []trace.Key) {
	for at := range m.keys {
		if k := m.keys.at(at, m.n); m.owns(client, k) && on(at.Server) {
			keys = append(keys, k)
		}
	}
	return keys
}

func (m moment) hasKeyOn(client, server trace.Node) bool {
	return m.keysOf(client, func(s trace.Node) bool { return s == server }) != nil
}

// hasEntry reports whether the servers store a znode, key or row for the client.
func (m moment) hasEntry(client trace.Node) bool {
	return m.znodesOf(client, trace.EphemeralZnode, trace.PersistentZnode, trace.TTLZnode) != nil || m.keysOf(client, m.isServer) != nil
}

// isMaster reports whether a server accepts writes to keys or rows in its own view.
func (m moment) isMaster(s trace.Node) bool {
	return m.duty(s).Kind == trace.Master || m.duty(s).Kind == trace.Database
}

// watchers returns the clients with an open session that watch a znode or its children on a server that has not crashed.
func (m moment) watchers(path string, children bool) (clients []trace.Node) {
	for w := range m.watches[path] {
		s := m.sessions.at(w.Session, m.n)
		if (w.Kind == trace.ChildWatch) == children && m.watches[path].at(w, m.n) && !m.crashed(w.Server) && s.State == trace.SessionOpen {
			clients = append(clients, s.Client)
		}
	}
	slices.Sort(clients)
	return slices.Compact(clients)
}

// openSessions returns the open sessions of a client, including those of its previous processes.
func (m moment) openSessions(client trace.Node) (open []trace.Session) {
	for id := range m.sessions {
		if s := m.sessions.at(id, m.n); s.Client == client && s.State == trace.SessionOpen {
			open = append(open, s)
		}
	}
	return open
}

// running returns the servers that are neither paused nor crashed.
func (m moment) running() []trace.Node {
	return m.nodes(func(n trace.Node) bool { return m.isServer(n) && m.runs(n) })
}

// reach returns the running servers that a server can talk to, including itself.
func (m moment) reach(server trace.Node) []trace.Node {
	return slices.DeleteFunc(m.running(), func(n trace.Node) bool { return m.link(server, n).Partitioned })
}

// hasQuorum reports whether some running server can talk to a majority.
func (m moment) hasQuorum() bool {
	return slices.ContainsFunc(m.running(), func(n trace.Node) bool { return isMajority(len(m.reach(n)), len(m.servers())) })
}

func isMajority(count, total int) bool { return 2*count > total }

func parentOf(path string) string { return path[:max(1, strings.LastIndex(path, "/"))] }

// stoppedWithSession reports whether a client knows that its session has ended, and opens no other.
func stoppedWithSession(p trace.Proc) bool {
	if p.ConnState == trace.SessionExpired {
		return !p.Reopening
	}
	return p.ConnState == trace.SessionClosed
}
