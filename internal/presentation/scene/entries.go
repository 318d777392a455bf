package scene

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/zk"
)

var znodeLabels = map[trace.ZnodeMode]string{
	trace.NoZnode:         "entry.missing",
	trace.PersistentZnode: "entry.persistent",
	trace.EphemeralZnode:  "entry.ephemeral",
	trace.ContainerZnode:  "entry.container",
	trace.TTLZnode:        "entry.ttl",
}

// IsZnode reports whether the entry is a znode, and not a key or a row.
func (e *Entry) IsZnode() bool { return !e.key }

// entry returns the index of the entry at path, and adds it if necessary.
func (b *builder) entry(path string) int {
	if i, ok := b.entries[path]; ok {
		return i
	}
	z := b.znode(path)
	e := Entry{
		Path:    path,
		Name:    path,
		Label:   msg.T(znodeLabels[z.Mode]),
		Missing: z.Mode == trace.NoZnode,
		Tied:    z.Owner != 0,
		parent:  z.Children > 0,
		key:     b.hasKeys,
	}
	if !b.hasKeys {
		e.Name = story.ShortName(path)
		e.unowned = !e.Tied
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
	mayWait := p.Waits() || p.Phase == trace.NotStarted // a client that runs no recipe may wait without reporting it
	reachable := p.Health == trace.Alive && !c.CutOff
	return mayWait && reachable
}

// changesOnRelease reports whether releasing a lock would fire a watch on path. That is the case if path is a holder's
// entry, or if path has a child watch and one of its children is a holder's entry.
func (b *builder) changesOnRelease(path string) bool {
	if b.Entries[b.entries[path]].Grants {
		return true
	}
	hasChildWatch := len(b.view.Watchers(path, true)) > 0
	isHoldersChild := func(c view.Claim) bool { return b.grantsLock(c) && zk.Parent(c.Name) == path }
	return hasChildWatch && slices.ContainsFunc(b.view.Claims(), isHoldersChild)
}

// addEntries adds an entry for each claim on a lock (see [view.Claim]), in queue order. It then adds the other znodes
// that are ephemeral or have a reserved position in the layout.
func (b *builder) addEntries() {
	for _, c := range b.view.Claims() {
		e := b.connect(Owns, c.Owner, b.pathOf(c))
		e.Grants = e.Grants || b.grantsLock(c) // several clients can have a claim on one key
		if c.Leased && e.Missing {
			b.describeKey(e, c)
		}
		if b.grantsLock(c) && !e.Tied && b.state.Procs[c.Owner].Health == trace.Crashed {
			e.Orphan = true
		}
	}
	b.addCounters()
	b.addTokenlessLocks()
	var others []string
	for at, z := range b.state.Znodes {
		if _, added := b.entries[at.Path]; added || at.Server != b.view.Servers().Shown {
			continue
		}
		if isEphemeral := z.Owner != 0; isEphemeral || b.hasPosition(at.Path) {
			others = append(others, at.Path)
		}
	}
	slices.Sort(others)
	for _, path := range others {
		b.connect(Owns, b.state.Client(b.znode(path).Owner), path)
	}
}

// pathOf returns the path of the entry that shows a claim.
func (x *runIndex) pathOf(c view.Claim) string {
	if c.Of > 1 {
		return x.copiesPath(c.Name, c.Owner)
	}
	return c.Name
}

// copiesPath returns the path of the entry for a client's copies of a key on independent masters. Each client has an entry
// of its own, because other masters may store the same key for another client.
func (x *runIndex) copiesPath(key string, owner trace.Node) string {
	return key + " " + x.trace.Name(owner)
}

// grantsLock reports whether the servers consider the owner of a claim to be a lock holder.
func (b *builder) grantsLock(c view.Claim) bool { return c.First && b.canHoldLock(c.Owner) }

// canHoldLock reports whether a claim of client n can count as holding a lock. That is the case if any client of the
// run requests a lock, or if n reports no phase, like a client recorded from a real application.
func (b *builder) canHoldLock(n trace.Node) bool {
	return b.hasLock || b.state.Procs[n].Phase == trace.NotStarted
}

// describeKey sets the label and the timer of a key, row or database lock from a claim on it.
func (b *builder) describeKey(e *Entry, c view.Claim) {
	expires := c.Ends != trace.Forever
	e.Name = c.Name
	e.Missing = false
	e.Tied = c.Open || expires
	switch {
	case c.Open:
		e.Label = msg.T("entry.uncommitted")
	case c.Of > 1:
		e.partial = true
		e.crashedCopies = b.countCrashedCopies(c)
		e.Label = msg.T("entry.quorum", "who", b.trace.Name(c.Owner), "has", c.Has, "of", c.Of)
		e.Brief = storedText.T("masters", "has", c.Has, "of", c.Of)
	case !expires && !b.service.Rows:
		e.Label = payloadText.T("key.no-ttl")
	case !expires:
		e.Label = msg.T("entry.forever")
	default:
		e.Label = msg.T("entry.lease")
	}
	if expires {
		e.Timer = newTimer(c.Ends.Sub(b.now), b.leases[c.Name], true)
	}
	if masters := view.Masters(b.state); len(masters) == 1 {
		key := b.state.Keys[trace.KeyID{Server: masters[0], Name: c.Name}]
		e.setValue(key)
		b.describeMembers(e, key)
	}
}

// describeMembers sets the contents of a list, set or sorted set: its first members in the server's order, or more briefly
// their owners. For a hash that counts its owner's acquisitions, the contents are that count.
func (b *builder) describeMembers(e *Entry, key trace.Key) {
	if count := onlyValue(key); count != "" && b.values.counters[e.Name] {
		e.members, e.memberOwners = storedText.T("count", "count", count), count
		e.Nested = count != "1"
	}
	if !key.Kind.HasMembers() {
		return
	}
	owners := b.trace.Names(b.trace.Owners(key))
	e.members = firstWords(strings.Fields(readable(key.Text)))
	e.memberOwners = firstWords(owners)
}

// firstWords joins the first few words, and counts the rest.
func firstWords(words []string) string {
	const most = 5
	if len(words) <= most {
		return strings.Join(words, " ")
	}
	return strings.Join(words[:most], " ") + " +" + strconv.Itoa(len(words)-most)
}

// countCrashedCopies returns the number of crashed masters that have the key of a claim.
func (b *builder) countCrashedCopies(c view.Claim) (n int) {
	for _, server := range view.Masters(b.state) {
		key, ok := b.state.Keys[trace.KeyID{Server: server, Name: c.Name}]
		if ok && b.state.Procs[server].Health == trace.Crashed && slices.Contains(b.trace.Owners(key), c.Owner) {
			n++
		}
	}
	return n
}

// keyWantedBy returns the key of the lock that client n has requested, or "" if the shared band has no such key.
func (b *builder) keyWantedBy(n trace.Node) string {
	for _, key := range b.shared {
		if b.trace.LockOf(key) == b.state.Procs[n].LatestHold.Lock && !b.values.isCounter(key) {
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
		for z := range trace.ChangesOf[*trace.ZnodeChange](b.cursor.At(n).Changes) {
			if z.New.Mode != trace.NoZnode {
				continue
			}
			if i, shown := b.entries[z.Key.Path]; shown && b.Entries[i].Missing {
				b.Entries[i].Label = msg.T("entry.deleted")
				b.nameDeleter(&b.Entries[i], n, z.Old)
			}
		}
	}
}
