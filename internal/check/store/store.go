// Package store models a lock service for the exhaustive search.
//
// Requests run on the same server cores as in the simulator, but the clock advances only through explicit transitions.
// States are interned and transitions are memoized, so each distinct request runs once in each distinct state.
package store

import (
	"fmt"
	"slices"
	"time"

	"lockstep/internal/database"
	"lockstep/internal/database/sqlclient"
	"lockstep/internal/redis"
	"lockstep/internal/service/simenv"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// Request is a request to one of the services. Equal requests must share a pointer.
type Request struct {
	ZK      zk.Request
	Command []string
	SQL     string
	Values  []any
	Options database.Options
}

// Message is a reply or a notification. Equal messages share a pointer.
type Message struct {
	Err   error
	ZK    zk.Reply
	Redis redis.Reply
	SQL   sqlclient.Result

	Event zk.EventType // type of a znode notification
	Topic string       // znode or channel that a notification refers to, or Wakeup

	Blocked bool // the request has no reply yet and blocks on the server until a [Wakeup]
}

// A messageKey is shared only by equal messages. Formatting is slow, so it has text only for what cannot be compared.
type messageKey struct {
	text  string
	stat  zk.Stat
	event zk.EventType
}

func (m *Message) key() messageKey {
	if m.Event != 0 { // a znode notification has no other fields
		return messageKey{text: m.Topic, event: m.Event}
	}
	switch r := m.ZK.(type) {
	case nil:
		return messageKey{text: fmt.Sprintf("%v %#v %#v %s %v", m.Err, m.Redis, m.SQL, m.Topic, m.Blocked)}
	case *zk.StatReply:
		return messageKey{text: "stat", stat: r.Stat}
	case *zk.CreateReply:
		return messageKey{text: fmt.Sprintf("create %t %s", r.HasStat, r.Path), stat: r.Stat}
	case *wire.ChildrenReply:
		return messageKey{text: fmt.Sprintf("children %t %t %q", r.HasStat, r.Children == nil, r.Children), stat: r.Stat}
	default:
		return messageKey{text: fmt.Sprintf("%v %#v", m.Err, r)}
	}
}

// hasTimestamp reports whether a reply from Redis or a database contains a Unix time. m may be nil.
func (m *Message) hasTimestamp() bool {
	return m != nil && m.ZK == nil && HasTimestamp(fmt.Sprint(m.Redis)+formatLiterals(m.SQL.Rows...))
}

// Notification is an unsolicited message from the server.
type Notification struct {
	To int // recipient session, or AllSessions
	*Message
}

// AllSessions is the recipient of every znode event. The server model has no watches: clients track their own, so that
// a watch that a recipe can no longer wait for can be dropped from the state.
const AllSessions = -1

// OpKind is a kind of server transition. Its size leaves no padding in an [Op], which can then be compared in one piece.
type OpKind uint32

const (
	Serve        OpKind = iota // the server executes Request for Session
	ServeLate                  // like Serve, but with every remaining TTL capped at Arg milliseconds
	Disconnect                 // the connection of Session closes
	EndSession                 // the connection closes and the session ends
	Remove                     // the record with index Arg expires or is deleted
	Advance                    // the clock advances by Arg milliseconds; remaining TTLs are unchanged
	Failover                   // the server restarts with only its durable data
	TimeOut                    // the blocking pop or blocked statement of Session times out
	Cancel                     // Session cancels its blocked statement
	Touch                      // the znode with index Arg is written with the data that it has
	Replace                    // the znode with index Arg is deleted and created again, without data
	Orphan                     // the connection of Session closes, and its waiting SQL statement lives on
	ResumeOrphan               // the statement that [State.ReadyOrphan] reports continues
)

// Op is a server transition.
type Op struct {
	Kind    OpKind
	Session int32
	Arg     int64
	Request *Request
}

// Effect is the outcome of an [Op].
type Effect struct {
	To            *State
	Reply         *Message // nil if there is no reply, as when a SQL statement needs more steps
	Notifications []Notification
	Changes       []Change
	Renewals      []string // records whose lifetime is restarted
	ReadsTTL      bool     // the outcome may differ under ServeLate
	ReadsClock    bool
	ClockLag      time.Duration // age of the clock reading that a SQL statement used
	Unmodelled    string        // description of an operation that the model does not cover

	clock           int64    // clock reading that a SQL statement used, in Unix milliseconds, or 0
	writtenSubjects []string // subjects of the records that were written, even with the same contents
}

// A State is an interned snapshot of the server.
type State struct {
	ID      uint32
	Key     string
	Records []Record

	HasTiedNumbers bool // two children of one znode end in the same sequence number

	now          int64 // server clock in Unix milliseconds
	clockExposed bool  // clients may have read the clock, so absolute times matter
	server       server
	next         Memo[Op, Effect]
}

// Now returns the server's clock in Unix milliseconds.
func (s *State) Now() int64 { return s.now }

// hasExpiredTimestamp reports whether a stored timestamp will have expired at the given time.
func (s *State) hasExpiredTimestamp(at int64) bool {
	return slices.ContainsFunc(s.Records, func(r Record) bool { return r.TimestampExpired(at) })
}

// ClockExposed reports whether clients may have read the clock.
func (s *State) ClockExposed() bool { return s.clockExposed }

// ExposeClock makes absolute times part of every state, which is necessary if clients read the clock themselves. It
// must be called before the first transition.
func (m *Model) ExposeClock() { m.States[0].clockExposed = true }

// server is the common interface to the ZooKeeper, Redis and database cores.
type server interface {
	clone() server
	apply(op Op, from *State, e *Effect)
	// inspect returns the records and an encoding of all other state that clients can observe.
	inspect() (records []Record, rest string)
}

// Model holds the server states found so far. States[0] is the initial state.
type Model struct {
	States []*State
	Bytes  int // estimated memory use

	lease     time.Duration
	byKey     map[string]*State
	messages  map[messageKey]*Message
	reordered map[*Message][]*Message // see Reorder
	clocks    map[int64]string        // see relativeClock
	key       []byte                  // reused by intern
}

func newModel(s server, lease time.Duration) *Model {
	m := &Model{lease: lease, byKey: map[string]*State{}, messages: map[messageKey]*Message{}, reordered: map[*Message][]*Message{}}
	m.clocks = map[int64]string{}
	records, rest := s.inspect()
	m.intern(&State{Records: records, now: simenv.Epoch.UnixMilli(), server: s}, rest)
	return m
}

// ClockJump is how far the clock advances past a stored timestamp when the timestamp expires. The recipe decides when a
// timestamp is too old, so the jump must exceed any plausible grace period.
const ClockJump = 35 * 24 * time.Hour

// Apply returns the effect of a transition.
func (m *Model) Apply(from *State, op Op) *Effect {
	if e := from.next.Get(op); e != nil {
		return e
	}
	e := &Effect{}
	next := from.server.clone()
	now := from.now
	from.next.Add(op, e)
	if op.Kind == Remove && from.Records[op.Arg].Kind == Timestamp {
		op = Op{Kind: Advance, Arg: max(0, from.Records[op.Arg].ExpiresAt-now) + ClockJump.Milliseconds()}
	} else if op.Kind == Advance && from.hasExpiredTimestamp(now+op.Arg) {
		op.Arg += ClockJump.Milliseconds()
	}
	if op.Kind == Advance {
		now += op.Arg
	}
	next.apply(op, from, e)
	records, rest := next.inspect()
	records = TrackLifetimes(from.Records, records, now, m.lease)
	e.Changes = Diff(from.Records, records)
	if from.clockExposed && op.Request != nil {
		MarkOutdated(e.Changes, fmt.Sprint(*op.Request)+formatLiterals(op.Request.Values), now, m.lease)
	}
	MarkStalled(e.Changes, e.clock, now, m.lease)
	exposed := from.clockExposed || e.Reply.hasTimestamp()
	e.To = m.intern(&State{Records: records, now: now, clockExposed: exposed, server: next}, rest)
	for _, r := range records {
		if !slices.Contains(e.writtenSubjects, r.Subject) {
			continue
		}
		changed := slices.ContainsFunc(e.Changes, func(c Change) bool { return c.Name == r.Name })
		if !changed {
			e.Changes = append(e.Changes, Change{Record: r, Type: Renewed})
		}
		if r.Kind != Timestamp {
			continue
		}
		// The model's clock may not have advanced since the last write, so a fresh reading can equal the stored one.
		if isFresh := e.ReadsClock || !slices.Contains(from.Records, r); isFresh {
			e.Renewals = append(e.Renewals, r.Name)
		}
	}
	MarkForeign(e.Changes, int(op.Session))
	e.Reply = m.internMessage(e.Reply)
	for i := range e.Notifications {
		e.Notifications[i].Message = m.internMessage(e.Notifications[i].Message)
	}
	m.Bytes += 400
	return e
}

// Reduction: server states.
//
// Invariant: a state's key holds its records and everything else that a request can observe. It omits the order in
// which unrelated znodes were created, and the sessions that own nothing. Until a client may have read the clock, it
// holds timestamps relative to the clock, and only the order of those that are out of date.
//
// Soundness: states with equal keys answer every request alike. Shifting the clock and all timestamps together changes
// no comparison between them. Once a reply contains a time, the key holds absolute times.
//
// Weakens: a failed write and a closed session use up no zxid of their own, so a PASS assumes that a recipe relies only
// on the order of zxids.
//
// Tests: TestSearchWithoutRandomRuns, TestSearchModelsZooKeeperDetails.

func (m *Model) intern(s *State, rest string) *State {
	key := append(m.key[:0], rest...)
	for _, r := range s.Records {
		key = r.appendKey(key)
	}
	m.key = key
	if s.clockExposed {
		s.Key = fmt.Sprintf("%d %s", s.now, key)
	} else { // separate calls are faster, because most contents have no timestamp
		s.Key = m.relativeClock(s.now) + " " + relativizeTimestamps(string(key), s.now)
	}
	if known := m.byKey[s.Key]; known != nil {
		return known
	}
	s.ID = uint32(len(m.States))
	s.HasTiedNumbers = hasTiedNumbers(s.Records)
	m.States = append(m.States, s)
	m.byKey[s.Key] = s
	m.Bytes += 4096 + 8*len(key)
	return s
}

// relativeClock returns the clock's part of a state's key. Few readings occur, so it remembers each.
func (m *Model) relativeClock(now int64) string {
	if m.clocks[now] == "" {
		m.clocks[now] = relativizeTimestamps(fmt.Sprint(now), now)
	}
	return m.clocks[now]
}

func (m *Model) internMessage(x *Message) *Message {
	if x == nil {
		return nil
	}
	key := x.key()
	if m.messages[key] == nil {
		m.messages[key] = x
	}
	return m.messages[key]
}
