package realredis

import (
	"strconv"
	"strings"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/redis/cluster"
	"lockstep/internal/redis/redisconn"
	"lockstep/trace"
)

// helloChannel is the pub/sub channel on which sentinels announce their configuration.
const helloChannel = "__sentinel__:hello"

func peerMsg(op trace.Op, about trace.Node) *trace.Msg {
	return &trace.Msg{Class: trace.Peer, Op: op, About: about}
}

// describe returns the trace message for a frame, or nil if the frame is not recorded, as for handshakes and
// heartbeats.
func (c *peerConn) describe(from *peerEnd, f frame) *trace.Msg {
	switch {
	case f.snapshot:
		return peerMsg(trace.CopyAll, from.server.ID)
	case from == &c.callee && c.replication:
		return describeStream(from.server, f)
	}
	describe := c.describeReply
	if from == &c.caller {
		describe = c.describeCommand
	}
	for _, value := range f.values {
		if m := describe(value); m != nil {
			return m
		}
	}
	return nil
}

// describeStream returns the trace message for a frame that a master sends on its replication stream. It returns nil
// unless the frame contains a write or asks for the replica's offset.
func describeStream(master *server, f frame) *trace.Msg {
	var writes []string
	for _, value := range f.values {
		args := redisconn.Strings(value)
		switch name := strings.ToUpper(field(args, 0)); name {
		case "", "PING", "SELECT", "MULTI", "EXEC":
		case "REPLCONF":
			return peerMsg(trace.AskOffset, master.ID)
		default:
			args[0] = name
			if field(args, 1) != helloChannel {
				writes = append(writes, strings.Join(args, " "))
			}
		}
	}
	if writes == nil {
		return nil
	}
	m := peerMsg(trace.CopyWrite, master.ID)
	m.Text = strings.Join(writes, "; ")
	return m
}

// describeCommand returns the trace message for a command that a sentinel sends to a server or to another sentinel. It
// returns nil unless the command is part of a failover.
func (c *peerConn) describeCommand(command redis.Reply) (m *trace.Msg) {
	to, args := c.callee.server, redisconn.Strings(command)
	switch name := field(args, 0); {
	case name == "SLAVEOF" || name == "REPLICAOF":
		if m = peerMsg(trace.Follow, to.world.nodeAt(field(args, 2))); m.About == trace.NoNode {
			m.Op = trace.Promote
		}
	case field(args, 1) == "is-master-down-by-addr": // arguments: host, port, epoch, and the candidate or *
		m = peerMsg(trace.AskDown, to.world.nodeAt(field(args, 3)))
		if field(args, 5) != "*" {
			m.Op = trace.AskVote
			m.Number, _ = strconv.ParseInt(field(args, 4), 10, 64)
		}
		c.pendingQueries = append(c.pendingQueries, *m)
	case to.sentinel && field(args, 1) == helloChannel: // the payload ends with the master's port and epoch
		hello := strings.Split(field(args, 2), ",")
		if epoch, _ := strconv.ParseInt(field(hello, 7), 10, 64); epoch > c.epoch {
			m = peerMsg(trace.NewMaster, to.world.nodeAt(field(hello, 6)))
			m.Number, c.epoch = epoch, epoch
		}
	}
	return m
}

// describeReply returns the trace message for a sentinel's reply to "SENTINEL is-master-down-by-addr". It returns nil
// unless the reply grants a vote or confirms that the master is down.
//
// The reply is an array of three elements: whether the master is down, the chosen candidate and the epoch. A sentinel
// sends no other array to a peer, so the shape identifies it.
func (c *peerConn) describeReply(reply redis.Reply) *trace.Msg {
	if len(c.pendingQueries) == 0 || len(reply.Items) != 3 {
		return nil
	}
	m := c.pendingQueries[0]
	c.pendingQueries = c.pendingQueries[1:]
	switch {
	case element(reply, 1) == cluster.SentinelID(c.caller.server.Index):
		m.Op, m.Number = trace.GiveVote, reply.Items[2].Int
	case reply.Items[0].Int == 1:
		m.Op, m.Number = trace.IsDown, 0
	default:
		return nil
	}
	return &m
}

// recordPeerMsg records the effects of a peer's message that has just been written to the server.
func (s *server) recordPeerMsg(m *trace.Msg, event int) {
	s.cause = event
	if s.sentinel && m.Op != trace.NewMaster {
		return // a sentinel reacts later, and then publishes its decision as an event
	}
	s.inspect(event, func() error {
		// Use ROLE as a barrier. Redis sends replies at the end of an event-loop iteration, by which time it has also
		// read the peer's message.
		role, err := s.admin.query("ROLE")
		for deadline := time.Now().Add(responseTimeout); m.Op == trace.CopyAll && element(role, 3) == "sync" && time.Now().Before(deadline); {
			role, err = s.admin.query("ROLE")
		}
		if err == nil && (m.Op == trace.CopyAll || m.Op == trace.Promote || m.Op == trace.Follow) {
			return s.attach(event)
		}
		return err
	})
	s.observe(event)
}
