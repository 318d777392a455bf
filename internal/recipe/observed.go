package recipe

import (
	"regexp"

	"go.starlark.net/starlark"

	"lockstep/internal/recipe/instrument"
)

// Unobserved lists the values that a recipe provably does not depend on. A model checker may replace them with others
// that compare in the same way.
type Unobserved struct {
	// Sequences, Versions and Zxids are set if the recipe only compares such numbers with each other. Sequences is
	// valid only as long as [Recipe.CutsSequence] is false.
	Sequences, Versions, Zxids bool
	// Tokens is set if the recipe only tests the results of unique() for equality.
	Tokens bool
}

// Unobserved analyzes the recipe. It returns the zero value unless the recipe uses ZooKeeper, because the other servers
// can compute with what they store.
func (r *Recipe) Unobserved() Unobserved { return r.cache().unobserved.get(r.findUnobserved) }

func (r *Recipe) findUnobserved() Unobserved {
	if r.On != ZooKeeper {
		return Unobserved{}
	}
	observed := instrument.NewProgram(r.syntaxTrees()).Observed()
	return Unobserved{observed&instrument.Sequence == 0, observed&instrument.Version == 0, observed&instrument.Zxid == 0, observed&instrument.Token == 0}
}

// CutsSequence reports whether an instrumented recipe has taken a part of a sequence number from a string.
func (r *Recipe) CutsSequence() bool { return r.analysis.CutsSequence }

// IgnoresDelays reports whether the snapshots of an instrumented recipe omit a value that affects the length of a
// pause; see [Abstraction].
func (r *Recipe) IgnoresDelays() bool { return r.ignoresDelays }

var longDigits = regexp.MustCompile(`[0-9]{10,}`)

// numberedString is a string with a sequence number that is about to be indexed or sliced.
type numberedString struct {
	starlark.Sliceable
	analysis *instrument.Analysis
}

// watchSubscript implements [instrument.Subscript].
func watchSubscript(t *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, _ []starlark.Tuple) (starlark.Value, error) {
	if s, ok := args[0].(starlark.String); ok && taskOf(t).hidden != nil && longDigits.MatchString(string(s)) {
		return numberedString{s, taskOf(t).lock.recipe.analysis}, nil
	}
	return args[0], nil
}

func (s numberedString) Index(i int) starlark.Value { return s.Slice(i, i+1, 1) }

func (s numberedString) Slice(start, end, step int) starlark.Value {
	for _, run := range longDigits.FindAllStringIndex(textOf(s.Sliceable), -1) {
		cuts := func(at int) bool { return run[1]-sequenceDigits < at && at < run[1] }
		s.analysis.CutsSequence = s.analysis.CutsSequence || step != 1 || cuts(start) || cuts(end)
	}
	return s.Sliceable.Slice(start, end, step)
}
