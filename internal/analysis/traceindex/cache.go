package traceindex

import (
	"runtime"
	"sync"
	"weak"

	"lockstep/trace"
)

// A Cache holds one value for each trace. A value must not refer to its trace, which could then never be collected. The zero
// Cache is ready to use.
type Cache[V any] struct {
	entries sync.Map // from weak.Pointer[trace.Trace] to *entry[V]
}

type entry[V any] struct {
	mu    sync.Mutex
	value V
}

// Update lets a function bring the value of t up to date, and returns the result. The value starts as the zero V. Calls for one
// trace run one at a time.
func (c *Cache[V]) Update(t *trace.Trace, update func(*V)) V {
	key := weak.Make(t)
	stored, ok := c.entries.Load(key)
	if !ok {
		stored, _ = c.entries.LoadOrStore(key, &entry[V]{})
		runtime.AddCleanup(t, c.entries.Delete, any(key))
	}
	e := stored.(*entry[V])
	e.mu.Lock()
	defer e.mu.Unlock()
	update(&e.value)
	return e.value
}
