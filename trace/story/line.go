package story

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/view"
)

// Sort says what a line is about, for whoever gives it a colour or a sign.
type Sort uint8

const (
	Talk  Sort = iota // a request or its reply
	Event             // a watch event
	Hold              // a process acquires
	Wait              // a process begins to wait
	Other             // another step of a process's job
	Bad               // something broken on purpose, or what goes wrong because of it
	Mend              // something mended on purpose
	Voice             // the narrator
	Plain             // what only a detailed story tells
)

// Line is one event as a sentence.
type Line struct {
	At    trace.Time
	Node  string // where
	Arrow string // "→" or "←" for a message, "✗" for a lost one
	Peer  string
	Text  string
	Sort  Sort
}

// Format is the line as it is printed, with the place padded to a width, so that texts stand below
// one another.
func (l Line) Format(width int) string {
	if l.Sort == Voice {
		return fmt.Sprintf("%9s  ── %s", l.At, l.Text)
	}
	where := l.Node
	if l.Arrow != "" {
		where += " " + l.Arrow + " " + l.Peer
	}
	pad := max(0, width-len([]rune(where)))
	return fmt.Sprintf("%9s  %s%s  %s", l.At, where, strings.Repeat(" ", pad), l.Text)
}

// Width is what places take at most in a trace.
func Width(t *trace.Trace) int {
	process, server := 0, 0
	for _, n := range t.Nodes {
		if n.Serves() {
			server = max(server, len(n.Name))
		} else {
			process = max(process, len(n.Name))
		}
	}
	if t.Head().Counts.Peer > 0 { // servers stand on both sides
		process = max(process, server)
	}
	return process + len(" → ") - 2 + server
}

// Teller turns events into lines. Detailed tells everything; otherwise what happens inside a
// server, heartbeats, and what repeats another line is left out.
type Teller struct {
	Catalogue Catalogue
	Detailed  bool
	Rows      bool // the catalogue is that of locks in a database
}

// Tell gives the line of the event that the cursor has just passed, if it is worth one.
func (t Teller) Tell(c *trace.Cursor, e *trace.Event) (Line, bool) {
	l := Line{At: e.At, Node: c.Trace().Name(e.Node)}
	ok := false
	switch e.Kind {
	case trace.Send, trace.Recv, trace.Lost:
		ok = t.message(c, e, &l)
	case trace.Phase:
		ok = t.phase(c, e, &l)
	case trace.Wait:
		l.Sort, ok = Wait, true
		l.Text = t.wait(c, e.Node)
	case trace.Told:
		ok = t.told(c, e, &l)
	case trace.Expired:
		l.Sort, ok = Bad, true
		l.Text = t.expired(c, e)
	case trace.Fault:
		sign := "✗ "
		if l.Sort, ok = Bad, true; Mends(e) {
			l.Sort, sign = Mend, "✓ "
		}
		l.Text = sign + t.Catalogue.Say("fault", "text", FaultName(c.Trace().FaultOf(e)))
	case trace.Say:
		l.Sort, ok = Voice, true
		l.Text = Narration(e.Text)
	case trace.Work:
		l.Text = t.work(c, e)
		l.Sort, ok = Plain, t.Detailed
		if what := e.Work.What; what >= trace.Suspects && what != trace.Resumes {
			l.Sort, ok = Other, ok || what != trace.Agrees && what != trace.Campaigns && what != trace.Abandons
		}
	}
	if ok && e.Inferred {
		l.Text += t.Catalogue.Say("inferred")
	}
	return l, ok
}

// Mends reports whether less is wrong after a fault than before: a node runs again, or a link
// works again or is faster.
func Mends(e *trace.Event) bool {
	return slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		switch c := change.(type) {
		case *trace.ProcChange:
			return c.Old.Life != trace.Alive && c.New.Life == trace.Alive
		case *trace.LinkChange:
			return c.Old.Cut && !c.New.Cut || c.New.Delay < c.Old.Delay
		}
		return false
	})
}

// message tells a request when it is sent and everything else when it arrives: from the
// side of the process both times.
func (t Teller) message(c *trace.Cursor, e *trace.Event, l *Line) bool {
	tr := c.Trace()
	fromProcess := tr.Nodes[sender(e)].Role == trace.Process
	l.Peer = tr.Name(e.Peer)
	switch {
	case e.Kind == trace.Lost:
		if !t.Detailed && (!e.Msg.Class.Own() || e.Msg.Again) {
			return false
		}
		l.Sort, l.Arrow = Bad, "✗"
		l.Text = t.Catalogue.Say("reply.lost", "what", t.Message(c, e))
		return true
	case e.Kind == trace.Send:
		l.Arrow = "→"
	default:
		l.Arrow = "←"
	}
	told := (e.Kind == trace.Send) == fromProcess
	switch e.Msg.Class {
	case trace.Request, trace.Close, trace.Reply, trace.Upkeep, trace.UpkeepDone, trace.Access, trace.Accessed:
	case trace.Notice:
		l.Sort = Event
	default:
		told = false
	}
	if !told || repeats(&e.Msg) || e.Msg.Aim.AboutWait() && !fromProcess {
		if !t.Detailed && !corrects(e) {
			return false
		}
		l.Sort = Plain
	}
	if len(view.Overwritten(tr, answering(e))) > 0 {
		l.Sort = Bad
	}
	l.Text = t.Message(c, e)
	return true
}

func sender(e *trace.Event) trace.Node {
	if e.Kind == trace.Send {
		return e.Node
	}
	return e.Peer
}

// Message is what the message of an event says. The cursor's place does not matter, but it must
// read the trace that the event is of.
func (t Teller) Message(c *trace.Cursor, e *trace.Event) string {
	m := &e.Msg
	words := []string{"path", m.Path, "base", Called(m.Path), "text", m.Text, "name", made(m),
		"op", Operation(m.Op.String()), "err", m.Err, "mode", t.mode(m), "list", t.list(m),
		"n", fmt.Sprint(m.Number), "token", token(m.Number)}
	say := func(key string) string { return strings.TrimSpace(t.Catalogue.Say(key, words...)) }
	known := func(key string) bool { _, ok := t.Catalogue[key]; return ok }
	if m.IsCommand() {
		return t.Command(m)
	}
	class := m.Class
	if m.Op == trace.Auth && class == trace.Upkeep { // not counted as a request, but described as one
		class = trace.Request
	} else if m.Op == trace.Auth && class == trace.UpkeepDone {
		class = trace.Reply
	}
	switch class {
	case trace.Hangup:
		return strings.TrimSpace(say("hangup") + " " + m.Err)
	case trace.Request:
		version, conditional := m.Version()
		switch key := "request." + m.Op.String(); {
		case conditional:
			words = append(words, "version", fmt.Sprint(version))
			return say(key + ".version")
		case m.Op == trace.Create && m.Text != "":
			return say("request.create.data")
		case m.Watch && known(key+".watch"):
			return say(key + ".watch")
		case known(key):
			return say(key)
		}
		return say("request.other")
	case trace.Reply:
		switch key := "reply." + m.Op.String(); {
		case m.Op == trace.Exists && m.Err == "NoNode":
			return say("reply.exists.no")
		case m.Op == trace.Create && m.Err == "NodeExists":
			return say("reply.taken")
		case m.Op == trace.Multi && m.Err != "" && m.Text != "":
			return say("reply.multi.error")
		case m.Err != "":
			return say("reply.error")
		case m.Op == trace.Get && m.Text == "": // the data is null or was not recorded
			return say("reply.get.bare")
		case known(key):
			return say(key)
		}
		return say("reply.other")
	case trace.Access:
		key := "request.access." + m.Op.String()
		if m.Number != 0 {
			key += ".token"
		}
		return strings.Join(strings.Fields(say(key)), " ") // old traces record no value for {text}
	case trace.Accessed:
		return t.accessed(c, e)
	case trace.Upkeep:
		return say(t.Catalogue.plural("request.upkeep", int(m.Number)))
	case trace.UpkeepDone:
		return say("reply.upkeep")
	case trace.Close:
		return say("request.close")
	case trace.Closed:
		return say("reply.close")
	case trace.Notice:
		if m.Op == trace.NoOp {
			return say("notice.published")
		}
		return t.notice(c, e, words)
	case trace.Open, trace.Opened:
		key := m.Class.String()
		if !m.New {
			key += ".again"
		}
		return say(key)
	case trace.Peer, trace.PeerPing:
		return t.peer(c, e)
	}
	return strings.TrimSpace(m.Class.String() + " " + m.Err)
}

// mode is what kind of znode a request creates.
func (t Teller) mode(m *trace.Msg) string {
	var flags []string
	if m.Mode != trace.NoZnode {
		flags = append(flags, t.Catalogue.Say("mode."+m.Mode.String()))
	}
	if m.Append {
		flags = append(flags, t.Catalogue.Say("mode.append"))
	}
	return i18n.Sentences(flags...)
}

// list is the list of children that a reply has, or the first few of many.
func (t Teller) list(m *trace.Msg) string {
	names := m.Names()
	for i, name := range names {
		names[i] = Called(name)
	}
	if len(names) < int(m.Number) {
		return t.Catalogue.Say("list.more", "names", strings.Join(names, " "), "n", fmt.Sprint(m.Number))
	}
	return "[" + strings.Join(names, " ") + "]"
}

// token is a token as people write it: a transaction of ZooKeeper's in hexadecimal digits.
func token(n int64) string {
	if n > math.MaxUint32 {
		return Zxid(n)
	}
	return fmt.Sprint(n)
}

// work says what a node does or concludes by itself.
func (t Teller) work(c *trace.Cursor, e *trace.Event) string {
	w, tr := &e.Work, c.Trace()
	return t.Catalogue.Say("work."+w.What.String(), "about", tr.Name(w.About), "before", tr.Name(w.Before), "path", w.Path, "base", Called(w.Path),
		"count", fmt.Sprint(w.Count), "n", fmt.Sprint(w.Of), "zxid", Zxid(w.Number),
		"mode", t.Catalogue.Say("server."+c.State().Reports[e.Node].Mode.String()))
}

// notice says what a watch saw, and who made it happen: the cause of its Send is what the
// server was doing then.
func (t Teller) notice(c *trace.Cursor, e *trace.Event, words []string) string {
	tr := c.Trace()
	key := "notice"
	words = append(words, "event", t.Catalogue.Say("event."+e.Msg.Op.String()))
	send := *e
	if e.Kind != trace.Send && e.Cause >= 0 {
		send = c.At(e.Cause)
	}
	if send.Cause >= 0 {
		doing := origin(c, c.At(send.Cause))
		words = append(words, "who", tr.Name(doing.Peer), "other", Called(doing.Msg.Path))
		switch {
		case doing.Kind == trace.Expired:
			key = "notice.because.expired"
		case doing.Msg.Class == trace.Close:
			key = "notice.because.closed"
		case doing.Msg.Op == trace.Delete && doing.Msg.Path == e.Msg.Path:
			key = "notice.because.delete"
		case doing.Msg.Op == trace.Delete:
			key = "notice.because.children"
		case doing.Msg.Op == trace.Create:
			key = "notice.because.create"
		case doing.Msg.Op == trace.Multi:
			key = "notice.because.multi"
		case doing.Msg.Op == trace.Set:
			key = "notice.because.set"
		}
	}
	return t.Catalogue.Say(key, words...)
}

func (t Teller) phase(c *trace.Cursor, e *trace.Event, l *Line) bool {
	state := c.State()
	p := state.Procs[e.Node]
	l.Sort = Other
	switch p.Phase {
	case trace.Acquiring:
		if !t.Detailed {
			return false // the first request says so
		}
		l.Text = t.Catalogue.Say("phase.acquiring", "lock", t.lock(c, p.Part))
	case trace.Holding:
		if !acquired(e) {
			return t.goesOn(e, l)
		}
		l.Sort = Hold
		l.Text = t.Catalogue.Say("phase.holding", "lock", t.lock(c, p.Part), "why", i18n.Text(e.Text))
		if holders := state.Believers(); c.Trace().Overheld(state.Procs) {
			l.Sort = Bad
			l.Text = t.Catalogue.Say("phase.holding.violation", "lock", t.lock(c, p.Part), "why", i18n.Text(e.Text), "count", fmt.Sprint(len(holders)),
				"names", i18n.Items(nodeNames(c, holders)...))
		}
	case trace.Releasing:
		l.Text = t.Catalogue.Say("phase.releasing", "lock", t.lock(c, p.Part))
	case trace.Running:
		l.Text = t.Catalogue.Say("phase.running", "what", e.Text)
	case trace.Failed:
		l.Sort = Bad
		l.Text = t.Catalogue.Say("phase.failed", "why", i18n.Text(e.Text))
	case trace.Done:
		if !t.Detailed {
			return false
		}
		l.Text = t.Catalogue.Say("phase.done")
	default:
		return t.goesOn(e, l)
	}
	return true
}

// goesOn says why a process goes on with its job, if something has gone wrong in it.
func (t Teller) goesOn(e *trace.Event, l *Line) bool {
	if e.Text != "" {
		l.Text = t.Catalogue.Say("phase.goes.on", "why", i18n.Text(e.Text))
	}
	return e.Text != ""
}

// acquired reports whether a process has got a lock with an event.
func acquired(e *trace.Event) bool {
	return slices.ContainsFunc(e.Changes, func(c trace.Change) bool {
		p, ok := c.(*trace.ProcChange)
		return ok && p.Acquires()
	})
}

// lock is what a part in a lock is called: by its name if there are several locks.
func (t Teller) lock(c *trace.Cursor, part trace.Hold) string {
	key, name := "lock", part.Lock
	if len(c.Trace().Places) > 1 {
		key, name = "lock.named", name[strings.LastIndexAny(name, "/:")+1:]
	}
	if part.Share > 0 {
		key += ".place"
	}
	return t.Catalogue.Say(key, "name", name)
}

func nodeNames(c *trace.Cursor, nodes []trace.Node) []string {
	names := make([]string, len(nodes))
	for i, n := range nodes {
		names[i] = c.Trace().Name(n)
	}
	return names
}

// wait says for whom a process waits: the owner of what it watches, or who has what it asks for.
func (t Teller) wait(c *trace.Cursor, n trace.Node) string {
	v := view.At(c)
	switch w := v.Wait(n); {
	case w.Way == view.Follows:
		return t.Catalogue.Say("wait.change", "base", Called(w.On))
	case w.Way == view.WatchesAll:
		return t.Catalogue.Say("wait.children", "path", w.On)
	case w.Way == view.Watches && w.Claim.Ends == trace.Forever:
		return t.Catalogue.Say("wait.nobody", "base", Called(w.On))
	case w.Way == view.Watches:
		return t.Catalogue.Say("wait.owner", "owner", c.Trace().Name(w.Claim.Owner), "base", Called(w.On))
	case w.Way == view.Listens || w.Way == view.Pops || w.Way == view.Asks && len(view.Masters(c.State())) > 0:
		return t.waitForKey(c, n, v, w.On)
	}
	return t.Catalogue.Say("wait")
}

// told says what a client library has learned of its session.
func (t Teller) told(c *trace.Cursor, e *trace.Event, l *Line) bool {
	var change trace.ProcChange
	for _, ch := range e.Changes {
		if pc, ok := ch.(*trace.ProcChange); ok && pc.Node == e.Node {
			change = *pc
		}
	}
	l.Sort = Other
	key := "told." + change.New.View.String()
	switch change.New.View {
	case trace.Connected:
		if change.Old.Session != 0 {
			key = "told.reconnected"
		}
	case trace.Disconnected:
		l.Sort = Bad
		if Left(c, e) && c.State().Sessions[change.New.Session].State == trace.SessionOpen {
			key = "told.left"
		}
		if change.New.Believes() {
			key += ".holds"
		}
	case trace.SessionExpired:
		l.Sort = Bad
		if change.Old.Believes() {
			key += ".held"
		}
	case trace.SessionClosed:
		if !t.Detailed {
			return false
		}
	}
	session := c.State().Sessions[change.New.Session]
	l.Text = t.Catalogue.Say(key, "timeout", t.Seconds(time.Duration(session.Timeout)*time.Millisecond))
	return true
}

// Left reports whether a process has no connection any more because its own side has ended it: the process may be gone.
func Left(c *trace.Cursor, e *trace.Event) bool {
	if e.Cause < 0 {
		return false
	}
	cause := c.At(e.Cause)
	return cause.Kind == trace.Recv && cause.Msg.Class == trace.Hangup && cause.Peer == e.Node
}

// expired says whose session a server ends, why, and what goes with it.
func (t Teller) expired(c *trace.Cursor, e *trace.Event) string {
	who := c.Trace().Name(e.Peer)
	if e.Key != "" {
		since := c.At(max(0, e.Cause)).At
		return t.Catalogue.Say("expired.key", "who", who, "key", e.Key, "since", since.String(), "time", t.Seconds(e.At.Sub(since)))
	}
	text := t.Catalogue.Say("expired.fault", "who", who)
	if cause := c.At(max(0, e.Cause)); e.Cause >= 0 && cause.Kind != trace.Fault {
		last := cause.At
		key := "expired"
		switch timeout, former := ended(c, e); {
		case e.At.Sub(last) < timeout:
			key += ".decided" // and then heard from it again, before the others had agreed
		case former:
			key += ".former"
		}
		text = t.Catalogue.Say(key, "who", who, "since", last.String(), "silence", t.Seconds(e.At.Sub(last)))
	}
	var gone []string
	for _, ch := range e.Changes {
		if z, ok := ch.(*trace.ZnodeChange); ok && z.New.Mode == trace.NoZnode {
			gone = append(gone, z.Key.Path)
		}
	}
	if len(gone) > 0 {
		text = t.Catalogue.Say("expired.deletes", "expiry", text, "bases", i18n.Items(distinctNames(gone)...))
	}
	return text
}

// ended is the session that an event ends, which may be of a former life of its client.
func ended(c *trace.Cursor, e *trace.Event) (timeout time.Duration, former bool) {
	own := c.State().Procs[e.Peer].Session
	t := c.State().Sessions[own].Timeout
	for _, change := range e.Changes {
		if s, ok := change.(*trace.SessionChange); ok {
			t, former = s.New.Timeout, own != 0 && s.ID != own
		}
	}
	return time.Duration(t) * time.Millisecond, former
}

// Seconds writes a duration with as many decimals as it needs, three at most.
func (t Teller) Seconds(d time.Duration) string {
	s := strings.TrimRight(strings.TrimRight(fmt.Sprintf("%.3f", d.Seconds()), "0"), ".")
	return t.Catalogue.Say("duration.seconds", "n", s)
}
