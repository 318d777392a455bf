package netfault

import (
	"bytes"
	"context"
	"io"
	"net"
	"sync"
	"time"

	"lockstep/trace/fault"
)

// These constants limit the data in flight, so that a partition eventually blocks the sender, as on a real network.
const (
	chunkSize = 16 << 10
	maxChunks = 64
)

// Relay carries byte streams over one link. It is safe for concurrent use.
type Relay struct {
	cond *sync.Cond
	link Link
}

// NewRelay returns a relay with a healthy link.
func NewRelay() *Relay { return &Relay{cond: sync.NewCond(new(sync.Mutex))} }

// Apply performs an operation on the link.
func (r *Relay) Apply(op fault.Capability, delay time.Duration) {
	r.cond.L.Lock()
	defer r.cond.L.Unlock()
	r.link.Apply(op, delay)
	r.cond.Broadcast()
}

// Link returns the current state of the link.
func (r *Relay) Link() Link {
	r.cond.L.Lock()
	defer r.cond.L.Unlock()
	return r.link
}

// chunk is part of a stream. The last chunk carries an error, which is io.EOF at a normal end.
type chunk struct {
	data []byte
	err  error
}

func (r *Relay) send(c chunk) (q Queue[chunk]) {
	q.Push(r.Link(), c)
	return q
}

func (r *Relay) receive(ctx context.Context, q Queue[chunk]) chunk {
	defer context.AfterFunc(ctx, func() { broadcast(r.cond) })()
	r.cond.L.Lock()
	defer r.cond.L.Unlock()
	for ctx.Err() == nil {
		if q.Ready(r.link) {
			return q.Pop()
		}
		Wait(r.cond, q.Due(r.link))
	}
	return chunk{err: ctx.Err()}
}

// AwaitDelivery blocks until a packet that is sent now would have arrived, or ctx ends.
func (r *Relay) AwaitDelivery(ctx context.Context) { r.receive(ctx, r.send(chunk{})) }

// Copy forwards one direction of a connection, including EOF. After an error the caller must cancel ctx and close both
// connections.
func (r *Relay) Copy(ctx context.Context, to *net.TCPConn, from io.Reader) error {
	sent := make(chan Queue[chunk], maxChunks)
	go func() {
		defer close(sent)
		buffer := make([]byte, chunkSize)
		for err := error(nil); err == nil; {
			var n int
			n, err = from.Read(buffer)
			select {
			case sent <- r.send(chunk{bytes.Clone(buffer[:n]), err}):
			case <-ctx.Done():
				return
			}
		}
	}()
	for q := range sent {
		c := r.receive(ctx, q)
		switch _, err := to.Write(c.data); {
		case err != nil:
			return err
		case c.err == io.EOF:
			return to.CloseWrite()
		case c.err != nil:
			return c.err
		}
	}
	return ctx.Err()
}
