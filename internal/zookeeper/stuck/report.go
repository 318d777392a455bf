package stuck

import (
	"cmp"
	"context"
	"slices"
	"time"

	"lockstep/internal/zookeeper/zkclient"
	"lockstep/realzk"
	"lockstep/zk"
)

// Report describes the locks under a path.
type Report struct {
	Locks      []Lock   `json:"locks"`                // locks with problems first, then contended locks
	Incomplete []string `json:"incomplete,omitempty"` // reasons why the report may omit locks
	// Unknown describes what could not be determined. It includes the entries of Incomplete.
	Unknown []string `json:"unknown,omitempty"`
	Notes   []string `json:"notes,omitempty"` // remarks on znodes that were not treated as locks
}

// Lock describes one lock.
type Lock struct {
	Path  string    `json:"path"`
	Wrong []Problem `json:"wrong,omitempty"` // problems found
	Line  []Entry   `json:"line"`            // contenders in queue order, then sessions that only watch
	Keeps string    `json:"keeps,omitempty"` // the znode that blocks the first waiter or watcher
	Free  *Remedy   `json:"free,omitempty"`  // a command that deletes the blocking znode or finds its owner, if there is a safe one

	// Undetermined lists the reasons why the holders cannot be determined. If it is not empty, the entries marked First
	// may not be the only holders.
	Undetermined []string `json:"undetermined,omitempty"`

	Semaphore   bool     `json:"semaphore,omitempty"`
	Unconfirmed bool     `json:"unconfirmed,omitempty"` // the znodes may not be a lock at all
	Notes       []string `json:"notes,omitempty"`       // observations that may be harmless

	names    map[string]string // the short name of each znode in Line, by path
	selfWait selfWait
}

// Entry is a holder, waiter or watcher of a lock.
type Entry struct {
	Znode    string     `json:"znode,omitempty"`     // empty for a watcher
	First    bool       `json:"first"`               // the entry holds the lock, judging by the servers' state
	WaitsFor string     `json:"waits_for,omitempty"` // path of the znode that the entry waits for, if known
	Since    *time.Time `json:"since,omitempty"`     // creation time of the znode, if known
	// Undetermined is set if the entry may be either a holder or a waiter. First is then false.
	Undetermined bool `json:"undetermined,omitempty"`
	Client

	holdsGate     bool // the entry holds a semaphore's internal lock, which is no permit
	mayHavePermit bool // the entry is undetermined because its queue may admit several holders
}

// Client identifies the owner of a session.
type Client struct {
	Session string     `json:"session,omitempty"`
	Link    Link       `json:"connection"`
	From    string     `json:"from,omitempty"` // client address, as seen by the server
	Ends    *time.Time `json:"ends,omitempty"` // when the session expires, if that is known and no server lists its connection
	Says    string     `json:"says,omitempty"` // the znode's data, if it is short and printable
}

// Link is the state of a client's connection.
type Link string

const (
	Open      Link = "open"
	Gone      Link = "gone"
	Unknown   Link = "unknown"
	NoSession Link = "none" // the znode is persistent and has no session
)

// Fault is a kind of problem.
type Fault string

const (
	Orphan    Fault = "orphan"    // the session is not connected to any server
	Unowned   Fault = "unowned"   // the lock is persistent; see [Options.Persistent]
	Unwatched Fault = "unwatched" // a waiter has no watch on a predecessor
	Absent    Fault = "absent"    // a contender watches a znode that does not exist
	WaitCycle Fault = "ring"      // the holder is part of a wait cycle
	Blocked   Fault = "blocked"   // an entry at the front watches a persistent znode that is not an entry
	Overlap   Fault = "overlap"   // an entry may hold the lock together with one that should exclude it
	Overflow  Fault = "overflow"  // the directory's sequence counter has reached its limit
)

// Problem is a problem with one znode.
type Problem struct {
	What  Fault    `json:"what"`
	Znode string   `json:"znode"`
	With  []string `json:"with,omitempty"` // the other znode involved or the clients in the cycle, if any
	Text  string   `json:"text"`
	Free  Remedy   `json:"free"` // the zero value if no command can be recommended
}

// Remedy is a command that deletes an abandoned znode or identifies the process that owns one.
type Remedy struct {
	On      string `json:"on,omitempty"` // host on which to run the command, or "" for any
	Command string `json:"command"`
}

// Options configures [Inspect].
type Options struct {
	// Persistent declares that the path is a lock built from persistent znodes. It applies to the
	// path and its direct children. By default, persistent znodes are data.
	Persistent bool
	// Digests are credentials of the form user:password.
	Digests []string
	// Dialer holds the TLS settings and further credentials. It may be nil.
	Dialer *zkclient.Dialer
}

// confirmDelay is how long a problem must persist before it is reported.
const confirmDelay = 500 * time.Millisecond

// Inspect reports the locks at or under a path. It returns a [*realzk.UnusableError] if no server is usable, and
// [lockstep/zk.ErrNoNode] if the path does not exist.
func Inspect(ctx context.Context, servers []string, path string, o Options) (*Report, error) {
	servers = slices.Clone(servers)
	for i := range servers {
		servers[i] = realzk.WithPort(servers[i])
	}
	reader, err := realzk.Cluster{Servers: servers, Dialer: o.Dialer}.NewReader(ctx)
	if err != nil {
		return nil, err
	}
	defer reader.Close()
	for _, digest := range o.Digests {
		if err := reader.Authenticate(digest); err != nil {
			return nil, err
		}
	}
	if err := reader.CheckCredentials(path); err != nil {
		return nil, err
	}
	var prev *Report
	for {
		s, err := takeSnapshot(ctx, reader, servers, path, o)
		if err != nil {
			return nil, err
		}
		report := s.report()
		if prev != nil {
			report.keepConfirmed(prev)
		}
		if prev != nil || !report.HasProblems() {
			for i := range report.Locks {
				report.Locks[i].findBlocker()
			}
			report.sortLocks()
			return report, nil
		}
		prev = report
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(confirmDelay):
		}
	}
}

// HasProblems reports whether any lock has a problem.
func (r *Report) HasProblems() bool {
	return slices.ContainsFunc(r.Locks, func(l Lock) bool { return len(l.Wrong) > 0 })
}

// keepConfirmed removes each problem from r unless it also appears in the earlier report, prev.
func (r *Report) keepConfirmed(prev *Report) {
	type finding struct {
		what        Fault
		znode, with string
	}
	findingOf := func(problem Problem) finding {
		f := finding{problem.What, problem.Znode, ""}
		if problem.What == Absent {
			f.with = problem.With[0]
		}
		if problem.What == Overflow { // an overflow concerns the directory, whose entries may have changed
			f.znode = zk.Parent(f.znode)
		}
		return f
	}
	known := map[finding]bool{}
	for _, l := range prev.Locks {
		for _, problem := range l.Wrong {
			known[findingOf(problem)] = true
		}
	}
	for i := range r.Locks {
		r.Locks[i].Wrong = slices.DeleteFunc(r.Locks[i].Wrong, func(problem Problem) bool { return !known[findingOf(problem)] })
	}
}

func (r *Report) sortLocks() {
	rank := func(l Lock) int {
		switch {
		case len(l.Wrong) > 0:
			return 0
		case l.Keeps != "":
			return 1
		}
		return 2
	}
	slices.SortStableFunc(r.Locks, func(a, b Lock) int { return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.Path, b.Path)) })
}

func (s *snapshot) report() *Report {
	locks, other := s.recognize()
	r := &Report{Locks: locks}
	graph := s.newWaitGraph(locks)
	for i := range locks {
		s.diagnose(&locks[i], graph)
		locks[i].names = s.shortNames(&locks[i])
	}
	if len(s.denied) > 0 {
		r.Incomplete = append(r.Incomplete, msg.N("incomplete.denied", len(s.denied), "path", s.denied[0]))
	}
	if s.truncated {
		r.Incomplete = append(r.Incomplete, msg.N("incomplete.truncated", maxReads))
	}
	if s.outside != nil && s.outside.truncated {
		r.Incomplete = append(r.Incomplete, msg.N("incomplete.outside", maxReads, "path", s.root))
	}
	if len(other) > 0 {
		r.Notes = append(r.Notes, msg.N("other", len(other), "path", other[0]))
		if !s.allAnswered("wchp") {
			r.Incomplete = append(r.Incomplete, msg.T("incomplete.watches"))
		}
	}
	r.Notes = append(r.Notes, s.watchedDataNotes(locks)...)
	if len(locks)+len(r.Notes)+len(r.Incomplete) == 0 && s.root != "/" && !s.Persistent {
		r.Notes = append(r.Notes, msg.T("data"))
	}
	if dir := s.firstSubdirectory(); len(locks)+len(r.Notes) == 0 && s.Persistent && dir != "" {
		r.Notes = append(r.Notes, msg.T("data.deeper", "path", s.root, "dir", dir))
	}
	r.Unknown = append(s.limitations(), r.Incomplete...)
	// A shared ensemble usually protects other applications' znodes, so those do not make the scan incomplete.
	if s.outside != nil && len(s.outside.denied) > 0 {
		r.Unknown = append(r.Unknown, msg.T("unknown.outside", "path", s.outside.denied[0]))
	}
	return r
}

// adviceKey selects the advice on how to inspect a persistent znode. If [Options.Persistent] is already set, only the path
// has to change.
func (s *snapshot) adviceKey(addFlag, changePath string) string {
	if s.Persistent {
		return changePath
	}
	return addFlag
}

// firstSubdirectory returns the first child of the root that is known to have children, or "".
func (s *snapshot) firstSubdirectory() (first string) {
	for path, z := range s.znodes {
		isSubdirectory := zk.Parent(path) == s.root && len(z.children) > 0
		if isSubdirectory && (first == "" || path < first) {
			first = path
		}
	}
	return first
}

// watchedDataNotes names the first few watched persistent znodes that the locks do not mention.
func (s *snapshot) watchedDataNotes(locks []Lock) (notes []string) {
	for _, z := range s.watchedData {
		if len(notes) == maxProblems || slices.ContainsFunc(locks, func(l Lock) bool { return l.Path == z.path || l.names[z.path] != "" }) {
			continue
		}
		note := msg.N("watched", len(s.watchers[z.path]), "path", z.path)
		if z.stat.Cversion == 0 { // see declaredPersistent
			note += " " + msg.T(s.adviceKey("watched.advice", "watched.advice.path"))
		}
		notes = append(notes, note)
	}
	return notes
}

// findBlocker sets Keeps and Free if the lock has a waiter or a watcher. It must run after keepConfirmed, because it
// takes the remedy from the lock's problems.
func (l *Lock) findBlocker() {
	waiter := slices.IndexFunc(l.Line, func(e Entry) bool { return !e.First && !e.Undetermined })
	if waiter < 0 {
		return
	}
	l.Keeps = cmp.Or(l.Line[waiter].WaitsFor, l.Line[0].Znode)
	if l.Semaphore && l.selfWait.kind != noSelfWait { // a free permit would not help
		l.Keeps = cmp.Or(l.selfWait.entry.WaitsFor, l.Line[waiter].Znode)
	}
	remedy := processLookupRemedy(l.entry(l.Keeps))
	if i := slices.IndexFunc(l.Wrong, func(problem Problem) bool { return problem.Znode == l.Keeps }); i >= 0 {
		remedy = l.Wrong[i].Free
	}
	if remedy.Command != "" {
		l.Free = &remedy
	}
}

// entry returns the entry for a znode, or the zero value if the lock has none.
func (l *Lock) entry(znode string) Entry {
	if i := slices.IndexFunc(l.Line, func(e Entry) bool { return e.Znode == znode }); i >= 0 {
		return l.Line[i]
	}
	return Entry{}
}
