package fact

import "lockstep/trace"

// This file classifies the replies of the protected resource. An access takes effect when the resource sends its reply,
// whether or not the reply arrives.

// IsRejectedAccess reports whether the resource rejects a read or a write in e. Reads carry the fencing token too, so a
// holder whose token is too low is usually rejected before it writes.
func IsRejectedAccess(e *trace.Event) bool {
	return isSent(e, trace.Accessed) && e.Msg.Err != ""
}

// IsRejectedWrite reports whether the resource rejects a write in e. Text that says "write" needs this evidence, and
// not that of [IsRejectedAccess].
func IsRejectedWrite(e *trace.Event) bool {
	return IsRejectedAccess(e) && e.Msg.Op == trace.Set
}

// IsAcceptedWrite reports whether the resource applies a write in e.
func IsAcceptedWrite(e *trace.Event) bool {
	return isSent(e, trace.Accessed) && e.Msg.Op == trace.Set && !IsRejectedAccess(e)
}
