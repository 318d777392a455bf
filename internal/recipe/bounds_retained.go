package recipe

import (
	"iter"
	"reflect"

	"go.starlark.net/starlark"
)

// retainedSize returns the size in steps of the client's variables, and of the values that functions among them keep alive.
func (l *Lock) retainedSize(t *starlark.Thread) int {
	r := retention{seen: map[valueIdentity]bool{}}
	for v := range l.variables(t) {
		r.add(v)
	}
	n := 0
	for i := 0; i < len(r.values) && n <= maxSteps; i++ { // addCaptured extends the slice
		n += visitingSize(r.values[i], maxSteps-n, 0, r.addCaptured)
	}
	return n
}

// A retention collects the values of variables. It has each value once, because a closure shares its variables with the
// function that has created it, and may refer to itself.
type retention struct {
	values []starlark.Value
	seen   map[valueIdentity]bool
}

// A valueIdentity identifies the memory of a value. It includes the size, because a slice may start at the same address.
type valueIdentity struct {
	address uintptr
	size    int
}

func (r *retention) add(v starlark.Value) {
	switch value := reflect.ValueOf(v); value.Kind() {
	case reflect.Invalid:
		return
	case reflect.Pointer, reflect.Slice, reflect.String:
		id := valueIdentity{uintptr(value.UnsafePointer()), shallowSize(v)}
		if r.seen[id] {
			return
		}
		r.seen[id] = true
	}
	r.values = append(r.values, v)
}

// addCaptured adds what v keeps alive if it is a function or a method: free variables, default arguments or a receiver.
func (r *retention) addCaptured(v starlark.Value) {
	switch v := v.(type) {
	case *starlark.Function:
		for i := range v.NumFreeVars() {
			_, captured := v.FreeVar(i)
			r.add(captured)
		}
		for i := range v.NumParams() {
			r.add(v.ParamDefault(i))
		}
	case *starlark.Builtin:
		r.add(v.Receiver())
	case *builtin:
		r.add(v.receiver)
	}
}

// variables yields the values of the fields of "my", and those on the thread's call stack.
func (l *Lock) variables(t *starlark.Thread) iter.Seq[starlark.Value] {
	return func(yield func(starlark.Value) bool) {
		for _, f := range l.vars.fields {
			if !yield(f.value) {
				return
			}
		}
		stackValues(t)(yield)
	}
}

// stackValues yields the functions on a thread's call stack, and the values of their local variables.
func stackValues(t *starlark.Thread) iter.Seq[starlark.Value] {
	return func(yield func(starlark.Value) bool) {
		for i := range t.CallStackDepth() {
			f := t.DebugFrame(i)
			if !yield(f.Callable()) {
				return
			}
			for j := range f.NumLocals() {
				_, v := f.Local(j)
				if v != nil && v.Type() == "cell" {
					v = cellContent(v)
				}
				if v != nil && !yield(v) {
					return
				}
			}
		}
	}
}
