package lockname

import (
	"slices"
	"testing"
)

func TestComparePaths(t *testing.T) {
	want := []string{"/", "/a", "/a/z", "/a/z/x", "/a/write-0000000001", "/a/read-0000000002", "/a/lock--2147483648", "/a-b"}
	got := slices.Sorted(slices.Values(want))
	if slices.SortFunc(got, ComparePaths); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
