package tier

import (
	"cmp"
	"hash/fnv"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"
)

// This file chooses the cases that a long test loop tries. The choice is the same in every run, unless the variable
// LOCKSTEP_SAMPLE gives another seed, or is "all".

// Sample returns n of the cases in their original order, or all if there are no more than that. Different keys give
// independent choices.
func Sample[T any](t testing.TB, n int, cases []T, key string) []T {
	t.Helper()
	setting := cmp.Or(os.Getenv("LOCKSTEP_SAMPLE"), "1")
	if setting == "all" {
		return cases
	}
	seed, err := strconv.ParseUint(setting, 10, 64)
	if err != nil {
		t.Fatalf(`LOCKSTEP_SAMPLE is %q, want a seed or "all"`, setting)
	}
	hash := fnv.New64a()
	hash.Write([]byte(key))
	order := rand.New(rand.NewPCG(seed, hash.Sum64())).Perm(len(cases))

	var chosen []T
	for _, i := range slices.Sorted(slices.Values(order[:min(n, len(order))])) {
		chosen = append(chosen, cases[i])
	}
	return chosen
}

// FirstAndSample returns the first case, which should be the hardest, and a sample of n of the others.
func FirstAndSample[T any](t testing.TB, n int, cases []T, key string) []T {
	t.Helper()
	return slices.Concat(cases[:1], Sample(t, n, cases[1:], key))
}

// SampleSizes returns 80×24, at which the course is always tested, then the hardest terminal size, and a sample of n others.
func SampleSizes(t testing.TB, hardest [2]int, n int, others [][2]int, key string) [][2]int {
	t.Helper()
	return append([][2]int{{80, 24}, hardest}, Sample(t, n, others, key)...)
}

// Range returns the integers from first to last.
func Range(first, last int) []int {
	var numbers []int
	for n := first; n <= last; n++ {
		numbers = append(numbers, n)
	}
	return numbers
}
