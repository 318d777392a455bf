// This program has a queue lock and a single-znode lock. The first argument selects a variant, and the optional second
// one is a hard-coded address.
package main

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log"
	"math"
	"net"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/go-zookeeper/zk"
)

const dir = "/lock"

var (
	variant = os.Args[1]
	acl     = zk.WorldACL(zk.PermAll)
	first   atomic.Pointer[zk.Conn]
	static  atomic.Value // the latest znode of any client in this process
)

// withHolds adds the call "holds". Released adapters lack it, so holds.go is built only with the current one.
var withHolds = func(c client, _ *lock) client { return c }

type lock struct {
	conn          *zk.Conn
	mine, address string
	closed        atomic.Bool
	socket        atomic.Pointer[net.Conn]
}

func main() {
	serve(func(address string) (client, error) {
		if len(os.Args) > 2 {
			address = os.Args[2]
		}
		l := &lock{address: address}
		conn, err := l.connect(address)
		if err != nil {
			return client{}, err
		}
		l.conn = conn
		c := client{tryAcquire: l.acquire, release: l.release, close: func() { l.closed.Store(true); conn.Close() }}
		c.acquire = func() error { _, err := c.tryAcquire(math.MaxInt64); return err }
		if variant == "library" {
			library := zk.NewLock(conn, dir, acl)
			c = client{acquire: library.Lock, release: library.Unlock, close: conn.Close}
		} else if strings.HasPrefix(variant, "single") {
			c.tryAcquire, c.release = l.acquireSingle, l.releaseSingle
		}
		if variant == "closes" || variant == "closes-one" {
			c.release = func() error { defer c.close(); return l.release() }
		}
		if variant == "closes-one" { // has a second session, which stays open
			_, err = l.connect(address)
		}
		if variant == "reaped-parent" { // creates it only once, but the server deletes an empty container
			if _, err := conn.CreateContainer(dir, nil, zk.FlagContainer, acl); err != nil && err != zk.ErrNodeExists {
				return client{}, err
			}
		}
		if variant == "one-connection" {
			c.close = nil
		}
		return withHolds(misuse(c, l), l), err // the library is still connecting
	})
}

// connect returns a new connection or, in the variant "one-connection", the first one.
func (l *lock) connect(address string) (conn *zk.Conn, err error) {
	if variant == "one-connection" && first.Load() != nil {
		return first.Load(), nil
	}
	servers := []string{address}
	if has("ensemble") { // the library then replaces an expired session without failing a request
		servers = []string{address, address, address}
	}
	conn, _, err = zk.Connect(servers, 10*time.Second, zk.WithLogger(log.New(io.Discard, "", 0)), zk.WithDialer(l.dial))
	first.CompareAndSwap(nil, conn)
	return conn, err
}

func (l *lock) dial(network, address string, timeout time.Duration) (net.Conn, error) {
	if l.closed.Load() && (variant == "closes-only" || variant == "new-session") {
		return nil, net.ErrClosed
	}
	socket, err := net.DialTimeout(network, address, timeout)
	l.socket.Store(&socket)
	return socket, err
}

func (l *lock) hangUp() error { return (*l.socket.Load()).Close() }

func (l *lock) lost(err error) bool {
	return !l.closed.Load() && (err == zk.ErrConnectionClosed || err == zk.ErrNoServer || errors.As(err, new(net.Error)))
}

// children lists the queue. Its variants count only the requests that were sent, so that only a burst uses up their retries:
// while the library reconnects after a single fault, it also fails some that are not, and their number depends on timing.
func (l *lock) children() ([]string, error) {
	for losses := 0; ; {
		names, _, err := l.conn.Children(dir)
		if !l.lost(err) {
			return names, err
		}
		if err != zk.ErrNoServer {
			losses++
		}
		if has("two-retries") && losses == 3 {
			return names, err
		}
		if has("slow-retry") && losses == 2 {
			time.Sleep(time.Hour)
		}
	}
}

func (l *lock) enqueue() error {
	prefix, flags := rand.Text()[:8]+"-", int32(zk.FlagEphemeral|zk.FlagSequence)
	if variant == "persistent" {
		flags = zk.FlagSequence
	}
	for {
		path, err := l.conn.Create(dir+"/"+prefix, nil, flags, acl)
		if l.mine = strings.TrimPrefix(path, dir+"/"); !l.lost(err) {
			return err
		}
		if has("lost-create") {
			continue
		}
		names, err := l.children()
		if err != nil {
			return err
		}
		if has("lost-create-alone") && len(names) == 1 && strings.HasPrefix(names[0], prefix) {
			return zk.ErrConnectionClosed
		}
		for _, l.mine = range names {
			if strings.HasPrefix(l.mine, prefix) {
				return nil
			}
		}
	}
}

func (l *lock) acquire(timeout time.Duration) (bool, error) {
	deadline := time.After(timeout)
	if err := l.enqueue(); err != nil {
		return false, err
	}
	static.Store(l.mine)
	fmt.Print("queued as ", l.mine, "... ") // no newline
	for {
		names, err := l.children()
		if l.lost(err) && has("optimist") {
			return true, nil
		}
		if l.lost(err) && has("cleans-up") {
			return false, errors.Join(err, l.release())
		}
		if err != nil {
			return false, err
		}
		slices.SortFunc(names, func(a, b string) int { return strings.Compare(a[9:], b[9:]) })
		if variant == "by-name" {
			slices.Sort(names)
		}
		if variant == "text-sort" {
			slices.SortFunc(names, func(a, b string) int {
				return strings.Compare(strings.TrimLeft(a[9:], "0"), strings.TrimLeft(b[9:], "0"))
			})
		}
		at := slices.Index(names, l.mine)
		if at < 0 {
			return false, zk.ErrSessionExpired
		} else if has("only-child") && len(names) > 1 {
			at = max(at, 1)
		} else if at == 0 {
			return true, nil
		} else if variant == "herd" {
			at = 1
		} else if variant == "watches-itself" {
			at++
		}
		if seconds, ok := strings.CutPrefix(variant, "poll-"); ok {
			pause, _ := time.ParseDuration(seconds + "s")
			time.Sleep(pause)
			continue
		}
		if variant == "wrong-watch" { // safe, but never waits
			names[at-1] = "null"
		}
		exists, _, changed, err := l.conn.ExistsW(dir + "/" + names[at-1])
		if err == nil && !exists && has("no-recheck") {
			return true, nil
		}
		if l.lost(err) || err == nil && !exists && !strings.HasPrefix(variant, "gone") {
			continue
		} else if err != nil {
			return false, err
		}
		if variant == "ignores-event" || variant == "warm-race" && l.conn != first.Load() { // never in a new process
			changed = nil
		} else if variant == "late-wait" { // loses an event that comes before it begins to wait
			select {
			case <-changed:
				changed = nil
			case <-time.After(50 * time.Millisecond):
			}
		}
		var recheck <-chan time.Time
		if variant == "gone-recheck-5" { // correct, but slow
			recheck = time.After(5 * time.Second)
		}
		select {
		case e := <-changed:
			if has("no-recheck") && e.Type == zk.EventNodeDeleted {
				return true, nil
			}
			if has("gives-up-woken") {
				return false, l.release()
			}
		case <-recheck:
		case <-deadline:
			if has("timeout-leak") {
				return false, nil
			}
			if has("one-cleanup") {
				l.conn.Delete(dir+"/"+l.mine, -1)
				return false, nil
			}
			return false, l.release()
		}
	}
}

func (l *lock) release() error {
	switch {
	case variant == "static":
		return l.delete(dir + "/" + static.Load().(string))
	case has("no-release"):
		return nil
	}
	return l.delete(dir + "/" + l.mine)
}

func (l *lock) delete(path string) error {
	for {
		if err := l.conn.Delete(path, -1); err == zk.ErrNoNode {
			return nil
		} else if !l.lost(err) {
			return err
		}
	}
}

// acquireSingle takes the single-znode lock.
func (l *lock) acquireSingle(timeout time.Duration) (bool, error) {
	deadline, flags := time.After(timeout), int32(zk.FlagEphemeral)
	if variant == "single-spin" {
		flags = 0
	}
	for {
		_, err := l.conn.Create(dir, nil, flags, acl)
		switch {
		case err == nil:
			return true, nil
		case err == zk.ErrNodeExists && variant == "single-error":
			return false, err
		case err != zk.ErrNodeExists && !l.lost(err):
			return false, err
		case variant == "single-spin":
			continue
		}
		exists, stat, changed, err := l.conn.ExistsW(dir)
		if l.lost(err) || err == nil && !exists {
			continue
		} else if err != nil || stat.EphemeralOwner == l.conn.SessionID() {
			return err == nil, err
		}
		select {
		case <-changed:
		case <-deadline:
			return false, nil
		}
	}
}

func (l *lock) releaseSingle() error {
	if variant == "single-retry" || variant == "single-spin" {
		return l.delete(dir)
	}
	for {
		exists, stat, err := l.conn.Exists(dir)
		if exists && err == nil && stat.EphemeralOwner == l.conn.SessionID() {
			err = l.conn.Delete(dir, -1)
		}
		if !l.lost(err) {
			return err
		}
	}
}
