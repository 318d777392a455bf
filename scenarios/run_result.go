package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/analysis/view"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/steps"
	"lockstep/trace"
	"lockstep/zk"
)

// Result holds the outcome of a run, as printed by `lockstep run --format json`.
type Result struct {
	Scenario     string         `json:"scenario"`
	Backend      string         `json:"backend"`
	Seed         uint64         `json:"seed"`
	Params       map[string]any `json:"params"`
	DurationMS   int64          `json:"duration_ms"` // time of the last activity other than heartbeats
	Requests     map[string]int `json:"requests"`    // the lock's requests by operation, plus "total"
	Failed       map[string]int `json:"failed"`      // requests that returned an error, by operation
	WatchEvents  int            `json:"watch_events"`
	InVain       int            `json:"woken_in_vain"` // unnecessary wakeups: watch events that led to no acquisition
	Pings        int            `json:"pings"`
	Session      SessionCounts  `json:"session"`
	Messages     int            `json:"messages"`                // requests, replies and watch events
	PeerMessages int            `json:"peer_messages,omitempty"` // messages between servers, excluding heartbeats
	Acquired     []string       `json:"acquired"`
	Waiting      []string       `json:"waiting"` // clients still waiting for the lock
	MaxHolders   int            `json:"max_holders"`
	OverlapMS    int64          `json:"overlap_ms"` // total duration of Violations
	Violations   []Violation    `json:"violations"`
	Writes       WriteCounts    `json:"writes,omitzero"` // writes to the protected resource
	Account      AccountResult  `json:"account,omitzero"`
	UnservedMS   int64          `json:"unserved_ms"` // total downtime caused by server failures
	// ServerCrashes lists the server crashes in order.
	ServerCrashes []ServerCrash       `json:"server_crashes,omitempty"`
	Expectations  []ExpectationResult `json:"expectations"`
	Predictions   []Prediction        `json:"predictions,omitempty"`
	Parts         []PartResult        `json:"parts,omitempty"`
	// AcquireError is the first error from an attempt to acquire the lock. It is set only if no client acquired the
	// lock or is still waiting for it.
	AcquireError string `json:"acquire_error,omitempty"`
	// Saw is the observation that the lesson's card makes about this run.
	Saw string `json:"saw,omitempty"`
	// Verdict is set if real servers have repeated a simulated run to give this result.
	Verdict *realverdict.Comparison `json:"verdict,omitempty"`
	// ServerVersion names the real servers that have run the script, as in "ZooKeeper 3.8.0". It is "" if they are unknown.
	ServerVersion string `json:"-"`

	diverged       bool
	premiseFailed  bool // the premise of the lesson's card did not hold
	isLive         bool // the run is still going on
	supplement     findings.Supplement
	timing         zk.Timing
	earlySteps     []ScriptStep
	failedAt       []Pos
	questions      []AskedQuestion // parallel to Predictions
	rounds         []steps.Round   // see lesson_rounds.go
	observedValues []string        // values of the expressions in Saw; nil if the run did not finish
	outcomeValues  []string        // the same for the card's outcome
	resultValues   []string        // and for its result
}

// Real reports whether the run involved real servers or real clients rather than the simulator.
func (r *Result) Real() bool { return r.Backend != simBackendName }

// setObservation fills in Saw from the card's template and the results in env, if the card's premise holds. It never
// does in a driven run.
func (r *Result) setObservation(c Card, env map[string]any, isDriven bool) {
	r.outcomeValues = c.outcome.values(env)
	if r.premiseFailed = isDriven || !c.premise.holds(env); r.premiseFailed {
		return
	}
	r.resultValues = c.result.values(env)
	r.observedValues = c.observation.values(env)
	r.Saw = strings.TrimSpace(c.observation.render(r.observedValues, make([]int, len(r.observedValues))))
}

// WriteCounts counts the writes to the protected resource by outcome.
type WriteCounts struct {
	Accepted int `json:"accepted"`
	Late     int `json:"late"` // accepted after another client had acquired the lock
	Refused  int `json:"refused"`
}

// AccountResult describes the protected account at the end of a run: its balance (Holds), its expected balance (Due) and the
// amount lost.
type AccountResult struct {
	Holds int64 `json:"holds"`
	Due   int64 `json:"due"`
	Lost  int64 `json:"lost"`
}

// SessionCounts counts the sessions that were opened, closed and expired.
type SessionCounts struct {
	Open    int `json:"open"`
	Close   int `json:"close"`
	Expired int `json:"expired"`
}

// A Violation is an interval in which more clients believed that they held the lock than it permits.
type Violation struct {
	FromMS  int64    `json:"from_ms"`
	ToMS    int64    `json:"to_ms"`
	Event   int      `json:"event"`
	Holders []string `json:"believers"` // the clients that believed they held the lock
}

// An ExpectationResult is the outcome of evaluating an expectation.
type ExpectationResult struct {
	Text string `json:"text"`
	OK   bool   `json:"ok"`
	Got  any    `json:"got"`
	Line int    `json:"line"`
}

// A Prediction is a question that the script asked, with the answer computed from the run.
type Prediction struct {
	Ask     string `json:"ask"`
	Answer  any    `json:"answer"`
	Label   string `json:"label"` // Answer as shown to the learner
	Because string `json:"because,omitempty"`
	Event   int    `json:"event"` // number of events before the question
	// Withdrawn is set if the question is not shown, because it does not fit this run.
	Withdrawn bool `json:"withdrawn,omitempty"`
}

// A ServerCrash describes a server's crash and the recovery from it.
type ServerCrash struct {
	Server string `json:"server"`
	AtMS   int64  `json:"at_ms"`
	// AcquiredAfterMS is the time until a client next acquired the lock, or -1 if none did.
	AcquiredAfterMS int64 `json:"acquired_after_ms"`
	// ServedAfterMS is the time until a client next received a reply. It is 0 if the crash caused no outage, and -1 if
	// the outage never ended.
	ServedAfterMS int64 `json:"served_after_ms"`
}

// serverCrashes returns the server crashes of a run in order.
func serverCrashes(t *trace.Trace) []ServerCrash {
	var all []ServerCrash
	keyEvents := t.Summary().Landmarks
	for i, l := range keyEvents {
		if l.Kind != trace.CrashMark || t.Nodes[l.Node].Role != trace.Server {
			continue
		}
		crash := ServerCrash{t.Name(l.Node), l.At.Milliseconds(), -1, servedAfter(t, l)}
		for _, next := range keyEvents[i+1:] {
			if next.Kind == trace.AcquiredMark {
				crash.AcquiredAfterMS = next.At.Sub(l.At).Milliseconds()
				break
			}
		}
		all = append(all, crash)
	}
	return all
}

// servedAfter returns the length in milliseconds of the outage that a crash caused: 0 if there was none, and -1 if it
// never ended.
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

// OK reports whether every expectation holds, and the verdict, if there is one, agrees with the simulator.
func (r *Result) OK() bool {
	if r.Verdict != nil && !r.Verdict.Agrees() {
		return false
	}
	return !slices.ContainsFunc(r.Expectations, func(e ExpectationResult) bool { return !e.OK })
}

// FailurePositions returns the position in the scenario of each failure in Expectations. A line alone does not identify a
// step, because it can hold several. A result that was read from a trace file has no positions.
func (r *Result) FailurePositions() []Pos { return slices.Clone(r.failedAt) }

// A traceSource provides the data from which a Result is computed. It is a Backend or a staticSource.
type traceSource interface {
	Name() string
	Timing() zk.Timing
	Trace() *trace.Trace
}

// A versionedBackend knows which real servers it uses.
type versionedBackend interface {
	// ServerVersion returns the value for [Result.ServerVersion].
	ServerVersion() string
}

func serverVersionOf(b traceSource) string {
	if servers, ok := b.(versionedBackend); ok {
		return servers.ServerVersion()
	}
	return ""
}

// computeResult computes the result of a run. All measurements come from the trace.
func computeResult(p *Plan, b traceSource, seed uint64) *Result {
	t := b.Trace()
	c, s := &t.Head().Counts, t.Summary()
	end := s.Active
	r := &Result{
		Scenario: p.Scenario.Name(), Backend: b.Name(), Seed: seed, Params: formatParams(p.Params),
		DurationMS: end.Milliseconds(),
		Requests:   map[string]int{}, Failed: map[string]int{},
		WatchEvents: c.Notices, InVain: max(0, c.Notices-s.Fulfilled), Pings: c.Pings, Messages: c.Messages,
		PeerMessages: c.Peer,
		Session:      SessionCounts{c.Opened, c.Closed, c.Expired},
		Acquired:     []string{}, Waiting: []string{}, MaxHolders: s.MaxHolders,
		Violations: []Violation{}, Expectations: []ExpectationResult{}, ServerCrashes: serverCrashes(t),
	}
	r.UnservedMS = downtimeMS(t)
	r.timing = b.Timing()
	r.ServerVersion = serverVersionOf(b)
	r.Writes = WriteCounts(s.Writes)
	if a := view.AccountAt(t, t.Len()); a != nil {
		r.Account = AccountResult{a.Holds, a.Due, a.Lost()}
	}
	for _, op := range p.service().ReportedOps {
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
		if proc.Phase == trace.Acquiring && proc.Health != trace.Crashed {
			r.Waiting = append(r.Waiting, t.Name(trace.Node(n)))
		}
	}
	if len(r.Acquired)+len(r.Waiting) == 0 && s.FailedAcquires > 0 {
		r.AcquireError = cmp.Or(s.AcquireError, "unknown error")
	}
	for _, o := range s.Violations {
		to := min(o.To, t.End()) // a violation that never ended is counted until the end of the trace
		v := Violation{o.From.Milliseconds(), to.Milliseconds(), o.Event, []string{}}
		for _, n := range o.Holders {
			v.Holders = append(v.Holders, t.Name(n))
		}
		r.Violations = append(r.Violations, v)
		r.OverlapMS += to.Sub(o.From).Milliseconds()
	}
	return r
}

// formatParams returns a copy of params with durations formatted as strings.
func formatParams(params map[string]any) map[string]any {
	m := make(map[string]any, len(params))
	for name, v := range params {
		if d, ok := v.(time.Duration); ok {
			v = expression.Format(d)
		}
		m[name] = v
	}
	return m
}

// procEnv is the state of a client and the times of its key events, as exposed to expectations. A time is -1 if the
// event did not occur.
type procEnv struct {
	ClientState
	Started        int `expr:"started_ms"`
	Acquired       int `expr:"acquired_ms"`
	Released       int `expr:"released_ms"`
	LastHeard      int `expr:"last_heard_ms"`
	Disconnected   int `expr:"disconnected_ms"`
	ExpiryNotified int `expr:"told_expired_ms"`
	Expired        int `expr:"expired_ms"`
	CrashedAt      int `expr:"crashed_ms"`

	name string
}

// String returns the client's name, so that an answer such as [c1, c2] reads as it was written.
func (e procEnv) String() string { return e.name }

// resultEnv returns the variables that expectations can use. If t is nil, some values are placeholders for type
// checking.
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
		"slack":         int(r.timing.Slack.Milliseconds()), "script_lines": 0, "holders": []string{},
	}
	if t != nil {
		env["script_lines"] = p.Recipe.Lines()
		env["holders"] = append([]string{}, t.Names(t.Summary().Holders)...)
	}
	for name := range p.Params { // a parameter shadows the result of the same name; see reservedResults
		if !slices.Contains(worldResults, name) {
			delete(env, name)
		}
	}
	for _, name := range p.Processes {
		e := procEnv{ClientState: ClientStateOf(trace.Proc{}), name: name}
		if t != nil {
			n, ok := t.NodeNamed(name)
			if !ok {
				panic(fmt.Sprintf("scenarios: the trace has no process %q", name))
			}
			proc := t.Head().Procs[n]
			at := t.Summary().Proc(n)
			e = procEnv{ClientStateOf(proc), ms(at.Started), ms(at.Acquired), ms(at.Released),
				ms(at.LastHeard), ms(at.Disconnected), ms(at.NotifiedOfExpiry), ms(at.Expired), ms(at.Crashed), name}
		}
		env[name] = e
	}
	return env
}
