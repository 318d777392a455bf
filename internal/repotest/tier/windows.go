package tier

import (
	"slices"
	"testing"
)

// The windows in which every screen must be right. The large one adds panes, diagrams and charts to what the small one shows.
var (
	SmallWindow = [2]int{80, 24}
	LargeWindow = [2]int{140, 40}
)

// Windows returns the small and the large window for one of a test's variants, such as its languages, and only the small one for
// the others, because large screens are slow to draw. Each key, such as a lesson's name, has its own choice.
func Windows[T comparable](t testing.TB, variant T, variants []T, key string) [][2]int {
	if slices.Contains(Sample(t, 1, variants, key), variant) {
		return [][2]int{SmallWindow, LargeWindow}
	}
	return [][2]int{SmallWindow}
}
