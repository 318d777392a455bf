package netfault

import (
	"sync"
	"time"
)

// Packet is a message in flight.
type Packet[T any] struct {
	Value T
	due   time.Time
}

// Queue holds the messages in flight in one direction of a connection. They arrive in order, even if the delay
// decreases.
type Queue[T any] []Packet[T]

// Push sends a message with the link's current delay.
func (q *Queue[T]) Push(l Link, v T) {
	due := time.Now().Add(l.Delay)
	if n := len(*q); n > 0 && due.Before((*q)[n-1].due) {
		due = (*q)[n-1].due
	}
	*q = append(*q, Packet[T]{v, due})
}

// Due returns when the next message arrives, or the zero time if there is none or the link is cut.
func (q Queue[T]) Due(l Link) time.Time {
	if len(q) == 0 || l.Cut {
		return time.Time{}
	}
	return q[0].due
}

// Ready reports whether the next message has arrived.
func (q Queue[T]) Ready(l Link) bool {
	due := q.Due(l)
	return !due.IsZero() && !due.After(time.Now())
}

// Pop removes and returns the next message, whether or not it has arrived. The queue must not be empty.
func (q *Queue[T]) Pop() T {
	v := (*q)[0].Value
	(*q)[0] = Packet[T]{}
	*q = (*q)[1:]
	return v
}

// Earliest returns the earlier of two deadlines. The zero time means no deadline.
func Earliest(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}

// Wait is like cond.Wait, but also returns at the deadline. The zero time means no deadline.
func Wait(cond *sync.Cond, deadline time.Time) {
	if !deadline.IsZero() {
		defer time.AfterFunc(time.Until(deadline), func() { broadcast(cond) }).Stop()
	}
	cond.Wait()
}

// broadcast calls cond.Broadcast while holding cond.L, so that a goroutine that is about to wait cannot miss the
// signal.
func broadcast(cond *sync.Cond) {
	cond.L.Lock()
	defer cond.L.Unlock()
	cond.Broadcast()
}
