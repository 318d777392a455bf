package tracefile

import (
	"encoding/binary"
	"fmt"

	"lockstep/internal/text/termtext"
	"lockstep/trace"
)

// encoder turns events into records.
type encoder struct {
	buf      []byte
	err      error // the first encoding error
	lastTime trace.Time
	zxid     int64
	texts    map[string]uint64
	sessions map[int64]uint64
}

func newEncoder() *encoder {
	return &encoder{texts: map[string]uint64{"": 0}, sessions: map[int64]uint64{0: 0}}
}

func (e *encoder) uint(n uint64) { e.buf = binary.AppendUvarint(e.buf, n) }
func (e *encoder) int(n int64)   { e.buf = binary.AppendVarint(e.buf, n) }

func (e *encoder) bool(b bool) {
	if b {
		e.uint(1)
	} else {
		e.uint(0)
	}
}

func (e *encoder) node(n trace.Node)          { e.uint(uint64(n)) }
func (e *encoder) optionalNode(n trace.Node)  { e.uint(uint64(n + 1)) }
func (e *encoder) relativeTime(at trace.Time) { e.int(int64(at - e.lastTime)) }
func (e *encoder) deltaZxid(zxid int64)       { e.int(zxid - e.zxid); e.zxid = zxid }
func (e *encoder) fail(format string, args ...any) {
	if e.err == nil {
		e.err = fmt.Errorf(format, args...)
	}
}

// text writes the index of s in the string table. A new string gets the next unused index, which is followed by its
// length and bytes.
func (e *encoder) text(s string) {
	n, known := e.texts[s]
	if known {
		e.uint(n)
		return
	}
	if n = uint64(len(e.texts)); n > uint64(defaultLimits.texts) {
		e.fail("more than %d distinct strings", defaultLimits.texts)
	}
	if hasUnprintable(s) {
		e.fail("invalid string %s; expected no control characters", quote(s))
	}
	e.texts[s] = n
	e.uint(n)
	e.uint(uint64(len(s)))
	e.buf = append(e.buf, s...)
}

// session writes the index of a session ID in the session table. A new ID gets the next unused index, which is followed
// by the ID's eight bytes.
func (e *encoder) session(id int64) {
	n, known := e.sessions[id]
	if known {
		e.uint(n)
		return
	}
	if n = uint64(len(e.sessions)); n > uint64(defaultLimits.sessions) {
		e.fail("more than %d sessions", defaultLimits.sessions)
	}
	e.sessions[id] = n
	e.uint(n)
	e.buf = binary.BigEndian.AppendUint64(e.buf, uint64(id))
}

// record returns the encoding of an event. The result is valid until the next call.
func (e *encoder) record(ev *trace.Event) ([]byte, error) {
	e.buf = e.buf[:0]
	e.event(ev)
	e.lastTime = ev.At
	for _, c := range ev.Changes {
		e.change(c)
	}
	if len(e.buf) > maxRecordSize {
		e.fail("%d bytes; expected at most %d", len(e.buf), maxRecordSize)
	}
	if e.err != nil {
		return nil, fmt.Errorf("cannot save event %d: %w", ev.N, e.err)
	}
	return e.buf, nil
}

func (e *encoder) event(ev *trace.Event) {
	m := &ev.Msg
	fields := 0
	for field, has := range [...]bool{ev.Peer != trace.NoNode, ev.Cause >= 0, ev.Text != "", ev.Inferred,
		m.Op != trace.NoOp, m.Path != "", m.Text != "", m.Err != "", m.Zxid != 0, m.Watch, m.Again, m.Number != 0,
		m.Purpose != trace.NoPurpose, m.Mode != trace.NoZnode, m.Append, m.New, m.About != 0} {
		if has {
			fields |= 1 << field
		}
	}
	e.uint(uint64(ev.Kind))
	e.uint(uint64(fields))
	e.uint(uint64(ev.At - e.lastTime))
	e.optionalNode(ev.Node)
	if fields&hasPeer != 0 {
		e.node(ev.Peer)
	}
	if fields&hasCause != 0 {
		e.uint(uint64(ev.N - ev.Cause))
	}
	switch ev.Kind {
	case trace.Send, trace.Recv, trace.Lost:
		e.message(m, fields)
	case trace.Expired:
		e.text(ev.Key)
	case trace.Fault:
		e.uint(uint64(ev.Fault))
		e.int(int64(ev.By))
	case trace.Work:
		w := &ev.Work
		e.uint(uint64(w.Kind))
		e.optionalNode(w.About)
		e.optionalNode(w.Before)
		e.int(int64(w.Count))
		e.int(int64(w.Of))
		e.int(w.Number)
		if w.Kind == trace.Prints { // the line is only for display, so it need not keep the run from being saved
			e.text(termtext.Escape(w.Path))
		} else {
			e.text(w.Path)
		}
	}
	if fields&hasText != 0 {
		e.text(ev.Text)
	}
}

func (e *encoder) message(m *trace.Msg, fields int) {
	e.uint(uint64(m.Class))
	if fields&hasOp != 0 {
		e.uint(uint64(m.Op))
	}
	if fields&hasPath != 0 {
		e.text(m.Path)
	}
	if fields&hasMsgText != 0 {
		e.text(m.Text)
	}
	if fields&hasErr != 0 {
		e.text(m.Err)
	}
	if fields&hasZxid != 0 {
		e.deltaZxid(m.Zxid)
	}
	if fields&hasNumber != 0 {
		e.int(m.Number)
	}
	if fields&hasPurpose != 0 {
		e.uint(uint64(m.Purpose))
	}
	if fields&hasMode != 0 {
		e.uint(uint64(m.Mode))
	}
	if fields&hasAbout != 0 {
		e.optionalNode(m.About)
	}
}

func (e *encoder) change(c trace.Change) {
	switch c := c.(type) {
	case *trace.ProcChange:
		p := &c.New
		e.uint(procRegister)
		e.node(c.Node)
		e.uint(uint64(p.Phase))
		e.uint(uint64(p.ConnState))
		e.uint(uint64(p.Health))
		e.uint(procFlags(p))
		e.text(p.WaitOn)
		e.session(p.Session)
		e.relativeTime(p.Since)
		e.text(p.LatestHold.Lock)
		e.int(int64(p.LatestHold.Share))
		e.text(string(p.Holds))
	case *trace.SourcePosChange:
		e.uint(positionRegister)
		e.node(c.Node)
		e.text(c.New.File)
		e.int(int64(c.New.Line))
	case *trace.ZnodeChange:
		z := &c.New
		e.uint(znodeRegister)
		e.node(c.Key.Server)
		e.text(c.Key.Path)
		e.uint(uint64(z.Mode))
		if z.Mode == trace.NoZnode {
			return
		}
		e.session(z.Owner)
		e.optionalNode(z.Creator)
		e.deltaZxid(z.Czxid)
		e.deltaZxid(z.Mzxid)
		e.deltaZxid(z.Pzxid)
		e.int(int64(z.Version))
		e.int(int64(z.Children))
		e.int(int64(z.Size))
	case *trace.WatchChange:
		e.uint(watchRegister)
		e.node(c.Key.Server)
		e.session(c.Key.Session)
		e.text(c.Key.Path)
		e.uint(uint64(c.Key.Kind))
		e.bool(c.Armed)
	case *trace.SessionChange:
		e.uint(sessionRegister)
		e.session(c.ID)
		e.uint(uint64(c.New.State))
		e.optionalNode(c.New.Client)
		e.int(int64(c.New.Timeout))
		e.relativeTime(c.New.Deadline)
	case *trace.LinkChange:
		e.uint(linkRegister)
		e.node(c.Key.A)
		e.node(c.Key.B)
		e.bool(c.New.Partitioned)
		e.int(int64(c.New.Delay))
	case *trace.KeyChange:
		k := &c.New
		e.uint(keyRegister)
		e.node(c.Key.Server)
		e.text(c.Key.Name)
		e.uint(uint64(k.Kind))
		if k.Kind == trace.NoKey {
			return
		}
		e.text(k.Text)
		e.optionalNode(k.Owner)
		e.bool(k.Expires != trace.Forever)
		if k.Expires != trace.Forever {
			e.relativeTime(k.Expires)
		}
	case *trace.ServerRoleChange:
		e.uint(serverRoleRegister)
		e.node(c.Server)
		e.uint(uint64(c.New.Kind))
		e.optionalNode(c.New.Of)
	case *trace.ServerStatusChange:
		r := &c.New
		if r.Listing == "" {
			e.uint(reportRegister)
		} else {
			e.uint(listingRegister)
		}
		e.node(c.Server)
		e.uint(uint64(r.Mode))
		if r.Mode == trace.NoMode {
			return
		}
		e.text(r.Reason)
		e.text(r.Clients)
		e.int(int64(r.Watches))
		e.int(int64(r.Sessions))
		e.int(int64(r.Owners))
		e.relativeTime(r.At)
		if r.Listing != "" {
			e.text(r.Listing)
		}
	default:
		e.fail("unsupported change %T", c)
	}
}

func procFlags(p *trace.Proc) (flags uint64) {
	if p.Waiting {
		flags |= procWaiting
	}
	if p.Reopening {
		flags |= procReopening
	}
	return flags
}
