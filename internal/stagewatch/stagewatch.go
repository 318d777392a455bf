// Package stagewatch lets a front end follow the stages of an exercise while an answer is graded.
package stagewatch

import "context"

type contextKey struct{}

// With returns a context in which grading calls passed with the number of leading stages that have passed so far. The
// grade has the last word, because a later stage can expose a bug that belongs to an earlier one.
func With(ctx context.Context, passed func(stages int)) context.Context {
	return context.WithValue(ctx, contextKey{}, passed)
}

// Report calls the context's function, if it has one.
func Report(ctx context.Context, stages int) {
	if passed, ok := ctx.Value(contextKey{}).(func(int)); ok {
		passed(stages)
	}
}
