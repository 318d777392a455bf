package tracefile

import (
	"encoding/binary"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"lockstep/trace"
	"lockstep/trace/fault"
)

// decoder decodes records and adds their events to a trace. After the first error, which it keeps, its read methods
// return zero values.
type decoder struct {
	trace    *trace.Trace
	version  int
	v1       *v1Converter // used only for version 1 files
	limits   limits
	names    numberings
	location func(pos int) string // formats an offset in the record for error messages

	buf []byte
	pos int
	err *Error

	eventIndex int // index of the current event
	eventTime  trace.Time
	zxid       int64
	texts      []string
	sessions   []int64
	inFlight   []uint64 // bitset of the Send events whose messages are in flight
}

func newDecoder(h *header, t *trace.Trace, lim limits) *decoder {
	return &decoder{trace: t, version: h.version, v1: &v1Converter{trace: t}, limits: lim, names: newNumberings(h.Names), texts: []string{""}, sessions: []int64{0}}
}

// fill reads a record of the given length. The length is untrusted, so the buffer grows only as data arrives.
func (d *decoder) fill(in io.Reader, length int) error {
	const step = 1 << 16
	d.buf, d.pos = d.buf[:0], 0
	for have := 0; have < length; have = len(d.buf) {
		d.buf = slices.Grow(d.buf, min(length-have, step))[:min(length, have+step)]
		if _, err := io.ReadFull(in, d.buf[have:]); err != nil {
			return err
		}
	}
	return nil
}

func (d *decoder) fail(pos int, found, expected string) {
	if d.err == nil {
		d.err = &Error{d.location(pos), found, expected}
	}
	d.pos = len(d.buf)
}

func (d *decoder) uint() uint64 {
	n, size := binary.Uvarint(d.buf[d.pos:])
	if size <= 0 {
		d.fail(d.pos, "truncated or oversized number", "a varint")
		return 0
	}
	d.pos += size
	return n
}

func (d *decoder) int() int64 {
	n, size := binary.Varint(d.buf[d.pos:])
	if size <= 0 {
		d.fail(d.pos, "truncated or oversized number", "a varint")
		return 0
	}
	d.pos += size
	return n
}

// uintBelow reads an unsigned number that must be less than limit.
func (d *decoder) uintBelow(limit uint64, label string) int {
	pos := d.pos
	n := d.uint()
	if n >= limit && d.err == nil {
		d.fail(pos, fmt.Sprintf("%s %d", label, n), fmt.Sprintf("less than %d", limit))
		return 0
	}
	return int(n)
}

func (d *decoder) bool(label string) bool { return d.uintBelow(2, label) == 1 }

// int32 reads a signed number that must fit in 32 bits.
func (d *decoder) int32(label string) int32 {
	pos := d.pos
	n := d.int()
	if n != int64(int32(n)) {
		d.fail(pos, fmt.Sprintf("%s %d", label, n), "a 32-bit number")
		return 0
	}
	return int32(n)
}

// enum reads an enumerated value and converts it from the file's numbering to the program's.
func (d *decoder) enum(table *numbering) int {
	pos := d.pos
	n := d.uintBelow(uint64(len(table.names)), table.typeName)
	if d.err != nil {
		return 0
	}
	if table.values[n] < 0 {
		d.fail(pos, fmt.Sprintf("unknown %s %s", table.typeName, quote(table.names[n])),
			"one of: "+strings.Join(slices.DeleteFunc(slices.Clone(table.knownNames),
				func(name string) bool { return name == "" }), ", "))
		return 0
	}
	return table.values[n]
}

func (d *decoder) node(label string) trace.Node {
	return trace.Node(d.uintBelow(uint64(len(d.trace.Nodes)), label))
}

func (d *decoder) optionalNode(label string) trace.Node {
	return trace.Node(d.uintBelow(uint64(len(d.trace.Nodes))+1, label)) - 1
}

func (d *decoder) relativeTime() trace.Time { return d.eventTime + trace.Time(d.int()) }

func (d *decoder) deltaZxid() int64 {
	d.zxid += d.int()
	return d.zxid
}

func (d *decoder) text() string {
	pos := d.pos
	n := d.uintBelow(uint64(len(d.texts))+1, "text")
	switch {
	case d.err != nil:
		return ""
	case n < len(d.texts):
		return d.texts[n]
	case n > d.limits.texts:
		d.fail(pos, "too many distinct strings", fmt.Sprintf("at most %d", d.limits.texts))
		return ""
	}
	length := d.uintBelow(uint64(len(d.buf))+1, "string length")
	if length > len(d.buf)-d.pos {
		d.fail(pos, fmt.Sprintf("a string of %d bytes", length), "a string that fits in the event")
		return ""
	}
	text := string(d.buf[d.pos : d.pos+length])
	if hasUnprintable(text) {
		d.fail(pos, "invalid string "+quote(text), "no control characters")
		return ""
	}
	d.pos += length
	d.texts = append(d.texts, text)
	return text
}

func (d *decoder) session() int64 {
	pos := d.pos
	n := d.uintBelow(uint64(len(d.sessions))+1, "session")
	switch {
	case d.err != nil:
		return 0
	case n < len(d.sessions):
		return d.sessions[n]
	case n > d.limits.sessions:
		d.fail(pos, "too many sessions", fmt.Sprintf("at most %d", d.limits.sessions))
		return 0
	case len(d.buf)-d.pos < 8:
		d.fail(pos, "truncated session ID", "8 bytes")
		return 0
	}
	id := int64(binary.BigEndian.Uint64(d.buf[d.pos:]))
	d.pos += 8
	d.sessions = append(d.sessions, id)
	return id
}

// record decodes event n from the buffer and adds it to the trace.
func (d *decoder) record(n int) error {
	d.eventIndex = n
	ev := d.event()
	if d.err == nil {
		d.validate(&ev)
	}
	if d.err != nil {
		return d.err
	}
	if d.version == 1 {
		d.v1.convert(&ev)
	}
	d.trace.Add(&ev)
	if d.v1.report.Mode != trace.NoMode {
		d.trace.SetServerStatus(ev.Node, d.v1.report)
		d.v1.report = trace.ServerStatus{}
	}
	for d.pos < len(d.buf) && d.err == nil {
		d.change()
	}
	s := d.trace.Head()
	if count := len(s.Znodes) + len(s.Watches) + len(s.Sessions) + len(s.Links) + len(s.Keys) + len(s.InFlight); count > d.limits.registers {
		d.fail(0, fmt.Sprintf("%d znodes, watches, sessions, links, keys and messages at once", count), fmt.Sprintf("at most %d", d.limits.registers))
	}
	if d.err != nil {
		return d.err
	}
	return nil
}

func (d *decoder) event() trace.Event {
	ev := trace.Event{Kind: trace.EventKind(d.enum(d.names.kind)), Peer: trace.NoNode, Cause: -1}
	pos := d.pos
	fields := d.uintBelow(endOfFields, "fields")
	if fields&messageFields != 0 && !ev.Kind.HasMsg() {
		d.fail(pos, fmt.Sprintf("message fields (%b)", fields), fmt.Sprintf("none in a %v event", ev.Kind))
	}
	pos = d.pos
	elapsed := trace.Time(d.uint())
	if elapsed < 0 || d.eventTime+elapsed < d.eventTime {
		d.fail(pos, "time out of range", "nanoseconds since the previous event")
	}
	d.eventTime += elapsed
	ev.At = d.eventTime
	ev.Node = d.optionalNode("node")
	if fields&hasPeer != 0 {
		ev.Peer = d.node("peer")
	}
	if fields&hasCause != 0 {
		pos = d.pos
		offset := d.uint()
		if offset == 0 || offset > uint64(d.eventIndex) {
			d.fail(pos, fmt.Sprintf("invalid cause offset %d", offset), "an earlier event")
			offset = 0
		}
		ev.Cause = d.eventIndex - int(offset)
	}
	switch {
	case ev.Kind.HasMsg():
		d.message(&ev.Msg, fields)
	case d.version == 1: // version 1 stores the details of other events as text
	case ev.Kind == trace.Expired:
		ev.Key = d.text()
	case ev.Kind == trace.Fault:
		ev.Fault, ev.By = fault.Kind(d.enum(d.names.fault)), time.Duration(d.int())
	case ev.Kind == trace.Work:
		ev.Work = trace.WorkInfo{Kind: trace.WorkKind(d.enum(d.names.work)), About: d.optionalNode("node"), Before: d.optionalNode("node"),
			Count: d.int32("count"), Of: d.int32("count"), Number: d.int(), Path: d.text()}
	}
	if fields&hasText != 0 {
		ev.Text = d.text()
	}
	ev.Inferred = fields&isInferred != 0
	return ev
}

func (d *decoder) message(m *trace.Msg, fields int) {
	m.Class = trace.Class(d.enum(d.names.class))
	if fields&hasOp != 0 {
		m.Op = trace.Op(d.enum(d.names.op))
	}
	if fields&hasPath != 0 {
		m.Path = d.text()
	}
	if fields&hasMsgText != 0 {
		m.Text = d.text()
	}
	if fields&hasErr != 0 {
		m.Err = d.text()
	}
	if fields&hasZxid != 0 {
		m.Zxid = d.deltaZxid()
	}
	if fields&hasNumber != 0 {
		m.Number = d.int()
	}
	if fields&hasPurpose != 0 {
		m.Purpose = trace.Purpose(d.enum(d.names.purpose))
	}
	if fields&hasMode != 0 {
		m.Mode = trace.ZnodeMode(d.enum(d.names.znodeMode))
	}
	if fields&hasAbout != 0 {
		m.About = d.optionalNode("node")
	}
	m.Watch, m.Again, m.Append, m.New = fields&isWatch != 0, fields&isRepeat != 0, fields&isSequential != 0, fields&isNew != 0
}

// validate checks the invariants that readers of a trace rely on: every event except narration has a node, messages and
// expiries have a peer, and a message is received or lost only after it is sent, and at most once.
func (d *decoder) validate(ev *trace.Event) {
	if ev.Node == trace.NoNode && ev.Kind != trace.Say {
		d.fail(0, fmt.Sprintf("%v event without a node", ev.Kind), "a node")
	}
	if ev.Peer == trace.NoNode && (ev.Kind.HasMsg() || ev.Kind == trace.Expired) {
		d.fail(0, fmt.Sprintf("%v event without a peer", ev.Kind), "a peer")
	}
	if d.eventIndex/64 == len(d.inFlight) {
		d.inFlight = append(d.inFlight, 0)
	}
	switch ev.Kind {
	case trace.Send:
		d.inFlight[d.eventIndex/64] |= 1 << (d.eventIndex % 64)
	case trace.Recv, trace.Lost:
		if ev.Cause < 0 || d.inFlight[ev.Cause/64]&(1<<(ev.Cause%64)) == 0 {
			d.fail(0, fmt.Sprintf("%v caused by event %d", ev.Kind, ev.Cause), "the send event of a message in flight")
			return
		}
		d.inFlight[ev.Cause/64] &^= 1 << (ev.Cause % 64)
	}
}

func (d *decoder) change() {
	pos := d.pos
	switch register := d.uint(); register {
	case procRegister:
		d.procChange()
	case positionRegister:
		n := d.node("process")
		if s := (trace.SourcePos{File: d.text(), Line: d.int32("line")}); d.err == nil {
			d.trace.SetSourcePos(n, s)
		}
	case znodeRegister:
		d.znodeChange()
	case watchRegister:
		key := trace.WatchKey{Server: d.node("server"), Session: d.session(), Path: d.text(), Kind: trace.WatchKind(d.enum(d.names.watch))}
		if armed := d.bool("armed"); d.err == nil {
			d.trace.SetWatch(key, armed)
		}
	case sessionRegister:
		id := d.session()
		s := trace.Session{State: trace.SessionState(d.enum(d.names.session)), Client: d.optionalNode("client"),
			Timeout: d.int32("timeout"), Deadline: d.relativeTime()}
		if d.err == nil {
			d.trace.SetSession(id, s)
		}
	case linkRegister:
		key := trace.LinkKey{A: d.node("node"), B: d.node("node")}
		if l := (trace.Link{Partitioned: d.bool("cut"), Delay: trace.Time(d.int())}); d.err == nil {
			d.trace.SetLink(key, l)
		}
	case keyRegister:
		server, name := d.node("server"), d.text()
		k := trace.Key{Kind: trace.KeyKind(d.enum(d.names.key))}
		if k.Kind != trace.NoKey {
			k = trace.Key{Kind: k.Kind, Text: d.text(), Owner: d.optionalNode("owner"), Expires: trace.Forever}
			if d.bool("expires") {
				k.Expires = d.relativeTime()
			}
		}
		if d.err == nil {
			d.trace.SetKey(server, name, k)
		}
	case serverRoleRegister:
		server := d.node("server")
		role := trace.ServerRole{Kind: trace.ServerRoleKind(d.enum(d.names.serverRole)), Of: d.optionalNode("server")}
		switch role.Kind {
		case trace.Following, trace.Replica, trace.Sentinel:
			if role.Of == trace.NoNode {
				d.fail(pos, "server role "+role.Kind.String()+" without a server", "the server it refers to")
			}
		}
		if d.err == nil {
			d.trace.SetServerRole(server, role)
		}
	case reportRegister, listingRegister:
		server := d.node("server")
		r := trace.ServerStatus{Mode: trace.ServerMode(d.enum(d.names.serverMode))}
		if r.Mode != trace.NoMode {
			r = trace.ServerStatus{Mode: r.Mode, Reason: d.text(), Clients: d.text(), Watches: d.int32("watches"), Sessions: d.int32("sessions"),
				Owners: d.int32("owners"), At: d.relativeTime()}
			if register == listingRegister {
				r.Listing = d.text()
			}
		}
		if d.err == nil {
			d.trace.SetServerStatus(server, r)
		}
	default:
		d.fail(pos, fmt.Sprintf("unknown register type %d", register), fmt.Sprintf("a value from %d to %d", procRegister, listingRegister))
	}
}

func (d *decoder) procChange() {
	n := d.node("process")
	p := trace.Proc{Phase: trace.ProcPhase(d.enum(d.names.phase)), ConnState: trace.ConnState(d.enum(d.names.view)),
		Health: trace.Health(d.enum(d.names.life))}
	flags := d.uintBelow(procFlagsLimit, "waiting")
	p.Waiting = flags&procWaiting != 0
	p.Reopening = flags&procReopening != 0
	p.WaitOn = d.text()
	p.Session = d.session()
	p.Since = d.relativeTime()
	switch {
	case d.version > 2:
		p.LatestHold, p.Holds = trace.Hold{Lock: d.text(), Share: d.int32("share")}, trace.Holds(d.text())
	case d.version == 2:
		p.LatestHold.Share = d.int32("share")
	}
	if d.version < 3 { // these versions have a single lock, and the phase implies the hold
		p.LatestHold.Lock = legacyLock
		if p.Phase == trace.Holding {
			p.Holds = trace.Holds(p.LatestHold.String())
		}
	}
	if d.err == nil {
		d.trace.SetProc(n, p)
	}
}

func (d *decoder) znodeChange() {
	server, path := d.node("server"), d.text()
	z := trace.Znode{Mode: trace.ZnodeMode(d.enum(d.names.znodeMode))}
	if z.Mode != trace.NoZnode {
		z.Owner = d.session()
		if d.version > 1 {
			z.Creator = d.optionalNode("maker")
		}
		z = trace.Znode{Mode: z.Mode, Owner: z.Owner, Creator: z.Creator, Czxid: d.deltaZxid(), Mzxid: d.deltaZxid(), Pzxid: d.deltaZxid(),
			Version: d.int32("version"), Children: d.int32("children"), Size: d.int32("size")}
	}
	if d.version == 1 && z.Mode != trace.NoZnode {
		z.Creator = d.v1.creator(server, path)
	}
	if d.err == nil {
		d.trace.SetZnode(server, path, z)
	}
}
