package realredis

import (
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"lockstep/internal/realio/live"
	"lockstep/internal/redis"
	"lockstep/internal/redis/redisconn"
	"lockstep/trace"
)

// server is a Redis server or a sentinel, with its last observed state.
type server struct {
	*live.Node
	world      *world
	sentinel   bool
	addr       string
	proxy      net.Listener // accepts connections from peers; nil for independent masters
	crashCount int

	admin, events   *socket // connections for queries and for notifications; nil while the server is down
	role            trace.ServerRole
	keys            map[string]key
	selectedReplica trace.Node // the replica that a sentinel last selected
	cause           int        // number of the trace event that causes the next message to a peer, or -1
}

// serverAt returns the server whose proxy listens on a port, or nil.
func (w *world) serverAt(port string) *server {
	for _, s := range w.servers {
		if s.proxy != nil && strings.HasSuffix(s.proxy.Addr().String(), ":"+port) {
			return s
		}
	}
	return nil
}

func (w *world) nodeAt(port string) trace.Node {
	if s := w.serverAt(port); s != nil {
		return s.ID
	}
	return trace.NoNode
}

// clients yields the client connections that are open at the server's end.
func (s *server) clients(yield func(*conn) bool) {
	for _, c := range s.world.conns {
		if c.server == s && c.accepted && !c.up.closed && !yield(c) {
			return
		}
	}
}

// attach opens the server's admin and events connections, and records its current role and keys. The cause is the
// number of the trace event to which any changes are attributed.
func (s *server) attach(cause int) (err error) {
	s.detach()
	if s.admin, err = s.dial(""); err != nil {
		return err
	}
	if s.events, err = s.dial(""); err != nil {
		return err
	}
	pattern := keyEventPrefix + "*"
	if s.sentinel {
		pattern = "*"
	}
	if err := s.events.conn.Send("PSUBSCRIBE", pattern); err != nil {
		return err
	}
	if err := s.readEvents(cause); err != nil {
		return err
	}
	if err := s.readRole(); err != nil || s.sentinel {
		return err
	}
	return s.readAllKeys(cause)
}

func (s *server) detach() {
	s.admin.close()
	s.events.close()
	s.admin, s.events = nil, nil
}

func (s *server) hasOutput() bool {
	for c := range s.clients {
		if c.hasOutput() {
			return true
		}
	}
	return s.events.pending()
}

// observe records the server's state changes and forwards its output. The cause is the number of the trace event that
// triggered them, or -1.
func (s *server) observe(cause int) {
	s.inspect(cause, s.awaitCommands)
	s.inspect(cause, func() error { return s.readEvents(cause) })
	s.forwardAll(cause)
}

// inspect calls read, which uses the admin and events connections. It does nothing while the server is down. If read
// fails, inspect reconnects, and halts the run if that does not succeed within responseTimeout. Temporary failures are
// expected, because a sentinel disconnects all clients when it changes a server's role, and a replica refuses commands
// while it loads a snapshot.
func (s *server) inspect(cause int, read func() error) {
	if s.admin == nil {
		return
	}
	deadline := time.Now().Add(responseTimeout)
	for err := read(); err != nil; err = s.attach(cause) {
		if !time.Now().Before(deadline) {
			s.detach()
			s.world.rt.Halt(fmt.Errorf("%s (%w)", msg.English().T("unresponsive", "server", s.Name), err))
			return
		}
		time.Sleep(time.Millisecond)
	}
}

func (s *server) readEvents(cause int) error {
	events, _, err := s.events.receive()
	if s.sentinel {
		for _, e := range events {
			s.recordSentinelEvent(e.channel, strings.Fields(e.payload))
		}
		return err
	}
	return errors.Join(err, s.handleKeyEvents(events, cause))
}

// readRole queries the server's role and records it.
func (s *server) readRole() error {
	query := []string{"ROLE"}
	if s.sentinel {
		query = masterQuery
	}
	switch reply, err := s.admin.query(query...); {
	case err != nil:
		return err
	case s.sentinel:
		s.setRole(trace.Sentinel, s.world.nodeAt(element(reply, 1)))
	case element(reply, 0) == "master":
		s.setRole(trace.Master, trace.NoNode)
	default:
		s.setRole(trace.Replica, s.world.nodeAt(element(reply, 2)))
	}
	return nil
}

func (s *server) setRole(kind trace.ServerRoleKind, master trace.Node) {
	if role := (trace.ServerRole{Kind: kind, Of: master}); role != s.role {
		s.role = role
		s.world.rt.Change(func(t *trace.Trace) { t.SetServerRole(s.ID, role) })
	}
}

// element returns element i of an array as text, or "" if there is none.
func element(array redis.Reply, i int) string { return field(redisconn.Strings(array), i) }

func field(fields []string, i int) string {
	if i < len(fields) {
		return fields[i]
	}
	return ""
}
