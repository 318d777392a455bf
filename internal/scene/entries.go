package scene

import (
	"cmp"
	"maps"
	"slices"

	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/trace/view"
)

var znodeLabels = map[trace.ZnodeMode]string{trace.NoZnode: "entry.missing", trace.PersistentZnode: "entry.persistent",
	trace.EphemeralZnode: "entry.ephemeral", trace.ContainerZnode: "entry.container", trace.TTLZnode: "entry.ttl"}

// entry returns the index of the entry at path, and adds it if necessary.
func (b *builder) entry(path string) int {
	if i, ok := b.entries[path]; ok {
		return i
	}
	z := b.znode(path)
	e := Entry{Path: path, Name: path, Label: msg.T(znodeLabels[z.Mode]), Missing: z.Mode == trace.NoZnode, Tied: z.Owner != 0,
		parent: z.Children > 0, key: b.hasKeys}
	if !b.hasKeys {
		e.Name, e.unowned = story.ShortName(path), !e.Tied
	}
	if timer := b.sessionTimer(z.Owner); timer != nil && timer.Draining {
		e.Timer = timer
	}
	b.entries[path] = len(b.Entries)
	b.Entries = append(b.Entries, e)
	return b.entries[path]
}

func (b *builder) znode(path string) trace.Znode {
	return b.state.Znodes[trace.ZnodeKey{Server: b.view.Servers().Shown, Path: path}]
}

// connect adds an edge between client n and the entry at path, creating the entry if necessary. If n is not a client,
// it adds no edge. The returned pointer is valid until another entry is added.
func (b *builder) connect(kind EdgeKind, n trace.Node, path string) *Entry {
	i := b.entry(path)
	e := &b.Entries[i]
	if column, ok := b.column[n]; ok {
		b.Edges = append(b.Edges, Edge{Kind: kind, Client: column, Entry: i})
		if kind == Watches && b.changesOnRelease(path) && b.canWake(&b.Clients[column]) {
			b.Clients[column].Next = true
		}
	}
	if kind == Notifies && e.Missing {
		e.Label = msg.T("entry.deleted")
	}
	return e
}

// canWake reports whether a notification would reach the client and end a wait.
func (b *builder) canWake(c *Client) bool {
	p := b.state.Procs[c.Node]
	return (p.Waits() || p.Phase == trace.NotStarted) && p.Life == trace.Alive && !c.CutOff
}

// changesOnRelease reports whether releasing a lock would fire a watch on path. That is the case if path is a holder's
// entry, or if path has a child watch and one of its children is a holder's entry.
func (b *builder) changesOnRelease(path string) bool {
	return b.Entries[b.entries[path]].Grants || len(b.view.Watchers(path, true)) > 0 &&
		slices.ContainsFunc(b.view.Claims(), func(c view.Claim) bool { return c.First && b.canHoldLock(c.Owner) && trace.Parent(c.Name) == path })
}

// addEntries adds an entry for each claim on a lock (see [view.Claim]), in queue order. It then adds the other znodes
// that are ephemeral or have a reserved position in the layout.
func (b *builder) addEntries() {
	for _, c := range b.view.Claims() {
		e := b.connect(Owns, c.Owner, c.Name)
		e.Grants = e.Grants || c.First && b.canHoldLock(c.Owner)
		e.former = c.Former && !b.hasKeys
		if c.Leased && e.Missing { // a key's first claim is the one with the most servers
			b.describeKey(e, c)
		}
	}
	var others []string
	for at, z := range b.state.Znodes {
		if _, added := b.entries[at.Path]; added || at.Server != b.view.Servers().Shown {
			continue
		}
		if _, reserved := b.private[at.Path]; reserved || z.Owner != 0 || slices.Contains(b.shared, at.Path) {
			others = append(others, at.Path)
		}
	}
	slices.Sort(others)
	for _, path := range others {
		b.connect(Owns, b.state.Client(b.znode(path).Owner), path)
	}
}

// canHoldLock reports whether a claim of client n can count as holding a lock. That is the case if any client of the
// run requests a lock, or if n reports no phase, like a client recorded from a real application.
func (b *builder) canHoldLock(n trace.Node) bool {
	return b.hasLock || b.state.Procs[n].Phase == trace.NotStarted
}

func (b *builder) describeKey(e *Entry, c view.Claim) {
	e.Missing, e.Tied = false, c.Open || c.Ends != trace.Forever
	switch {
	case c.Open:
		e.Label = msg.T("entry.uncommitted")
	case c.Of > 1:
		e.partial, e.crashedCopies = true, b.countCrashedCopies(c)
		e.Label = msg.T("entry.quorum", "who", b.trace.Name(c.Owner), "has", c.Has, "of", c.Of)
	case c.Ends == trace.Forever:
		e.Label = msg.T("entry.forever")
	default:
		e.Label = msg.T("entry.lease")
	}
	if c.Ends != trace.Forever {
		e.Timer = newTimer(c.Ends.Sub(b.state.At), b.leases[c.Name], true)
	}
}

// countCrashedCopies returns the number of crashed masters that have the key of a claim.
func (b *builder) countCrashedCopies(c view.Claim) (n int) {
	for _, server := range view.Masters(b.state) {
		key, ok := b.state.Keys[trace.KeyKey{Server: server, Name: c.Name}]
		if ok && b.state.Procs[server].Life == trace.Crashed && slices.Contains(b.trace.Owners(key), c.Owner) {
			n++
		}
	}
	return n
}

var watchScopes = map[trace.WatchKind]string{trace.ChildWatch: "children", trace.RecursiveWatch: "subtree"}

// addWatches adds an edge for each watch that a client has on a running server, and for each client that waits for a
// lock by other means, such as a subscription, a blocked request or polling.
func (b *builder) addWatches() {
	byPath := func(x, y trace.WatchKey) int { return cmp.Compare(x.Path, y.Path) }
	for _, w := range slices.SortedFunc(maps.Keys(b.state.Watches), byPath) {
		n := b.state.Client(w.Session)
		if _, isClient := b.column[n]; !isClient {
			continue
		}
		if b.outlivesConnection(w, n) {
			continue
		}
		if b.state.Procs[w.Server].Life != trace.Crashed {
			b.connect(Watches, n, w.Path)
			if b.isTree() {
				b.Edges[len(b.Edges)-1].Scope = watchScopes[w.Kind]
			}
		} else if b.isTree() && b.state.Procs[n].View != trace.Connected {
			b.connect(Suspended, n, w.Path)
		}
	}
	for _, n := range b.clients {
		p := b.state.Procs[n]
		if !p.Waits() || !p.WantsLock() || view.IsZnode(p.WaitOn) {
			continue
		}
		kind := Watches
		if p.WaitOn == "" {
			kind = Polls
		}
		for _, c := range b.view.BlockingClaims(n) {
			if lock := b.trace.LockOf(c.Lock); c.First && (lock == "" || lock == p.Part.Lock) {
				b.connect(kind, n, c.Name)
			}
		}
	}
}

// outlivesConnection reports whether w remains only on a paused member of an ensemble, which has not noticed that client n
// no longer waits for it.
func (b *builder) outlivesConnection(w trace.WatchKey, n trace.Node) bool {
	p := b.state.Procs[n]
	return b.view.Servers().Replicated() && b.state.Procs[w.Server].Life == trace.Paused && p.Phase != trace.NotStarted && p.WaitOn != w.Path
}

// addSuspendedWatches adds an edge for each client that waits for a watch which has not fired and which no running
// server has. A server forgets the watches of a connection that closes, and a crashed server forgets them all.
func (b *builder) addSuspendedWatches() {
	served := map[trace.Node]bool{} // clients whose watch is set or has fired
	for _, e := range b.Edges {
		if e.Kind == Watches || e.Kind == Suspended {
			served[b.clients[e.Client]] = true
		}
	}
	for _, m := range b.Messages {
		served[m.To] = served[m.To] || m.Notification
	}
	for _, c := range b.Clients {
		p := b.state.Procs[c.Node]
		if !served[c.Node] && !c.Notified && c.State != Crashed && p.Waits() && view.IsZnode(p.WaitOn) &&
			b.state.Sessions[p.Session].State == trace.SessionOpen {
			b.connect(Suspended, c.Node, p.WaitOn)
		}
	}
}

// keyWantedBy returns the key of the lock that client n has requested, or "" if the shared band has no such key.
func (b *builder) keyWantedBy(n trace.Node) string {
	for _, key := range b.shared {
		if b.trace.LockOf(key) == b.state.Procs[n].Part.Lock {
			return key
		}
	}
	return ""
}

// markDeleted labels the missing znodes that the step has deleted. A watch can outlast its znode by a few events.
func (b *builder) markDeleted(from int) {
	if !slices.ContainsFunc(b.Entries, func(e Entry) bool { return e.Missing }) {
		return
	}
	for n := max(from, b.cursor.N()-maxLookBackEvents); n < b.cursor.N(); n++ {
		for _, change := range b.cursor.At(n).Changes {
			z, ok := change.(*trace.ZnodeChange)
			if !ok || z.New.Mode != trace.NoZnode {
				continue
			}
			if i, shown := b.entries[z.Key.Path]; shown && b.Entries[i].Missing {
				b.Entries[i].Label = msg.T("entry.deleted")
			}
		}
	}
}
