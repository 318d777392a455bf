package recipe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
	"lockstep/internal/text/mistake"
	"lockstep/internal/text/termtext"
)

// builtin is a function that Lockstep provides to recipes. It implements [starlark.Callable].
type builtin struct {
	*builtinDef
	constants arguments // arguments that module.link bound in advance, if any
}

// builtinDef is the signature and implementation of a built-in.
type builtinDef struct {
	name         string
	params       []param
	variadic     int  // index of the variadic parameter, or -1
	forwardsArgs bool // extra arguments are forwarded to a function argument
	calleeIndex  int  // index of the parameter that holds that function
	impl         func(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error)

	minArgs           int     // index of the last required parameter, plus one
	positionalBinding binding // shared by all calls without keyword arguments

	receiver starlark.Value // receiver of a method; nil for a function

	aliases    map[string][]string // alternative names, by parameter name
	hintPrefix string              // key prefix of the hints for unknown keywords and for arguments of the wrong type
}

func (b *builtin) String() string        { return b.name }
func (*builtin) Type() string            { return "function" }
func (*builtin) Freeze()                 {}
func (*builtin) Truth() starlark.Bool    { return true }
func (b *builtin) Hash() (uint32, error) { return starlark.String(b.name).Hash() }

// param is a parameter of a built-in.
type param struct {
	name     string
	kind     paramKind
	optional bool
}

// paramKind describes the values that a parameter accepts.
type paramKind struct {
	description string
	accepts     func(starlark.Value) bool
}

// paramKinds maps parameter names to their kinds, so that a built-in's documented signature also defines its types.
var paramKinds = map[string]paramKind{
	"name":      {"a string", is[starlark.String]},
	"prefix":    {"a string", is[starlark.String]},
	"key":       {"a string", is[starlark.String]},
	"channel":   {"a string", is[starlark.String]},
	"text":      {"a string or a number", isStringOrNumber},
	"value":     {"a string or a number", isStringOrNumber},
	"why":       {"a string", func(v starlark.Value) bool { return isStringOrNumber(v) || is[lostReply](v) || is[*caughtError](v) }},
	"errors":    {"an error name or a list of error names", func(v starlark.Value) bool { return isStringOrNumber(v) || is[starlark.Iterable](v) }},
	"ms":        {"a number of milliseconds, up to one year", isDuration},
	"px":        {"a number of milliseconds, up to one year", isDuration},
	"ttl":       {"a whole number of milliseconds from 1 to 2147483647", func(v starlark.Value) bool { return isDuration(v) && isCount(v) && v != starlark.MakeInt(0) }},
	"timeout":   {"a number of milliseconds, up to one year", isDuration},
	"count":     {"an integer from 0 to 2147483647", isCount},
	"nx":        {"True or False", isBool},
	"names":     {"the result of children() or a list of names", isNameList},
	"script":    {"a string containing Lua code", is[starlark.String]},
	"statement": {"a string containing an SQL statement", is[starlark.String]},
	"keys":      {"a list", is[*starlark.List]},
	"arguments": {"a list", is[*starlark.List]},
	"function":  {"a function", is[starlark.Callable]},
	"until":     {"the result of deadline(ms)", is[*deadline]},
	"source":    {"the result of subscribe(channel)", isSource},
}

func is[T starlark.Value](v starlark.Value) bool { _, ok := v.(T); return ok }
func isBool(v starlark.Value) bool               { return is[starlark.Bool](v) }
func isNumber(v starlark.Value) bool             { return is[starlark.Int](v) || is[starlark.Float](v) }
func isStringOrNumber(v starlark.Value) bool     { return is[starlark.String](v) || isNumber(v) }
func isSource(v starlark.Value) bool             { return sourceOf(v) != nil }
func isCount(v starlark.Value) bool              { n, err := starlark.AsInt32(v); return err == nil && n >= 0 }

func isNameList(v starlark.Value) bool {
	return is[*childNames](v) || is[*starlark.List](v) || is[starlark.Tuple](v)
}

func isDuration(v starlark.Value) bool {
	f, ok := starlark.AsFloat(v)
	return ok && isNumber(v) && f >= 0 && f <= maxMillis
}

// maxMillis is 366 days in milliseconds. It limits the durations that a recipe passes to built-ins, which prevents
// overflow.
const maxMillis = 366 * 24 * 3600 * 1000

// parseSignature returns a built-in, without an implementation, for a signature such as "set(key, value, nx = …)". The
// form "name = …" marks an optional parameter, "name …" a variadic one, and a lone "…" the arguments that are forwarded
// to the preceding function parameter.
func parseSignature(signature string) *builtin {
	name, list, _ := strings.Cut(strings.TrimSuffix(signature, ")"), "(")
	b := &builtin{builtinDef: &builtinDef{name: name, variadic: -1}}
	for item := range strings.SplitSeq(list, ",") {
		item, _, optional := strings.Cut(strings.TrimSpace(item), " = ")
		item, variadic := strings.CutSuffix(item, " …")
		if variadic {
			b.variadic = len(b.params)
		}
		if item == "…" {
			b.forwardsArgs, b.calleeIndex = true, len(b.params)-1
		} else if item != "" {
			b.params = append(b.params, param{item, paramKinds[item], optional})
			if b.variadic < 0 && !b.forwardsArgs {
				b.positionalBinding.numFixed++
			}
			if !optional && !variadic {
				b.minArgs = len(b.params)
			}
		}
	}
	return b
}

// signature returns the built-in's signature in the form that parseSignature accepts.
func (b *builtin) signature() string {
	var list []string
	for i, p := range b.params {
		switch {
		case i == b.variadic:
			list = append(list, p.name+" …")
		case p.optional:
			list = append(list, p.name+" = …")
		default:
			list = append(list, p.name)
		}
		if b.forwardsArgs && i == b.calleeIndex {
			list = append(list, "…")
		}
	}
	return b.name + "(" + strings.Join(list, ", ") + ")"
}

func (b *builtin) Name() string { return b.name }

// forwardedParam is the result of paramIndex for an argument that the built-in forwards to its callee.
const forwardedParam = -2

// paramIndex returns the index of the parameter that receives an argument, given its keyword or, if name is empty, its
// position. It returns forwardedParam for a forwarded argument, and -1 if no parameter matches.
func (b *builtin) paramIndex(pos int, name string) int {
	if name != "" {
		pos = slices.IndexFunc(b.params, func(p param) bool { return p.name == name || slices.Contains(b.aliases[p.name], name) })
		if pos >= 0 && (b.params[pos].optional || !b.forwardsArgs) {
			return pos
		}
		pos = len(b.params)
	}
	switch {
	case b.variadic >= 0 && name == "":
		return min(pos, b.variadic)
	case pos < len(b.params) && !b.params[pos].optional:
		return pos
	case b.forwardsArgs:
		return forwardedParam
	case pos < len(b.params):
		return pos
	}
	return -1
}

// CallInternal runs the built-in on behalf of the client that owns the thread.
func (b *builtin) CallInternal(t *starlark.Thread, args starlark.Tuple, kwargs []starlark.Tuple) (v starlark.Value, err error) {
	task := taskOf(t)
	l := task.lock
	if l == nil {
		return nil, diagnosticf("cannot call %s at the top level; call it from a function such as acquire", b.name)
	}
	a := b.constants
	if a.binding == nil {
		if a, err = b.bind(args, kwargs); err != nil {
			return nil, err
		}
	}
	if task.hidden == nil {
		v, err = b.impl(l, t, a)
	} else {
		v, err = b.callInstrumented(t, a, kwargs)
	}
	if !b.forwardsArgs {
		l.mayHaveReleased = b.name == "delete" || b.name == "eval" || b.name == "sql" && !isQuery(a.get(0), v)
	}
	return v, err
}

func (b *builtin) usageError(found string) *diagnostic { return newDiagnostic(found, b.signature()) }

// unexpectedKeyword returns the diagnostic for a keyword argument that the built-in does not take.
func (b *builtin) unexpectedKeyword(name string) *diagnostic {
	found := fmt.Sprintf("unexpected argument %q in call to %s", name, b.name)
	if hint := hintFor(b.hintPrefix + b.name + "." + name); hint != "" {
		return diagnosticf("%s; %s", found, hint)
	}
	return b.usageError(found)
}

// extraArgument returns the diagnostic for a positional argument after the last parameter. v is nil if it is unknown.
func (b *builtin) extraArgument(v starlark.Value) *diagnostic {
	found := "too many arguments in call to " + b.name
	if hint := hintFor(b.hintPrefix + b.name + ".watch"); hint != "" && v == starlark.True { // as in Java's exists(path, true)
		return diagnosticf("%s; %s", found, hint)
	}
	return b.usageError(found)
}

// checkArgument returns an error if v is not valid for parameter i. A nil v means that the argument was omitted.
func (b *builtin) checkArgument(i int, v starlark.Value) error {
	p := &b.params[i]
	switch {
	case p.optional && isOmitted(v):
		return nil
	case v == nil && i == b.variadic: // a variadic parameter may receive no arguments
		return nil
	case v != nil && p.kind.accepts(v):
		return nil
	}
	return b.badArgument(p, v)
}

func (b *builtin) badArgument(p *param, v starlark.Value) error {
	switch {
	case v == nil:
		return b.usageError(fmt.Sprintf("missing argument %q in call to %s", p.name, b.name))
	case is[starlark.Bytes](v):
		return diagnosticf("%s", messages.English().T("bytes", "function", b.name))
	}
	found := fmt.Sprintf("cannot use %s as the %s argument of %s", describeValue(v), p.name, b.name)
	if hint := b.argumentHint(p, v); hint != "" {
		return diagnosticf("%s; %s", found, hint)
	}
	return newDiagnostic(found, p.kind.description)
}

// argumentHint returns advice for a mistake that is commonly behind a wrong argument, or "".
func (b *builtin) argumentHint(p *param, v starlark.Value) string {
	if f, ok := v.(starlark.Callable); ok {
		return messages.English().T("argument.uncalled", "function", f.Name())
	}
	if p.name == "function" {
		return hintFor("argument.called")
	}
	if p.name == "source" && isNumber(v) {
		return hintFor("argument.timeout")
	}
	if hint := hintFor("argument." + p.name + "." + v.Type()); hint != "" {
		return hint
	}
	if b.hintPrefix == "" {
		return ""
	}
	return cmp.Or(hintFor(b.hintPrefix+"type."+b.name+"."+p.name+"."+v.Type()), hintFor(b.hintPrefix+"type."+p.name+"."+v.Type()))
}

// describeValue formats v for an error message.
func describeValue(v starlark.Value) string {
	switch v := v.(type) {
	case starlark.Callable:
		return "the function " + v.Name()
	case statValue:
		return "a stat"
	case starlark.String: // the closing quote stays, because only a whole quotation is safe from translation
		return starlark.String(termtext.Abridge(string(v), maxShownRunes)).String()
	case starlark.Int, starlark.Float, starlark.Bool, starlark.NoneType, znodeMode, lostReply:
		return termtext.Abridge(v.String(), maxShownRunes)
	}
	return "a " + v.Type()
}

// checkCall statically checks a call of the built-in, including the values of its constant arguments, and passes each
// error to report. A call that unpacks its arguments is checked only when it runs.
func (b *builtin) checkCall(m *module, args []syntax.Expr, end syntax.Position, report func(syntax.Position, error)) {
	if slices.ContainsFunc(args, instrument.IsSpread) {
		return
	}
	given := map[string]syntax.Expr{}
	var forwarded []syntax.Expr
	for i, a := range args {
		name, v := instrument.SplitArgument(a)
		p := b.paramIndex(i, name)
		switch {
		case p == forwardedParam:
			forwarded = append(forwarded, a)
			continue
		case p < 0 && name != "":
			f := b.unexpectedKeyword(name)
			if other, ok := serviceBuiltins[Redis][b.name].(*builtin); ok && m.findAssignment("service") == nil && other.paramIndex(i, name) >= 0 {
				report(syntax.Start(a), diagnosticf("%s; %s", f.found, hintFor("edit.service")))
				return
			}
			for _, p := range b.params {
				f.suggestion = cmp.Or(f.suggestion, mistake.Nearest(name, []string{p.name}))
			}
			report(syntax.Start(a), f)
			return
		case p < 0:
			report(syntax.Start(a), b.extraArgument(m.constantValue(v)))
			return
		}
		given[b.params[p].name] = v
		if known := m.constantValue(v); known != nil {
			err := b.checkArgument(p, known)
			if err == nil && b.params[p].name == "errors" {
				_, err = parseErrorNames(m.service, known)
			}
			if err == nil && b.params[p].name == "script" {
				err = m.checkLua(v)
			}
			if err == nil && b.params[p].name == "statement" {
				err = m.checkSQL(v, args[i+1:])
			}
			if err != nil {
				report(syntax.Start(v), err)
			}
		}
	}
	for i := range b.params {
		if err := b.checkArgument(i, nil); err != nil && given[b.params[i].name] == nil {
			report(end, err)
			return
		}
	}
	if b.name == "create" {
		m.checkCreateCall(given, end, report)
	}
	if b.forwardsArgs {
		if inner := m.builtinOf(args[b.calleeIndex]); inner != nil {
			inner.checkCall(m, forwarded, end, report)
		}
	}
}
