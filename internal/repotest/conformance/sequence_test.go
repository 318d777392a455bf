package conformance

import (
	"errors"
	"fmt"

	"lockstep/internal/zookeeper/wire"
)

// A sequence applies steps to two servers and compares their responses.
type sequence struct {
	sides   [2]side // the real server and the fake
	clients [numClients]client
	numSent int   // number of requests sent
	history []row // results of all steps so far

	flushedZxids [2]int64 // each side's zxid at the last flush
}

// A side is one of the two servers, with the state needed to compare its responses.
type side struct {
	server
	normalizer normalizer
	zxid       int64 // highest zxid seen in a reply
}

// A client is one logical client, with a session on each server.
type client struct {
	sessions   [2]wire.ConnectReply // credentials for reconnecting; the session may have ended
	hadSession bool                 // the client has had a session at some point
	alive      bool                 // the session is open
	conn       int                  // connection number, or noConn
}

// errMismatch means that the servers responded differently to the last step.
var errMismatch = errors.New("the servers disagree")

// errStalled means that the machine stalled long enough for a session to expire on the real server by accident. The
// sequence is then inconclusive.
var errStalled = errors.New("conformance: a session may have expired because the machine stalled")

// newSequence starts a sequence that compares the target with a new fake. The caller must close it.
func (tg *target) newSequence() (*sequence, error) {
	real, err := tg.newServer()
	if err != nil {
		return nil, err
	}
	return newSequence(real, newFake(tg.version)), nil
}

func newSequence(real, fake server) *sequence {
	s := &sequence{}
	for i, server := range []server{real, fake} {
		s.sides[i] = side{server, normalizer{server.rootZxid(), map[int64]int64{}}, server.rootZxid()}
	}
	for i := range s.clients {
		s.clients[i].conn = noConn
	}
	return s
}

// Close ends the sequence. Only the real server can return an error.
func (s *sequence) Close() error { return errors.Join(s.sides[0].close(), s.sides[1].close()) }

// requestCount returns the number of requests sent to each server, including connect requests but not barriers.
func (s *sequence) requestCount() int { return s.numSent }

// apply runs a step on both servers. It returns errMismatch, errStalled or another error that prevents the comparison.
// The sequence cannot continue after an error.
func (s *sequence) apply(step testStep) error {
	err := step.run(s)
	switch {
	case err != nil:
		s.history = append(s.history, row{client: noClient, step: step, err: err})
	case s.mismatched():
		err = errMismatch
	default:
		return nil
	}
	if s.sides[0].stalled() || s.sides[1].stalled() {
		return errStalled
	}
	return err
}

func (s *sequence) mismatched() bool {
	return len(s.history) > 0 && s.history[len(s.history)-1].mismatch
}

// find returns the index of the first client that satisfies match, or -1. It searches cyclically, starting at the given
// index.
func (s *sequence) find(from int, match func(c *client) bool) int {
	for i := range numClients {
		if k := (from + i) % numClients; match(&s.clients[k]) {
			return k
		}
	}
	return -1
}

func isConnected(c *client) bool { return c.conn != noConn }

// compare builds a row from what client k received on both sides, and adds it to the history. A nil step stands for
// another client's step, and its row is omitted if it is empty and the sides agree.
func (s *sequence) compare(k int, step fmt.Stringer, got [2]readResult, requests []request, isConnect bool) row {
	r := row{client: k, step: step}
	for i := range s.sides {
		r.addResponses(&s.sides[i], i, got[i], requests, isConnect)
	}
	r.compare()
	if step != nil || r.mismatch || len(r.responses[0]) > 0 {
		s.history = append(s.history, r)
	}
	return r
}

// flush compares what the connected clients have received, skipping the client whose index is except. It returns early
// if no transaction occurred and no connection closed, because nothing can have been sent.
func (s *sequence) flush(except int, connClosed bool) error {
	now := [2]int64{s.sides[0].zxid, s.sides[1].zxid}
	if s.mismatched() || now == s.flushedZxids && !connClosed {
		return nil
	}
	s.flushedZxids = now
	var indexes, conns []int
	for k := range s.clients {
		if c := &s.clients[k]; c.conn != noConn && k != except {
			indexes = append(indexes, k)
			conns = append(conns, c.conn)
		}
	}
	var got [2][]readResult
	for i := range s.sides {
		var err error
		if got[i], err = s.sides[i].flush(conns); err != nil {
			return err
		}
	}
	for i, k := range indexes {
		row := s.compare(k, nil, [2]readResult{got[0][i], got[1][i]}, nil, false)
		if row.closed {
			s.clients[k].conn = noConn
		}
		if row.mismatch {
			return nil
		}
	}
	return nil
}
