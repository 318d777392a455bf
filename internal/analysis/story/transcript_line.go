package story

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// A Category classifies a transcript line. Front ends use it to choose a color or symbol.
type Category uint8

const (
	Traffic      Category = iota // a request or its reply
	Notification                 // a watch event or a published message
	Hold                         // a process acquires a lock
	Wait                         // a process starts waiting
	Other                        // progress or a decision that fits no other category
	Bad                          // a fault, or a failure or violation
	Repair                       // the repair of a fault
	Commentary                   // narration from the script
	Plain                        // a low-level detail, mostly limited to detailed transcripts
)

// Line is the transcript line for one event.
type Line struct {
	At       trace.Time
	Node     string // the node at which the event occurred
	Arrow    string // "→" for a sent message, "←" for a received one, "✗" for a lost one; otherwise ""
	Peer     string
	Text     string
	Category Category
}

// Format returns the line as it is printed. The node column is padded to width, so that the texts of consecutive lines
// are aligned.
func (l Line) Format(width int) string {
	if l.Category == Commentary {
		return fmt.Sprintf("%9s  ── %s", l.At, l.Text)
	}
	nodes := l.Node
	if l.Arrow != "" {
		nodes += " " + l.Arrow + " " + l.Peer
	}
	pad := max(0, width-len([]rune(nodes)))
	return fmt.Sprintf("%9s  %s%s  %s", l.At, nodes, strings.Repeat(" ", pad), l.Text)
}

// NodeColumnWidth returns the width of the node column for a trace; see [Line.Format].
func NodeColumnWidth(t *trace.Trace) int {
	process, server := 0, 0
	for _, n := range t.Nodes {
		if n.Serves() {
			server = max(server, len(n.Name))
		} else {
			process = max(process, len(n.Name))
		}
	}
	if t.Head().Counts.Peer > 0 { // servers appear on both sides of the arrow
		process = max(process, server)
	}
	return process + len(" → ") - 2 + server
}

// A Narrator turns events into transcript lines and explanations. Unless Detailed is set, the transcript omits
// server-internal events, heartbeats and redundant lines.
type Narrator struct {
	Messages i18n.Messages // nil for English, in the terms of ZooKeeper
	Detailed bool
	Rows     bool // the trace's service is a database, whose locks are rows
}

// Line returns the transcript line for e, which must be the event that the cursor has just passed. It returns false if
// the transcript omits the event.
func (nr Narrator) Line(c *trace.Cursor, e *trace.Event) (Line, bool) {
	l := Line{At: e.At, Node: c.Trace().Name(e.Node)}
	ok := false
	switch e.Kind {
	case trace.Send, trace.Recv, trace.Lost:
		ok = nr.messageLine(c, e, &l)
		ok = nr.electionLine(c, e, &l, ok)
	case trace.Phase:
		ok = nr.phaseLine(c, e, &l)
	case trace.Wait:
		l.Category, ok = Wait, true
		l.Text = nr.describeWait(c, e.Node)
	case trace.SessionUpdate:
		ok = nr.sessionLine(c, e, &l)
	case trace.Expired:
		l.Category, ok = Bad, true
		l.Text = nr.describeExpiry(c, e)
	case trace.Fault:
		sign := "✗ "
		l.Category, ok = Bad, true
		if IsRepair(e) {
			l.Category, sign = Repair, "✓ "
		}
		l.Text = sign + nr.Say("fault", "text", FaultName(c.Trace().FaultOf(e)))
	case trace.Say:
		l.Category = Commentary
		l.Text, ok = narrationLine(c, e)
	case trace.Work:
		if fact.IsTokenlessExpiry(c.Trace(), e) {
			l.Category, ok = Bad, true
			l.Text = nr.describeTokenlessExpiry(c, e)
			break
		}
		l.Text = nr.describeWork(c, e)
		l.Category, ok = Plain, nr.Detailed
		switch e.Work.Kind {
		case trace.Suspects, trace.Answers, trace.Chooses, trace.FindsNoReplica, trace.Replaces, trace.ZnodeReaped, trace.Prints:
			l.Category, ok = Other, true
		case trace.Agrees, trace.Campaigns, trace.Abandons: // the details of a failover
			l.Category = Other
		}
	}
	if ok && e.Inferred {
		l.Text += nr.Say("inferred")
	}
	return l, ok
}

// electionLine adds the result of an election to l, if the message in e decides one. The result takes the place of a
// message that is not shown. It reports whether to show the line.
func (nr Narrator) electionLine(c *trace.Cursor, e *trace.Event, l *Line, showsMessage bool) bool {
	if e.Msg.Class != trace.Peer {
		return showsMessage
	}
	leader := fact.Elected(e)
	if leader == trace.NoNode {
		return showsMessage
	}
	name := c.Trace().Name(leader)
	if showsMessage {
		l.Text = nr.Say("elected.after", "message", l.Text, "who", name)
	} else {
		*l = Line{At: e.At, Node: name, Text: nr.Say("elected")}
	}
	l.Category = Other
	return true
}

// IsRepair reports whether a fault event repairs an earlier fault: a node resumes or restarts, or a link is healed or
// its delay is reduced.
func IsRepair(e *trace.Event) bool {
	return slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		switch c := change.(type) {
		case *trace.ProcChange:
			return c.Old.Health != trace.Alive && c.New.Health == trace.Alive
		case *trace.LinkChange:
			return c.Old.Partitioned && !c.New.Partitioned || c.New.Delay < c.Old.Delay
		}
		return false
	})
}

// messageLine fills in l for a message event and reports whether to show it. By default, messages are shown from the
// client's side: requests when they are sent, and other messages when they arrive.
func (nr Narrator) messageLine(c *trace.Cursor, e *trace.Event, l *Line) bool {
	tr := c.Trace()
	fromProcess := tr.Nodes[sender(e)].Role == trace.Process
	l.Peer = tr.Name(e.Peer)
	switch {
	case e.Kind == trace.Lost:
		isRoutine := e.Msg.Again && !isFailedRenewal(c, e)
		if !nr.Detailed && (!e.Msg.Class.IsLockTraffic() || isRoutine) {
			return false
		}
		l.Category, l.Arrow = Bad, "✗"
		l.Text = nr.Say("reply.lost", "what", nr.Message(c, e))
		return true
	case e.Kind == trace.Send:
		l.Arrow = "→"
	default:
		l.Arrow = "←"
	}
	show := (e.Kind == trace.Send) == fromProcess
	if show { // the event is the client's
		fact.MarkRenewal(c, e, c.State().Procs[e.Node])
	}
	switch e.Msg.Class {
	case trace.Request, trace.Close, trace.Reply, trace.Upkeep, trace.UpkeepDone, trace.Access, trace.Accessed:
	case trace.Notice:
		l.Category = Notification
	default:
		show = false
	}
	isRoutine := isRepeat(&e.Msg) && !isFailedRenewal(c, e)
	answersWait := e.Msg.Purpose.AboutWait() && !fromProcess
	if !show || isRoutine || answersWait {
		if !nr.Detailed && !demotesMaster(e) {
			return false
		}
		l.Category = Plain
	}
	if len(view.Overwritten(tr, traceindex.SendOf(e))) > 0 {
		l.Category = Bad
	}
	l.Text = nr.Message(c, e)
	return true
}

func sender(e *trace.Event) trace.Node {
	if e.Kind == trace.Send {
		return e.Node
	}
	return e.Peer
}

// Message describes the message in e. The cursor must read the trace that contains e, but its position does not matter.
func (nr Narrator) Message(c *trace.Cursor, e *trace.Event) string {
	m := &e.Msg
	args := []string{"path", m.Path, "base", ShortName(m.Path), "text", m.Text, "name", ShortName(fact.CreatedPath(m)),
		"op", Operation(m.Op.String()), "err", m.Err, "mode", nr.createMode(m), "list", nr.childList(m),
		"n", fmt.Sprint(m.Number), "token", Token(m.Number)}
	format := func(key string) string { return strings.TrimSpace(nr.Say(key, args...)) }
	if m.IsCommand() {
		return nr.Command(m)
	}
	class := m.Class
	if m.Op == trace.Auth && class == trace.Upkeep { // an "auth" message is not counted as a request, but is described as one
		class = trace.Request
	} else if m.Op == trace.Auth && class == trace.UpkeepDone {
		class = trace.Reply
	}
	switch class {
	case trace.Hangup:
		return strings.TrimSpace(format("hangup") + " " + m.Err)
	case trace.Request:
		version, conditional := m.Version()
		switch key := "request." + m.Op.String(); {
		case conditional:
			args = append(args, "version", fmt.Sprint(version))
			return format(key + ".version")
		case m.Op == trace.Create && m.Text != "":
			return format("request.create.data")
		case m.Watch && nr.messages().Has(key+".watch"):
			return format(key + ".watch")
		case nr.messages().Has(key):
			return format(key)
		}
		return format("request.other")
	case trace.Reply:
		return nr.describeReply(m, format)
	case trace.Access:
		key := "request.access." + m.Op.String()
		if m.HasToken() {
			key += ".token"
		}
		return strings.Join(strings.Fields(format(key)), " ") // old traces record no value for {text}
	case trace.Accessed:
		return nr.describeAccessReply(c, e)
	case trace.Upkeep:
		return format(nr.messages().Plural("request.upkeep", int(m.Number)))
	case trace.UpkeepDone:
		return format("reply.upkeep")
	case trace.Close:
		return format("request.close")
	case trace.Closed:
		return format("reply.close")
	case trace.Notice:
		if m.Op == trace.NoOp {
			return format("notice.published")
		}
		return nr.describeNotice(c, e, args)
	case trace.Open, trace.Opened:
		key := m.Class.String()
		if m.Class == trace.Opened && m.Err != "" {
			key += ".error"
		} else if !m.New {
			key += ".again"
		}
		return format(key)
	case trace.Peer, trace.PeerPing:
		return nr.describePeerMessage(c, e)
	}
	return strings.TrimSpace(m.Class.String() + " " + m.Err)
}

// describeReply describes a ZooKeeper reply. It calls format to fill in the message with a given key.
func (nr Narrator) describeReply(m *trace.Msg, format func(key string) string) string {
	switch key := "reply." + m.Op.String(); {
	case m.Op == trace.Exists && m.Err == "NoNode":
		return format("reply.exists.no")
	case m.Op == trace.Create && m.Err == "NodeExists":
		return format("reply.taken")
	case m.Op == trace.Multi && m.Err != "" && m.Text != "":
		return format("reply.multi.error")
	case m.Err != "":
		return format("reply.error")
	case m.Op == trace.Get && m.Text == "": // the data is null or was not recorded
		return format("reply.get.bare")
	case nr.messages().Has(key):
		return format(key)
	}
	return format("reply.other")
}

// createMode describes the kind of znode that a request creates.
func (nr Narrator) createMode(m *trace.Msg) string {
	var flags []string
	if m.Mode != trace.NoZnode {
		flags = append(flags, nr.Say("mode."+m.Mode.String()))
	}
	if m.Append {
		flags = append(flags, nr.Say("mode.append"))
	}
	return i18n.JoinSentences(flags...)
}

// childList formats the children in a reply. A truncated list also shows the total.
func (nr Narrator) childList(m *trace.Msg) string {
	names := m.Children()
	for i, name := range names {
		names[i] = ShortName(name)
	}
	if len(names) < int(m.Number) {
		return nr.Say("list.more", "names", strings.Join(names, " "), "n", fmt.Sprint(m.Number))
	}
	return "[" + strings.Join(names, " ") + "]"
}

// Token formats a fencing token. A value that exceeds 32 bits is assumed to be a zxid and is shown in
// hexadecimal.
func Token(n int64) string {
	if n > math.MaxUint32 {
		return Zxid(n)
	}
	return fmt.Sprint(n)
}

// describeWork describes an internal action or decision of a node.
func (nr Narrator) describeWork(c *trace.Cursor, e *trace.Event) string {
	w, tr := &e.Work, c.Trace()
	mode := ""
	if m := c.State().ServerStatuses[e.Node].Mode; m != trace.NoMode {
		mode = nr.Say("server." + m.String())
	}
	return nr.Say("work."+w.Kind.String(), "about", tr.Name(w.About), "before", tr.Name(w.Before), "path", w.Path, "base", ShortName(w.Path),
		"count", fmt.Sprint(w.Count), "n", fmt.Sprint(w.Of), "zxid", Zxid(w.Number), "mode", mode)
}

// describeTokenlessExpiry describes the expiry of a key that has no owner, and names the client that set it if it can.
func (nr Narrator) describeTokenlessExpiry(c *trace.Cursor, e *trace.Event) string {
	setter := fact.KeySetter(c, e)
	if setter == trace.NoNode {
		return nr.describeWork(c, e)
	}
	return nr.Say("expired.tokenless", "key", e.Work.Path, "who", c.Trace().Name(setter))
}

// describeNotice describes a watch event and, if the trace records it, the request or session expiry that triggered the
// watch.
func (nr Narrator) describeNotice(c *trace.Cursor, e *trace.Event, args []string) string {
	tr := c.Trace()
	key := "notice"
	args = append(args, "event", nr.Say("event."+e.Msg.Op.String()))
	send := *e
	if e.Kind != trace.Send && e.Cause >= 0 {
		send = c.At(e.Cause)
	}
	if send.Cause >= 0 {
		trigger := fact.Origin(c, c.At(send.Cause))
		args = append(args, "who", tr.Name(trigger.Peer), "other", ShortName(trigger.Msg.Path))
		switch {
		case trigger.Kind == trace.Expired && fact.ExpiresFormerSession(tr, trigger.N):
			key = "notice.because.expired.former"
		case trigger.Kind == trace.Expired:
			key = "notice.because.expired"
		case trigger.Msg.Class == trace.Close:
			key = "notice.because.closed"
		case trigger.Msg.Op == trace.Delete && trigger.Msg.Path == e.Msg.Path:
			key = "notice.because.delete"
		case trigger.Msg.Op == trace.Delete:
			key = "notice.because.children"
		case trigger.Msg.Op == trace.Create:
			key = "notice.because.create"
		case trigger.Msg.Op == trace.Multi:
			key = "notice.because.multi"
		case trigger.Msg.Op == trace.Set:
			key = "notice.because.set"
		}
	}
	return nr.Say(key, args...)
}

func (nr Narrator) phaseLine(c *trace.Cursor, e *trace.Event, l *Line) bool {
	state := c.State()
	p := state.Procs[e.Node]
	l.Category = Other
	switch p.Phase {
	case trace.Acquiring:
		if !nr.Detailed {
			return false // the first request already implies this phase
		}
		l.Text = nr.Say("phase.acquiring", "lock", nr.lockName(c, e))
	case trace.Holding:
		if !fact.IsAcquisition(e) {
			return nr.recoveryLine(e, l)
		}
		l.Category = Hold
		l.Text = nr.Say("phase.holding", "lock", nr.lockName(c, e), "why", i18n.Reason(e.Text))
		if len(c.Trace().Permits) > 1 {
			state = view.At(c).Only(p.LatestHold.Lock).State()
		}
		if holders := c.Trace().Conflicting(state.Procs); slices.Contains(holders, e.Node) {
			l.Category = Bad
			l.Text = nr.Say("phase.holding.violation", "lock", nr.lockName(c, e), "why", i18n.Reason(e.Text), "count", fmt.Sprint(len(holders)),
				"names", i18n.JoinItems(c.Trace().Names(holders)...))
		}
	case trace.Releasing:
		l.Text = nr.Say("phase.releasing", "lock", nr.lockName(c, e))
	case trace.Running:
		l.Text = nr.Say("phase.running", "what", e.Text)
	case trace.Failed:
		l.Category = Bad
		l.Text = nr.Say("phase.failed", "why", i18n.Reason(e.Text))
	case trace.Done:
		if !nr.Detailed {
			return false
		}
		l.Text = nr.Say("phase.done")
	default:
		return nr.recoveryLine(e, l)
	}
	return true
}

// recoveryLine fills in l if a process has given up its wait or recovered from an error, and reports whether it has.
func (nr Narrator) recoveryLine(e *trace.Event, l *Line) bool {
	switch {
	case fact.EndsInGivingUp(e):
		l.Text = nr.Say("phase.gives.up")
	case e.Text != "":
		l.Text = nr.Say("phase.goes.on", "why", i18n.Reason(e.Text))
	}
	return e.Text != ""
}

// describeWait describes what process n waits for, such as the owner of the znode that it watches or the key that it
// needs.
func (nr Narrator) describeWait(c *trace.Cursor, n trace.Node) string {
	v := view.At(c)
	switch w := v.Wait(n); {
	case w.Way == view.WatchesData:
		return nr.Say("wait.change", "base", ShortName(w.On))
	case w.Way == view.WatchesChildren:
		return nr.Say("wait.children", "path", w.On)
	case w.Way == view.Watches && w.Claim.Ends == trace.Forever:
		return nr.Say("wait.nobody", "base", ShortName(w.On))
	case w.Way == view.Watches:
		return nr.Say("wait.owner", "owner", c.Trace().Name(w.Claim.Owner), "base", ShortName(w.On))
	case w.Way == view.Listens || w.Way == view.Pops || w.Way == view.Polls && len(view.Masters(c.State())) > 0:
		return nr.describeKeyWait(c, n, v, w.On)
	}
	return nr.Say("wait")
}

// sessionLine fills in l for a change in a client's view of its session, and reports whether to show it.
func (nr Narrator) sessionLine(c *trace.Cursor, e *trace.Event, l *Line) bool {
	change, changed := fact.LastProcChange(e)
	if !changed { // for example, a recorded client resumed its session before its old connection was seen to end
		change.Old, change.New = c.State().Procs[e.Node], c.State().Procs[e.Node]
	}
	l.Category = Other
	key := "told." + change.New.ConnState.String()
	switch change.New.ConnState {
	case trace.Connected:
		if change.Old.Session != 0 && change.Old.Session == change.New.Session {
			key = "told.reconnected"
		}
		if change.Old.Reopening {
			key = "told.new_session"
		}
	case trace.Disconnected:
		l.Category = Bad
		if fact.ClosedByClient(c, e) && c.State().Sessions[change.New.Session].State == trace.SessionOpen {
			key = "told.left"
		}
		if change.New.IsHolder() {
			key += ".holds"
		}
	case trace.SessionExpired:
		l.Category = Bad
		if change.New.IsHolder() {
			key += ".holds"
		} else if change.Old.IsHolder() {
			key += ".held"
		}
	case trace.SessionClosed:
		if !nr.Detailed {
			return false
		}
	}
	session := c.State().Sessions[change.New.Session]
	l.Text = nr.Say(key, "timeout", nr.Seconds(time.Duration(session.Timeout)*time.Millisecond))
	return true
}

// describeExpiry describes the expiry of a session, key or row. For a session, it also gives the reason and lists the
// deleted znodes.
func (nr Narrator) describeExpiry(c *trace.Cursor, e *trace.Event) string {
	who := c.Trace().Name(e.Peer)
	if e.Key != "" {
		since := c.At(max(0, e.Cause)).At
		return nr.Say("expired.key", "who", who, "key", e.Key, "since", since.String(), "time", nr.Seconds(e.At.Sub(since)))
	}
	timeout, former := fact.ExpiredSession(c.Trace(), c.State(), e)
	cause := c.At(max(0, e.Cause))
	silence := e.At.Sub(cause.At)
	key := "expired"
	switch {
	case e.Cause < 0, cause.Kind == trace.Fault, silence < timeout && fact.ExpiryWasInjected(c, e):
		key += ".fault"
	case silence < timeout:
		key += ".decided" // a heartbeat arrived after the leader had decided to expire the session
	case view.ServersAt(c).Replicated():
		key += ".leader" // which hears of a contact indirectly, or not at all, so the cause need not be the client's last contact
	}
	if former {
		key += ".former"
	}
	text := nr.Say(key, "who", who, "since", cause.At.String(), "silence", nr.Seconds(silence))
	if deleted := fact.DeletedZnodes(c, e); len(deleted) > 0 {
		text = nr.Say("expired.deletes", "expiry", text, "bases", i18n.JoinItems(distinctNames(deleted)...))
	}
	return text
}

// Seconds formats a duration in seconds, with up to three decimals and no trailing zeros.
func (nr Narrator) Seconds(d time.Duration) string {
	s := strings.TrimRight(strings.TrimRight(fmt.Sprintf("%.3f", d.Seconds()), "0"), ".")
	return nr.Say("duration.seconds", "n", s)
}
