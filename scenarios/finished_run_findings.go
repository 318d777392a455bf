package scenarios

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/recipe"
	"lockstep/internal/record/label"
	"lockstep/internal/text/mistake"
	"lockstep/trace"
)

// Findings returns the judgment of the run, which the caller must not modify. It is intended for Lockstep's own use.
func (r *FinishedRun) Findings() *findings.Report {
	if r.judged.report == nil || r.judged.events != r.Trace.Len() {
		r.judged = judgment{r.Trace.Len(), findings.Of(r.runToJudge())}
	}
	return r.judged.report
}

// A judgment is the report on a number of events.
type judgment struct {
	events int
	report *findings.Report
}

func (r *FinishedRun) runToJudge() findings.Run {
	run := r.Plan.withActs(r.Moves).runToJudge(r.Trace, r.supplement())
	run.Progress = r.keepsDeadline()
	run.PlayOut = r.playOut()
	return run
}

// keepsDeadline reports whether the promise of progress applies. It is about the end of the script, which any move changes
// except one that only lets the clients finish their jobs.
func (r *FinishedRun) keepsDeadline() bool {
	changesEnd := func(m Move) bool { return m != CompleteAt(0) }
	hasOtherEnd := slices.ContainsFunc(r.Moves, changesEnd) || r.Result.Verdict.EndsAtDifference() || r.isTimed()
	return r.Plan.Promises.Progress && !hasOtherEnd
}

// supplement completes what the runner has noted about the end of the run.
func (r *FinishedRun) supplement() findings.Supplement {
	supplement := r.Result.supplement
	if recipeError, ok := errors.AsType[*mistake.Error](r.Stopped); ok && r.Plan.isRecipeFile(recipeError.File) {
		supplement.RecipeError = recipeError.Message()
	}
	for _, a := range r.Trace.Asides { // a trace file has none, and stores these errors in its supplement
		if a.IsTaskFailure() {
			supplement.TaskErrors = append(supplement.TaskErrors, findings.TaskError{Event: a.Before - 1, Client: trace.Node(a.Node), Text: a.Text})
		}
	}
	isOpenEnded := r.Captured() || r.IsShell() || r.Driven() || r.Result.isLive || r.isTimed()
	wasStopped := r.Stopped != nil || r.Result.Verdict.EndsAtDifference() || hasStop(r.Plan.Script)
	supplement.IsFinal = !isOpenEnded && !wasStopped
	if r.PlayedOut() { // the script no longer counts
		supplement.IsFinal = r.Stopped == nil && !r.Result.Verdict.EndsAtDifference()
	}
	return supplement
}

func hasStop(script []ScriptStep) bool {
	return slices.ContainsFunc(script, func(s ScriptStep) bool { return s.Kind == Finish || hasStop(s.Do) })
}

func (p *Plan) isRecipeFile(file string) bool {
	return slices.ContainsFunc(p.Recipe.Sources, func(s recipe.Source) bool { return s.File == file })
}

// runToJudge returns a trace of the plan with what the judge needs to know beside it.
func (p *Plan) runToJudge(t *trace.Trace, supplement findings.Supplement) findings.Run {
	run := findings.Run{Trace: t, Promises: p.Promises.Promises, Supplement: supplement}
	run.FIFO = run.FIFO || p.Recipe.InOrder
	run.Cleanup = run.Cleanup || p.hasParts()
	run.ReadsClock = readsClock(p.Recipe)
	run.Timeouts = p.acquireTasks()
	run.UsesTTL = p.Recipe.MayUseTTL()
	_, run.HasBackgroundTasks = p.Recipe.Uses("background")
	for _, name := range p.Processes {
		if isOperatorJob(p.Job(name)) {
			run.Operators = append(run.Operators, name)
		}
	}
	return run
}

// NeedsEvents reports whether every run of the plan must keep its events to be judged in full.
func (p *Plan) NeedsEvents() bool {
	run := p.runToJudge(nil, findings.Supplement{})
	return run.AlwaysNeedsEvents()
}

// serverClock matches the SQL and Lua with which a recipe reads a server's clock.
var serverClock = regexp.MustCompile(`(?i)\bnow\(\)|_timestamp\b|['"]time['"]`)

func readsClock(r *recipe.Recipe) bool {
	asksServer := func(s recipe.Source) bool { return serverClock.MatchString(s.Text) }
	return r.MayReadTimestamps() || slices.ContainsFunc(r.Sources, asksServer)
}

// isOperatorJob reports whether a job deletes or replaces znodes, and runs none of the recipe's code.
func isOperatorJob(job []JobTask) bool {
	deletes := func(t *JobTask) bool { return t.Does == doDelete || t.Does == doReplace }
	usesRecipe := func(t *JobTask) bool { return t.Does == doAcquire || t.Does == doRun }
	return containsTask(job, deletes) && !containsTask(job, usesRecipe)
}

// supplement returns what only the runner knows about the run so far.
func (r *scriptRunner) supplement() findings.Supplement {
	return findings.Supplement{FalseInvariants: r.falseInvariants(), Pending: r.pending(), Stalls: r.finishing.stalls}
}

// falseInvariants returns the text of each invariant that has become false, with the number of events at that point.
func (r *scriptRunner) falseInvariants() (all map[string]int) {
	for _, m := range r.invariants {
		if m.falseAfter == 0 {
			continue
		}
		if all == nil {
			all = map[string]int{}
		}
		all[strings.TrimSpace(m.Text)] = m.falseAfter
	}
	return all
}

// maxInspectedClients limits the cost of [scriptRunner.pending], which searches the simulator's agenda for each client. It does
// not apply to a run that is played out, whose ending depends on the waiters' timers.
const maxInspectedClients = 200

// pending returns the clients that a timer or an order can wake.
func (r *scriptRunner) pending() findings.Pending {
	t := r.backend.Trace()
	isTooCostly := len(r.plan.Processes) > maxInspectedClients && !r.finishing.isActive
	if r.simulation == nil || isTooCostly {
		return findings.Pending{}
	}
	world, pending := r.simulation.world, findings.Pending{IsKnown: true}
	for i, info := range t.Nodes {
		n := trace.Node(i)
		if phase := t.Head().Procs[n].Phase; info.Role != trace.Process || phase == trace.NotStarted || phase == trace.Done {
			continue
		}
		if len(world.Timers(n, label.WakeTimer)) > 0 {
			pending.Timers = append(pending.Timers, n)
		}
		if world.AwaitsOrder(n, GoOn) {
			pending.Orders = append(pending.Orders, n)
		}
	}
	return pending
}

// releasedSupplement returns the supplement of a trace file that stores none. Its failed expectations tell which invariants
// became false, and when.
func releasedSupplement(expectations []savedExpectation) (supplement findings.Supplement) {
	for _, e := range expectations {
		text, isInvariant := strings.CutPrefix(e.Text, invariantPrefix)
		got, _ := e.Got.(string)
		var at string
		var events int
		if _, err := fmt.Sscanf(got, falseInvariantFormat, &at, &events); !isInvariant || err != nil {
			continue
		}
		if supplement.FalseInvariants == nil {
			supplement.FalseInvariants = map[string]int{}
		}
		supplement.FalseInvariants[strings.TrimSpace(text)] = events
	}
	return supplement
}
