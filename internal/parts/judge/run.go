package judge

import (
	"slices"
	"time"

	"lockstep/internal/fact"
	"lockstep/internal/lockznode"
	"lockstep/trace"
)

// A run holds the events of a trace on which an outcome can rest.
type run struct {
	*lockznode.History
	trace  *trace.Trace
	cursor *trace.Cursor

	acquisitions []acquisition
	accesses     []access
	expiries     []expiry
	jobErrors    []jobError
	faults       []trace.Event
	losses       []trace.Event // of requests and replies
	deletes      []trace.Event // the requests that can delete a znode, as they are sent
}

// An acquisition is a successful attempt, with the state of every process just after it.
type acquisition struct {
	*lockznode.Attempt
	procs []trace.Proc
}

// An access is a read or write that the account has answered.
type access struct {
	event    int // the answer
	client   trace.Node
	isWrite  bool
	rejected bool
	hasToken bool
	token    int64
}

// An expiry is the end of a session or a lease.
type expiry struct {
	event    int
	at       trace.Time
	client   trace.Node
	session  int64 // 0 for a lease
	inferred bool
}

// A jobError is an error that ended a client's job.
type jobError struct {
	event  int
	client trace.Node
	during trace.ProcPhase
	text   string
}

func readRun(t *trace.Trace) *run {
	r := &run{History: lockznode.Read(t), trace: t, cursor: t.Cursor()}
	ending := map[int]*lockznode.Attempt{}
	for _, a := range r.Attempts {
		ending[a.End] = a
	}
	asked := map[trace.Node]trace.Msg{} // each client's latest request to the account
	for e, ok := r.cursor.Next(); ok; e, ok = r.cursor.Next() {
		if a := ending[e.N]; a != nil && a.Acquired {
			r.acquisitions = append(r.acquisitions, acquisition{a, slices.Clone(r.cursor.State().Procs)})
		}
		r.readChanges(e)
		switch m := &e.Msg; {
		case e.Kind == trace.Fault:
			r.faults = append(r.faults, *e)
		case e.Kind == trace.Expired && e.Key != "":
			r.expiries = append(r.expiries, expiry{event: e.N, at: e.At, client: e.Peer, inferred: e.Inferred})
		case e.Kind == trace.Lost && m.Class.IsLockTraffic():
			r.losses = append(r.losses, *e)
		case e.Kind != trace.Send:
		case m.Class == trace.Access:
			asked[e.Node] = *m
		case m.Class == trace.Accessed:
			request := asked[e.Peer]
			r.accesses = append(r.accesses, access{event: e.N, client: e.Peer, isWrite: m.Op == trace.Set,
				rejected: fact.IsRejectedAccess(e), hasToken: request.HasToken(), token: request.Number})
		case m.Class == trace.Request && (m.Op == trace.Delete || m.Op == trace.Multi):
			r.deletes = append(r.deletes, *e)
		}
	}
	return r
}

func (r *run) readChanges(e *trace.Event) {
	for _, change := range e.Changes {
		switch c := change.(type) {
		case *trace.SessionChange:
			if c.New.State == trace.SessionTimeout && c.Old.State != trace.SessionTimeout {
				r.expiries = append(r.expiries, expiry{event: e.N, at: e.At, client: c.New.Client, session: c.ID, inferred: e.Inferred})
			}
		case *trace.ProcChange:
			if c.New.Phase == trace.Failed && c.Old.Phase != trace.Failed {
				r.jobErrors = append(r.jobErrors, jobError{event: e.N, client: c.Node, during: c.Old.Phase, text: e.Text})
			}
		}
	}
}

// stateAfter returns the state once an event has occurred. It is valid until the next call.
func (r *run) stateAfter(event int) *trace.State {
	r.cursor.Seek(event + 1)
	return r.cursor.State()
}

// latestAcquisition returns the last acquisition up to an event by a client that matches, or nil.
func (r *run) latestAcquisition(event int, matches func(trace.Node) bool) *lockznode.Attempt {
	for _, a := range slices.Backward(r.acquisitions) {
		if a.End <= event && matches(a.Client) {
			return a.Attempt
		}
	}
	return nil
}

func anyClient(trace.Node) bool { return true }

// acquisitionOf returns a client's last acquisition up to an event, or nil.
func (r *run) acquisitionOf(client trace.Node, event int) *lockznode.Attempt {
	return r.latestAcquisition(event, func(n trace.Node) bool { return n == client })
}

// nextAcquisition returns the first acquisition after an event, or nil.
func (r *run) nextAcquisition(event int) *lockznode.Attempt {
	for _, a := range r.acquisitions {
		if a.End > event {
			return a.Attempt
		}
	}
	return nil
}

// inferenceLag is how much later than its first effect a trace of real servers may record an expiry. They report none, so it
// is inferred from what several connections observe.
const inferenceLag = 500 * time.Millisecond

// hasExpired reports whether the session or lease under which a client took the lock had expired by an event. The expiry of
// an earlier or later one says nothing about this acquisition.
func (r *run) hasExpired(a *lockznode.Attempt, event int) bool {
	latest := r.cursor.At(event).At.Add(inferenceLag)
	return slices.ContainsFunc(r.expiries, func(x expiry) bool {
		isItsSession := x.session != 0 && x.session == a.Session
		isItsLease := x.session == 0 && x.client == a.Client && x.event > a.Start
		isInTime := x.event <= event || x.inferred && x.at <= latest
		return isInTime && (isItsSession || isItsLease)
	})
}

// deleteOf returns the latest request in the events [from, to] that can have deleted a znode, or nil.
func (r *run) deleteOf(z *lockznode.Znode, from, to int) *trace.Event {
	for i, e := range slices.Backward(r.deletes) {
		namesZnode := e.Msg.Path == z.Path || e.Msg.Op == trace.Multi
		if from <= e.N && e.N <= to && namesZnode {
			return &r.deletes[i]
		}
	}
	return nil
}
