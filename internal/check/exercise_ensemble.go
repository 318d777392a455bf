package check

import (
	"context"
	"slices"
	"time"

	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// The search has one server, so it never sees an election or a server that lags. The timed runs in this file put a
// right answer through both, on three servers. They go beyond the exercise's properties, so a failure is only a note,
// unless the exercise asks for a token that survives an election.

const (
	// maxElections is enough to lower a token that keeps only some decimal digits of a zxid, as well as one that drops
	// its epoch.
	maxElections = 3
	// electionInterval leaves time for an election, a client's turn and the former leader's return.
	electionInterval = 4 * time.Second

	// leaderDelay makes a commit reach a follower later than a client that reconnects to it.
	leaderDelay = 100 * time.Millisecond
	// followerLag outlasts a pause that a lock may use in place of sync, but not the limit at which a follower gives up.
	followerLag = 3 * time.Second
	// maxInterruptedWrites limits the runs of a lock that keeps writing.
	maxInterruptedWrites = 8
)

// tryEnsemble completes the grade of an answer that has passed on one server, and tries only what the exercise's trials
// ask for there. It returns the outcome of a run that makes the answer wrong, or else out, which may then have notes.
func (out *LockVerdict) tryEnsemble(ctx context.Context, p *scenarios.Plan) (*LockVerdict, error) {
	var election *Counterexample
	if hasTrial(p, scenarios.Fencing) {
		var err error
		if election, err = findElectionFailure(ctx, p); err != nil {
			return nil, err
		}
	}
	if election != nil && election.ensembleCause == tokenFell && p.Exercise.Combined.Election {
		broken := ensembleVerdict(election)
		broken.Property = scenarios.Fencing
		return out.refutedBy(p, broken), nil
	}
	lag, err := findLagFailure(ctx, p)
	if err != nil {
		return nil, err
	}
	out.ensembleFailures = slices.DeleteFunc([]*Counterexample{election, lag}, func(f *Counterexample) bool { return f == nil })
	return out, nil
}

// ensembleVerdict returns the verdict for a counterexample on three servers.
func ensembleVerdict(f *Counterexample) *LockVerdict {
	out := &LockVerdict{Result: &Result{}, Plan: f.Run.Plan}
	*out.findingSlot(f.Kind) = f
	out.randomOnly = true // the assumptions of the search do not apply
	return out
}

func (r *Result) ensembleNotes() (notes []string) {
	for _, f := range r.ensembleFailures {
		notes = append(notes, gradeText.T("note."+string(f.ensembleCause)))
	}
	return notes
}

// An ensembleCause says what a failing run on three servers shows. It is the key of a note, and of a cause on the board.
type ensembleCause string

const (
	tokenFell       ensembleCause = "election.token" // the account rejected a new holder after an election
	failedElection  ensembleCause = "election.lock"  // any other failure in a run with elections
	staleRead       ensembleCause = "lag.read"       // a client read from a server that lacked its interrupted write
	failedWhileSlow ensembleCause = "lag.lock"       // any other failure in a run with a lagging server
)

// findElectionFailure returns the failing run with the fewest elections, or nil if the lock's token survives them.
func findElectionFailure(ctx context.Context, p *scenarios.Plan) (*Counterexample, error) {
	// The run stops at its first violation, so the longest tells how many elections are needed.
	run, elections, err := runElections(ctx, p, maxElections)
	if err != nil || !run.breaksLock() {
		return nil, err
	}
	if elections < maxElections { // leave out the clients that have not started
		if run, _, err = runElections(ctx, p, elections); err != nil {
			return nil, err
		}
	}
	f, err := run.finding(ctx)
	if f == nil {
		return nil, err
	}
	f.ensembleCause = failedElection
	if f.symptom == fencedOut && elections > 0 {
		f.ensembleCause = tokenFell
	}
	return f, nil
}

// runElections lets two clients use the account, so that the zxid's counter is above the value at which it restarts. It
// then crashes the leader n times, and starts another client after each election. It also returns the number of crashes
// before the run stopped.
func runElections(ctx context.Context, p *scenarios.Plan, n int) (run *timedRun, crashes int, err error) {
	acquire, release := firstRound(p)
	job := slices.Concat([]scenarios.JobTask{acquire}, updateDuring(scenarios.JobTask{Does: "hold"}), []scenarios.JobTask{release})
	s := schedule{seed: 1, clients: []clientSchedule{{hold: shortHold}, {start: 2 * shortHold, hold: shortHold}}}
	crashTime := func(i int) time.Duration { return time.Duration(i+1) * electionInterval }
	for i := range n {
		s.clients = append(s.clients, clientSchedule{start: crashTime(i) + electionInterval/4, hold: shortHold})
	}
	s.direct = func(r *timedRun) {
		for i := range n {
			r.runAfter(crashTime(i), func() {
				leader, err := r.sim.Leader()
				if err == nil && r.injectOutage(fault.Fault{Kind: fault.Crash, Node: leader}, electionInterval/2) {
					crashes++
				}
			})
		}
	}
	run, err = runOnEnsemble(ctx, p, job, s)
	return run, crashes, err
}

// findLagFailure returns the run that [interruptEachWrite] finds. It returns nil if
// there is none, or if the exercise does not ask the answer to survive a lost reply.
func findLagFailure(ctx context.Context, p *scenarios.Plan) (*Counterexample, error) {
	if combinedFaults(p).Budget[LostReply] == 0 {
		return nil, nil
	}
	f, _, err := interruptEachWrite(ctx, p)
	return f, err
}

// interruptEachWrite interrupts each of a client's writes in turn, and returns the first run that fails, if any. isComplete
// means that every write was interrupted, and that each of those runs passed.
func interruptEachWrite(ctx context.Context, p *scenarios.Plan) (_ *Counterexample, isComplete bool, _ error) {
	halted := false
	for write := range maxInterruptedWrites {
		run, interrupted, err := runInterruptedWrite(ctx, p, write)
		if err != nil {
			return nil, false, err
		}
		halted = halted || unsupportedReason(run.world.Err()) != ""
		if !interrupted {
			return nil, write > 0 && !halted, nil
		}
		if !run.breaksLock() {
			continue
		}
		f, err := run.finding(ctx)
		if f == nil {
			return nil, false, err
		}
		f.ensembleCause = failedWhileSlow
		if readsFromLaggingServer(f.Run.Trace) {
			f.ensembleCause = staleRead
		}
		return f, false, nil
	}
	return nil, false, nil
}

// runInterruptedWrite breaks the first client's connection when its write with the given index has reached a follower.
// The write succeeds, but the client reconnects to the other follower, which does not learn of that for followerLag. A
// second client requests the lock afterwards. The function also reports whether the client made that many writes.
func runInterruptedWrite(ctx context.Context, p *scenarios.Plan, index int) (run *timedRun, interrupted bool, err error) {
	acquire, release := firstRound(p)
	tryTwice := scenarios.JobTask{Does: "try", Do: []scenarios.JobTask{acquire}, Else: []scenarios.JobTask{acquire}}
	job := []scenarios.JobTask{tryTwice, {Does: "hold"}, release}
	s := schedule{seed: 1, clients: []clientSchedule{{hold: shortHold, stays: true}, {start: 2 * followerLag, hold: shortHold}}}
	s.direct = func(r *timedRun) {
		writes := 0
		r.onRequest = func(client trace.Node, op trace.Op) {
			if client != r.nodes.clients[0] || !isWrite(op) {
				return
			}
			if writes == index {
				interrupted = true
				r.runAfter(0, r.moveToLaggingServer)
			}
			writes++
		}
	}
	run, err = runOnEnsemble(ctx, p, job, s)
	return run, interrupted, err
}

func isWrite(op trace.Op) bool {
	return slices.Contains([]trace.Op{trace.Create, trace.Delete, trace.Set, trace.Multi}, op)
}

// moveToLaggingServer relies on the layout of a new ensemble: the last server leads, and the first client uses the first
// server and then the second. To resume a session takes a round trip to the leader, and to commit a write half as much
// again, so the partition falls between the two.
func (r *timedRun) moveToLaggingServer() {
	follower, leader := r.plan.Servers[1], r.plan.Servers[2]
	r.inject(fault.Fault{Kind: fault.Delay, Node: leader, By: leaderDelay})
	r.inject(fault.Fault{Kind: fault.Disconnect, Node: r.plan.Processes[0]})
	r.runAfter(leaderDelay*5/2, func() {
		r.injectOutage(fault.Fault{Kind: fault.Cut, Node: follower, Peer: leader}, followerLag)
	})
}

// readsFromLaggingServer reports whether a server answers a read after the connection breaks, and before the commit of
// the interrupted write reaches it. That commit is held back until the partition heals.
func readsFromLaggingServer(t *trace.Trace) bool {
	_, found := firstStaleReply(t)
	return found
}

// firstStaleReply returns the event in which a lagging server first answers a read, and reports whether there is one.
func firstStaleReply(t *trace.Trace) (trace.Event, bool) {
	lags := false
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		isReadReply := e.Msg.Class == trace.Reply && slices.Contains([]trace.Op{trace.Exists, trace.Get, trace.GetChildren}, e.Msg.Op)
		switch {
		case e.Kind == trace.Fault && e.Fault == fault.Disconnect:
			lags = true
		case e.Kind == trace.Fault && e.Fault == fault.Heal:
			return trace.Event{}, false
		case e.Kind == trace.Send && isReadReply && lags:
			return *e, true
		}
	}
	return trace.Event{}, false
}

// runOnEnsemble runs a schedule on three servers, with the same job for every client. No session expires in these runs.
func runOnEnsemble(ctx context.Context, p *scenarios.Plan, job []scenarios.JobTask, s schedule) (*timedRun, error) {
	p = unscripted(p, slices.Repeat([][]scenarios.JobTask{job}, len(s.clients))...)
	p.World.Servers = 3
	p.World.Latency = time.Millisecond
	p.World.Tick = 2 * time.Second
	p.World.Timeout = 10 * time.Second
	p.World.TimeoutRange = zk.TimeoutRange{}
	p.Servers = scenarios.ServerNames(p.Recipe.On, p.World)
	o := &Options{}
	return runSchedule(ctx, p, newRules(p, o), newTimeBounds(p, o), s, false)
}

// breaksLock reports whether the run has a violation. A halt at a feature that Lockstep does not simulate is none.
func (r *timedRun) breaksLock() bool {
	return r.violation.kind != NoViolation && unsupportedReason(r.world.Err()) == ""
}

// finding records a run that breaks the lock.
func (r *timedRun) finding(ctx context.Context) (*Counterexample, error) {
	return (&Counterexample{steps: len(r.script)}).record(ctx, r.monitor, r.plan, r.seed), ctx.Err()
}
