package fact

import (
	"testing"

	"lockstep/trace"
)

func TestLockPhrase(t *testing.T) {
	one, two := map[string]int{"/a": 1}, map[string]int{"/a": 1, "/b": 1}
	for _, test := range []struct {
		locks           map[string]int
		lock, key, name string
	}{
		{one, "/a", "lock", ""},
		{two, "/locks/a", "lock.named", "a"},
		{two, "lock:a", "lock.named", "a"},
		{two, "", "lock", ""},
		{two, "lock:", "lock", ""},
	} {
		tr := trace.New(true)
		tr.Permits = test.locks
		if key, name := LockPhrase(tr, test.lock); key != test.key || name != test.name {
			t.Errorf("%+v: got %q, %q", test, key, name)
		}
	}
}
