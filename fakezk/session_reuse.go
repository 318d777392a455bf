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

// takeReplyStorage returns the session's storage for a reply, or nil if an unanswered request has it.
func (s *Session) takeReplyStorage() *replyMsg {
	if s.replyInUse {
		return nil
	}
	s.replyInUse = true
	return &s.reply
}

// recycle frees the storage of a request and its reply. If the library has answered instead of the server, the request may
// still be in flight, and keeps its storage.
func (s *Session) recycle(r *serverRequest, m *replyMsg) {
	if m != &s.reply {
		return
	}
	if m.listing != nil {
		m.listing.Release() // the caller copies the children before any other code runs
	}
	s.replyInUse = false
	m.body, m.listing, r.req = nil, nil, nil
}
