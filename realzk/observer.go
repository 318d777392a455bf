package realzk

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"lockstep/internal/realio/netfault"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/trace"
	"lockstep/zk"
)

// An observer watches the lock directories and any others that contain ephemeral znodes. It is needed because the
// servers delete the znodes of an expired session without any request that the tap could see. It uses a separate
// session, whose requests are not counted.
type observer struct {
	world  *World
	signal chan struct{} // signals that a directory needs to be listed

	// w.rt.Mu guards the fields below.
	dirs      map[string]*directory
	listCond  *sync.Cond // signaled after each listing
	dialErr   error      // last dial error; nil while a server is reachable
	changedAt trace.Time // when reachability last changed

	connEnded <-chan struct{} // closed when the most recent connection ends
}

// directory counts the requested and completed listings of an observed directory. It is stale while a listing is
// outstanding.
type directory struct{ requested, completed int }

func newObserver(w *World) *observer {
	return &observer{world: w, signal: make(chan struct{}, 1),
		dirs: map[string]*directory{}, listCond: sync.NewCond(&w.rt.Mu)}
}

// seesDeletion reports whether the observer watches the parent of a znode. An ACL may prevent that.
func (o *observer) seesDeletion(path string) bool { return o.dirs[zk.Parent(path)] != nil }

// watch starts observing a directory.
func (o *observer) watch(dir string) {
	if o.dirs[dir] == nil {
		o.dirs[dir] = &directory{}
		o.refresh(dir)
	}
}

// refresh requests a new listing of a directory. It does nothing if the directory is not observed.
func (o *observer) refresh(dir string) {
	d := o.dirs[dir]
	if d == nil {
		return
	}
	d.requested++
	select {
	case o.signal <- struct{}{}:
	default:
	}
}

func (o *observer) refreshAll() {
	for dir := range o.dirs {
		o.refresh(dir)
	}
}

// listTimeout limits how long a message waits for the observer to list the directories that may explain it.
const listTimeout = 250 * time.Millisecond

// awaitListing requests new listings of directories, and waits briefly for them. It releases the mutex meanwhile.
func (o *observer) awaitListing(dirs ...string) {
	for _, dir := range dirs {
		o.refresh(dir)
	}
	deadline := time.Now().Add(listTimeout)
	for slices.ContainsFunc(dirs, o.isStale) && time.Now().Before(deadline) && !o.world.rt.Closing {
		netfault.Wait(o.listCond, deadline)
	}
}

func (o *observer) isStale(dir string) bool {
	d := o.dirs[dir]
	return d != nil && d.completed < d.requested
}

func (o *observer) anyStale() bool {
	for dir := range o.dirs {
		if o.isStale(dir) {
			return true
		}
	}
	return false
}

// handleEvent is the watch callback of the observer's session.
func (o *observer) handleEvent(e zk.Event) {
	o.world.rt.Mu.Lock()
	defer o.world.rt.Mu.Unlock()
	o.refresh(o.world.chroot.Strip(e.Path))
}

// nextStale returns a directory to list, and the number of listings requested for it so far.
func (o *observer) nextStale() (dir string, requested int, ok bool) {
	o.world.rt.Mu.Lock()
	defer o.world.rt.Mu.Unlock()
	for _, dir := range slices.Sorted(maps.Keys(o.dirs)) {
		if o.isStale(dir) {
			return dir, o.dirs[dir].requested, true
		}
	}
	return "", 0, false
}

const reconnectDelay = 250 * time.Millisecond

// run observes directories until the world is closed. It starts with the session that prepared the run, and opens a new
// one whenever the connection breaks.
func (o *observer) run(sess *zkclient.Session) {
	ctx := o.world.rt.Ctx
	for {
		o.world.rt.Mu.Lock()
		o.connEnded = sess.Ended
		o.world.rt.Mu.Unlock()
		o.serve(ctx, sess)
		if ctx.Err() != nil {
			sess.Close()
			return
		}
		sess.Disconnect()
		for sess = nil; sess == nil; {
			select {
			case <-ctx.Done():
				return
			case <-time.After(reconnectDelay):
				var err error
				sess, err = o.world.cluster().dialAny(ctx, "continuing the run", o.handleEvent)
				o.setDialResult(err)
			}
		}
		o.world.rt.Mu.Lock()
		o.world.timeoutsRestarted = time.Now()
		o.world.leader.refresh()
		o.world.leader.await() // the first listing may reveal an expiry
		o.refreshAll()
		o.world.rt.Mu.Unlock()
	}
}

// setDialResult records the result of an attempt to connect.
func (o *observer) setDialResult(err error) {
	o.world.rt.Mu.Lock()
	defer o.world.rt.Mu.Unlock()
	if (err == nil) != (o.dialErr == nil) {
		o.changedAt = o.world.rt.Now()
	}
	o.dialErr = err
}

// serve lists stale directories until the connection breaks or the world is closed.
func (o *observer) serve(ctx context.Context, sess *zkclient.Session) {
	for {
		dir, requested, ok := o.nextStale()
		if !ok {
			select {
			case <-o.signal:
				continue
			case <-sess.Ended:
				return
			case <-ctx.Done():
				return
			}
		}
		if ctx.Err() != nil || o.catchUp(sess) != nil {
			return
		}
		hdr, reply, err := sess.Do(&wire.GetChildrenRequest{Path: o.world.chroot.Resolve(dir), Watch: true, WantStat: true})
		o.world.rt.Mu.Lock()
		switch {
		case errors.Is(err, zk.ErrNoNode), errors.Is(err, zk.ErrNoAuth):
			delete(o.dirs, dir)
		case err != nil:
			o.world.rt.Mu.Unlock()
			return
		default:
			list := reply.(*wire.ChildrenReply)
			d := o.dirs[dir]
			d.completed, requested = requested, d.requested
			o.world.tree.Compare(dir, list.Children, list.Stat.Pzxid, hdr.Zxid, func(path string) { o.world.explainDeletion(path) })
			d.requested = requested // ignore the refreshes that this listing itself triggered
		}
		if !o.anyStale() {
			o.world.forgetLostWrites()
		}
		o.listCond.Broadcast()
		o.world.rt.Notify()
		o.world.rt.Mu.Unlock()
	}
}

// catchUp makes the observer's server apply the lost writes that the leader has accepted, so that the next listing shows
// their outcome.
func (o *observer) catchUp(sess *zkclient.Session) error {
	o.world.rt.Mu.Lock()
	hasLostWrites := len(o.world.lostWrites) > 0
	o.world.rt.Mu.Unlock()
	if !hasLostWrites {
		return nil
	}
	_, _, err := sess.Do(&wire.SyncRequest{Path: o.world.chroot.Resolve("/")})
	return err
}
