package main

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockstep/scenarios"
)

// The default numbers of clients. A table shows where the costs cross, and a chart needs enough points for a curve.
var (
	tableSizes = []int{2, 3, 4, 10, 100}
	chartSizes = []int{2, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100}
)

// defaultSizes returns the default sizes for the format, adapted to the values that each scenario allows for n.
func (c *comparer) defaultSizes() ([]int, error) {
	var params []scenarios.Param
	for _, s := range c.scenarios {
		if s.HasClientCount() {
			params = append(params, sizeParam(s))
		}
	}
	sizes := tableSizes
	if c.flags.format == "svg" {
		sizes = chartSizes
	}
	if sizes = adaptSizes(sizes, params); len(sizes) == 0 {
		return nil, errors.New("the scenarios allow no common value for their parameter n")
	}
	return sizes, nil
}

// adaptSizes replaces each size that a parameter refuses with the nearest one that all allow, if there is one.
func adaptSizes(sizes []int, params []scenarios.Param) (adapted []int) {
	candidates := slices.Clone(sizes)
	for _, p := range params {
		for _, limit := range append([]any{p.Min, p.Max}, p.OneOf...) {
			if n, ok := limit.(int); ok && n >= 1 {
				candidates = append(candidates, n)
			}
		}
	}
	candidates = slices.DeleteFunc(ascending(candidates), func(n int) bool {
		return slices.ContainsFunc(params, func(p scenarios.Param) bool { return !p.Accepts(n) })
	})
	if len(candidates) == 0 {
		return nil
	}
	for _, size := range sizes {
		adapted = append(adapted, nearest(candidates, size))
	}
	return ascending(adapted)
}

func nearest(sizes []int, target int) int {
	distance := func(n int) int { return max(n-target, target-n) }
	return slices.MinFunc(sizes, func(a, b int) int { return distance(a) - distance(b) })
}

// sizeParam returns the parameter n of a scenario, which must have one.
func sizeParam(s *scenarios.Scenario) scenarios.Param {
	return s.Params[slices.IndexFunc(s.Params, func(p scenarios.Param) bool { return p.Name == "n" })]
}

// maxPlayedSize limits the memory of the runs that --n opens. Unlike those in the chart, they keep their events.
const maxPlayedSize = 1000

// playedSize chooses the size at which to step through two scenarios: the one nearest to that for which the first was
// written. It returns false if none of the sizes can be played.
func playedSize(sizes []int, left, right *scenarios.Scenario) (int, bool) {
	if !left.HasClientCount() || !right.HasClientCount() {
		return 0, false
	}
	first, second := sizeParam(left), sizeParam(right)
	playable := slices.DeleteFunc(slices.Clone(sizes), func(n int) bool {
		return n > maxPlayedSize || !first.Accepts(n) || !second.Accepts(n)
	})
	if len(playable) == 0 {
		return 0, false
	}
	usual, _ := first.Default.(int)
	return nearest(playable, usual), true
}

// sizeBesideLock returns the default size of a scenario that is played beside a lock, which has no reason to differ from it. It
// returns false unless exactly one of the arguments names a lock.
func (c *comparer) sizeBesideLock(left, right string) (int, bool) {
	if c.isLock(left) {
		left, right = right, left
	}
	if c.isLock(left) || !c.isLock(right) || !c.scenarios[left].HasClientCount() {
		return 0, false
	}
	n, ok := sizeParam(c.scenarios[left]).Default.(int)
	return n, ok && sizeParam(c.scenarios[right]).Accepts(n)
}

// sizesInSet returns the numbers of clients in each --set n=…, which takes the same values as --n.
func sizesInSet(pairs []string) (sizes []int, err error) {
	for _, pair := range pairs {
		list, ok := strings.CutPrefix(pair, "n=")
		if !ok {
			continue
		}
		for item := range strings.SplitSeq(list, ",") {
			n, err := strconv.Atoi(item)
			if err != nil {
				return nil, fmt.Errorf("--set %s: expected comma-separated whole numbers, such as n=2,3,10", pair)
			}
			if n < 1 {
				return nil, fmt.Errorf("--set %s: the number of clients must be at least 1", pair)
			}
			sizes = append(sizes, n)
		}
	}
	return sizes, nil
}

// ascending returns the distinct sizes in increasing order.
func ascending(sizes []int) []int { return slices.Compact(slices.Sorted(slices.Values(sizes))) }
