package simulator

import (
	"context"
	"maps"
	"slices"
	"strings"

	"lockstep/internal/i18n"
)

// lockField returns the field of the set-up form that selects another lock, and reports whether the run has one.
func (r *run) lockField() (param, bool) {
	field := param{Name: "lock", Description: i18n.Area("otherlock").T("about"), Value: r.Plan.Lock}
	if _, isTaken := r.Plan.Params[field.Name]; isTaken {
		field.Name = "--lock"
	}
	if strings.Contains(field.Value, "\n") { // the scenario has the lock's code, and no name for it
		field.Value = r.Plan.Scenario.File
	}
	field.Choices = []string{field.Value}
	for _, recipe := range r.Plan.LockChoices() {
		field.Choices = append(field.Choices, recipe.Name)
	}
	return field, len(field.Choices) > 1
}

// setupFields returns the fields of the set-up form.
func (r *run) setupFields() []param {
	if field, ok := r.lockField(); ok {
		return append(r.params(), field)
	}
	return r.params()
}

// changeSetup applies the set-up form: first the parameters, and then the lock.
func (s *Simulator) changeSetup(ctx context.Context, r *run, values map[string]string) (any, error) {
	field, _ := r.lockField()
	name := values[field.Name]
	if !slices.Contains(field.Choices, name) {
		return s.setParams(ctx, r, values)
	}
	delete(values, field.Name)
	if name == field.Value {
		return s.setParams(ctx, r, values)
	}
	rec := r.Recording
	var err error
	if !maps.Equal(values, r.Plan.Values()) {
		if rec, err = s.recordWith(ctx, r.Recording, values); err != nil {
			return nil, err
		}
	}
	if rec, err = rec.WithOtherLock(ctx, name, s.progress); err != nil {
		return nil, firstError(err)
	}
	link, err := rec.Link(0)
	if err != nil {
		return nil, err
	}
	s.cache(&run{link, rec, 1})
	return changeResponse{Link: link}, nil
}
