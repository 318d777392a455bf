package program

import (
	"time"

	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// A burst loses one request of a client after another. That uses up its library's retries, which is when the error
// handling around the library first runs. Each loss costs a reconnection and a backoff, which libraries double, so a burst
// is limited in both losses and time.
const (
	usualBurst     = 6 // uses up five retries
	usualBurstTime = 25 * time.Second

	// A lock that retries quickly gets a longer burst.
	quickBurst     = 12
	quickBurstTime = 5 * time.Second

	// restTime is the silence after which a call counts as waiting although it has set no watch. It exceeds the first
	// backoff of common libraries.
	restTime = 3 * time.Second
)

// isBurstOver reports whether a burst that has lasted for some time ends here. planned is its length, or 0 for the default.
// A busy machine stretches the ticks, so the usual burst still uses up the retries. Backoffs grow in real time.
func isBurstOver(losses, planned int, elapsed ticks, realTime time.Duration) bool {
	switch {
	case planned > 0:
		return losses >= planned
	case losses < usualBurst:
		return elapsed > toTicks(usualBurstTime)
	}
	return losses >= quickBurst || realTime > quickBurstTime
}

// burst loses the requests of a client until its call returns or the burst is over, and returns their number. It then lets
// the call run on before any holder releases the lock, because only then can a wrong success be seen.
func (r *run) burst(c *client, planned int) (losses int) {
	r.observe(c, judge.Event{Kind: judge.Burst})
	r.say(english.T("run.burst", "who", c.name))
	r.mayBackOff = true
	// The client makes no further acquire, so a znode that it leaves behind matters only to the others.
	c.rounds = 0
	c.spareRounds = 0
	c.retries = 0
	hasRequest := func() bool { return c.next().Class == trace.Request }
	spares := func(st step) bool { return st.client != c.Index || st.action != serve || !hasRequest() }
	start, startTime := r.host.now(), time.Now()
	for !isBurstOver(losses, planned, r.host.now()-start, time.Since(startTime)) {
		r.inject(c, loseRequest)
		r.noteProgress()
		losses++
		r.serveUntil(spares, func() bool { return !c.Busy() || hasRequest() || r.silence(c) > r.patienceFor(c) }, nil)
		if r.over() || !c.Busy() {
			break
		}
		if !hasRequest() { // a hang and a long backoff look the same, and a backoff must not be a finding
			r.abandon(msg.T("abandoned.backoff"))
			break
		}
	}
	r.serveUntil(nil, func() bool { return r.isAtRest(c) }, nil)
	r.noteProgress()
	return losses
}

// isAtRest reports whether a client is unlikely to get further until another one acts.
func (r *run) isAtRest(c *client) bool {
	switch {
	case !c.Busy(), c.repeats >= judge.MinRepeats:
		return true
	case c.awaitsReply(), c.held(trace.Notice) > 0:
		return false
	}
	return c.WaitsOn != "" || r.silence(c) > toTicks(restTime)
}
