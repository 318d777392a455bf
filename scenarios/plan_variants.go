package scenarios

import (
	"errors"
	"maps"
	"slices"

	"lockstep/internal/recipe"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/yamltree"
)

// This file derives variants of a plan that differ in their parameters, for example to compare two locks under the same
// job and the same fault.

// comparisonParam parses the "beside" section, which names the parameter to vary in a side-by-side comparison.
func (b *binder) comparisonParam(n *yamltree.Node) {
	name, ok := b.word(n)
	if !ok {
		return
	}
	i := slices.IndexFunc(b.Params, func(p Param) bool { return p.Name == name })
	switch {
	case i < 0:
		var names []string
		for _, p := range b.Params {
			names = append(names, p.Name)
		}
		b.reportUnknown(n, "parameter", name, names)
	case b.Params[i].Type != Bool && len(b.Params[i].OneOf) < 2:
		b.report(n, "cannot compare runs by parameter "+quote(name), "a boolean parameter, or one with several values in oneof")
	default:
		b.Beside = name
	}
}

// Alternatives returns the plans to compare side by side with p: one for each other value of the parameter named by
// Scenario.Beside. It returns nil if the scenario names none.
func (p *Plan) Alternatives() ([]*Plan, error) {
	for _, param := range p.Scenario.Params {
		if param.Name == p.Scenario.Beside {
			return p.variants(param)
		}
	}
	return nil, nil
}

// variants returns a plan for each value of param other than the one in p. It returns no plans unless param is a
// boolean or has a "oneof" list.
func (p *Plan) variants(param Param) (all []*Plan, err error) {
	choices := param.OneOf
	if param.Type == Bool {
		choices = []any{false, true}
	}
	for _, v := range choices {
		if v == p.Params[param.Name] {
			continue
		}
		trial := trialValue{param.Name, v, "the run is compared with each other value"}
		other, err := p.withValues(trial.asValues())
		if err != nil {
			errs, _ := errors.AsType[mistake.Errors](err)
			trial.explain(errs)
			return nil, err
		}
		all = append(all, other)
	}
	return all, nil
}

// Repair returns the fixed version of the plan's recipe if that recipe is faulty, and the faulty version otherwise. It
// finds the other version by toggling each boolean parameter in turn, and considers only recipes for the same service.
// It returns nil if there is none.
func (p *Plan) Repair() *recipe.Recipe {
	isCounterpart := func(other *Plan) bool {
		return other.Recipe.On == p.Recipe.On && other.Recipe.Faulty != p.Recipe.Faulty
	}
	for _, param := range p.Scenario.Params {
		if param.Type != Bool {
			continue
		}
		if others, err := p.variants(param); err == nil && isCounterpart(others[0]) {
			return others[0].Recipe
		}
	}
	return nil
}

// MayUse reports whether the plan's lock uses the service, or would use it if one boolean or "oneof" parameter had
// another value.
func (p *Plan) MayUse(service recipe.Service) bool {
	return p.anyVariant(func(p *Plan) bool { return p.Recipe.On == service })
}

// anyVariant reports whether pred is true of the plan or of a variant that differs in one boolean or "oneof" parameter.
func (p *Plan) anyVariant(pred func(*Plan) bool) bool {
	return pred(p) || slices.ContainsFunc(p.Scenario.Params, func(param Param) bool {
		others, _ := p.variants(param)
		return slices.ContainsFunc(others, pred)
	})
}

// withValues binds the plan's scenario again, overriding the given parameters.
func (p *Plan) withValues(overrides map[string]string) (*Plan, error) {
	values := p.Values()
	maps.Copy(values, overrides)
	return p.Scenario.Bind(values)
}

// Values returns the values of all parameters, formatted as [Scenario.Bind] accepts them.
func (p *Plan) Values() map[string]string {
	values := map[string]string{}
	for name, v := range p.Params {
		values[name] = expression.Format(v)
	}
	return values
}

// LimitClients returns a plan whose parameter n, by convention the number of clients, is set to limit. It returns p if
// p is within the limit or its number of clients cannot be changed.
func (p *Plan) LimitClients(limit int) *Plan {
	if !p.Scenario.HasClientCount() || len(p.Processes) <= limit {
		return p
	}
	smaller, err := p.withValues(map[string]string{"n": expression.Format(limit)})
	if err != nil {
		return p
	}
	if smaller.Lock == p.Lock && slices.Equal(smaller.Recipe.Sources, p.Recipe.Sources) { // the lock may depend on n
		smaller.Recipe = p.Recipe // runs add their warnings to the recipe, and the caller reads those of p
	}
	return smaller
}
