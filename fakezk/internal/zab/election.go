package zab

import (
	"cmp"
	"slices"
)

// A Vote names a candidate and describes how recent its history is.
type Vote struct {
	Leader ID
	Epoch  int64 // the candidate's currentEpoch
	Zxid   Zxid  // last zxid in the candidate's log
}

// better reports whether v beats w, comparing epoch, zxid and server ID in that order
// (FastLeaderElection.totalOrderPredicate).
func (v Vote) better(w Vote) bool {
	return cmp.Or(cmp.Compare(v.Epoch, w.Epoch), cmp.Compare(v.Zxid, w.Zxid), cmp.Compare(v.Leader, w.Leader)) > 0
}

// A ballot is the latest vote received from a server.
type ballot struct {
	received bool
	role     Role
	round    int64
	vote     Vote
}

// agrees reports whether two ballots support the same candidate (Vote.equals). Servers that are already following or
// leading may have finished the election with different votes, so only their leader and epoch are compared.
func (b ballot) agrees(c ballot) bool {
	if !b.received || !c.received {
		return false
	}
	if b.role == Looking || c.role == Looking {
		return b.vote == c.vote && b.round == c.round
	}
	return b.vote.Leader == c.vote.Leader && b.vote.Epoch == c.vote.Epoch
}

// startElection begins a new election round, in which the peer votes for itself.
func (p *Peer) startElection() {
	p.joinFailed = p.role == Following && p.phase != Broadcast
	p.role, p.phase, p.leader = Looking, Election, 0
	p.sync, p.commit = syncState{}, 0
	p.epoch = 0
	clear(p.learners)
	p.emitStatus()

	p.round++
	clear(p.ballots)
	clear(p.outOfElection)
	p.castVote(p.ownVote())
	p.backoff = 1
	p.broadcastVote()
}

func (p *Peer) ownVote() Vote { return Vote{p.config.ID, p.disk.CurrentEpoch, p.disk.Log.Last()} }

func (p *Peer) castVote(v Vote) {
	p.vote = v
	p.ballots[p.self] = ballot{true, Looking, p.round, v}
}

// broadcastVote sends the peer's vote to all other servers, and schedules a resend with exponential backoff.
func (p *Peer) broadcastVote() {
	for i, id := range p.config.Peers {
		if i != p.self {
			p.send(id, p.notification())
		}
	}
	p.resendTicks = p.backoff
	p.backoff = min(2*p.backoff, p.config.MaxNotify)
}

func (p *Peer) notification() Message {
	return Message{Kind: Notification, Role: p.role, Round: p.round,
		Leader: p.vote.Leader, Epoch: p.vote.Epoch, Zxid: p.vote.Zxid}
}

// handleNotification handles another server's vote or report of its leader. A peer that is no longer looking only
// answers votes, by reporting its own leader.
func (p *Peer) handleNotification(i int, m Message) {
	b := ballot{true, m.Role, m.Round, Vote{m.Leader, m.Epoch, m.Zxid}}
	switch {
	case p.role != Looking:
		if b.role == Looking {
			p.send(p.config.Peers[i], p.notification())
		}
	case b.role == Looking:
		p.handleVote(i, b)
	default:
		p.handleLeaderReport(i, b)
	}
}

// handleVote handles the vote of a server that is also looking. Only votes from the same round are counted together. If
// the vote is from a newer round, the peer joins that round; if it is from an older one, the peer replies with its own
// vote.
func (p *Peer) handleVote(i int, b ballot) {
	switch {
	case b.round < p.round:
		p.send(p.config.Peers[i], p.notification())
		return
	case b.round > p.round:
		p.round = b.round
		clear(p.ballots)
		v := p.ownVote()
		if b.vote.better(v) {
			v = b.vote
		}
		p.castVote(v)
		p.broadcastVote()
	case b.vote.better(p.vote):
		p.castVote(b.vote)
		p.broadcastVote()
	}
	p.ballots[i] = b
}

// handleLeaderReport handles a notification from a server that is following or leading. The peer joins a leader once a
// quorum reports that leader and the leader itself confirms it. If the peer has just failed to join, for example
// because it has accepted a higher epoch, it waits for the next call to Tick before it tries again.
func (p *Peer) handleLeaderReport(i int, b ballot) {
	if b.round == p.round {
		p.ballots[i] = b
		if p.tryJoin(p.ballots, b) {
			return
		}
	}
	p.outOfElection[i] = b
	p.tryJoin(p.outOfElection, b)
}

func (p *Peer) tryJoin(ballots []ballot, b ballot) bool {
	if p.joinFailed || p.countAgreeing(ballots, b) < p.quorum || !p.checkLeader(ballots, b) {
		return false
	}
	p.round = b.round
	p.elect(b.vote)
	return true
}

// checkLeader reports whether the leader named in b has confirmed that it is leading (FastLeaderElection.checkLeader).
// A ballot that names this peer is accepted only if it is from the current round.
func (p *Peer) checkLeader(ballots []ballot, b ballot) bool {
	if b.vote.Leader == p.config.ID {
		return b.round == p.round
	}
	i := slices.Index(p.config.Peers, b.vote.Leader)
	return i >= 0 && ballots[i].received && ballots[i].role == Leading
}

func (p *Peer) countAgreeing(ballots []ballot, b ballot) int {
	n := 0
	for _, other := range ballots {
		if other.agrees(b) {
			n++
		}
	}
	return n
}

// tickLooking ends the election if a quorum agrees, and otherwise resends the vote when due. Deciding only on a tick
// gives better votes time to arrive, so that a slightly late server is not passed over
// (FastLeaderElection.finalizeWait).
func (p *Peer) tickLooking() {
	p.joinFailed = false
	if p.countAgreeing(p.ballots, p.ballots[p.self]) >= p.quorum {
		p.elect(p.vote)
		return
	}
	p.resendTicks--
	if p.resendTicks <= 0 {
		p.broadcastVote()
	}
}

func (p *Peer) elect(v Vote) {
	p.vote = v
	if v.Leader == p.config.ID {
		p.lead()
	} else {
		p.follow(v.Leader)
	}
}

// Connected notifies the peer of a new connection to another server. A peer that is looking resends its vote, which may
// have been lost.
func (p *Peer) Connected(to ID) {
	if p.role == Looking && to != p.config.ID {
		p.send(to, p.notification())
	}
}
