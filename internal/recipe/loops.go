package recipe

import (
	"errors"
	"slices"
	"time"

	"go.starlark.net/starlark"

	"lockstep/internal/recipe/instrument"
)

// LoopDeadline is the duration of the deadline that ends a widened loop; see [Abstraction]. It is longer than
// any that a recipe can create.
const LoopDeadline = 2 * maxMillis * time.Millisecond

// maxShortLoop is the threshold for widening a loop; see [Abstraction]. A loop is widened only if it has more than this
// many iterations left.
const maxShortLoop = 4

func loopWrapper(name string) *starlark.Builtin {
	return starlark.NewBuiltin(name, func(t *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, _ []starlark.Tuple) (starlark.Value, error) {
		sequence, ok := args[0].(starlark.Iterable)
		if h := taskOf(t).hidden; h != nil && ok {
			return &loop{Iterable: sequence, owner: h, blockCount: h.blockCount, mayWiden: name == instrument.Repeat && h.lock.recipe.widenLoops}, nil
		}
		return args[0], nil
	})
}

// loop wraps a sequence in an instrumented recipe and records how far it has been iterated, so that a [Snapshot] can
// include the progress. It is its own iterator.
type loop struct {
	starlark.Iterable
	owner    *hiddenState
	iterator starlark.Iterator
	items    starlark.Tuple // elements of the sequence; nil for a range, which may be very long
	consumed int

	mayWiden   bool
	blockCount int       // value of owner.blockCount when the current iteration began
	deadline   *deadline // deadline that ends the loop; nil until the loop is widened
}

func (l *loop) Iterate() starlark.Iterator {
	if l.Type() != "range" {
		l.items = slices.Collect(starlark.Elements(l.Iterable))
	}
	l.iterator = l.Iterable.Iterate()
	l.owner.loops = append(l.owner.loops, l)
	return l
}

func (l *loop) Next(v *starlark.Value) bool {
	env, hasBlocked := l.owner.lock.env, l.blockCount != l.owner.blockCount
	l.blockCount = l.owner.blockCount
	if l.deadline != nil {
		if !hasBlocked {
			env.Halt(errors.New("a widened loop must block in every iteration"))
		}
		*v = starlark.MakeInt(0)
		return !env.Passed(l.deadline.since, LoopDeadline)
	}
	if l.mayWiden && hasBlocked && l.items == nil && starlark.Len(l.Iterable)-l.consumed > maxShortLoop {
		l.deadline = &deadline{lock: l.owner.lock, since: env.Mark(), duration: LoopDeadline}
	}
	l.consumed++
	return l.iterator.Next(v)
}

func (l *loop) Done() {
	l.iterator.Done()
	l.owner.loops = slices.DeleteFunc(l.owner.loops, func(other *loop) bool { return other == l })
}
