package replay

import (
	"context"
	"embed"

	"lockstep/internal/service"
	"lockstep/lock"
	"lockstep/scenarios"
	"lockstep/trace/fault"
	"lockstep/trace/view"
)

//go:embed scripts/*.yaml
var scripts embed.FS

// stagePlan returns a short run that puts the answer's lock through the fault of a stage, or nil if the stage has none.
func stagePlan(ctx context.Context, answer *scenarios.Plan, stage int) *scenarios.Plan {
	if !service.Of(answer.Recipe.On).Tree {
		return nil
	}
	for _, t := range answer.Trials() {
		if name := scriptFor(t); t.Stage == stage && name != "" {
			p := bind(name, answer.Recipe, nil)
			if name == "operator-write" {
				p = bind(name, answer.Recipe, map[string]string{"znode": firstHoldersZnode(ctx, p)})
			}
			return p
		}
	}
	return nil
}

// scriptFor returns the name of the script that has the fault of a trial, or "".
func scriptFor(t scenarios.Trial) string {
	switch breaks := t.Plan.Mend.Breaks; {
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

// bind returns the plan of an embedded script with another lock, or nil if the values are invalid.
func bind(name string, recipe *lock.Recipe, values map[string]string) *scenarios.Plan {
	file := "scripts/" + name + ".yaml"
	text, err := scripts.ReadFile(file)
	if err != nil {
		panic(err) // the files are embedded, and tests play all of them
	}
	s, err := scenarios.Parse(file, text)
	if err != nil {
		panic(err)
	}
	p, err := s.Bind(values)
	if err != nil {
		return nil
	}
	p.Recipe = recipe
	return p
}

// firstHoldersZnode returns the path of the znode with which the plan's first holder has the lock, or "".
func firstHoldersZnode(ctx context.Context, p *scenarios.Plan) string {
	rec := record(ctx, p)
	if rec == nil {
		return ""
	}
	r := run{rec}
	acquired, ok := r.find(0, isAcquisition)
	if !ok {
		return ""
	}
	if claim := view.At(r.after(acquired)).ClaimOf(acquired.Node); claim != nil {
		return claim.Name
	}
	return ""
}
