package follow

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"lockstep/fakezk"
	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/backend/replayable"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkchroot"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/realzk"
	"lockstep/scenarios"
	"lockstep/sim"
	"lockstep/trace"
)

const (
	// patience limits the wait for a reply. It is long, because a busy machine is no reason to fail.
	patience = 30 * time.Second
	// grace is the time for which the connections outlast an interrupt. A request that is cut short could create a znode after
	// the cleanup.
	grace = 2 * time.Second
	// versionTimeout limits the question for the server's version, which a server may ignore.
	versionTimeout = 10 * time.Second
	// cleanupTimeout limits the removal of a run's znodes, even if the run was interrupted.
	cleanupTimeout = 5 * time.Second
)

// Config says where a run takes place.
type Config struct {
	Servers []string
	Dialer  *zkclient.Dialer // may be nil
	Znode   string           // the run's chroot, from realzk.NewZnode
	// Existing is false for temporary servers, which have no connection limit and need no removal of znodes.
	Existing bool
}

// A ServerError reports that the real server failed during a run. It is no verdict about the run.
type ServerError struct {
	Addr string
	Err  error
}

func (e *ServerError) Error() string {
	return fmt.Sprintf("%s failed during the run: %v", e.Addr, e.Err)
}
func (e *ServerError) Unwrap() error { return e.Err }

// A Run is one run on a real ZooKeeper. Call Prepare, pass the Run to [scenarios.Recording.Confirm], and call Close in any case.
type Run struct {
	cfg       Config
	root      zkchroot.Root
	dialer    *zkclient.Dialer
	simulated *scenarios.Recording

	ctx         context.Context
	connections context.Context // ends the grace period after ctx, or in Close
	disconnect  func()

	admin         *zkclient.Session // prepares and inspects the tree
	addr, server  string            // the address and the version of the server in use
	mayHaveZnodes bool
	digests       [][]byte // credentials that clients have added, which the cleanup may need

	world    *sim.World
	sessions map[int64]*session // by simulated ID
	zxids    zxidMap
	comparer *eventComparer
	boundary int // number of events before the current step

	difference *realverdict.Difference
	err        error
}

// New returns a run that will follow a simulated one. It contacts no server.
func New(ctx context.Context, cfg Config, simulated *scenarios.Recording) *Run {
	connections, disconnect := context.WithCancel(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() { time.AfterFunc(grace, disconnect) })
	return &Run{
		cfg: cfg, root: zkchroot.Root(cfg.Znode), dialer: cfg.Dialer.WithPatience(patience), simulated: simulated,
		ctx: ctx, connections: connections, disconnect: func() { stop(); disconnect() },
		sessions: map[int64]*session{}, comparer: newEventComparer(simulated.Trace),
	}
}

// Prepare connects to a server and creates the run's znodes.
func (r *Run) Prepare() error {
	err := r.chooseServer()
	if err != nil {
		return err
	}
	if r.admin, err = r.dial(wire.ConnectRequest{}, nil); err != nil {
		return &realzk.UnusableError{Doing: "connecting", Tried: []realzk.Attempt{{Addr: r.addr, Err: err}}}
	}
	r.mayHaveZnodes, err = r.root.Create(r.admin, replayable.InitialTree(r.simulated))
	if failure, ok := errors.AsType[*zkchroot.CreateError](err); ok {
		return &realzk.UnusableError{Doing: "creating " + failure.Path, Tried: []realzk.Attempt{{Addr: r.addr, Err: r.dialer.ExplainCreate(failure.Path, failure.Err)}}}
	}
	hdr, _, err := r.admin.Do(&wire.ExistsRequest{Path: string(r.root)})
	r.zxids.realSetup = hdr.Zxid
	r.server = r.askVersion()
	return err
}

// chooseServer selects the first server that accepts requests, or explains why none does.
func (r *Run) chooseServer() error {
	unusable := &realzk.UnusableError{Doing: "connecting"}
	for _, addr := range r.cfg.Servers {
		reader, err := realzk.Cluster{Servers: []string{addr}, Dialer: r.cfg.Dialer}.NewReader(r.ctx)
		if err == nil {
			reader.Close()
			r.addr = realzk.WithPort(addr)
			return nil
		}
		failure, ok := errors.AsType[*realzk.UnusableError](err)
		if !ok {
			return err
		}
		unusable.Tried = append(unusable.Tried, failure.Tried...)
	}
	return unusable
}

// askVersion returns the server's name with its version, or without if the server does not tell it.
func (r *Run) askVersion() string {
	ctx, cancel := context.WithTimeout(r.ctx, versionTimeout)
	defer cancel()
	return cmp.Or(r.dialer.ServerVersion(ctx, r.addr), "ZooKeeper")
}

// Attach makes the run the mirror of a world's servers.
func (r *Run) Attach(w *sim.World) {
	r.world = w
	for n := range w.Trace().Nodes {
		if server, ok := w.Node(trace.Node(n)).(interface{ SetMirror(fakezk.MirrorServer) }); ok {
			server.SetMirror(r)
		}
	}
}

// Proceed reports whether the run may take another step.
func (r *Run) Proceed() bool {
	if r.isOver() {
		return false
	}
	r.boundary = r.world.Trace().Len()
	return r.comparer.matchesSoFar(r.world.Trace())
}

// isOver reports whether the server must get no more requests.
func (r *Run) isOver() bool { return r.difference != nil || r.err != nil || r.ctx.Err() != nil }

// fail ends the run with an error of the connection, if err is not nil, and reports whether it did.
func (r *Run) fail(err error) bool {
	if err == nil {
		return false
	}
	if !errors.As(err, new(*zkclient.LimitError)) { // a server that enforces a limit has not failed
		err = &ServerError{r.addr, err}
	}
	r.err = cmp.Or(r.err, err)
	return true
}

// differ ends the run before its current step, whose simulated effects did not take place on the real server.
func (r *Run) differ(d realverdict.Difference) {
	if !r.isOver() {
		d.Event = r.boundary
		r.difference = &d
	}
}

// Conclude returns the real trace and its verdict. See [scenarios.Recording.Confirm].
func (r *Run) Conclude() (*trace.Trace, *realverdict.Comparison, error) {
	end := r.findEnd()
	if err := cmp.Or(r.ctx.Err(), r.err); err != nil {
		return nil, nil, err
	}
	t := r.realTrace(r.world.Trace(), end)
	v := tally(t)
	v.Server, v.Difference = r.server, r.difference
	if servers := len(r.simulated.Plan.Servers); servers > 1 {
		v.SimulatedServers = servers
	}
	v.SimulatedTimestamps = r.simulated.Plan.Recipe.Mentions(".ctime", ".mtime")
	return t, v, nil
}

// findEnd sets r.difference to the earliest difference, if there is one, and returns the number of events that are real.
func (r *Run) findEnd() (events int) {
	mirrored := r.world.Trace()
	if !r.isOver() {
		r.boundary = mirrored.Len()
	}
	events = r.boundary
	mismatch := r.comparer.firstDifference(mirrored, events, r.difference == nil)
	if mismatch != nil {
		events = min(mismatch.Event+1, events) // the event that differs is real
	}
	switch lostClose := findLostClose(mirrored, events); {
	case lostClose != nil:
		r.difference, events = lostClose, lostClose.Event
	case mismatch != nil:
		r.difference = mismatch
	default:
		r.compareState()
		r.blameSweep()
	}
	return events
}

// Close closes the run's sessions, and removes its znodes from an existing ensemble. Any error is a
// [*realzk.CleanupError].
func (r *Run) Close() error {
	giveUp := time.AfterFunc(grace, r.disconnect) // a session that stays open expires by itself
	for _, s := range r.sessions {
		if !s.ended {
			s.conn.Close()
		}
	}
	if r.admin != nil {
		r.admin.Close()
	}
	giveUp.Stop()
	r.disconnect()
	if !r.cfg.Existing || !r.mayHaveZnodes {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), cleanupTimeout)
	defer cancel()
	return realzk.Cluster{Servers: r.cfg.Servers, Dialer: r.cfg.Dialer.WithDigests(r.digests)}.Remove(ctx, r.cfg.Znode)
}

// findLostClose returns the first lost close among a number of events as a difference, or nil. The client library stays simulated,
// so a verdict must not vouch for what follows.
func findLostClose(t *trace.Trace, events int) *realverdict.Difference {
	point := history.FindLostClose(t, events)
	if point == nil {
		return nil
	}
	return &realverdict.Difference{Kind: realverdict.LostClose, Event: point.Event, Client: point.Client}
}

// tally returns a verdict with the counts of a real trace.
func tally(t *trace.Trace) *realverdict.Comparison {
	v := &realverdict.Comparison{}
	c := t.Cursor()
	for n := range t.Len() {
		switch e := c.At(n); {
		case e.Kind == trace.Send && e.Msg.Class == trace.Reply:
			v.Replies++
			v.ReadsRoot = v.ReadsRoot || readsRoot(&e.Msg)
		case e.Kind == trace.Send && e.Msg.Class == trace.Notice:
			v.Events++
		case e.Kind == trace.Send && e.Msg.Class == trace.Accessed:
			v.SimulatedAccount = true
		case e.Kind == trace.Expired:
			v.Expiries++
		case replayable.IsServerFault(t, &e):
			v.ServerFaults++
		}
	}
	return v
}
