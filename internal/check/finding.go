package check

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
	"lockstep/trace"
)

// Finding is a violation together with a simulator run that demonstrates it.
type Finding struct {
	Kind      ViolationKind        // violated property
	Invariant string               // text of the invariant, if What is InvariantViolated
	Run       *scenarios.Recording // recording of the counterexample

	client       string
	function     string // recipe entry point that the client is executing, or ""
	failure      recipe.Return
	resources    []string // resources of the client's most recent hold
	interference string   // the sentence for the symptoms herd and polling
	deletion     deletion
	pile         pile   // set for the symptom pilesUp
	znode        string // the znode of an exercise's goal that the symptom concerns
	steps        int
	symptom      symptom
	timing       leaseTiming
	suffered     faultMix // what went wrong in the run; its faults are not set for a random run

	cycleNarration      int  // which of the replay's narrations, counting from 1, announces a livelock's cycle; 0 if none does
	needsReplacedParent bool // the same trial passes unless the lock's parent is replaced
	followsStages       bool // the lock has passed every stage of its exercise, and a later check has found this run
	awaitsLease         bool // a lock-out that the end of a lease would end; see lease_stall.go

	idleTime      time.Duration // how long a missed wakeup can leave the lock idle; see missed_wakeup.go
	ensembleCause ensembleCause // set only for a run on three servers; see exercise_ensemble.go
}

// A symptom tells how a violation shows, where its [ViolationKind] alone does not.
type symptom uint8

const (
	plainViolation   symptom = iota
	stalledRun               // a random run made no progress for stallTime
	livelock                 // the run ends in a cycle that can repeat forever
	lockedOut                // the client timed out on a free lock
	failsOnFreeLock          // like lockedOut, but the client only paused, so its error may not be a timeout
	blockedByWaiters         // the client gave up, and no schedule would have let every waiter acquire the lock
	cannotFinish             // like blockedByWaiters, but the run ends before any client gives up
	pilesUp                  // the server's state grew many times while no client made progress
	notReleased              // the client is locked out, because a release frees the lock no sooner than a crash
	fencedOut                // the account rejected the token of a valid holder; see clientHistory.fencedOut
	stillTaken               // the latecomer in an exercise timed out although the lock had been released
	unshared                 // the client waits for a holder with which it should share the lock
	unsharedLivelock         // like unshared, but the client polls
	herd                     // a release wakes the client together with another waiter
	polling                  // the client sends requests although nothing has woken it
	rescued                  // no client holds the lock, and only a timer wakes the client
	leftWaiting              // a timed run ends while the client waits
	changedUnrelated         // the client changed a znode that is not part of the lock
	lacksZnode               // the client acquired the lock without creating the znode that the exercise requires
)

// A deletion is a request that removed a record of another client. The zero value means that there was none.
type deletion struct {
	client, name, owner string
	at                  trace.Time
	isTimestamp         bool // only a timestamp is gone, and the znode, key or row that had it remains
}

// isOfSubject reports whether a request has deleted a whole znode, key or row.
func (d deletion) isOfSubject() bool { return d != (deletion{}) && !d.isTimestamp }

// leaseTiming tells what a counterexample assumes about leases, whatever its symptom.
type leaseTiming uint8

const (
	withinLease  leaseTiming = iota
	afterFault               // the run has a fault other than a crash, or a holder outlived its lease
	relaxedLease             // the run uses longLease; see model.mayRelax
)

// Steps returns the length of the counterexample: the number of model transitions if the search found it, or of script
// steps if a random run did.
func (f *Finding) Steps() int { return f.steps }

// record completes the finding by running the monitor's script as a scenario. It returns f, or nil if the script cannot
// be recorded or does not end as expected.
func (f *Finding) record(ctx context.Context, m *monitor, plan *scenarios.Plan, seed uint64) *Finding {
	v := m.violation
	f.Kind = v.kind
	f.Invariant = v.invariant
	f.symptom = cmp.Or(f.symptom, v.symptom)
	f.failure = v.failure
	f.client = plan.Processes[v.client]
	f.deletion = m.deletion
	f.suffered.timeout = m.timedOut
	f.znode = v.znode
	if t := m.trackers[v.client]; t != nil {
		f.function = t.Function
	}
	if holds := m.holds[v.client]; len(holds) > 0 {
		f.resources = holds[len(holds)-1].Resources
	}
	if m.sawFault || m.outlivedLease {
		f.timing = cmp.Or(f.timing, afterFault)
	}
	recorded := *m.operator.withRecordedJob(plan)
	recorded.Promises.Promises = m.promisesOf(f, plan)
	return f.recordScript(ctx, &recorded, m.script, seed)
}

// recordScript is like record for a finding that lacks only its run.
func (f *Finding) recordScript(ctx context.Context, plan *scenarios.Plan, script []scenarios.ScriptStep, seed uint64) *Finding {
	p := *plan
	s := *plan.Scenario
	// The player opens at the first narration, so the script must start with one.
	found := msg.English().T("run.found", "violation", f.describe(storedMessages(plan)))
	p.Script = append([]scenarios.ScriptStep{{Kind: scenarios.Say, Text: found}}, script...)
	p.Scenario = &s
	p.Expect = nil
	p.Card = scenarios.Card{Term: msg.English().T("run.chapter"), Means: found}
	p.Text = ""
	s.Title = p.Recipe.Name
	s.Chapter = msg.English().T("run.chapter")
	s.Goal = msg.English().T("run.goal")
	s.Tags = nil
	s.Questions = nil
	s.Beside = ""
	if f.Kind != RuntimeError {
		p.Script = append(p.Script, scenarios.ScriptStep{Kind: scenarios.Finish, Text: f.closingText()})
	}
	var err error
	f.Run, err = scenarios.Record(ctx, &p, seed, nil, nil)
	if err != nil {
		return nil
	}
	halted := f.Run.Stopped != nil
	shouldHalt := f.Kind == RuntimeError
	if halted != shouldHalt {
		return nil
	}
	return f
}

func (f *Finding) closingText() string {
	switch {
	case f.symptom == livelock:
		return msg.English().T("run.end.cycle")
	case f.symptom == pilesUp:
		return msg.English().T("run.end.piles-up", "times", f.pile.height)
	case f.symptom == stalledRun:
		return msg.English().T("run.end.stall", "minutes", stallTime.Minutes())
	case f.symptom == lockedOut, f.symptom == notReleased:
		return msg.English().T("run.end.locked-out", "who", f.client)
	case f.symptom == failsOnFreeLock, f.symptom == blockedByWaiters:
		return msg.English().T("run.end.gives-up", "who", f.client)
	case f.symptom == cannotFinish:
		return msg.English().T("run.end.cannot-finish", "who", f.client)
	case f.Kind == Stuck && f.symptom != rescued:
		return msg.English().T("run.end.deadlock")
	}
	return msg.English().T("run.end")
}

var violationKeys = [...]string{
	NoViolation:       "none",
	TooManyHolders:    "exclusion",
	Stuck:             "progress",
	UnexpectedError:   "error",
	LostUpdate:        "lost-update",
	TooManyRequests:   "requests",
	Overtaken:         "fifo",
	InvariantViolated: "invariant",
	RuntimeError:      "runtime-error",
	NeedsFencing:      "fencing",
}

// String returns a description of the kind of violation.
func (k ViolationKind) String() string { return msg.T("violation." + violationKeys[k]) }

func (k ViolationKind) describe(p *scenarios.Plan) string {
	return messagesFor(p).T("violation." + violationKeys[k])
}

// String returns a description of the violation.
func (f *Finding) String() string {
	if f.Run == nil {
		return f.Kind.String()
	}
	return f.describe(messagesFor(f.Run.Plan))
}

func (f *Finding) describe(text i18n.Messages) string {
	switch {
	case f.Kind == InvariantViolated:
		return text.T("violation.named-invariant", "invariant", f.Invariant)
	case f.symptom == fencedOut:
		return text.T("violation.token-order")
	case f.Kind == UnexpectedError && f.failure.Function == "background":
		return text.T("violation.background")
	case f.symptom == livelock, f.symptom == unsharedLivelock:
		return text.T("violation.livelock")
	case f.symptom == pilesUp:
		return text.T("violation.piles-up", "value", f.pile.describe(text), "times", f.pile.height)
	case f.symptom == herd:
		return text.T("violation.herd")
	case f.symptom == polling:
		return text.T("violation.polling")
	case f.idleTime > 0:
		return text.T("violation.missed-wakeup", "timeout", f.idleTime.Round(time.Millisecond))
	case f.symptom == rescued:
		return text.T("violation.rescued")
	case f.symptom == notReleased:
		return text.T("violation.not-released")
	case f.symptom == lockedOut:
		return text.T("violation.locked-out")
	case f.symptom == failsOnFreeLock:
		return text.T("violation.fails-on-free-lock")
	case f.symptom == blockedByWaiters:
		return text.T("violation.blocked-by-waiters")
	case f.symptom == cannotFinish:
		return text.T("violation.cannot-finish")
	}
	return text.T("violation." + violationKeys[f.Kind])
}

// Explanation explains how the counterexample ends, with a hint for common mistakes. It returns "" if there is nothing
// to add to the transcript.
func (f *Finding) Explanation() string {
	return strings.TrimSpace(strings.Join(append([]string{f.ending()}, f.advice()...), "\n"))
}

// remarks returns what [Finding.Explanation] adds to a known cause: an error with its position, and the hints.
func (f *Finding) remarks() string {
	isLocksError := f.Kind == UnexpectedError && f.symptom != fencedOut
	if isLocksError || f.Kind == RuntimeError {
		return f.Explanation()
	}
	return strings.Join(f.advice(), "\n")
}

// advice returns hints for common mistakes, and says if the counterexample uses a longer lease.
func (f *Finding) advice() []string {
	lines := []string{defaultModeHint(f.Run.Plan), f.reusedNameHint()}
	if f.timing == relaxedLease {
		lines = append(lines, msg.T("because.long-lease", "lease", f.Run.Plan.World.Redis.Lease))
	}
	return slices.DeleteFunc(append(lines, Hint(f.Run.Plan, f.Run.Trace)), func(line string) bool { return line == "" })
}

// ending says how the violation shows at the end of the run.
func (f *Finding) ending() string {
	switch {
	case f.Kind == RuntimeError:
		return i18n.ErrorText(f.Run.Stopped)
	case f.Kind == UnexpectedError && f.failure.At.Line > 0:
		at := position(f.Run.Plan.Recipe, f.failure.At)
		reason := i18n.Reason(fmt.Sprint(f.failure.Err))
		return msg.T("because.error", "at", at, "function", f.failure.Function, "who", f.client, "error", reason)
	case f.symptom == fencedOut:
		return recap.Of(f.Run.Trace).Last(fact.AccessRejected)
	case f.Kind == UnexpectedError && f.failure.Err != nil && f.function == "": // outside the recipe, as during the hold
		return msg.T("because.error.job", "who", f.client, "error", i18n.Reason(fmt.Sprint(f.failure.Err)))
	case f.Kind == UnexpectedError && f.failure.Err != nil:
		return msg.T("because.error.unplaced", "function", f.function, "who", f.client, "error", i18n.Reason(fmt.Sprint(f.failure.Err)))
	case f.symptom == unshared, f.symptom == unsharedLivelock, f.symptom == stillTaken, f.symptom == rescued:
		return boardText.T("headline."+stuckKeys[f.symptom], "who", f.client)
	case f.symptom == herd, f.symptom == polling:
		return f.interference
	case f.Kind == Overtaken:
		return msg.T("because.overtaken", "who", f.client)
	case f.Kind == TooManyHolders && f.resources != nil:
		return msg.T("because.resources", "who", f.client, "resources", i18n.List(f.resources))
	case f.Kind == TooManyHolders, f.Kind == NeedsFencing:
		if d := f.deletion; d.isOfSubject() {
			return messagesFor(f.Run.Plan).T("because.deleted", "time", d.at, "who", d.client, "name", d.name, "owner", d.owner)
		}
		return recap.Of(f.Run.Trace).Last(fact.Violation, fact.TooManyHolders)
	case f.Kind == LostUpdate:
		return recap.Of(f.Run.Trace).Last(fact.UpdateLost)
	case f.Kind == TooManyRequests:
		return msg.T("because.requests", "who", f.client)
	case f.Kind == InvariantViolated:
		return f.describeInvariant()
	case f.symptom == notReleased:
		return msg.T("because.not-released", "who", f.client)
	case f.symptom == lockedOut && f.endsWithOwnLease():
		return msg.T("because.locked-out.own-lease", "who", f.client)
	case f.symptom == lockedOut:
		return msg.T("because.locked-out", "who", f.client)
	case f.symptom == failsOnFreeLock:
		at := position(f.Run.Plan.Recipe, f.failure.At)
		return msg.T("because.fails-on-free-lock", "at", at, "who", f.client, "error", i18n.Reason(fmt.Sprint(f.failure.Err)))
	case f.symptom == blockedByWaiters:
		return msg.T("because.blocked-by-waiters", "who", f.client)
	case f.symptom == cannotFinish:
		return msg.T("because.cannot-finish", "who", f.client, "function", f.function)
	case f.symptom == pilesUp:
		return msg.T("because.piles-up", "who", f.client, "function", f.function, "times", f.pile.height)
	case f.Kind == Stuck:
		return cmp.Or(recap.Blocker(f.Run.Trace), msg.T("because.never-returns", "who", f.client, "function", f.function))
	}
	return ""
}

// describeInvariant names the last acquisition or write before an invariant is found to be false.
func (f *Finding) describeInvariant() string {
	t := f.Run.Trace
	c := t.Cursor()
	for n := t.Len() - 1; n >= 0; n-- {
		e := c.At(n)
		if fact.IsAcquisition(&e) {
			return msg.T("because.invariant.acquired", "invariant", f.Invariant, "who", t.Name(e.Node), "time", e.At)
		}
		if request := fact.Origin(c, e); fact.ChangesData(&e) && request.Kind == trace.Recv {
			what := story.Of(t).Message(c, &request)
			return msg.T("because.invariant.request", "invariant", f.Invariant, "who", t.Name(request.Peer), "what", what, "time", e.At)
		}
	}
	return msg.T("because.invariant", "invariant", f.Invariant, "time", t.Head().At)
}

// position formats a source position in a recipe as "file:line". If the line is unknown, it returns only the file name.
func position(r *recipe.Recipe, at trace.SourcePos) string {
	if at.Line == 0 {
		return r.Sources[0].File
	}
	at = r.Locate(at)
	return fmt.Sprintf("%s:%d", at.File, at.Line)
}

// endsWithOwnLease reports whether the finding's client has the lock's key or row, with a TTL, when the run ends.
func (f *Finding) endsWithOwnLease() bool {
	t := f.Run.Trace
	for at, key := range t.Head().Keys {
		_, isLock := t.Permits[at.Name]
		if isLock && key.Expires != trace.Forever && slices.Contains(t.Names(t.Owners(key)), f.client) {
			return true
		}
	}
	return false
}
