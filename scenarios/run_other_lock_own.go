package scenarios

import (
	"context"
	"errors"
	"slices"
)

// RecordWithOtherLock is like [Record] followed by [Recording.WithOtherLock], for a caller that does not show the run with the
// scenario's own lock, which may be far longer. The result's Parent therefore ends with the script's last fault.
func RecordWithOtherLock(ctx context.Context, p *Plan, seed uint64, nameOrPath string, progress func(events int)) (*Recording, error) {
	own, err := recordFaults(ctx, p, seed, progress)
	if err != nil {
		return nil, err
	}
	return own.WithOtherLock(ctx, nameOrPath, progress)
}

// recordFaults records a run until its script has injected all faults. That shows which clients they were meant to hit.
func recordFaults(ctx context.Context, p *Plan, seed uint64, progress func(events int)) (*Recording, error) {
	stepped, err := newSteppedRun(p.Setup(seed, true), p)
	if err != nil {
		return nil, err
	}
	defer stepped.Close()
	end := endOfFaults(stepped.runner.code)
	err = stepped.runWithMoves(ctx, nil, func() bool { return stepped.runner.pc < end }, progress)
	if _, isStopped := errors.AsType[*stoppedError](err); err != nil && !isStopped { // the other lock may not have that error
		return nil, err
	}
	return &Recording{Plan: p, Seed: p.seed(seed), Trace: stepped.Trace(), Result: stepped.Result()}, nil
}

// endOfFaults returns the index of the first instruction from which no fault can be reached.
func endOfFaults(code []instruction) (end int) {
	for i, in := range code {
		repeatsFault := in.step == nil && slices.ContainsFunc(code[in.target:i], func(in instruction) bool { return in.step.isFault() })
		if in.step.isFault() || repeatsFault {
			end = i + 1
		}
	}
	return end
}
