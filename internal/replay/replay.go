// Package replay plays a lock that has passed an exercise through the exercise's faults, and says why it survives them.
// Each sentence is read from the trace of its run, so it is true of a lock in any style.
package replay

import (
	"context"
	"slices"

	"lockstep/internal/board"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

var messages = i18n.Area("replay")

// A Replay is a run that a lock survives. Its texts are in the display language.
type Replay struct {
	Stage    string     // the name of the stage whose fault the run has, or "" for the lesson's own script
	Sentence string     // why the lock holds
	Board    *board.Run // it opens on the move that bears the sentence out
	First    int        // index of the move from which to play

	claim claim
}

// Of returns the replays for the plan of a right answer: one for each stage that has a fault, or else the lesson's
// script. It omits a run that bears out no sentence, such as one whose script suits only the lesson's own lock.
func Of(ctx context.Context, answer *scenarios.Plan) (all []Replay) {
	add := func(stage string, p *scenarios.Plan) {
		if r, ok := play(ctx, p); ok {
			r.Stage = i18n.Text(stage)
			all = append(all, r)
		}
	}
	for i, stage := range answer.Mend.Stages {
		if p := stagePlan(ctx, answer, i); p != nil {
			add(stage.Name, p)
		}
	}
	if all == nil {
		add("", lessonPlan(ctx, answer))
	}
	return all
}

func play(ctx context.Context, p *scenarios.Plan) (Replay, bool) {
	rec := record(ctx, p)
	if rec == nil {
		return Replay{}, false
	}
	c, ok := explain(rec)
	if !ok {
		return Replay{}, false
	}
	run := board.NewRun(rec, c.event, rec.Trace.Len())
	firstFault := slices.IndexFunc(run.Log[:min(run.Opening+1, len(run.Log))], func(e board.Entry) bool { return e.Fault })
	return Replay{Sentence: c.sentence(), Board: run, First: max(0, firstFault-1), claim: c}, len(run.Log) > 0
}

// record runs a plan. It returns nil if the run fails, or is too long to watch.
func record(ctx context.Context, p *scenarios.Plan) *scenarios.Recording {
	const maxEvents = 50_000
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	rec, err := scenarios.Record(ctx, p, 0, nil, func(events int) {
		if events > maxEvents {
			stop()
		}
	})
	if err != nil || rec.Stopped != nil {
		return nil
	}
	return rec
}

// lessonPlan returns the answer's plan. If its script drops a reply, that is limited to the operation whose reply the
// lesson's own lock loses, because the answer may send another request first.
func lessonPlan(ctx context.Context, answer *scenarios.Plan) *scenarios.Plan {
	step := slices.IndexFunc(answer.Script, func(s scenarios.Step) bool {
		return s.Kind == scenarios.Inject && s.Fault.Kind == fault.DropReply && s.Fault.Operation == ""
	})
	if step < 0 {
		return answer
	}
	operation := lostOperation(ctx, answer)
	if !slices.Contains(fault.Operations(), operation) {
		return answer
	}
	p := *answer
	p.Script = slices.Clone(p.Script)
	p.Script[step].Fault.Operation = operation
	return &p
}

// lostOperation returns the operation of the first reply that is lost in the lesson's own run, or "".
func lostOperation(ctx context.Context, answer *scenarios.Plan) string {
	lesson, err := scenarios.Lesson(answer.Scenario.Lesson())
	if err != nil {
		return ""
	}
	own, err := lesson.Bind(answer.Values())
	if err != nil {
		return ""
	}
	rec := record(ctx, own)
	if rec == nil {
		return ""
	}
	lost, ok := run{rec}.find(0, isLost(trace.Reply))
	if !ok {
		return ""
	}
	return lost.Msg.Op.String()
}
