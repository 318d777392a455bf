package recipe

import (
	"iter"
	"slices"
	"strings"

	"go.starlark.net/starlark"

	"lockstep/internal/recipe/observe"
	"lockstep/internal/record/recipelog"
)

// This file records how a recipe reaches its decisions: which lines test, sort and store. Its requests do not show that,
// and package internal/analysis/cause needs it to name a faulty line.

func testOf(line *observe.Line) recipelog.Test {
	switch {
	case line.Ranks:
		return recipelog.Ranking
	case line.Compares:
		return recipelog.Comparison
	case line.Role == observe.Test:
		return recipelog.Condition
	}
	return recipelog.NoTest
}

// noteStored records the value that a line has given to a field of "my", if it sets one.
func (r *reporter) noteStored(line *observe.Line, v starlark.Value) {
	if line.Field != "" {
		text, _ := starlark.AsString(v)
		r.replace(recipelog.Aside{Kind: recipelog.Stored, Line: line.Number, Function: line.Field, Text: text, Remark: show(v)})
	}
}

// reportingOrder wraps "sorted" or "min", so that a recipe that reports its values also reports the resulting order.
func reportingOrder(b *starlark.Builtin) *starlark.Builtin {
	return starlark.NewBuiltin(b.Name(), func(t *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, kwargs []starlark.Tuple) (starlark.Value, error) {
		result, err := b.CallInternal(t, args, kwargs)
		l := taskOf(t).lock
		if err != nil || l == nil || l.reporter == nil || len(args) != 1 || hasKeyword(kwargs, "reverse") {
			return result, err
		}
		kind := recipelog.SortedByName
		if hasKeyword(kwargs, "key") {
			kind = recipelog.SortedByKey
		}
		if b.Name() == "sorted" {
			l.reporter.noteOrder(t, kind, "", result.(*starlark.List).Elements())
		} else if all, ok := args[0].(starlark.Iterable); ok {
			l.reporter.noteOrder(t, kind, "", startingWith(result, all))
		}
		return result, nil
	})
}

func hasKeyword(kwargs []starlark.Tuple, name string) bool {
	return slices.ContainsFunc(kwargs, func(pair starlark.Tuple) bool { return pair[0] == starlark.String(name) })
}

// startingWith yields first, and then every element of all. That is as much of an order as "min" determines.
func startingWith(first starlark.Value, all starlark.Iterable) iter.Seq[starlark.Value] {
	return func(yield func(starlark.Value) bool) {
		if yield(first) {
			starlark.Elements(all)(yield)
		}
	}
}

// maxOrderedNames is more than the znodes of any counterexample. A longer list is not recorded.
const maxOrderedNames = 64

// noteOrder records the order of some names. An item may also be a pair of a key and a name. prefix is that of
// by_number, or "".
func (r *reporter) noteOrder(t *starlark.Thread, kind recipelog.Kind, prefix string, items iter.Seq[starlark.Value]) {
	var names []string
	for item := range items {
		if pair, ok := item.(starlark.Tuple); ok && len(pair) == 2 {
			item, kind = pair[1], recipelog.SortedByKey
		}
		name, isString := starlark.AsString(item)
		if !isString || len(names) == maxOrderedNames {
			return
		}
		names = append(names, name)
	}
	r.replace(r.lock.locate(t.CallStack(), recipelog.Aside{Kind: kind, Text: strings.Join(names, "\n"), Remark: prefix}))
}

// callerOfWrapper returns the line of the main file that has passed a built-in to the running function, such as a helper
// for retries. It returns 0 if that function has no such argument.
func (l *Lock) callerOfWrapper(t *starlark.Thread) int32 {
	isWrapped := false
	for depth := range t.CallStackDepth() {
		frame := t.DebugFrame(depth)
		function, ok := frame.Callable().(*starlark.Function)
		switch {
		case !ok:
		case receivesBuiltin(frame, function):
			isWrapped = true
		case isWrapped && frame.Position().Filename() == l.recipe.Sources[0].File:
			return frame.Position().Line
		default:
			return 0
		}
	}
	return 0
}

func receivesBuiltin(frame starlark.DebugFrame, function *starlark.Function) bool {
	for i := range function.NumParams() {
		_, argument := frame.Local(i)
		if is[starlark.Callable](argument) && !is[*starlark.Function](argument) {
			return true
		}
	}
	return false
}
