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

// A Counterexample is a violation together with a simulator run that demonstrates it.
type Counterexample struct {
	Kind      ViolationKind        // violated property
	Invariant string               // text of the invariant, if Kind is InvariantViolated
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
func (ce *Counterexample) Steps() int { return ce.steps }

// record completes the finding by running the monitor's script as a scenario. It returns ce, or nil if the script cannot
// be recorded or does not end as expected.
func (ce *Counterexample) record(ctx context.Context, m *monitor, plan *scenarios.Plan, seed uint64) *Counterexample {
	v := m.violation
	ce.Kind = v.kind
	ce.Invariant = v.invariant
	ce.symptom = cmp.Or(ce.symptom, v.symptom)
	ce.failure = v.failure
	ce.client = plan.Processes[v.client]
	ce.deletion = m.deletion
	ce.suffered.timeout = m.timedOut
	ce.znode = v.znode
	if t := m.trackers[v.client]; t != nil {
		ce.function = t.Function
	}
	if holds := m.holds[v.client]; len(holds) > 0 {
		ce.resources = holds[len(holds)-1].Resources
	}
	if m.sawFault || m.outlivedLease {
		ce.timing = cmp.Or(ce.timing, afterFault)
	}
	recorded := *m.operator.withRecordedJob(plan)
	recorded.Promises.Promises = m.promisesOf(ce, plan)
	return ce.recordScript(ctx, &recorded, m.script, seed)
}

// recordScript is like record for a finding that lacks only its run.
func (ce *Counterexample) recordScript(ctx context.Context, plan *scenarios.Plan, script []scenarios.ScriptStep, seed uint64) *Counterexample {
	p := *plan
	s := *plan.Scenario
	// The player opens at the first narration, so the script must start with one.
	found := msg.English().T("run.found", "violation", ce.describe(storedMessages(plan)))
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
	if ce.Kind != RuntimeError {
		p.Script = append(p.Script, scenarios.ScriptStep{Kind: scenarios.Finish, Text: ce.closingText()})
	}
	var err error
	ce.Run, err = scenarios.Record(ctx, &p, seed, nil, nil)
	if err != nil {
		return nil
	}
	halted := ce.Run.Stopped != nil
	shouldHalt := ce.Kind == RuntimeError
	if halted != shouldHalt {
		return nil
	}
	return ce
}

func (ce *Counterexample) closingText() string {
	switch {
	case ce.symptom == livelock:
		return msg.English().T("run.end.cycle")
	case ce.symptom == pilesUp:
		return msg.English().T("run.end.piles-up", "times", ce.pile.height)
	case ce.symptom == stalledRun:
		return msg.English().T("run.end.stall", "minutes", stallTime.Minutes())
	case ce.symptom == lockedOut, ce.symptom == notReleased:
		return msg.English().T("run.end.locked-out", "who", ce.client)
	case ce.symptom == failsOnFreeLock, ce.symptom == blockedByWaiters:
		return msg.English().T("run.end.gives-up", "who", ce.client)
	case ce.symptom == cannotFinish:
		return msg.English().T("run.end.cannot-finish", "who", ce.client)
	case ce.Kind == Stuck && ce.symptom != rescued:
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
func (ce *Counterexample) String() string {
	if ce.Run == nil {
		return ce.Kind.String()
	}
	return ce.describe(messagesFor(ce.Run.Plan))
}

func (ce *Counterexample) describe(text i18n.Messages) string {
	switch {
	case ce.Kind == InvariantViolated:
		return text.T("violation.named-invariant", "invariant", ce.Invariant)
	case ce.symptom == fencedOut:
		return text.T("violation.token-order")
	case ce.Kind == UnexpectedError && ce.failure.Function == "background":
		return text.T("violation.background")
	case ce.symptom == livelock, ce.symptom == unsharedLivelock:
		return text.T("violation.livelock")
	case ce.symptom == pilesUp:
		return text.T("violation.piles-up", "value", ce.pile.describe(text), "times", ce.pile.height)
	case ce.symptom == herd:
		return text.T("violation.herd")
	case ce.symptom == polling:
		return text.T("violation.polling")
	case ce.idleTime > 0:
		return text.T("violation.missed-wakeup", "timeout", ce.idleTime.Round(time.Millisecond))
	case ce.symptom == rescued:
		return text.T("violation.rescued")
	case ce.symptom == notReleased:
		return text.T("violation.not-released")
	case ce.symptom == lockedOut:
		return text.T("violation.locked-out")
	case ce.symptom == failsOnFreeLock:
		return text.T("violation.fails-on-free-lock")
	case ce.symptom == blockedByWaiters:
		return text.T("violation.blocked-by-waiters")
	case ce.symptom == cannotFinish:
		return text.T("violation.cannot-finish")
	}
	return text.T("violation." + violationKeys[ce.Kind])
}

// Explanation explains how the counterexample ends, with a hint for common mistakes. It returns "" if there is nothing
// to add to the transcript.
func (ce *Counterexample) Explanation() string {
	return strings.TrimSpace(strings.Join(append([]string{ce.ending()}, ce.advice()...), "\n"))
}

// remarks returns what [Counterexample.Explanation] adds to a known cause: an error with its position, and the hints.
func (ce *Counterexample) remarks() string {
	isLocksError := ce.Kind == UnexpectedError && ce.symptom != fencedOut
	if isLocksError || ce.Kind == RuntimeError {
		return ce.Explanation()
	}
	return strings.Join(ce.advice(), "\n")
}

// advice returns hints for common mistakes, and says if the counterexample uses a longer lease.
func (ce *Counterexample) advice() []string {
	lines := []string{defaultModeHint(ce.Run.Plan), ce.reusedNameHint()}
	if ce.timing == relaxedLease {
		lines = append(lines, msg.T("because.long-lease", "lease", ce.Run.Plan.World.Redis.Lease))
	}
	return slices.DeleteFunc(append(lines, Hint(ce.Run.Plan, ce.Run.Trace)), func(line string) bool { return line == "" })
}

// ending says how the violation shows at the end of the run.
func (ce *Counterexample) ending() string {
	switch {
	case ce.Kind == RuntimeError:
		return i18n.ErrorText(ce.Run.Stopped)
	case ce.Kind == UnexpectedError && ce.failure.At.Line > 0:
		at := position(ce.Run.Plan.Recipe, ce.failure.At)
		reason := i18n.Reason(fmt.Sprint(ce.failure.Err))
		return msg.T("because.error", "at", at, "function", ce.failure.Function, "who", ce.client, "error", reason)
	case ce.symptom == fencedOut:
		return recap.Of(ce.Run.Trace).Last(fact.AccessRejected)
	case ce.Kind == UnexpectedError && ce.failure.Err != nil && ce.function == "": // outside the recipe, as during the hold
		return msg.T("because.error.job", "who", ce.client, "error", i18n.Reason(fmt.Sprint(ce.failure.Err)))
	case ce.Kind == UnexpectedError && ce.failure.Err != nil:
		return msg.T("because.error.unplaced", "function", ce.function, "who", ce.client, "error", i18n.Reason(fmt.Sprint(ce.failure.Err)))
	case ce.symptom == unshared, ce.symptom == unsharedLivelock, ce.symptom == stillTaken, ce.symptom == rescued:
		return boardText.T("headline."+stuckKeys[ce.symptom], "who", ce.client)
	case ce.symptom == herd, ce.symptom == polling:
		return ce.interference
	case ce.Kind == Overtaken:
		return msg.T("because.overtaken", "who", ce.client)
	case ce.Kind == TooManyHolders && ce.resources != nil:
		return msg.T("because.resources", "who", ce.client, "resources", i18n.List(ce.resources))
	case ce.Kind == TooManyHolders, ce.Kind == NeedsFencing:
		if d := ce.deletion; d.isOfSubject() {
			return messagesFor(ce.Run.Plan).T("because.deleted", "time", d.at, "who", d.client, "name", d.name, "owner", d.owner)
		}
		return recap.Of(ce.Run.Trace).Last(fact.Violation, fact.TooManyHolders)
	case ce.Kind == LostUpdate:
		return recap.Of(ce.Run.Trace).Last(fact.UpdateLost)
	case ce.Kind == TooManyRequests:
		return msg.T("because.requests", "who", ce.client)
	case ce.Kind == InvariantViolated:
		return ce.describeInvariant()
	case ce.symptom == notReleased:
		return msg.T("because.not-released", "who", ce.client)
	case ce.symptom == lockedOut && ce.endsWithOwnLease():
		return msg.T("because.locked-out.own-lease", "who", ce.client)
	case ce.symptom == lockedOut:
		return msg.T("because.locked-out", "who", ce.client)
	case ce.symptom == failsOnFreeLock:
		at := position(ce.Run.Plan.Recipe, ce.failure.At)
		return msg.T("because.fails-on-free-lock", "at", at, "who", ce.client, "error", i18n.Reason(fmt.Sprint(ce.failure.Err)))
	case ce.symptom == blockedByWaiters:
		return msg.T("because.blocked-by-waiters", "who", ce.client)
	case ce.symptom == cannotFinish:
		return msg.T("because.cannot-finish", "who", ce.client, "function", ce.function)
	case ce.symptom == pilesUp:
		return msg.T("because.piles-up", "who", ce.client, "function", ce.function, "times", ce.pile.height)
	case ce.Kind == Stuck:
		return cmp.Or(recap.Blocker(ce.Run.Trace), msg.T("because.never-returns", "who", ce.client, "function", ce.function))
	}
	return ""
}

// describeInvariant names the last acquisition or write before an invariant is found to be false.
func (ce *Counterexample) describeInvariant() string {
	t := ce.Run.Trace
	c := t.Cursor()
	for n := t.Len() - 1; n >= 0; n-- {
		e := c.At(n)
		if fact.IsAcquisition(&e) {
			return msg.T("because.invariant.acquired", "invariant", ce.Invariant, "who", t.Name(e.Node), "time", e.At)
		}
		if request := fact.Origin(c, e); fact.ChangesData(&e) && request.Kind == trace.Recv {
			what := story.Of(t).Message(c, &request)
			return msg.T("because.invariant.request", "invariant", ce.Invariant, "who", t.Name(request.Peer), "what", what, "time", e.At)
		}
	}
	return msg.T("because.invariant", "invariant", ce.Invariant, "time", t.Head().At)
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
func (ce *Counterexample) endsWithOwnLease() bool {
	t := ce.Run.Trace
	for at, key := range t.Head().Keys {
		_, isLock := t.Permits[at.Name]
		if isLock && key.Expires != trace.Forever && slices.Contains(t.Names(t.Owners(key)), ce.client) {
			return true
		}
	}
	return false
}
