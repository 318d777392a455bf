package conformance

import (
	"slices"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// shrinkSteps minimizes a failing sequence of steps. It removes long ranges first, because steps are slow on a real
// server, then single steps, and then parts of steps. The function fails reports whether a sequence still fails.
// Shrinking ends early if stop returns true.
func shrinkSteps(steps []testStep, fails func([]testStep) bool, stop func() bool) []testStep {
	for before := -1; before != totalSize(steps) && !stop(); {
		before = totalSize(steps)
		for size := max(1, len(steps)/2); size >= 1; size /= 2 {
			for at := 0; at < len(steps) && !stop(); {
				fewer := slices.Delete(slices.Clone(steps), at, min(at+size, len(steps)))
				if fails(fewer) {
					steps = fewer
				} else {
					at += size
				}
			}
		}
		for at := range steps {
			steps[at] = simplify(steps, at, fails, stop)
		}
	}
	return steps
}

func totalSize(steps []testStep) int {
	n := 0
	for _, s := range steps {
		n += len(s.String())
	}
	return n
}

// simplify returns the simplest replacement that it finds for steps[at] with which the sequence still fails.
func simplify(steps []testStep, at int, fails func([]testStep) bool, stop func() bool) testStep {
	step := steps[at]
	for progress := true; progress && !stop(); {
		progress = false
		for _, s := range simplerSteps(step) {
			other := slices.Clone(steps)
			other[at] = s
			if fails(other) {
				step, progress = s, true
				break
			}
		}
	}
	return step
}

// simplerSteps returns slightly simpler variants of s.
func simplerSteps(s testStep) []testStep {
	var all []testStep
	switch s := s.(type) {
	case sendStep:
		for _, requests := range simplerRequestLists(s.Requests) {
			if len(requests) > 0 {
				all = append(all, sendStep{s.Client, requests})
			}
		}
	case openStep:
		for _, requests := range simplerRequestLists(s.Requests) {
			all = append(all, openStep{requests})
		}
	case reconnectStep:
		if s.Password != passwordCorrect || s.LastZxid != zxidCurrent {
			all = append(all, reconnectStep{s.Client, passwordCorrect, zxidCurrent, s.Requests})
		}
		for _, requests := range simplerRequestLists(s.Requests) {
			all = append(all, reconnectStep{s.Client, s.Password, s.LastZxid, requests})
		}
	case expireStep:
		all = append(all, disconnectStep{s.Client})
		for _, requests := range simplerRequestLists(s.Requests) {
			all = append(all, expireStep{s.Client, s.Disconnect, requests})
		}
	}
	return all
}

// simplerRequestLists returns variants of requests with one request removed or simplified.
func simplerRequestLists(requests []request) [][]request {
	var all [][]request
	for i, r := range requests {
		all = append(all, slices.Delete(slices.Clone(requests), i, i+1))
		for _, part := range simplerRequests(r.req) {
			other := slices.Clone(requests)
			other[i].req = part
			all = append(all, other)
		}
		if r.corruption.kind != corruptNone {
			other := slices.Clone(requests)
			other[i].corruption = corruption{}
			all = append(all, other)
		}
	}
	return all
}

// simplerRequests returns variants of r with one part removed.
func simplerRequests(r zk.Request) []zk.Request {
	var all []zk.Request
	switch r := r.(type) {
	case *wire.MultiRequest:
		for i := range r.Ops {
			all = append(all, &wire.MultiRequest{Ops: slices.Delete(slices.Clone(r.Ops), i, i+1)})
		}
	case *zk.CreateRequest:
		for _, simpler := range []*zk.CreateRequest{
			{Code: r.Code, Path: r.Path, ACL: r.ACL, Mode: r.Mode, TTL: r.TTL},
			{Code: r.Code, Path: r.Path, ACL: zk.OpenACL, Mode: r.Mode, TTL: r.TTL, Data: r.Data},
			{Code: zk.OpCreate, Path: r.Path, ACL: r.ACL, Data: r.Data},
		} {
			if requestText(simpler) != requestText(r) {
				all = append(all, simpler)
			}
		}
	case *wire.MultiReadRequest:
		for i := range r.Ops {
			all = append(all, &wire.MultiReadRequest{Ops: slices.Delete(slices.Clone(r.Ops), i, i+1)})
		}
	case *wire.SetWatchesRequest:
		for _, list := range []func(*wire.SetWatchesRequest) *[]string{
			func(r *wire.SetWatchesRequest) *[]string { return &r.Data },
			func(r *wire.SetWatchesRequest) *[]string { return &r.Exist },
			func(r *wire.SetWatchesRequest) *[]string { return &r.Child },
			func(r *wire.SetWatchesRequest) *[]string { return &r.Persistent },
			func(r *wire.SetWatchesRequest) *[]string { return &r.Recursed },
		} {
			for i := range *list(r) {
				smaller := *r
				*list(&smaller) = slices.Delete(slices.Clone(*list(r)), i, i+1)
				all = append(all, &smaller)
			}
		}
	}
	return all
}
