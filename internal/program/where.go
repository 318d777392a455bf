package program

import (
	"go/token"
	"maps"
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// maxFrames limits the frames that the text report shows of one stack.
const maxFrames = 12

// A Source relates a counterexample to the user's code. It omits whatever the program did not report unambiguously.
type Source struct {
	Requests []SourceRequest `json:"requests,omitempty"`
	Stacks   []SourceStack   `json:"stacks,omitempty"`

	senders map[trace.Time]Frame  // by the time of the request's event
	last    map[string]story.Line // each client's last request
}

// A SourceRequest is a request of the counterexample, with the stack that sent it.
type SourceRequest struct {
	Client  string  `json:"client"`
	Request string  `json:"request"`
	Frames  []Frame `json:"frames"`
}

// A SourceStack is a stack of a client at the end of the counterexample.
type SourceStack struct {
	Client string  `json:"client"`
	Kind   string  `json:"kind"` // "blocked", "thread", "error", "cause", "exit" or "outage"
	Frames []Frame `json:"frames"`
}

// locations holds what a run has learned about the user's code.
type locations struct {
	served []servedRequest
	stacks []SourceStack

	offline map[int][]stack // by client, those of a call that has begun during an outage
}

type servedRequest struct {
	client *client
	msg    trace.Msg
	event  int     // length of the trace before the request was served
	frames []Frame // the sender, or nil if it is unknown
	unsure bool

	background bool
}

// locate records the line that sent a request, which is about to be served. Only a confirming replay asks, because only
// there do all threads of a process belong to one client.
func (r *run) locate(c *client, q request) {
	if !r.showOutput || q.msg.Class != trace.Request {
		return
	}
	frames := sender(c.process.where(r.ctx, c.id, r.Patience), q.msg.Op)
	queued := slices.ContainsFunc(c.requests, func(next request) bool { return next.msg.Op == q.msg.Op })
	r.locations.add(servedRequest{client: c, msg: q.msg, event: r.server.Trace().Len(), frames: frames, unsure: queued})
}

// add appends a request. If the client's previous request was different but had the same stack, one of the two may be
// asynchronous, and was served while the thread waited for the other.
func (l *locations) add(q servedRequest) {
	for i, previous := range slices.Backward(l.served) {
		if previous.client != q.client || previous.frames == nil {
			continue
		}
		// ensure_path sends several requests, and go-zookeeper's methods, which are exported, have no asynchronous form.
		method := previous.frames[0].clientMethod()
		trusted := method == "ensure_path" || token.IsExported(method) || createsPath(previous.msg, q.msg)
		if !trusted && previous.msg != q.msg && isSameCall(previous.frames, q.frames) {
			l.served[i].unsure = true
			q.unsure = true
		}
		break
	}
	l.served = append(l.served, q)
}

// createsPath reports whether two requests create a znode and one of its ancestors, as one call of kazoo's create does with makepath.
func createsPath(a, b trace.Msg) bool {
	areRelated := strings.HasPrefix(a.Path, b.Path+"/") || strings.HasPrefix(b.Path, a.Path+"/")
	return a.Op == trace.Create && b.Op == trace.Create && areRelated
}

// isSameCall reports whether two senders are one call of the client library. The position inside the library's method
// and its overloads does not count, because a thread may be sampled before it has sent its request and again after.
func isSameCall(a, b []Frame) bool {
	if len(a) == 0 || len(b) == 0 || a[0].clientMethod() != b[0].clientMethod() {
		return false
	}
	return slices.Equal(callers(a), callers(b))
}

// callers returns a sender's frames without those of the library's method.
func callers(sender []Frame) []Frame {
	method := sender[0].clientMethod()
	for len(sender) > 0 && sender[0].clientMethod() == method {
		sender = sender[1:]
	}
	return sender
}

// lastPosition returns the file and line of the request that was served last, if it is c's and they are known.
func (l *locations) lastPosition(c *client) string {
	if len(l.served) == 0 {
		return ""
	}
	q := l.served[len(l.served)-1]
	frames := requestFrames(q.frames)
	if q.client != c || q.unsure || len(frames) == 0 {
		return ""
	}
	return displayLine(frames[0].String())
}

// locateOfflineCalls records where the calls are that have begun during an outage, because their requests reach no server.
func (r *run) locateOfflineCalls() {
	if !r.showOutput {
		return
	}
	r.locations.offline = map[int][]stack{}
	for _, c := range r.clients {
		if c.Busy() && len(c.sent) == 0 {
			r.locations.offline[c.Index] = labelled(c.process.where(r.ctx, c.id, r.Patience), "call")
		}
	}
}

// locateViolation records where each client has failed or is stuck at the end of a confirming replay or a Go test.
func (r *run) locateViolation(v *judge.Violation) {
	if !r.showOutput && r.host.local == nil {
		return
	}
	stalled := v.Timed && v.Property != judge.Exclusion
	for _, c := range r.clients {
		has := func(cause judge.Cause) bool {
			return slices.ContainsFunc(v.Reasons, func(why judge.Reason) bool { return why.Cause == cause && why.Who == c.Index })
		}
		add := func(kind string, s stack) {
			if frames := userFrames(s.frames); frames != nil {
				r.locations.stacks = append(r.locations.stacks, SourceStack{c.name, kind, frames})
			}
		}
		addRaised := func(kind string, stacks []stack) {
			for _, s := range labelled(stacks, "raised") {
				add(kind, s)
				kind = "cause"
			}
		}
		if stacks := r.locations.offline[c.Index]; len(stacks) > 0 && has(judge.LeftBehind) {
			add("outage", stacks[0])
		}
		switch exit := c.process.exitStacks(); {
		case exit != nil:
			addRaised("exit", exit)
		case r.host.local != nil && (has(judge.HoldsInPartition) || has(judge.StillHolds)):
			add("holds", stack{frames: r.host.local.processes[c.Index].holdsFrames()})
		case has(judge.CallFailed):
			addRaised("error", c.process.where(r.ctx, c.id, r.Patience))
		case c.Busy() && stalled:
			stacks := c.process.where(r.ctx, c.id, r.Patience)
			for _, s := range labelled(stacks, "call") {
				add("blocked", s)
			}
			for _, s := range labelled(stacks, "thread") {
				add("thread", s)
			}
		}
	}
}

func labelled(stacks []stack, label string) []stack {
	return slices.DeleteFunc(slices.Clone(stacks), func(s stack) bool { return s.label != label })
}

// source matches the served requests with the lines of the counterexample.
func (l *locations) source(t *trace.Trace) Source {
	frames := map[trace.Time][]Frame{}
	isBackground := map[trace.Time]bool{}
	cursor := t.Cursor()
	next := 0
	for e, ok := cursor.Next(); ok; e, ok = cursor.Next() {
		for next < len(l.served) && l.served[next].event <= e.N {
			next++
		}
		if next > 0 && e.Kind == trace.Send && e.Msg.Class == trace.Request {
			if q := l.served[next-1]; q.client.node == e.Node && q.msg.Op == e.Msg.Op && !q.unsure {
				frames[e.At] = requestFrames(q.frames)
				isBackground[e.At] = q.background
			}
		}
	}
	s := Source{Stacks: l.stacks, senders: map[trace.Time]Frame{}, last: map[string]story.Line{}}
	for line := range story.Counterexample(t) {
		if line.Arrow != "→" || isBackground[line.At] {
			continue
		}
		s.last[line.Node] = line
		if sent := frames[line.At]; sent != nil {
			s.senders[line.At] = sent[0]
			s.Requests = append(s.Requests, SourceRequest{line.Node, line.Text, sent})
		}
	}
	return s
}

// Position returns the file and line that sent the request in a line of the transcript, or "".
func (s Source) Position(line story.Line) string {
	if f, ok := s.senders[line.At]; ok && line.Arrow == "→" {
		return displayLine(f.String())
	}
	return ""
}

// LastRequests returns a line of text for each client whose last request has a known position. It stands in for a trace
// that is not shown.
func (s Source) LastRequests() (lines []string) {
	for _, who := range slices.Sorted(maps.Keys(s.last)) {
		if position := s.Position(s.last[who]); position != "" {
			lines = append(lines, msg.T("where.last", "who", who, "position", position, "request", s.last[who].Text))
		}
	}
	return lines
}

// Listing returns the stacks as lines of text.
func (s Source) Listing() (lines []string) {
	for _, st := range s.Stacks {
		lines = append(lines, msg.T("where."+st.Kind, "who", st.Client))
		lines = append(lines, listFrames(st.Frames)...)
	}
	return lines
}

func listFrames(frames []Frame) (lines []string) {
	for i, f := range frames {
		if i == maxFrames {
			return append(lines, "  …")
		}
		lines = append(lines, "  "+displayLine(f.String())+"  "+displayLine(f.Function))
	}
	return lines
}

// exitListing returns the user's frames of the exception or panic that has ended the process.
func (l *locator) exitListing() (lines []string) {
	for _, s := range l.exitStacks() {
		lines = append(lines, listFrames(userFrames(s.frames))...)
	}
	return lines
}
