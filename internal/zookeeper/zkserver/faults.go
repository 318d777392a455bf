package zkserver

import (
	"errors"
	"maps"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/realio/netfault"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// Inject applies a fault, or recovers from one, immediately. It targets a session or its link, or all sessions if
// session is 0. Crash and Restart target the server and require session to be 0. For a Delay fault, delay is the
// latency added in each direction.
func (s *Server) Inject(kind fault.Kind, session int64, delay time.Duration) error {
	var err error
	s.do(func() { err = s.inject(kind, session, delay) })
	return err
}

// The fault operations that a server supports on its clients and on itself. A proxy supports only those on clients.
const (
	clientCapabilities = fault.Links | fault.Connections | fault.ExpireSession
	serverCapabilities = fault.Kill | fault.Boot
)

// inject performs the primitive operations that make up a fault, and records each of them as a fault of its own.
func (s *Server) inject(kind fault.Kind, session int64, delay time.Duration) error {
	switch {
	case kind.Needs(fault.SetLatency) && delay < 0:
		return errors.New(msg.English().T("fault.negative"))
	case clientCapabilities.Supports(kind):
	case s.core == nil:
		return errors.New(proxyFaultMsg(kind))
	case !serverCapabilities.Supports(kind):
		return errors.New(msg.English().T("fault.unsupported", "fault", kind))
	case session != allSessions:
		return errors.New(msg.English().T("fault.server_only", "fault", kind))
	}
	return kind.Apply(func(op fault.Capability) error {
		switch {
		case op == fault.Reset:
			s.recorder.recordFault(fault.Disconnect, session, 0)
			for _, id := range s.targetSessions(session) {
				if c := s.sessionConns[id]; c != nil {
					s.closeConn(c)
				}
			}
		case op.Kind().OnLink():
			s.injectLinkFault(op, session, delay)
		default:
			return s.backend.perform(op, session)
		}
		return nil
	})
}

// targetSessions returns the ids of all open sessions if session is allSessions, and otherwise just session.
func (s *Server) targetSessions(session int64) []int64 {
	if session == allSessions {
		return s.backend.sessions()
	}
	return []int64{session}
}

// injectLinkFault performs an operation on a session's link, or on all links if session is allSessions. In the latter
// case, a heal also ends the partitions of individual sessions.
func (s *Server) injectLinkFault(op fault.Capability, session int64, delay time.Duration) {
	targets := []int64{session}
	if op == fault.Unblock && session == allSessions {
		targets = slices.Collect(maps.Keys(s.links))
	}
	for _, id := range targets {
		s.updateLink(id, func(l *netfault.Link) {
			if op == fault.LoseRequest || op == fault.LoseReply { // a new drop replaces a pending one
				*l = netfault.Link{Cut: l.Cut, Delay: l.Delay}
			}
			l.Apply(op, delay)
		})
	}
	s.recorder.recordFault(op.Kind(), session, delay)
	for c := range s.conns {
		c.scheduleDelivery()
	}
}

// Find returns the sessions that name refers to. The name is a session ID, a client address with or without its port, a
// client's name in the recording, a lock path (see [Server.LockHolder]) or "all", which yields the single id 0. If nothing
// matches, the error suggests valid names.
func (s *Server) Find(name string) (sessions []int64, err error) {
	s.do(func() {
		if sessions = s.find(name); sessions == nil {
			err = errors.New(s.unknownTargetMsg(name))
		}
	})
	return sessions, err
}

func (s *Server) find(name string) (sessions []int64) {
	if name == targetAll {
		return []int64{allSessions}
	}
	id, err := strconv.ParseUint(name, 0, 64) // clients log ids in decimal or hexadecimal
	session := int64(id)
	if strings.HasPrefix(name, "/") {
		session = s.lockHolder(name)
	} else if client := s.recorder.clientByName(name); client != nil {
		session = client.session
	} else if err != nil {
		for id, c := range s.sessionConns {
			address := c.nc.RemoteAddr().String()
			if host, _, _ := net.SplitHostPort(address); name == address || name == host {
				sessions = append(sessions, id)
			}
		}
		slices.Sort(sessions)
		return sessions
	}
	if slices.Contains(s.backend.sessions(), session) || s.links[session] != (netfault.Link{}) && session != allSessions { // an expired session may still be partitioned
		return []int64{session}
	}
	return nil
}

// LockHolder returns the session at the head of the lock at path, or 0 if there is none. That session owns the
// ephemeral znode at path, or else the oldest ephemeral child of path.
func (s *Server) LockHolder(path string) (session int64) {
	s.do(func() { session = s.lockHolder(path) })
	return session
}

func (s *Server) lockHolder(path string) (session int64) {
	oldestZxid := int64(0)
	for znodePath, stat := range s.backend.ephemerals {
		if (znodePath == path || zk.Parent(znodePath) == path) && (oldestZxid == 0 || stat.Czxid < oldestZxid) {
			session, oldestZxid = stat.EphemeralOwner, stat.Czxid
		}
	}
	return session
}

// Tree returns the data of the znodes that clients have created, by path. It requires an in-memory server.
func (s *Server) Tree() map[string]string {
	tree := map[string]string{}
	s.do(func() {
		for z := range s.core.Znodes() {
			if z.Path != "/" && z.Path != "/zookeeper" && !strings.HasPrefix(z.Path, "/zookeeper/") {
				tree[z.Path] = string(z.Data)
			}
		}
	})
	return tree
}

// Watches returns the sessions that watch each path. It requires an in-memory server.
func (s *Server) Watches() map[string][]int64 {
	watches := map[string][]int64{}
	s.do(func() {
		for w := range s.core.Watches() {
			if !slices.Contains(watches[w.Path], w.Session) { // a session may have both a data and a child watch
				watches[w.Path] = append(watches[w.Path], w.Session)
			}
		}
	})
	return watches
}

// InjectFault applies f to the target that it names and returns a description of the result.
func (s *Server) InjectFault(f fault.Fault) (result string, err error) {
	switch {
	case s.core == nil && f.Kind.OnMachine():
		return "", errors.New(proxyFaultMsg(f.Kind))
	case !serverCapabilities.Supports(f.Kind):
		return s.injectClientFault(f)
	case f.Node != targetServer && f.Node != serverNodeName:
		return "", errors.New(msg.English().T("fault.server_only", "fault", f.Kind))
	}
	return faultAppliedMsg(f, allSessions), s.Inject(f.Kind, allSessions, 0)
}

// Faults returns the kinds of fault that can be applied to clients and to the server.
func (s *Server) Faults() (clientFaults, serverFaults []fault.Kind) {
	// The faults that are most useful with real clients come first, and the rest follow in menu order.
	clientFaults = []fault.Kind{fault.Heal, fault.Expire, fault.Cut, fault.DropReply, fault.DropRequest, fault.Disconnect}
	for _, kind := range fault.Menu() {
		if clientCapabilities.Supports(kind) && !slices.Contains(clientFaults, kind) {
			clientFaults = append(clientFaults, kind)
		} else if s.core != nil && serverCapabilities.Supports(kind) {
			serverFaults = append(serverFaults, kind)
		}
	}
	return clientFaults, serverFaults
}

// injectClientFault applies f to the clients that it names and returns a description of the result.
func (s *Server) injectClientFault(f fault.Fault) (string, error) {
	if f.Peer != "" {
		return "", errors.New(noPeerMsg(f))
	}
	if f.Operation != "" {
		return "", errors.New(msg.English().T("fault.operation", "fault", f))
	}
	sessions, err := s.Find(f.Node)
	if err != nil {
		return "", err
	}
	var results []string
	for _, id := range sessions {
		if err := s.Inject(f.Kind, id, f.By); err != nil {
			return "", err
		}
		results = append(results, faultAppliedMsg(f, id))
	}
	return strings.Join(results, "\n"), nil
}
