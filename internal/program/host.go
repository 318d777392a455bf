package program

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"
)

// ticks measures time in answered pings. This clock slows down or stops when the program does, so a busy machine does
// not make a client look stuck.
type ticks int64

// tick is the pause between two pings, and so the shortest duration of one tick.
const tick = 50 * time.Millisecond

func toTicks(d time.Duration) ticks     { return ticks((d + tick - 1) / tick) }
func (t ticks) duration() time.Duration { return time.Duration(t) * tick }

// A host is a set of processes that run clients. Client i of a schedule runs in process i, modulo their number.
type host struct {
	processes []process
	local     *localHost // nil if the processes are children
	clock     atomic.Int64
	lastID    atomic.Int64
	cancel    context.CancelFunc
	retired   atomic.Bool // it must not start another run

	mu    sync.Mutex
	ports []*port // bound until the processes exit, because an abandoned client may reconnect
}

// startHost starts n processes and waits until each has answered a ping.
func (ch *checker) startHost(ctx context.Context, n int) (*host, error) {
	ctx, cancel := context.WithCancel(ctx)
	h := &host{cancel: cancel}
	var children []*child
	pongs := make([]chan struct{}, n)
	for i := range n {
		p, err := startChild(ch.guard, ch.Command, ch.fail)
		if err != nil {
			h.stop()
			return nil, err
		}
		h.processes = append(h.processes, p)
		children = append(children, p)
		pongs[i] = make(chan struct{}, 1)
		p.subscribe(pingID, func(answer) {
			select {
			case pongs[i] <- struct{}{}:
			default:
			}
		}, nil)
	}
	limit := max(longWait*ch.Patience, 20*ch.startupTime)
	pingAll := func() bool {
		for i, p := range children {
			if !p.ping(ctx, pongs[i], limit) {
				return false
			}
		}
		return true
	}
	if !pingAll() {
		h.stop()
		return nil, context.Cause(ctx)
	}
	if i := slices.IndexFunc(h.processes, process.hasExited); i >= 0 {
		h.stop()
		const advice = "The program must start and answer calls through an adapter (see lockstep new --for)"
		return nil, fmt.Errorf("%w\n%s", h.processes[i].exitError(), advice)
	}
	go func() {
		for pingAll() {
			time.Sleep(tick)
			h.clock.Add(1)
		}
	}()
	return h, nil
}

// ping reports whether the process answers a ping, or exits, before ctx ends. It aborts the check if that takes longer
// than limit.
func (p *child) ping(ctx context.Context, pong <-chan struct{}, limit time.Duration) bool {
	go p.call(pingID, "ping") // blocks if the program has stopped reading

	for range toTicks(limit) { // short waits, so that time in which Lockstep is suspended does not count
		select {
		case <-pong:
			return true
		case <-p.exited:
			return ctx.Err() == nil
		case <-ctx.Done():
			return false
		case <-time.After(tick):
		}
	}
	p.abort("the program did not answer %q within %v; it must print %q and flush, even while a client is blocked "+
		"(see lockstep new --for, or raise --patience)", pingID+" ping", limit.Round(time.Second), marker+pingID+" ok")
	<-ctx.Done()
	return false
}

func (h *host) hasExited() bool { return slices.ContainsFunc(h.processes, process.hasExited) }

func (h *host) now() ticks {
	if h.isVirtual() {
		return ticks(time.Since(h.local.start) / tick)
	}
	return ticks(h.clock.Load())
}

func (h *host) newClientID() string { return strconv.FormatInt(h.lastID.Add(1), 10) }

// newPort returns the port of a new client.
func (h *host) newPort(client int) (*port, error) {
	if h.local != nil {
		return &h.local.processes[client].port.port, nil
	}
	p, err := listen("127.0.0.1:0")
	if err == nil {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.ports = append(h.ports, p)
	}
	return p, err
}

func (h *host) stop() {
	h.cancel()
	for _, p := range h.processes {
		p.stop()
	}
	for _, p := range h.ports {
		p.close()
	}
}
