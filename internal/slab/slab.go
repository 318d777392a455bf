// Package slab allocates small values in batches.
package slab

// batchSize is the number of values allocated at once. One live value keeps its whole batch in memory.
const batchSize = 32

// Of allocates values of type T. The zero value is ready to use. It must not be copied after use, because the copy
// would return the same pointers again.
type Of[T any] struct{ free []T }

// New returns a pointer to a new zero value.
func (s *Of[T]) New() *T {
	if len(s.free) == 0 {
		s.free = make([]T, batchSize)
	}
	v := &s.free[0]
	s.free = s.free[1:]
	return v
}
