package sweep

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"lockstep/internal/record/usermove"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A drivenRun is the result of making a move in a parent run.
type drivenRun struct {
	*scenarios.Recording
	ctx    context.Context
	parent *scenarios.Recording
	move   scenarios.Move
}

// check returns the run's problems by class.
func (r drivenRun) check() map[string]error {
	problems := r.checkDisplay()
	for class, check := range map[string]func() error{
		"earlier events": r.checkEarlierEvents,
		"earlier steps":  r.checkEarlierSteps,
		"move's step":    r.checkStepOfMove,
		"script's end":   r.checkScriptEnded,
		"arrivals":       r.checkArrivals,
		"options":        r.checkOptionsWhenIdle,
		"link":           r.checkLink,
		"scenario":       r.checkScenario,
		"trace file":     r.checkTraceFile,
	} {
		if err := check(); err != nil {
			problems[class] = err
		}
	}
	return problems
}

// checkEarlierEvents compares nodes by name, because an added client changes the numbers of the servers.
func (r drivenRun) checkEarlierEvents() error {
	if slices.Equal(r.Trace.Nodes, r.parent.Trace.Nodes) {
		return nil // the run shares these events with its parent, so checkScenario compares them with those of a new run
	}
	var lines [2][][]byte
	for i, t := range []*trace.Trace{r.Trace, r.parent.Trace} {
		var b bytes.Buffer
		if err := trace.WriteJSON(&b, t); err != nil {
			return err
		}
		lines[i] = bytes.Split(b.Bytes(), []byte("\n"))
	}
	for n := range r.move.At {
		if !bytes.Equal(lines[0][n], lines[1][n]) {
			return fmt.Errorf("got %s, want %s", lines[0][n], lines[1][n])
		}
	}
	return nil
}

// stepEnds returns the end of each step after which a move would take effect before an event. A step can end within a simulator
// step, and a move waits for the end of that. The trace does not always show whether the events in between had a step of their own.
func stepEnds(rec *scenarios.Recording, event int) (ends []int) {
	for _, s := range rec.Steps() {
		if rec.Boundary(s.End) < event {
			ends = append(ends, s.End)
		}
	}
	return ends
}

func (r drivenRun) checkEarlierSteps() error {
	if got, want := stepEnds(r.Recording, r.move.At), stepEnds(r.parent, r.move.At); !slices.Equal(got, want) {
		return fmt.Errorf("they end at the events %v, want %v", got, want)
	}
	return nil
}

// checkStepOfMove verifies that one step contains the move, and narrates it.
func (r drivenRun) checkStepOfMove() error {
	if s := r.Steps()[r.StepOf(r.move.At)]; s.End <= r.move.At || s.NarrateFrom > r.move.At {
		return fmt.Errorf("the move at event %d belongs to the step %+v", r.move.At, s)
	}
	return nil
}

// checkDisplay audits the move's preview, the steps from the move on, and the summary.
func (r drivenRun) checkDisplay() map[string]error {
	preview, err := r.parent.Preview(r.ctx, r.move)
	if err != nil {
		return map[string]error{"preview": err}
	}
	a := auditDisplay(show(r.Recording, preview), r.parent.Trace)
	problems := map[string]error{}
	for _, f := range a.findings {
		problems[f.class] = fmt.Errorf("step %d: %q", f.step, f.text)
	}
	return problems
}

// checkScriptEnded verifies that the only fault after the move is the move itself, that no holder continues unless the move
// tells it to, and that nothing is judged.
func (r drivenRun) checkScriptEnded() error {
	if len(r.Result.Expectations)+len(r.Result.Parts)+len(r.LeftOut) > 0 {
		return fmt.Errorf("it has the expectations %v, the parts %v and the skipped steps %v", r.Result.Expectations, r.Result.Parts, r.LeftOut)
	}
	c := r.Trace.Cursor()
	for n := r.move.At; n < r.Trace.Len(); n++ {
		if isMove := n == r.move.At && r.move.IsFault(); isMove != (c.At(n).Kind == trace.Fault) {
			return fmt.Errorf("event %d is of kind %v", n, c.At(n).Kind)
		}
	}
	return nil
}

// checkArrivals verifies that each client of the original run has started, unless it is an operator.
func (r drivenRun) checkArrivals() error {
	original := r.Origin().Trace
	for _, client := range r.Plan.Processes {
		n, _ := r.Trace.NodeNamed(client)
		isOperator := slices.ContainsFunc(r.Plan.Job(client), func(t scenarios.JobTask) bool { return t.Znode != "" })
		if !isOperator && hasStarted(original, n) && !hasStarted(r.Trace, n) {
			return fmt.Errorf("%s never starts", client)
		}
	}
	return nil
}

// hasStarted reports whether a client has any event. One that has been paused or has crashed may never get to its job.
func hasStarted(t *trace.Trace, client trace.Node) bool {
	for c := t.Cursor(); c.N() < t.Len(); {
		if e, _ := c.Next(); e.Node == client {
			return true
		}
	}
	return false
}

func (r drivenRun) checkOptionsWhenIdle() error {
	options, err := r.OptionsAt(r.ctx, r.Steps()[len(r.Steps())-1].End)
	if err == nil && len(options.Acts) == 0 {
		return errors.New("there is no act")
	}
	return err
}

func (r drivenRun) checkLink() error {
	step := len(r.Steps())
	link, err := r.Link(step)
	if err != nil {
		return err
	}
	opened, at, err := scenarios.OpenLink(r.ctx, link, nil)
	if err != nil {
		return err
	}
	if at != step {
		return fmt.Errorf("it opens at step %d, want %d", at, step)
	}
	return r.compare(opened)
}

func (r drivenRun) checkTraceFile() error {
	var file bytes.Buffer
	if err := r.SaveTrace(&file); err != nil {
		return err
	}
	opened, err := scenarios.OpenTrace(&file)
	if err != nil {
		return err
	}
	if _, err := opened.OptionsAt(r.ctx, 0); err != nil { // it replays the run
		return err
	}
	return r.compare(opened)
}

// compare returns an error unless another recording has the same events, steps and moves.
func (r drivenRun) compare(other *scenarios.Recording) error {
	switch at, differ := trace.Difference(r.Trace, other.Trace); {
	case differ:
		return fmt.Errorf("event %d differs", at)
	case !reflect.DeepEqual(other.Steps(), r.Steps()):
		return fmt.Errorf("got the steps %v, want %v", other.Steps(), r.Steps())
	case !reflect.DeepEqual(other.Moves, r.Moves):
		return fmt.Errorf("got the moves %v, want %v", other.Moves, r.Moves)
	case r.PlayedOut() && !reflect.DeepEqual(other.Findings().Ending, r.Findings().Ending):
		return fmt.Errorf("got the ending %+v, want %+v", other.Findings().Ending, r.Findings().Ending)
	}
	return nil
}

// checkScenario runs the saved scenario. Its script has every order that the run gave, so that also shows whether a client
// was released after the move.
func (r drivenRun) checkScenario() error {
	var file bytes.Buffer
	if err := r.Save(&file); err != nil {
		return err
	}
	s, err := scenarios.Parse(r.Plan.Scenario.File, file.Bytes())
	if err != nil {
		return err
	}
	plan, err := s.Bind(nil)
	if err != nil {
		return err
	}
	saved, err := scenarios.Record(r.ctx, plan, 0, nil, nil)
	if err != nil {
		return err
	}
	switch at, differ := trace.Difference(r.Trace, saved.Trace); {
	case saved.Stopped != nil:
		return saved.Stopped
	case differ:
		return fmt.Errorf("event %d of %d differs; the saved run has %d", at, r.Trace.Len(), saved.Trace.Len())
	case !saved.Result.OK():
		return fmt.Errorf("it fails its expectations: %v", saved.Result.Expectations)
	case r.PlayedOut(): // which releases every holder
		return nil
	}
	return r.checkOrders(plan.Script)
}

// checkOrders returns an error if the saved script releases a client after the move's own event.
func (r drivenRun) checkOrders(script []scenarios.ScriptStep) error {
	a, _ := usermove.Parse(r.move.Act)
	isAfterMove := false
	for _, s := range script {
		isAfterMove = isAfterMove || s.Kind == scenarios.Until && s.Until.Event > r.move.At+1
		if isAfterMove && s.Kind == scenarios.Release && !slices.Equal(s.Targets, []string{a.Client}) {
			return fmt.Errorf("it releases %v after the move", s.Targets)
		}
	}
	return nil
}
