package check

import "testing"

func TestNameSetMatchesWholeNames(t *testing.T) {
	set := nameSet("").with("/lock/lock-10").with("/lock/lock-2")
	for name, want := range map[string]bool{
		"/lock/lock-10": true,
		"/lock/lock-2":  true,
		"/lock/lock-1":  false,
		"/lock-2":       false,
		"/other":        false,
		"":              false,
	} {
		if got := set.has(name); got != want {
			t.Errorf("has(%q) = %v, want %v", name, got, want)
		}
	}
	if nameSet("").has("") {
		t.Error("the empty set has the empty name")
	}
}
