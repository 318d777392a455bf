package scenarios

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"lockstep/sim"
)

// Two worlds with one fingerprint behave alike. Two steps are taken in one order and in the other; where that gives the same
// fingerprint, it stays the same for as long as both go on.
func TestOneFingerprintOneFuture(t *testing.T) {
	same := 0
	for name, plan := range variants(t) {
		t.Run(name, func(t *testing.T) {
			length := takeSteps(t, start(t, plan), toTheEnd)
			rapid.Check(t, func(r *rapid.T) {
				play, err := NewPlay(plan, 1)
				if err != nil {
					r.Fatal(err)
				}
				defer play.Close()
				takeSteps(t, play, rapid.IntRange(0, length-1).Draw(r, "step"))
				w := play.world.world
				choices := w.Choices()
				if len(choices) < 2 {
					return
				}
				a, b := rapid.SampledFrom(choices).Draw(r, "one"), rapid.SampledFrom(choices).Draw(r, "other")
				one, other := inOrder(w, a, b), inOrder(w, b, a)
				if one == nil || other == nil || a.Node == b.Node {
					return
				}
				defer one.Close()
				defer other.Close()
				for n := 0; one.Fingerprint() == other.Fingerprint(); n++ {
					if n == 0 {
						same++
					}
					if n == 300 || !one.Step() {
						return
					}
					if other.Step(); one.Fingerprint() != other.Fingerprint() {
						r.Fatalf("alike for %d steps, and then not; after\n%+v\n%+v", n, a, b)
					}
				}
			})
		})
	}
	if same == 0 {
		t.Error("no two steps commute")
	}
}

// inOrder is what a world becomes if it takes two steps; nil if the first leaves no room for the second.
func inOrder(w *sim.World, choices ...sim.Choice) *sim.World {
	c := w.Clone()
	for _, choice := range choices {
		if !slices.Contains(c.Choices(), choice) {
			c.Close()
			return nil
		}
		c.Take(choice)
	}
	return c
}
