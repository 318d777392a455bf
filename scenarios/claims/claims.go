// Package claims tests common claims about distributed locks by running simulations.
package claims

import (
	"context"
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/scenarios/matrix"
)

//go:embed claims.yaml
var source []byte

var msg = i18n.Area("claims")

// Claim is a statement about locks and the runs that test it.
type Claim struct {
	Says string
	Runs []Run
}

// Run is a run of a lesson that tests a claim.
type Run struct {
	Lesson string
	Set    map[string]string // values of its parameters
	If     string            // the condition under which it is judged; "" if there is none
	Test   string            // an expression: whether the run supports the claim
	Saw    string            // the observed outcome; Judge fills in its figures

	Speaks bool `yaml:"-"` // whether the run supports the claim; set by Judge
}

// All returns the bundled claims, not yet evaluated.
func All() ([]Claim, error) {
	var all []Claim
	return all, yaml.UnmarshalWithOptions(source, &all, yaml.Strict())
}

// Judge executes the claim's runs and records their outcomes.
func (c *Claim) Judge(ctx context.Context) error {
	for i := range c.Runs {
		if err := c.Runs[i].judge(ctx); err != nil {
			return fmt.Errorf("claim %q: %w", c.Says, err)
		}
	}
	return nil
}

// Scenario returns the scenario to run.
func (r *Run) Scenario() (*scenarios.Scenario, error) {
	if r.Lesson == matrix.Name {
		return matrix.Scenario()
	}
	return scenarios.Lesson(r.Lesson)
}

func (r *Run) judge(ctx context.Context) error {
	s, err := r.Scenario()
	if err != nil {
		return err
	}
	p, err := s.Judged(r.Test, r.Saw).Bind(r.Set)
	if err != nil {
		return err
	}
	result, err := scenarios.Count(ctx, p, 0)
	if err != nil {
		return err
	}
	r.Speaks, r.Saw = result.OK(), result.Saw
	return nil
}

// Verdict returns "True", "False", or "True if" followed by the conditions.
func (c *Claim) Verdict() string {
	var when []string
	against := false
	for _, r := range c.Runs {
		if !r.Speaks {
			against = true
		} else if r.If != "" {
			when = append(when, i18n.Text(r.If))
		}
	}
	switch {
	case !against:
		return msg.T("true")
	case when == nil:
		return msg.T("false")
	}
	return msg.T("conditional", "conditions", strings.Join(when, msg.T("conditions.separator")))
}

// Play returns the command that opens the run in the player.
func (r *Run) Play() string {
	command := "lockstep play " + r.Lesson
	for _, name := range slices.Sorted(maps.Keys(r.Set)) {
		command += " --set " + name + "=" + r.Set[name]
	}
	return command
}
