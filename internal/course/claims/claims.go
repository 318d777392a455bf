// Package claims tests common claims about distributed locks by running simulations. It implements `lockstep claims`.
package claims

import (
	"context"
	"embed"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"lockstep/internal/course/catalog"
	"lockstep/internal/course/matrix"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// runFS holds the scenarios of claims that no lesson tests.
//
//go:embed runs/*.yaml
var runFS embed.FS

var msg = i18n.Area("claims")

// A Claim is a statement about locks, together with the runs that test it. Says is the text of the statement.
type Claim struct {
	Says string
	Runs []Run
}

// A Run is a run of a lesson that tests a claim.
type Run struct {
	Lesson string            // name of a lesson, or of a scenario in the runs directory
	Set    map[string]string // parameter values
	If     string            // condition under which the claim is tested in this run, or ""
	Test   string            // an expression that is true if the run supports the claim
	Saw    string            // description of the outcome; Judge fills in its {{expressions}}

	Speaks bool `yaml:"-"` // whether the run supports the claim; set by Judge
}

// All returns the bundled claims, not yet evaluated.
func All() ([]Claim, error) {
	var all []Claim
	return all, yaml.UnmarshalWithOptions(catalog.ClaimsYAML, &all, yaml.Strict())
}

// Judge executes the claim's runs and records their outcomes.
func (c *Claim) Judge(ctx context.Context) error {
	for i := range c.Runs {
		if err := c.Runs[i].evaluate(ctx); err != nil {
			return fmt.Errorf("claim %q: %w", c.Says, err)
		}
	}
	return nil
}

// OwnScenario returns the scenario of that name if it exists only for claims or for the matrix, and otherwise nil.
func OwnScenario(name string) (*scenarios.Scenario, error) {
	if name == matrix.Name {
		return matrix.Scenario()
	}
	file := name + ".yaml"
	if src, err := runFS.ReadFile("runs/" + file); err == nil {
		return scenarios.Parse(file, src)
	}
	return nil, nil
}

// Scenario returns the scenario to run.
func (r *Run) Scenario() (*scenarios.Scenario, error) {
	if s, err := OwnScenario(r.Lesson); s != nil || err != nil {
		return s, err
	}
	return scenarios.Find(r.Lesson)
}

func (r *Run) evaluate(ctx context.Context) error {
	s, err := r.Scenario()
	if err != nil {
		return err
	}
	p, err := s.WithExpectation(r.Test, r.Saw).Bind(r.Set)
	if err != nil {
		return err
	}
	result, err := scenarios.RunInSimulator(ctx, p, 0)
	if err != nil {
		return err
	}
	r.Speaks, r.Saw = result.OK(), result.Saw
	return nil
}

// Verdict returns the verdict in the display language. It is "True" if every run supports the claim. If only some do,
// it is "True if" followed by the conditions of those runs. It is "False" if some run refutes the claim and no
// supporting run has a condition. Call [Claim.Judge] first.
func (c *Claim) Verdict() string {
	var conditions []string
	refuted := false
	for _, r := range c.Runs {
		if !r.Speaks {
			refuted = true
		} else if r.If != "" {
			conditions = append(conditions, i18n.Text(r.If))
		}
	}
	switch {
	case !refuted:
		return msg.T("true")
	case conditions == nil:
		return msg.T("false")
	}
	return msg.T("conditional", "conditions", strings.Join(conditions, msg.T("conditions.separator")))
}

// PlayCommand returns the command that opens the run in the player.
func (r *Run) PlayCommand() string {
	var command strings.Builder
	command.WriteString("lockstep play " + r.Lesson)
	for _, name := range slices.Sorted(maps.Keys(r.Set)) {
		command.WriteString(" --set " + name + "=" + r.Set[name])
	}
	return command.String()
}
