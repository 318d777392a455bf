package stored

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// A run that was played out keeps its moves, events, steps and ending. It is stored as a link with the move "finish" or with
// another lock, as a trace file, or as a scenario.
func TestReleasedEndings(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	list := func(dir string) []string {
		traces := storedTraces(t, dir, (*scenarios.Recording).PlayedOut)
		saved := must(fs.Glob(os.DirFS(dir), "saved/*-finish.yaml"))(t)
		return slices.Concat(drawFinishedLinks(t, recordedInputs(t, "endings.tsv")), traces, saved)
	}
	checkTables(t, "endings.tsv", list, func(t *testing.T, dir, input string) string {
		if !scenarios.IsLink(input) {
			r := openStored(t, dir, input)
			return describeEnding(r) + " " + describeDriven(r)
		}
		r, step := openLink(t, input)
		return fmt.Sprintf("%s step=%d %s", describeEnding(r), step, describeDriven(r))
	})
}

// describeEnding gives the value of the JSON key "finish". A scenario file repeats the moves as steps and has no such key, so
// the results that decide an ending follow.
func describeEnding(r *scenarios.Recording) string {
	ending := "none"
	if f := r.Findings().Ending; f != nil {
		ending = fmt.Sprintf("%s served=%v failed=%v needs-no-move=%v", f.Kind, f.Served, f.Failed, f.NeedsNoMove)
	}
	return fmt.Sprintf("ending=%s overlaps=%d lost=%d waiting=%d", ending, len(r.Result.Violations), r.Result.Account.Lost, len(r.Result.Waiting))
}

// drawFinishedLinks returns links to played-out runs of each lesson that no recorded link opens: two what-ifs, the script with each
// of two other locks, and one what-if with another lock.
func drawFinishedLinks(t *testing.T, recorded []string) (links []string) {
	moveUses, lockUses := map[string]int{}, map[string]int{}
	for i, name := range scenarios.Names() {
		latest := editionLink(name, scenarios.LatestEdition(name))
		opensLesson := func(link string) bool { return strings.HasPrefix(link, latest+",") }
		base, _ := openLink(t, latest)
		if slices.ContainsFunc(recorded, opensLesson) || !base.Plan.UsesLock() {
			continue
		}
		rng := rand.New(rand.NewPCG(4, uint64(i)))
		whatIfs := slices.Concat(drawFinishedRun(t, rng, base, moveUses), drawFinishedRun(t, rng, base, moveUses))
		runs := slices.Clone(whatIfs)
		for j, other := range leastUsedLocks(base.Plan, 2, lockUses) {
			runs = append(runs, must(base.WithOtherLock(t.Context(), other, nil))(t))
			if j == 0 && len(whatIfs) > 0 {
				runs = append(runs, must(whatIfs[0].WithOtherLock(t.Context(), other, nil))(t))
			}
		}
		for _, r := range runs {
			links = append(links, must(r.Link(rng.IntN(len(r.Steps()))))(t))
		}
	}
	return links
}

// drawFinishedRun makes a move of the least used kind at a random step, and plays the run out. It returns no run if that step
// offers no move, or if the move stops the run.
func drawFinishedRun(t *testing.T, rng *rand.Rand, r *scenarios.Recording, uses map[string]int) []*scenarios.Recording {
	steps := r.Steps()
	moves := drivingMoves(must(r.OptionsAt(t.Context(), steps[rng.IntN(len(steps))].End))(t))
	if len(moves) == 0 {
		return nil
	}
	r = must(r.Branch(t.Context(), leastUsedMove(t, rng, moves, uses), nil))(t)
	if r.Stopped != nil {
		return nil
	}
	return []*scenarios.Recording{must(r.Branch(t.Context(), r.FinishMove(), nil))(t)}
}

// leastUsedLocks returns up to n of the locks that a menu offers for p, and counts their use.
func leastUsedLocks(p *scenarios.Plan, n int, uses map[string]int) (names []string) {
	choices := p.LockChoices()
	slices.SortStableFunc(choices, func(a, b *recipe.Recipe) int { return uses[a.Name] - uses[b.Name] })
	for _, r := range choices[:min(n, len(choices))] {
		uses[r.Name]++
		names = append(names, r.Name)
	}
	return names
}
