package scenarios

import (
	"slices"
	"strings"
	"time"

	"lockstep/internal/i18n"
)

// Scenario is a file that has been read and found right. Bind gives its parameters their
// values, and with that everything else.
type Scenario struct {
	File    string
	lesson  bool   // it is an embedded one: File is nothing that a user has
	lock    string // the script that somebody has put in the place of its lock; "": none
	Title   string
	Chapter string // groups lessons
	Goal    string // what a reader will have seen, or can say afterwards
	Tags    []string
	Source  string   // the first of Sources, or ""
	Sources []string // URLs of the documentation and bug reports that the scenario is based on
	Text    string   // of the lesson, Markdown, with its {{expressions}} as written
	Params  []Param
	Beside  string // a parameter with two values: the run stands beside that with the other value; "" for none

	// What depends on parameters stays as it was read; each Bind walks it.
	source   *source
	sections map[string]*node
	scripts  *scripts
}

// About reports whether every word is somewhere in what a reader can know about the scenario beforehand, or in what else is given.
func (s *Scenario) About(words string, more ...string) bool {
	return Matches(words, append([]string{s.Name(), s.Title, s.Chapter, s.Goal, strings.Join(s.Tags, ", ")}, more...)...)
}

// HasWords reports whether every word is somewhere in a text.
func HasWords(text, words string) bool {
	text = strings.ToLower(text)
	return !slices.ContainsFunc(strings.Fields(strings.ToLower(words)), func(w string) bool { return !strings.Contains(text, w) })
}

// Place names the scenario where it may be wrong: its file, or the lesson.
func (s *Scenario) Place() string {
	if s.lesson {
		return "the lesson " + s.Name()
	}
	return s.File
}

// known is what a person calls the scenario.
func (s *Scenario) known() string {
	if s.lesson {
		return s.Place()
	}
	return "the scenario " + s.Name()
}

// Sized reports whether it can be chosen how many want the lock: with the parameter n.
func (s *Scenario) Sized() bool {
	return slices.ContainsFunc(s.Params, func(p Param) bool { return p.Name == "n" && p.Type == Int })
}

// Type is the type of a parameter.
type Type uint8

const (
	Int Type = iota
	Bool
	String
	Duration
)

var typeNames = [...]string{"an integer", "true or false", "a string", "a duration such as 6s or 50ms"}

// String says what a value of the type looks like.
func (t Type) String() string { return typeNames[t] }

// Param is something that whoever runs a scenario may choose.
type Param struct {
	Pos     Pos
	Name    string
	About   string // "" if the scenario does not say
	Type    Type
	Default any   // int, bool, string or time.Duration, as Type says
	Min     any   // nil if there is none; else of the same type, as is Max
	Max     any   // these two for Int and Duration only
	OneOf   []any // if not empty, the only values allowed
}

// Choices are the only values that the parameter takes, as people write them; nil if there are more than one could list.
func (p Param) Choices() []string {
	if len(p.OneOf) == 0 && p.Type == Bool {
		return []string{"false", "true"}
	}
	var all []string
	for _, v := range p.OneOf {
		all = append(all, show(v))
	}
	return all
}

// Allowed says which values the parameter takes: "an integer from 1 to 100".
func (p Param) Allowed() string { return p.allowed(i18n.Source) }

// DisplayAllowed is like Allowed, in the display language.
func (p Param) DisplayAllowed() string { return p.allowed(i18n.Language()) }

func (p Param) allowed(language string) string {
	text, what := i18n.Display.In(language), i18n.TextIn(language, p.Type.String())
	switch {
	case len(p.OneOf) > 0:
		return text.T("allowed.one_of", "values", strings.Join(p.Choices(), ", "))
	case p.Min == nil && p.Max == nil:
		return what
	case p.Type == Duration:
		what = text.T("allowed.duration")
	}
	switch {
	case p.Max == nil:
		what = text.T("allowed.min", "type", what, "min", show(p.Min))
	case p.Min == nil:
		what = text.T("allowed.max", "type", what, "max", show(p.Max))
	default:
		what = text.T("allowed.range", "type", what, "min", show(p.Min), "max", show(p.Max))
	}
	if p.Type == Duration {
		return text.T("allowed.example", "allowed", what, "example", show(p.Default))
	}
	return what
}

// accepts reports whether a value of the parameter's type is one that it takes.
func (p Param) accepts(v any) bool {
	if p.Min != nil && less(v, p.Min) || p.Max != nil && less(p.Max, v) {
		return false
	}
	for _, one := range p.OneOf {
		if v == one {
			return true
		}
	}
	return len(p.OneOf) == 0
}

func less(a, b any) bool {
	switch a := a.(type) {
	case int:
		return a < b.(int)
	case time.Duration:
		return a < b.(time.Duration)
	}
	return false
}
