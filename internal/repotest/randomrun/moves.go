package randomrun

import (
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"lockstep/internal/presentation/playback"
	"lockstep/scenarios"
)

// MovesAt returns each move that drives the run and is offered after the given number of events. Every node is followed,
// because the user can select any.
func MovesAt(t testing.TB, rec *scenarios.Recording, at int) (acts, faults []scenarios.Move) {
	t.Helper()
	var nodes []string
	for _, n := range rec.Trace.Nodes {
		nodes = append(nodes, n.Name)
	}
	options, err := rec.OptionsAt(t.Context(), at, nodes...)
	if err != nil {
		link, linkErr := rec.Link(0)
		t.Fatalf("%s at event %d: %v", link, at, errors.Join(err, linkErr))
	}
	offered := options.Acts
	for _, g := range options.Groups {
		offered = append(offered, g.Acts...)
	}
	for _, o := range offered {
		if !slices.Contains(acts, o.Move) {
			acts = append(acts, o.Move)
		}
	}
	for _, o := range options.Faults() {
		faults = append(faults, playback.Fault(rec, options.At, o.Move.Fault))
	}
	return acts, faults
}

// DrawMove returns one of the moves after a step. Half of the draws are acts, although there are far more faults.
func DrawMove(t testing.TB, rng *rand.Rand, rec *scenarios.Recording, step scenarios.Step) scenarios.Move {
	t.Helper()
	acts, faults := MovesAt(t, rec, step.End)
	if len(faults) == 0 || rng.IntN(2) == 0 {
		return Pick(rng, acts)
	}
	return Pick(rng, faults)
}

// WithThreeServers returns a lesson's run and, if it has the parameter, its run on three servers.
func WithThreeServers(t testing.TB, base *scenarios.Recording) []*scenarios.Recording {
	if servers, ok := base.Plan.Params["servers"]; !ok || servers == 3 {
		return []*scenarios.Recording{base}
	}
	plan, err := base.Plan.Scenario.Bind(map[string]string{"servers": "3"})
	if err != nil {
		t.Fatal(err)
	}
	three, err := scenarios.Record(t.Context(), plan, 0, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return []*scenarios.Recording{base, three}
}

// DrawNextMove returns a move that follows those of rec. It is made when the run is idle, or while the previous move takes effect.
func DrawNextMove(t testing.TB, rng *rand.Rand, rec *scenarios.Recording) scenarios.Move {
	steps := rec.Steps()
	if rec.Driven() {
		steps = steps[rec.StepOf(rec.Moves[len(rec.Moves)-1].At):]
		if rng.IntN(2) == 0 {
			steps = steps[len(steps)-1:]
		}
	}
	return DrawMove(t, rng, rec, Pick(rng, steps))
}
