package scenarios

import (
	"maps"
	"slices"
	"strings"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/analysis/fact"
	"lockstep/internal/i18n"
	"lockstep/scenarios/internal/expression"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// shellEffects summarizes the events of one command as a sentence.
type shellEffects struct {
	slept   time.Duration
	tick    time.Duration   // the interval at which the server looks for expired sessions, or 0 if it is unknown
	isFault bool            // whether the command is a fault; on real servers, "connect" also injects some
	clauses []*effectClause // in the order in which they first occurred
	// request describes the last request. It is used if the request got no reply or had no other effect.
	request     *effectClause
	requests    int
	hasOutcome  bool // whether a znode, a watch or an ACL changed
	usedWatches map[trace.Node]bool
	watches     pendingWatches // before the event that is being added
}

// An effectClause is one kind of effect, with every client and path that it applies to.
type effectClause struct {
	key        string
	who, paths []string
	detail     any
}

func (c *effectClause) String() string {
	n := len(c.who)
	if n == 0 {
		n = len(c.paths)
	}
	return shellText.N(c.key, n, "who", i18n.List(c.who), "path", i18n.List(c.paths), "detail", c.detail)
}

// note records an effect. The client or the path may be empty.
func (f *shellEffects) note(key, who, path string, detail any) {
	i := slices.IndexFunc(f.clauses, func(c *effectClause) bool { return c.key == key })
	if i < 0 {
		i = len(f.clauses)
		f.clauses = append(f.clauses, &effectClause{key: key, detail: detail})
	}
	c := f.clauses[i]
	if who != "" && !slices.Contains(c.who, who) {
		c.who = append(c.who, who)
	}
	if path != "" && !slices.Contains(c.paths, path) {
		c.paths = append(c.paths, path)
	}
}

// noteOutcome is like note, for an effect that makes it unnecessary to describe the request.
func (f *shellEffects) noteOutcome(key, who, path string, detail any) {
	f.hasOutcome = true
	f.note(key, who, path, detail)
}

// Message keys for the effects that depend on an enumerated value.
var (
	faultEffects = map[fault.Kind]string{
		fault.Crash: "effect.crash", fault.Restart: "effect.restart", fault.Pause: "effect.pause", fault.Resume: "effect.resume",
		fault.Cut: "effect.cut", fault.Heal: "effect.heal",
	}
	creationEffects = map[trace.ZnodeMode]string{
		trace.PersistentZnode: "effect.persistent", trace.EphemeralZnode: "effect.ephemeral",
		trace.ContainerZnode: "effect.container", trace.TTLZnode: "effect.ttl",
	}
	watchEffects = map[trace.WatchKind]string{
		trace.DataWatch: "effect.data_watch", trace.ExistWatch: "effect.exist_watch", trace.ChildWatch: "effect.child_watch",
		trace.PersistentWatch: "effect.persistent_watch", trace.RecursiveWatch: "effect.recursive_watch",
	}
	readEffects    = map[trace.Op]string{trace.Get: "effect.read", trace.Exists: "effect.stat", trace.GetChildren: "effect.listed"}
	replyEffects   = map[trace.Op]string{trace.SetACL: "effect.acl", trace.RemoveWatches: "effect.unwatched"}
	sessionEffects = map[trace.SessionState]string{
		trace.SessionOpen: "effect.opened", trace.SessionEnded: "effect.closed", trace.SessionTimeout: "effect.expired",
	}
)

func (f *shellEffects) add(t *trace.Trace, e *trace.Event) {
	switch {
	case e.Kind == trace.Fault && f.isFault:
		f.addFault(t, e)
	case e.Kind.HasMsg():
		f.addMessage(t, e)
	}
	for c := range trace.ChangesOf[*trace.SessionChange](e.Changes) { // the end of a session precedes the deletions that it causes
		if c.Old.State != c.New.State && sessionEffects[c.New.State] != "" {
			key := sessionEffects[c.New.State]
			if c.New.State == trace.SessionTimeout && fact.ExpiresFormerSession(t, e.N) {
				key = "effect.expired.former"
			}
			f.note(key, t.Name(c.New.Client), "", "")
		}
	}
	for _, change := range e.Changes {
		f.addChange(t, change)
	}
	f.addDroppedWatches(t, e)
	if renewsSessions(t, e) {
		f.addRenewals(t)
	}
}

// addDroppedWatches names the clients whose current sessions expire at e while they wait for a notification.
func (f *shellEffects) addDroppedWatches(t *trace.Trace, e *trace.Event) {
	for c := range trace.ChangesOf[*trace.SessionChange](e.Changes) {
		if c.New.State != trace.SessionTimeout {
			continue
		}
		if f.watches.includes(c.ID) && !fact.ExpiresFormerSession(t, e.N) {
			f.note("effect.watches_dropped", t.Name(c.New.Client), "", "")
		}
	}
}

// renewsSessions reports whether a server begins to time the sessions at e: a single server restarts, or a leader is elected.
// Only a session's timeout is stored, not how much of it has passed.
func renewsSessions(t *trace.Trace, e *trace.Event) bool {
	if e.Kind == trace.Fault {
		return e.Fault == fault.Restart && isOnlyServer(t, e.Node)
	}
	return slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		c, ok := change.(*trace.ServerRoleChange)
		return ok && c.New.Kind == trace.Leading && c.Old.Kind != trace.Leading && e.Kind.HasMsg() // setup needs no messages
	})
}

func isOnlyServer(t *trace.Trace, node trace.Node) bool {
	for n, info := range t.Nodes {
		if isServer := info.Role == trace.Server; isServer != (trace.Node(n) == node) {
			return false
		}
	}
	return true
}

// addRenewals names the clients whose sessions are still open.
func (f *shellEffects) addRenewals(t *trace.Trace) {
	sessions := t.Head().Sessions
	for _, id := range slices.Sorted(maps.Keys(sessions)) {
		if s := sessions[id]; s.State == trace.SessionOpen {
			f.note("effect.renewed", t.Name(s.Client), "", "")
		}
	}
}

func (f *shellEffects) addFault(t *trace.Trace, e *trace.Event) {
	who, state := t.Name(e.Node), t.Head()
	session := state.Sessions[state.Procs[e.Node].Session]
	switch key := faultEffects[e.Fault]; {
	case e.Fault.Needs(fault.Sessions): // described by the change to the session
	case key == "":
		f.note("effect.fault", who, "", t.FaultOf(e).String())
	default:
		f.note(key, who, "", "")
		if e.Fault == fault.Crash && session.State == trace.SessionOpen {
			f.note("effect.may_reconnect", who, "", "")
		}
		if !e.Fault.IsRecovery() && session.State == trace.SessionOpen {
			f.noteLingering(who, time.Duration(session.Timeout)*time.Millisecond)
		}
	}
}

// noteLingering says how long the session of a silent client lasts. The picture's timer counts to the server's check, so
// the timeout alone would contradict it.
func (f *shellEffects) noteLingering(who string, timeout time.Duration) {
	if f.tick == 0 {
		f.note("effect.lingers", who, "", expression.Format(timeout))
		return
	}
	f.note("effect.expires", who, "", expiryDelay{timeout, f.tick})
}

// An expiryDelay describes the silence after which a session expires, in the display language.
type expiryDelay struct{ timeout, tick time.Duration }

func (d expiryDelay) String() string {
	return shellText.T("effect.expires.delay", "timeout", expression.Format(d.timeout),
		"most", expression.Format(d.timeout+d.tick), "tick", expression.Format(d.tick))
}

func (f *shellEffects) addMessage(t *trace.Trace, e *trace.Event) {
	who, m := t.Name(e.Node), &e.Msg
	switch {
	case e.Kind == trace.Send && m.Class == trace.Request:
		f.requests++
		f.request = &effectClause{key: "effect.unanswered", who: []string{who}, paths: []string{m.Path}, detail: ""}
	case e.Kind != trace.Recv:
	case m.Class == trace.Notice && f.usedWatches[e.Node]:
		f.note("effect.notified_once", who, "", "")
	case m.Class == trace.Notice:
		f.note("effect.notified", who, "", "")
	case m.Class == trace.UpkeepDone && m.Op == trace.Auth && m.Err == "":
		f.note("effect.auth", who, "", "")
	case m.Class == trace.UpkeepDone && m.Op == trace.Auth:
		f.note("effect.failed", who, "", m.Err)
	case m.Class != trace.Reply || f.request == nil:
	case m.Err != "":
		f.request.key, f.request.detail = "effect.failed", m.Err
	default:
		f.request.key = "effect.answered"
		if key := readEffects[m.Op]; key != "" && f.requests == 1 {
			f.request.key = key
		}
		if key := replyEffects[m.Op]; key != "" {
			f.noteOutcome(key, who, f.request.paths[0], "")
		}
	}
}

func (f *shellEffects) addChange(t *trace.Trace, change trace.Change) {
	switch c := change.(type) {
	case *trace.ZnodeChange:
		switch {
		case c.New.Mode == trace.NoZnode:
			f.noteOutcome("effect.deleted", "", c.Key.Path, "")
		case c.Old.Mode == trace.NoZnode && !zkcore.IsSystemPath(c.Key.Path):
			f.noteOutcome(creationEffects[c.New.Mode], t.Name(c.New.Creator), c.Key.Path, "")
		case c.Old.Version != c.New.Version:
			f.noteOutcome("effect.changed", "", c.Key.Path, int(c.New.Version))
			if belongsToFormerSession(t, c.New) {
				f.note("effect.keeps_owner", t.Name(c.New.Creator), c.Key.Path, "")
			}
		}
	case *trace.WatchChange:
		if client := t.Head().Client(c.Key.Session); c.Armed {
			f.noteOutcome(watchEffect(c.Key), t.Name(client), c.Key.Path, "")
		} else if c.Key.Kind <= trace.ChildWatch {
			f.usedWatches[client] = true
		}
	case *trace.ProcChange:
		switch {
		case c.Old.ConnState == c.New.ConnState:
		case c.New.ConnState == trace.SessionExpired:
			f.note("effect.learned", t.Name(c.Node), "", "")
		case c.New.ConnState == trace.Disconnected && t.Head().Procs[c.Node].ConnState == trace.Disconnected:
			f.note("effect.disconnected", t.Name(c.Node), "", "")
		case c.Old.ConnState == trace.Disconnected && c.New.ConnState == trace.Connected:
			f.note("effect.reconnected", t.Name(c.Node), "", "")
		}
	}
}

// watchEffect returns the message key for a new watch. A built-in znode exists, although a trace has it only once it changes.
func watchEffect(w trace.WatchKey) string {
	if w.Kind == trace.ExistWatch && zkcore.IsSystemPath(w.Path) {
		return watchEffects[trace.DataWatch]
	}
	return watchEffects[w.Kind]
}

// belongsToFormerSession reports whether a znode is ephemeral, and its creator has left the session that owns it.
func belongsToFormerSession(t *trace.Trace, z trace.Znode) bool {
	if z.Mode != trace.EphemeralZnode || z.Creator == trace.NoNode {
		return false
	}
	return fact.IsFormerSession(t, t.Head().Procs[z.Creator], z.Owner, t.Len())
}

// sentence returns the explanation in the display language.
func (f *shellEffects) sentence() string {
	var clauses []string
	if f.slept > 0 {
		clauses = append(clauses, shellText.T("effect.slept", "time", expression.Format(f.slept)))
	}
	var notifications []string // last, because real servers may send them before the change is seen
	for _, c := range f.clauses {
		if c.key == "effect.notified" || c.key == "effect.notified_once" {
			notifications = append(notifications, c.String())
		} else {
			clauses = append(clauses, c.String())
		}
	}
	clauses = append(clauses, notifications...)
	if f.request != nil && (!f.hasOutcome || f.request.key == "effect.unanswered") {
		clauses = append(clauses, f.request.String())
	}
	if len(clauses) == 0 {
		return shellText.T("effect.none")
	}
	return i18n.Sentence(strings.Join(clauses, shellText.T("effect.separator")))
}
