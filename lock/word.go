package lock

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/mistake"
)

// word is a call that recipes can make.
type word struct {
	*definition
	constants arguments // set if the value stands for one call with constant arguments: see link
}

// definition is the signature and implementation of a built-in.
type definition struct {
	name   string
	params []param
	many   int  // the parameter that takes any number of arguments, −1: none
	passes bool // all other arguments are for the function that it calls
	callee int  // the parameter that holds that function
	do     func(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error)

	required   int     // the index of the last required parameter, plus one
	byPosition binding // for calls without keyword arguments

	receiver starlark.Value // of a method; nil for a function

	aliases    map[string][]string // other names of parameters
	hintPrefix string              // of the messages with advice on unknown arguments
}

func (w *word) String() string        { return w.name }
func (*word) Type() string            { return "word" }
func (*word) Freeze()                 {}
func (*word) Truth() starlark.Bool    { return true }
func (w *word) Hash() (uint32, error) { return starlark.String(w.name).Hash() }

// param is a parameter of a word.
type param struct {
	name  string
	kind  kind
	named bool // it can be left out
}

// kind is what an argument must be.
type kind struct {
	is   string
	fits func(starlark.Value) bool
}

// kinds are those of parameters, by their names: a word is written as it is explained.
var kinds = map[string]kind{
	"name":      {"a string", is[starlark.String]},
	"prefix":    {"a string", is[starlark.String]},
	"key":       {"a string", is[starlark.String]},
	"channel":   {"a string", is[starlark.String]},
	"text":      {"a string or a number", isText},
	"value":     {"a string or a number", isText},
	"why":       {"a string", func(v starlark.Value) bool { return isText(v) || is[lost](v) || is[*caught](v) }},
	"errors":    {"an error name or a list of error names", func(v starlark.Value) bool { return isText(v) || is[starlark.Iterable](v) }},
	"ms":        {"a number of milliseconds, up to one year", isTime},
	"px":        {"a number of milliseconds, up to one year", isTime},
	"ttl":       {"a positive number of milliseconds, up to one year", func(v starlark.Value) bool { return isTime(v) && isCount(v) && v != starlark.MakeInt(0) }},
	"timeout":   {"a number of milliseconds, up to one year", isTime},
	"count":     {"a non-negative integer", isCount},
	"nx":        {"True or False", isFlag},
	"names":     {"the result of children() or a list of names", func(v starlark.Value) bool { return is[*names](v) || is[*starlark.List](v) }},
	"script":    {"a string containing Lua code", is[starlark.String]},
	"statement": {"a string containing an SQL statement", is[starlark.String]},
	"keys":      {"a list", is[*starlark.List]},
	"arguments": {"a list", is[*starlark.List]},
	"function":  {"a function", is[starlark.Callable]},
	"until":     {"the result of deadline(ms)", is[*deadline]},
	"source":    {"the result of watch, watch_children or subscribe", func(v starlark.Value) bool { return sourceOf(v) != nil }},
}

func is[T starlark.Value](v starlark.Value) bool { _, ok := v.(T); return ok }
func isFlag(v starlark.Value) bool               { return is[starlark.Bool](v) }
func isNumber(v starlark.Value) bool             { return is[starlark.Int](v) || is[starlark.Float](v) }
func isText(v starlark.Value) bool               { return is[starlark.String](v) || isNumber(v) }
func isCount(v starlark.Value) bool              { n, err := starlark.AsInt32(v); return err == nil && n >= 0 }

func isTime(v starlark.Value) bool {
	f, ok := starlark.AsFloat(v)
	return ok && isNumber(v) && f >= 0 && f <= mostMillis
}

// mostMillis is a year: no wait is longer, and none overflows.
const mostMillis = 366 * 24 * 3600 * 1000

// called makes a word of how it is written: "set(key, value, nx = …, px = …)".
func called(use string) *word {
	name, list, _ := strings.Cut(strings.TrimSuffix(use, ")"), "(")
	w := &word{definition: &definition{name: name, many: -1}}
	for one := range strings.SplitSeq(list, ",") {
		one, _, named := strings.Cut(strings.TrimSpace(one), " = ")
		one, many := strings.CutSuffix(one, " …")
		if many {
			w.many = len(w.params)
		}
		if one == "…" {
			w.passes, w.callee = true, len(w.params)-1
		} else if one != "" {
			w.params = append(w.params, param{one, kinds[one], named})
			if w.many < 0 && !w.passes {
				w.byPosition.fixed++
			}
			if !named && !many {
				w.required = len(w.params)
			}
		}
	}
	return w
}

// use is how the word is written.
func (w *word) use() string {
	var list []string
	for i, p := range w.params {
		switch {
		case i == w.many:
			list = append(list, p.name+" …")
		case p.named:
			list = append(list, p.name+" = …")
		default:
			list = append(list, p.name)
		}
		if w.passes && i == w.callee {
			list = append(list, "…")
		}
	}
	return w.name + "(" + strings.Join(list, ", ") + ")"
}

func (w *word) Name() string { return w.name }

// passed stands for a parameter of the function that a word calls.
const passed = -2

// takes finds which parameter an argument is for: the one at a place, or with a name. −1: none.
func (w *word) takes(place int, name string) int {
	if name != "" {
		place = slices.IndexFunc(w.params, func(p param) bool { return p.name == name || slices.Contains(w.aliases[p.name], name) })
		if place >= 0 && (w.params[place].named || !w.passes) {
			return place
		}
		place = len(w.params)
	}
	switch {
	case w.many >= 0 && name == "":
		return min(place, w.many)
	case place < len(w.params) && !w.params[place].named:
		return place
	case w.passes:
		return passed
	case place < len(w.params):
		return place
	}
	return -1
}

// CallInternal runs the word for the process that calls it.
func (w *word) CallInternal(t *starlark.Thread, args starlark.Tuple, named []starlark.Tuple) (v starlark.Value, err error) {
	l := taskOf(t).lock
	if l == nil {
		return nil, problem("cannot call %s at the top level; call it from a function such as acquire", w.name)
	}
	a := w.constants
	if a.binding == nil {
		if a, err = w.bind(args, named); err != nil {
			return nil, err
		}
	}
	if taskOf(t).hidden == nil {
		v, err = w.do(l, t, a)
	} else {
		v, err = w.doInstrumented(t, a, named)
	}
	if !w.passes {
		l.mayHaveReleased = w.name == "delete" || w.name == "eval" || w.name == "sql" && !isQuery(a.of(0), v)
	}
	return v, err
}

func (w *word) misused(found string) *flaw { return wrong(found, w.use()) }

// unexpected reports a keyword argument that the built-in does not take.
func (w *word) unexpected(name string) *flaw {
	found := fmt.Sprintf("unexpected argument %q in call to %s", name, w.name)
	if hint := hintFor(w.hintPrefix + w.name + "." + name); hint != "" {
		return problem("%s; %s", found, hint)
	}
	return w.misused(found)
}

// fits says what is wrong with an argument, nil if it is right. Nil is one that was left out.
func (w *word) fits(i int, v starlark.Value) error {
	p := &w.params[i]
	if p.named && isOmitted(v) || v == nil && i == w.many || v != nil && p.kind.fits(v) {
		return nil
	}
	return w.badArgument(p, v)
}

func (w *word) badArgument(p *param, v starlark.Value) error {
	switch {
	case v == nil:
		return w.misused(fmt.Sprintf("missing argument %q in call to %s", p.name, w.name))
	case is[starlark.Bytes](v):
		return problem("%s", hints.T("bytes", "function", w.name))
	}
	return wrong(fmt.Sprintf("cannot use %s as the %s argument of %s", shown(v), p.name, w.name), p.kind.is)
}

// shown is a value in an error.
func shown(v starlark.Value) string {
	switch v.(type) {
	case starlark.String, starlark.Int, starlark.Float, starlark.Bool, starlark.NoneType, mode:
		if text := []rune(v.String()); len(text) > 40 {
			return string(text[:40]) + "…"
		}
		return v.String()
	}
	return "a " + v.Type()
}

// examine finds before a run what is wrong with a call, as far as its arguments are known.
func (w *word) examine(m *module, args []syntax.Expr, end syntax.Position, complain func(syntax.Position, error)) {
	given := make([]bool, len(w.params))
	var others []syntax.Expr
	for i, a := range args {
		name, v := splitArgument(a)
		p := w.takes(i, name)
		switch {
		case p == passed:
			others = append(others, a)
			continue
		case p < 0 && name != "":
			f := w.unexpected(name)
			for _, p := range w.params {
				f.suggestion = cmp.Or(f.suggestion, mistake.Nearest(name, []string{p.name}))
			}
			complain(syntax.Start(a), f)
			return
		case p < 0:
			complain(syntax.Start(a), w.misused("too many arguments in call to "+w.name))
			return
		}
		given[p] = true
		if known := m.value(v); known != nil {
			err := w.fits(p, known)
			if err == nil && w.params[p].name == "errors" {
				_, err = parseErrorNames(m.on, known)
			}
			if err == nil && w.params[p].name == "script" {
				err = m.lua(v)
			}
			if err == nil && w.params[p].name == "statement" {
				err = m.sql(v, args[i+1:])
			}
			if err != nil {
				complain(syntax.Start(v), err)
			}
		}
	}
	for i := range w.params {
		if err := w.fits(i, nil); err != nil && !given[i] {
			complain(end, err)
			return
		}
	}
	if w.name == "create" && len(args) == 1 {
		complain(end, errNoMode)
	}
	if w.passes {
		if inner := m.word(args[w.callee]); inner != nil {
			inner.examine(m, others, end, complain)
		}
	}
}
