package scenarios

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"lockstep/internal/analysis/recap"
	"lockstep/scenarios/internal/preview"
	"lockstep/trace"
)

// maxPreviewEvents is the length of the longest run that is previewed.
const maxPreviewEvents = 100_000

var errTooLargeToPreview = errors.New("the run is too large to preview")

// Preview runs the branch that [Recording.Branch] returns for the fault or act m, and describes what follows it. For
// a move that drives the run, that includes the state in which the run becomes idle. If the run is too large, the text only
// says so.
func (r *Recording) Preview(ctx context.Context, m Move) (string, error) {
	outcome, err := r.outcome(ctx, m)
	switch {
	case errors.Is(err, errTooLargeToPreview):
		return preview.TooLarge(), nil
	case err != nil:
		return "", err
	}
	return outcome.Text(), nil
}

// PreviewScripted is like [Recording.Preview] for a fault that r itself has, at the given event.
func (r *Recording) PreviewScripted(event int) (string, error) {
	switch {
	case r.Trace.Len() > maxPreviewEvents:
		return preview.TooLarge(), nil
	case event < 0 || event >= r.Trace.Len() || r.Trace.Cursor().At(event).Kind != trace.Fault:
		return "", fmt.Errorf("event %d is not a fault", event)
	}
	return preview.Of(r.Trace, event, nil, r.Plan.UsesLock()).Text(), nil
}

// outcome returns the facts that [Recording.Preview] describes.
func (r *Recording) outcome(ctx context.Context, m Move) (*preview.Forecast, error) {
	if r.Trace.Len() > maxPreviewEvents {
		return nil, errTooLargeToPreview
	}
	if err := r.checkBranchable(ctx, m.At, nil); err != nil {
		return nil, err
	}
	m.At = r.Boundary(m.At)
	limited, cancel := context.WithCancel(ctx)
	defer cancel()
	branch, err := Record(limited, r.Plan, r.Seed, append(slices.Clone(r.movesBefore(m.At)), m), func(events int) {
		if events > maxPreviewEvents {
			cancel()
		}
	})
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case limited.Err() != nil:
		return nil, errTooLargeToPreview
	case err != nil:
		return nil, err
	case branch.Stopped != nil:
		return nil, branch.Stopped
	case branch.Trace.Len() <= m.At: // a run that stopped with an error has a last boundary that no move reaches
		return nil, fmt.Errorf("the run ends before event %d", m.At)
	}
	if branch.Driven() {
		subject := branch.Trace.Lookup(m.subject())
		outcome := preview.OfDriven(branch.Trace, m.At, m.IsFault(), subject, r.Plan.UsesLock())
		if branch.beforeOverhold(branch.Trace.Len()) < branch.Trace.Len() { // an overhold follows the move
			outcome.OverlapCause = recap.OverlapCause(branch.Findings())
		}
		return outcome, nil
	}
	return preview.Of(branch.Trace, m.At, r.Trace, r.Plan.UsesLock()), nil
}
