package scenarios

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/yamltree"
)

// A Scenario is a parsed and validated scenario file. Call [Scenario.Bind] to obtain a [Plan] that can be run.
type Scenario struct {
	File       string
	isLesson   bool      // whether it is an embedded lesson, for which File is not a path on disk
	edition    int       // of a lesson, or 0 if it comes from a saved run
	isShell    bool      // whether it stands in for a shell session, which has no source
	editedLock string    // name of the user's recipe that replaces the lock, or ""
	unedited   *Scenario // the scenario before the lock was replaced, or nil
	Title      string    // defaults to the file's name
	Chapter    string    // the heading under which the lesson is listed, or ""
	Goal       string    // the learning objective, or ""
	Tags       []string
	Questions  []string // what users ask that the scenario answers, in their words
	Source     string   // the first of Sources, or ""
	Sources    []string // URLs of the documentation and bug reports that the scenario is based on
	Text       string   // the lesson's text in Markdown, with {{expressions}} unevaluated
	Params     []Param
	Beside     string // the parameter to vary in a side-by-side comparison, or ""

	// The sections that depend on parameters are kept as YAML nodes, which each call to Bind evaluates.
	source   *yamltree.Source
	sections map[string]*yamltree.Node
	recipes  *recipeFiles

	// These are set if the scenario runs with another lock, whose files are then in recipes. See plan_other_lock.go.
	otherLock   string // the name of a built-in lock or a recipe file
	otherRecipe *recipe.Recipe
	written     *Scenario // the scenario with its own lock

	adaptsServers bool // the servers get what the other lock needs; see plan_lock_needs.go
}

// Pos is a position in a scenario file. Line and Column are 1-based, and columns count characters.
type Pos struct{ Line, Column int }

// Location identifies the scenario in error messages. It returns "the lesson NAME" for an embedded lesson, and the file
// name otherwise.
func (s *Scenario) Location() string {
	if s.isLesson {
		return "the lesson " + s.Name()
	}
	return s.File
}

// description returns "the lesson" or "the scenario", followed by the name.
func (s *Scenario) description() string {
	if s.isLesson {
		return s.Location()
	}
	return "the scenario " + s.Name()
}

// HasClientCount reports whether the scenario has the integer parameter n, which by convention sets the number of
// clients.
func (s *Scenario) HasClientCount() bool {
	return slices.ContainsFunc(s.Params, func(p Param) bool { return p.Name == "n" && p.Type == Int })
}

// ParamType is the type of a parameter.
type ParamType uint8

const (
	Int ParamType = iota
	Bool
	String
	Duration
)

var typeNames = [...]string{"an integer", "true or false", "a string", "a duration such as 6s or 50ms"}

// String describes the values of the type, for error messages.
func (t ParamType) String() string { return typeNames[t] }

// A Param is a parameter that the user can set when running a scenario.
type Param struct {
	Pos     Pos
	Name    string
	About   string // optional description
	Type    ParamType
	Default any   // an int, bool, string or time.Duration, according to Type
	Min     any   // lower bound of an Int or Duration, or nil
	Max     any   // upper bound of an Int or Duration, or nil
	OneOf   []any // if not empty, the only values allowed
}

// Choices returns the allowed values as strings if the parameter is a boolean or has a "oneof" list, and nil otherwise.
func (p Param) Choices() []string {
	if len(p.OneOf) == 0 && p.Type == Bool {
		return []string{"false", "true"}
	}
	var all []string
	for _, v := range p.OneOf {
		all = append(all, expression.Format(v))
	}
	return all
}

// Allowed describes the values that the parameter accepts, such as "an integer from 1 to 100".
func (p Param) Allowed() string { return p.allowed(i18n.SourceLanguage) }

// DisplayAllowed is like Allowed, in the display language.
func (p Param) DisplayAllowed() string { return p.allowed(i18n.Language()) }

func (p Param) allowed(language string) string {
	text, desc := i18n.Display.In(language), i18n.TextIn(language, p.Type.String())
	switch {
	case len(p.OneOf) > 0:
		return text.T("allowed.one_of", "values", strings.Join(p.Choices(), ", "))
	case p.Min == nil && p.Max == nil:
		return desc
	case p.Type == Duration:
		desc = text.T("allowed.duration")
	}
	switch {
	case p.Max == nil:
		desc = text.T("allowed.min", "type", desc, "min", expression.Format(p.Min))
	case p.Min == nil:
		desc = text.T("allowed.max", "type", desc, "max", expression.Format(p.Max))
	default:
		desc = text.T("allowed.range", "type", desc, "min", expression.Format(p.Min), "max", expression.Format(p.Max))
	}
	if p.Type == Duration {
		return text.T("allowed.example", "allowed", desc, "example", expression.Format(p.Default))
	}
	return desc
}

// Accepts reports whether v, which must have the parameter's type, satisfies its constraints.
func (p Param) Accepts(v any) bool { return isAllowedValue(v, p.Min, p.Max, p.OneOf) }

// WithExpectation returns a copy of the scenario whose only final expectation is the expression cond, and whose card
// shows the given observation. The observation is text with {{expressions}}, which can use the same names as cond.
func (s *Scenario) WithExpectation(cond, observation string) *Scenario {
	line := func(text string) *yamltree.Node {
		return &yamltree.Node{Kind: yamltree.Scalar, Text: text, Quoted: true}
	}
	c := *s
	c.sections = maps.Clone(s.sections)
	c.sections["expect"] = &yamltree.Node{Kind: yamltree.Sequence, Items: []*yamltree.Node{line(cond)}}
	c.sections["card"] = &yamltree.Node{Kind: yamltree.Mapping, Fields: []yamltree.Field{
		{Key: "term", Value: line(s.Title)}, {Key: "means", Value: line(cmp.Or(s.Goal, s.Title))}, {Key: "saw", Value: line(observation)}}}
	return &c
}
