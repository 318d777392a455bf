package main

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// The default numbers of clients. A table shows where the costs cross, and a chart needs enough points for a curve.
var (
	tableSizes = []int{2, 3, 4, 10, 100}
	chartSizes = []int{2, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100}
)

func defaultSizes(format string) []int {
	if format == "svg" {
		return chartSizes
	}
	return tableSizes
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
