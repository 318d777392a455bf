package recipe

import (
	"slices"

	"go.starlark.net/starlark"

	"lockstep/internal/recipe/instrument"
	"lockstep/trace"
)

// Abstraction selects the details that an instrumented recipe omits from its state.
type Abstraction struct {
	// WidenLoops stops a long retry loop such as "for _ in range(100)" from counting its iterations. Instead, the loop
	// ends when a deadline of [LoopDeadline] passes. A few states then represent any number of retries.
	WidenLoops bool
	// IgnoreDelays leaves out variables that affect only the length of a pause, such as a backoff counter. Those that
	// affect only messages are always left out.
	IgnoreDelays bool
}

// Instrumented returns a copy of the recipe that supports [Snapshot] and records which statements run.
// Unlike other recipes, the copy is not safe for concurrent use.
func (r *Recipe) Instrumented(a Abstraction) (*Recipe, error) {
	analysis := instrument.New(instrument.NewProgram(r.syntaxTrees()).Relevance(r.globals, a.IgnoreDelays))
	c, err := r.reread(&reader{analysis: analysis, dialect: dialectState{implied: r.dialect.implied}})
	if err != nil {
		return nil, err
	}
	c.derived = r.derived
	c.valueLog = nil // a search replaces counters and times with numbers that no run has
	c.widenLoops = a.WidenLoops
	c.ignoresDelays = a.IgnoreDelays && c.analysis.Relevance.IgnoresDelays()
	c.reached = make([]bool, len(c.analysis.Statements))
	return c, nil
}

// Unreached returns the line numbers of the statements that have never run. It considers only the recipe's main file.
// The recipe must be instrumented.
func (r *Recipe) Unreached() (lines []int) {
	for i, at := range r.analysis.Statements {
		if !r.reached[i] && at.File == r.Sources[0].File {
			lines = append(lines, int(at.Line)+r.Sources[0].Line)
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

// Locate converts a position in the recipe's source to a position in the file that contains it. The two differ if the
// recipe is embedded in a scenario.
func (r *Recipe) Locate(at trace.SourcePos) trace.SourcePos {
	if at.File == r.Sources[0].File {
		at.Line += int32(r.Sources[0].Line)
	}
	return at
}

// hiddenState is the part of a thread's state that its local variables do not show: intermediate values and the
// progress of loops.
type hiddenState struct {
	thread     *starlark.Thread
	lock       *Lock
	blockCount int // number of blocking calls so far
	operands   []operand
	loops      []*loop
}

// operand is an intermediate value, and the depth of the call frame that holds it.
type operand struct {
	depth int
	value starlark.Value
}

// callInstrumented runs a built-in with its arguments recorded as part of the client's state.
func (b *builtin) callInstrumented(t *starlark.Thread, a arguments, kwargs []starlark.Tuple) (starlark.Value, error) {
	defer taskOf(t).hidden.discard(t.CallStackDepth())
	l := taskOf(t).lock
	isIgnored := func(keyword string) bool { return l.recipe.ignoresDelays && instrument.IsDelay(b.name, keyword) }
	if !isIgnored("") {
		retainOperands(t, a.positional...)
	}
	for _, pair := range kwargs {
		if keyword, _ := starlark.AsString(pair[0]); !isIgnored(keyword) {
			retainOperands(t, pair...)
		}
	}
	return b.impl(l, t, a)
}

// retainOperands makes values part of the client's state until the running built-in returns. A built-in that blocks
// more than once must retain everything that determines its next step, apart from its arguments.
func retainOperands(t *starlark.Thread, values ...starlark.Value) {
	if h := taskOf(t).hidden; h != nil {
		h.operands = append(h.operands, operand{t.CallStackDepth(), starlark.Tuple(slices.Clone(values))})
	}
}

// discard drops the operands of the frame at the given depth and of all deeper frames.
func (h *hiddenState) discard(depth int) {
	h.operands = slices.DeleteFunc(h.operands, func(o operand) bool { return o.depth >= depth })
}

// instrumentation holds the functions that instrumented code calls.
var instrumentation = starlark.StringDict{
	instrument.Statement: starlark.NewBuiltin(instrument.Statement, func(t *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, _ []starlark.Tuple) (starlark.Value, error) {
		if h := taskOf(t).hidden; h != nil {
			id, _ := starlark.AsInt32(args[0])
			h.lock.recipe.reached[id] = true
			h.discard(t.CallStackDepth() - 1)
		}
		return starlark.True, nil
	}),
	instrument.Operand: starlark.NewBuiltin(instrument.Operand, func(t *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, _ []starlark.Tuple) (starlark.Value, error) {
		if h := taskOf(t).hidden; h != nil {
			h.operands = append(h.operands, operand{t.CallStackDepth() - 1, args[0]})
		}
		return args[0], nil
	}),
	instrument.Subscript: starlark.NewBuiltin(instrument.Subscript, watchSubscript),
	instrument.Loop:      loopWrapper(instrument.Loop),
	instrument.Repeat:    loopWrapper(instrument.Repeat),
}
