package lock

import "go.starlark.net/starlark"

// maxParams limits the number of parameters of a built-in.
const maxParams = 8

// arguments holds the arguments of a call to a built-in. It fits in registers, which keeps each client's stack small.
type arguments struct {
	positional starlark.Tuple // never modified, so a built-in may keep it
	*binding
}

// binding assigns arguments to parameters. All calls of a built-in that have no keyword arguments share one.
type binding struct {
	fixed    int                       // how many parameters take one positional argument each
	keywords [maxParams]starlark.Value // by parameter
	named    []starlark.Tuple          // keyword arguments for the function that the built-in calls
}

// of returns the argument for parameter i, or nil if the call has none.
func (a arguments) of(i int) starlark.Value {
	if i < len(a.positional) && i < a.fixed {
		return a.positional[i]
	}
	return a.keywords[i]
}

// rest returns the variadic arguments, or those for the function that the built-in calls.
func (a arguments) rest() starlark.Tuple { return a.positional[min(a.fixed, len(a.positional)):] }

// bind assigns the arguments of a call to the parameters, and checks their types.
func (w *word) bind(args starlark.Tuple, named []starlark.Tuple) (a arguments, err error) {
	a = arguments{args, &w.byPosition}
	if len(args) > a.fixed && w.many < 0 && !w.passes {
		return a, w.misused("too many arguments in call to " + w.name)
	}
	used := max(w.required, min(len(args), a.fixed))
	if len(named) > 0 {
		a.binding, used = &binding{fixed: a.fixed}, len(w.params)
		err = w.bindKeywords(a, named)
	}
	for i := 0; i < used && err == nil; i++ {
		err = w.fits(i, a.of(i))
	}
	for i := a.fixed; w.many >= 0 && i < len(args) && err == nil; i++ {
		err = w.fits(w.many, args[i])
	}
	return a, err
}

func (w *word) bindKeywords(a arguments, named []starlark.Tuple) error {
	for _, n := range named {
		name := string(n[0].(starlark.String))
		switch p := w.takes(0, name); {
		case p == passed:
			a.named = append(a.named, n)
		case p < 0 || a.of(p) != nil:
			return w.unexpected(name)
		default:
			a.keywords[p] = n[1]
		}
	}
	return nil
}
