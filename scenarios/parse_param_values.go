package scenarios

import (
	"slices"
	"time"
)

// This file compares the values of a scenario's parameter: ints, bools, strings or durations. All values in one
// call must have the same type.

// isAllowedValue reports whether v satisfies the constraints of a parameter. A nil bound or an empty list does not constrain it.
func isAllowedValue(v, least, most any, oneOf []any) bool {
	isTooSmall := least != nil && isLessValue(v, least)
	isTooLarge := most != nil && isLessValue(most, v)
	isListed := len(oneOf) == 0 || slices.Contains(oneOf, v)
	return isListed && !isTooSmall && !isTooLarge
}

// isLessValue reports whether a is less than b. Only ints and durations are ordered.
func isLessValue(a, b any) bool {
	switch a := a.(type) {
	case int:
		return a < b.(int)
	case time.Duration:
		return a < b.(time.Duration)
	}
	return false
}
