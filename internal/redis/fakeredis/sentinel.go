package fakeredis

import (
	"cmp"
	"slices"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/splitmix"
	"lockstep/sim"
	"lockstep/trace"
)

// Watch is the configuration shared by a group of sentinels.
type Watch struct {
	Servers   []trace.Node // monitored servers; the first is the initial master
	Sentinels []trace.Node
	Quorum    int           // sentinels that must agree that the master is down; 0 means a majority
	DownAfter time.Duration // time without a pong after which a master is down (down-after-milliseconds)
	Seed      uint64
}

// A Sentinel monitors a master and its replicas. When a quorum of sentinels considers the master down, they elect a
// leader, which promotes a replica.
type Sentinel struct {
	Watch
	self             trace.Node
	conns            []sim.Connection
	master           trace.Node
	epoch            int64 // epoch in which the current master was promoted
	statuses         []serverStatus
	rand             splitmix.Rand
	subjectivelyDown bool // this sentinel considers the master down
	objectivelyDown  bool // a quorum considers the master down
	downVoters       []trace.Node
	election         election
}

// serverStatus is a sentinel's record of one server.
type serverStatus struct {
	lastPong      trace.Time // time of the last pong
	offset        int64
	master        trace.Node // master that the server reports, or NoNode
	mismatchSince trace.Time // when the server began to report the wrong master, or -1
}

// election holds a sentinel's state in the election of a failover leader.
type election struct {
	epoch           int64 // highest epoch voted in or adopted with a new master
	votedEpoch      int64 // highest epoch voted in
	campaignPending bool  // a timer to request votes is pending
	votes           int
	chosenReplica   trace.Node // replica being promoted, or NoNode
	startTime       trace.Time // when this sentinel last started or voted in a failover; 0 after a master switch
}

// Sentinel timing parameters. The message intervals are the same as in Redis.
const (
	sentinelTick     = 100 * time.Millisecond
	pingInterval     = time.Second
	maxCampaignDelay = time.Second      // maximum random delay before requesting votes
	demotionDelay    = 8 * time.Second  // how long a former master may claim that role before it is demoted
	maxPongAge       = 5 * pingInterval // a replica is eligible only if it has answered within this time
	// failoverTimeout corresponds to Redis's failover-timeout setting. It limits how long the chosen replica may take
	// to become the master, and how long a replica may follow the wrong master. A failed failover is retried after
	// twice this time.
	failoverTimeout = 3 * time.Minute
)

// Failover is the maximum duration of a failover once the master is considered down, provided that the sentinels can
// reach each other.
const Failover = maxCampaignDelay + 4*pingInterval

// Sentinel timer kinds.
const (
	timerTick int32 = iota
	timerPing
	timerElect
)

// NewSentinel returns one sentinel of the group that w describes.
func NewSentinel(w Watch) *Sentinel {
	w.Quorum = cmp.Or(w.Quorum, len(w.Sentinels)/2+1)
	return &Sentinel{Watch: w, master: w.Servers[0], election: election{chosenReplica: trace.NoNode}}
}

// Start begins monitoring. The current master and the epochs survive a restart.
func (s *Sentinel) Start(p sim.Handle) {
	s.self = p.Node()
	s.rand = splitmix.New(s.Seed + uint64(s.self) + uint64(s.epoch)<<32)
	s.conns = nil
	s.statuses = make([]serverStatus, len(s.Servers))
	for i := range s.statuses {
		s.statuses[i] = serverStatus{lastPong: p.Now(), master: s.master, mismatchSince: -1}
	}
	s.resetFailover()
	s.traceRole(p)
	p.After(sentinelTick, sim.Timer{Kind: timerTick}, true)
	// Stagger the sentinels' pings.
	p.After(time.Duration(s.rand.Int63n(int64(pingInterval))), sim.Timer{Kind: timerPing}, true)
}

// resetFailover clears the down state and any failover in progress.
func (s *Sentinel) resetFailover() {
	s.subjectivelyDown, s.objectivelyDown, s.downVoters = false, false, nil
	s.election.campaignPending, s.election.votes, s.election.chosenReplica = false, 0, trace.NoNode
}

func (s *Sentinel) traceRole(p sim.Handle) {
	p.Trace().SetServerRole(p.Node(), trace.ServerRole{Kind: trace.Sentinel, Of: s.master})
}

// statusOf returns the record of a server.
func (s *Sentinel) statusOf(server trace.Node) *serverStatus {
	return &s.statuses[slices.Index(s.Servers, server)]
}

func (s *Sentinel) newMessage(kind peerKind, n int64, server trace.Node) *peerMessage {
	return &peerMessage{kind: kind, number: n, target: server}
}

// broadcast sends m to all other sentinels.
func (s *Sentinel) broadcast(p sim.Handle, m *peerMessage) {
	for _, n := range s.Sentinels {
		if n != s.self {
			p.Send(n, m)
		}
	}
}

// Fire implements [sim.Node].
func (s *Sentinel) Fire(p sim.Handle, t sim.Timer) {
	switch t.Kind {
	case timerTick:
		s.tick(p)
		p.After(sentinelTick, t, true)
	case timerPing:
		for _, n := range s.Servers {
			p.Send(n, &peerMessage{kind: msgPing})
		}
		if s.subjectivelyDown && !s.objectivelyDown {
			s.broadcast(p, s.newMessage(msgIsDown, 0, s.master))
		}
		p.After(pingInterval, t, true)
	case timerElect:
		s.campaign(p)
	}
}

// traceDecision records a decision about a server in the trace, as the cause of the events that follow.
func (s *Sentinel) traceDecision(p sim.Handle, what trace.WorkKind, server trace.Node) {
	p.Event(trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.WorkInfo{Kind: what, About: server}})
}

// tick runs the periodic checks: it updates the master's down state, and starts or abandons a failover.
func (s *Sentinel) tick(p sim.Handle) {
	unresponsive := p.Now().Sub(s.statusOf(s.master).lastPong) > s.DownAfter
	e := &s.election
	if e.chosenReplica != trace.NoNode && p.Now().Sub(e.startTime) > failoverTimeout {
		s.traceDecision(p, trace.Abandons, e.chosenReplica)
		e.chosenReplica = trace.NoNode
	}
	switch {
	case !unresponsive && s.subjectivelyDown && e.chosenReplica == trace.NoNode:
		s.traceDecision(p, trace.Answers, s.master)
		s.resetFailover()
	case unresponsive && !s.subjectivelyDown:
		s.subjectivelyDown, s.downVoters = true, []trace.Node{s.self}
		s.traceDecision(p, trace.Suspects, s.master)
		s.broadcast(p, s.newMessage(msgIsDown, 0, s.master))
		s.checkQuorum(p)
	case s.objectivelyDown && !e.campaignPending && (e.startTime == 0 || p.Now().Sub(e.startTime) > 2*failoverTimeout):
		e.campaignPending = true // a random delay avoids split votes
		p.After(time.Duration(s.rand.Int63n(int64(maxCampaignDelay))), sim.Timer{Kind: timerElect}, true)
	}
	s.reconfigureStrays(p)
}

// campaign requests votes from the other sentinels. It does nothing if the master has recovered, or if this sentinel
// has voted for another since the campaign was scheduled.
func (s *Sentinel) campaign(p sim.Handle) {
	e := &s.election
	if !s.objectivelyDown || !e.campaignPending {
		return
	}
	e.campaignPending, e.startTime = false, p.Now()
	e.epoch++
	e.votedEpoch, e.votes = e.epoch, 1
	s.traceDecision(p, trace.Campaigns, s.master)
	s.broadcast(p, s.newMessage(msgRequestVote, e.epoch, s.master))
	s.promoteIfElected(p)
}

// checkQuorum marks the master as objectively down once a quorum agrees.
func (s *Sentinel) checkQuorum(p sim.Handle) {
	if s.subjectivelyDown && !s.objectivelyDown && len(s.downVoters) >= s.Quorum {
		s.objectivelyDown = true
		p.Event(trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.WorkInfo{Kind: trace.Agrees, About: s.master,
			Count: int32(len(s.downVoters)), Of: int32(len(s.Sentinels))}})
	}
}

// promoteIfElected promotes the eligible replica with the highest offset, if this sentinel has enough votes.
func (s *Sentinel) promoteIfElected(p sim.Handle) {
	e := &s.election
	if e.chosenReplica != trace.NoNode || e.votes < max(s.Quorum, len(s.Sentinels)/2+1) {
		return
	}
	best := -1
	for i, n := range s.Servers {
		st := &s.statuses[i]
		if n != s.master && p.Now().Sub(st.lastPong) < maxPongAge && (best < 0 || st.offset > s.statuses[best].offset) {
			best = i
		}
	}
	if best < 0 {
		s.traceDecision(p, trace.FindsNoReplica, s.master)
		return
	}
	e.chosenReplica = s.Servers[best]
	s.traceDecision(p, trace.Chooses, e.chosenReplica)
	p.Send(e.chosenReplica, &peerMessage{kind: msgReplicaOf, target: trace.NoNode})
}

// reconfigureStrays tells misconfigured servers to replicate the current master. It waits for demotionDelay if a server
// claims to be a master, and for failoverTimeout if it follows the wrong master. It does nothing while the master is
// down or a promotion is in progress.
func (s *Sentinel) reconfigureStrays(p sim.Handle) {
	if s.subjectivelyDown || s.election.chosenReplica != trace.NoNode {
		return
	}
	for i, n := range s.Servers {
		st, limit := &s.statuses[i], demotionDelay
		if st.master != trace.NoNode {
			limit = failoverTimeout
		}
		if n != s.master && st.master != s.master && st.mismatchSince >= 0 && p.Now().Sub(st.mismatchSince) > limit {
			st.mismatchSince = -1
			p.Send(n, s.newMessage(msgReplicaOf, 0, s.master))
		}
	}
}

// switchMaster adopts the master that was promoted in the given epoch, and ends any failover in progress.
func (s *Sentinel) switchMaster(p sim.Handle, master trace.Node, epoch int64) {
	s.master, s.epoch = master, epoch
	s.election.epoch = max(s.election.epoch, epoch)
	s.election.startTime = 0 // only an incomplete failover delays the next one
	s.statusOf(master).lastPong = p.Now()
	s.resetFailover()
	s.traceRole(p)
}

// Recv implements [sim.Node].
func (s *Sentinel) Recv(p sim.Handle, from trace.Node, m sim.Message) {
	switch m := m.(type) {
	case *sim.Request:
		s.conns = append(slices.DeleteFunc(s.conns, func(c sim.Connection) bool { return c.Peer == from }), sim.Connection{Peer: from, Conn: m.Conn})
		reply := redis.Text(p.Trace().Name(s.master))
		p.Send(from, &sim.Response{Conn: m.Conn, Message: &commandReply{cmd: m.Message.(*command), reply: reply}})
	case sim.Hangup:
		s.conns = slices.DeleteFunc(s.conns, func(c sim.Connection) bool { return c.Peer == from && c.Conn == m.Conn })
	case *peerMessage:
		s.handlePeerMessage(p, from, m)
	}
}

func (s *Sentinel) handlePeerMessage(p sim.Handle, from trace.Node, m *peerMessage) {
	e := &s.election
	switch m.kind {
	case msgPong:
		st := s.statusOf(from)
		st.lastPong, st.offset, st.master = p.Now(), m.number, m.target
		switch {
		case m.target == s.master:
			st.mismatchSince = -1
		case st.mismatchSince < 0:
			st.mismatchSince = p.Now()
		}
		if from == e.chosenReplica && m.target == trace.NoNode {
			s.finishFailover(p)
		}
	case msgIsDown:
		if s.subjectivelyDown && m.target == s.master {
			p.Send(from, s.newMessage(msgDown, 0, s.master))
		}
	case msgDown:
		if m.target == s.master && !slices.Contains(s.downVoters, from) {
			s.downVoters = append(s.downVoters, from)
			s.checkQuorum(p)
		}
	case msgRequestVote:
		if m.number > e.votedEpoch && m.target == s.master {
			e.epoch, e.votedEpoch, e.startTime, e.campaignPending = max(e.epoch, m.number), m.number, p.Now(), false
			p.Send(from, s.newMessage(msgVote, m.number, s.master))
		}
	case msgVote:
		if m.number == e.epoch && e.votedEpoch == m.number {
			e.votes++
			s.promoteIfElected(p)
		}
	case msgNewMaster:
		if m.number > s.epoch {
			s.switchMaster(p, m.target, m.number)
		}
	}
}

// finishFailover completes a failover once the chosen replica reports that it is a master.
func (s *Sentinel) finishFailover(p sim.Handle) {
	next, old := s.election.chosenReplica, s.master
	s.switchMaster(p, next, s.election.epoch)
	p.Event(trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.WorkInfo{Kind: trace.Replaces, About: next, Before: old}})
	for _, n := range s.Servers {
		if n != next && n != old {
			p.Send(n, s.newMessage(msgReplicaOf, 0, next))
		}
	}
	s.broadcast(p, s.newMessage(msgNewMaster, s.epoch, next))
}

// Connections returns the sentinel's client connections.
func (s *Sentinel) Connections() []sim.Connection { return s.conns }
