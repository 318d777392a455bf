package pane

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// shape determines how a row is drawn.
type shape uint8

const (
	shapeArrow     shape = iota // a delivered message
	shapeInFlight               // a message in flight
	shapeLost                   // a message that will never arrive
	shapeLocal                  // an event at one node
	shapeLinkFault              // a link fault or its repair
	shapeExchange               // a summary of several messages
	shapeNarration              // the narrator's text
)

// A row is one event in the sequence diagram, or a group of merged events.
type row struct {
	shape    shape
	kind     rowKind
	event    int // event number; for a merged row, usually the newest
	at       trace.Time
	from, to trace.Node // ends of an arrow; a local event uses only the first
	msg      trace.Msg  // message of an arrow
	sign     string     // symbol of a local row or link fault
	role     look.Role
	key      string       // catalogue key of the label; "" for a single message or narration
	args     []string     // placeholder names and values for key
	count    int          // number of events or attempts that the row stands for
	group    groupKey     // identifies the rows that may merge with this one
	client   trace.Node   // client that the row concerns, if there is one
	fan      []trace.Node // additional senders or recipients of a merged row
	fanIn    bool         // fan lists senders instead of recipients
	original *row         // for an election summary, the message it was created from
}

// A rowKind marks the rows that are merged or drawn by rules of their own.
type rowKind uint8

const (
	rowPlain rowKind = iota
	rowFault
	rowFailure
	rowVotes
	rowSuspicion // sentinels agree that the master is down
	rowRetries
	rowRenewals
)

// Limits on the events and in-flight messages examined for one rendering.
const (
	maxWalkedEvents = 12_000
	maxInFlight     = 3_000
	maxHeartbeatRun = 192 // consecutive heartbeats after which the walker skips events
)

// shortReasonWidth is the width, in cells, of an abbreviated failure reason.
const shortReasonWidth = 16

// An undo records a change to a process or link, so that it can be reverted when drawing older rows.
type undo struct {
	event int
	proc  *trace.ProcChange
	link  *trace.LinkChange
}

// A walker produces rows by scanning the trace backwards from the cursor.
type walker struct {
	m          *Moment
	pos        int // number of earlier events not yet visited
	budget     int // number of events that may still be visited
	heartbeats int // consecutive heartbeats seen
	undos      []undo
	server     trace.Node
	znodes     map[string]trace.Znode // state, as of event pos, of each znode that changed afterwards
}

func newWalker(m *Moment) *walker {
	return &walker{m: m, pos: m.N(), budget: maxWalkedEvents, server: m.Server(), znodes: map[string]trace.Znode{}}
}

// next returns the next older row that passes the filters. It reports false at the start of the trace or when the event
// budget is used up.
func (w *walker) next() (row, bool) {
	for w.pos > 0 && w.budget > 0 {
		w.pos--
		w.budget--
		e := w.m.Cursor.At(w.pos)
		r, ok := w.row(&e)
		w.recordUndo(&e)
		if ok && w.m.matchesFilter(&r) {
			return r, true
		}
		w.skipHeartbeats(&e)
	}
	return row{}, false
}

// skipHeartbeats counts consecutive heartbeats and internal server events, which produce few rows. After more than
// maxHeartbeatRun of them, it moves the walker back to near the start of the current beat (see
// scenarios.Recording.Beats).
func (w *walker) skipHeartbeats(e *trace.Event) {
	if !(e.Kind.HasMsg() && e.Msg.Class.Heartbeat() || e.Kind == trace.Work) {
		w.heartbeats = 0
		return
	}
	w.heartbeats++
	if w.heartbeats > maxHeartbeatRun {
		w.heartbeats = 0
		if begin := w.m.Rec.Beats[beatIndex(w.m, w.pos)]; w.pos > begin+maxHeartbeatRun {
			w.pos = begin + maxHeartbeatRun
		}
	}
}

// recordUndo saves what is needed to revert the changes of e.
func (w *walker) recordUndo(e *trace.Event) {
	for _, change := range e.Changes {
		switch c := change.(type) {
		case *trace.ProcChange:
			w.undos = append(w.undos, undo{event: e.N, proc: c})
		case *trace.LinkChange:
			w.undos = append(w.undos, undo{event: e.N, link: c})
		case *trace.ZnodeChange:
			if c.Key.Server == w.server {
				w.znodes[c.Key.Path] = c.Old
			}
		}
	}
}

// row returns the row for e, or false if e is not drawn.
func (w *walker) row(e *trace.Event) (row, bool) {
	s := w.m.Look.Signs
	r := row{event: e.N, at: e.At, from: e.Node, to: e.Peer, client: e.Node, count: 1}
	newRow := func(shape shape, sign string, role look.Role, key string, pairs ...string) (row, bool) {
		r.shape, r.sign, r.role, r.key, r.args = shape, sign, role, key, pairs
		return r, true
	}
	switch e.Kind {
	case trace.Recv, trace.Lost:
		if !hasArrow(e.Msg.Class) {
			return r, false
		}
		r.from, r.to, r.msg = e.Peer, e.Node, e.Msg
		r.client = w.m.clientEndpoint(r.from, r.to)
		switch {
		case e.Kind == trace.Lost:
			r.shape, r.role = shapeLost, look.Bad
		case e.Msg.Class == trace.Notice:
			r.role = look.Note
		}
		return r, true
	case trace.Phase:
		return w.phaseRow(e, newRow)
	case trace.Wait:
		return w.waitRow(e, newRow)
	case trace.SessionUpdate:
		return w.sessionRow(e, newRow)
	case trace.Expired:
		r.client = e.Peer
		return w.expiryRow(e, newRow)
	case trace.Fault:
		shape, sign, role := shapeLocal, s.Fault, look.Bad
		if story.IsRepair(e) {
			sign, role = s.Recovery, look.Recovery
		}
		if e.Peer != trace.NoNode {
			shape = shapeLinkFault
			r.client = w.m.clientEndpoint(e.Node, e.Peer)
		}
		f := w.m.Trace().FaultOf(e)
		text, kind := story.FaultName(f), story.FaultKind(f.Kind)
		brief := text
		if f.Kind.Timed() { // the brief form omits the duration
			brief = i18n.Display.T("fault", "kind", kind, "node", f.Node)
		}
		word, _, _ := strings.Cut(kind, " ")
		r.kind = rowFault
		return newRow(shape, sign, role, "lane.fault", "text", text, "brief", brief, "kind", kind, "word", word)
	case trace.Work:
		if e.Work.Kind == trace.ZnodeReaped {
			return newRow(shapeLocal, s.Expiry, look.Note, "lane.clears", "name", story.ShortName(e.Work.Path))
		}
	case trace.Say:
		if !w.m.Trace().Withdrawn(e.N) && !w.m.OmitsQuestionAt(e.N) {
			return newRow(shapeNarration, "", look.Voice, "", "text", story.Narration(e.Text))
		}
	}
	return r, false
}

// A rowFunc sets the shape, symbol, role and label of the row for an event, and returns that row and true.
type rowFunc func(shape shape, sign string, role look.Role, key string, pairs ...string) (row, bool)

// hasArrow reports whether delivered or lost messages of class c are drawn as arrows. Heartbeats and the messages that
// set up a connection are not.
func hasArrow(c trace.Class) bool {
	return c.IsLockTraffic() || c == trace.Access || c == trace.Accessed || c == trace.Close || c == trace.Upkeep || c == trace.UpkeepDone || c == trace.Peer
}

// clientEndpoint returns whichever of a and b is the client in a message or link between them. If both are servers it
// returns b, and if b is NoNode it returns a.
func (m *Moment) clientEndpoint(a, b trace.Node) trace.Node {
	if a != trace.NoNode && m.Trace().Nodes[a].Serves() && b != trace.NoNode {
		return b
	}
	return a
}

// procChange returns the change that e made to the state of its own process. If there is none, only Node is set.
func procChange(e *trace.Event) trace.ProcChange {
	for c := range trace.ChangesOf[*trace.ProcChange](e.Changes) {
		if c.Node == e.Node {
			return *c
		}
	}
	return trace.ProcChange{Node: e.Node}
}

func (w *walker) phaseRow(e *trace.Event, newRow rowFunc) (row, bool) {
	s := w.m.Look.Signs
	c := procChange(e)
	switch phase := c.New.Phase; {
	case phase == trace.Holding && c.Acquires():
		if w.violatesAt(e.N) {
			return newRow(shapeLocal, s.Violation, look.Bad, "lane.holds.too")
		}
		return newRow(shapeLocal, s.Holds, look.Holder, "lane.holds")
	case phase == trace.Releasing:
		return newRow(shapeLocal, s.FromLeft, look.Normal, "lane.releases")
	case phase == trace.Acquiring: // its text names resources, and is no error
	case phase == trace.Running:
		return newRow(shapeLocal, s.FromLeft, look.Normal, "lane.runs", "text", e.Text)
	case phase != trace.Failed && status.IsTimeout(e):
		return newRow(shapeLocal, s.FromLeft, look.Normal, "lane.gives.up")
	case phase != trace.Done && e.Text != "":
		key := "lane.fails"
		if phase != trace.Failed {
			key = "lane.goes.on"
		}
		text := i18n.Text(e.Text)
		r, ok := newRow(shapeLocal, s.Fault, look.Bad, key, "text", text, "short", w.m.Look.Cut(text, shortReasonWidth))
		if phase == trace.Failed {
			r.kind = rowFailure
		}
		return r, ok
	}
	return row{}, false
}

// violatesAt reports whether a violation starts at the event with the given number, meaning that the lock has more
// holders than it permits.
func (w *walker) violatesAt(event int) bool {
	keyEvents := w.m.Trace().Summary().Landmarks
	i, _ := slices.BinarySearchFunc(keyEvents, event, func(l trace.Landmark, n int) int { return l.Event - n })
	for ; i < len(keyEvents) && keyEvents[i].Event == event; i++ {
		if keyEvents[i].Kind == trace.ViolationMark {
			return true
		}
	}
	return false
}

// waitRow returns the row for the start of a wait. If the client watches an ephemeral znode, the row names that znode's
// owner at the time.
func (w *walker) waitRow(e *trace.Event, newRow rowFunc) (row, bool) {
	s, state := w.m.Look.Signs, w.m.State()
	path := procChange(e).New.WaitOn
	if _, blocked := procChange(e).New.BlockedOn(); blocked {
		return newRow(shapeLocal, s.Waits, look.Waiter, "lane.waits.pop")
	}
	if path != "" && !view.IsZnode(path) {
		return newRow(shapeLocal, s.Waits, look.Waiter, "lane.waits.news")
	}
	if path == "" {
		return newRow(shapeLocal, s.Waits, look.Waiter, "lane.waits")
	}
	z, known := w.znodes[path]
	if !known {
		z = state.Znodes[trace.ZnodeKey{Server: w.server, Path: path}]
	}
	if z.Mode == trace.NoZnode {
		return newRow(shapeLocal, s.Waits, look.Waiter, "lane.waits.none", "name", story.ShortName(path))
	}
	if client := state.Client(z.Owner); client != trace.NoNode {
		return newRow(shapeLocal, s.Waits, look.Waiter, "lane.waits.owner", "owner", w.m.Trace().Name(client))
	}
	key := "lane.waits.path"
	if path == w.m.Trace().Root() {
		key = "lane.waits.children"
	}
	return newRow(shapeLocal, s.Waits, look.Waiter, key, "name", story.ShortName(path))
}

func (w *walker) sessionRow(e *trace.Event, newRow rowFunc) (row, bool) {
	s := w.m.Look.Signs
	switch c := procChange(e); c.New.ConnState {
	case trace.Connected:
		if c.Old.Session != 0 {
			return newRow(shapeLocal, s.Recovery, look.Recovery, "lane.again")
		}
		return newRow(shapeLocal, sessionStartSign(s), look.Normal, "lane.session")
	case trace.Disconnected:
		if fact.ClosedByClient(w.m.Cursor, e) {
			return newRow(shapeLocal, "!", look.Bad, "lane.left")
		}
		return newRow(shapeLocal, "!", look.Bad, "lane.disconnected")
	case trace.SessionExpired:
		return newRow(shapeLocal, s.Expiry, look.Bad, "lane.told expired")
	case trace.SessionClosed:
		return newRow(shapeLocal, sessionEndSign(s), look.Normal, "lane.ended")
	}
	return row{}, false
}

func (w *walker) expiryRow(e *trace.Event, newRow rowFunc) (row, bool) {
	client := w.m.Trace().Name(e.Peer)
	if e.Key != "" {
		return newRow(shapeLocal, w.m.Look.Signs.Expiry, look.Bad, "lane.key.expires", "who", client)
	}
	var deleted []string
	for z := range trace.ChangesOf[*trace.ZnodeChange](e.Changes) {
		if z.New.Mode == trace.NoZnode && z.Key.Server == e.Node {
			deleted = append(deleted, z.Key.Path)
		}
	}
	key, name := "lane.expired.nothing", ""
	switch {
	case len(deleted) == 1:
		key, name = "lane.expired", story.ShortName(deleted[0])
	case len(deleted) > 1:
		key = "lane.expired.many"
	}
	if fact.ExpiresFormerSession(w.m.Trace(), e.N) {
		key += ".former"
	}
	return newRow(shapeLocal, w.m.Look.Signs.Expiry, look.Bad, key, "who", client, "gone", name, "len", strconv.Itoa(len(deleted)))
}

// inFlightRows returns rows for the messages in flight, in the order sent. It omits heartbeats, retries and messages
// that the filters reject, and merges duplicate peer messages. Only the newest maxInFlight messages are considered.
func (m *Moment) inFlightRows() []row {
	sent := slices.Sorted(maps.Keys(m.Cursor.State().InFlight))
	sent = sent[max(0, len(sent)-maxInFlight):]
	var rows []row
	for _, n := range sent {
		e := m.Cursor.At(n)
		if !hasArrow(e.Msg.Class) && !(n >= m.From && (e.Msg.Class == trace.Open || e.Msg.Class == trace.Opened)) {
			continue
		}
		if e.Msg.Again && m.Rec.Repeats(&e) {
			continue
		}
		r := row{shape: shapeInFlight, event: n, at: e.At, from: e.Node, to: e.Peer, msg: e.Msg, count: 1, client: m.clientEndpoint(e.Node, e.Peer)}
		if e.Msg.Class == trace.Notice {
			r.role = look.Note
		}
		if !m.matchesFilter(&r) {
			continue
		}
		if r.msg.Class == trace.Peer {
			if same := slices.IndexFunc(rows, func(o row) bool { return o.duplicates(&r, m) }); same >= 0 {
				rows[same].count++
				continue
			}
		}
		rows = append(rows, r)
	}
	return rows
}
