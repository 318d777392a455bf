package fakeredis

import (
	"slices"
	"strconv"
	"time"

	"lockstep/internal/redis"
	"lockstep/sim"
	"lockstep/trace"
)

// Replication is asynchronous: a master forwards its writes without waiting for acknowledgements. A replica receives a
// full copy of the keys whenever it connects or reconnects.

// replication holds a server's state as a master or replica.
type replication struct {
	master       trace.Node     // NoNode if this server is a master
	synced       bool           // the replica has synced and is receiving the master's writes
	retryPending bool           // a timer for the next sync attempt is pending
	replicas     []replicaInfo  // connected replicas
	offset       int64          // replication offset, which counts the batches of writes applied
	lastWaitID   int64          // last id assigned to a WAIT or a blocking pop
	delayedMsgs  []*peerMessage // messages for the replicas, held for Options.Lag; oldest first
}

// replicaInfo is a master's record of one replica.
type replicaInfo struct {
	node        trace.Node
	ackedOffset int64 // offset in the latest acknowledgment from the replica
}

// A pendingWait is a WAIT command that has not been answered.
type pendingWait struct {
	id          int64 // unique within the server
	cmd         *command
	numReplicas int   // number of replicas required
	offset      int64 // offset that the replicas must reach
}

// syncRetryInterval is the time between a replica's attempts to reach its master.
const syncRetryInterval = time.Second

// reset discards the replication state that does not survive a restart.
func (r *replication) reset() {
	r.synced, r.retryPending, r.replicas, r.offset, r.delayedMsgs = false, false, nil, 0, nil
}

// assumeRole starts acting as a master or a replica, according to s.master.
func (s *Server) assumeRole(p sim.Handle) {
	s.core.SetReplica(s.master != trace.NoNode)
	if s.master == trace.NoNode {
		p.Trace().SetServerRole(p.Node(), trace.ServerRole{Kind: trace.Master, Of: trace.NoNode})
		return
	}
	p.Trace().SetServerRole(p.Node(), trace.ServerRole{Kind: trace.Replica, Of: s.master})
	s.requestSync(p)
}

// requestSync asks the master for a full copy of its keys, and retries until one arrives. It does nothing on a master
// or on a replica that has synced.
func (s *Server) requestSync(p sim.Handle) {
	if !s.needsSync() {
		return
	}
	p.Send(s.master, &peerMessage{kind: msgSyncRequest})
	if !s.retryPending {
		s.retryPending = true
		p.After(syncRetryInterval, sim.Timer{Kind: timerSync}, true)
	}
}

// needsSync reports whether the server is a replica that has not synced with its master.
func (s *Server) needsSync() bool { return s.master != trace.NoNode && !s.synced }

// peerConns returns the connections to other servers.
func (s *Server) peerConns() []sim.Connection {
	var all []sim.Connection
	for _, c := range s.replicas {
		all = append(all, sim.Connection{Peer: c.node})
	}
	if s.synced {
		all = append(all, sim.Connection{Peer: s.master})
	}
	return all
}

// handlePeerLoss handles a closed connection. A master forgets a replica that has disconnected, and a replica that has
// lost its master requests a new sync.
func (s *Server) handlePeerLoss(p sim.Handle, from trace.Node) {
	s.replicas = slices.DeleteFunc(s.replicas, func(c replicaInfo) bool { return c.node == from })
	if from == s.master && s.synced {
		s.synced = false
		s.requestSync(p)
	}
}

func (s *Server) handlePeerMessage(p sim.Handle, from trace.Node, m *peerMessage) {
	switch m.kind {
	case msgSyncRequest:
		if s.master == trace.NoNode {
			s.replicas = append(slices.DeleteFunc(s.replicas, func(c replicaInfo) bool { return c.node == from }), replicaInfo{node: from})
			p.Send(from, &peerMessage{kind: msgFullSync, number: s.offset, keys: s.snapshot()})
		}
	case msgFullSync:
		if from == s.master {
			s.synced, s.offset = true, m.number
			s.restore(m.keys)
			s.save()
			s.sendAck(p)
		}
	case msgWrites:
		if from == s.master && s.synced && m.number > s.offset { // with Options.Lag, the full sync may already include this write
			s.offset = m.number
			s.sendPushes(p, s.core.Apply(s.now(p), m.effects))
			s.saveAfterWrite()
		}
	case msgGetAck:
		s.sendAck(p)
	case msgAck:
		for i := range s.replicas {
			if s.replicas[i].node == from {
				s.replicas[i].ackedOffset = m.number
			}
		}
		s.finishSatisfiedWaits(p)
	case msgPing:
		p.Send(from, &peerMessage{kind: msgPong, number: s.offset, target: s.master})
	case msgReplicaOf:
		s.replicaOf(p, m.target)
	}
}

// replicate advances the replication offset, saves the keys if the disk policy is Always, and sends a write's effects
// to the replicas.
func (s *Server) replicate(p sim.Handle, effects [][]string) {
	s.offset++
	s.saveAfterWrite()
	s.sendToReplicas(p, &peerMessage{kind: msgWrites, number: s.offset, effects: effects})
}

// sendToReplicas sends m to all replicas after a delay of Options.Lag.
func (s *Server) sendToReplicas(p sim.Handle, m *peerMessage) {
	if len(s.replicas) == 0 {
		return
	}
	s.delayedMsgs = append(s.delayedMsgs, m)
	if s.opts.Lag > 0 {
		p.After(s.opts.Lag, sim.Timer{Kind: timerLag}, true)
	} else {
		s.flushOldest(p)
	}
}

// flushOldest sends the oldest delayed message to the replicas.
func (s *Server) flushOldest(p sim.Handle) {
	if len(s.delayedMsgs) == 0 {
		return // the queue was cleared by a change of master
	}
	m := s.delayedMsgs[0]
	s.delayedMsgs = s.delayedMsgs[1:]
	for _, c := range s.replicas {
		p.Send(c.node, m)
	}
}

// sendAck reports a synced replica's offset to its master. It does nothing on any other server.
func (s *Server) sendAck(p sim.Handle) {
	if s.master == trace.NoNode || !s.synced {
		return
	}
	p.Send(s.master, &peerMessage{kind: msgAck, number: s.offset})
}

// replicaOf makes the server a replica of master, or promotes it if master is NoNode. It closes all connections, so
// that clients look up the current master again. It does nothing if master is unchanged or is the server itself.
func (s *Server) replicaOf(p sim.Handle, master trace.Node) {
	if master == s.master || master == p.Node() {
		return
	}
	for _, c := range s.Connections() {
		p.Hangup(c.Peer, c.Conn)
	}
	for _, cc := range slices.Clone(s.conns) {
		s.removeClient(cc.client)
	}
	s.master, s.synced, s.replicas, s.delayedMsgs = master, false, nil, nil
	s.assumeRole(p)
}

// wait implements "WAIT numreplicas timeout".
func (s *Server) wait(p sim.Handle, cc *clientConn, c *command) {
	if s.master != trace.NoNode {
		s.sendReply(p, cc, c, redis.Fail("ERR WAIT cannot be used with replica instances. Please also note that writes to replicas are just local and are not propagated."))
		return
	}
	if len(c.args) != 3 {
		s.sendReply(p, cc, c, redis.Fail("ERR wrong number of arguments for 'wait' command"))
		return
	}
	numReplicas, err := strconv.Atoi(c.args[1])
	timeout, err2 := strconv.ParseInt(c.args[2], 10, 64)
	if err != nil || err2 != nil {
		s.sendReply(p, cc, c, redis.Fail("ERR value is not an integer or out of range"))
		return
	}
	s.lastWaitID++
	cc.wait = &pendingWait{s.lastWaitID, c, numReplicas, cc.writeOffset}
	s.finishSatisfiedWaits(p)
	if cc.wait == nil {
		return
	}
	s.sendToReplicas(p, &peerMessage{kind: msgGetAck})
	if timeout > 0 {
		p.After(time.Duration(timeout)*time.Millisecond, sim.Timer{Kind: timerWait, Arg: s.lastWaitID}, c.isRepeat)
	}
}

// countAcks returns the number of replicas that have acknowledged offset.
func (s *Server) countAcks(offset int64) int {
	n := 0
	for _, c := range s.replicas {
		if c.ackedOffset >= offset {
			n++
		}
	}
	return n
}

// finishSatisfiedWaits answers each pending WAIT once enough replicas have acknowledged the client's writes.
func (s *Server) finishSatisfiedWaits(p sim.Handle) {
	for _, cc := range slices.Clone(s.conns) {
		if cc.wait != nil && s.countAcks(cc.wait.offset) >= cc.wait.numReplicas {
			s.finishWait(p, cc)
		}
	}
}

// handleWaitTimeout answers the WAIT with the given id, unless it has already been answered.
func (s *Server) handleWaitTimeout(p sim.Handle, id int64) {
	if cc := s.findWait(id); cc != nil {
		s.finishWait(p, cc)
	}
}

// findWait returns the connection whose pending WAIT has the given id, or nil.
func (s *Server) findWait(id int64) *clientConn {
	for _, cc := range s.conns {
		if cc.wait != nil && cc.wait.id == id {
			return cc
		}
	}
	return nil
}

// finishWait answers a client's WAIT and executes the commands queued behind it.
func (s *Server) finishWait(p sim.Handle, cc *clientConn) {
	w, queued := cc.wait, cc.queuedCommands
	cc.wait, cc.queuedCommands = nil, nil
	s.sendReply(p, cc, w.cmd, redis.Number(int64(s.countAcks(w.offset))))
	for _, c := range queued {
		s.handleCommand(p, cc, c)
	}
}
