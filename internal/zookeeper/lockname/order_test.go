package lockname

import (
	"slices"
	"testing"
)

func TestComparePaths(t *testing.T) {
	want := []string{"/", "/a", "/a/z", "/a/z/x", "/a/write-0000000001", "/a/read-0000000002", "/a/lock--2147483648", "/a-b"}
	got := slices.Sorted(slices.Values(want))
	slices.SortFunc(got, ComparePaths)
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
