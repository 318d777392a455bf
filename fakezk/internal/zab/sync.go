package zab

// Leader side.

// synchronize sends a follower the messages that make its log match the leader's (LearnerHandler.syncFollower). From
// then on, the follower receives every proposal.
func (p *Peer) synchronize(i int) {
	l := &p.learners[i]
	op := Message{Kind: Diff, Zxid: l.lastZxid}
	log := &p.disk.Log
	rest, found := log.After(l.lastZxid)
	switch {
	case l.lastZxid > p.historyEnd():
		// The follower has logged proposals beyond the committed history. Their epoch was established, so the follower
		// already has all of that history. Truncate its log to that point and resend the outstanding proposals, so that
		// it acknowledges them again.
		op = Message{Kind: Trunc, Zxid: p.historyEnd()}
		rest, _ = log.After(p.historyEnd())
	case found:
	default:
		// The follower is too far behind, or its log diverges from the leader's before the end of the leader's history.
		// Send a snapshot. A real server does the same, because it cannot truncate a log across epochs.
		op = Message{Kind: Snap, Zxid: p.disk.Delivered}
		rest, _ = log.After(p.disk.Delivered)
	}
	p.sendLearner(i, op)
	for _, e := range rest {
		p.sendLearner(i, Message{Kind: Proposal, Zxid: e.Zxid, Txn: e.Txn})
		if e.Zxid <= p.historyEnd() {
			p.sendLearner(i, Message{Kind: Commit, Zxid: e.Zxid})
		}
	}
	p.sendLearner(i, Message{Kind: NewLeader, Zxid: MakeZxid(p.epoch, 0)})
	l.stage, l.idleTicks = syncing, 0
}

// historyEnd returns the zxid up to which the leader's log is committed, or will be once a quorum establishes the
// leader. It is safe to send commits up to this zxid early, because a follower delivers nothing before it receives
// UpToDate.
func (p *Peer) historyEnd() Zxid {
	if p.phase == Broadcast {
		return p.disk.Delivered
	}
	return p.disk.Log.Last()
}

func (p *Peer) handleNewLeaderAck(i int, m Message) {
	if m.Zxid != MakeZxid(p.epoch, 0) {
		return
	}
	l := &p.learners[i]
	// Committed transactions need no individual acks, and may have been sent in a snapshot.
	l.stage, l.ackedZxid, l.lagTicks = synced, max(m.Zxid, p.disk.Delivered), 0
	if p.phase == Broadcast {
		p.sendLearner(i, Message{Kind: UpToDate})
	} else {
		p.maybeEstablish()
	}
}

// maybeEstablish starts the broadcast phase once a quorum has the leader's history. That commits the whole history,
// including proposals that no earlier leader committed.
func (p *Peer) maybeEstablish() {
	if p.countServers(func(l *learner) bool { return l.stage == synced }) < p.quorum {
		return
	}
	p.deliver(p.disk.Log.Last())
	p.phase, p.phaseTicks = Broadcast, 0
	p.vote.Epoch = p.epoch // all servers must report the same epoch to a server that is looking
	p.emitStatus()
	for i := range p.learners {
		if p.learners[i].stage == synced {
			p.sendLearner(i, Message{Kind: UpToDate})
		}
	}
}

// Follower side.

// syncState buffers the history that a follower is receiving. None of it is persisted before the NewLeader message
// arrives, because a partial history would not match that of any leader.
type syncState struct {
	op      Message // Diff, Trunc or Snap
	started bool
	done    bool // NewLeader has been acknowledged
	entries []Entry
}

func (p *Peer) beginSync(m Message) {
	if p.phase != Synchronization || p.sync.started {
		p.abandon()
		return
	}
	p.sync.op, p.sync.started = m, true
}

// handleNewLeader atomically adopts the leader's history and epoch, and acknowledges them.
func (p *Peer) handleNewLeader(m Message) {
	if p.phase != Synchronization || !p.sync.started || p.sync.done ||
		m.Zxid != MakeZxid(p.disk.AcceptedEpoch, 0) || !p.adoptHistory() {
		p.abandon()
		return
	}
	p.disk.CurrentEpoch = p.disk.AcceptedEpoch
	p.sync.done = true
	p.sendLeader(Message{Kind: Ack, Zxid: m.Zxid})
	for _, e := range p.sync.entries {
		if e.Zxid > p.commit { // not committed yet, so the leader needs the ack
			p.sendLeader(Message{Kind: Ack, Zxid: e.Zxid})
		}
	}
	p.sync.op.Txn, p.sync.entries = nil, nil
}

// adoptHistory applies the buffered history to the log. It reports false if the history does not match the log.
func (p *Peer) adoptHistory() bool {
	log := &p.disk.Log
	switch op := p.sync.op; op.Kind {
	case Diff:
		if op.Zxid != log.Last() {
			return false
		}
	case Trunc:
		if op.Zxid < p.disk.Delivered || !log.truncate(op.Zxid) {
			return false
		}
	case Snap:
		*log = Log{base: op.Zxid}
		// Restore the snapshot only if it is newer than the delivered state. A new leader may know of fewer commits
		// than this server, but its history still contains everything that this server has delivered.
		if op.Zxid > p.disk.Delivered {
			p.disk.Delivered = op.Zxid
			p.ready = append(p.ready, Effect{Action: Restore, Entry: Entry{op.Zxid, op.Txn}})
		}
	}
	for _, e := range p.sync.entries {
		log.append(e)
	}
	return true
}

func (p *Peer) handleUpToDate() {
	if p.phase != Synchronization || !p.sync.done {
		p.abandon()
		return
	}
	p.sync = syncState{}
	p.deliver(p.commit)
	p.phase = Broadcast
	p.vote.Epoch = p.disk.CurrentEpoch
	p.emitStatus()
}
