package zab

import "slices"

// Tick advances the peer's clock by 1/[Config.TickTime] of a server tick.
func (p *Peer) Tick() {
	switch p.role {
	case Looking:
		p.tickLooking()
	case Following:
		p.tickFollowing()
	case Leading:
		p.tickLeading()
	}
}

func (p *Peer) initLimit() int { return p.config.InitLimit * p.config.TickTime }
func (p *Peer) syncLimit() int { return p.config.SyncLimit * p.config.TickTime }

func (p *Peer) tickFollowing() {
	limit := p.initLimit()
	if p.phase == Broadcast || p.sync.done {
		limit = p.syncLimit()
	}
	p.idleTicks++
	if p.idleTicks > limit {
		p.abandon()
	} else if p.retryPending {
		p.connect()
	}
}

func (p *Peer) tickLeading() {
	p.phaseTicks++
	if p.phase != Broadcast {
		if p.phaseTicks > p.initLimit() {
			p.abandon()
		}
		return
	}
	for i := range p.learners {
		p.checkLearner(i)
	}
	if p.phaseTicks%p.config.TickTime == 0 &&
		p.countServers(func(l *learner) bool { return l.stage == synced }) < p.quorum {
		p.abandon()
		return
	}
	if p.phaseTicks%max(1, p.config.TickTime/2) == 0 {
		p.broadcast(Message{Kind: Ping, Zxid: p.disk.Log.Last()})
	}
}

// checkLearner advances the timers of the follower at index i. It disconnects the follower if it has been silent for
// too long, or has taken too long to acknowledge a proposal.
func (p *Peer) checkLearner(i int) {
	l := &p.learners[i]
	if l.stage == absent {
		return
	}
	limit := p.initLimit()
	if l.stage == synced {
		limit = p.syncLimit()
		l.lagTicks++
		if l.ackedZxid >= p.disk.Log.Last() {
			l.lagTicks = 0
		}
	}
	l.idleTicks++
	if l.idleTicks > limit || l.lagTicks > limit {
		p.dropLearner(i)
	}
}

// handlePing answers the leader's ping. If the ping shows that the follower has missed a proposal, the follower
// abandons the leader instead.
func (p *Peer) handlePing(m Message) {
	if m.Zxid > p.lastProposed() {
		p.abandon()
		return
	}
	p.sendLeader(Message{Kind: Ping, Zxid: p.lastProposed()})
}

// dropLearner closes the connection to a follower.
func (p *Peer) dropLearner(i int) {
	p.sendLearner(i, Message{Kind: Close})
	p.learners[i] = learner{}
}

// abandon stops following or leading, closes the associated connections and starts an election.
func (p *Peer) abandon() {
	if p.role == Following {
		p.sendLeader(Message{Kind: Close})
	}
	for i := range p.learners {
		if p.learners[i].stage != absent {
			p.dropLearner(i)
		}
	}
	p.startElection()
}

// handleClose handles the leader's closing of the connection, normally by starting an election. During discovery, the
// elected server may simply not be leading yet, so the follower first makes up to connectTries attempts to connect.
func (p *Peer) handleClose() {
	p.refusals++
	if p.phase == Discovery && p.refusals < connectTries {
		p.retryPending = true
	} else {
		p.startElection()
	}
}

// Lost notifies the peer that its connection to another server has broken, perhaps because that server crashed. A
// follower that loses its leader starts an election without waiting for syncLimit.
func (p *Peer) Lost(peer ID) {
	i, known := slices.BinarySearch(p.config.Peers, peer)
	switch {
	case !known:
	case p.role == Following && peer == p.leader:
		p.startElection()
	case p.role == Leading:
		p.learners[i] = learner{}
	}
}
