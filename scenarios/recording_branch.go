package scenarios

import (
	"context"
	"slices"
)

// Branch returns the run that results from applying m to r. The move takes effect at event r.Boundary(m.At), which
// becomes the At of the new run's last move. Moves of r at or after that point are dropped.
//
// A simulated run is a function of its plan, seed and moves, so Branch replays the run instead of undoing anything.
func (r *Recording) Branch(ctx context.Context, m Move, progress func(events int)) (*Recording, error) {
	if err := r.checkBranchable(ctx, m.At, progress); err != nil {
		return nil, err
	}
	m.At = r.Boundary(m.At)
	kept := slices.Clone(r.movesBefore(m.At))
	branch, err := Record(ctx, r.Plan, r.Seed, append(kept, m), progress)
	if err != nil {
		return nil, err
	}
	branch.Parent = r
	if r.Driven() && r.Parent != nil && r.Parent.Plan == r.Plan { // the moves of a driven run form one branch of the script's run
		branch.Parent = r.Parent
	}
	if slices.Equal(branch.Trace.Nodes, r.Trace.Nodes) {
		branch.Trace.Share(r.Trace, m.At)
	}
	return branch, nil
}

// movesBefore returns the moves that precede the given event.
func (r *Recording) movesBefore(event int) []Move {
	n := 0
	for n < len(r.Moves) && r.Moves[n].At < event {
		n++
	}
	return r.Moves[:n]
}
