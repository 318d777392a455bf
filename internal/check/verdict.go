package check

import (
	"fmt"
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

var (
	msg    = i18n.Area("check")
	envMsg = i18n.Area("environment")
)

func messagesFor(p *scenarios.Plan) i18n.Messages {
	return msg.For(serviceOf(p).Messages)
}

// storedMessages returns the message catalogue for text that is stored in a counterexample. That text is always in
// English.
func storedMessages(p *scenarios.Plan) i18n.Messages {
	return msg.English().For(serviceOf(p).Messages)
}

// String returns a description of the search's size.
func (s Size) String() string {
	return msg.N("size", s.States, "states", story.Thousands(s.States), "depth", s.Depth)
}

// Summary returns a phrase that states the reason for the verdict.
func (r *Result) Summary() string {
	switch status := r.Status(); {
	case status == Fail || status == FencingNeeded:
		return r.Found().String()
	case status == Pass:
		return msg.T("summary.pass")
	case r.Fencing != nil:
		return msg.T("summary.fencing")
	case r.Runs > 0:
		return msg.N("summary.runs", r.Runs, "runs", story.Thousands(r.Runs))
	}
	return msg.T("summary.stopped")
}

// Verdict returns the verdict and its reason, followed by a line of advice if the lock needs fencing. Unless a bug was
// found, it also has a line for each element of r.Doubts.
func (r *Result) Verdict(*scenarios.Plan) string {
	lines := []string{msg.T("verdict", "status", r.Status().Label(), "summary", r.Summary())}
	if r.Status() == FencingNeeded {
		lines = append(lines, r.fencingVerdict())
	}
	return strings.Join(append(lines, r.Reasons()...), "\n")
}

// fencingVerdict says whether fencing is the only remedy.
func (r *Result) fencingVerdict() string {
	if r.Fencing.Run != nil && !r.Fencing.isUnavoidable() {
		return msg.T("verdict.fencing.avoidable")
	}
	return msg.T("verdict.fencing")
}

// Reasons describes r.Doubts, unless a bug was found.
func (r *Result) Reasons() (all []string) {
	for _, reason := range r.Doubts {
		if r.Mistake == nil {
			all = append(all, i18n.ErrorText(reason))
		}
	}
	return all
}

// Bounds returns a description of the clients and faults of a check. retries is the value that was passed to [Plan].
func Bounds(p *scenarios.Plan, b Budget, retries int) string {
	return (&LockVerdict{Plan: p, Budget: b}).describeBounds(retries)
}

func (out *LockVerdict) faultBudget() [numAllFaults]int {
	all := out.faults
	copy(all[:], out.Budget[:])
	return all
}

// faultCounts describes each nonzero element of a budget that is indexed by [Fault].
func faultCounts(p *scenarios.Plan, budget []int) (faults []string) {
	for f, n := range budget {
		if n > 0 {
			faults = append(faults, messagesFor(p).N("fault."+Fault(f).String(), n))
		}
	}
	return faults
}

func (out *LockVerdict) describeBounds(retries int) string {
	budget := out.faultBudget()
	faults := faultCounts(out.Plan, budget[:])
	if out.Result != nil && out.Mistake != nil && out.Mistake.ensembleCause == tokenFell {
		faults = append(faults, gradeText.T("bounds.elections", "n", maxElections))
	}
	parts := []string{msg.N("bounds.clients", len(out.Plan.Processes)), msg.N("bounds.rounds", out.rounds()), msg.T("bounds.no-faults")}
	if faults != nil {
		parts[2] = msg.T("bounds.faults", "faults", i18n.ListAll(faults))
	}
	if retries > 0 {
		parts = append(parts, msg.N("bounds.again", retries))
	}
	return i18n.JoinClauses(parts...)
}

// rounds returns the number of rounds that the bounds state.
func (out *LockVerdict) rounds() int {
	if out.Result != nil && out.useRounds > 0 {
		return out.useRounds
	}
	return rounds(out.Plan)
}

// rounds returns the smallest number of times that any client runs its job.
func rounds(p *scenarios.Plan) (fewest int) {
	for _, name := range p.Processes {
		n := 1
		for job := p.Job(name); len(job) == 1; job = job[0].Do {
			n *= max(job[0].Times, 1)
		}
		if fewest == 0 || n < fewest {
			fewest = n
		}
	}
	return fewest
}

// DescribeModes returns a description of the modes that [Mixes] combines, or "" if the lock has none.
func DescribeModes(r *recipe.Recipe) string {
	modes := r.Modes()
	if len(modes) == 0 {
		return ""
	}
	if r.DeclaredModes() == nil {
		modes = append([]string{"None"}, modes...)
	}
	return msg.T("modes", "modes", strings.Join(modes, ", "))
}

// Details describes what the verdict covers and what it omits. retries is the value that was passed to [Plan], and
// mixed indicates whether the plans came from [Mixes].
func (out *LockVerdict) Details(retries int, mixed bool) (all []Detail) {
	add := func(label string, lines ...string) { all = append(all, detail(label, lines...)...) }
	add("warning", out.warnings()...)
	add("properties", i18n.JoinItems(out.properties()...))
	add("bounds", append([]string{out.describeBounds(retries)}, out.adviceOnClients()...)...)
	if out.failedUse != "" {
		add("use", useName(out.failedUse))
	} else if mixed {
		add("modes", DescribeModes(out.Plan.Recipe))
	}
	add("also-tried", out.triedUses()...)
	add("limits", out.useLimits()...)
	add("assumptions", out.particularAssumptions()...)
	if out.Mistake == nil {
		add("explored", out.explorationSummary()...)
		add("unfired", strings.Join(flagNames(out.Unfired, "--"), ", "))
		all = append(all, out.unreachedDetail()...)
	}
	untried := append(flagNames(out.untriedFaults(), "--"), out.untriedWorkloads("--")...)
	add("not-tried", strings.Join(untried, ", "))
	return all
}

// detail returns a slice with one Detail, or nil if lines is empty or starts with an empty line.
func detail(label string, lines ...string) []Detail {
	if len(lines) == 0 || lines[0] == "" {
		return nil
	}
	return []Detail{{Label: msg.T("label." + label), Lines: lines}}
}

func (out *LockVerdict) unreachedDetail() []Detail {
	if len(out.Unreached) == 0 {
		return nil
	}
	lines := strings.ReplaceAll(strings.Trim(fmt.Sprint(out.Unreached), "[]"), " ", ", ")
	return detail("unreached", msg.N("unreached", len(out.Unreached), "file", out.Plan.Recipe.Sources[0].File, "lines", lines))
}

func (out *LockVerdict) properties() []string {
	all := []string{msg.T("property.exclusion"), msg.T("property.progress"), msg.T("property.errors")}
	if InOrder(out.Plan) {
		all = append(all, msg.T("property.fifo"))
	}
	if out.ChecksWrites() {
		all = append(all, msg.T("property.account"))
	}
	if len(out.Plan.Invariants) > 0 {
		all = append(all, msg.T("property.invariants"))
	}
	if out.Requests > 0 {
		all = append(all, msg.N("property.requests", out.Requests))
	}
	return all
}

func (out *LockVerdict) explorationSummary() (lines []string) {
	switch {
	case out.Complete:
		lines = append(lines, msg.T("explored.complete", "size", out.Size))
	case !out.randomOnly:
		lines = append(lines, msg.T("explored.partial", "size", out.Size))
	}
	if !out.Holds() && out.Certain > 1 && out.Certain < len(out.Plan.Processes) {
		lines = append(lines, msg.T("explored.certain", "n", out.Certain))
	}
	if out.Runs > 0 {
		lines = append(lines, msg.N("explored.runs", out.Runs, "runs", story.Thousands(out.Runs)))
	}
	return lines
}

func (out *LockVerdict) untriedFaults() (faults []Fault) {
	for i, n := range out.faultBudget() {
		f := Fault(i)
		losesMessage := f == LostRequest || f == LostReply
		implied := losesMessage && out.Budget[LostConnection] > 0 // a connection that breaks at any time covers both
		if n == 0 && canOccur(f, out.Plan) && !implied {
			faults = append(faults, f)
		}
	}
	return faults
}

// untriedWorkloads returns the flags that would make the clients do something else that can expose a bug.
func (out *LockVerdict) untriedWorkloads(prefix string) (flags []string) {
	p := out.Plan
	hasTimeout := func(t scenarios.JobTask) bool { return t.Does == "acquire" && t.For > 0 }
	if !slices.ContainsFunc(p.Processes, func(name string) bool { return anyTask(p.Job(name), hasTimeout) }) {
		flags = append(flags, prefix+"give-up")
	}
	if !out.ChecksWrites() && !out.isAlwaysShared() { // the holders of a semaphore would overwrite each other
		flags = append(flags, prefix+"writes")
	}
	return flags
}

// ChecksWrites reports whether the holders updated the account. out.Plan does not tell if all its clients are readers.
func (out *LockVerdict) ChecksWrites() bool { return out.Plan.UsesAccount() || out.idleReaders }

func flagNames(faults []Fault, prefix string) (names []string) {
	for _, f := range faults {
		names = append(names, prefix+f.String())
	}
	return names
}
