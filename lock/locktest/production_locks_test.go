package locktest_test

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/lock"
	"lockstep/zk"
)

// This file has the locks of production_test.go. Each is correct, apart from the mistake that its comment names.

var openACL = gozk.WorldACL(gozk.PermAll)

// A patientQueue is a queue lock that starts its call again after each error that mayRetry accepts.
type patientQueue struct {
	conn     *gozk.Conn
	path, id string
	mayRetry func(err error, attempt int) bool
}

func isTemporary(err error, _ int) bool {
	return err == gozk.ErrConnectionClosed || err == gozk.ErrNoServer || err == gozk.ErrSessionExpired
}

func newPatientQueue(conn *gozk.Conn, path string) *patientQueue {
	return &patientQueue{conn: conn, path: path, mayRetry: isTemporary}
}

// queueThatRetries returns a constructor of queues whose mistake is to give up unless mayRetry accepts an error.
func queueThatRetries(mayRetry func(err error, attempt int) bool) func(*gozk.Conn, string) *patientQueue {
	return func(conn *gozk.Conn, path string) *patientQueue {
		return &patientQueue{conn: conn, path: path, mayRetry: mayRetry}
	}
}

func (q *patientQueue) retry(call func() error) error {
	for attempt := 1; ; attempt++ {
		if err := call(); err == nil || !q.mayRetry(err, attempt) {
			return err
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// list returns the queue and the client's place in it, or -1.
func (q *patientQueue) list() (names []string, place int, err error) {
	names, _, err = q.conn.Children(q.path)
	slices.SortFunc(names, func(a, b string) int { return cmp.Compare(zk.SequenceNumber(a), zk.SequenceNumber(b)) })
	return names, slices.IndexFunc(names, func(name string) bool { return strings.HasPrefix(name, q.id) }), err
}

func (q *patientQueue) Lock(ctx context.Context) error {
	q.id = rand.Text()
	return q.lockWithID(ctx)
}

// lockWithID acquires the lock with the znode whose name begins with q.id, which it creates if there is none.
func (q *patientQueue) lockWithID(ctx context.Context) error {
	if err := q.retry(func() error { return q.awaitTurn(ctx) }); err != nil {
		return errors.Join(err, q.Unlock())
	}
	return nil
}

func (q *patientQueue) awaitTurn(ctx context.Context) error {
	for {
		names, place, err := q.list()
		switch {
		case err != nil, place == 0:
			return err
		case place < 0:
			_, err = q.conn.Create(q.path+"/"+q.id+"-", nil, gozk.FlagEphemeral|gozk.FlagSequence, openACL)
		default:
			err = q.awaitDeletion(ctx, names[place-1])
		}
		if err != nil {
			return err
		}
	}
}

func (q *patientQueue) awaitDeletion(ctx context.Context, name string) error {
	_, _, changed, err := q.conn.GetW(q.path + "/" + name)
	if err != nil {
		return ignoreMissing(err)
	}
	select {
	case <-changed:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (q *patientQueue) Unlock() error {
	return q.retry(func() error {
		names, place, err := q.list()
		if err == nil && place >= 0 {
			err = q.conn.Delete(q.path+"/"+names[place], -1)
		}
		return ignoreMissing(err)
	})
}

func ignoreMissing(err error) error {
	if err == gozk.ErrNoNode {
		return nil
	}
	return err
}

// A customQueue is a patientQueue with another method Lock.
type customQueue struct {
	*patientQueue
	lock func(context.Context, *patientQueue) error
}

func (q customQueue) Lock(ctx context.Context) error { return q.lock(ctx, q.patientQueue) }

func queueThatLocks(lock func(context.Context, *patientQueue) error) func(*gozk.Conn, string) customQueue {
	return func(conn *gozk.Conn, path string) customQueue { return customQueue{newPatientQueue(conn, path), lock} }
}

// lockAndTidy has the mistake of releasing the lock at an expiry that may concern an earlier session.
func lockAndTidy(ctx context.Context, q *patientQueue) error {
	var lost <-chan gozk.Event
	err := q.retry(func() (err error) {
		_, _, lost, err = q.conn.ExistsW(q.path + "-stop")
		return err
	})
	if err = cmp.Or(err, q.Lock(ctx)); err != nil {
		return err
	}
	held := *q
	go func() {
		if e := <-lost; e.Err == gozk.ErrSessionExpired {
			time.Sleep(time.Millisecond)
			held.Unlock()
		}
	}()
	return nil
}

// A watchfulQueue is a patientQueue that has Holds.
type watchfulQueue struct {
	*patientQueue
	isHeld atomic.Bool
}

func (q *watchfulQueue) Lock(ctx context.Context) error {
	err := q.patientQueue.Lock(ctx)
	q.isHeld.Store(err == nil)
	return err
}

func (q *watchfulQueue) Holds() bool { return q.isHeld.Load() }
func (q *watchfulQueue) Close()      { q.conn.Close() }

// stepsDownAt returns a constructor of locks that step down some time after their connection has entered a state.
func stepsDownAt(state gozk.State, after time.Duration) func([]string, gozk.Dialer, string) (*watchfulQueue, error) {
	return func(addrs []string, dial gozk.Dialer, path string) (*watchfulQueue, error) {
		conn, events, err := gozk.Connect(addrs, 6*time.Second, gozk.WithDialer(dial), gozk.WithLogger(quiet{}))
		if err != nil {
			return nil, err
		}
		q := &watchfulQueue{patientQueue: newPatientQueue(conn, path)}
		go func() {
			for e := range events {
				if e.State == state {
					time.Sleep(after)
					q.isHeld.Store(false)
				}
			}
		}()
		return q, nil
	}
}

// An inquiringQueue is a patientQueue whose Holds asks the server, and waits for as long as that takes.
type inquiringQueue struct{ *patientQueue }

func newInquiringQueue(conn *gozk.Conn, path string) inquiringQueue {
	return inquiringQueue{newPatientQueue(conn, path)}
}

func (q inquiringQueue) Holds() bool {
	place := -1
	err := q.retry(func() (err error) {
		_, place, err = q.list()
		return err
	})
	return err == nil && place == 0
}

// A blindPoller is a lock in one znode. Its mistake is to repeat its delete without looking at the owner again.
type blindPoller struct {
	conn           *gozk.Conn
	node           string
	poll, retryGap time.Duration
}

func pollerThatPauses(poll, retryGap time.Duration) func(*gozk.Conn, string) blindPoller {
	return func(conn *gozk.Conn, path string) blindPoller {
		return blindPoller{conn, path + "/holder", poll, retryGap}
	}
}

func (p blindPoller) isOwner() bool {
	for {
		if exists, stat, err := p.conn.Exists(p.node); !isTemporary(err, 0) {
			return exists && stat.EphemeralOwner == p.conn.SessionID()
		}
	}
}

func (p blindPoller) Lock(context.Context) error {
	for {
		_, err := p.conn.Create(p.node, nil, gozk.FlagEphemeral, openACL)
		if err != gozk.ErrNodeExists && !isTemporary(err, 0) {
			return err
		}
		if p.isOwner() {
			return nil
		}
		time.Sleep(p.poll)
	}
}

func (p blindPoller) Unlock() error {
	if !p.isOwner() {
		return nil
	}
	for {
		if err := p.conn.Delete(p.node, -1); !isTemporary(err, 0) {
			return ignoreMissing(err)
		}
		time.Sleep(p.retryGap)
	}
}

// A trustingPoller is a blindPoller whose mistake is to trust the session ID that it has seen before a partition.
type trustingPoller struct {
	blindPoller
	session int64
}

func newTrustingPoller(conn *gozk.Conn, path string) *trustingPoller {
	return &trustingPoller{blindPoller: pollerThatPauses(time.Second, 0)(conn, path)}
}

func (p *trustingPoller) Lock(ctx context.Context) error {
	err := p.blindPoller.Lock(ctx)
	p.session = p.conn.SessionID()
	return err
}

func (p *trustingPoller) Unlock() error {
	if p.conn.SessionID() != p.session {
		return nil
	}
	for {
		if err := p.conn.Delete(p.node, -1); !isTemporary(err, 0) {
			return ignoreMissing(err)
		}
	}
}

// A believingQueue is a Queue whose Holds depends on the state of its client.
type believingQueue struct {
	*Queue
	holdsIn func(zk.State) bool
}

func (q believingQueue) Holds() bool { return q.holdsIn(q.client.State()) }

func queueThatHolds(holdsIn func(zk.State) bool) func(lock.Env, zk.Client, string) believingQueue {
	return func(env lock.Env, client zk.Client, path string) believingQueue {
		return believingQueue{NewQueue(env, client, path), holdsIn}
	}
}
