package fromtrace

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/record/recipelog"
	"lockstep/trace"
	"lockstep/zk"
)

// A reader builds a run from events and asides.
type reader struct {
	*run
	cursor    *trace.Cursor
	clients   []client // by node
	hasAsides bool

	sent, answered map[int]*step // the requests, by the event that starts or ends them
}

// A client holds the reader's place in the calls of one process.
type client struct {
	call       *call     // in progress, or nil
	latest     *call     // the background tasks that a call has started count as part of it
	line       int       // of the latest built-in that sends requests
	outerLine  int       // of the entry point that has led to that line
	pending    []*step   // the requests that await a reply, oldest first
	wait       *step     // in progress, or nil
	unfinished []int     // the lines that have begun before the latest step, and have no value yet
	notice     trace.Msg // the latest notification since the latest request for a watch, or the zero value
}

// read returns the run of a trace. It needs no asides, but then has no lines and cannot tell give_up from acquire.
func read(t *trace.Trace, asides []recipelog.Aside) *run {
	r := &reader{
		run:       &run{Run: history.Read(t), last: t.Len() - 1},
		cursor:    t.Cursor(),
		clients:   make([]client, len(t.Nodes)),
		hasAsides: len(asides) > 0,
		sent:      map[int]*step{},
		answered:  map[int]*step{},
	}
	for next := 0; ; next++ {
		for ; len(asides) > 0 && asides[0].Before <= next; asides = asides[1:] {
			r.readAside(&asides[0])
		}
		e, ok := r.cursor.Next()
		if !ok {
			break
		}
		r.readEvent(e)
	}
	for _, z := range r.Znodes {
		r.znodes = append(r.znodes, r.link(z))
	}
	for _, c := range r.calls {
		for _, s := range c.steps {
			r.describeTarget(s)
		}
	}
	r.claims = r.findClaims()
	return r.run
}

func (r *reader) readEvent(e *trace.Event) {
	switch m := &e.Msg; {
	case e.Kind == trace.Send && m.Class == trace.Request:
		r.readRequest(e)
	case e.Kind == trace.Recv && m.Class == trace.Reply:
		r.answer(e.Node, e, outcomeOf(m))
	case e.Kind == trace.Lost && m.Class == trace.Reply:
		r.answer(e.Node, e, cause.Unanswered)
	case e.Kind == trace.Lost && m.Class == trace.Request:
		r.answer(e.Peer, e, cause.Unanswered)
	case e.Kind == trace.Recv && m.Class == trace.Notice:
		r.clients[e.Node].notice = *m
	case e.Kind == trace.Wait && !r.hasAsides:
		r.startWait(e.Node, cause.Step{Action: cause.Wait}, e.N)
	}
	for change := range trace.ChangesOf[*trace.ProcChange](e.Changes) {
		r.readProcess(e.N, change)
	}
}

func outcomeOf(reply *trace.Msg) cause.StepOutcome {
	switch reply.Err {
	case "":
		return cause.Succeeded
	case zk.ErrNoNode.Error():
		return cause.Missing
	case zk.ErrNodeExists.Error():
		return cause.Taken
	}
	return cause.Refused
}

// add appends a step to a client's latest call, and returns it. It returns nil if the client has made no call.
func (r *reader) add(n trace.Node, s cause.Step, event int) *step {
	c := r.clients[n].latest
	if c == nil {
		return nil
	}
	c.steps = append(c.steps, &step{Step: s, call: c, start: event, end: never})
	return c.steps[len(c.steps)-1]
}

func (r *reader) readRequest(e *trace.Event) {
	c := &r.clients[e.Node]
	if !r.hasAsides {
		c.endWait(e.N)
	}
	s := r.add(e.Node, cause.Step{Op: e.Msg.Op, Path: e.Msg.Path, Watch: e.Msg.Watch, Sequential: e.Msg.Append, Line: c.line,
		OuterLine: c.outerLine}, e.N)
	if s == nil {
		return
	}
	_, s.Versioned = e.Msg.Version()
	r.restoreLine(s)
	r.sent[e.N] = s
	c.pending = append(c.pending, s)
	if s.Watch {
		c.notice = trace.Msg{}
	}
}

// answer ends the request of client n that the message of e is or answers, unless the client has abandoned it.
func (r *reader) answer(n trace.Node, e *trace.Event, outcome cause.StepOutcome) {
	c := &r.clients[n]
	s := r.sent[traceindex.RequestOf(r.cursor, e).Sent]
	i := slices.Index(c.pending, s)
	if i < 0 {
		return
	}
	r.answered[e.N] = s
	c.pending = slices.Delete(c.pending, i, i+1)
	s.Outcome = outcome
	s.Error = e.Msg.Err
	s.end = e.N
	if names := e.Msg.Children(); s.Op == trace.GetChildren && outcome == cause.Succeeded && int64(len(names)) == e.Msg.Number {
		s.Children = []string{}
		for _, name := range names {
			s.Children = append(s.Children, strings.TrimSuffix(s.Path, "/")+"/"+name)
		}
	}
}

func (r *reader) startWait(n trace.Node, s cause.Step, event int) {
	c := &r.clients[n]
	c.endWait(event)
	if c.call != nil {
		c.wait = r.add(n, s, event)
	}
}

// endWait notes that the client has gone on, if it was waiting.
func (c *client) endWait(event int) {
	if c.wait == nil {
		return
	}
	if c.wait.Action == cause.Wait && c.notice.Class == trace.Notice {
		c.wait.Outcome = cause.Notified
		c.wait.Notice = c.notice
	}
	c.wait.end = event
	c.wait = nil
}

func (r *reader) readProcess(event int, change *trace.ProcChange) {
	c := &r.clients[change.Node]
	session := change.New.Session
	if change.New.Reopening {
		session = 0 // the client knows of the expiry, which therefore excuses nothing from now on
	}
	if c.call != nil && change.New.Health != trace.Crashed {
		c.call.session = session
	}
	if change.New.ConnState != trace.Connected && change.Old.ConnState == trace.Connected {
		c.abandonRequests(event)
	}
	hasCrashed := change.New.Health == trace.Crashed && change.Old.Health != trace.Crashed
	if change.Old.Phase == change.New.Phase && !hasCrashed {
		return
	}
	if c.call != nil {
		c.endWait(event)
		c.call.end = event
		c.call.acquired = change.Acquires()
		c.call = nil
	}
	switch {
	case hasCrashed:
	case change.New.Phase == trace.Acquiring:
		r.begin(change.Node, cause.InAcquire, event, session)
	case change.New.Phase == trace.Releasing:
		r.begin(change.Node, cause.InRelease, event, session)
	}
}

// abandonRequests notes that the connection is lost, so that no request which awaits a reply will get one.
func (c *client) abandonRequests(event int) {
	for _, s := range c.pending {
		s.Outcome = cause.Unanswered
		s.end = event
	}
	c.pending = nil
}

func (r *reader) begin(n trace.Node, kind cause.Call, event int, session int64) {
	c := &r.clients[n]
	c.call = &call{Call: kind, client: n, start: event, end: never, session: session}
	c.latest = c.call
	r.calls = append(r.calls, c.call)
}
