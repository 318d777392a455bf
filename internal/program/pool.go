package program

import (
	"context"
	"sync"
)

const (
	maxOverlap  = 100 // runs at a time in a shared process
	runsPerHost = 400 // limits the clients that a process has abandoned

	// maxOverlapWithTasks is lower, because a client with a background task uses the CPU even while it waits.
	maxOverlapWithTasks = 20
)

// isolation is how well the search separates clients, which matters if the lock has static state or exits.
type isolation int

const (
	sharedProcess    isolation = iota
	processPerClient           // and one run at a time
	newProcesses               // for each client of each run
)

func (ch *checker) overlap() int {
	if ch.fixedPort != nil || ch.isolation > sharedProcess {
		return 1
	}
	if ch.tasks.any() {
		return maxOverlapWithTasks
	}
	return maxOverlap
}

// spawn calls f concurrently, unless all runs need the same port.
func (ch *checker) spawn(wg *sync.WaitGroup, f func()) {
	if ch.fixedPort != nil {
		f()
	} else {
		wg.Go(f)
	}
}

// A pool supplies runs with hosts that have the search's isolation.
type pool struct {
	*checker
	host *host
	runs int // that host has executed
}

func (p *pool) stop() {
	if p.host != nil {
		p.host.stop()
	}
	p.host = nil
	p.runs = 0
}

func (p *pool) hostIsSpent() bool {
	return p.runs >= runsPerHost || p.isolation == newProcesses || p.host.retired.Load() || p.host.hasExited()
}

// runAll calls job for each number below n. It stops early if ctx ends or more returns false. Jobs run concurrently if
// they can.
func (p *pool) runAll(ctx context.Context, n int, more func(i int) bool, job func(i int, h *host)) {
	var wg sync.WaitGroup
	defer wg.Wait()
	running := 0
	ended := make(chan struct{}, maxOverlap)
	for i := range n {
		for ; running >= p.overlap(); running-- { // the limit falls if a run reveals a background task
			<-ended
		}
		if ctx.Err() != nil || !more(i) {
			return
		}
		if p.host != nil && p.hostIsSpent() {
			wg.Wait()
			p.stop()
		}
		if p.host == nil {
			processes := p.Clients
			if p.isolation == sharedProcess {
				processes = 1
			}
			p.host = p.mustStartHost(ctx, processes)
			if p.host == nil {
				return
			}
		}
		p.runs++
		h := p.host
		running++
		wg.Go(func() {
			job(i, h)
			ended <- struct{}{}
		})
	}
}

// mustStartHost is like startHost, but aborts the check on an error. It returns nil in that case, or if ctx has ended.
func (ch *checker) mustStartHost(ctx context.Context, n int) *host {
	h, err := ch.startHost(ctx, n)
	if err != nil && ctx.Err() == nil {
		ch.fail(err)
	}
	return h
}
