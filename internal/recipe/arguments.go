package recipe

import "go.starlark.net/starlark"

// maxParams limits the number of parameters of a built-in.
const maxParams = 8

// arguments holds the arguments of a call to a built-in. It is small enough to be passed in registers, which keeps each
// client's stack small.
type arguments struct {
	positional starlark.Tuple // never modified, so a built-in may retain it
	*binding
}

// binding maps arguments to parameters. All calls of a built-in that have no keyword arguments share one binding.
type binding struct {
	numFixed  int                       // number of parameters that take one positional argument each
	keywords  [maxParams]starlark.Value // keyword arguments, by parameter index
	forwarded []starlark.Tuple          // keyword arguments forwarded to the callee
}

// get returns the argument for parameter i, or nil if the call has none.
func (a arguments) get(i int) starlark.Value {
	if i < len(a.positional) && i < a.numFixed {
		return a.positional[i]
	}
	return a.keywords[i]
}

// rest returns the variadic arguments, or the positional arguments that the built-in forwards to its callee.
func (a arguments) rest() starlark.Tuple { return a.positional[min(a.numFixed, len(a.positional)):] }

// bind assigns the arguments of a call to the parameters, and checks their types.
func (b *builtin) bind(args starlark.Tuple, kwargs []starlark.Tuple) (a arguments, err error) {
	a = arguments{args, &b.positionalBinding}
	if len(args) > a.numFixed && b.variadic < 0 && !b.forwardsArgs {
		return a, b.extraArgument(args[a.numFixed])
	}
	used := max(b.minArgs, min(len(args), a.numFixed))
	if len(kwargs) > 0 {
		a.binding, used = &binding{numFixed: a.numFixed}, len(b.params)
		err = b.bindKeywords(a, kwargs)
	}
	for i := 0; i < used && err == nil; i++ {
		err = b.checkArgument(i, a.get(i))
	}
	for i := a.numFixed; b.variadic >= 0 && i < len(args) && err == nil; i++ {
		err = b.checkArgument(b.variadic, args[i])
	}
	return a, err
}

func (b *builtin) bindKeywords(a arguments, kwargs []starlark.Tuple) error {
	for _, kv := range kwargs {
		name := string(kv[0].(starlark.String))
		switch p := b.paramIndex(0, name); {
		case p == forwardedParam:
			a.forwarded = append(a.forwarded, kv)
		case p < 0 || a.get(p) != nil:
			return b.unexpectedKeyword(name)
		default:
			a.keywords[p] = kv[1]
		}
	}
	return nil
}
