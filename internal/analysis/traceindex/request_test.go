package traceindex_test

import (
	"testing"

	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

const (
	c1 trace.Node = iota
	c2
	server
)

const noCause = -1

var unpaired = traceindex.Request{Sent: traceindex.Never, Arrived: traceindex.Never}

// A runExchanges is a trace that a test writes message by message.
type runExchanges struct{ *trace.Trace }

func newRun() runExchanges {
	r := runExchanges{trace.New(true)}
	r.AddNode("c1", trace.Process)
	r.AddNode("c2", trace.Process)
	r.AddNode("server", trace.Server)
	return r
}

// deliver adds the two events of a message.
func (r runExchanges) deliver(from, to trace.Node, cause int, m trace.Msg) (sent, arrived int) {
	sent = r.Add(&trace.Event{Kind: trace.Send, Node: from, Peer: to, Cause: cause, Msg: m})
	return sent, r.Add(&trace.Event{Kind: trace.Recv, Node: to, Peer: from, Cause: sent, Msg: m})
}

func (r runExchanges) request(client trace.Node, path string) traceindex.Request {
	sent, arrived := r.deliver(client, server, noCause, trace.Msg{Class: trace.Request, Op: trace.Set, Path: path})
	return traceindex.Request{Sent: sent, Arrived: arrived}
}

// reply delivers a reply, and returns the request with which it is paired.
func (r runExchanges) reply(client trace.Node, path string, cause int) traceindex.Request {
	_, arrived := r.deliver(server, client, cause, trace.Msg{Class: trace.Reply, Op: trace.Set, Path: path})
	return r.requestOf(arrived)
}

func (r runExchanges) requestOf(event int) traceindex.Request {
	c := r.Cursor()
	e := c.At(event)
	return traceindex.RequestOf(c, &e)
}

func TestRules(t *testing.T) {
	for name, test := range map[string]func(runExchanges) (got, want traceindex.Request){
		"the cause comes before the order": func(r runExchanges) (got, want traceindex.Request) {
			r.request(c1, "/a")
			second := r.request(c1, "/a")
			return r.reply(c1, "/a", second.Arrived), second
		},
		"another client's request is no match": func(r runExchanges) (got, want traceindex.Request) {
			blocked := r.request(c1, "/a")
			other := r.request(c2, "/a")
			return r.reply(c1, "/a", other.Arrived), blocked
		},
		"another path is no match": func(r runExchanges) (got, want traceindex.Request) {
			other := r.request(c1, "/b")
			own := r.request(c1, "/a")
			return r.reply(c1, "/a", other.Arrived), own
		},
		"the oldest is answered first": func(r runExchanges) (got, want traceindex.Request) {
			first := r.request(c1, "/a")
			r.request(c1, "/a")
			return r.reply(c1, "/a", noCause), first
		},
		"a request is answered once": func(r runExchanges) (got, want traceindex.Request) {
			first := r.request(c1, "/a")
			second := r.request(c1, "/a")
			r.reply(c1, "/a", first.Arrived)
			return r.reply(c1, "/a", first.Arrived), second
		},
		"a retry follows a hangup": func(r runExchanges) (got, want traceindex.Request) {
			r.request(c1, "/a")
			r.deliver(c1, server, noCause, trace.Msg{Class: trace.Hangup})
			retry := r.request(c1, "/a")
			return r.reply(c1, "/a", noCause), retry
		},
		"a retry follows a reconnection": func(r runExchanges) (got, want traceindex.Request) {
			r.request(c1, "/a")
			r.deliver(c1, server, noCause, trace.Msg{Class: trace.Open})
			retry := r.request(c1, "/a")
			return r.reply(c1, "/a", noCause), retry
		},
		"a retry follows a crash of the server": func(r runExchanges) (got, want traceindex.Request) {
			r.request(c1, "/a")
			r.Add(&trace.Event{Kind: trace.Fault, Fault: fault.Crash, Node: server, Peer: trace.NoNode, Cause: noCause})
			retry := r.request(c1, "/a")
			return r.reply(c1, "/a", noCause), retry
		},
		"a server answers before it learns of a hangup": func(r runExchanges) (got, want traceindex.Request) {
			request := r.request(c1, "/a")
			r.Add(&trace.Event{Kind: trace.Send, Node: c1, Peer: server, Cause: noCause, Msg: trace.Msg{Class: trace.Hangup}})
			return r.reply(c1, "/a", noCause), request
		},
		"a reply has no request": func(r runExchanges) (got, want traceindex.Request) {
			r.request(c2, "/a")
			return r.reply(c1, "/a", noCause), unpaired
		},
		"a request in flight has not arrived": func(r runExchanges) (got, want traceindex.Request) {
			request := r.request(c1, "/a")
			return r.requestOf(request.Sent), traceindex.Request{Sent: request.Sent, Arrived: traceindex.Never}
		},
		"a fault is no request": func(r runExchanges) (got, want traceindex.Request) {
			return r.requestOf(r.Add(&trace.Event{Kind: trace.Fault, Node: c1, Peer: trace.NoNode, Cause: noCause})), unpaired
		},
	} {
		t.Run(name, func(t *testing.T) {
			if got, want := test(newRun()); got != want {
				t.Errorf("got the request %+v, want %+v", got, want)
			}
		})
	}
}

func TestEveryReplyHasARequestOfItsOwn(t *testing.T) {
	tier.Slow(t)
	replies := 0
	for _, name := range scenarios.Names() {
		rec, err := scenarios.Record(t.Context(), fixture.LessonPlan(t, name), 0, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		replies += checkPairs(t, name, rec.Trace)
	}
	for _, name := range fixture.RealTraceNames(t) {
		replies += checkPairs(t, name+" on real servers", fixture.OpenRealTrace(t, name).Trace)
	}
	if replies == 0 {
		t.Error("no reply was checked")
	}
}

// checkPairs checks the request of each reply in a trace, and returns the number of replies.
func checkPairs(t *testing.T, name string, tr *trace.Trace) int {
	answered := map[int]bool{}
	c := tr.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if e.Kind != trace.Send || !traceindex.IsReply(&e.Msg) {
			continue
		}
		request, isPaired := traceindex.Sent(c, e)
		switch {
		case !isPaired:
			t.Errorf("%s: the reply in event %d has no request", name, e.N)
		case request.Kind != trace.Send, request.Node != e.Peer, request.Peer != e.Node:
			t.Errorf("%s: the reply in event %d answers event %d, which is no request of its client", name, e.N, request.N)
		case answered[request.N]:
			t.Errorf("%s: the request in event %d is answered again in event %d", name, request.N, e.N)
		}
		answered[request.N] = true
	}
	return len(answered)
}
