package client

// GrowStack gives a new coroutine a stack that is large enough for the interpreter. The runtime would otherwise enlarge it
// several times, and adjust every frame that is on it by then. A check starts thousands of short-lived coroutines.
//
//go:noinline
func GrowStack() {
	if usesFrame {
		var frame [12 << 10]byte
		keep(frame[:])
	}
}

// usesFrame is never set. The compiler must reserve the frame of GrowStack, but clearing it would be a waste.
var usesFrame bool

//go:noinline
func keep([]byte) {}
