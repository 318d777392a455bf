package tier

import (
	"slices"
	"testing"
)

// The windows in which every screen must be right. The larger ones add gaps, code and charts to what the small one shows.
var (
	SmallWindow  = [2]int{80, 24}
	MediumWindow = [2]int{120, 36}
	LargeWindow  = [2]int{140, 40}
)

// Windows returns the small window, and each larger one for only one of a test's variants, such as its languages, because large
// screens are slow to draw. Each key, such as a lesson's name, has its own choice.
func Windows[T comparable](t testing.TB, variant T, variants []T, key string) [][2]int {
	windows := [][2]int{SmallWindow}
	if slices.Contains(Sample(t, 1, variants, key+" medium"), variant) {
		windows = append(windows, MediumWindow)
	}
	if slices.Contains(Sample(t, 1, variants, key), variant) {
		windows = append(windows, LargeWindow)
	}
	return windows
}
