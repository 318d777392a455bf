package recipe

import (
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// This file compares values within the step limit. Lists that share their elements are small in memory, but comparing
// them takes exponential time.

func isComparison(op syntax.Token) bool {
	switch op {
	case syntax.EQL, syntax.NEQ, syntax.LT, syntax.LE, syntax.GT, syntax.GE:
		return true
	}
	return false
}

func isContainer(v starlark.Value) bool {
	switch v.(type) {
	case *starlark.List, starlark.Tuple, *starlark.Dict, *childNames:
		return true
	}
	return false
}

// chargeComparison is like chargeSteps for work that allocates nothing.
func chargeComparison(t *starlark.Thread, steps int) error {
	if chargeSteps(t, steps) != nil {
		return errStepLimit
	}
	return nil
}

// equal is like [starlark.EqualDepth], but charges for each element that it visits. A list of children equals an
// ordinary list of the same names.
func equal(t *starlark.Thread, x, y starlark.Value, depth int) (bool, error) {
	if !isContainer(x) || !isContainer(y) || depth < 1 {
		if err := chargeComparison(t, scalarCost(x, y)); err != nil {
			return false, err
		}
		return starlark.EqualDepth(x, y, depth)
	}
	if starlark.Len(x) != starlark.Len(y) {
		return false, nil
	}
	if x, y = plainList(x), plainList(y); x.Type() != y.Type() {
		return false, nil
	}
	if d, ok := x.(*starlark.Dict); ok {
		return equalDicts(t, d, y.(*starlark.Dict), depth)
	}
	a, b := x.(starlark.Indexable), y.(starlark.Indexable)
	for i := range a.Len() {
		if err := chargeComparison(t, 1); err != nil {
			return false, err
		}
		if same, err := equal(t, a.Index(i), b.Index(i), depth-1); !same {
			return false, err
		}
	}
	return true, nil
}

// scalarCost returns the steps that it takes to compare x and y, beyond the instruction itself, if either is not a
// container.
func scalarCost(x, y starlark.Value) int {
	if isContainer(x) || isContainer(y) {
		return 0
	}
	return min(shallowSize(x), shallowSize(y)) / 16
}

// equalDicts compares two dicts of the same length.
func equalDicts(t *starlark.Thread, x, y *starlark.Dict, depth int) (bool, error) {
	for key, a := range x.Entries() {
		if err := chargeComparison(t, deepSize(key, maxSteps, 0)); err != nil {
			return false, err
		}
		b, found, _ := y.Get(key)
		if !found {
			return false, nil
		}
		if same, err := equal(t, a, b, depth-1); !same {
			return false, err
		}
	}
	return true, nil
}

// contains reports whether an element of the sequence equals x.
func contains(t *starlark.Thread, sequence starlark.Iterable, x starlark.Value) (bool, error) {
	for item := range starlark.Elements(sequence) {
		if same, err := equal(t, item, x, starlark.CompareLimit); same || err != nil {
			return same, err
		}
	}
	return false, nil
}

// compareOrder evaluates x op y for one of the operators <, <=, > and >=.
func compareOrder(t *starlark.Thread, op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
	steps := scalarCost(x, y)
	if isContainer(x) && isContainer(y) {
		steps = deepSize(x, maxSteps, 0)
	}
	if err := chargeComparison(t, steps); err != nil {
		return nil, err
	}
	result, err := starlark.Compare(op, x, y)
	return starlark.Bool(result), err
}
