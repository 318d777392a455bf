package trace

import (
	"encoding/binary"
	"time"

	"lockstep/trace/fault"
)

// Events are stored in a compact encoding of a few dozen bytes each, so that millions of them fit easily in memory.
// Numbers are varints, times are deltas, and strings and session IDs are indexes into tables.

// tables interns the strings and session IDs that events refer to. Clones of a trace share the tables, which are
// append-only, so an entry that one clone adds does not affect the events of another. The tables are not synchronized:
// no clone may be used while another is being written. See [Trace.Snapshot] for concurrent reading.
type tables struct {
	strings      []string
	stringIndex  map[string]uint32
	sessions     []int64
	sessionIndex map[int64]uint32
}

func newTables() *tables {
	return &tables{
		strings: []string{""}, stringIndex: map[string]uint32{"": 0},
		sessions: []int64{0}, sessionIndex: map[int64]uint32{0: 0},
	}
}

type encoder struct {
	tables *tables
	buf    []byte
}

func (e *encoder) byte(b byte)   { e.buf = append(e.buf, b) }
func (e *encoder) int(n int64)   { e.buf = binary.AppendVarint(e.buf, n) }
func (e *encoder) uint(n uint64) { e.buf = binary.AppendUvarint(e.buf, n) }
func (e *encoder) bool(b bool)   { e.byte(b2i(b)) }

func (e *encoder) string(s string) {
	id, ok := e.tables.stringIndex[s]
	if !ok {
		id = uint32(len(e.tables.strings))
		e.tables.strings = append(e.tables.strings, s)
		e.tables.stringIndex[s] = id
	}
	e.uint(uint64(id))
}

func (e *encoder) session(s int64) {
	id, ok := e.tables.sessionIndex[s]
	if !ok {
		id = uint32(len(e.tables.sessions))
		e.tables.sessions = append(e.tables.sessions, s)
		e.tables.sessionIndex[s] = id
	}
	e.uint(uint64(id))
}

// decoder reads the output of an encoder that used the same tables. It does not validate its input, because the bytes
// never leave the process.
type decoder struct {
	tables *tables
	buf    []byte
	pos    int
}

func (d *decoder) byte() byte { b := d.buf[d.pos]; d.pos++; return b }
func (d *decoder) bool() bool { return d.byte() == 1 }
func (d *decoder) int() int64 {
	n, size := binary.Varint(d.buf[d.pos:])
	d.pos += size
	return n
}

func (d *decoder) uint() uint64 {
	n, size := binary.Uvarint(d.buf[d.pos:])
	d.pos += size
	return n
}
func (d *decoder) string() string { return d.tables.strings[d.uint()] }
func (d *decoder) session() int64 { return d.tables.sessions[d.uint()] }

// Flags for the optional fields of an event. The most frequent come first, because only seven fit in a one-byte varint.
const (
	hasZxid = 1 << iota
	hasNumber
	hasWatch
	hasErr
	isRepeat
	hasText
	isInferred
	hasPurpose
	hasMode
	isSequential
	isNew
	hasAbout
)

// event encodes ev without its changes. The caller appends the changes and then tagEnd.
func (e *encoder) event(ev *Event, last Time) {
	m := &ev.Msg
	flags := uint64(0)
	flag := func(bit uint64, has bool) {
		if has {
			flags |= bit
		}
	}
	flag(hasText, ev.Text != "")
	flag(isInferred, ev.Inferred)
	if ev.Kind.HasMsg() {
		flag(hasZxid, m.Zxid != 0)
		flag(hasNumber, m.Number != 0)
		flag(hasWatch, m.Watch)
		flag(hasErr, m.Err != "")
		flag(isRepeat, m.Again)
		flag(hasPurpose, m.Purpose != NoPurpose)
		flag(hasMode, m.Mode != NoZnode)
		flag(isSequential, m.Append)
		flag(isNew, m.New)
		flag(hasAbout, m.About != 0)
	}
	e.byte(byte(ev.Kind))
	e.uint(flags)
	e.int(int64(ev.At - last))
	e.int(int64(ev.N - ev.Cause))
	e.int(int64(ev.Node))
	e.int(int64(ev.Peer))
	switch ev.Kind {
	case Send, Recv, Lost:
		e.byte(byte(m.Class))
		e.byte(byte(m.Op))
		e.string(m.Path)
		e.string(m.Text)
		if flags&hasZxid != 0 {
			e.int(m.Zxid)
		}
		if flags&hasNumber != 0 {
			e.int(m.Number)
		}
		if flags&hasErr != 0 {
			e.string(m.Err)
		}
		if flags&hasPurpose != 0 {
			e.byte(byte(m.Purpose))
		}
		if flags&hasMode != 0 {
			e.byte(byte(m.Mode))
		}
		if flags&hasAbout != 0 {
			e.int(int64(m.About))
		}
	case Expired:
		e.string(ev.Key)
	case Fault:
		e.byte(byte(ev.Fault))
		e.int(int64(ev.By))
	case Work:
		w := &ev.Work
		e.byte(byte(w.Kind))
		for _, n := range [...]int64{int64(w.About), int64(w.Before), int64(w.Count), int64(w.Of), w.Number} {
			e.int(n)
		}
		e.string(w.Path)
	}
	if flags&hasText != 0 {
		e.string(ev.Text)
	}
}

func (d *decoder) event(ev *Event, n int, last Time) {
	ev.N, ev.Kind = n, EventKind(d.byte())
	flags := d.uint()
	ev.At = last + Time(d.int())
	ev.Cause = n - int(d.int())
	ev.Node = Node(d.int())
	ev.Peer = Node(d.int())
	ev.Inferred = flags&isInferred != 0
	switch ev.Kind {
	case Send, Recv, Lost:
		m := &ev.Msg
		m.Watch, m.Again, m.Append, m.New = flags&hasWatch != 0, flags&isRepeat != 0, flags&isSequential != 0, flags&isNew != 0
		m.Class = Class(d.byte())
		m.Op = Op(d.byte())
		m.Path = d.string()
		m.Text = d.string()
		if flags&hasZxid != 0 {
			m.Zxid = d.int()
		}
		if flags&hasNumber != 0 {
			m.Number = d.int()
		}
		if flags&hasErr != 0 {
			m.Err = d.string()
		}
		if flags&hasPurpose != 0 {
			m.Purpose = Purpose(d.byte())
		}
		if flags&hasMode != 0 {
			m.Mode = ZnodeMode(d.byte())
		}
		if flags&hasAbout != 0 {
			m.About = Node(d.int())
		}
	case Expired:
		ev.Key = d.string()
	case Fault:
		ev.Fault, ev.By = fault.Kind(d.byte()), time.Duration(d.int())
	case Work:
		ev.Work = WorkInfo{Kind: WorkKind(d.byte()), About: Node(d.int()), Before: Node(d.int()), Count: int32(d.int()),
			Of: int32(d.int()), Number: d.int(), Path: d.string()}
	}
	if flags&hasText != 0 {
		ev.Text = d.string()
	}
	for c := d.change(); c != nil; c = d.change() {
		ev.Changes = append(ev.Changes, c)
	}
}

// Each encoded change starts with a tag that identifies its type. tagEnd follows an event's last change.
const (
	tagEnd byte = iota
	tagProc
	tagZnode
	tagWatch
	tagSession
	tagLink
	tagKey
	tagServerRole
	tagReport
	tagPosition
)

func (d *decoder) change() Change {
	switch d.byte() {
	case tagProc:
		return &ProcChange{Node(d.int()), d.proc(), d.proc()}
	case tagPosition:
		return &SourcePosChange{Node(d.int()), d.sourcePos(), d.sourcePos()}
	case tagZnode:
		return &ZnodeChange{ZnodeKey{Node(d.int()), d.string()}, d.znode(), d.znode()}
	case tagWatch:
		return &WatchChange{WatchKey{Node(d.int()), d.session(), d.string(), WatchKind(d.byte())}, d.bool()}
	case tagSession:
		return &SessionChange{d.session(), d.sessionValue(), d.sessionValue()}
	case tagLink:
		return &LinkChange{LinkKey{Node(d.int()), Node(d.int())}, d.link(), d.link()}
	case tagKey:
		return &KeyChange{KeyID{Node(d.int()), d.string()}, d.key(), d.key()}
	case tagServerRole:
		return &ServerRoleChange{Node(d.int()), d.serverRole(), d.serverRole()}
	case tagReport:
		return &ServerStatusChange{Node(d.int()), d.report(), d.report()}
	}
	return nil
}

func (c *ProcChange) encode(e *encoder) {
	e.byte(tagProc)
	e.int(int64(c.Node))
	e.proc(&c.Old)
	e.proc(&c.New)
}

func (e *encoder) proc(p *Proc) {
	e.byte(byte(p.Phase))
	e.byte(byte(p.ConnState)<<4 | b2i(p.Reopening)<<3 | byte(p.Health)<<1 | b2i(p.Waiting))
	e.string(p.WaitOn)
	e.session(p.Session)
	e.int(int64(p.Since))
	e.string(p.LatestHold.Lock)
	e.int(int64(p.LatestHold.Share))
	e.string(string(p.Holds))
	e.string(string(p.resources))
}

func (d *decoder) proc() Proc {
	p := Proc{Phase: ProcPhase(d.byte())}
	bits := d.byte()
	p.ConnState, p.Health, p.Waiting = ConnState(bits>>4), Health(bits>>1&3), bits&1 == 1
	p.Reopening = bits>>3&1 == 1
	p.WaitOn = d.string()
	p.Session = d.session()
	p.Since = Time(d.int())
	p.LatestHold = Hold{d.string(), int32(d.int())}
	p.Holds = Holds(d.string())
	p.resources = heldResources(d.string())
	return p
}

func (c *SourcePosChange) encode(e *encoder) {
	e.byte(tagPosition)
	e.int(int64(c.Node))
	for _, s := range []SourcePos{c.Old, c.New} {
		e.string(s.File)
		e.int(int64(s.Line))
	}
}

func (d *decoder) sourcePos() SourcePos { return SourcePos{d.string(), int32(d.int())} }

func (c *ZnodeChange) encode(e *encoder) {
	e.byte(tagZnode)
	e.int(int64(c.Key.Server))
	e.string(c.Key.Path)
	e.znode(&c.Old)
	e.znode(&c.New)
}

func (e *encoder) znode(z *Znode) {
	e.byte(byte(z.Mode))
	if z.Mode == NoZnode {
		return
	}
	e.session(z.Owner)
	e.int(int64(z.Creator))
	e.int(z.Czxid)
	e.int(z.Mzxid - z.Czxid)
	e.int(z.Pzxid - z.Czxid)
	e.int(int64(z.Version))
	e.int(int64(z.Children))
	e.int(int64(z.Size))
}

func (d *decoder) znode() Znode {
	z := Znode{Mode: ZnodeMode(d.byte())}
	if z.Mode == NoZnode {
		return z
	}
	z.Owner = d.session()
	z.Creator = Node(d.int())
	z.Czxid = d.int()
	z.Mzxid = z.Czxid + d.int()
	z.Pzxid = z.Czxid + d.int()
	z.Version = int32(d.int())
	z.Children = int32(d.int())
	z.Size = int32(d.int())
	return z
}

func (c *WatchChange) encode(e *encoder) {
	e.byte(tagWatch)
	e.int(int64(c.Key.Server))
	e.session(c.Key.Session)
	e.string(c.Key.Path)
	e.byte(byte(c.Key.Kind))
	e.bool(c.Armed)
}

func (c *SessionChange) encode(e *encoder) {
	e.byte(tagSession)
	e.session(c.ID)
	e.sessionValue(&c.Old)
	e.sessionValue(&c.New)
}

func (e *encoder) sessionValue(s *Session) {
	e.byte(byte(s.State))
	e.int(int64(s.Client))
	e.int(int64(s.Timeout))
	e.int(int64(s.Deadline))
}

func (d *decoder) sessionValue() Session {
	return Session{SessionState(d.byte()), Node(d.int()), int32(d.int()), Time(d.int())}
}

func (c *LinkChange) encode(e *encoder) {
	e.byte(tagLink)
	e.int(int64(c.Key.A))
	e.int(int64(c.Key.B))
	e.bool(c.Old.Partitioned)
	e.int(int64(c.Old.Delay))
	e.bool(c.New.Partitioned)
	e.int(int64(c.New.Delay))
}

func (d *decoder) link() Link { return Link{d.bool(), Time(d.int())} }

func (c *KeyChange) encode(e *encoder) {
	e.byte(tagKey)
	e.int(int64(c.Key.Server))
	e.string(c.Key.Name)
	e.key(&c.Old)
	e.key(&c.New)
}

func (e *encoder) key(k *Key) {
	e.byte(byte(k.Kind))
	if k.Kind == NoKey {
		return
	}
	e.string(k.Text)
	e.int(int64(k.Owner))
	e.int(int64(k.Expires))
}

func (d *decoder) key() Key {
	k := Key{Kind: KeyKind(d.byte())}
	if k.Kind != NoKey {
		k.Text, k.Owner, k.Expires = d.string(), Node(d.int()), Time(d.int())
	}
	return k
}

func (c *ServerRoleChange) encode(e *encoder) {
	e.byte(tagServerRole)
	e.int(int64(c.Server))
	for _, d := range []ServerRole{c.Old, c.New} {
		e.byte(byte(d.Kind))
		e.int(int64(d.Of))
	}
}

func (d *decoder) serverRole() ServerRole { return ServerRole{ServerRoleKind(d.byte()), Node(d.int())} }

func (c *ServerStatusChange) encode(e *encoder) {
	e.byte(tagReport)
	e.int(int64(c.Server))
	for _, r := range []ServerStatus{c.Old, c.New} {
		e.byte(byte(r.Mode))
		e.string(r.Reason)
		e.string(r.Clients)
		for _, n := range [...]int64{int64(r.Watches), int64(r.Sessions), int64(r.Owners), int64(r.At)} {
			e.int(n)
		}
		e.string(r.Listing)
	}
}

func (d *decoder) report() ServerStatus {
	return ServerStatus{Mode: ServerMode(d.byte()), Reason: d.string(), Clients: d.string(), Watches: int32(d.int()), Sessions: int32(d.int()),
		Owners: int32(d.int()), At: Time(d.int()), Listing: d.string()}
}

func b2i(b bool) byte {
	if b {
		return 1
	}
	return 0
}
