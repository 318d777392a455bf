// Package preview summarizes what follows a fault in a recorded run. [Of] collects typed facts from the trace, and
// [Forecast.Text] turns them into sentences.
package preview

import (
	"slices"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/findings"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// Kind is the type of a [Fact]. The subject is the fault's target or, if that is a server, a client that holds the lock.
type Kind uint8

// The kinds of fact. Except for LaterFault, a forecast has only the first fact of each kind.
const (
	LaterFault           Kind = iota // the run injects Fault
	RequestLost                      // the subject's request Op is dropped
	ReplyLost                        // the reply to the subject's request Op is dropped
	Disconnects                      // the subject notices that it is disconnected
	Reconnects                       // the subject is connected again
	SessionExpires                   // the server expires the subject's session
	FormerSessionExpires             // the server expires the session that the subject had before it restarted
	LeaseExpires                     // the subject's key or row Name expires on Servers
	ZnodeDeleted                     // the subject's Znodes are deleted after its session has ended
	LearnsOfExpiry                   // the subject learns that its session has expired
	Releases                         // the subject calls release on lock Name
	FinishesRelease                  // the subject's release returns, although a request or reply was dropped
	WritesLate                       // Node writes to the protected resource after it has lost the lock
	WriteRejected                    // the protected resource rejects a write by Node
	Fails                            // the job of Node fails for Reason
	Leads                            // Node becomes the leader of an ensemble
	Promoted                         // the replica Node becomes a master
	Acquires                         // Node acquires lock Name
	Reenters                         // Node acquires lock Name, which it already holds
	Overlaps                         // Node acquires lock Name, although the Holders leave no permit for it
	Watches                          // in a driven run, Node starts to wait for the znode of the client in Holders
)

// A Fact is an event that follows the fault.
type Fact struct {
	Kind    Kind
	Event   int           // index in the trace
	After   time.Duration // time since the fault
	Node    trace.Node    // the client or server concerned
	Servers []trace.Node
	Name    string
	Op      trace.Op
	Reason  string
	Fault   fault.Fault
	Holders []trace.Node
	Znodes  []string
	Untimed bool // for an acquisition, its time depends on a request or release that is not among the facts
	Anyway  bool // for Overlaps, the same clients also overlap without the fault
}

// A Forecast describes the rest of a run after a fault.
type Forecast struct {
	// OverlapCause is a sentence that says that an overlap among the facts is not the effect of the move, or "".
	OverlapCause string

	Trace *trace.Trace
	Facts []Fact // in event order

	Failed []trace.Node // clients that fail after the fault

	// In a run without locks, such as a barrier, the forecast is which jobs finish and which remain blocked.
	UsesLock bool
	Finished []trace.Node // clients that finish after the fault

	// Unchanged is set if the run without the fault has the same facts and the same acquisitions at the same times, and
	// ends in the same way.
	Unchanged bool

	// IsDriven is set if no script continues after the move, so that the run ends when it is idle.
	IsDriven bool

	acquisitions []acquisition
	final        findings.FinalStates
}

// maxLaterFaults limits the number of LaterFault facts in a forecast.
const maxLaterFaults = 3

// Of returns the forecast for the fault that is event number at of t. Unless it is nil, original is the run without the
// fault, which must have the same first at events.
func Of(t *trace.Trace, at int, original *trace.Trace, usesLock bool) *Forecast {
	c := t.Cursor()
	c.Seek(at)
	start := scan{UsesLock: usesLock, fault: c.At(at)}
	start.subject = start.fault.Node
	if holders := c.State().Holders(); t.Nodes[start.subject].Role != trace.Process {
		start.subject = append(holders, trace.NoNode)[0]
	}
	branch := start.run(t, at+1)
	if original != nil {
		base := start.run(original, at)
		branch.Unchanged = branch.equal(&base.Forecast)
		for i, f := range branch.Facts {
			branch.Facts[i].Anyway = f.Kind == Overlaps && slices.ContainsFunc(base.Facts, func(other Fact) bool {
				return other.Kind == Overlaps && other.Node == f.Node && slices.Equal(other.Holders, f.Holders)
			})
		}
	}
	return &branch.Forecast
}

func (o *Forecast) equal(other *Forecast) bool {
	groups := func(o *Forecast) [][]trace.Node {
		return [][]trace.Node{o.final.In(trace.Acquiring), o.final.In(trace.Releasing), o.blocked(),
			o.running(), o.stale(), o.Failed, slices.Sorted(slices.Values(o.Finished))}
	}
	return slices.Equal(o.acquisitions, other.acquisitions) && slices.EqualFunc(o.Facts, other.Facts, sameFact) &&
		slices.EqualFunc(groups(o), groups(other), slices.Equal)
}

func (o *Forecast) blocked() []trace.Node {
	return o.final.Where(func(c findings.FinalState) bool { return c.IsWatching && !c.Requests })
}

// running includes the clients that wait only for a timer, because they need no other client to continue.
func (o *Forecast) running() []trace.Node {
	return o.final.Where(func(c findings.FinalState) bool { return c.Phase == trace.Running && !c.IsWatching })
}

func (o *Forecast) stale() []trace.Node { return o.final.Where(findings.FinalState.IsStale) }

func sameFact(a, b Fact) bool { return a.Kind == b.Kind && a.Node == b.Node && a.After == b.After }

// A scan collects the forecast for a fault in one pass over the events.
type scan struct {
	Forecast
	fault    trace.Event
	subject  trace.Node
	released trace.Time            // when a client last called release
	watched  map[trace.Node]string // what each client was waiting for before the move of a driven run
}

type acquisition struct {
	node trace.Node
	at   trace.Time
}

// run returns a copy of s that has scanned the events of t, starting at the given one.
func (s scan) run(t *trace.Trace, from int) *scan {
	s.Trace = t
	c := t.Cursor()
	c.Seek(from)
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		s.addEvent(e, c)
		for _, change := range e.Changes {
			s.addChange(e, change)
		}
	}
	// Only the end is judged. A preview blames nobody, so it needs no promises.
	s.final = findings.Of(findings.Run{Trace: t, From: t.Len()}).FinalStates(t)
	return &s
}

// count returns the number of facts of a kind.
func (o *Forecast) count(kind Kind) (n int) {
	for i := range o.Facts {
		if o.Facts[i].Kind == kind {
			n++
		}
	}
	return n
}

// add records a fact about event e, unless there are enough of its kind.
func (s *scan) add(e *trace.Event, f Fact) {
	if n := s.count(f.Kind); n == 0 || f.Kind == LaterFault && n < maxLaterFaults {
		f.Event, f.After = e.N, e.At.Sub(s.fault.At)
		s.Facts = append(s.Facts, f)
	}
}

func (s *scan) addEvent(e *trace.Event, c *trace.Cursor) {
	switch {
	case e.Kind == trace.Fault:
		s.add(e, Fact{Kind: LaterFault, Node: e.Node, Fault: s.Trace.FaultOf(e)})
	case fact.IsRejectedWrite(e):
		s.add(e, Fact{Kind: WriteRejected, Node: e.Peer})
	case findings.IsLateWrite(c, e):
		s.add(e, Fact{Kind: WritesLate, Node: e.Peer})
	case e.Kind == trace.Wait:
		s.addWatch(e, c)
	case s.subject == trace.NoNode:
	case e.Kind == trace.Expired && e.Peer == s.subject && e.Key == "":
		s.add(e, Fact{Kind: expiryKind(c, e), Node: s.subject})
	case e.Kind == trace.Expired && e.Peer == s.subject:
		s.addLeaseExpiry(e)
	case e.Kind != trace.Lost:
	case s.fault.Fault == fault.DropRequest && e.Msg.Class == trace.Request && e.Peer == s.subject:
		s.add(e, Fact{Kind: RequestLost, Node: s.subject, Op: e.Msg.Op})
	case s.fault.Fault == fault.DropReply && e.Msg.Class == trace.Reply && e.Node == s.subject:
		s.add(e, Fact{Kind: ReplyLost, Node: s.subject, Op: e.Msg.Op})
	}
}

// expiryKind returns the kind of fact for the expiry of a session in e, which is the last event before the cursor.
func expiryKind(c *trace.Cursor, e *trace.Event) Kind {
	if _, former := fact.ExpiredSession(c.Trace(), c.State(), e); former {
		return FormerSessionExpires
	}
	return SessionExpires
}

// addLeaseExpiry records the expiry of a key or row. Servers on which it expires at the same displayed time share a
// fact.
func (s *scan) addLeaseExpiry(e *trace.Event) {
	s.add(e, Fact{Kind: LeaseExpires, Node: s.subject, Name: e.Key})
	f := &s.Facts[slices.IndexFunc(s.Facts, func(f Fact) bool { return f.Kind == LeaseExpires })]
	if formatDelay(f.After) == formatDelay(e.At.Sub(s.fault.At)) && !slices.Contains(f.Servers, e.Node) {
		f.Servers = append(f.Servers, e.Node)
	}
}

// addDeletion records the deletion of a znode. The znodes that one event deletes share a fact.
func (s *scan) addDeletion(e *trace.Event, path string) {
	s.add(e, Fact{Kind: ZnodeDeleted, Node: s.subject})
	if f := &s.Facts[len(s.Facts)-1]; f.Kind == ZnodeDeleted && f.Event == e.N && !slices.Contains(f.Znodes, path) {
		f.Znodes = append(f.Znodes, path)
	}
}

func (s *scan) addChange(e *trace.Event, change trace.Change) {
	switch c := change.(type) {
	case *trace.ProcChange:
		if c.Node == s.subject && c.Old.ConnState != c.New.ConnState {
			s.addSessionUpdate(e, c)
		}
		if c.Old.Phase != c.New.Phase {
			s.addPhase(e, c)
		}
	case *trace.ZnodeChange:
		sessionEnded := s.fault.Fault == fault.Close || s.count(SessionExpires)+s.count(FormerSessionExpires) > 0
		replicated := e.Kind == trace.Recv && e.Msg.Class == trace.Peer // the leader deleted the znode earlier
		if sessionEnded && !replicated && c.New.Mode == trace.NoZnode && c.Old.Owner != 0 && c.Old.Creator == s.subject {
			s.addDeletion(e, c.Key.Path)
		}
	case *trace.ServerRoleChange:
		if c.New.Kind == trace.Leading && c.Old.Kind != trace.Leading {
			s.add(e, Fact{Kind: Leads, Node: c.Server})
		} else if c.New.Kind == trace.Master && c.Old.Kind == trace.Replica {
			s.add(e, Fact{Kind: Promoted, Node: c.Server})
		}
	}
}

func (s *scan) addSessionUpdate(e *trace.Event, c *trace.ProcChange) {
	switch {
	case c.New.ConnState == trace.Disconnected:
		s.add(e, Fact{Kind: Disconnects, Node: c.Node})
	case c.New.ConnState == trace.Connected && c.Old.ConnState == trace.Disconnected:
		s.add(e, Fact{Kind: Reconnects, Node: c.Node})
	case c.New.ConnState == trace.SessionExpired:
		s.add(e, Fact{Kind: LearnsOfExpiry, Node: c.Node})
	}
}

func (s *scan) addPhase(e *trace.Event, c *trace.ProcChange) {
	f := Fact{Node: c.Node, Name: c.New.LatestHold.Lock}
	if c.New.Phase == trace.Releasing {
		s.released = e.At
	}
	switch {
	case c.Acquires():
		s.acquisitions = append(s.acquisitions, acquisition{c.Node, e.At})
		f.Kind = Acquires
		told := s.fault.At
		if len(s.Facts) > 0 {
			told = told.Add(s.Facts[len(s.Facts)-1].After)
		}
		f.Untimed = max(s.released, c.Old.Since) > told && !s.IsDriven
		if c.Old.Holds.Contains(f.Name) {
			f.Kind = Reenters
		}
		violations := s.Trace.Summary().Violations
		if i := slices.IndexFunc(violations, func(v trace.Violation) bool { return v.Event == e.N }); i >= 0 {
			f.Kind = Overlaps
			f.Holders = slices.DeleteFunc(slices.Clone(violations[i].Holders), func(n trace.Node) bool { return n == c.Node })
		}
		if s.count(Overlaps) == 0 { // later acquisitions add nothing to an overlap
			s.add(e, f)
		}
	case c.New.Phase == trace.Releasing && c.Node == s.subject:
		f.Kind = Releases
		s.add(e, f)
	case c.New.Phase == trace.Failed:
		s.Failed = append(s.Failed, c.Node)
		if c.Node != s.subject || s.count(LearnsOfExpiry) == 0 {
			s.add(e, Fact{Kind: Fails, Node: c.Node, Reason: e.Text})
		}
	case c.New.Phase == trace.Done && !s.UsesLock:
		s.Finished = append(s.Finished, c.Node)
	case c.Old.Phase == trace.Releasing && c.Node == s.subject && s.lostSince(c.Old.Since) && c.Old.Health == trace.Alive && e.Text == "":
		f.Kind = FinishesRelease
		s.add(e, f)
	}
}

// lostSince reports whether the fault has dropped a request or reply at or after time t.
func (s *scan) lostSince(t trace.Time) bool {
	return slices.ContainsFunc(s.Facts, func(f Fact) bool {
		return (f.Kind == RequestLost || f.Kind == ReplyLost) && s.fault.At.Add(f.After) >= t
	})
}
