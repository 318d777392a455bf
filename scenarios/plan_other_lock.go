package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"lockstep/internal/recipe"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/yamltree"
)

// A scenario can run with another lock than the one that it was written for. Such a run keeps only the scenario's clients,
// servers and script. An edited lock, in contrast, is still judged by the scenario's expectations. See run_other_lock.go for the run.

// lockSpecificSections lists the sections that describe or judge the scenario's own lock.
var lockSpecificSections = []string{"text", "always", "expect", "card", "mend"}

// mainLocks lists the built-in locks that menus offer, in teaching order.
var mainLocks = []string{"persistent", "herd", "queue", "polling", "queue-marked", "fenced", lockToCopy, "reentrant",
	"redis-naive", "redis", "redis-fenced", "redisson", "redlock", "redlock-unchecked",
	"table", "table-lease", "table-fenced", "table-connection"}

// mainRecipes returns the recipes of mainLocks by name. Each has that name, so that a menu can pass it to
// [Recording.WithOtherLock].
var mainRecipes = sync.OnceValue(func() map[string]*recipe.Recipe {
	all := map[string]*recipe.Recipe{}
	for _, name := range mainLocks {
		r, err := readBundled(name)
		if err != nil {
			panic(err)
		}
		if r.Name != name { // only a recipe that has just been read can differ; the others are shared, and must not be written
			r.Name = name
		}
		all[name] = r
	}
	return all
})

// OtherLock returns the name of the lock that replaces the scenario's own, or "". See [Recording.WithOtherLock].
func (p *Plan) OtherLock() string {
	if p.forChecker || p.Scenario == nil {
		return ""
	}
	return p.Scenario.otherLock
}

// LockChoices returns the main built-in locks that can replace the plan's.
func (p *Plan) LockChoices() (choices []*recipe.Recipe) {
	if p.Scenario.source == nil || !p.UsesLock() {
		return nil
	}
	needsOwnFunction := p.hasTask(func(t *JobTask) bool { return t.Does == doRun })
	if p.Exercise.Blank || needsOwnFunction || p.ordersEvents() {
		return nil
	}
	for _, name := range mainLocks {
		r := mainRecipes()[name]
		isUnchangedCopy := p.Lock == name+".star" && p.Recipe.Sources[0].Text == r.Sources[0].Text
		isCurrent := p.Lock == name || isUnchangedCopy
		if r.On == p.Recipe.On && !isCurrent {
			choices = append(choices, r)
		}
	}
	return choices
}

// ordersEvents reports whether the script chooses single messages or timers, which another lock does not have.
func (p *Plan) ordersEvents() bool {
	return p.forChecker || slices.ContainsFunc(flatten(p.Script, nil), func(in instruction) bool {
		if in.step == nil {
			return false
		}
		return in.step.Kind == Take || in.step.Kind == Fire
	})
}

// withOtherLock returns a plan like p for a built-in lock, or for one of the given recipe files.
func (p *Plan) withOtherLock(name string, recipes *recipeFiles) (*Plan, error) {
	if p.ordersEvents() {
		return nil, errors.New("this scenario orders the messages and timers of its own lock, so it cannot run with another; use lockstep check to test that lock")
	}
	s, err := p.Scenario.withOtherLock(name, recipes)
	if err != nil {
		return nil, err
	}
	return s.Bind(p.Values())
}

func (s *Scenario) withOtherLock(name string, recipes *recipeFiles) (*Scenario, error) {
	section, recipe, err := readOtherLock(name, recipes)
	if err != nil {
		return nil, err
	}
	written := cmp.Or(s.written, s.unedited, s)
	other := *written
	other.written = written
	other.otherLock = name
	other.otherRecipe = recipe
	other.recipes = recipes
	other.Goal = ""
	other.Text = ""
	other.Beside = ""
	other.sections = maps.Clone(written.sections)
	other.sections["lock"] = &yamltree.Node{Kind: yamltree.Scalar, Pos: written.sections["lock"].Pos, Text: section, Quoted: true}
	for _, key := range lockSpecificSections {
		delete(other.sections, key)
	}
	return &other, nil
}

// readOtherLock returns a recipe, and the text of a "lock" section that selects it.
func readOtherLock(name string, recipes *recipeFiles) (section string, r *recipe.Recipe, err error) {
	if r, ok := recipe.Find(name); ok {
		return name, r, nil
	}
	file := name
	if !recipe.IsScript(name) {
		file += ".star" // some recipes of the lessons are not listed by name
	}
	if _, err := recipes.open(file); err != nil {
		if recipe.IsScript(name) {
			return "", nil, fmt.Errorf("cannot open recipe %s: %v", quote(name), err)
		}
		return "", nil, unknownLockError(name, "")
	}
	r, err = recipe.Read(file, recipes.open)
	return file, r, err
}

// checkOtherLock returns an error if the other lock does not fit the scenario with the given parameter values.
func (s *Scenario) checkOtherLock(values map[string]string) error {
	own, err := s.written.Bind(values)
	if err != nil {
		return err
	}
	if !own.UsesLock() {
		return fmt.Errorf("no client of %s acquires a lock, so it cannot run with another one", s.Name())
	}
	if own.Recipe.On != s.otherRecipe.On {
		return s.otherServiceError(own)
	}
	if !s.otherRecipe.IsLock() {
		return fmt.Errorf("%s:1:1: missing function acquire(my); a lock must define both acquire and release", s.otherLock)
	}
	for _, name := range own.Recipe.RunnableFuncs() {
		isCalled := own.hasTask(func(t *JobTask) bool { return t.Does == doRun && t.Run == name })
		if isCalled && !slices.Contains(s.otherRecipe.RunnableFuncs(), name) {
			return fmt.Errorf("the clients of %s call the function %s, which the lock %s does not define", s.Name(), quote(name), s.otherLock)
		}
	}
	return nil
}

// otherServiceError says that the other lock needs another service than own has, and which parameter selects it, if any.
func (s *Scenario) otherServiceError(own *Plan) error {
	needed := s.otherRecipe.On
	for _, param := range s.Params {
		variants, _ := own.variants(param) // a variant that does not bind is no advice
		for _, v := range variants {
			if v.Recipe.On == needed {
				setting := param.Name + "=" + expression.Format(v.Params[param.Name])
				return fmt.Errorf("the lock %s needs %v, which this scenario has only with --set %s", s.otherLock, needed, setting)
			}
		}
	}
	return fmt.Errorf("%s uses %v, but this run uses %v", s.otherLock, needed, own.Recipe.On)
}
