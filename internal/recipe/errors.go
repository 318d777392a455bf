package recipe

import (
	"errors"
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/database"
	"lockstep/internal/text/mistake"
	"lockstep/zk"
)

// catchableErrors lists the error names that the "catch" built-in accepts on each service.
var catchableErrors = map[Service][]string{
	ZooKeeper: {"BadArguments", "BadVersion", "ConnectionLoss", "NoAuth", "NoChildrenForEphemerals", "NoNode", "NodeExists",
		"NotEmpty", "SessionExpired"},

	Redis:        redisErrors,
	RedisMasters: redisErrors,

	Database: database.ErrorNames(),
}

// namedError is a server error that has several names, such as a condition name and a SQLSTATE. The first is preferred.
type namedError interface {
	error
	ErrorNames() []string
}

// unsupportedError reports a request that a real server accepts but Lockstep does not model. It stops the run at the
// line of the request, and a recipe cannot catch it. An empty feature means that the error is an ordinary one.
type unsupportedError interface {
	error
	Unsupported() (feature, alternative string)
}

// unsupported returns the diagnostic for a feature outside the model. The alternative may be empty.
func unsupported(feature, alternative string) *diagnostic {
	if alternative == "" {
		return unsupportedDiagnostic(messages.English().T("unsupported", "feature", feature))
	}
	return unsupportedDiagnostic(messages.English().T("unsupported.alternative", "feature", feature, "alternative", alternative))
}

func unsupportedDiagnostic(message string) *diagnostic {
	return &diagnostic{found: message, unsupported: true}
}

// markedError wraps a positioned error so that it also matches a sentinel, such as [errors.ErrUnsupported]. The model
// checker then does not report it as a bug in the lock.
type markedError struct {
	error
	sentinel error
}

func (e markedError) Unwrap() []error { return []error{e.error, e.sentinel} }

// haltReason returns the positioned error to pass to [Env.Halt] for err.
func (r *Recipe) haltReason(err error) error {
	if f, ok := errors.AsType[*diagnostic](err); ok && f.unsupported || asUnsupported(err) != nil {
		return markedError{locateError(r.Sources, err), errors.ErrUnsupported}
	}
	if isInvalidCode(err) {
		return markedError{r.editFor(locateError(r.Sources, err)), ErrInvalidCode}
	}
	return locateError(r.Sources, err)
}

// asUnsupported returns the diagnostic for an [unsupportedError], and nil for any other error.
func asUnsupported(err error) *diagnostic {
	if e, ok := errors.AsType[unsupportedError](err); ok {
		if feature, alternative := e.Unsupported(); feature != "" {
			return unsupported(feature, alternative)
		}
	}
	return nil
}

// errorNames returns the names by which a recipe can catch err.
func errorNames(err error) []string {
	if asUnsupported(err) != nil {
		return nil
	}
	if e, ok := errors.AsType[namedError](err); ok {
		return e.ErrorNames()
	}
	if names := redisErrorNames(err); names != nil {
		return names
	}
	if errors.Is(err, ErrSessionLost) {
		err = zk.ErrSessionExpired
	}
	if e, ok := errors.AsType[zk.Error](err); ok {
		return []string{e.Error()}
	}
	return nil
}

// canonicalErrorName removes the suffix that client libraries add, as in BadVersionError and BadVersionException.
func canonicalErrorName(name string) string {
	return strings.TrimSuffix(strings.TrimSuffix(name, "Error"), "Exception")
}

// parseErrorNames validates the first argument of "catch", which is a name or a collection of names, and returns the
// names in canonical form.
func parseErrorNames(service Service, v starlark.Value) (names []string, err error) {
	list, ok := v.(starlark.Iterable)
	if !ok {
		list = starlark.Tuple{v}
	}
	for item := range starlark.Elements(list) {
		name := canonicalErrorName(textOf(item))
		if !slices.Contains(catchableErrors[service], name) {
			f := newDiagnostic("unknown error name "+describeValue(item), mistake.Either(catchableErrors[service]))
			f.suggestion = mistake.Nearest(name, catchableErrors[service])
			return nil, f
		}
		names = append(names, name)
	}
	return names, nil
}

func hasErrorName(err error, names []string) bool {
	return len(names) > 0 && slices.ContainsFunc(errorNames(err), func(name string) bool { return slices.Contains(names, name) })
}

// catchScope holds the error names that were passed to a running call of "catch".
type catchScope struct {
	names []string
	outer *catchScope
}

// isCaught reports whether an enclosing call of "catch" names err. A built-in that normally turns err into None or
// False must then return the error.
func isCaught(t *starlark.Thread, err error) bool {
	for c := taskOf(t).catch; c != nil; c = c.outer {
		if hasErrorName(err, c.names) {
			return true
		}
	}
	return false
}

func catch(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	names, err := parseErrorNames(l.recipe.On, a.get(0))
	if err != nil {
		return nil, err
	}
	outer := taskOf(t).catch
	taskOf(t).catch = &catchScope{names, outer}
	v, err := starlark.Call(t, a.get(1), a.rest(), a.forwarded)
	taskOf(t).catch = outer
	if h, ok := errors.AsType[operationError](err); ok && hasErrorName(h, names) {
		return &caughtError{err: h.error}, nil
	}
	return v, err
}

// caughtError is the value that "catch" returns when it catches an error. It is falsy, and compares equal to each of
// the error's names.
type caughtError struct {
	opaqueValue
	err error
}

func (c *caughtError) String() string     { return errorNames(c.err)[0] }
func (*caughtError) Type() string         { return "error" }
func (*caughtError) Truth() starlark.Bool { return false }
func (*caughtError) AttrNames() []string  { return []string{"message", "name"} }

func (c *caughtError) Attr(name string) (starlark.Value, error) {
	switch name {
	case "name":
		return starlark.String(c.String()), nil
	case "message":
		return starlark.String(c.err.Error()), nil
	}
	return nil, nil
}

func (c *caughtError) equals(v starlark.Value) bool {
	return hasErrorName(c.err, []string{canonicalErrorName(textOf(v))})
}

// namedValue is a value that can be compared with its name.
type namedValue interface {
	starlark.Value
	equals(starlark.Value) bool
}

// applyOperator evaluates x op y. Unlike in plain Starlark, the operators "==", "!=", "in" and "not in" treat a
// [namedValue] as equal to its name.
func applyOperator(t *starlark.Thread, op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
	equality := op == syntax.EQL || op == syntax.NEQ
	membership := op == syntax.IN || op == syntax.NOT_IN
	if equality && is[namedValue](y) {
		x, y = y, x
	}
	c, named := x.(namedValue)
	switch {
	case equality && named:
		return starlark.Bool(c.equals(y) == (op == syntax.EQL)), nil
	case equality:
		same, err := equal(t, x, y, starlark.CompareLimit)
		return starlark.Bool(same == (op == syntax.EQL)), err
	case isComparison(op):
		return compareOrder(t, op, plainList(x), plainList(y))
	case membership && named && is[starlark.Iterable](y):
		items := slices.Collect(starlark.Elements(y.(starlark.Iterable)))
		return starlark.Bool(slices.ContainsFunc(items, c.equals) == (op == syntax.IN)), nil
	case membership && isContainer(x) && (is[*starlark.List](y) || is[starlark.Tuple](y)):
		found, err := contains(t, y.(starlark.Iterable), x)
		return starlark.Bool(found == (op == syntax.IN)), err
	}
	return starlark.Binary(op, x, y)
}
