// Package faultkind classifies the kinds of faults.
package faultkind

import "lockstep/trace/fault"

// IsDrop reports whether a fault loses a client's next request, or the reply to it.
func IsDrop(k fault.Kind) bool { return k == fault.DropRequest || k == fault.DropReply }
