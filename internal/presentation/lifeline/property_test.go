package lifeline_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/view"
	"lockstep/internal/presentation/lifeline"
	"lockstep/internal/repotest/randomrun"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

func TestStripsAgreeWithTheTrace(t *testing.T) {
	tier.Slow(t)
	expiries := 0
	for _, lesson := range scenarios.Names() {
		t.Run(lesson, func(t *testing.T) { expiries += checkRun(t, uitest.Record(t, lesson)) })
	}
	for seed := range uint64(100) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			expiries += checkRun(t, recordSource(t, randomrun.Scenario(seed, randomrun.Locks())))
			expiries += checkRun(t, recordSource(t, randomrun.NewSessionScenario(seed)))
		})
	}
	t.Run("restarted waiter", func(t *testing.T) { checkRun(t, recordSource(t, restartedWaiter)) })
	t.Run("crashed waiter", func(t *testing.T) { checkRun(t, recordSource(t, crashedWaiter)) })
	if expiries < 50 {
		t.Errorf("only %d expiries were checked", expiries)
	}
}

// In these scenarios, a waiter's trouble is more recent than the holder's.
const (
	restartedWaiter = `
lock: queue
processes: 3
script: [start: c1, until: settled, start: c2, until: settled, start: c3, until: settled,
  pause: c1, wait: 2s, crash: c2, wait: 1s, restart: c2, until: c3 holds, release: c3, wait: 1s]
`
	crashedWaiter = `
lock: queue
processes: 3
script: [start: c1, until: settled, start: c2, until: settled, start: c3, until: settled, crash: c1, wait: 2s, crash: c3, until: c2 holds]
`
)

// A fact is an event that a mark may stand for.
type fact struct {
	kind   lifeline.MarkKind
	client trace.Node
	at     trace.Time
}

// checkRun checks the strip after each fault, expiry and change of phase. It returns the number of expiries that it has checked.
func checkRun(t *testing.T, rec *scenarios.Recording) (expiries int) {
	run := lifeline.Of(rec)
	if run == nil {
		return 0
	}
	facts := map[fact]bool{}
	c := rec.Trace.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		noteFacts(rec.Trace, e, facts)
		if e.Kind != trace.Fault && e.Kind != trace.Expired && e.Kind != trace.Phase {
			continue
		}
		all := run.At(c, lifeline.Options{Rows: math.MaxInt})
		if all.Note != "" {
			break
		}
		checkMarks(t, c, all, facts)
		if len(view.ServersAt(c).Nodes) > 1 && servicetraits.Of(rec.Trace).Tree {
			checkForecastsNoCheck(t, all, run.Timing(c, c.N()))
		}
		checkHidesFuture(t, run.At(c, lifeline.Options{Rows: math.MaxInt, HideFuture: true}))
		checkShowsHolders(t, c, all, run.At(c, lifeline.Options{Rows: 2}))
		if e.Kind == trace.Expired {
			checkExpiry(t, rec, e, run.At(c, lifeline.Options{Rows: lifeline.MaxRows}))
			expiries++
		}
	}
	return expiries
}

func noteFacts(t *trace.Trace, e *trace.Event, facts map[fact]bool) {
	if e.Kind == trace.Recv && e.Msg.Class == trace.Ping {
		facts[fact{lifeline.KeepAlive, e.Peer, e.At}] = true
	}
	expires := e.Kind == trace.Expired || e.Work.Kind == trace.KeyExpires
	if expires {
		facts[fact{lifeline.Expiry, e.Peer, expiryTime(e)}] = true
	}
	for _, change := range e.Changes {
		key, ok := change.(*trace.KeyChange)
		if !ok {
			continue
		}
		for _, owner := range append(t.Owners(key.Old), trace.NoNode) {
			if expires {
				facts[fact{lifeline.Expiry, owner, expiryTime(e)}] = true
			} else if key.New.Expires > key.Old.Expires {
				facts[fact{lifeline.KeepAlive, owner, e.At}] = true
			}
		}
	}
}

// expiryTime returns when the session or lease that e removes has ended. A server can remove a key after its deadline.
func expiryTime(e *trace.Event) trace.Time {
	for _, change := range e.Changes {
		if key, ok := change.(*trace.KeyChange); ok {
			return min(e.At, key.Old.Expires)
		}
	}
	return e.At
}

// checkMarks checks that the strip invents no heartbeat or expiry, and that the countdowns agree with its forecasts.
func checkMarks(t *testing.T, c *trace.Cursor, s *lifeline.Strip, facts map[fact]bool) {
	for _, row := range s.Rows {
		for _, m := range row.Marks {
			needsEvent := m.Kind == lifeline.KeepAlive || m.Kind == lifeline.Expiry
			if needsEvent && !m.IsForecast && !facts[fact{m.Kind, row.Client, m.At}] {
				t.Errorf("event %d: the trace lacks %s's %+v", c.N(), row.Name, m)
			}
			if m.Kind == lifeline.Timeout && m.IsForecast && !countsDownTo(c, row.Client, m.At) {
				t.Errorf("event %d: no countdown of %s ends at %v", c.N(), row.Name, m.At)
			}
		}
	}
}

// checkShowsHolders checks that a low strip gives no row to another client while it omits a holder whose timeout is running or has
// passed. A client is a holder if it thinks so, or if the servers do.
func checkShowsHolders(t *testing.T, c *trace.Cursor, all, low *lifeline.Strip) {
	isHolder := func(n trace.Node) bool {
		isGranted := func(claim view.Claim) bool { return claim.First && claim.Owner == n }
		return n != trace.NoNode && (c.State().Procs[n].IsHolder() || slices.ContainsFunc(view.At(c).Claims(), isGranted))
	}
	if !slices.ContainsFunc(low.Rows, func(row lifeline.Row) bool { return !isHolder(row.Client) }) {
		return
	}
	for _, row := range all.Rows {
		isHealthy := slices.ContainsFunc(all.Rows, func(other lifeline.Row) bool { return other.Client == row.Client && !other.Alarm })
		isShown := slices.ContainsFunc(low.Rows, func(other lifeline.Row) bool { return other.Client == row.Client })
		if isHolder(row.Client) && !isHealthy && !isShown {
			t.Errorf("event %d: the strip lacks the holder %s: %q", c.N(), row.Name, describe(low))
		}
	}
}

// checkForecastsNoCheck checks a moment of an ensemble, in which a follower's report of a heartbeat can still postpone an expiry.
func checkForecastsNoCheck(t *testing.T, s *lifeline.Strip, timing string) {
	for _, row := range s.Rows {
		hasSpan := slices.ContainsFunc(row.Spans, func(p lifeline.Span) bool { return p.Kind == lifeline.Tick && p.To > s.Now })
		hasMark := slices.ContainsFunc(row.Marks, func(m lifeline.Mark) bool { return m.Kind == lifeline.Expiry && m.IsForecast })
		if hasSpan || hasMark {
			t.Errorf("at %v, the row forecasts the check: %+v", s.Now, row)
		}
	}
	if strings.Contains(timing, "Without a heartbeat") {
		t.Errorf("at %v, the text forecasts the check: %s", s.Now, timing)
	}
}

func countsDownTo(c *trace.Cursor, client trace.Node, due trace.Time) bool {
	now := c.State().At
	for id, session := range c.State().Sessions {
		if session.Client == client && now.Add(view.CountdownsAt(c).Of(id, now).Left) == due && due <= session.Deadline {
			return true
		}
	}
	return false
}

func checkHidesFuture(t *testing.T, s *lifeline.Strip) {
	for _, row := range s.Rows {
		hasSpan := slices.ContainsFunc(row.Spans, func(p lifeline.Span) bool { return p.To > s.Now })
		hasMark := slices.ContainsFunc(row.Marks, func(m lifeline.Mark) bool { return m.At > s.Now || m.IsForecast })
		if hasSpan || hasMark {
			t.Errorf("at %v, the row gives away the future: %+v", s.Now, row)
		}
	}
}

// checkExpiry checks that the strip shows an expiry as it happens. A session that times out must have been silent for its whole
// timeout, and then have waited for no more than a tick.
func checkExpiry(t *testing.T, rec *scenarios.Recording, e *trace.Event, s *lifeline.Strip) {
	i := slices.IndexFunc(s.Rows, func(row lifeline.Row) bool {
		return row.Client == e.Peer && slices.Contains(row.Marks, lifeline.Mark{Kind: lifeline.Expiry, At: expiryTime(e)})
	})
	if i < 0 {
		t.Errorf("the strip lacks the expiry in event %d: %q", e.N, describe(s))
		return
	}
	row, world := s.Rows[i], rec.Plan.World
	if e.Key != "" || row.Status == "expired by force" {
		return
	}
	silence, tick := row.Spans[len(row.Spans)-2], row.Spans[len(row.Spans)-1]
	if silence.To.Sub(silence.From) != world.TimeoutRange.Negotiate(world.Timeout, world.Tick) || tick.From != silence.To {
		t.Errorf("event %d: the timeout is %+v", e.N, silence)
	}
	if tick.To.Sub(tick.From) > world.Tick || tick.To.Sub(0)%world.Tick != 0 {
		t.Errorf("event %d: the wait for the tick is %+v", e.N, tick)
	}
	if lastHeard := rec.Trace.Cursor().At(e.Cause).At; world.Servers <= 1 && silence.From != lastHeard {
		t.Errorf("event %d: the timeout starts at %v, but the server last heard at %v", e.N, silence.From, lastHeard)
	}
}
