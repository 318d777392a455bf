package program

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/check/checkreport"
	"lockstep/internal/check/faultbudget"
	"lockstep/internal/i18n"
	"lockstep/internal/program/judge"
)

// A CheckResult holds the violations that the check of a program has found, and what its runs have covered.
type CheckResult struct {
	Findings []*ConfirmedViolation // one for each cause; those that need no fault come first, and otherwise the worst
	Finding  *ConfirmedViolation   // the first of them, or nil
	totals
	coverage     coverage
	options      Options
	layout       layout
	tasks        []string // the requests of background tasks
	inquiries    []*inquiry
	rejected     map[judge.Property]Schedule // violations that did not recur
	raced        bool                        // one of them was a lost wakeup, although the client had its own process
	unconfirmed  []*judge.Violation          // violations whose inquiries were interrupted
	lostExit     error                       // an exit of the shared process that no isolated run has repeated
	exitSuspects int                         // number of schedules that may have started before that exit
	aborted      error                       // what ended the check after a finding

	replayPassed bool // the user's schedule has no violation
	isolated     bool
	noTimeouts   bool
	rejectedTTL  bool
	gaveUp       bool
	interrupted  bool
}

// totals summarizes the runs of a search.
type totals struct {
	runs, clean  int
	abandoned    map[string]int // by reason
	injected     map[action]bool
	cases        map[action]caseTotals // by the run's main fault
	observed     judge.Notes
	timedOut     bool
	gaveUpInHold bool // see judge.RecordVerdict
	tooBusy      bool // even with few or no other runs at the same time, delays have used up the lock's own timeout
	allowedExit  error
}

func (t *totals) add(r *result) {
	if t.runs == 0 {
		t.abandoned = map[string]int{}
		t.injected = map[action]bool{}
		t.cases = map[action]caseTotals{}
	}
	t.runs++
	c := t.cases[r.steps.mainFault()]
	switch {
	case r.abandoned != "":
		t.abandoned[r.abandoned]++
		c.abandoned++
	case r.verdict.Violation != nil:
		c.violations = append(c.violations, r.verdict.Violation)
	default:
		t.clean++
		c.clean++
		for _, st := range r.steps {
			t.injected[st.action] = true
		}
	}
	t.cases[r.steps.mainFault()] = c
	t.observed.Add(r.verdict.Notes)
	if r.steps.has(try) && r.steps.has(awaitTimeout) {
		t.timedOut = true
	}
	t.gaveUpInHold = t.gaveUpInHold || r.verdict.GaveUpInHold
	t.allowedExit = cmp.Or(t.allowedExit, r.allowedExit)
}

// Status returns the verdict. Random schedules prove nothing, so it is never [checkreport.Pass].
func (out *CheckResult) Status() checkreport.Status {
	if out.Finding != nil {
		return checkreport.Fail
	}
	return checkreport.Inconclusive
}

// Verdict returns the verdict and its reason.
func (out *CheckResult) Verdict() string {
	summary := i18n.JoinClauses(append(out.caveats(), msg.N("summary", out.clean))...)
	if suspected := out.suspected(); suspected != nil {
		summary = afterSuspicion(suspected, summary)
	}
	if n := len(out.Findings); n > 1 {
		summary = msg.T("summary.findings", "violation", out.Finding.Property(), "n", n)
	} else if n == 1 {
		summary = out.Finding.Property()
	}
	return checkText.T("verdict", "status", out.Status().Label(), "summary", summary)
}

// unrepeated returns the properties that a schedule has violated, although no replay has.
func (out *CheckResult) unrepeated() []judge.Property {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(out.rejected)), func(p judge.Property) bool {
		confirmed := slices.ContainsFunc(out.Findings, func(f *ConfirmedViolation) bool { return f.violation.Property == p })
		lateExit := p == judge.NoExit && out.allowedExit != nil // of an expired client from an earlier schedule
		return confirmed || lateExit
	})
}

// suspected returns the properties whose violations did not recur, or whose inquiries were interrupted.
func (out *CheckResult) suspected() (all []judge.Property) {
	all = append(all, out.unrepeated()...)
	for _, v := range out.unconfirmed {
		all = append(all, v.Property)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// afterSuspicion puts unconfirmed violations before the result of the other schedules, which would otherwise reassure.
func afterSuspicion(suspected []judge.Property, result string) string {
	var violations []string
	for _, p := range suspected {
		violations = append(violations, describeProperty(p))
	}
	return msg.T("summary.suspected", "violations", i18n.List(violations), "result", result)
}

// caveats returns the reasons why a search without findings says much less than usual.
func (out *CheckResult) caveats() (all []string) {
	if out.interrupted {
		return []string{msg.T("caveat.interrupted")}
	}
	if 2*out.clean <= out.runs {
		all = append(all, msg.T("caveat.unfinished", "n", out.runs-out.clean, "total", out.runs))
	}
	if out.clean > 0 && !out.observed.Acquired {
		all = append(all, msg.T("caveat.never-acquired"))
	}
	if unfired := out.unfired(); unfired != nil {
		all = append(all, msg.T("caveat.unfired", "faults", i18n.List(unfired)))
	}
	if out.neverTimedOut() {
		all = append(all, msg.T("caveat.never-timed-out"))
	}
	if out.coverage.missesEveryGap() {
		all = append(all, msg.T("caveat.no-gaps"))
	}
	if out.lostExit != nil {
		all = append(all, msg.T("caveat.exit"))
	}
	if out.layout.deniesHolding {
		all = append(all, msg.T("caveat.denies"))
	}
	return all
}

// neverTimedOut reports whether the search has called try with a short timeout, and no such call has given up.
func (out *CheckResult) neverTimedOut() bool {
	return out.injected[try] && !out.timedOut && out.options.Schedule == nil
}

// Details describes what the verdict covers and what it omits.
func (out *CheckResult) Details() (all []checkreport.Detail) {
	add := func(label string, lines ...string) {
		if len(lines) > 0 && lines[0] != "" {
			all = append(all, checkreport.Detail{Label: label, Lines: lines})
		}
	}
	add(checkText.T("label.properties"), msg.T("properties"))
	add(checkText.T("label.bounds"), out.bounds())
	add(checkText.T("label.assumptions"), out.assumptions()...)
	if f := out.Finding; f != nil {
		add(msg.T("label.reproduced"), msg.T("reproduced", "n", f.Reproduced, "total", f.Replays))
		add(msg.T("label.untried"), out.describeUntried()...)
		add(msg.T("label.notes"), out.doubts()...)
		return all
	}
	add(msg.T("label.sites"), out.coverage.describe()...)
	add(msg.T("label.untried"), out.describeUntried()...)
	if wait := out.observed.LongestWait; wait > 0 {
		add(msg.T("label.wait"), msg.T("wait", "time", story.Duration(wait)))
	}
	add(checkText.T("label.unfired"), strings.Join(out.unfired(), ", "))
	add(msg.T("label.notes"), slices.Concat(out.doubts(), out.otherNotes())...)
	return all
}

func (out *CheckResult) bounds() string {
	o := out.options
	if out.replayPassed {
		return msg.T("bounds.nearby", "replays", numReplays, "n", out.runs)
	} else if o.Schedule != nil {
		return msg.T("bounds.schedule")
	}
	faults := msg.T("bounds.each-fault")
	if o.Budget != nil {
		var counts []string
		for f, n := range o.Budget {
			if n > 0 {
				counts = append(counts, checkText.For("zookeeper").N("fault."+faultbudget.Fault(f).String(), n))
			}
		}
		faults = checkText.T("bounds.no-faults")
		if counts != nil {
			faults = checkText.T("bounds.faults", "faults", i18n.List(counts))
		}
	}
	parts := []string{checkText.N("bounds.clients", o.Clients), msg.N("bounds.rounds", o.Rounds), faults}
	if o.Budget == nil || len(out.coverage.cleanups) > 0 {
		parts = append(parts, msg.T("bounds.timeouts"))
	}
	if o.Hold > 0 {
		parts = append(parts, msg.T("bounds.hold", "time", o.Hold))
	}
	if out.layout.hasContainers {
		parts = append(parts, msg.T("bounds.sweep"))
	}
	if out.layout.startsTogether() && o.Clients > 1 {
		parts = append(parts, msg.T("bounds.together"))
	}
	if o.Again > 0 {
		parts = append(parts, checkText.N("bounds.again", o.Again))
	} else if !out.layout.singleUse {
		parts = append(parts, msg.T("bounds.retry"))
	}
	if o.GiveUp > 0 {
		parts = append(parts, "--give-up "+o.GiveUp.String())
	}
	return i18n.JoinClauses(parts...)
}

func (out *CheckResult) assumptions() []string {
	all := []string{msg.T("assume.sessions"), msg.T("assume.errors")}
	if out.Finding == nil {
		all = append(all, msg.T("assume.fencing"))
	}
	if !out.isolated && out.Finding == nil {
		all = append(all, msg.T("assume.shared"))
	}
	if out.layout.Holds {
		all = append(all, msg.T("assume.holds"))
	}
	if len(out.tasks) > 0 {
		all = append(all, msg.T("assume.background", "requests", i18n.JoinItems(out.tasks...)))
	}
	if out.layout.singleUse {
		all = append(all, msg.T("assume.single-use"))
	}
	for _, path := range out.layout.parents {
		all = append(all, msg.T("assume.parent", "path", path))
	}
	if out.options.Clients == 1 {
		all = append(all, checkText.T("assume.alone"))
	}
	return all
}

// budget returns the most faults of each kind in one run.
func (out *CheckResult) budget() (b faultbudget.Budget) {
	if out.options.Budget != nil {
		return *out.options.Budget
	}
	for f, a := range faultActions {
		if a != noAction {
			b[f] = 1
		}
	}
	return b
}

// unfired returns the names of the faults that the search should have injected but did not.
func (out *CheckResult) unfired() (names []string) {
	if out.Finding != nil {
		return nil
	}
	for _, c := range cases {
		if out.shouldInject(c.action) && !out.injected[c.action] {
			names = append(names, c.name)
		}
	}
	return names
}

// shouldInject reports whether the options promise a fault.
func (out *CheckResult) shouldInject(a action) bool {
	o := &out.options
	switch fault := slices.Index(faultActions[:], a); {
	case a == 0:
		return false
	case o.Schedule != nil:
		return o.Schedule.has(a)
	case fault >= 0:
		return out.budget()[fault] > 0
	}
	return a == try && o.GiveUp > 0
}

// stoppedToSaveTime reports whether the search has left out schedules only because it was slow.
func (out *CheckResult) stoppedToSaveTime() bool {
	partial := 0 < out.runs && out.runs < out.options.plannedRuns()
	hasOtherReason := out.interrupted || out.gaveUp || out.aborted != nil
	return partial && !hasOtherReason
}

// doubts returns the reasons why the search covered less than it should have.
func (out *CheckResult) doubts() (all []string) {
	if out.rejectedTTL {
		all = append(all, msg.T("note.ttl"))
	}
	for _, v := range out.unconfirmed {
		all = append(all, msg.T("note.unconfirmed", "violation", i18n.Text(englishTitle(v))))
	}
	for _, p := range out.unrepeated() {
		all = append(all, msg.T("note.rejected", "violation", describeProperty(p), "schedule", out.rejected[p].String()))
	}
	if out.raced && out.Finding == nil {
		all = append(all, msg.T("note.race"))
	} else if out.isolated && !out.options.Isolate {
		all = append(all, msg.T("note.isolated"))
	}
	if out.stoppedToSaveTime() {
		all = append(all, msg.T("note.slow", "n", out.runs, "total", out.options.plannedRuns()))
	}
	if out.Finding != nil {
		if out.aborted != nil {
			reason := story.FirstLine(i18n.ErrorText(out.aborted))
			all = append(all, msg.T("note.aborted", "reason", reason))
		} else if out.interrupted {
			all = append(all, msg.T("note.interrupted"))
		}
		return all
	}
	if out.lostExit != nil {
		all = append(all, msg.T("note.exit"))
		all = append(all, strings.Split(i18n.ErrorText(out.lostExit), "\n")[1:]...)
	}
	if out.coverage.lacksAddresses() {
		all = append(all, msg.T("note.addresses"))
	}
	if text := out.coverage.explainOutlasted(); text != "" {
		all = append(all, text)
	}
	if text := out.observed.AssumedExit; text != "" {
		all = append(all, msg.T("note.assumed-exit", "error", displayLine(text)))
	}
	if out.allowedExit != nil {
		all = append(all, msg.T("note.allowed-exit"))
		all = append(all, strings.Split(i18n.ErrorText(out.allowedExit), "\n")[1:]...)
	}
	for _, reason := range slices.Sorted(maps.Keys(out.abandoned)) {
		all = append(all, msg.T("note.abandoned", "n", out.abandoned[reason], "reason", reason))
	}
	if out.gaveUp {
		all = append(all, msg.T("note.gave-up"))
	}
	if out.noTimeouts {
		all = append(all, msg.T("note.no-timeouts"))
	}
	if out.tooBusy {
		all = append(all, msg.T("note.too-busy"))
	}
	if out.observed.OwnTimeout != "" {
		all = append(all, msg.T("note.own-timeout", "error", displayLine(out.observed.OwnTimeout)))
	}
	return all
}

// notes returns the observations that are not violations.
func (out *CheckResult) notes() []string {
	return slices.Concat(waitingNotes(out.observed), out.otherNotes())
}

// otherNotes returns the notes that [CheckResult.WithoutFaults] omits.
func (out *CheckResult) otherNotes() (all []string) {
	if leaked := out.observed.Leaked; leaked != nil {
		all = append(all, msg.T("note.leak", "first", displayLine(leaked[0]), "second", displayLine(leaked[1])))
	}
	if out.observed.Untold {
		all = append(all, msg.T("note.untold"))
	}
	return all
}
