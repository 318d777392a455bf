// Package expression compiles and evaluates the expressions of scenarios.
//
// The language is a small subset of expr-lang: names, numbers, strings, lists, operators and [Functions]. It omits
// features that depend on the date or whose cost cannot be estimated (see limits.go), such as variables, ranges,
// patterns, maps, reductions and nested predicates.
package expression

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/expr-lang/expr"
	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/builtin"
	"github.com/expr-lang/expr/checker"
	"github.com/expr-lang/expr/compiler"
	"github.com/expr-lang/expr/conf"
	"github.com/expr-lang/expr/file"
	"github.com/expr-lang/expr/parser"
	"github.com/expr-lang/expr/vm"

	"lockstep/internal/text/mistake"
	"lockstep/internal/text/termtext"
	"lockstep/trace/fault"
)

// MaxLen limits the length of an expression in characters, and thereby the depth of its syntax tree.
const MaxLen = 500

// Functions lists the functions that expressions may call.
var Functions = []string{
	"abs", "ceil", "floor", "round", "int", "float", "max", "min", "sum", // numbers
	"len", "first", "last", "all", "any", "none", "one", "count", "filter", "map", // lists
	"string", "duration", "ms", // conversions; ms is not part of expr-lang
}

// customFunctions adds the operations on durations that expr-lang lacks: the function "ms", division, and
// multiplication that yields a duration. It also makes "int" fail for a value that is out of range, because the result
// would depend on the processor.
var customFunctions = []expr.Option{
	expr.Function("int", func(args ...any) (any, error) {
		if f, ok := args[0].(float64); ok && !(f > -1<<63 && f < 1<<63) {
			return nil, fmt.Errorf("int(%g) is out of range", f)
		}
		return builtin.Int(args[0]), nil
	}, new(func(int) int), new(func(float64) int), new(func(string) int)),
	expr.Function("ms", func(args ...any) (any, error) {
		return int(args[0].(time.Duration) / time.Millisecond), nil
	}, new(func(time.Duration) int)),
	expr.Function("duration by number", func(args ...any) (any, error) {
		return scaleDuration(args[0].(time.Duration), func(d float64) float64 { return d / toFloat(args[1]) })
	}, new(func(time.Duration, int) time.Duration), new(func(time.Duration, float64) time.Duration)),
	expr.Function("duration by duration", func(args ...any) (any, error) {
		return float64(args[0].(time.Duration)) / float64(args[1].(time.Duration)), nil
	}, new(func(time.Duration, time.Duration) float64)),
	expr.Function("duration times number", func(args ...any) (any, error) {
		return scaleDuration(args[0].(time.Duration), func(d float64) float64 { return d * toFloat(args[1]) })
	}, new(func(time.Duration, int) time.Duration), new(func(time.Duration, float64) time.Duration)),
	expr.Function("number times duration", func(args ...any) (any, error) {
		return scaleDuration(args[1].(time.Duration), func(d float64) float64 { return d * toFloat(args[0]) })
	}, new(func(int, time.Duration) time.Duration), new(func(float64, time.Duration) time.Duration)),
	expr.Function("duration times duration", func(...any) (any, error) {
		return nil, errors.New("cannot multiply two durations")
	}, new(func(time.Duration, time.Duration) time.Duration)),
	expr.Operator("/", "duration by number", "duration by duration"),
	expr.Operator("*", "duration times number", "number times duration", "duration times duration"),
}

func toFloat(v any) float64 {
	if i, ok := v.(int); ok {
		return float64(i)
	}
	return v.(float64)
}

// MaxDuration is the largest duration that a scenario may use.
const MaxDuration = 1000 * time.Hour

// scaleDuration applies scale to d. It returns an error if the magnitude of the result exceeds MaxDuration. A float64
// represents every duration up to that limit exactly.
func scaleDuration(d time.Duration, scale func(float64) float64) (any, error) {
	result := scale(float64(d))
	if !(result >= -float64(MaxDuration) && result <= float64(MaxDuration)) {
		return nil, fmt.Errorf("the duration exceeds the limit of %s", Format(MaxDuration))
	}
	return time.Duration(result), nil
}

// A Scope holds the names that an expression may use, each with its value or a sample of its type.
type Scope struct {
	Values   map[string]any
	Fallback map[string]any // consulted for names that are not in Values
	Clients  []string       // the names in Values that stand for clients
	// Results lists the names that become available when the run ends. If an expression uses one too early, the error
	// includes ResultHint, which says what to use instead.
	Results    []string
	ResultHint string
	// Missing holds names that have no value because of an earlier error. No further error is reported for an
	// expression that uses such a name.
	Missing map[string]bool
	// Incomplete is set if the set of names is not known, in which case undefined names are not reported.
	Incomplete bool
}

// Lookup returns the value of a name.
func (s Scope) Lookup(name string) (any, bool) {
	if v, ok := s.Values[name]; ok {
		return v, true
	}
	v, ok := s.Fallback[name]
	return v, ok
}

func (s Scope) names() []string {
	return append(slices.Sorted(maps.Keys(s.Values)), slices.Sorted(maps.Keys(s.Fallback))...)
}

// An Error describes an error in an expression.
type Error struct {
	Offset     int // position in the expression, in characters
	Found      string
	Expected   string
	Suggestion string
}

// ErrMissing indicates that an expression cannot be checked because of an earlier error.
var ErrMissing = &Error{}

// A Formula is a compiled expression.
type Formula struct {
	program    *vm.Program
	operand    *vm.Program // computes the operand to report if a comparison fails; nil unless root is a comparison
	root       ast.Node
	ResultType reflect.Type
	Names      []string // names of the variables that the expression uses
	Fields     []string // names of the fields that it selects from them

	overflowed atomic.Bool
}

// Compile checks an expression against a scope and compiles it. It resolves names before checking types, so that
// a misspelt name gets a better error than expr-lang's.
func Compile(text string, in Scope) (*Formula, *Error) {
	switch length := len([]rune(text)); {
	case strings.TrimSpace(text) == "":
		return nil, &Error{0, "missing expression", "", ""}
	case length > MaxLen:
		return nil, &Error{0, fmt.Sprintf("expression is too long (%d characters; the limit is %d)", length, MaxLen), "", ""}
	}
	f, err := compile(text, in)
	if err != nil && err != ErrMissing {
		return nil, in.explain(text, err)
	}
	return f, err
}

func compile(text string, in Scope) (*Formula, *Error) {
	config := conf.CreateNew()
	for _, option := range customFunctions {
		option(config)
	}
	tree, err := parser.ParseWithConfig(in.maskHyphens(text), config)
	if err != nil {
		f := toExprError(err)
		if f.Found == UnexpectedEnd {
			f.Offset = len([]rune(text)) // expr-lang points at the start of the last token
		}
		return nil, f
	}
	v := exprValidator{Scope: in}
	ast.Walk(&tree.Node, &v)
	switch {
	case v.usesMissing:
		return nil, ErrMissing
	case v.err != nil:
		return nil, v.err
	}
	if err := in.nameComparedClients(&tree.Node); err != nil {
		return nil, err
	}
	env := map[string]any{}
	for _, name := range v.names {
		env[name], _ = in.Lookup(name)
	}
	expr.Env(env)(config)
	f := &Formula{Names: v.names, Fields: v.fields, root: tree.Node}
	if f.ResultType, err = new(checker.Checker).PatchAndCheck(tree, config); err != nil {
		return nil, toExprError(err)
	}
	ast.Walk(&tree.Node, overflowPatcher{f, config})
	if f.program, err = compiler.Compile(tree, config); err != nil {
		return nil, toExprError(err)
	}
	if operand := reportedOperand(tree.Node); operand != nil {
		if f.operand, err = compiler.Compile(&parser.Tree{Node: operand, Source: tree.Source}, config); err != nil {
			return nil, toExprError(err)
		}
	}
	return f, nil
}

var comparisonOps = []string{"==", "!=", "<", "<=", ">", ">=", "in", "contains", "startsWith", "endsWith"}

// reportedOperand returns the operand whose value explains a failed comparison: the left one, or the right one for
// "in". If that operand contains no names, reportedOperand returns the other operand. It returns nil if root is not a
// comparison.
func reportedOperand(root ast.Node) ast.Node {
	if not, ok := root.(*ast.UnaryNode); ok && not.Operator == "not" {
		root = not.Node
	}
	b, ok := root.(*ast.BinaryNode)
	if !ok || !slices.Contains(comparisonOps, b.Operator) {
		return nil
	}
	operand, other := b.Left, b.Right
	if b.Operator == "in" {
		operand, other = other, operand
	}
	if isName := func(n ast.Node) bool { _, ok := n.(*ast.IdentifierNode); return ok }; ast.Find(operand, isName) == nil {
		return other
	}
	return operand
}

// Eval evaluates the formula, looking up each name in env and then in params. It returns an error if the estimated cost
// is too high or the result is unprintable.
func (f *Formula) Eval(env, params map[string]any) (any, error) { return f.run(f.program, env, params) }

// Explain is like Eval, but for a comparison it returns the operand whose value explains a failure.
func (f *Formula) Explain(env, params map[string]any) (any, error) {
	return f.run(cmp.Or(f.operand, f.program), env, params)
}

func (f *Formula) run(program *vm.Program, env, params map[string]any) (any, error) {
	values := map[string]any{}
	for _, name := range f.Names {
		v, ok := env[name]
		if !ok {
			v, ok = params[name]
		}
		if !ok {
			return nil, fmt.Errorf("%s has no value", name)
		}
		values[name] = v
	}
	e := costEstimator{values: values}
	e.visit(f.root)
	if e.cost > maxExprCost {
		return nil, errTooExpensive
	}
	v, err := vm.Run(program, values)
	if err != nil {
		return nil, errors.New(mistake.Visible(strings.TrimPrefix(toExprError(err).Found, "runtime error: ")))
	}
	if what, _ := termtext.FindUnprintable(fmt.Sprint(v)); what != "" { // the result may be shown on a terminal
		return nil, fmt.Errorf("the result contains %s", what)
	}
	return v, nil
}

// unexpectedToken matches expr-lang's message for an unexpected token, such as Operator("&").
var unexpectedToken = regexp.MustCompile(`^unexpected token (\w+)(?:\((".*")\))?$`)

// UnexpectedEnd is the Found text of the error for an incomplete expression.
const UnexpectedEnd = "unexpected end of expression"

// toExprError converts an error from expr-lang to an Error, and rewords messages that mention tokens or Go types.
func toExprError(err error) *Error {
	f := &Error{Found: err.Error()}
	if posErr, ok := errors.AsType[*file.Error](err); ok {
		f.Offset, f.Found = posErr.From, posErr.Message
	}
	if m := unexpectedToken.FindStringSubmatch(f.Found); m != nil {
		f.Found = "syntax error: unexpected " + strings.ReplaceAll(m[2], hyphenMask, "-")
		if m[1] == "EOF" {
			f.Found = UnexpectedEnd
		}
	}
	f.Found = withoutGoTypes(f.Found)
	if strings.Contains(f.Found, "time.Duration") {
		f.Found = strings.ReplaceAll(f.Found, "time.Duration", "duration")
		f.Found += "; use ms(d) to convert a duration to milliseconds"
	}
	return f
}

// Format formats a value as text. The result is not only displayed but also saved and parsed again, so it must
// parse back to the same value.
func Format(v any) string {
	switch v := v.(type) {
	case float64:
		return fmt.Sprintf("%g", v)
	case time.Duration:
		return fault.Duration(v)
	}
	return fmt.Sprint(v)
}
