package player

import (
	"reflect"
	"slices"
	"strconv"
	"time"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// A preset is a value of a parameter that one key selects.
type preset struct {
	key, param string
	value      any
	name       string // key of the message that names it
}

// presets lists the common changes to a set-up. Of those with the same key, the menu has the first that changes the run.
var presets = []preset{
	{"S", "servers", 3, "setup.servers"},
	{"S", "servers", 1, "setup.server"},
	{"N", "n", 50, "setup.clients"},
	{"T", "timeout", 2 * time.Second, "setup.timeout"},
	{"U", "timeout", 30 * time.Second, "setup.timeout"},
	{"J", "jitter", time.Millisecond, "setup.jitter"},
}

// fits reports whether a parameter accepts the preset's value. A scenario may give the preset's name to one of another type.
func (p preset) fits(param scenarios.Param) bool {
	isSameType := reflect.TypeOf(p.value) == reflect.TypeOf(param.Default)
	return isSameType && param.Accepts(p.value)
}

// describe returns the name of a preset in the menu, and its value as for --set.
func (p preset) describe() (name, value string) {
	if d, ok := p.value.(time.Duration); ok {
		return msg.T(p.name, "n", d.Seconds(), "ms", d.Milliseconds()), fault.Duration(d)
	}
	n := p.value.(int)
	return msg.T(p.name, "n", n), strconv.Itoa(n)
}

// setupEntries returns the entries that start the scenario again with another value of a parameter.
func (src moveSource) setupEntries() (entries []pickerEntry) {
	plan := src.branch.rec.Plan
	params := src.changeableParams()
	offered := map[string]bool{}
	offer := func(key, name string, param scenarios.Param, value string) {
		setting := param.Name + "=" + value
		if value != plan.Values()[param.Name] && !offered[setting] {
			offered[setting] = true
			entries = append(entries, pickerEntry{key: key, name: name, about: describeParam(param), request: setValue{param, value}})
		}
	}
	for _, p := range presets {
		if requested, ok := p.value.(time.Duration); ok && p.param == "timeout" { // offer what the servers will grant
			p.value = plan.World.TimeoutRange.Negotiate(requested, plan.World.Tick)
		}
		i := slices.IndexFunc(params, func(param scenarios.Param) bool { return param.Name == p.param })
		isKeyTaken := slices.ContainsFunc(entries, func(e pickerEntry) bool { return e.key == p.key })
		if i >= 0 && !isKeyTaken && p.fits(params[i]) {
			name, value := p.describe()
			offer(p.key, name, params[i], value)
		}
	}
	for _, param := range params {
		for _, value := range param.Choices() {
			offer("", param.Name+" = "+value, param, value)
		}
		if param.Choices() == nil {
			entries = append(entries, pickerEntry{name: param.Name + " = …", about: describeParam(param), request: askForValue{param}})
		}
	}
	for i := range entries {
		entries[i].column = setupColumn
	}
	return append(entries, src.lockEntries()...)
}

var otherLockText = i18n.Area("otherlock")

// lockEntries returns the entries that repeat the run with another lock. The course has none, because one may be the answer to an
// exercise.
func (src moveSource) lockEntries() (entries []pickerEntry) {
	if src.item != nil || src.branch.rec.CheckEditable() != nil {
		return nil
	}
	for _, recipe := range src.branch.rec.Plan.LockChoices() {
		entries = append(entries, pickerEntry{
			name:    recipe.Name,
			column:  lockColumn,
			about:   otherLockText.T("entry.about", "title", i18n.Text(recipe.Title)),
			request: useLock{recipe.Name},
		})
	}
	return entries
}

// changeableParams returns the parameters that the menu offers. The script of a counterexample fits only its own values. The
// course offers only those of the presets, because another one may select the fix that an exercise asks for.
func (src moveSource) changeableParams() []scenarios.Param {
	plan := src.branch.rec.Plan
	if isScheduled(plan) || isExerciseItem(src.item) || plan.Exercise.Blank || src.branch.rec.IsShell() {
		return nil
	}
	if src.item == nil {
		return plan.Scenario.Params
	}
	return slices.DeleteFunc(slices.Clone(plan.Scenario.Params), func(param scenarios.Param) bool {
		return !slices.ContainsFunc(presets, func(p preset) bool { return p.param == param.Name })
	})
}

func describeParam(param scenarios.Param) string {
	if param.About == "" {
		return param.DisplayAllowed()
	}
	return i18n.Text(param.About)
}
