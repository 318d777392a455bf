package label

import (
	"slices"
	"testing"
)

func TestPlainNamesKeepTheReleasedText(t *testing.T) {
	if got, want := JoinResources([]string{"left", "right fork"}), "left, right fork"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func FuzzSplit(f *testing.F) {
	f.Add("left", "right")
	f.Add("a, b", "")
	f.Add(`"quoted"`, "'c'\n")
	f.Fuzz(func(t *testing.T, first, second string) {
		SplitResources(first) // any text is valid
		names := []string{first, second}
		if got := SplitResources(JoinResources(names)); !slices.Equal(got, names) {
			t.Errorf("%q became %q", names, got)
		}
	})
}
