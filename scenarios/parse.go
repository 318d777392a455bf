package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockstep/internal/text/mistake"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/guess"
	"lockstep/scenarios/internal/yamltree"
)

// sectionNames lists the top-level keys of a scenario file in their conventional order.
var sectionNames = []string{"title", "chapter", "goal", "tags", "questions", "source", "text", "params", "beside", "seed",
	"world", "lock", "locks", "scripts", "processes", "job", "script", "always", "promises", "expect", "card", "mend"}

// Parse reads and validates a scenario. It checks the default parameter values, and then up to 16 other values, one
// parameter at a time: the other value of a boolean, each value in a "oneof" list, and the "min" and "max" bounds.
//
// The error is of type [mistake.Errors].
func Parse(file string, src []byte) (*Scenario, error) {
	return parse(file, src, newRecipeFiles("", nil))
}

func parse(file string, src []byte, recipes *recipeFiles) (*Scenario, error) {
	return parseOutline(file, src, recipes).validate()
}

// validate completes [parse].
func (b *binder) validate() (*Scenario, error) {
	if b.sections != nil {
		b.errs = append(b.errs, b.tryBind(b.missing, nil)...)
		for _, v := range b.trialValues() {
			errs := b.tryBind(b.missing, v.asValues())
			v.explain(errs)
			b.errs = append(b.errs, errs...)
		}
	}
	return b.scenario()
}

// parseOutline parses the parts of a scenario that do not depend on parameters. The rest is validated by Bind.
func parseOutline(file string, src []byte, recipes *recipeFiles) *binder {
	text, root, errs := yamltree.Parse(mistake.Visible(file), src)
	return outlineOf(text, root, errs, recipes)
}

// outlineOf is like [parseOutline], but takes the results of [yamltree.Parse]. It may modify root.
func outlineOf(text *yamltree.Source, root *yamltree.Node, errs []*mistake.Error, recipes *recipeFiles) *binder {
	file := text.File
	b := &binder{Scenario: &Scenario{File: file, source: text, recipes: recipes}, errs: errs}
	if root != nil {
		b.header(root)
	}
	// If treating defaults such as True or "10 s" as booleans or durations makes the file invalid, try them as strings.
	if b.looseDefaults && !b.valid() {
		strict := &binder{Scenario: &Scenario{File: file, source: text, recipes: recipes}, errs: slices.Clone(errs), strictDefaults: true}
		strict.header(root)
		if strict.valid() {
			return strict
		}
	}
	return b
}

// valid reports whether the scenario has no errors so far and binds with its default values.
func (b *binder) valid() bool { return len(b.errs) == 0 && len(b.tryBind(nil, nil)) == 0 }

// scenario returns the parsed scenario, or the errors found so far.
func (b *binder) scenario() (*Scenario, error) {
	if err := mistake.Tidy(b.source.ExplainLookalikes(b.errs, slices.Concat(stepKeywords, taskKeywords))); err != nil {
		return nil, err
	}
	return b.Scenario, nil
}

// header parses the top-level mapping, and those of its sections that do not depend on parameters.
func (b *binder) header(root *yamltree.Node) {
	if isShellTask(root) {
		b.report(root, "this file is a task, not a scenario; open it with lockstep shell "+b.File, "")
		return
	}
	if !root.Has("goal") {
		for i := range root.Fields {
			if f := &root.Fields[i]; f.Key == "summary" { // older files call the goal "summary"
				f.Key = "goal"
			}
		}
	}
	sections, ok := b.fieldsIn(guess.Top, root, "a scenario", sectionNames, "lock", "processes", "script")
	if !ok {
		return
	}
	b.sections = sections
	b.Title = cmp.Or(b.line(sections["title"]), b.Name())
	b.Chapter = b.line(sections["chapter"])
	b.Goal = b.line(sections["goal"])
	if n := sections["source"]; n != nil {
		b.sourceURLs(n)
	}
	if n := sections["tags"]; n != nil {
		for _, item := range b.list(n, "tags") {
			tag := b.line(item)
			if slices.Contains(b.Tags, tag) {
				b.report(item, "duplicate tag "+quote(tag), "")
			}
			b.Tags = append(b.Tags, tag)
		}
	}
	if n := sections["questions"]; n != nil {
		for _, item := range b.list(n, "questions") {
			b.Questions = append(b.Questions, b.line(item))
		}
	}
	if n := sections["text"]; n != nil && b.checkText(n) {
		b.Text = n.Text
	}
	if n := sections["scripts"]; n != nil {
		b.embeddedRecipes(n)
	}
	if n := sections["params"]; n != nil {
		b.declareParams(n)
	}
	if n := sections["beside"]; n != nil {
		b.comparisonParam(n)
	}
}

// isShellTask reports whether a file is a task for the shell. The key "steps" is not enough, because it is a common guess at
// "script". Only a task has a solution, and only its steps all have a condition.
func isShellTask(root *yamltree.Node) bool {
	i := slices.IndexFunc(root.Fields, func(f yamltree.Field) bool { return f.Key == "steps" })
	if i < 0 || root.Has("script") {
		return false
	}
	steps := root.Fields[i].Value.Items
	lacksCondition := func(step *yamltree.Node) bool { return !step.Has("when") }
	return root.Has("solution") || len(steps) > 0 && !slices.ContainsFunc(steps, lacksCondition)
}

// sourceURLs parses one URL or a list of URLs.
func (b *binder) sourceURLs(n *yamltree.Node) {
	items := []*yamltree.Node{n}
	if n.Kind == yamltree.Sequence {
		items = b.list(n, "URLs")
	}
	for _, item := range items {
		url := b.line(item)
		if url != "" && !strings.HasPrefix(url, "https://") && !strings.HasPrefix(url, "http://") {
			b.report(item, item.String(), "a URL that starts with https://")
		}
		b.Sources = append(b.Sources, url)
		b.Source = b.Sources[0]
	}
}

// maxTrials limits the number of non-default values that Parse validates.
const maxTrials = 16

// A trialValue is a parameter value that the user has not chosen, but with which a scenario is bound.
type trialValue struct {
	param  string
	value  any
	reason string // why the value is tried
}

func (v trialValue) asValues() map[string]string {
	return map[string]string{v.param: expression.Format(v.value)}
}

// explain adds the value and the reason for trying it to the errors that it has caused.
func (v trialValue) explain(errs []*mistake.Error) {
	for _, e := range errs {
		e.Found += fmt.Sprintf(" (when %s is %s; %s)", v.param, expression.Format(v.value), v.reason)
	}
}

// trialValues returns the non-default parameter values that Parse validates.
func (s *Scenario) trialValues() []trialValue {
	var list []trialValue
	for _, p := range s.Params {
		add := func(value any, which string) {
			if value != nil && value != p.Default && p.Accepts(value) {
				list = append(list, trialValue{p.Name, value, "the file must be valid for " + which})
			}
		}
		for _, value := range p.OneOf {
			add(value, `every value in "oneof"`)
		}
		if p.Type == Bool {
			add(!p.Default.(bool), "both values of a boolean")
		}
		add(p.Min, `the parameter's "min" too`)
		add(p.Max, `the parameter's "max" too`)
	}
	return list[:min(len(list), maxTrials)]
}

// tryBind binds the scenario with the given values and returns only the errors. The set missing names the parameters
// that have no value because their declarations are invalid.
func (s *Scenario) tryBind(missing map[string]bool, values map[string]string) []*mistake.Error {
	b := &binder{Scenario: s, missing: missing}
	b.bind(values)
	return b.errs
}
