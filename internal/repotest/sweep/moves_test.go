package sweep

import (
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"

	checker "lockstep/internal/check"
	"lockstep/internal/course/board"
	"lockstep/internal/course/catalog"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/repotest/randomrun"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
)

var (
	moveSamples  = flag.Int("sweep.moves", 1, "number of random first moves for each lesson, unless -sweep.all is set")
	chainSamples = flag.Int("sweep.chains", 1, "number of random chains of moves for each lesson and number of servers")
)

// maxChain is the largest number of moves in a chain.
const maxChain = 6

// A moveReport adds up the checks of many driven runs.
type moveReport struct {
	sync.Mutex
	counts   map[string]int      // runs, by the first word of their last move
	problems map[string][]string // by class
}

// TestMoves drives the lessons. Each run must continue its parent, become idle, and survive being saved; see [drivenRun.check].
func TestMoves(t *testing.T) {
	tier.Slow(t)
	r := &moveReport{counts: map[string]int{}, problems: map[string][]string{}}
	t.Cleanup(func() { r.print(t) }) // runs after the parallel subtests
	for _, lesson := range lessonsToTry(t, "queue", "table") {
		t.Run(lesson, func(t *testing.T) {
			t.Parallel()
			rng := randomFor(lesson)
			base := recordLesson(t, lesson)
			for _, m := range firstMoves(t, rng, base) {
				r.try(t, base, m)
			}
			for _, start := range randomrun.WithThreeServers(t, base) {
				for range *chainSamples {
					r.chain(t, rng, start)
				}
			}
		})
	}
}

// Each of these runs once failed a check. Only the full sweep is sure to make their moves.
func TestMovesThatFailed(t *testing.T) {
	tier.Slow(t)
	r := &moveReport{counts: map[string]int{}, problems: map[string][]string{}}
	defer r.print(t)
	for _, link := range []string{
		"lesson=former-session,move=72+do+delete+%2Flock%2Flock-c1-0000000000",
		"lesson=leader-failover,move=404+do+delete+%2Flock%2Flock-0000000000",
		"lesson=election,move=105+do+crash+c2,move=141+do+wait+2s,move=146+do+release+c3",
		"lesson=reentrant,edition=2,move=20+do+wait+2s,move=46+do+delay+c2+by+400ms,move=47+do+cut+c2,move=48+do+start+c3," +
			"move=85+do+pause+c3,move=112+do+go+on+c1",
		"lesson=election,edition=2,move=97+do+pause+c2,move=125+do+jump+clock+c3+by+10s,move=126+do+delete+%2Flock%2Flock-0000000003",
		"lesson=two-locks,edition=2,move=52+do+delete+%2Flock%2Fleft%2Flock-0000000000,move=70+do+cut+c2",
		"lesson=redlock-slow,edition=2,move=30+do+pause+r5",
		"lesson=redis-failover,edition=2,move=410+do+drop+reply+B",
		"lesson=minority,move=134+do+give+up+c2",
		"lesson=redlock,move=6+do+pause+r1",
		"lesson=redlock-slow,move=6+do+pause+r3",
		"lesson=semaphore,move=158+do+give+up+c4",
		"lesson=watchdog,move=81+do+release+c2,move=92+do+release+c1",
		"lesson=write,move=109+do+crash+c1",
		"lesson=redis-expire,move=320+do+delay+c2+by+1s",
		"lesson=table,move=26+do+pause+c2,move=27+do+delay+c3+by+1s,move=28+do+drop+request+c3,move=29+do+release+c1",
	} {
		opened, _, err := scenarios.OpenLink(t.Context(), link, nil)
		if err != nil {
			t.Fatal(err)
		}
		for rec, moves := opened.Parent, opened.Moves; rec != nil && len(moves) > 0; moves = moves[1:] {
			rec = r.try(t, rec, moves[0])
		}
	}
}

// The script of a counterexample chooses every event, and the plan of a challenge is made for the checker too.
func TestMovesInOtherRuns(t *testing.T) {
	tier.Slow(t)
	r := &moveReport{counts: map[string]int{}, problems: map[string][]string{}}
	defer r.print(t)
	rng := rand.New(rand.NewPCG(*seed, 0))
	runs := []*scenarios.Recording{counterexample(t, "persistent")}
	for _, name := range tier.Sample(t, 2, catalog.ChallengeNames(), "driven challenges") {
		challenge, err := catalog.FindChallenge(name)
		if err != nil {
			t.Fatal(err)
		}
		plan, err := board.ChallengePlan(challenge)
		if err != nil {
			t.Fatal(err)
		}
		runs = append(runs, record(t, plan))
	}
	for _, rec := range runs {
		shared, _, err := scenarios.OpenLink(t.Context(), linkOf(rec), nil)
		if err != nil {
			t.Fatal(err)
		}
		r.chain(t, rng, shared)

		// The link of the run itself holds a saved scenario without moves, and its trace file is read-only.
		rec, err = rec.Branch(t.Context(), randomrun.DrawNextMove(t, rng, rec), nil)
		if err == nil {
			err = errors.Join(rec.Stopped, drivenRun{Recording: rec, ctx: t.Context(), move: rec.Moves[0]}.checkScenario(), chooseFirstEntries(t, rec))
		}
		if err != nil {
			t.Error(err)
		}
	}
}

// counterexample returns the run in which the checker breaks a lock with one crash.
func counterexample(t *testing.T, lock string) *scenarios.Recording {
	s, err := scenarios.ForLock(lock)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Bind(map[string]string{"n": "2"})
	if err != nil {
		t.Fatal(err)
	}
	sizes, err := checker.PlansBySize(plan, checker.Workload{}, 0, false)
	if err != nil {
		t.Fatal(err)
	}
	out, err := checker.Run(t.Context(), sizes, checker.Options{Budget: checker.Budget{checker.Crash: 1}})
	if err != nil || out.Mistake == nil {
		t.Fatalf("%s has no counterexample: %v", lock, err)
	}
	return out.Mistake.Run
}

// firstMoves returns every move at every step of a run, or a sample.
func firstMoves(t *testing.T, rng *rand.Rand, base *scenarios.Recording) (moves []scenarios.Move) {
	if !*all {
		for range *moveSamples {
			moves = append(moves, randomrun.DrawMove(t, rng, base, randomrun.Pick(rng, base.Steps())))
		}
		return moves
	}
	for _, step := range base.Steps() {
		acts, faults := randomrun.MovesAt(t, base, step.End)
		moves = slices.Concat(moves, acts, faults)
	}
	return moves
}

// chain makes several random moves, and then lets the clients finish.
func (r *moveReport) chain(t *testing.T, rng *rand.Rand, rec *scenarios.Recording) {
	for range 2 + rng.IntN(maxChain-1) {
		if rec = r.try(t, rec, randomrun.DrawNextMove(t, rng, rec)); rec == nil {
			return
		}
	}
	if err := chooseFirstEntries(t, rec); err != nil && !isFaultyRecipesError(rec, err) {
		r.add("first entries", fmt.Sprintf("%s: %v", linkOf(rec), err))
	}
}

// isFaultyRecipesError reports whether a recipe that is marked faulty has stopped at one of its own lines, after the user has
// deleted a znode. Such a recipe need not handle that, and the position of its error is the right report.
func isFaultyRecipesError(rec *scenarios.Recording, err error) bool {
	deletes := func(m scenarios.Move) bool { return strings.HasPrefix(m.Act, "delete ") }
	recipe := rec.Plan.Recipe
	failure, isPositioned := errors.AsType[*mistake.Error](err)
	return recipe.Faulty && slices.ContainsFunc(rec.Moves, deletes) && isPositioned && failure.File == recipe.Sources[0].File
}

// chooseFirstEntries chooses the first entry of the menu of an idle run until that entry is "finish".
func chooseFirstEntries(t *testing.T, rec *scenarios.Recording) error {
	const maxEntries = 100 // more than any lesson has holds
	for range maxEntries {
		options, err := rec.OptionsAt(t.Context(), rec.Steps()[len(rec.Steps())-1].End)
		if err != nil || playback.FinishIndex(options.Acts) == 0 {
			return err
		}
		if rec, err = rec.Branch(t.Context(), options.Acts[0].Move, nil); err != nil {
			return err
		}
		if rec.Stopped != nil {
			return rec.Stopped
		}
	}
	return fmt.Errorf("the run continues after %d of them", maxEntries)
}

// try makes a move and checks the run. It returns nil if there is no run to continue.
func (r *moveReport) try(t *testing.T, parent *scenarios.Recording, m scenarios.Move) *scenarios.Recording {
	r.count(m)
	rec, err := parent.Branch(t.Context(), m, nil)
	if err == nil {
		err = rec.Stopped
	}
	if err != nil {
		r.add("run", fmt.Sprintf("%s with %q at event %d: %v", linkOf(parent), m, m.At, err))
		return nil
	}
	run := drivenRun{Recording: rec, ctx: t.Context(), parent: parent, move: rec.Moves[len(rec.Moves)-1]}
	for class, err := range run.check() {
		r.add(class, fmt.Sprintf("%s: %v", linkOf(rec), err))
	}
	return rec
}

func (r *moveReport) count(m scenarios.Move) {
	r.Lock()
	defer r.Unlock()
	word, _, _ := strings.Cut(m.String(), " ")
	r.counts[word]++
}

func (r *moveReport) add(class, problem string) {
	r.Lock()
	defer r.Unlock()
	r.problems[class] = append(r.problems[class], problem)
}

func (r *moveReport) print(t *testing.T) {
	total := 0
	for _, n := range r.counts {
		total += n
	}
	t.Logf("%d driven runs, by their last move: %v", total, r.counts)
	for _, class := range slices.Sorted(maps.Keys(r.problems)) {
		found := r.problems[class]
		t.Errorf("%d runs fail the check of their %s, such as:\n\t%s", len(found), class, strings.Join(found[:min(*maxExamples, len(found))], "\n\t"))
	}
}

// linkOf returns the link that reproduces a run, or the reason why it has none.
func linkOf(rec *scenarios.Recording) string {
	link, err := rec.Link(0)
	if err != nil {
		return err.Error()
	}
	return link
}
