package survival

import (
	"context"
	"embed"
	"slices"

	"lockstep/internal/recipe"
	"lockstep/internal/service"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

//go:embed scripts/*.yaml
var files embed.FS

// A script is a run through which to put an answer. The zero value is the script of the answer's own lesson.
type script struct {
	stage string // the name of the stage whose fault the script has
	name  string // of an embedded file
}

// scriptsFor returns a short script for each stage that has a fault, or else the lesson's own.
func scriptsFor(answer *scenarios.Plan) (all []script) {
	trials := answer.Trials()
	for i, stage := range answer.Exercise.Stages {
		t := slices.IndexFunc(trials, func(t scenarios.Trial) bool { return t.Stage == i && scriptName(t) != "" })
		if t >= 0 && hasZnodes(answer) {
			all = append(all, script{stage.Name, scriptName(trials[t])})
		}
	}
	if all == nil {
		return []script{{}}
	}
	return all
}

func hasZnodes(p *scenarios.Plan) bool { return service.Of(p.Recipe.On).Tree }

// scriptName returns the name of the embedded script that has the fault of a trial, or "".
func scriptName(t scenarios.Trial) string {
	switch breaks := t.Plan.Exercise.Breaks; {
	case t.Property == "fencing" && breaks[fault.Expire] > 0:
		return "late-write"
	case t.Property == "timeouts":
		return "timeout"
	case t.Property == "operator-write":
		return "operator-write"
	case breaks[fault.Crash] > 0:
		return "crash"
	case breaks[fault.DropReply] > 0:
		return "lost-reply"
	case breaks[fault.DropRequest] > 0:
		return "lost-request"
	}
	return ""
}

// record runs the script with the answer's lock. The run is nil if the script's fault has no target.
func (s script) record(ctx context.Context, answer *scenarios.Plan) (*run, error) {
	if s.name == "" {
		return recordAimed(ctx, answer)
	}
	p, err := s.bind(answer.Recipe, nil)
	if err != nil {
		return nil, err
	}
	r, err := recordAimed(ctx, p)
	if err != nil || s.name != "operator-write" {
		return r, err
	}
	// The operator has written to the parent, in a run that shows the name of the holder's znode.
	write, ok := r.findOperatorWrite()
	if !ok {
		return nil, nil
	}
	znode, ok := r.holdersZnode(write)
	if !ok {
		return nil, nil
	}
	if p, err = s.bind(answer.Recipe, map[string]string{"znode": znode}); err != nil {
		return nil, err
	}
	return record(ctx, p)
}

// bind returns the plan of an embedded script with another lock.
func (s script) bind(recipe *recipe.Recipe, values map[string]string) (*scenarios.Plan, error) {
	file := "scripts/" + s.name + ".yaml"
	text, err := files.ReadFile(file)
	if err != nil {
		return nil, err
	}
	scenario, err := scenarios.Parse(file, text)
	if err != nil {
		return nil, err
	}
	p, err := scenario.Bind(values)
	if err != nil {
		return nil, err
	}
	p.Recipe = recipe
	return p, nil
}
