package i18n

import (
	"sync"
	"testing"
)

// A translation is computed from the English messages, which are in the same cache.
func TestCacheComputesNestedValuesOnce(t *testing.T) {
	var c cache[string, string]
	calls := 0
	for range 2 {
		got := c.get("outer", func() string {
			calls++
			return c.get("inner", func() string { return "a" }) + "b"
		})
		if got != "ab" || calls != 1 {
			t.Errorf("got %q after %d calls, want \"ab\" after 1", got, calls)
		}
	}
}

func TestCacheGivesConcurrentCallersOneValue(t *testing.T) {
	var (
		c                  cache[string, int]
		got                [4]int
		computing, callers sync.WaitGroup
	)
	computing.Add(len(got))
	for i := range got {
		callers.Go(func() {
			got[i] = c.get("key", func() int {
				computing.Done()
				computing.Wait() // until every caller has missed the cache
				return i
			})
		})
	}
	callers.Wait()
	for _, v := range got {
		if v != got[0] {
			t.Fatalf("the callers got %v, want one value", got)
		}
	}
}
