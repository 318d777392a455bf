package realzk

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkchroot"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/trace"
	"lockstep/zk"
)

// Attempt records why one server could not be used.
type Attempt struct {
	Addr string
	Err  error
}

// UnusableError reports that no server could be reached, or that a step in setting up the run failed, such as creating
// its znodes.
type UnusableError struct {
	Doing string // the operation that failed
	Tried []Attempt
}

func (e *UnusableError) Error() string {
	tried := make([]string, len(e.Tried))
	for i, a := range e.Tried {
		tried[i] = fmt.Sprintf("%s: %v", a.Addr, a.Err)
	}
	return fmt.Sprintf("no usable ZooKeeper server: %s: %s", e.Doing, strings.Join(tried, "; ")+droppedHint(e.Tried))
}

func (e *UnusableError) Unwrap() []error {
	errs := make([]error, len(e.Tried))
	for i, a := range e.Tried {
		errs[i] = a.Err
	}
	return errs
}

// WithPort adds the default client port to an address that has no port.
func WithPort(addr string) string { return zkclient.WithPort(addr) }

// internalSessionTimeout is the timeout requested for sessions that do not belong to a client process.
const internalSessionTimeout = 10 * time.Second

// dialAny opens an internal session on the first server that accepts one.
func (c Cluster) dialAny(ctx context.Context, op string, events func(zk.Event)) (*zkclient.Session, error) {
	unusable := &UnusableError{Doing: op}
	for _, s := range c.Servers {
		addr := WithPort(s)
		r, err := c.Dialer.Dial(ctx, addr, wire.ConnectRequest{Timeout: int32(internalSessionTimeout.Milliseconds())}, events)
		if err == nil {
			return r, nil
		}
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		unusable.Tried = append(unusable.Tried, Attempt{addr, err})
	}
	return nil, unusable
}

// releaseTimeout limits the question for a server's version, which the server may ignore.
const releaseTimeout = 3 * time.Second

func (c Cluster) askRelease(ctx context.Context, addr string) zkclient.Release {
	ctx, cancel := context.WithTimeout(ctx, releaseTimeout)
	defer cancel()
	return zkclient.Release{Addr: addr, Version: c.Dialer.ServerVersion(ctx, addr)}
}

// detectTiming determines whether the servers form an ensemble, which session timeout they grant and, unless it is
// configured, their tickTime.
func (w *World) detectTiming(ctx context.Context, sess *zkclient.Session) error {
	w.ensemble = len(w.servers) > 1 || inEnsemble(sess)
	var err error
	if w.timeout, err = w.cluster().negotiateTimeout(ctx, sess.DialedAddr(), w.cfg.Timeout); err != nil || w.tick > 0 {
		return err
	}
	w.tick, err = w.cluster().detectTick(ctx, sess.DialedAddr())
	return err
}

// negotiateTimeout requests a session timeout and returns the one that the server grants.
func (c Cluster) negotiateTimeout(ctx context.Context, addr string, requested time.Duration) (time.Duration, error) {
	r, err := c.Dialer.Dial(ctx, addr, wire.ConnectRequest{Timeout: int32(requested.Milliseconds())}, nil)
	switch {
	case ctx.Err() != nil:
		return 0, ctx.Err()
	case err != nil:
		return 0, &UnusableError{"negotiating the session timeout", []Attempt{{addr, err}}}
	}
	r.Close()
	return r.Granted, nil
}

// detectTick returns a server's tickTime. It assumes the default minimum session timeout of two ticks.
func (c Cluster) detectTick(ctx context.Context, addr string) (time.Duration, error) {
	minTimeout, err := c.negotiateTimeout(ctx, addr, time.Millisecond)
	return max(minTimeout/2, time.Millisecond), err
}

// Timing returns the timing parameters of the ensemble. It leaves Timeout zero, because each session has its own. It
// also works if the servers require SASL. If no server is usable, the error is an [*UnusableError].
func (c Cluster) Timing(ctx context.Context) (zk.Timing, error) {
	sess, err := c.dialFirst(ctx, "connecting", nil)
	if err != nil {
		return zk.Timing{}, err
	}
	defer sess.Close()
	tick, err := c.detectTick(ctx, sess.DialedAddr())
	return zk.Timing{Tick: tick, Ensemble: len(c.Servers) > 1 || inEnsemble(sess), Slack: UsualSlack}, err
}

// createTree creates the run's root znode and its initial descendants, and records them in the first event of the
// trace.
func (w *World) createTree(sess *zkclient.Session) error {
	fail := func(path string, err error) error {
		return &UnusableError{"creating " + path, []Attempt{{sess.Addr(), w.cfg.Dialer.ExplainCreate(path, err)}}}
	}
	tree := zk.InitialTree(w.cfg.Locks, w.cfg.Tree)
	var err error
	w.mayHaveZnodes, err = w.chroot.Create(sess, tree)
	if failure, ok := errors.AsType[*zkchroot.CreateError](err); ok {
		return fail(failure.Path, failure.Err)
	}
	znodes := append([]zk.Znode{{Path: "/"}}, tree...)
	stats := make([]zk.Stat, len(znodes))
	for i, z := range znodes {
		_, reply, err := sess.Do(&wire.ExistsRequest{Path: w.chroot.Resolve(z.Path)})
		if err != nil {
			return fail(w.chroot.Resolve(z.Path), err)
		}
		stats[i] = reply.(*zk.StatReply).Stat
	}
	w.rt.Mu.Lock()
	defer w.rt.Mu.Unlock()
	w.rt.Epoch = time.Now()
	// The mark tells views that the state of the servers is inferred throughout; see traits.BoundsDeadlines.
	w.rt.Add(trace.Event{Kind: trace.Work, Node: w.servers[0].ID, Peer: trace.NoNode, Cause: -1, Inferred: true,
		Work: trace.WorkInfo{Kind: trace.SetUp}})
	for i, z := range znodes {
		w.tree.AddExisting(z.Path, &stats[i], trace.NoNode)
	}
	for lock := range w.cfg.Locks {
		w.observer.watch(lock)
	}
	return nil
}

// configNode is the znode in which ZooKeeper lists the members of an ensemble, one per line. It is empty on a
// standalone server.
const configNode = "/zookeeper/config"

// inEnsemble reports whether the server's published configuration shows that it belongs to an ensemble.
func inEnsemble(sess *zkclient.Session) bool {
	_, reply, err := sess.Do(&wire.GetDataRequest{Path: configNode})
	return err == nil && len(reply.(*wire.DataReply).Data) > 0
}
