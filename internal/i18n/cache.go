package i18n

import "sync"

// Cached returns a function that caches the result of f separately for each display language.
func Cached[T any](f func() T) func() T {
	var values cache[string, T]
	return func() T { return values.get(Language(), f) }
}

// A cache holds one value for each key. It is safe for concurrent use, and its zero value is empty.
//
// It does not use a sync.Map, because that type has generic code inside, which the compiler would instantiate again in
// every package that uses a [Catalog].
type cache[K comparable, V any] struct {
	mu     sync.RWMutex
	values map[K]V
}

// get returns the value for key, and calls compute if there is none yet. Concurrent callers may each call compute, but
// all get the same value.
func (c *cache[K, V]) get(key K, compute func() V) V {
	c.mu.RLock()
	v, ok := c.values[key]
	c.mu.RUnlock()
	if ok {
		return v
	}

	v = compute() // without the lock, because compute may use the cache

	c.mu.Lock()
	defer c.mu.Unlock()
	if earlier, ok := c.values[key]; ok {
		return earlier
	}
	if c.values == nil {
		c.values = map[K]V{}
	}
	c.values[key] = v
	return v
}
