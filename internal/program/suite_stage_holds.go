package program

import (
	"time"

	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// This file judges the call "holds" in a script, by the rules of the cases. A script decides when time passes, so the questions
// come between its messages.

// A questioning follows a holder whose session has expired.
type questioning struct {
	callStep int  // of the acquire that it concerns
	told     bool // the holder knew of the expiry at the latest question
	askedAt  time.Time

	since    time.Time // when the holder had a successor and was in its present state; zero if it has none
	saidNo   bool      // since it was told
	isJudged bool      // it has had its time
}

// questioningOf brings the questioning of c up to date, and returns it. It returns nil unless c is a stale holder that can answer.
func (st *Stage) questioningOf(c *client) *questioning {
	r, q := st.run, &st.links[c.Index].questioning
	if !r.layout.Holds || !c.In(trace.Holding) || !c.Stale {
		return nil
	}
	if q.callStep != c.callStep || q.told != c.Told {
		*q = questioning{callStep: c.callStep, told: c.Told}
	}
	if r.successorOf(c) == nil {
		q.since = time.Time{}
	} else if q.since.IsZero() {
		q.since = time.Now()
	}
	return q
}

// knowsOfLoss reports whether the application of a holder has learned that its session has expired.
func (st *Stage) knowsOfLoss(c *client) bool {
	if q := st.questioningOf(c); q != nil {
		return q.saidNo
	}
	return c.Stale && c.Told
}

// awaitsVerdict reports whether c is cut off beside its successor, and has yet to be judged.
func (st *Stage) awaitsVerdict(c *client) bool {
	q := st.questioningOf(c)
	return q != nil && c.IsCut && !q.since.IsZero() && !q.isJudged
}

// isOverdue reports whether c has had its time to step down, and has not been judged.
func (st *Stage) isOverdue(c *client, q *questioning) bool {
	limit := st.run.Patience
	if c.IsCut {
		limit = c.stepDownTime()
	}
	return !q.isJudged && !q.since.IsZero() && time.Since(q.since) >= limit
}

// isQuestionDue reports whether to ask c now: at its deadline, and regularly once it has been told of the expiry.
func (st *Stage) isQuestionDue(c *client) bool {
	q := st.questioningOf(c)
	if q == nil || q.saidNo {
		return false
	}
	return st.isOverdue(c, q) || c.Told && time.Since(q.askedAt) >= 2*tick
}

// question asks the holders whether they hold the lock, on account of c.
func (st *Stage) question(c *client) {
	q := st.questioningOf(c)
	var waited time.Duration
	if st.isOverdue(c, q) {
		waited = time.Since(q.since)
		q.isJudged = true
	}
	hasSettled := c.Told && st.run.hasSettledConnection(c) // see [run.awaitStepDown]
	q.saidNo = st.run.survey(c, waited)[c.Index] != judge.Yes && hasSettled
	q.askedAt = time.Now()
}
