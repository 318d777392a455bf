package termtext

import "sync"

// This file buffers a stream of text for a filter that needs whole units, such as lines or characters.

// A Holdback passes text on up to its last complete unit, and holds back the rest. It is safe for concurrent use.
type Holdback struct {
	completeLen func(text string) int
	emit        func(text string) error

	mu      sync.Mutex
	pending string // the start of a unit
}

// NewHoldback returns a Holdback that passes non-empty text to emit. completeLen returns the length of a text without the
// incomplete unit at its end. Neither function is called concurrently.
func NewHoldback(completeLen func(text string) int, emit func(text string) error) *Holdback {
	return &Holdback{completeLen: completeLen, emit: emit}
}

func (w *Holdback) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.pending += string(p)
	if err := w.release(w.completeLen(w.pending)); err != nil {
		return 0, err
	}
	return len(p), nil
}

// Flush passes on the incomplete unit, if there is one.
func (w *Holdback) Flush() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.release(len(w.pending))
}

// release emits the first n pending bytes.
func (w *Holdback) release(n int) error {
	if n == 0 {
		return nil
	}
	text := w.pending[:n]
	w.pending = w.pending[n:]
	return w.emit(text)
}
