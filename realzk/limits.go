package realzk

import (
	"fmt"
	"maps"
	"net"
	"os"
	"slices"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/zk"
)

// An existing ensemble may accept fewer connections than a run needs, and any server may lack a feature. The outcome would
// then describe the servers instead of the lock, so the run ends with a [zkclient.LimitError].

// connectionLimitError returns the error for a connection that the server at addr dropped while it served others.
func (w *World) connectionLimitError(addr string) error {
	return zkclient.ConnectionLimitError(addr, fmt.Sprintf("this run needs one for each client (%d) and one or two more", len(w.clientNodes)))
}

// droppedHint returns a suffix for an error message that lists the usual reasons why a server drops a connection. It
// returns "" if none of the attempts was dropped.
func droppedHint(tried []Attempt) string {
	if !slices.ContainsFunc(tried, func(a Attempt) bool { return zkclient.Dropped(a.Err) }) {
		return ""
	}
	return "; a server closes new connections if this address has reached " + zkclient.MaxClientCnxns + " or if it has no quorum"
}

// connectFailures holds the evidence that a server's connection limit is keeping a client from connecting.
type connectFailures struct {
	droppedBy string // address of the server that dropped an attempt, or "" if none did
	// observerEnded is closed when the observer's connection ends. It refers to the connection that was open when the
	// server dropped the client's attempt.
	observerEnded <-chan struct{}
	attempts      int
}

// limitSuspected reports whether the connection limit may be keeping the client out: an attempt was dropped, and the
// observer has stayed connected ever since.
func (f *connectFailures) limitSuspected() bool {
	return f.droppedBy != "" && !isClosed(f.observerEnded)
}

// dialOrHalt is like dial, but ends the run if the client has tried every server and the connection limit kept it out.
//
// A server without a quorum also drops new connections, but it closes the established ones too. The limit is therefore
// blamed only if the observer is still connected when the library starts its next round of attempts, after a pause.
func (c *client) dialOrHalt(network, index string, timeout time.Duration) (net.Conn, error) {
	c.world.rt.Mu.Lock()
	f := &c.connectFailures
	if f.limitSuspected() && f.attempts >= len(c.world.servers) && !c.stopped() {
		c.world.rt.Halt(c.world.connectionLimitError(f.droppedBy))
	}
	f.attempts++
	c.world.rt.Mu.Unlock()
	conn, err := c.dial(network, index, timeout)
	c.world.rt.Mu.Lock()
	defer c.world.rt.Mu.Unlock()
	if zkclient.Dropped(err) {
		c.noteDropped()
	} else if err == os.ErrDeadlineExceeded { // an injected partition hides whether this server would accept the client
		*f = connectFailures{}
	}
	return conn, err
}

// noteDropped records that the server of the current attempt closed the connection without opening a session. It does
// nothing if the limit is already suspected, or on temporary servers, which have no connection limit.
func (c *client) noteDropped() {
	i := slices.IndexFunc(c.world.servers, func(s server) bool { return s.ID == c.lastServer })
	if i >= 0 && c.world.cfg.Machines == nil && !c.connectFailures.limitSuspected() {
		c.connectFailures = connectFailures{droppedBy: c.world.servers[i].addr, observerEnded: c.world.observer.connEnded, attempts: 1}
		if c.session != 0 {
			c.connectFailures.attempts = 0 // ask again, because a server also drops a session that expires while it is resumed
		}
	}
}

func isClosed(ch <-chan struct{}) bool {
	select {
	case <-ch:
		return true
	default:
		return false
	}
}

// explainDropped converts err to a LimitError if the server at addr appears to have reached its connection limit. That
// is the case if it dropped a new connection while the observer stayed connected. Other errors, and all errors on
// temporary servers, are returned unchanged.
func (w *World) explainDropped(addr string, err error) error {
	if zkclient.Dropped(err) && w.cfg.Machines == nil && !isClosed(w.observer.connEnded) {
		return w.connectionLimitError(addr)
	}
	return err
}

// haltIfUnsupported ends the run if a reply shows that the server lacks a feature that the request needs.
func (cn *conn) haltIfUnsupported(req zk.Request, hdr wire.Header) {
	if err := zkclient.CheckReply(cn.world.servers[cn.server].addr, req, hdr); err != nil && !cn.world.cfg.AllowNoTTL {
		cn.world.rt.Halt(err)
	}
}

// DisabledCommands returns, in sorted order, the four-letter commands that a server's 4lw.commands.whitelist did not
// allow. The statistics that they provide were derived from the run's own connections. See Config.Ask.
func (w *World) DisabledCommands() []string {
	w.rt.Mu.Lock()
	defer w.rt.Mu.Unlock()
	return slices.Sorted(maps.Keys(w.disabledCommands))
}
