package stored

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/record/usermove"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// A driven run keeps its moves, events and steps, whether it is stored as a link or as a trace file.
func TestReleasedDrivenRuns(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	list := func(dir string) []string {
		return append(drawDrivenLinks(t, recordedInputs(t, "driven.tsv")), storedTraces(t, dir, (*scenarios.Recording).Driven)...)
	}
	checkTables(t, "driven.tsv", list, func(t *testing.T, dir, input string) string {
		if filepath.Ext(input) == ".trace" {
			return describeDriven(openStored(t, dir, input))
		}
		r, step := openLink(t, input)
		return fmt.Sprintf("step=%d %s", step, describeDriven(r))
	})
}

func describeDriven(r *scenarios.Recording) string {
	var moves []string
	for _, m := range r.Moves {
		moves = append(moves, fmt.Sprintf("%d %s", m.At, m))
	}
	return fmt.Sprintf("driven=%v moves=%q %s", r.Driven(), moves, describeEnd(r))
}

// describeEnd identifies a run, and shows whether all of its script or moves took effect.
func describeEnd(r *scenarios.Recording) string {
	return fmt.Sprintf("%s skipped=%d stopped=%v", describeRun(r), len(r.LeftOut), r.Stopped != nil)
}

// The directory "saved" of a release holds the driven runs that its player saved as scenarios, and scenarios that use its
// new steps.
func TestReleasedSavedScenarios(t *testing.T) {
	t.Parallel()
	list := func(dir string) []string { return must(fs.Glob(os.DirFS(dir), "saved/*.yaml"))(t) }
	checkTables(t, "saved.tsv", list, func(t *testing.T, dir, name string) string {
		r := openStored(t, dir, name)
		var passed []bool
		for _, e := range r.Result.Expectations {
			passed = append(passed, e.OK)
		}
		return fmt.Sprintf("%s expectations=%v", describeEnd(r), passed)
	})
}

// A trace of a run that real servers followed, or repeated on their own clock, keeps its verdict.
func TestReleasedVerdicts(t *testing.T) {
	t.Parallel()
	list := func(dir string) []string {
		return storedTraces(t, dir, func(r *scenarios.Recording) bool { return r.Result.Verdict != nil })
	}
	checkTables(t, "verdicts.tsv", list, func(t *testing.T, dir, name string) string {
		v := openStored(t, dir, name).Result.Verdict
		if v == nil {
			return "no verdict"
		}
		var outcomes []string
		for _, o := range v.Observations {
			outcomes = append(outcomes, fmt.Sprint(o.Kind, o.Clients))
		}
		text := fmt.Sprintf("server=%q agrees=%v replies=%d events=%d outcomes=%q", v.Server, v.Agrees(), v.Replies, v.Events, outcomes)
		if v.IsTimed() {
			text += fmt.Sprintf(" simulated=%s real=%s differences=%v", describeStanding(v.Timed.Simulated), describeStanding(v.Timed.Real), v.Timed.Differences)
		}
		return text
	})
}

func describeStanding(s realverdict.EndState) string {
	return fmt.Sprintf("{acquired=%v max_holders=%d violated=%v holding=%v waiting=%v failed=%v expired=%v lost=%d}",
		s.Acquired, s.MaxHolders, s.Violated, s.Holding, s.Waiting, s.Failed, s.Expired, s.Lost)
}

// storedTraces returns the names of the traces in a release's archive whose runs satisfy keep.
func storedTraces(t *testing.T, dir string, keep func(*scenarios.Recording) bool) []string {
	names := must(fs.Glob(openArchive(t, filepath.Base(dir)+"/traces"), "*.trace"))(t)
	return slices.DeleteFunc(names, func(name string) bool { return !keep(openStored(t, dir, name)) })
}

// drawDrivenLinks returns a link to a driven run of each lesson that no recorded link opens.
func drawDrivenLinks(t *testing.T, recorded []string) (links []string) {
	uses := map[string]int{}
	for i, name := range scenarios.Names() {
		latest := editionLink(name, scenarios.LatestEdition(name))
		opensLesson := func(link string) bool { return strings.HasPrefix(link, latest+",") }
		if slices.ContainsFunc(recorded, opensLesson) {
			continue
		}
		rng := rand.New(rand.NewPCG(3, uint64(i)))
		r, _ := openLink(t, latest)
		steps := r.Steps()
		at := steps[rng.IntN(len(steps))].End
		for range 4 {
			moves := drivingMoves(must(r.OptionsAt(t.Context(), at))(t))
			if len(moves) == 0 {
				break
			}
			r = must(r.Branch(t.Context(), leastUsedMove(t, rng, moves, uses), nil))(t)
			at = r.Trace.Len()
		}
		if r.Driven() {
			links = append(links, must(r.Link(rng.IntN(len(r.Steps()))))(t))
		}
	}
	return links
}

// leastUsedMove draws a move of the least used kind, so that few links cover every kind. It counts that use.
func leastUsedMove(t *testing.T, rng *rand.Rand, moves []scenarios.Move, uses map[string]int) scenarios.Move {
	rng.Shuffle(len(moves), func(i, j int) { moves[i], moves[j] = moves[j], moves[i] })
	m := slices.MinFunc(moves, func(a, b scenarios.Move) int { return uses[kindOf(t, a)] - uses[kindOf(t, b)] })
	uses[kindOf(t, m)]++
	return m
}

// drivingMoves returns the faults and acts among the options, as moves that end the script.
func drivingMoves(options *scenarios.MoveOptions) (moves []scenarios.Move) {
	for _, o := range options.Faults() {
		moves = append(moves, scenarios.FaultAt(o.Move.At, scenarios.DrivingFaultMove, o.Move.Fault))
	}
	for _, o := range options.Acts {
		moves = append(moves, o.Move)
	}
	return moves
}

// kindOf identifies the kind of a fault or an act.
func kindOf(t *testing.T, m scenarios.Move) string {
	if m.IsFault() {
		return fmt.Sprint("fault ", m.Fault.Kind)
	}
	return fmt.Sprint("act ", must(usermove.Parse(m.Act))(t).Kind)
}
