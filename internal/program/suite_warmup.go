package program

import (
	"context"
	"time"
)

// WarmUp uses the lock in real time, before any run in virtual time. A channel that the lock makes on its first use, and keeps for
// all clients, then belongs to no bubble. Otherwise its use in the next bubble would be fatal.
//
// The cases report whatever goes wrong here.
func (s *Suite) WarmUp(ctx context.Context) {
	options := s.options
	options.Virtual = nil
	inRealTime := NewSuite(options)
	ch := inRealTime.newChecker(2)
	p := ch.searchPace()
	start := time.Now()
	alone, err := ch.runWithParents(func(p pace, _ *strategy, _ bool) (*run, error) {
		return inRealTime.execute(ctx, ch, p, nil, plainStrategy(1))
	}, p)
	if err != nil || alone.hasFailed() {
		return
	}

	// A waiter has other code. It has run that when it falls asleep, so the test does not wait for a long pause to end.
	ctx, cancel := context.WithTimeout(ctx, time.Second+3*time.Since(start))
	defer cancel()
	contended := plainStrategy(1, 1)
	contended.slowHolder = true
	inRealTime.execute(ctx, ch, p, nil, contended)
}
