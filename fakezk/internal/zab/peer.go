package zab

import (
	"fmt"
	"slices"
)

// A Role is a server's role in the ensemble.
type Role uint8

const (
	Looking Role = iota
	Following
	Leading
)

var roleNames = [...]string{"looking", "following", "leading"}

func (r Role) String() string {
	if int(r) >= len(roleNames) {
		return fmt.Sprintf("role %d", uint8(r))
	}
	return roleNames[r]
}

// A Phase is a stage of the protocol.
type Phase uint8

const (
	Election Phase = iota
	Discovery
	Synchronization
	Broadcast
)

var phaseNames = [...]string{"election", "discovery", "synchronization", "broadcast"}

func (p Phase) String() string { return phaseNames[p] }

// Persistent is the state that a server keeps on disk.
type Persistent struct {
	// AcceptedEpoch is the newest epoch that the server has accepted; it takes part in no older one. CurrentEpoch is
	// the epoch of the leader whose history the log holds. CurrentEpoch <= AcceptedEpoch, and no proposal in the log is
	// from a later epoch than CurrentEpoch.
	AcceptedEpoch, CurrentEpoch int64

	Log Log

	// Delivered is the zxid of the last delivered transaction, which is in the log or is its base. The host must keep
	// its state as of this zxid across a crash. A real server rebuilds that state from its snapshot and log.
	Delivered Zxid
}

// A Peer is the Zab state machine of one server.
type Peer struct {
	config Config
	self   int // this server's index in config.Peers
	quorum int // size of a majority

	disk Persistent

	// The remaining fields are lost in a crash.

	role   Role
	phase  Phase
	leader ID // 0 while looking

	// Election state. The vote and round are kept after the election, to answer servers that are still looking.
	round         int64
	vote          Vote
	ballots       []ballot // votes of this round, by peer index
	outOfElection []ballot // votes of servers that are following or leading, by peer index
	joinFailed    bool     // an attempt to follow has failed since the last call to Tick
	resendTicks   int      // calls to Tick until the vote is resent
	backoff       int      // next value of resendTicks

	// Follower state.
	conn         int64 // number of the connection to the leader
	refusals     int   // times the leader has refused the connection
	retryPending bool  // the follower reconnects on the next call to Tick
	idleTicks    int   // calls to Tick since the leader's last message
	sync         syncState
	commit       Zxid // highest zxid known to be committed

	// Leader state.
	epoch      int64 // epoch that this server leads; 0 until it is chosen
	phaseTicks int   // calls to Tick in this phase
	learners   []learner

	ready, lastReady []Effect
}

// New returns a peer with an empty disk. Call [Peer.Start] to start it.
func New(c Config) (*Peer, error) {
	if err := c.normalize(); err != nil {
		return nil, err
	}
	n := len(c.Peers)
	return &Peer{
		config: c, self: slices.Index(c.Peers, c.ID), quorum: n/2 + 1,
		ballots: make([]ballot, n), outOfElection: make([]ballot, n), learners: make([]learner, n),
	}, nil
}

// Start starts the peer, or restarts it after a crash with only its persistent state.
func (p *Peer) Start() {
	p.round, p.conn, p.joinFailed = 0, int64(p.self), false
	clear(p.ready)
	p.ready = p.ready[:0]
	p.startElection()
}

// Step handles a message from another server.
func (p *Peer) Step(from ID, m Message) {
	i, known := slices.BinarySearch(p.config.Peers, from)
	switch {
	case !known || i == p.self:
	case m.Kind == Notification:
		p.handleNotification(i, m)
	case p.role == Leading && m.Kind == FollowerInfo:
		p.handleFollowerInfo(i, m)
	case p.role == Leading && p.learners[i].stage != absent && p.learners[i].conn == m.Conn:
		p.stepLeader(i, m)
	case p.role == Following && from == p.leader && m.Conn == p.conn:
		p.stepFollower(m)
	case m.Kind != Close: // the connection is unknown or already closed
		p.send(from, Message{Kind: Close, Conn: m.Conn})
	}
}

func (p *Peer) stepLeader(i int, m Message) {
	l := &p.learners[i]
	l.idleTicks = 0
	switch m.Kind {
	case AckEpoch:
		p.handleAckEpoch(i, m)
	case Ack:
		if l.stage == syncing {
			p.handleNewLeaderAck(i, m)
		} else {
			p.handleProposalAck(i, m)
		}
	case Close:
		p.learners[i] = learner{}
	}
}

func (p *Peer) stepFollower(m Message) {
	p.idleTicks = 0
	switch m.Kind {
	case LeaderInfo:
		p.handleLeaderInfo(m)
	case Diff, Trunc, Snap:
		p.beginSync(m)
	case NewLeader:
		p.handleNewLeader(m)
	case UpToDate:
		p.handleUpToDate()
	case Proposal:
		p.handleProposal(m)
	case Commit:
		p.handleCommit(m)
	case Ping:
		p.handlePing(m)
	case Close:
		p.handleClose()
	}
}

// ID returns the server's ID.
func (p *Peer) ID() ID { return p.config.ID }

// Status describes a server's role and phase. The server may serve clients only in the Broadcast phase. On entering
// that phase, its host's state includes every transaction committed in earlier epochs.
type Status struct {
	Role   Role
	Phase  Phase
	Leader ID    // the server's own ID while leading; 0 while looking
	Epoch  int64 // the server's currentEpoch
}

// Status returns the peer's current status.
func (p *Peer) Status() Status { return Status{p.role, p.phase, p.leader, p.disk.CurrentEpoch} }

// Leads reports whether the server is an established leader.
func (s Status) Leads() bool { return s.Role == Leading && s.Phase == Broadcast }

func (s Status) String() string {
	switch s.Role {
	case Following:
		return fmt.Sprintf("following %d, %v, epoch %d", s.Leader, s.Phase, s.Epoch)
	case Leading:
		return fmt.Sprintf("leading, %v, epoch %d", s.Phase, s.Epoch)
	}
	return s.Role.String()
}
