package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"lockstep/trace"
	"lockstep/trace/view"
	"lockstep/zk"
)

// Result is what a run came to, as `run --format json` prints it.
type Result struct {
	Scenario     string         `json:"scenario"`
	Backend      string         `json:"backend"`
	Seed         uint64         `json:"seed"`
	Params       map[string]any `json:"params"`
	DurationMS   int64          `json:"duration_ms"` // until nothing but heartbeats was left
	Requests     map[string]int `json:"requests"`    // the lock's own, by kind, and their total
	Failed       map[string]int `json:"failed"`      // those that were answered by an error
	WatchEvents  int            `json:"watch_events"`
	InVain       int            `json:"woken_in_vain"` // watch events after which nobody acquired
	Pings        int            `json:"pings"`
	Session      SessionCounts  `json:"session"`
	Messages     int            `json:"messages"`                // requests, replies and watch events
	PeerMessages int            `json:"peer_messages,omitempty"` // what servers told each other
	Acquired     []string       `json:"acquired"`
	Waiting      []string       `json:"waiting"` // who still waits for the lock
	MaxHolders   int            `json:"max_holders"`
	OverlapMS    int64          `json:"overlap_ms"` // how long too many believed that they held
	Violations   []Violation    `json:"violations"`
	Writes       Writes         `json:"writes,omitzero"` // to the resource
	Account      Account        `json:"account,omitzero"`
	UnservedMS   int64          `json:"unserved_ms"` // how long no server answered because some had stopped
	// ServerCrashes are left out of a run without any.
	ServerCrashes []ServerCrash     `json:"server_crashes,omitempty"`
	Expectations  []ExpectationDone `json:"expectations"`
	Predictions   []Prediction      `json:"predictions,omitempty"`
	// AcquireError is set only if every acquire failed. It is the first error.
	AcquireError string `json:"acquire_error,omitempty"`
	// Saw is what the lesson's card says of this run.
	Saw string `json:"saw,omitempty"`

	diverged  bool
	timing    zk.Timing
	questions []Asked  // to Predictions
	saw       []string // the figures in Saw; nil if the run has no end
}

// see lets the card say what it says of this run.
func (r *Result) see(c Card, env map[string]any) {
	r.saw = c.saw.values(env)
	r.Saw = strings.TrimSpace(c.saw.join(r.saw, make([]int, len(r.saw))))
}

// Writes says what became of the writes to the resource that the lock protects.
type Writes struct {
	Accepted int `json:"accepted"`
	Late     int `json:"late"` // accepted although somebody else had acquired the lock since
	Refused  int `json:"refused"`
}

// Account is what the resource holds at the end, what it should hold, and how much of that is lost.
type Account struct {
	Holds int64 `json:"holds"`
	Due   int64 `json:"due"`
	Lost  int64 `json:"lost"`
}

// SessionCounts says how many sessions began and ended.
type SessionCounts struct {
	Open    int `json:"open"`
	Close   int `json:"close"`
	Expired int `json:"expired"`
}

// Violation is a time in which more processes believed that they held than the lock allows.
type Violation struct {
	FromMS    int64    `json:"from_ms"`
	ToMS      int64    `json:"to_ms"`
	Event     int      `json:"event"`
	Believers []string `json:"believers"`
}

// ExpectationDone is an expectation and how it ended.
type ExpectationDone struct {
	Text string `json:"text"`
	OK   bool   `json:"ok"`
	Got  any    `json:"got"`
	Line int    `json:"line"`
}

// Prediction is a question that the script asked, and what the rest of the run answered.
type Prediction struct {
	Ask     string `json:"ask"`
	Answer  any    `json:"answer"`
	Label   string `json:"label"` // Answer as shown to the learner
	Because string `json:"because,omitempty"`
	Event   int    `json:"event"` // before which it was asked
}

// ServerCrash is a server that stopped, and how long it was until somebody next got the lock.
type ServerCrash struct {
	Server string `json:"server"`
	AtMS   int64  `json:"at_ms"`
	// AcquiredAfterMS is −1 if nobody did.
	AcquiredAfterMS int64 `json:"acquired_after_ms"`
	// ServedAfterMS is how long it took until a process had an answer again: 0 if there still was a server that
	// decided on writes, −1 if none had.
	ServedAfterMS int64 `json:"served_after_ms"`
}

// serverCrashes are those of a run, in their order.
func serverCrashes(t *trace.Trace) []ServerCrash {
	var all []ServerCrash
	marks := t.Summary().Landmarks
	for i, l := range marks {
		if l.Mark != trace.CrashMark || t.Nodes[l.Node].Role != trace.Server {
			continue
		}
		crash := ServerCrash{t.Name(l.Node), l.At.Milliseconds(), -1, servedAfter(t, l)}
		for _, next := range marks[i+1:] {
			if next.Mark == trace.AcquiredMark {
				crash.AcquiredAfterMS = next.At.Sub(l.At).Milliseconds()
				break
			}
		}
		all = append(all, crash)
	}
	return all
}

// servedAfter is how long it took after a server's crash until processes were served again.
func servedAfter(t *trace.Trace, crash trace.Landmark) int64 {
	for _, o := range t.Summary().Outages {
		switch {
		case o.Server != crash.Node || o.From != crash.At:
		case o.To == trace.Forever:
			return -1
		default:
			return o.To.Sub(o.From).Milliseconds()
		}
	}
	return 0
}

// OK reports whether every expectation holds.
func (r *Result) OK() bool {
	for _, e := range r.Expectations {
		if !e.OK {
			return false
		}
	}
	return true
}

// performed is a run that has been performed: in a world, or in a file.
type performed interface {
	Name() string
	Timing() zk.Timing
	Trace() *trace.Trace
}

// resultOf reads what a trace says. Nothing in a result comes from anywhere else.
func resultOf(p *Plan, b performed, seed uint64) *Result {
	t := b.Trace()
	c, s := &t.Head().Counts, t.Summary()
	end := s.Active
	r := &Result{
		Scenario: p.Scenario.Name(), Backend: b.Name(), Seed: seed, Params: shown(p.Params),
		DurationMS: end.Milliseconds(),
		Requests:   map[string]int{}, Failed: map[string]int{},
		WatchEvents: c.Notices, InVain: max(0, c.Notices-s.Fulfilled), Pings: c.Pings, Messages: c.Messages,
		PeerMessages: c.Peer,
		Session:      SessionCounts{c.Opened, c.Closed, c.Expired},
		Acquired:     []string{}, Waiting: []string{}, MaxHolders: s.MaxHolders,
		Violations: []Violation{}, Expectations: []ExpectationDone{}, ServerCrashes: serverCrashes(t),
	}
	r.UnservedMS = unserved(t)
	r.timing = b.Timing()
	r.Writes = Writes(s.Writes)
	if a := view.AccountAt(t, t.Len()); a != nil {
		r.Account = Account{a.Holds, a.Due, a.Lost()}
	}
	for _, op := range p.service().Reported {
		r.Requests[op.String()] = 0
	}
	for _, op := range trace.Ops() {
		if n := c.Requests[op]; n > 0 {
			r.Requests[op.String()] = n
		}
		if n := c.Failed[op]; n > 0 {
			r.Failed[op.String()] = n
		}
	}
	r.Requests["total"] = c.Total()
	for _, n := range s.Acquired {
		r.Acquired = append(r.Acquired, t.Name(n))
	}
	for n, proc := range t.Head().Procs {
		if proc.Phase == trace.Acquiring && proc.Life != trace.Crashed {
			r.Waiting = append(r.Waiting, t.Name(trace.Node(n)))
		}
	}
	if len(r.Acquired)+len(r.Waiting) == 0 && s.FailedAcquires > 0 {
		r.AcquireError = cmp.Or(s.AcquireError, "unknown error")
	}
	for _, o := range s.Violations {
		to := min(o.To, t.End()) // heartbeats do not end what two believe
		v := Violation{o.From.Milliseconds(), to.Milliseconds(), o.Event, []string{}}
		for _, n := range o.Believers {
			v.Believers = append(v.Believers, t.Name(n))
		}
		r.Violations = append(r.Violations, v)
		r.OverlapMS += to.Sub(o.From).Milliseconds()
	}
	return r
}

// shown writes durations as people do.
func shown(params map[string]any) map[string]any {
	m := make(map[string]any, len(params))
	for name, v := range params {
		if d, ok := v.(time.Duration); ok {
			v = show(d)
		}
		m[name] = v
	}
	return m
}

// procEnv is a process as expectations see it.
type procEnv struct {
	ProcNow
	Started      int `expr:"started_ms"`
	Acquired     int `expr:"acquired_ms"`
	Released     int `expr:"released_ms"`
	LastHeard    int `expr:"last_heard_ms"`
	Disconnected int `expr:"disconnected_ms"`
	ToldExpired  int `expr:"told_expired_ms"`
	Expired      int `expr:"expired_ms"`
	CrashedAt    int `expr:"crashed_ms"`
}

// resultEnv is what an expectation can ask about. Without a trace it holds samples, for
// checking types.
func resultEnv(p *Plan, r *Result, t *trace.Trace) map[string]any {
	ms := func(at trace.Time) int {
		if at < 0 {
			return -1
		}
		return int(at.Milliseconds())
	}
	env := map[string]any{
		"writes":   map[string]int{"accepted": r.Writes.Accepted, "late": r.Writes.Late, "refused": r.Writes.Refused},
		"account":  map[string]int{"holds": int(r.Account.Holds), "due": int(r.Account.Due), "lost": int(r.Account.Lost)},
		"requests": r.Requests, "failed": r.Failed, "watch_events": r.WatchEvents, "in_vain": r.InVain,
		"messages": r.Messages, "peer_messages": r.PeerMessages, "pings": r.Pings,
		"session":     map[string]int{"open": r.Session.Open, "close": r.Session.Close, "expired": r.Session.Expired},
		"max_holders": r.MaxHolders, "duration_ms": int(r.DurationMS), "acquired": r.Acquired,
		"waiting": r.Waiting, "violations": len(r.Violations), "overlap_ms": int(r.OverlapMS),
		"T": int(r.timing.Timeout.Milliseconds()), "tick": int(r.timing.Tick.Milliseconds()),
		"latest_expiry": int(r.timing.LatestExpiry().Milliseconds()),
		"slack":         int(r.timing.Slack.Milliseconds()), "script_lines": 0,
	}
	if t != nil {
		env["script_lines"] = p.Recipe.Lines()
	}
	for name := range p.Params { // see reservedResults
		if !slices.Contains(worldResults, name) {
			delete(env, name)
		}
	}
	for _, name := range p.Processes {
		e := procEnv{ProcNow: NowOf(trace.Proc{})}
		if t != nil {
			n, ok := t.NodeNamed(name)
			if !ok {
				panic(fmt.Sprintf("scenarios: the trace has no process %q", name))
			}
			proc := t.Head().Procs[n]
			at := t.Summary().Proc(n)
			e = procEnv{NowOf(proc), ms(at.Started), ms(at.Acquired), ms(at.Released),
				ms(at.LastHeard), ms(at.Disconnected), ms(at.ToldExpired), ms(at.Expired), ms(at.Crashed)}
		}
		env[name] = e
	}
	return env
}
