package recipe

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"sync"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
	"lockstep/internal/text/mistake"
)

// This file warns about values that Lockstep cannot use as they are. Most are computed, so only a run can find them.

// fenceField is the field of "my" that holds the fencing token.
const fenceField = "fence"

// A valueWarning identifies one warning. It omits the value, so that it is the same whichever run finds it first.
type valueWarning struct {
	key      string          // of the message
	typeName string          // of the value, if the message names it
	at       instrument.Site // zero if the source must be searched for the position
}

// A valueLog collects the warnings that the runs of a recipe and of its copies have found. It never affects a run, and is
// safe for concurrent use. A nil log discards them.
type valueLog struct {
	mu    sync.Mutex
	found map[valueWarning]*mistake.Error
}

func newValueLog() *valueLog { return &valueLog{found: map[valueWarning]*mistake.Error{}} }

// Fork returns a copy of the recipe for runs that may be discarded. Their warnings reach r only through [Recipe.Join].
func (r *Recipe) Fork() *Recipe {
	if r.valueLog == nil {
		return r
	}
	fork := *r
	fork.valueLog = newValueLog()
	return &fork
}

// Join adds the warnings that the runs of a fork have found, as if r had made those runs now. They must have ended.
func (r *Recipe) Join(fork *Recipe) {
	log := r.valueLog
	if log == nil {
		return
	}
	log.mu.Lock()
	defer log.mu.Unlock()
	for w, warning := range fork.valueLog.found {
		log.found[w] = cmp.Or(log.found[w], warning)
	}
}

// warnOfValue records a warning unless the log has it. Only then does it call locate, which may be costly.
func (r *Recipe) warnOfValue(w valueWarning, locate func() syntax.Position) {
	log := r.valueLog
	if log == nil {
		return
	}
	log.mu.Lock()
	defer log.mu.Unlock()
	if log.found[w] == nil {
		text := messages.English().T(w.key, "name", w.typeName)
		log.found[w] = r.errorAt(locate(), diagnosticf("%s", text))
	}
}

// sorted returns the warnings in the order of their positions.
func (log *valueLog) sorted() []*mistake.Error {
	if log == nil {
		return nil
	}
	log.mu.Lock()
	defer log.mu.Unlock()
	return slices.SortedFunc(maps.Values(log.found), func(a, b *mistake.Error) int {
		return cmp.Or(cmp.Compare(a.File, b.File), a.Line-b.Line, a.Column-b.Column, cmp.Compare(a.Found, b.Found))
	})
}

// token returns the value of my.fence, and reports whether the client can send it. It warns about any value other than
// None and a valid token.
func (l *Lock) token() (n int64, isSent bool) {
	v := l.vars.get(fenceField)
	i, isInt := v.(starlark.Int)
	if isInt {
		n, isSent = i.Int64()
	}
	switch {
	case isSent && n >= 0, is[starlark.NoneType](v):
	case isSent:
		l.warnOfFence(valueWarning{key: "warning.fence.negative"}, v)
	case isInt:
		l.warnOfFence(valueWarning{key: "warning.fence.range"}, v)
	default:
		l.warnOfFence(valueWarning{key: "warning.fence.type", typeName: v.Type()}, v)
	}
	return n, isSent
}

func (l *Lock) warnOfFence(w valueWarning, v starlark.Value) {
	l.recipe.warnOfValue(w, func() syntax.Position { return l.recipe.locateFence(v) })
}

// locateFence returns the position of the assignment that has stored v in my.fence. If the source leaves a choice, the
// position is that of "acquire".
func (r *Recipe) locateFence(v starlark.Value) syntax.Position {
	var suspects []syntax.Position
	r.walk(func(n syntax.Node) {
		a, ok := n.(*syntax.AssignStmt)
		if !ok {
			return
		}
		for _, target := range instrument.Targets(a.LHS) {
			dot, isField := target.(*syntax.DotExpr)
			isPlain := a.Op == syntax.EQ && target == a.LHS
			if isField && dot.Name.Name == fenceField && (!isPlain || mayEvaluateTo(a.RHS, v)) {
				suspects = append(suspects, syntax.Start(dot))
			}
		}
	})
	acquire, isLock := r.globals["acquire"].(*starlark.Function)
	switch {
	case len(suspects) == 1:
		return suspects[0]
	case isLock:
		return acquire.Position()
	}
	return syntax.MakePosition(nil, 1, 1)
}

// checkShare warns if the lock does not have the permits that "share" has asked for, or if the default of one permit keeps
// any two clients from sharing it.
func (r *Recipe) checkShare(permits int) {
	var key string
	switch {
	case r.sharingFrom != nil: // the definitions are not this recipe's
		return
	case permits > 0 && !r.setsPlaces:
		key = "warning.share.default"
	case permits > r.Permits:
		key = "warning.share.places"
	default:
		return
	}
	r.warnOfValue(valueWarning{key: key}, func() syntax.Position {
		return r.globals["share"].(*starlark.Function).Position()
	})
}

// warnOfArgument records a warning at the call that a thread is executing.
func warnOfArgument(t *starlark.Thread, w valueWarning) {
	at := currentPosition(t)
	w.at = instrument.SiteOf(at)
	taskOf(t).lock.recipe.warnOfValue(w, func() syntax.Position { return at })
}

// znodeData returns a string or a number as the data of a znode. It warns if that drops a fraction.
func znodeData(t *starlark.Thread, v starlark.Value) []byte {
	if f, ok := v.(starlark.Float); ok && math.Abs(float64(f)-math.Trunc(float64(f))) > 0 {
		warnOfArgument(t, valueWarning{key: "warning.fraction"})
	}
	return []byte(textOf(v))
}

// checkedItem returns an item of a list or dict that is sent to Redis. It warns unless that is a string or a number, because
// signatures describe only whole arguments.
func checkedItem(t *starlark.Thread, v starlark.Value) starlark.Value {
	if !isStringOrNumber(v) {
		warnOfArgument(t, valueWarning{key: "warning.item", typeName: v.Type()})
	}
	return v
}
