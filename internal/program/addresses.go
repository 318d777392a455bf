package program

import (
	"errors"
	"slices"
	"strings"
	"time"

	"lockstep/trace"
)

// This file detects the gaps that go-zookeeper keeps a run from hitting. Whenever it has tried all its addresses, it fails
// the requests that it has not sent, and pauses. After an expiry, it needs one address to learn of that and another to open
// a new session, so with fewer than three the next request usually fails. On an ensemble, it would be sent.
//
// Other libraries fail that request whatever their addresses, so their runs show what would really happen.

const libraryPause = time.Second

// noServerError is the error with which go-zookeeper fails the requests.
//
//i18n:ignore matched in a program's answer
const noServerError = "zk: could not connect to a server"

// A reconnection describes what a go-zookeeper client has done after an expiry between two requests.
type reconnection struct {
	paused   bool        // its library has run out of addresses
	reopened bool        // it has learned of the expiry, and has then asked for a new session
	sequel   requestKind // of the call's next request to reach the server, if any
}

// A reconnectionWatch follows the client of a reconnection.
type reconnectionWatch struct {
	client   *client // nil if there is none
	callStep int
	since    time.Time
	resumed  bool // it has tried to resume its session
}

// watchReconnection starts to follow c, whose session is about to expire, if it uses go-zookeeper.
func (r *run) watchReconnection(c *client) {
	if c.usesGoZooKeeper {
		r.watch = reconnectionWatch{client: c, callStep: c.callStep, since: time.Now()}
		r.reconnection = reconnection{}
	}
}

// noteReconnection records a message that c has sent on an open connection.
func (r *run) noteReconnection(c *client, m trace.Msg) {
	w, seen := &r.watch, &r.reconnection
	if c != w.client {
		return
	}
	if m.Class == trace.Open && !seen.reopened {
		seen.paused = seen.paused || time.Since(w.since) >= libraryPause
		seen.reopened = m.New && w.resumed
		w.resumed = w.resumed || !m.New
	}
	isOfCall := m.Class == trace.Request && !isRoutine(m) && c.Busy() && c.callStep == w.callStep
	if isOfCall && seen.sequel == (requestKind{}) {
		seen.sequel = kindOf(m).withAnyName()
	}
}

// noteLibraryError records the answer to a call. A lock that closes its connection after an error shows no pause.
func (r *run) noteLibraryError(c *client, a answer) {
	if c == r.watch.client && strings.Contains(a.text, noServerError) {
		r.reconnection.paused = true
	}
}

// awaitReconnection waits until it is known whether the library has paused, because the calls may all have ended before that.
func (r *run) awaitReconnection() {
	c := r.watch.client
	if c == nil {
		return
	}
	r.wait(func() bool {
		hasHadItsTime := r.host.now()-c.expiredAt > toTicks(reconnectTime)
		return r.reconnection.paused || r.reconnection.reopened || c.Crashed || hasHadItsTime
	})
}

// sequelOf returns the request with which the call goes on after a gap. It reports false if the call also begins with such
// a request, because one that starts over after an error would then look the same.
func (t *tour) sequelOf(gap site) (sequel requestKind, isDistinct bool) {
	gap.session = 0
	for _, passed := range t.messages {
		at := slices.IndexFunc(passed, func(m message) bool { return m.site == gap })
		if at < 0 {
			continue
		}
		for _, m := range passed[at+1:] {
			if m.site.op != trace.NoOp {
				return m.request, m.request != passed[0].request
			}
		}
	}
	return requestKind{}, false
}

// wasFailedByLibrary reports whether go-zookeeper has paused after the expiry in a gap, and the request after the gap is
// not known to have reached the new session. It does reach it if the lock sends it late, or retries it.
func (cov *coverage) wasFailedByLibrary(gap site, seen reconnection) bool {
	if !seen.paused {
		return false
	}
	sequel, isDistinct := cov.tour.sequelOf(gap)
	return !isDistinct || seen.sequel != sequel
}

// lacksAddresses reports whether some gap was missed because go-zookeeper has too few addresses. A busy machine can look like
// a pause, but one reconnection without a pause rules the cause out.
func (cov *coverage) lacksAddresses() bool {
	isMissed := func(gap site) bool {
		p := probe{gap, expireInGap}
		return cov.failedByLibrary[p] && cov.passes[p] == 0
	}
	return !cov.reopensAtOnce && slices.ContainsFunc(cov.gaps, isMissed)
}

// missesEveryGap reports whether the search has tried every gap, and has hit none for lack of addresses.
func (cov *coverage) missesEveryGap() bool {
	isHitOrUntried := func(gap site) bool {
		p := probe{gap, expireInGap}
		return cov.passes[p] > 0 || cov.attempts[p] == 0
	}
	return cov.lacksAddresses() && !slices.ContainsFunc(cov.gaps, isHitOrUntried)
}

// Err returns an error if the check has no finding, but the program must be edited before that means anything.
func (out *CheckResult) Err() error {
	if out.Finding != nil || !out.coverage.missesEveryGap() {
		return nil
	}
	return errors.New("cannot test an expiry between two requests, because go-zookeeper has fewer than three addresses; " +
		"write zk.Connect([]string{address, address, address}, timeout)")
}
