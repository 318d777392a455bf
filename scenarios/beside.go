package scenarios

import (
	"maps"
	"slices"

	"lockstep/lock"
)

// Some things are best understood beside their like: the same job and the same fault, with another lock.

// beside reads which parameter the other run differs in.
func (b *binder) beside(n *node) {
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
		b.unknown(n, "parameter", name, names)
	case b.Params[i].Type != Bool && len(b.Params[i].OneOf) < 2:
		b.wrong(n, "cannot compare runs by parameter "+quote(name), "a boolean parameter, or one with several values in oneof")
	default:
		b.Beside = name
	}
}

// Others are the plans whose runs stand beside this one's: one for each other value of the scenario's parameter for that.
func (p *Plan) Others() ([]*Plan, error) {
	for _, param := range p.Scenario.Params {
		if param.Name == p.Scenario.Beside {
			return p.others(param)
		}
	}
	return nil, nil
}

// others are the plans with the other values of a parameter, if they can be counted.
func (p *Plan) others(param Param) (all []*Plan, err error) {
	choices := param.OneOf
	if param.Type == Bool {
		choices = []any{false, true}
	}
	for _, v := range choices {
		if v == p.Params[param.Name] {
			continue
		}
		other, err := p.with(map[string]string{param.Name: show(v)})
		if err != nil {
			return nil, err
		}
		all = append(all, other)
	}
	return all, nil
}

// Repair is the recipe that one more choice puts in the place of a faulty one, or the faulty one if the plan has its repair.
// Nil if the scenario has no such choice.
func (p *Plan) Repair() *lock.Recipe {
	repairs := func(other *Plan) bool {
		return other.Recipe.On == p.Recipe.On && other.Recipe.Faulty != p.Recipe.Faulty
	}
	for _, param := range p.Scenario.Params {
		if param.Type != Bool {
			continue
		}
		if others, err := p.others(param); err == nil && repairs(others[0]) {
			return others[0].Recipe
		}
	}
	return nil
}

// MayUse tells whether the lock is on a service, or would be with another choice.
func (p *Plan) MayUse(service lock.Service) bool {
	return p.orVariant(func(p *Plan) bool { return p.Recipe.On == service })
}

// orVariant reports whether a predicate is true of the plan, or would be with another choice for one parameter.
func (p *Plan) orVariant(on func(*Plan) bool) bool {
	return on(p) || slices.ContainsFunc(p.Scenario.Params, func(param Param) bool {
		others, _ := p.others(param)
		return slices.ContainsFunc(others, on)
	})
}

// with is the same plan with other values for some parameters.
func (p *Plan) with(others map[string]string) (*Plan, error) {
	values := p.Values()
	maps.Copy(values, others)
	return p.Scenario.Bind(values)
}

// Values are those of all parameters, as people write them.
func (p *Plan) Values() map[string]string {
	values := map[string]string{}
	for name, v := range p.Params {
		values[name] = show(v)
	}
	return values
}

// Few is the plan with at most so many processes, if their number can be chosen.
func (p *Plan) Few(most int) *Plan {
	if !p.Scenario.Sized() || len(p.Processes) <= most {
		return p
	}
	if fewer, err := p.with(map[string]string{"n": show(most)}); err == nil {
		return fewer
	}
	return p
}
