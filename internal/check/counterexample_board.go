package check

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/course/board"
	"lockstep/internal/i18n"
	"lockstep/internal/record/recipelog"
	"lockstep/internal/text/mistake"
	"lockstep/trace"
)

var boardText = i18n.Area("board")

// Board returns the counterexample as the front ends show it: a headline, a log of moves, and the code.
func (ce *Counterexample) Board() *board.Run {
	v := ce.locate()
	b := board.NewRun(ce.Run, v.event, ce.locateCycle())
	b.Headline = v.headline
	b.Cause = v.cause
	b.HeadlineIsError = ce.Kind == UnexpectedError || ce.Kind == RuntimeError
	b.ErrorAt = v.errorAt
	b.StageNote = ce.stageNote()
	switch found := ce.findCause(b.Asides); {
	case found.IsKnown() && serviceOf(ce.Run.Plan).Tree:
		b.Explain(ce.diagnose(found), v.znodes)
	case found.IsKnown() && ce.isAboutFencing():
		b.Cause = explainToken(b, found)
		b.Blame(append(v.clients, found.Client), v.znodes)
	default:
		b.Blame(v.clients, v.znodes)
	}
	if ce.needsReplacedParent { // the board opens many moves later
		b.Cause = i18n.JoinSentences(b.Cause, boardText.T("cause.replaced-parent"))
	}
	if ce.ensembleCause != "" {
		b.Cause = i18n.JoinSentences(b.Cause, gradeText.T("cause."+string(ce.ensembleCause)))
	}
	return b
}

// stageNote explains why a stage that the lock has passed is now shown as failed. It returns "" for any other failure.
func (ce *Counterexample) stageNote() string {
	switch {
	case !ce.followsStages:
		return ""
	case ce.combinesFaults():
		return gradeText.T("after-stages.combined")
	}
	return gradeText.T("after-stages.further")
}

// combinesFaults reports whether the run has several kinds of faults. A timeout counts as one.
func (ce *Counterexample) combinesFaults() bool {
	kinds := 0
	if ce.suffered.timeout {
		kinds++
	}
	for _, n := range ce.suffered.Budget {
		kinds += min(n, 1)
	}
	return kinds > 1
}

// A breach is the point at which a run breaks a lock.
type breach struct {
	event           int // index of the event, or the length of the trace if the run as a whole shows the violation
	headline, cause string
	errorAt         string // position of the error that the headline quotes, or ""

	clients, znodes []string // those that the headline and the cause name, in that order
}

// lastEvent returns the index of the last event that matches, or the length of the trace if there is none.
func lastEvent(t *trace.Trace, matches func(*trace.Cursor, *trace.Event) bool) int {
	last := t.Len()
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if matches(c, e) {
			last = e.N
		}
	}
	return last
}

// stuckKeys holds the headline for each symptom of a client that does not get the lock.
var stuckKeys = map[symptom]string{
	plainViolation:   "stuck",
	stalledRun:       "stalled",
	livelock:         "livelock",
	lockedOut:        "locked-out",
	failsOnFreeLock:  "fails-on-free-lock",
	blockedByWaiters: "blocked-by-waiters",
	cannotFinish:     "cannot-finish",
	pilesUp:          "piles-up",
	notReleased:      "not-released",
	stillTaken:       "still-taken",
	unshared:         "unshared",
	unsharedLivelock: "unshared",
	leftWaiting:      "left-waiting",
	rescued:          "rescued",
}

// goalKeys holds the headline for each symptom of a broken rule of an exercise's goal.
var goalKeys = map[symptom]string{changedUnrelated: "unrelated", lacksZnode: "lacks-znode"}

// locate finds the point of the run to show. The checker has decided which rule is broken. Where it takes that rule to
// tell the event or the clients, they come from the run's findings, so that the board agrees with the summary.
func (ce *Counterexample) locate() breach {
	t := ce.Run.Trace
	b := breach{event: t.Len()}
	say := func(key string, args ...any) string {
		return boardText.T("headline."+key, append(args, "who", ce.client)...)
	}
	switch {
	case ce.Kind == TooManyHolders, ce.Kind == NeedsFencing:
		b = ce.locateOverlap()
	case ce.Kind == Overtaken:
		b = ce.locateOvertaking()
	case ce.symptom == herd, ce.symptom == polling:
		b.event = ce.locateWakeup()
		b.headline = ce.interference
	case ce.symptom == rescued:
		b.event = ce.lastAside(recipelog.WaitTimeout, recipelog.PauseEnd)
		b.headline = say("rescued")
	case ce.symptom == stillTaken:
		b.event = ce.lastAside(recipelog.AcquireTimeout)
		b.headline = say("still-taken")
	case ce.symptom == fencedOut:
		b.event = lastEvent(t, func(_ *trace.Cursor, e *trace.Event) bool { return fact.IsRejectedAccess(e) })
		b.headline = say("fenced-out")
	case ce.Kind == Stuck:
		b = ce.locateStuckClient()
	case ce.Kind == UnexpectedError, ce.Kind == RuntimeError:
		b = ce.locateError()
	case ce.Kind == LostUpdate:
		b = ce.locateLostUpdate()
	case ce.Kind == TooManyRequests:
		b.headline = say("requests")
	case ce.Kind == InvariantViolated && ce.symptom != plainViolation:
		b.headline = say(goalKeys[ce.symptom], "znode", story.ElidedName(ce.znode))
	case ce.Kind == InvariantViolated:
		b.headline = say("invariant", "invariant", story.ShortText(ce.Invariant))
	}
	b.headline = cmp.Or(b.headline, boardText.T("headline.other", "violation", ce))
	if b.clients == nil && ce.client != "" {
		b.clients = []string{ce.client}
	}
	return b
}

// locateLostUpdate finds the write that overwrites a deposit. If a client wrote after it had lost the lock, the headline
// blames that client, even if the current holder writes last.
func (ce *Counterexample) locateLostUpdate() (b breach) {
	t := ce.Run.Trace
	found, ok := ce.Run.Findings().First(findings.LostUpdate)
	if !ok {
		return breach{event: t.Len()}
	}
	b.event = found.Event
	late := lastEvent(t, func(c *trace.Cursor, e *trace.Event) bool { return e.N <= b.event && findings.IsLateWrite(c, e) })
	if late == t.Len() {
		b.clients = []string{found.Client()}
		b.headline = boardText.T("headline.lost-update", "who", found.Client())
		return b
	}
	b.clients = []string{t.Name(t.Cursor().At(late).Peer)}
	b.headline = boardText.T("headline.late-write", "who", b.clients[0])
	return b
}

// locateCycle finds the narration that announces a livelock's cycle. Without one, it returns the length of the trace.
func (ce *Counterexample) locateCycle() int {
	if ce.cycleNarration == 0 {
		return ce.Run.Trace.Len()
	}
	narrations := -1 // the opening one is not part of the replay; see recordScript
	return lastEvent(ce.Run.Trace, func(_ *trace.Cursor, e *trace.Event) bool {
		if e.Kind != trace.Say {
			return false
		}
		narrations++
		return narrations == ce.cycleNarration
	})
}

// locateWakeup finds the needless notification, or the timer or else the request with which a waiter polls.
func (ce *Counterexample) locateWakeup() int {
	t := ce.Run.Trace
	found, _ := needlessWakeup(ce.Run)
	sent := found.Event
	followsTimer := slices.ContainsFunc(t.Asides, func(a recipelog.Aside) bool {
		isTimer := a.Kind == recipelog.WaitTimeout || a.Kind == recipelog.PauseEnd
		return isTimer && a.Before == sent
	})
	if ce.symptom == herd || followsTimer {
		return sent
	}
	return lastEvent(t, func(_ *trace.Cursor, e *trace.Event) bool { return e.Kind == trace.Recv && e.Cause == sent })
}

// locateStuckClient prefers a client for whose wait the run shows a reason. In a deadlock, it disregards the last moves
// if they only queue other clients behind that one.
func (ce *Counterexample) locateStuckClient() breach {
	t := ce.Run.Trace
	b := breach{event: t.Len()}
	who := ce.client
	key := stuckKeys[ce.symptom]
	blocked, obstacle, reason := recap.BlockedClient(t)
	switch isForever := ce.symptom == plainViolation || ce.symptom == livelock; {
	case isForever && ce.function != "acquire" && ce.function != "":
		key = "never-returns"
	case reason == "", ce.symptom == unshared, ce.symptom == unsharedLivelock:
	case isForever:
		who = t.Name(blocked)
		b.cause = reason
	case t.Name(blocked) == who:
		b.cause = reason
	}
	b.clients = []string{who}
	if b.cause != "" {
		for _, owner := range obstacle.Owners {
			b.clients = append(b.clients, t.Name(owner))
		}
		b.znodes = append(claimedZnodes(t, obstacle), obstacle.Path)
	}
	if b.cause != "" && ce.symptom == plainViolation {
		end := t.Cursor()
		end.Seek(t.Len())
		culprits := append(view.At(end).Deadlock(blocked), blocked)
		b.event = lastEvent(t, func(_ *trace.Cursor, e *trace.Event) bool {
			if e.Node == trace.NoNode || t.Nodes[e.Node].Role != trace.Process {
				return false
			}
			onlyQueues := t.Head().Procs[e.Node].WantsLock() && !slices.Contains(culprits, e.Node)
			return !onlyQueues
		})
	}
	if ce.pile.source != "" {
		b.cause = i18n.JoinSentences(boardText.T("cause.piles-up", "at", ce.pile.source), b.cause)
	}
	b.headline = boardText.T("headline."+key, "who", who, "function", ce.function, "minutes", stallTime.Minutes())
	return b
}

// claimedZnodes returns the znode that blocks a client, as given by o. If clients wait for themselves or for each other,
// that is the whole queue.
func claimedZnodes(t *trace.Trace, o status.Obstacle) (paths []string) {
	if o.Cause != status.Deadlocked && o.Cause != status.OwnClaim {
		return []string{o.Claim.Name}
	}
	for key := range t.Head().Znodes {
		paths = append(paths, key.Path)
	}
	slices.Sort(paths)
	return paths
}

// locateOverlap finds the acquisition that gave a lock too many holders.
func (ce *Counterexample) locateOverlap() (b breach) {
	t := ce.Run.Trace
	found, ok := ce.Run.Findings().First(findings.Exclusion)
	if !ok {
		return breach{event: t.Len()}
	}
	b.event = found.Event
	c := t.Cursor()
	c.Seek(b.event + 1)
	lockName := c.State().Procs[c.At(b.event).Node].LatestHold.Lock
	var holders, stale []string
	for _, n := range c.State().Holders() {
		if !slices.Contains(found.Clients, t.Name(n)) {
			continue
		}
		holders = append(holders, t.Name(n))
		if ce.Kind == NeedsFencing && view.At(c).Stale(n) {
			stale = append(stale, t.Name(n))
		}
	}
	key := "headline.holders"
	switch {
	case len(holders) < 2:
		return b
	case ce.resources != nil:
		key = "headline.resources"
	case t.Permits[lockName] > 1:
		key += ".permits"
	case len(holders) > 2:
		key += ".all"
	case ce.Kind == NeedsFencing:
		key += ".think"
	}
	b.headline = boardText.T(key, "holders", i18n.List(holders), "who", ce.client)
	b.clients = append(slices.Clone(holders), t.Name(c.At(b.event).Node))
	switch d := ce.deletion; {
	case d.isOfSubject() && slices.Contains(holders, d.owner):
		b.clients, b.znodes = append(b.clients, d.client), []string{d.name} // the owner is the victim
		b.cause = boardText.T("cause.deleted", "who", d.client, "name", story.ElidedName(d.name), "owner", d.owner)
	case len(stale) == 1:
		b.clients = append(b.clients, stale[0])
		b.cause = boardText.T("cause.stale", "who", stale[0])
	}
	return b
}

// locateOvertaking finds the acquisition with which a client passes an earlier one. The finding's own event comes later,
// when the earlier client gets the lock.
func (ce *Counterexample) locateOvertaking() (b breach) {
	t := ce.Run.Trace
	found, ok := ce.Run.Findings().First(findings.FIFO)
	if !ok {
		return breach{event: t.Len()}
	}
	later, earlier := found.Clients[0], found.Clients[1]
	b.event = lastEvent(t, func(_ *trace.Cursor, e *trace.Event) bool {
		return e.N < found.Event && fact.IsAcquisition(e) && t.Name(e.Node) == later
	})
	b.headline = boardText.T("headline.overtaken", "later", later, "who", earlier)
	b.clients = []string{earlier, later}
	return b
}

// locateError finds the error that halted the run or ended the client's job.
func (ce *Counterexample) locateError() breach {
	t := ce.Run.Trace
	for _, a := range slices.Backward(t.Asides) {
		who := t.Name(trace.Node(a.Node))
		haltsRun := ce.Kind == RuntimeError && a.Before >= t.Len()-1
		isFailure := ce.Kind == UnexpectedError && who == ce.client && a.Function == ce.failure.Function
		returnsError := a.Kind == recipelog.Return && a.Text != ""
		causesFinding := haltsRun || isFailure
		if returnsError && causesFinding {
			headline := boardText.T("fails", "who", who, "function", a.Function, "error", story.ReturnedError(a))
			return breach{event: a.Before, headline: headline, errorAt: ce.errorPosition(), clients: []string{who}}
		}
	}
	b := breach{event: t.Len()}
	c := t.Cursor()
	failed := lastEvent(t, func(c *trace.Cursor, e *trace.Event) bool {
		jobFails := e.Kind == trace.Phase && c.State().Procs[e.Node].Phase == trace.Failed
		if !jobFails {
			return false
		}
		return ce.Kind == RuntimeError || t.Name(e.Node) == ce.client
	})
	if failed < t.Len() {
		failure := c.At(failed)
		b.event = failed
		b.clients = []string{t.Name(failure.Node)}
		b.headline = boardText.T("stops.error", "who", t.Name(failure.Node), "error", story.ShortError(failure.Text))
	} else if reason := ce.Run.Result.AcquireError; reason != "" {
		b.headline = boardText.T("headline.halted", "error", story.ShortError(reason))
	} else if ce.Run.Stopped != nil {
		b.headline = boardText.T("headline.halted", "error", story.ShortDiagnostic(ce.Run.Stopped.Error()))
	}
	return b
}

// errorPosition returns the file and line at which the client's function failed, or "" if they are unknown.
func (ce *Counterexample) errorPosition() string {
	if stop, ok := errors.AsType[*mistake.Error](ce.Run.Stopped); ok {
		return fmt.Sprintf("%s:%d", stop.File, stop.Line)
	}
	if ce.failure.At.Line == 0 {
		return ""
	}
	return position(ce.Run.Plan.Recipe, ce.failure.At)
}

// lastAside returns the index of the event that follows the client's last aside of the given kinds.
func (ce *Counterexample) lastAside(kinds ...recipelog.Kind) int {
	t := ce.Run.Trace
	for _, a := range slices.Backward(t.Asides) {
		if slices.Contains(kinds, a.Kind) && t.Name(trace.Node(a.Node)) == ce.client {
			return a.Before
		}
	}
	return t.Len()
}
