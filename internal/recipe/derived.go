package recipe

import (
	"sync"

	"go.starlark.net/syntax"

	"lockstep/trace"
)

// derived caches what is computed from a recipe's sources on first use. It is safe for concurrent use, and a recipe shares it
// with its forks and its instrumented copies, of which a check makes one for each search.
type derived struct {
	probesLocks cached[bool] // whether database.ProbesLocks is true of any source
	trees       cached[[]*syntax.File]
	listing     cached[[]Line]
	inlined     cached[string]
	unobserved  cached[Unobserved]
	order       cached[listingOrder]
}

// cache returns an empty cache for the zero Recipe, which has no sources to compute anything from.
func (r *Recipe) cache() *derived {
	if r.derived == nil {
		return new(derived)
	}
	return r.derived
}

// listingOrder holds the results of [Recipe.UnorderedListings].
type listingOrder struct {
	unordered map[trace.SourcePos]bool
	hasOthers bool
}

// A cached value is computed once.
type cached[T any] struct {
	once  sync.Once
	value T
}

func (c *cached[T]) get(compute func() T) T {
	c.once.Do(func() { c.value = compute() })
	return c.value
}
