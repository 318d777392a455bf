package zab

// notAnAck is sent as the Epoch of an AckEpoch message if the follower had already accepted the proposed epoch,
// possibly from another candidate. Such a follower can be synchronized, but does not count toward the quorum.
const notAnAck = -1

// connectTries is the maximum number of times a follower tries to connect to a server that is not leading yet
// (Learner.connectToLeader).
const connectTries = 5

// A stage is a follower's progress in joining the leader.
type stage uint8

const (
	absent    stage = iota
	connected       // FollowerInfo received
	promised        // AckEpoch received
	syncing         // history and NewLeader sent; new proposals are sent immediately
	synced          // NewLeader acknowledged
)

// A learner is the leader's record of a follower.
type learner struct {
	stage         stage
	conn          int64
	idleTicks     int   // calls to Tick since the follower's last message
	lagTicks      int   // calls to Tick during which the follower has owed an ack and sent none
	acceptedEpoch int64 // as reported in FollowerInfo
	inQuorum      bool  // the follower's AckEpoch counts toward the quorum; see notAnAck
	lastZxid      Zxid  // last logged zxid, as reported in AckEpoch
	ackedZxid     Zxid  // highest zxid acknowledged; valid once stage is synced
}

// countServers returns the number of connected followers that match, plus one for the leader.
func (p *Peer) countServers(match func(*learner) bool) int {
	n := 1
	for i := range p.learners {
		if l := &p.learners[i]; l.stage != absent && match(l) {
			n++
		}
	}
	return n
}

// Follower side.

func (p *Peer) follow(leader ID) {
	p.role, p.phase, p.leader = Following, Discovery, leader
	p.refusals = 0
	p.emitStatus()
	p.connect()
}

func (p *Peer) connect() {
	p.conn += int64(len(p.config.Peers)) // keeps connection numbers unique across servers
	p.idleTicks, p.retryPending = 0, false
	p.sendLeader(Message{Kind: FollowerInfo, Epoch: p.disk.AcceptedEpoch})
}

// handleLeaderInfo accepts the leader's proposed epoch, which is a promise to take part in no older one. If the
// follower has already accepted a newer epoch, it abandons the leader.
func (p *Peer) handleLeaderInfo(m Message) {
	if p.phase != Discovery || m.Epoch < p.disk.AcceptedEpoch {
		p.abandon()
		return
	}
	ack := Message{Kind: AckEpoch, Epoch: p.disk.CurrentEpoch, Zxid: p.disk.Log.Last()}
	if m.Epoch == p.disk.AcceptedEpoch {
		ack.Epoch = notAnAck
	}
	p.disk.AcceptedEpoch = m.Epoch
	p.phase = Synchronization
	p.emitStatus()
	p.sendLeader(ack)
}

// Leader side.

func (p *Peer) lead() {
	p.role, p.phase, p.leader = Leading, Discovery, p.config.ID
	p.phaseTicks = 0
	p.emitStatus()
	p.proposeEpoch()
}

func (p *Peer) handleFollowerInfo(i int, m Message) {
	p.learners[i] = learner{stage: connected, conn: m.Conn, acceptedEpoch: m.Epoch}
	if p.epoch == 0 {
		p.proposeEpoch()
	} else {
		p.sendLearner(i, Message{Kind: LeaderInfo, Epoch: p.epoch})
	}
}

// proposeEpoch chooses a new epoch once a quorum has connected. The epoch is higher than any that those servers have
// accepted, so once they accept it, no older leader can form a quorum.
func (p *Peer) proposeEpoch() {
	if p.countServers(func(*learner) bool { return true }) < p.quorum {
		return
	}
	p.epoch = p.disk.AcceptedEpoch + 1
	for _, l := range p.learners {
		p.epoch = max(p.epoch, l.acceptedEpoch+1)
	}
	p.disk.AcceptedEpoch = p.epoch
	for i, l := range p.learners {
		if l.stage == connected {
			p.sendLearner(i, Message{Kind: LeaderInfo, Epoch: p.epoch})
		}
	}
	p.maybeFinishDiscovery()
}

// handleAckEpoch records that a follower has accepted the new epoch. During discovery, it disconnects a follower whose
// history is newer than the candidate's, because that follower would lose data. If no quorum remains, the candidate
// eventually times out.
func (p *Peer) handleAckEpoch(i int, m Message) {
	l := &p.learners[i]
	if l.stage != connected || p.epoch == 0 {
		return
	}
	if p.phase == Discovery && m.Epoch != notAnAck {
		theirs, ours := Vote{0, m.Epoch, m.Zxid}, Vote{0, p.disk.CurrentEpoch, p.disk.Log.Last()}
		if theirs.better(ours) {
			p.dropLearner(i)
			return
		}
	}
	l.stage, l.inQuorum, l.lastZxid = promised, m.Epoch != notAnAck, m.Zxid
	if p.phase == Discovery {
		p.maybeFinishDiscovery()
	} else {
		p.synchronize(i)
	}
}

// maybeFinishDiscovery ends discovery once a quorum has accepted the new epoch. At that point the leader's log holds
// every committed transaction: each one is in the log of some server in the quorum, and none of those servers is ahead
// of the leader.
func (p *Peer) maybeFinishDiscovery() {
	if p.countServers(func(l *learner) bool { return l.inQuorum }) < p.quorum {
		return
	}
	p.disk.CurrentEpoch = p.epoch
	p.phase = Synchronization
	p.phaseTicks = 0
	p.emitStatus()
	for i := range p.learners {
		if p.learners[i].stage == promised {
			p.synchronize(i)
		}
	}
	p.maybeEstablish()
}
