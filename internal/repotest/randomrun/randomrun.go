// Package randomrun makes seeded random runs for tests: scenarios as a user would write them, and the moves that the
// front ends offer.
package randomrun

import "math/rand/v2"

// Pick returns a random element.
func Pick[T any](rng *rand.Rand, from []T) T { return from[rng.IntN(len(from))] }
