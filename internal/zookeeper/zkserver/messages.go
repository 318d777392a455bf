package zkserver

import (
	"fmt"
	"net"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/record/label"
	"lockstep/internal/zookeeper/wire"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// msg is formatted in English, because replies go to other processes, and narration is stored. A command translates what it
// displays.
var msg = i18n.Area("server")

const (
	targetAll    = "all"
	targetServer = "server"
)

// faultAppliedMsg describes the effect of a fault on one session, on all sessions or on the server.
func faultAppliedMsg(f fault.Fault, session int64) string {
	key := "done." + strings.ReplaceAll(f.Kind.String(), " ", "_")
	if session == allSessions && !f.Kind.OnMachine() {
		key += ".all"
	}
	if !msg.Has(key) {
		return f.String()
	}
	return msg.English().T(key, "session", label.SessionID(session), "delay", fault.Duration(f.By))
}

// noPeerMsg explains that a fault cannot name a peer, because a client has only one link.
func noPeerMsg(f fault.Fault) string {
	return msg.English().T("fault.from", "fault", f)
}

// unknownTargetMsg explains why name matches no session, and lists some of the open sessions.
func (s *Server) unknownTargetMsg(name string) string {
	if first := s.lockHolder(name); first != 0 {
		return msg.English().T("target.bypasses", "session", label.SessionID(first), "name", name)
	}
	if strings.HasPrefix(name, "/") {
		return msg.English().T("target.unheld", "name", name)
	}
	var examples []string
	for _, id := range s.backend.sessions() {
		desc := label.SessionID(id)
		if c := s.sessionConns[id]; c != nil {
			desc += " from " + c.nc.RemoteAddr().String()
		}
		if examples = append(examples, desc); len(examples) == 5 {
			break
		}
	}
	if examples == nil {
		return msg.English().T("target.no_sessions", "name", name)
	}
	return msg.English().T("target.unknown", "name", name, "sessions", strings.Join(examples, ", "))
}

// clientConnectedMsg announces a new client.
func clientConnectedMsg(name string, from net.Addr) string {
	return msg.English().T("client.connects", "name", name, "address", from)
}

// externalClientMsg announces a client that bypasses the proxy and is known only from its znodes.
func externalClientMsg(name string, session int64) string {
	return msg.English().T("client.bypasses", "name", name, "session", label.SessionID(session))
}

func tooManyConnsMsg(client net.Addr) string {
	return msg.English().T("log.too_many", "client", client, "n", maxConns)
}

// proxyFaultMsg explains that the proxy cannot apply a fault to real servers.
func proxyFaultMsg(kind fault.Kind) string {
	return msg.English().T("fault.proxy", "fault", kind)
}

func unreachableMsg(client net.Addr, err error) string {
	return msg.English().T("log.unreachable", "client", client, "error", strings.ReplaceAll(err.Error(), "\n", "; "))
}

func unknownProtocolMsg(client net.Addr, size int32) string {
	if size>>16 == tlsPrefix {
		return msg.English().T("log.forwarded_tls", "client", client)
	}
	return msg.English().T("log.forwarded", "client", client)
}

func backlogMsg(client net.Addr) string {
	return msg.English().T("log.backlog", "client", client, "n", maxBacklog>>20)
}

// tlsPrefix is the value of the first two bytes of a TLS handshake, read as a big-endian integer.
const tlsPrefix = 0x1603

func badFrameMsg(client net.Addr, e *wire.FrameSizeError) string {
	if e.Size>>16 == tlsPrefix {
		return msg.English().T("log.tls", "client", client)
	}
	return msg.English().T("log.frame", "client", client, "size", e.Size, "limit", e.Max)
}

func laterZxidMsg(client net.Addr, seen, last int64) string {
	return msg.English().T("log.later_zxid", "client", client, "seen", fmt.Sprintf("%#x", seen), "last", fmt.Sprintf("%#x", last))
}

func noSASLMsg(client net.Addr) string {
	return msg.English().T("log.sasl", "client", client)
}

func lostWatchMsg(session int64, path string, op zk.Op) string {
	return msg.English().T("log.lost_watch", "session", label.SessionID(session), "path", printable(path), "request", op)
}

// withCause returns an error that consists of text and wraps cause.
func withCause(text string, cause error) error { return fmt.Errorf("%s: %w", text, cause) }
