package story

import "testing"

func TestShortName(t *testing.T) {
	for path, want := range map[string]string{
		"/locks/":                 "/locks/",
		"/lock/lock-0000000000":   "lock-0",
		"_c_8d4a-lock-0000000042": "_c_8d4a-lock-42",
		"/app/6c6b0f0e8e0d4d5c9b1a2f3e4d5c6b7a__lock__0000000003":      "6c6b…__lock__3",
		"/app/_c_6c6b0f0e-8e0d-4d5c-9b1a-2f3e4d5c6b7a-lock-0000000003": "_c_6c6b…-lock-3",
		"/lock/lock-2147483647":  "lock-2147483647",
		"/lock/lock--2147483648": "lock--2147483648", // the counter has overflowed
		"/lock/lock-node":        "lock-node",
		"/lock/lock-":            "lock-",
		"/lock":                  "/lock",
		"node7":                  "node7",
	} {
		if got := ShortName(path); got != want {
			t.Errorf("short name of %s = %s, want %s", path, got, want)
		}
	}
}
