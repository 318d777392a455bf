package board

import (
	"cmp"
	"slices"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/record/label"
	"lockstep/internal/record/recipelog"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// An Entry is one move of the log. It reports, and does not interpret.
type Entry struct {
	Client   string `json:"client"`
	Text     string `json:"text"`
	Line     int    `json:"line,omitempty"`    // line of the recipe's main file that the move ran
	Repeats  bool   `json:"repeats,omitempty"` // the move belongs to a livelock's cycle, which is shown once
	Omitted  int    `json:"omitted,omitempty"` // number of moves of a long run for which the entry stands
	Fault    bool   `json:"fault,omitempty"`   // a fault, a timeout or an operator acts in the move
	From, To int    `json:"-"`                 // its events are [From, To); the picture after the move is the state at To

	Ran []Step                       `json:"ran,omitempty"` // the lines that the move ran, each once, with the latest last
	My  map[string]map[string]string `json:"my,omitempty"`  // the fields of "my" after the move, of each client that ran a line

	sentences []sentence // the parts of Text; nil for an omission
	runner    string     // the client that ran Line, which may differ from Client
	index     int        // position in the log before it was condensed; for an omission, that of its last move
	milestone bool       // the move has a fault, an error, an acquisition or a release

	acquirers   []string // the clients that acquire the lock in the move
	affected    []string // the clients that a fault in this move affected without crashing them
	znodes      []string // the paths that the move's requests use
	changed     []string // the paths that it creates, writes or deletes
	usesAccount bool
}

// Log returns the text of each move of a challenge's run.
func Log(t *trace.Trace) (texts []string) {
	for _, entry := range newChallengeLogger(t).read(t.Asides) {
		texts = append(texts, entry.Text)
	}
	return texts
}

// A logger groups events and asides into moves. A move starts when a server executes a request, a timer fires, a
// release starts or a fault occurs. It includes the notifications that it causes, and what the clients do until they
// block again.
type logger struct {
	*trace.Cursor
	log      []Entry
	next     int             // index of the current event, or of the one that follows the current aside
	now      trace.Time      // time of the latest event
	start    trace.Time      // time at which the last entry started
	involved []trace.Node    // nodes whose actions belong to the last entry
	clients  []clientLog     // indexed by node
	requests map[int]request // by the event that sends each

	// The player of a challenge may not know of fencing tokens, or that a session outlives its client.
	isChallenge bool

	values *history // nil unless the asides include values
}

// clientLog holds what later entries need to know about a client.
type clientLog struct {
	requestLine, waitLine, moveLine int
	hasAcquired                     bool // it has called acquire before
	hasRequested                    bool // the running entry point has sent a request
	hasFailed                       bool // the log has given the reason for its next change of phase
}

// A request holds what the log needs to report the fate of a request that a client has sent.
type request struct {
	trace.Msg
	line  int // of the recipe; 0 for an access to the account
	entry int // index of the entry that reports its arrival
}

func newLogger(t *trace.Trace) *logger {
	return &logger{Cursor: t.Cursor(), clients: make([]clientLog, len(t.Nodes)), requests: map[int]request{}}
}

func newChallengeLogger(t *trace.Trace) *logger {
	l := newLogger(t)
	l.isChallenge = true
	return l
}

// read returns the entries for the trace's events and the given asides.
func (l *logger) read(asides []recipelog.Aside) []Entry {
	for ; ; l.next++ {
		for ; len(asides) > 0 && asides[0].Before <= l.next; asides = asides[1:] {
			l.addAside(&asides[0])
		}
		e, ok := l.Next()
		if !ok {
			break
		}
		l.now = e.At
		l.addEvent(e)
	}
	if len(l.log) > 0 {
		l.last().To = l.Trace().Len()
	}
	for i := range l.log {
		l.log[i].Text = joinSentences(l.log[i].sentences)
	}
	return l.log
}

func (l *logger) last() *Entry { return &l.log[len(l.log)-1] }

func (l *logger) isInvolved(n trace.Node) bool { return slices.Contains(l.involved, n) }

// markAffected records that a fault or a timeout affected node n in the last entry.
func (l *logger) markAffected(n trace.Node) {
	e := l.last()
	e.Fault = true
	if l.State().Procs[n].Health != trace.Crashed {
		e.affected = append(e.affected, l.Trace().Name(n))
	}
}

// cite gives the last entry a line that a client ran, unless the entry already has one.
func (l *logger) cite(n trace.Node, line int) {
	if e := l.last(); e.Line == 0 {
		e.Line, e.runner = line, l.Trace().Name(n)
	}
}

// begin starts an entry.
func (l *logger) begin(n trace.Node, line int, text ...sentence) {
	entry := Entry{Client: l.Trace().Name(n), sentences: text, index: len(l.log)}
	if len(l.log) > 0 {
		l.last().To = l.next
		entry.From = l.next
	}
	l.log = append(l.log, entry)
	l.cite(n, line)
	l.involved = []trace.Node{n}
	l.clients[n].moveLine = line
	l.start = l.now
	l.placeValues(n)
}

// move is like begin, but first says how much time has passed, unless it is only the network's latency.
func (l *logger) move(n trace.Node, line int, text ...sentence) {
	if elapsed := l.now.Sub(l.start); elapsed >= time.Second && len(l.log) > 0 {
		text = slices.Insert(text, 0, newSentence("elapsed", "time", seconds(elapsed.Round(100*time.Millisecond))).routine())
	}
	l.begin(n, line, text...)
}

// timer starts the entry of a timer, which has no event of its own. Its text accounts for the duration d.
func (l *logger) timer(n trace.Node, line int, d time.Duration, text sentence) {
	if l.next < l.Trace().Len() {
		l.now = l.At(l.next).At
	}
	l.start = l.start.Add(d)
	l.move(n, line, text)
}

// effect adds sentences to the last entry if that move led to them, and otherwise starts an entry.
func (l *logger) effect(n trace.Node, line int, text ...sentence) {
	if !l.isInvolved(n) {
		l.move(n, line, text...)
		return
	}
	l.last().sentences = append(l.last().sentences, text...)
}

func (l *logger) addAside(a *recipelog.Aside) {
	n, line := trace.Node(a.Node), int(a.Line)
	c := &l.clients[n]
	text := func(key string) sentence { return l.say(key, n, "time", seconds(a.Duration)) }
	if l.values != nil {
		l.values.add(l.Trace().Name(n), a)
		l.placeValues(n)
	}
	switch a.Kind {
	case recipelog.Call:
		l.addCall(n, a)
	case recipelog.Return:
		l.addReturn(n, a)
	case recipelog.Request:
		c.hasRequested = true
		c.requestLine = line
	case recipelog.Wait, recipelog.TimedWait, recipelog.Pause:
		c.waitLine = line
		l.effect(n, line, text(asideKeys[a.Kind]))
	case recipelog.PauseEnd:
		l.timer(n, line, a.Duration, text(asideKeys[a.Kind]))
	case recipelog.WaitTimeout:
		l.timer(n, line, a.Duration, text(asideKeys[a.Kind]))
		l.markAffected(n)
	case recipelog.AcquireTimeout:
		c.hasFailed = true
		l.values.noteFault(l.Trace().Name(n))
		l.timer(n, line, a.Duration, text(asideKeys[a.Kind]))
		l.markAffected(n)
		l.last().milestone = true
	case recipelog.DeadlinePassed:
		l.effect(n, line, text(asideKeys[a.Kind]))
	case recipelog.RequestTimeout:
		l.timer(n, c.requestLine, 0, text(asideKeys[a.Kind]))
	}
}

var asideKeys = map[recipelog.Kind]string{recipelog.Wait: "waits", recipelog.TimedWait: "waits.timed", recipelog.Pause: "pauses",
	recipelog.WaitTimeout: "timer.wait", recipelog.PauseEnd: "timer.pause", recipelog.AcquireTimeout: "timer.acquire",
	recipelog.DeadlinePassed: "timer.deadline", recipelog.RequestTimeout: "timer.request"}

// addCall reports the calls that the following moves do not imply.
func (l *logger) addCall(n trace.Node, a *recipelog.Aside) {
	c := &l.clients[n]
	c.hasRequested = false
	switch {
	case a.Function == "release" && l.isInvolved(n):
		l.cite(n, int(a.Line))
	case a.Function == "give_up":
		l.effect(n, int(a.Line), l.say("call.give-up", n))
	case a.Function != "acquire":
		return
	case a.Text != "":
		l.effect(n, int(a.Line), l.say("call.mode", n, "mode", story.ShortText(a.Text)).about(a.Text))
	case c.hasAcquired:
		l.effect(n, int(a.Line), l.say("call.again", n))
	}
	c.hasAcquired = true
}

func (l *logger) addReturn(n trace.Node, a *recipelog.Aside) {
	c := &l.clients[n]
	if a.Function != "background" {
		c.requestLine = 0
	}
	if a.Text != "" {
		l.addError(n, a)
	} else if a.Function == "release" && !c.hasRequested {
		l.effect(n, 0, l.say("releases.nothing", n))
	}
}

// addError reports an error in an entry that cites its line.
func (l *logger) addError(n trace.Node, a *recipelog.Aside) {
	text, line := l.sayError("fails", n, *a), int(a.Line)
	if l.isInvolved(n) && cmp.Or(l.last().Line, line) == line {
		l.effect(n, line, text)
		l.cite(n, line)
	} else {
		l.move(n, line, text)
	}
	l.clients[n].hasFailed = a.Function != "background"
	l.last().milestone = true
}

func (l *logger) addEvent(e *trace.Event) {
	switch n := e.Node; e.Kind {
	case trace.Send:
		l.addSend(e)
	case trace.Recv:
		l.addArrival(e)
	case trace.Lost:
		l.addLoss(e)
	case trace.Phase:
		l.addPhase(e)
	case trace.Fault:
		l.addFault(e)
	case trace.Expired:
		l.addExpiry(e)
	case trace.SessionUpdate:
		if l.State().Procs[n].ConnState == trace.SessionExpired {
			l.begin(n, 0, l.say("reconnects.expired", n))
		} else if change, ok := fact.LastProcChange(e); ok && change.Old.Reopening && change.New.ConnState == trace.Connected {
			l.begin(n, 0, l.say("reconnects.new", n))
		}
	case trace.Work:
		if e.Work.Kind == trace.KeyExpires {
			l.addKeyExpiry(n, e.Work.Path)
		} else if line, told := story.Of(l.Trace()).Line(l.Cursor, e); told {
			l.effect(n, 0, l.say("work", n, "what", story.ShortText(line.Text)).about(e.Work.Kind.String(), story.ElidedName(e.Work.Path)))
		}
	}
}

func (l *logger) addSend(e *trace.Event) {
	switch {
	case e.Msg.Class == trace.Request:
		l.requests[e.N] = request{line: l.clients[e.Node].requestLine}
	case traceindex.IsReply(&e.Msg):
		l.addReply(e)
	}
}

// requestOf returns the request that the message of e is or answers.
func (l *logger) requestOf(e *trace.Event) (r request, ok bool) {
	r, ok = l.requests[traceindex.RequestOf(l.Cursor, e).Sent]
	return r, ok
}

// addReply completes the entry of a request when the server replies. If other moves came first, as when a statement
// waits for a lock, the reply gets an entry of its own.
func (l *logger) addReply(e *trace.Event) {
	r, known := l.requestOf(e)
	if known && r.entry == len(l.log)-1 && l.last().lastSentence().awaitsReply {
		*l.last().lastSentence() = l.describeOutcome(e.Peer, e.Node, &r.Msg, &e.Msg, false)
	} else {
		l.move(e.Peer, r.line, l.describeOutcome(e.Peer, e.Node, &r.Msg, &e.Msg, true))
	}
	l.noteReply(e.Peer, &e.Msg)
}

// noteReply records in the last entry what a client's request has used and changed.
func (l *logger) noteReply(client trace.Node, reply *trace.Msg) {
	e, path := l.last(), reply.Path
	if reply.Class == trace.Accessed {
		e.usesAccount = true
		return
	}
	if reply.Op == trace.Create && reply.Err == "" {
		path = fact.CreatedPath(reply)
	}
	e.znodes = append(e.znodes, path)
	if reply.Err == "" && slices.Contains([]trace.Op{trace.Create, trace.Delete, trace.Set}, reply.Op) {
		e.changed = append(e.changed, path)
		e.Fault = e.Fault || l.isOperator(client)
	}
	if full := l.fullName(path); full != "" {
		l.effect(client, 0, newSentence("zeros", "short", story.ElidedName(path), "full", full).about(full))
	}
}

// isOperator reports whether a client acts without running the recipe.
func (l *logger) isOperator(client trace.Node) bool {
	asides := l.Trace().Asides
	return len(asides) > 0 && !slices.ContainsFunc(asides, func(a recipelog.Aside) bool { return trace.Node(a.Node) == client })
}

// fullName returns the name of another znode that has the same short name as path, as when a lock builds the name lock-1
// itself. It returns "" if there is none.
func (l *logger) fullName(path string) (name string) {
	for key := range l.State().Znodes {
		if key.Path != path && zk.Parent(key.Path) == zk.Parent(path) && story.ShortName(key.Path) == label.ZnodeName(path) {
			name = max(name, label.ZnodeName(key.Path))
		}
	}
	return name
}

func (l *logger) addArrival(e *trace.Event) {
	switch n, m := e.Node, &e.Msg; {
	case traceindex.IsRequest(m):
		r := request{Msg: *m, line: l.requests[e.Cause].line, entry: len(l.log)}
		l.requests[e.Cause] = r
		sends := l.sayRequest("sends", e.Peer, n, m)
		sends.awaitsReply = true
		l.move(e.Peer, r.line, sends)
	case m.Class == trace.Notice && len(l.log) > 0 && e.Cause >= l.last().From:
		l.involved = append(l.involved, n)
		l.clients[n].moveLine = l.clients[n].waitLine
		l.effect(n, 0, l.say("notified", n))
		if m.Op == trace.Set { // an operator's write has no line, so cite the wait that it ends
			l.cite(n, l.clients[n].waitLine)
		}
	case m.Class == trace.Notice:
		l.move(n, l.clients[n].waitLine, l.say("notified.late", n, "znode", story.ElidedName(m.Path)).about(story.ElidedName(m.Path)))
	case m.Class == trace.Close:
		if deleted := l.describeDeletions(e); deleted != nil {
			l.effect(e.Peer, 0, slices.Insert(deleted, 0, l.say("closes", e.Peer))...)
		}
	case m.Class == trace.Opened && !m.New && m.Err == "":
		l.begin(n, 0, l.say("reconnects", n).routine())
	}
}

func (l *logger) addLoss(e *trace.Event) {
	client := e.Node
	if traceindex.IsRequest(&e.Msg) {
		client = e.Peer
	}
	r, _ := l.requestOf(e) // an unknown request has no line
	switch n, m := e.Node, &e.Msg; {
	case l.State().Procs[client].Health == trace.Crashed: // the loss is part of the crash, and would read as a second fault
		return
	case traceindex.IsRequest(m):
		l.effect(e.Peer, r.line, l.sayRequest("lost.request", e.Peer, n, m))
		l.cite(e.Peer, r.line)
	case traceindex.IsReply(m):
		l.effect(n, r.line, l.say("lost.reply", n))
	case m.Class == trace.Notice:
		l.effect(n, 0, l.say("lost.notice", n))
	default:
		return
	}
	l.values.noteFault(l.Trace().Name(client))
	l.markAffected(client)
	l.last().milestone = true
}

func (l *logger) addPhase(e *trace.Event) {
	n, phase := e.Node, l.State().Procs[e.Node].Phase
	c := &l.clients[n]
	switch {
	case phase == trace.Releasing && l.State().Procs[n].Holds != "":
		l.move(n, 0, l.say("releases.nested", n))
	case phase == trace.Releasing:
		l.move(n, 0, l.say("releases", n).routine())
	case fact.IsAcquisition(e):
		l.effect(n, c.moveLine, l.say("acquires", n))
		l.cite(n, c.moveLine)
		l.last().acquirers = append(l.last().acquirers, l.Trace().Name(n))
	case phase == trace.Failed && c.hasFailed:
		l.effect(n, 0, l.say("stops", n))
	case phase == trace.Failed:
		l.effect(n, 0, l.sayError("stops.error", n, recipelog.Aside{Text: e.Text}))
	case phase == trace.Running:
		l.effect(n, 0, l.say("call", n, "function", e.Text).about(e.Text))
	case phase != trace.Acquiring && e.Text != "" && !c.hasFailed:
		l.effect(n, 0, l.say("continues", n, "error", story.ShortError(e.Text)).about(e.Text))
	default:
		c.hasFailed = false
		return
	}
	l.last().milestone = true
}

var faultKeys = map[fault.Kind]string{fault.Crash: "fault.crash", fault.Restart: "fault.restart", fault.Disconnect: "fault.disconnect"}

func (l *logger) addFault(e *trace.Event) {
	n := e.Node
	text := l.say(cmp.Or(faultKeys[e.Fault], "fault"), n, "fault", story.FaultName(l.Trace().FaultOf(e))).about(e.Fault.String())
	switch {
	case e.Fault == fault.Expire:
		return // the expiry itself follows
	case e.Fault == fault.Disconnect && l.awaitsReply(n):
		l.effect(n, 0, text)
	default:
		l.move(n, 0, text)
	}
	if !e.Fault.IsRecovery() {
		l.markAffected(n)
	}
	l.last().milestone = true
}

// awaitsReply reports whether the reply to a client's request is in flight.
func (l *logger) awaitsReply(n trace.Node) bool {
	for sent := range l.State().InFlight {
		if e := l.At(sent); e.Peer == n && traceindex.IsReply(&e.Msg) {
			return true
		}
	}
	return false
}

func (l *logger) addKeyExpiry(server trace.Node, key string) {
	l.move(server, 0, newSentence("expires.key", "key", story.ElidedName(key)).about(story.ElidedName(key)))
	l.last().Fault = true
	l.last().milestone = true
}

func (l *logger) addExpiry(e *trace.Event) {
	if e.Key != "" {
		l.addKeyExpiry(e.Node, e.Key)
		return
	}
	n, proc := e.Peer, l.State().Procs[e.Peer]
	add, key := l.move, "expires.unnoticed"
	switch _, former := fact.ExpiredSession(l.Trace(), l.State(), e); {
	case former:
		key = "expires.former"
	case proc.Health == trace.Crashed && l.isChallenge:
		add, key = l.effect, "expires.skipped"
	case proc.Health == trace.Crashed:
		add, key = l.effect, "expires"
	case proc.ConnState == trace.SessionExpired || proc.ConnState == trace.SessionClosed:
		key = "expires"
	}
	add(n, 0, slices.Insert(l.describeDeletions(e), 0, l.say(key, n))...)
	l.start = l.now // the expiry of a crashed client's session is part of the crash, and so is the wait for it
	l.markAffected(n)
	l.last().changed = append(l.last().changed, fact.DeletedZnodes(l.Cursor, e)...)
	l.last().milestone = true
}
