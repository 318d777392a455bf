// Package holdback buffers a stream of text for a filter that needs whole units, such as lines or characters.
package holdback

import "sync"

// A Writer passes text on up to its last complete unit, and holds back the rest. It is safe for concurrent use.
type Writer struct {
	completeLen func(text string) int
	emit        func(text string) error

	mu      sync.Mutex
	pending string // the start of a unit
}

// NewWriter returns a Writer that passes non-empty text to emit. completeLen returns the length of a text without the
// incomplete unit at its end. Neither function is called concurrently.
func NewWriter(completeLen func(text string) int, emit func(text string) error) *Writer {
	return &Writer{completeLen: completeLen, emit: emit}
}

func (w *Writer) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.pending += string(p)
	if err := w.release(w.completeLen(w.pending)); err != nil {
		return 0, err
	}
	return len(p), nil
}

// Flush passes on the incomplete unit, if there is one.
func (w *Writer) Flush() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.release(len(w.pending))
}

// release emits the first n pending bytes.
func (w *Writer) release(n int) error {
	if n == 0 {
		return nil
	}
	text := w.pending[:n]
	w.pending = w.pending[n:]
	return w.emit(text)
}
