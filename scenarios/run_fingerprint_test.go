package scenarios

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"lockstep/internal/repotest/tier"
	"lockstep/sim"
)

// Worlds with equal fingerprints behave identically. The test takes two steps in both orders; if the fingerprints then
// match, they must keep matching as both worlds advance.
func TestEqualFingerprintsStayEqual(t *testing.T) {
	tier.Slow(t)
	same := 0
	for name, plan := range lessonPlans(t) {
		t.Run(name, func(t *testing.T) {
			length := takeSteps(t, startPlay(t, plan), allSteps)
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
				one, other := cloneAndTake(w, a, b), cloneAndTake(w, b, a)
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
					other.Step()
					if one.Fingerprint() != other.Fingerprint() {
						r.Fatalf("fingerprints diverge after %d steps, following\n%+v\n%+v", n, a, b)
					}
				}
			})
		})
	}
	if same == 0 {
		t.Error("no two steps commute")
	}
}

// cloneAndTake returns a clone of w that has taken the choices in order, or nil if one of them is no longer available.
func cloneAndTake(w *sim.World, choices ...sim.Choice) *sim.World {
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
