// Package survival plays a lock that has passed an exercise through the exercise's faults, and says why it survives them.
//
// Each sentence is read from the trace of its run, so it is true of a lock in any style. A fault targets the lock's own
// znode, and not a marker or a parent. A run is omitted if that znode cannot be told from the others, or if no sentence fits.
// The runs do not affect the grade.
package survival

import (
	"context"
	"errors"
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/course/board"
	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
)

var messages = i18n.Area("replay")

// A Replay is a run that a lock survives. Its texts are in the display language.
type Replay struct {
	Stage    string     // the name of the stage whose fault the run has, or "" for the lesson's own script
	Sentence string     // why the lock holds
	Board    *board.Run // it opens on the move that bears the sentence out
	First    int        // index of the move from which to play

}

// Of returns the replays for the plan of a right answer: one for each stage that has a fault or, if none has, one of the
// lesson's script. failures has a sentence in the display language for each error that stopped a run.
func Of(ctx context.Context, answer *scenarios.Plan) (all []Replay, failures []string) {
	for _, s := range scriptsFor(answer) {
		r, err := s.record(ctx, answer)
		if err != nil {
			if text := describeFailure(err); !slices.Contains(failures, text) {
				failures = append(failures, text)
			}
		} else if replay, ok := present(r, s.stage); ok {
			all = append(all, replay)
		}
	}
	return all, failures
}

// present returns the replay of a run, and reports whether a sentence fits it. r may be nil.
func present(r *run, stage string) (Replay, bool) {
	if r == nil {
		return Replay{}, false
	}
	c, ok := r.explain()
	if !ok {
		return Replay{}, false
	}
	b := board.NewRun(r.Recording, c.event, r.Trace.Len())
	firstFault := slices.IndexFunc(b.Log[:min(b.Opening+1, len(b.Log))], func(e board.Entry) bool { return e.Fault })
	return Replay{Stage: i18n.Text(stage), Sentence: c.sentence(), Board: b, First: max(0, firstFault-1)}, len(b.Log) > 0
}

// maxEvents is the length of the longest run that is worth watching.
const maxEvents = 50_000

var errTooLong = errors.New("the run is too long")

// record runs a plan with the given moves. A script is written for one lock, so the runner may adapt it to the answer.
func record(ctx context.Context, p *scenarios.Plan, moves ...scenarios.Move) (*run, error) {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	adapt := scenarios.AdaptAt(0)
	rec, err := scenarios.Record(ctx, p, 0, append([]scenarios.Move{adapt}, moves...), func(events int) {
		if events > maxEvents {
			stop(errTooLong)
		}
	})
	switch {
	case ctx.Err() != nil:
		return nil, context.Cause(ctx)
	case err != nil:
		return nil, err
	case rec.Stopped != nil:
		return nil, rec.Stopped
	}
	return newRun(rec), nil
}

func describeFailure(err error) string {
	if errors.Is(err, errTooLong) {
		return messages.T("failure.too-long", "n", maxEvents)
	}
	if inRecipe, ok := errors.AsType[*mistake.Error](err); ok {
		err = inRecipe // without the client and the time, which differ between runs
	}
	return messages.T("failure", "error", story.ShortDiagnostic(exercise.ErrorMessage(err)))
}
