package survival

import (
	"context"
	"slices"

	"lockstep/internal/analysis/traceindex"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A script drops "the next" request or reply, which is the one that matters only for the lock that it was written for.
// An answer may first register its client, create a parent or read something. This file finds the request that matters in
// a run without the drop, and then repeats that run with the drop just before that request.

// A target is a request of a client, and the lock's own znode that it puts at stake.
type target struct {
	request trace.Event // the client sends it
	znode   string
}

// recordAimed runs a plan, with its first drop aimed at the lock's own znode. The run is nil if that has no target.
func recordAimed(ctx context.Context, p *scenarios.Plan) (*run, error) {
	asWritten, err := record(ctx, p)
	step := slices.IndexFunc(p.Script, needsAim)
	if err != nil || step < 0 || !hasZnodes(p) {
		return asWritten, err
	}
	drop := p.Script[step].Fault
	injected, ok := asWritten.find(0, isFault(drop.Kind))
	if !ok {
		return nil, nil
	}

	withoutDrop := *p
	withoutDrop.Script = slices.Delete(slices.Clone(p.Script), step, step+1)
	rehearsal, err := record(ctx, &withoutDrop)
	if err != nil {
		return nil, err
	}
	t, ok := rehearsal.findTarget(injected)
	if !ok {
		return nil, nil
	}

	drop.Node = asWritten.name(injected.Node)
	if drop.Kind == fault.DropReply {
		drop.Operation = t.request.Msg.Op.String()
	}
	r, err := record(ctx, &withoutDrop, scenarios.FaultAt(rehearsal.stepStart(t.request), scenarios.FaultMove, drop))
	if err != nil {
		return nil, err
	}
	// The runs differ by the fault's own event until the request is sent. A background task may still have come first.
	if _, request, ok := r.findLoss(drop.Kind); !ok || request.N != t.request.N+1 {
		return nil, nil
	}
	r.atStake = t.znode
	return r, nil
}

// needsAim reports whether a step drops a message without saying which. Even "create" does not, as a lock may send several.
func needsAim(s scenarios.ScriptStep) bool {
	isOpen := s.Fault.Operation == "" || s.Fault.Operation == trace.Create.String()
	return s.Kind == scenarios.Inject && s.Fault.Kind.IsDrop() && isOpen
}

// findTarget returns the request that a drop is about. The drop is an event of another run, which equals r until then.
//
//   - If the client holds the lock, it is the request with which the client releases its znode.
//   - Otherwise a lost reply is that to the request that creates the znode.
//   - A lost request is the one after that, because an earlier loss would leave no state on the server.
func (r *run) findTarget(drop trace.Event) (target, bool) {
	client := drop.Node
	i := slices.IndexFunc(r.history.Attempts, func(a *traceindex.Attempt) bool {
		return a.Client == client && a.Acquired && !isBetween(a.ReleaseStart, 0, drop.N)
	})
	if i < 0 {
		return target{}, false
	}
	attempt := r.history.Attempts[i]
	own := attempt.OwnAfter(attempt.End)
	if len(own) != 1 {
		return target{}, false
	}
	znode := own[0]
	release, ok := r.findWriteRequest(attempt.ReleaseStart, client, znode.Path)
	if !ok {
		return target{}, false // a znode that the release leaves unchanged cannot be what excludes other clients
	}
	t := target{znode: znode.Path}
	switch {
	case attempt.End < drop.N:
		t.request = release
	case drop.Fault == fault.DropReply:
		t.request = r.event(znode.Sent)
	default:
		t.request, ok = r.find(znode.Created, before(r.event(attempt.End)), isRequest, at(client))
	}
	return t, ok
}

// stepStart returns the last point before an event at which a move can take effect.
func (r *run) stepStart(e trace.Event) int {
	n := e.N
	for n > 0 && r.Boundary(n) != n {
		n--
	}
	return n
}
