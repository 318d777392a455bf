package fakezk

import "sync"

// A slot is reusable storage for a request and its body.
type slot[T any] struct {
	serverRequest
	body T
}

// take returns the slot, or a new one if it is in use.
func (s *slot[T]) take() *slot[T] {
	if s.req != nil {
		return new(slot[T])
	}
	return s
}

// childrenPool holds recycled slices of child names. Without it, every listing of a long lock queue would allocate a
// large slice.
var childrenPool sync.Pool

// Recycle makes a slice returned by Children or ChildrenW available for reuse. The caller must not use it afterwards.
func (s *Session) Recycle(children []string) {
	if children != nil {
		childrenPool.Put(&children)
	}
}
