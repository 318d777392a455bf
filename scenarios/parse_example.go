package scenarios

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"lockstep/internal/recipe"
	"lockstep/scenarios/internal/guess"
	"lockstep/scenarios/internal/yamltree"
)

// This file adapts the examples of package guess to what the author wrote.

// examplesFor returns the text that follows "did you mean" for an unknown key of the mapping n, if the key stands for a
// whole entry rather than for one of the usable keys. Otherwise it returns "". The value's form chooses among meanings.
func (b *binder) examplesFor(at guess.Place, n *yamltree.Node, f yamltree.Field, usable []string) string {
	var fitting []string
	fallback := ""
	for _, hint := range guess.For(at, f.Key) {
		if slices.Contains(usable, hint.Word) {
			fallback = ""
			break
		}
		if hint.Example == "" || hint.Setting != "" && !b.mayUseSetting(n, hint.Setting) {
			continue
		}
		text, keepsValue := b.fillExample(hint, f.Value)
		text = placeExample(at, hint.MovesTo, text)
		if keepsValue {
			fitting = append(fitting, text)
		}
		fallback = cmp.Or(fallback, text)
	}
	return cmp.Or(strings.Join(fitting, " or "), fallback)
}

// mayUseSetting reports whether a key of "world" can affect the scenario's lock. Before there is a plan, root must be the
// top-level mapping.
func (b *binder) mayUseSetting(root *yamltree.Node, key string) bool {
	plan := b.plan
	if plan == nil {
		plan = &Plan{Scenario: b.Scenario, Recipe: new(recipe.Recipe)}
		i := slices.IndexFunc(root.Fields, func(f yamltree.Field) bool { return f.Key == "lock" })
		if i >= 0 && !isComputed(root.Fields[i].Value) {
			b.accepts(func(trial *binder) {
				trial.plan = plan
				trial.lock(root.Fields[i].Value)
			})
		}
	}
	isUnknown := len(plan.Recipe.Sources) == 0
	return isUnknown || plan.usesSetting(key)
}

func isComputed(n *yamltree.Node) bool { return strings.HasPrefix(n.Text, "=") }

// placeExample quotes an example, and says where it belongs if that is not at the guess.
func placeExample(at, movesTo guess.Place, text string) string {
	if cmp.Or(movesTo, at) == guess.Step {
		text = "- " + text
	}
	switch text = `"` + text + `"`; movesTo {
	case guess.Top:
		return text + " at the top level"
	case guess.Step:
		return text + " in the script"
	}
	return text
}

// fillExample returns a hint's example with the author's value in the first slot of its form, if there is one.
func (b *binder) fillExample(hint guess.Hint, value *yamltree.Node) (text string, keepsValue bool) {
	text = hint.Fill(func(form guess.Form, sample string) string {
		if own := b.valueAs(form, value); own != "" && !keepsValue {
			keepsValue = true
			return own
		}
		return strings.ReplaceAll(sample, "c1", b.someClient())
	})
	return text, keepsValue
}

// someClient returns the name of a client for use in an example.
func (b *binder) someClient() string {
	if b.plan == nil || len(b.plan.Processes) == 0 {
		return "c1"
	}
	return b.plan.Processes[0]
}

// valueAs returns a value as it is written in a slot, or "" if it has another form. A bare keyword has no value: n is nil.
func (b *binder) valueAs(form guess.Form, n *yamltree.Node) string {
	if n == nil {
		return ""
	}
	isOfType := func(t ParamType) bool {
		_, err := t.parse(n.Text)
		return n.Kind == yamltree.Scalar && err == nil || isComputed(n)
	}
	fits := false
	switch form {
	case guess.Duration:
		fits = isOfType(Duration)
	case guess.Count:
		fits = isOfType(Int)
	case guess.Clients:
		fits = isOfType(Int) || n.Kind != yamltree.Scalar
	case guess.Target:
		fits = b.isTarget(n.Text)
	case guess.Mapping:
		fits = n.Kind == yamltree.Mapping
	case guess.List:
		fits = n.Kind == yamltree.Sequence
	case guess.Text:
		fits = n.Text != ""
	case guess.LockName:
		if isBundled(n.Text) {
			return n.Text
		}
		return guess.Word(guess.Lock, n.Text)
	}
	if !fits {
		return ""
	}
	const maxLength = 60 // keeps a suggestion readable
	if text := flowText(n); utf8.RuneCountInString(text) <= maxLength {
		return text
	}
	return "…"
}

// numberedName matches the default names of clients and servers.
var numberedName = regexp.MustCompile(`^(c|r|s|zk)\d+$`)

// isTarget reports whether a word names a client or a server. Before they are known, it goes by the spelling.
func (b *binder) isTarget(word string) bool {
	if word == TheHolder {
		return true
	}
	if b.plan == nil || len(b.plan.Processes) == 0 {
		return numberedName.MatchString(word)
	}
	return slices.Contains(b.plan.Processes, word) || slices.Contains(b.plan.Servers, word)
}

// plainInFlow matches text that needs no quotes inside braces.
var plainInFlow = regexp.MustCompile(`^-?[\pL\d/=][\pL\d_./ =+*-]*$`)

// flowText returns a value as YAML on one line.
func flowText(n *yamltree.Node) string {
	var parts []string
	switch n.Kind {
	case yamltree.Sequence:
		for _, item := range n.Items {
			parts = append(parts, flowText(item))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case yamltree.Mapping:
		for _, f := range n.Fields {
			parts = append(parts, flowScalar(f.Key)+": "+flowText(f.Value))
		}
		return "{" + strings.Join(parts, ", ") + "}"
	}
	return flowScalar(n.Text)
}

func flowScalar(text string) string {
	text = strings.Join(strings.Fields(text), " ")
	if plainInFlow.MatchString(text) {
		return text
	}
	return "'" + strings.ReplaceAll(text, "'", "''") + "'"
}
