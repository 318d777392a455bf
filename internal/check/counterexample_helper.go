package check

import (
	"regexp"
	"slices"
	"strings"

	"go.starlark.net/syntax"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/record/recipelog"
	"lockstep/trace"
)

// This file keeps a verdict from blaming a correct helper that an exercise has given to the learner.

// learnerLine returns the line of a cause or, if that is in such a helper, the line that has called the helper.
func (ce *Counterexample) learnerLine(c cause.Cause, asides []recipelog.Aside) int {
	if c.Line == 0 || !isExercise(ce.Run.Plan) {
		return c.Line
	}
	answer := outlineOf(ce.Run.Plan.Recipe.Sources[0].Text)
	helper := answer.functionAt[c.Line]
	if !ce.isGivenHelper(answer, helper, c.Kind) {
		return c.Line
	}
	t := ce.Run.Trace
	decisive := t.Len() // the first call from this event on is at fault, or else the last call
	if c.Kind == cause.UnrecognizedOrphan {
		decisive = creationOf(t, c.Znode)
	}
	var latestCall, blamed int
	for _, a := range asides {
		switch line := int(a.Line); {
		case t.Name(trace.Node(a.Node)) != c.Client:
		case slices.Contains(answer.uses[helper], line):
			latestCall = line
		case line == c.Line && a.Before > decisive:
			return latestCall
		case line == c.Line:
			blamed = latestCall
		}
	}
	return blamed
}

// isGivenHelper reports whether a function of an answer comes from the exercise, and is not what the learner must fix.
// That is so if the starter defines it without using it. A search for an orphan is also correct if the solution has it,
// and then its caller has passed the wrong mark.
func (ce *Counterexample) isGivenHelper(answer outline, name string, kind cause.Kind) bool {
	p := ce.Run.Plan
	starter := outlineOf(p.Exercise.StarterText())
	switch {
	case name == "", slices.Contains(recipelog.EntryPoints, name):
		return false
	case starter.code[name] == answer.code[name] && len(starter.uses[name]) == 0:
		return true
	case kind != cause.UnrecognizedOrphan, p.Exercise.Solution == nil:
		return false
	}
	return outlineOf(p.Exercise.Solution.Inlined()).code[name] == answer.code[name]
}

// creationOf returns the last event that creates a znode, or the length of the trace if there is none.
func creationOf(t *trace.Trace, path string) int {
	return lastEvent(t, func(_ *trace.Cursor, e *trace.Event) bool {
		for z := range trace.ChangesOf[*trace.ZnodeChange](e.Changes) {
			if z.Key.Path == path && z.Old.Mode == trace.NoZnode {
				return true
			}
		}
		return false
	})
}

// An outline describes the top-level functions of a recipe.
type outline struct {
	functionAt map[int]string    // by line
	code       map[string]string // by name; without blank lines and comments, which the editor translates
	uses       map[string][]int  // by identifier, the lines of other functions that mention it
}

// outlineOf returns the outline of a recipe's text, which is empty if the text is not valid.
func outlineOf(text string) outline {
	o := outline{functionAt: map[int]string{}, code: map[string]string{}, uses: map[string][]int{}}
	file, err := (&syntax.FileOptions{While: true}).Parse("", text, 0)
	if err != nil {
		return o
	}
	for _, statement := range file.Stmts {
		if def, ok := statement.(*syntax.DefStmt); ok {
			start, end := def.Span()
			for line := start.Line; line <= end.Line; line++ {
				o.functionAt[int(line)] = def.Name.Name
			}
		}
	}
	for i, line := range strings.Split(text, "\n") {
		o.addLine(i+1, line)
	}
	return o
}

func (o outline) addLine(number int, text string) {
	function := o.functionAt[number]
	code := strings.TrimRight(codeBeforeComment.FindString(text), " \t\r")
	if function == "" || code == "" {
		return
	}
	o.code[function] += code + "\n"
	for _, name := range stringOrName.FindAllString(code, -1) {
		if name != function {
			o.uses[name] = append(o.uses[name], number)
		}
	}
}

// Both patterns match a string literal as a whole, so that its text counts neither as a comment nor as a name.
var (
	codeBeforeComment = regexp.MustCompile(`^("[^"]*"|'[^']*'|[^#])*`)
	stringOrName      = regexp.MustCompile(`"[^"]*"|'[^']*'|[\w.]+`)
)
