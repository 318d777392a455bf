package zab

// Propose assigns the next zxid to a transaction, logs it and sends it to the followers. It returns false if the peer
// is not an established leader, or if the epoch has run out of zxids.
func (p *Peer) Propose(txn any) (Zxid, bool) {
	if !p.Status().Leads() {
		return 0, false
	}
	z := max(p.disk.Log.Last(), MakeZxid(p.epoch, 0)) + 1
	if z.Epoch() != p.epoch { // the counter has overflowed, so a new epoch is needed (ZOOKEEPER-1277)
		p.abandon()
		return 0, false
	}
	p.disk.Log.append(Entry{z, txn})
	p.broadcast(Message{Kind: Proposal, Zxid: z, Txn: txn})
	p.advanceCommit()
	return z, true
}

// broadcast sends m to every follower that has been sent the leader's history.
func (p *Peer) broadcast(m Message) {
	for i := range p.learners {
		if p.learners[i].stage >= syncing {
			p.sendLearner(i, m)
		}
	}
}

func (p *Peer) handleProposalAck(i int, m Message) {
	l := &p.learners[i]
	if l.stage != synced || m.Zxid <= l.ackedZxid || m.Zxid > p.disk.Log.Last() {
		return
	}
	l.ackedZxid, l.lagTicks = m.Zxid, 0
	p.advanceCommit()
}

// advanceCommit commits, in order, the proposals that a quorum has logged. Followers log in order, so an ack also
// covers all earlier proposals.
func (p *Peer) advanceCommit() {
	if p.phase != Broadcast {
		return
	}
	rest, _ := p.disk.Log.After(p.disk.Delivered)
	for _, e := range rest {
		if p.countServers(func(l *learner) bool { return l.ackedZxid >= e.Zxid }) < p.config.CommitQuorum {
			return
		}
		p.broadcast(Message{Kind: Commit, Zxid: e.Zxid})
		p.deliver(e.Zxid)
	}
}

// handleProposal logs and acknowledges a proposal. Until the NewLeader message arrives, it instead buffers the proposal
// as part of the incoming history. If the proposal is out of sequence, the follower abandons the leader.
func (p *Peer) handleProposal(m Message) {
	last := p.lastProposed()
	if p.phase < Synchronization || !p.sync.started && p.phase != Broadcast || !m.Zxid.follows(last) {
		p.abandon()
		return
	}
	e := Entry{m.Zxid, m.Txn}
	if p.phase == Synchronization && !p.sync.done {
		p.sync.entries = append(p.sync.entries, e)
		return
	}
	p.disk.Log.append(e)
	p.sendLeader(Message{Kind: Ack, Zxid: m.Zxid})
}

// lastProposed returns the zxid at which the follower's history ends, including any buffered proposals.
func (p *Peer) lastProposed() Zxid {
	if !p.sync.started || p.sync.done {
		return p.disk.Log.Last()
	}
	if n := len(p.sync.entries); n > 0 {
		return p.sync.entries[n-1].Zxid
	}
	return p.sync.op.Zxid
}

// handleCommit records a commit and, in the broadcast phase, delivers the committed transactions. If the follower has
// not received the proposal, it abandons the leader.
func (p *Peer) handleCommit(m Message) {
	if m.Zxid > p.lastProposed() {
		p.abandon()
		return
	}
	p.commit = max(p.commit, m.Zxid)
	if p.phase == Broadcast {
		p.deliver(p.commit)
	}
}
