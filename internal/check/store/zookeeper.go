package store

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/service/simenv"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// VisibleStat specifies which znode metadata a recipe can observe. All other metadata is zeroed in replies and omitted
// from the state, because most of it grows without bound.
type VisibleStat struct {
	Czxid, Mzxid, Pzxid bool
	Version, Cversion   bool
	Sessions            bool // ephemeralOwner and the client's own session ID
	Sizes               bool // dataLength and numChildren
	Times               bool // ctime and mtime, which are not modeled
	Sequence            bool // the counter for sequential names
	Emptied             bool // Record.Emptied, which no recipe can observe, but on which a Replace depends

	Offset CounterSet // counters that clients see with an offset; see ExtractCounters
}

// AnyZxid reports whether the recipe can observe one of a znode's zxids.
func (v *VisibleStat) AnyZxid() bool { return v.Czxid || v.Mzxid || v.Pzxid }

type zkServer struct {
	core *zkcore.Core
	// sessions holds the session IDs. EndSession only deletes a session's ephemeral znodes and leaves it open, so that
	// servers with equal trees are in equal states.
	sessions []int64
	visible  VisibleStat

	cachedCounters []znodeCounters
}

// NewZooKeeper returns a model of a standalone ZooKeeper server.
func NewZooKeeper(tree []zk.Znode, sessions int, visible VisibleStat) (*Model, error) {
	s := &zkServer{core: zkcore.New(zkcore.Options{ServerID: 1, Epoch: simenv.Epoch.UnixMilli()}), visible: visible}
	for range sessions {
		reply, _ := s.core.Connect(0, &wire.ConnectRequest{})
		s.sessions = append(s.sessions, reply.Session)
	}
	for _, z := range tree {
		if err := s.serve(0, zk.NewCreate(z.Path, z.Data, zk.Persistent, nil, 0), &Effect{}).Err; err != nil && err != zk.ErrNodeExists {
			return nil, fmt.Errorf("cannot create %s: %w", z.Path, err)
		}
	}
	for _, z := range tree {
		if z.Next != 0 {
			s.core.SetNextSequence(z.Path, z.Next)
		}
	}
	return newModel(s, 0), nil
}

func (s *zkServer) clone() server {
	return &zkServer{core: s.core.Clone(), sessions: s.sessions, visible: s.visible}
}

// Event and Expiring implement zkcore.Sink. They do nothing, because the core holds no watches and its sessions never
// time out.
func (*zkServer) Event(int64, zk.Event) {}
func (*zkServer) Expiring(int64)        {}

func (s *zkServer) apply(op Op, from *State, e *Effect) {
	switch op.Kind {
	case Serve:
		e.Reply = s.serve(op.Session, s.removeOffset(op.Request.ZK), e)
		if e.Reply.Err != nil {
			s.core = from.server.(*zkServer).core // roll back: a failed write would only consume a zxid
		}
	case EndSession:
		for _, path := range slices.Clone(s.core.Ephemerals(s.sessions[op.Session])) {
			s.serve(op.Session, &zk.DeleteRequest{Path: path, Version: -1}, e)
		}
		e.Reply = &Message{}
	case Remove:
		s.serve(0, &zk.DeleteRequest{Path: from.Records[op.Arg].Name, Version: -1}, e)
	case Touch:
		r := &from.Records[op.Arg]
		s.serve(0, &zk.SetDataRequest{Path: r.Name, Data: []byte(r.Value), Version: -1}, e)
	case Replace:
		path := from.Records[op.Arg].Name
		s.serve(0, &zk.DeleteRequest{Path: path, Version: -1}, e)
		s.serve(0, zk.NewCreate(path, nil, zk.Persistent, nil, 0), e)
	}
}

func (s *zkServer) serve(session int32, r zk.Request, e *Effect) *Message {
	header, reply, _ := s.core.Request(0, s.sessions[session], 1, r, s)
	s.checkModelled(r, e)
	if header.Err != zk.OK {
		return &Message{Err: header.Err}
	}
	multi, ok := r.(*wire.MultiRequest)
	if !ok {
		return &Message{ZK: s.completeOp(r, reply, e)}
	}
	for _, op := range multi.Ops {
		s.checkModelled(op, e)
	}
	results, err := wire.MultiOutcome(reply.(*wire.MultiReply))
	if err != nil {
		return &Message{Err: err}
	}
	for i, op := range multi.Ops {
		results[i].Reply = s.completeOp(op, results[i].Reply, e)
	}
	return &Message{ZK: reply}
}

// StatTimes is the value of Effect.Unmodelled for a request whose reply has times that the recipe may read.
const StatTimes = "the ctime or mtime of a znode"

// checkModelled sets e.Unmodelled if the outcome of a request depends on something that is not part of the state. The
// check then cannot pass.
func (s *zkServer) checkModelled(r zk.Request, e *Effect) {
	create, _ := r.(*zk.CreateRequest)
	switch {
	case !s.visible.Version && wire.VersionOf(r) != zk.AnyVersion:
		e.Unmodelled = `a version passed without "version ="`
	case !s.visible.Sequence && create != nil && create.Mode.IsSequential():
		e.Unmodelled = `a sequence flag passed without "sequence ="`
	case s.visible.Times && slices.Contains([]zk.Op{zk.OpExists, zk.OpGetData, zk.OpSetData}, r.Op()):
		e.Unmodelled = StatTimes
	}
}

// completeOp records the effects of a successful operation, and returns the visible part of its reply.
func (s *zkServer) completeOp(r zk.Request, reply zk.Reply, e *Effect) zk.Reply {
	notify := func(event zk.EventType, path string) {
		e.Notifications = append(e.Notifications, Notification{AllSessions, &Message{Event: event, Topic: path}})
	}
	switch r := r.(type) {
	case *zk.CreateRequest:
		path := reply.(*zk.CreateReply).Path
		notify(zk.EventCreated, path)
		notify(zk.EventChildrenChanged, zk.Parent(path))
	case *zk.DeleteRequest:
		notify(zk.EventDeleted, r.Path)
		notify(zk.EventChildrenChanged, zk.Parent(r.Path))
	case *zk.SetDataRequest:
		notify(zk.EventDataChanged, r.Path)
		e.writtenSubjects = append(e.writtenSubjects, r.Path)
		e.Renewals = append(e.Renewals, r.Path)
	}
	switch r := reply.(type) {
	case *zk.CreateReply:
		reply = &zk.CreateReply{Path: r.Path}
	case *zk.StatReply:
		reply = &zk.StatReply{Stat: s.maskStat(r.Stat)}
	case *wire.DataReply:
		reply = &wire.DataReply{Data: r.Data, Stat: s.maskStat(r.Stat)}
	case *wire.ChildrenReply:
		reply = &wire.ChildrenReply{Children: slices.Clone(r.Children)}
	}
	return reply
}

func (s *zkServer) maskStat(stat zk.Stat) zk.Stat {
	v := &s.visible
	stat = s.addOffsets(stat)
	return zk.Stat{
		Czxid:          keepIf(v.Czxid, stat.Czxid),
		Mzxid:          keepIf(v.Mzxid, stat.Mzxid),
		Pzxid:          keepIf(v.Pzxid, stat.Pzxid),
		Ctime:          keepIf(v.Times, stat.Ctime),
		Mtime:          keepIf(v.Times, stat.Mtime),
		Version:        keepIf(v.Version, stat.Version),
		Cversion:       keepIf(v.Cversion, stat.Cversion),
		DataLength:     keepIf(v.Sizes, stat.DataLength),
		NumChildren:    keepIf(v.Sizes, stat.NumChildren),
		EphemeralOwner: keepIf(v.Sessions, stat.EphemeralOwner),
	}
}

func keepIf[T any](visible bool, value T) (zero T) {
	if visible {
		return value
	}
	return zero
}

// SessionID returns the ZooKeeper ID of a session, or 0 if the recipe cannot observe it.
func (m *Model) SessionID(session int32) int64 {
	if s, ok := m.States[0].server.(*zkServer); ok && s.visible.Sessions {
		return s.sessions[session]
	}
	return 0
}

func (s *zkServer) inspect() ([]Record, string) {
	all := znodes(s.core, make([]zkcore.Znode, 0, usualZnodes))
	records := make([]Record, 0, len(all))
	rest := make([]byte, 0, 256)
	for i := range all {
		z := &all[i]
		r := znodeRecord(z)
		r.Session = slices.Index(s.sessions, z.Stat.EphemeralOwner)
		records = append(records, r)
		stat := s.maskStat(z.Stat)
		if s.visible.Sequence {
			stat.Cversion = s.sequenceState(z.Stat)
		}
		for _, n := range [...]int64{int64(z.Mode), stat.Czxid, stat.Mzxid, stat.Pzxid, int64(stat.Version)} {
			rest = append(strconv.AppendInt(rest, n, 10), ',')
		}
		rest = append(strconv.AppendInt(rest, int64(stat.Cversion), 10), ';')
		if s.visible.Emptied && r.Emptied {
			rest = append(rest, "emptied;"...)
		}
	}
	if s.visible.AnyZxid() {
		rest = fmt.Append(rest, s.offsetZxid(s.core.Zxid()))
	}
	return records, string(rest)
}

// ZnodeRecords returns a record for each znode outside /zookeeper, in the order of [znodes].
func ZnodeRecords(core *zkcore.Core) []Record {
	all := znodes(core, make([]zkcore.Znode, 0, usualZnodes))
	records := make([]Record, len(all))
	for i := range all {
		records[i] = znodeRecord(&all[i])
		records[i].Session = int(all[i].Stat.EphemeralOwner)
	}
	return records
}

// usualZnodes is the capacity of a list of znodes that stays on the stack.
const usualZnodes = 8

// znodes fills an empty list with the znodes outside /zookeeper. Those whose paths differ only in digits are in order of creation, which
// identifies them regardless of their numbers. The others are in order of path, so that states do not differ merely in the
// order of unrelated requests.
func znodes(core *zkcore.Core, all []zkcore.Znode) []zkcore.Znode {
	for z := range core.Znodes() {
		isReserved := z.Path == "/zookeeper" || strings.HasPrefix(z.Path, "/zookeeper/")
		if !isReserved {
			all = append(all, *z)
		}
	}
	slices.SortStableFunc(all, func(a, b zkcore.Znode) int {
		return cmp.Or(compareWithoutDigits(a.Path, b.Path), cmp.Compare(a.Stat.Czxid, b.Stat.Czxid))
	})
	return all
}

// compareWithoutDigits compares two strings as if their digits had been removed.
func compareWithoutDigits(a, b string) int {
	for ; ; a, b = a[1:], b[1:] {
		a, b = trimLeadingDigits(a), trimLeadingDigits(b)
		if a == "" || b == "" || a[0] != b[0] {
			return strings.Compare(a, b)
		}
	}
}

// trimLeadingDigits is called for each byte of each path that is compared, so it avoids decoding runes.
func trimLeadingDigits(s string) string {
	for s != "" && '0' <= s[0] && s[0] <= '9' {
		s = s[1:]
	}
	return s
}

func znodeRecord(z *zkcore.Znode) Record {
	r := Record{
		Name:      z.Path,
		Subject:   z.Path,
		Value:     string(z.Data),
		TTL:       time.Duration(z.TTL) * time.Millisecond,
		Composite: z.Stat.NumChildren > 0,
		Czxid:     z.Stat.Czxid,
	}
	emptied := !r.Composite && z.Stat.Cversion > 0
	switch {
	case z.Mode == zk.Ephemeral:
		r.Kind = Ephemeral
	case z.Mode == zk.Persistent:
		r.Emptied = emptied
	case z.Mode == zk.Container && emptied:
		r.Kind = Container
	case z.Mode == zk.PersistentTTL:
		r.ExpiresAt = z.Stat.Mtime + z.TTL
		if !r.Composite {
			r.Kind = Volatile
		}
	}
	return r
}
