package sweep

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"lockstep/trace"
)

// This file derives the truth about a run from its raw events. It must not use internal/analysis/view, internal/analysis/story, or the state
// and summary that package trace computes, because the display is built on those.

// A verb says what happened in an incident.
type verb int

const (
	requests   verb = iota
	asksServer      // the first request of its acquire is sent or arrives, which can be steps after the call
	acquires
	overlaps // holds a lock when an acquisition exceeds its permits
	releases
	finishesRelease
	stepsBack // gives up a lock because its job fails, and then tries to release it
	fails
	disconnects
	reconnects
	replacesSession
	learnsOfExpiry
	losesSession
	losesLease // on the server in incident.what
	creates    // the znode in incident.what
	losesZnode // the znode in incident.what, which it had created, is deleted
	setsKey
	losesKey
	isNotified // a server sends it a notification about incident.what
	wakes      // receives a notification about incident.what
	losesRequest
	losesReply
	losesNotification
	writes // to the protected resource
	writeIsRejected
	suffers // the fault in incident.what
	leads
	isPromoted
	replacesMaster // in the view of the sentinel that promoted it
)

// An incident is something that happened to a node.
type incident struct {
	who   string
	verb  verb
	what  string
	event int
	at    trace.Time
}

// A fold is the state of a run after some of its events, with the incidents so far.
type fold struct {
	names     []string
	processes int // the number of nodes that are clients
	permits   map[string]int

	events    int
	now       trace.Time
	incidents []incident
	procs     map[string]trace.Proc
	duties    map[string]trace.ServerRole
	sessions  map[int64]trace.Session
	watches   map[trace.WatchKey]bool
	keys      map[trace.KeyID]trace.Key
	znodes    map[string]trace.Znode // the committed tree: a change counts from when the first server applies it
	created   map[znodeID]bool
	writers   map[string]string   // the client that last set each znode's data, by path
	unheard   map[trace.Node]bool // the clients whose acquire has not reached a server yet
	requested map[string]string   // the resources of each client's latest request, as its event lists them
	resources map[string][]string // likewise, for each of its holds
	master    trace.Node          // the latest server that a sentinel promoted

	requests, notifications, messages, maxHolders int
}

// A znodeID distinguishes successive znodes with the same path.
type znodeID struct {
	path  string
	czxid int64
}

func newFold(t *trace.Trace) *fold {
	f := &fold{requested: map[string]string{}, resources: map[string][]string{},
		permits: t.Permits, procs: map[string]trace.Proc{}, duties: map[string]trace.ServerRole{}, sessions: map[int64]trace.Session{},
		watches: map[trace.WatchKey]bool{}, keys: map[trace.KeyID]trace.Key{}, znodes: map[string]trace.Znode{}, created: map[znodeID]bool{},
		master: trace.NoNode, unheard: map[trace.Node]bool{}, writers: map[string]string{}}
	for _, n := range t.Nodes {
		f.names = append(f.names, n.Name)
		if n.Role == trace.Process {
			f.processes++
		}
	}
	return f
}

// rawEvents returns all the events of a trace.
func rawEvents(t *trace.Trace) []trace.Event {
	events, c := make([]trace.Event, t.Len()), t.Cursor()
	for n := range events {
		events[n] = c.At(n)
	}
	return events
}

// advance applies those of the events that f has not seen yet, and returns f.
func (f *fold) advance(events []trace.Event) *fold {
	for ; f.events < len(events); f.events++ {
		e := &events[f.events]
		f.now = e.At
		f.applyEvent(e)
		for _, change := range e.Changes {
			f.applyChange(change)
		}
	}
	return f
}

func (f *fold) name(n trace.Node) string {
	if n == trace.NoNode {
		return ""
	}
	return f.names[n]
}

func (f *fold) note(n trace.Node, v verb, what string) {
	f.incidents = append(f.incidents, incident{who: f.name(n), verb: v, what: what, event: f.events, at: f.now})
}

func (f *fold) applyEvent(e *trace.Event) {
	switch m := &e.Msg; {
	case e.Kind == trace.Send:
		if m.Class == trace.Request && f.unheard[e.Node] {
			f.note(e.Node, asksServer, "")
		}
		f.applySend(e.Peer, m)
	case e.Kind == trace.Work && e.Work.Kind == trace.Replaces:
		if f.master != e.Work.About {
			f.note(e.Work.About, replacesMaster, "")
		}
		f.master = e.Work.About
	case e.Kind == trace.Recv && m.Class == trace.Request && f.unheard[e.Peer]:
		delete(f.unheard, e.Peer)
		f.note(e.Peer, asksServer, "")
	case e.Kind == trace.Recv && m.Class == trace.Notice:
		f.note(e.Node, wakes, m.Path)
	case e.Kind == trace.Lost && m.Class == trace.Request:
		f.note(e.Peer, losesRequest, "")
	case e.Kind == trace.Lost && m.Class == trace.Reply:
		f.note(e.Node, losesReply, "")
	case e.Kind == trace.Lost && m.Class == trace.Notice:
		f.note(e.Node, losesNotification, "")
	case e.Kind == trace.Expired && e.Key == "":
		f.note(e.Peer, losesSession, "")
	case e.Kind == trace.Expired:
		f.note(e.Peer, losesLease, f.name(e.Node))
	case e.Kind == trace.Fault:
		f.note(e.Node, suffers, e.Fault.String())
	case e.Kind == trace.Phase:
		f.noteResources(e)
	}
}

func (f *fold) applySend(to trace.Node, m *trace.Msg) {
	switch m.Class {
	case trace.Request:
		f.requests++
		f.messages++
	case trace.Reply:
		f.messages++
		if m.Op == trace.Set && m.Err == "" {
			f.writers[m.Path] = f.name(to)
		}
	case trace.Notice:
		f.notifications++
		f.messages++
		f.note(to, isNotified, m.Path)
	case trace.Accessed:
		if m.Err != "" {
			f.note(to, writeIsRejected, "")
		} else if m.Op == trace.Set {
			f.note(to, writes, "")
		}
	}
}

func (f *fold) applyChange(change trace.Change) {
	switch c := change.(type) {
	case *trace.ProcChange:
		f.applyProc(c)
	case *trace.ZnodeChange:
		f.applyZnode(c.Key.Path, c.Old, c.New)
	case *trace.SessionChange:
		f.sessions[c.ID] = c.New
	case *trace.WatchChange:
		f.watches[c.Key] = c.Armed
	case *trace.KeyChange:
		f.keys[c.Key] = c.New
		for n, name := range f.names {
			if ownsKey(name, c.New) {
				f.note(trace.Node(n), setsKey, f.name(c.Key.Server))
			} else if ownsKey(name, c.Old) {
				f.note(trace.Node(n), losesKey, f.name(c.Key.Server))
			}
		}
	case *trace.ServerRoleChange:
		f.duties[f.name(c.Server)] = c.New
		if c.New.Kind == trace.Leading {
			f.note(c.Server, leads, "")
		} else if c.New.Kind == trace.Master && c.Old.Kind == trace.Replica {
			f.note(c.Server, isPromoted, "")
		}
	}
}

var (
	phaseVerbs = map[trace.ProcPhase]verb{trace.Acquiring: requests, trace.Releasing: releases, trace.Failed: fails}
	viewVerbs  = map[trace.ConnState]verb{trace.Disconnected: disconnects, trace.Connected: reconnects, trace.SessionExpired: learnsOfExpiry}
)

func (f *fold) applyProc(c *trace.ProcChange) {
	f.procs[f.name(c.Node)] = c.New
	if v, ok := phaseVerbs[c.New.Phase]; ok && c.New.Phase != c.Old.Phase {
		f.note(c.Node, v, "")
		f.unheard[c.Node] = v == requests
	}
	if c.Old.Phase == trace.Releasing && c.New.Phase != trace.Releasing {
		f.note(c.Node, finishesRelease, "")
	}
	if c.New.Phase == trace.Failed && len(c.New.Holds) < len(c.Old.Holds) {
		f.note(c.Node, stepsBack, "")
	}
	if c.Old.ConnState == trace.SessionExpired && c.New.ConnState == trace.Connected && c.New.Session != c.Old.Session {
		f.note(c.Node, replacesSession, "")
	}
	hadNoSession := c.Old.ConnState == trace.Connecting || c.Old.Reopening
	if v, ok := viewVerbs[c.New.ConnState]; ok && c.New.ConnState != c.Old.ConnState && !hadNoSession {
		f.note(c.Node, v, "")
	}
	if len(c.New.Holds) > len(c.Old.Holds) {
		f.note(c.Node, acquires, c.New.LatestHold.Lock)
		conflicting := f.conflicting()
		f.maxHolders = max(f.maxHolders, len(conflicting))
		for _, name := range conflicting {
			f.note(trace.Node(slices.Index(f.names, name)), overlaps, "")
		}
	}
}

func (f *fold) applyZnode(path string, before, after trace.Znode) {
	current, exists := f.znodes[path]
	switch id := (znodeID{path, after.Czxid}); {
	case after.Mode != trace.NoZnode && !f.created[id]:
		f.created[id], f.znodes[path] = true, after
		f.note(after.Creator, creates, path)
	case after.Mode == trace.NoZnode && exists && current.Czxid == before.Czxid:
		delete(f.znodes, path)
		f.note(before.Creator, losesZnode, path)
	}
}

// ownsKey reports whether a key or row contains a token of the client, or a database lock is granted to it. A row
// keeps its text when its lease expires, but loses its owner.
func ownsKey(client string, k trace.Key) bool {
	return k.Owner != trace.NoNode && slices.ContainsFunc(strings.Fields(k.Text), func(word string) bool {
		return strings.HasPrefix(word, client+"#") || k.Kind == trace.HeldLock && strings.TrimSuffix(word, ",") == client
	})
}

// clients returns the names of the nodes that satisfy a condition.
func (f *fold) clients(match func(name string) bool) []string {
	return slices.DeleteFunc(slices.Clone(f.names), func(name string) bool { return !match(name) })
}

// believes reports whether a client thinks that it holds a lock.
func (f *fold) believes(client string) bool {
	p := f.procs[client]
	return p.Holds != "" && !f.crashed(client) && !stoppedWithSession(p)
}

func (f *fold) crashed(node string) bool { return f.procs[node].Health == trace.Crashed }

// wants reports whether a client is inside acquire.
func (f *fold) wants(client string) bool {
	return f.procs[client].Phase == trace.Acquiring && !f.crashed(client)
}

// waits reports whether a client is blocked.
func (f *fold) waits(client string) bool { return f.procs[client].Waiting && !f.crashed(client) }

// conflicting returns the clients that think they hold a lock of which too many permits are taken.
func (f *fold) conflicting() (all []string) {
	for lock, total := range f.permits {
		taken := map[string]int{}
		for _, client := range f.clients(f.believes) {
			for hold := range strings.FieldsSeq(string(f.procs[client].Holds)) {
				if name, share, shared := strings.Cut(hold, "="); name == lock && shared {
					n, _ := strconv.Atoi(share)
					taken[client] = max(taken[client], n)
				} else if name == lock {
					taken[client] = total
				}
			}
		}
		sum := 0
		for _, n := range taken {
			sum += n
		}
		if sum > total {
			all = slices.AppendSeq(all, maps.Keys(taken))
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(append(all, f.sharingResources()...))))
}

// hasWatch reports whether a server has a watch for the client on a znode or on its children. A crashed server has none.
func (f *fold) hasWatch(client, path string, children bool) bool {
	for w, armed := range f.watches {
		if armed && w.Path == path && (w.Kind == trace.ChildWatch) == children && f.name(f.sessions[w.Session].Client) == client && !f.crashed(f.name(w.Server)) {
			return true
		}
	}
	return false
}

// hasEntry reports whether the servers store a znode, key or row for the client.
func (f *fold) hasEntry(client string) bool {
	for _, z := range f.znodes {
		if f.name(z.Creator) == client {
			return true
		}
	}
	for _, k := range f.keys {
		if ownsKey(client, k) {
			return true
		}
	}
	return false
}

// uncontested reports whether the servers clearly grant the client its only lock: no other client has an entry, and
// its own is a znode of its current session or a key on every master.
func (f *fold) uncontested(client string) bool {
	if len(f.permits) != 1 || !slices.Equal(f.clients(f.hasEntry), []string{client}) {
		return false
	}
	for _, z := range f.znodes {
		if f.name(z.Creator) == client && z.Owner == f.procs[client].Session {
			return true
		}
	}
	copies := map[string]bool{}
	for at, k := range f.keys {
		endedInCrash := k.Kind.Transient() && f.crashed(f.name(at.Server))
		if endedInCrash || k.Expires <= f.now {
			return false
		}
		copies[f.name(at.Server)] = copies[f.name(at.Server)] || ownsKey(client, k)
	}
	return len(f.keys) > 0 && len(f.clients(func(server string) bool { return f.duties[server].Kind == trace.Master && !copies[server] })) == 0
}
