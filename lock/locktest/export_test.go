package locktest

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/lock"
	"lockstep/zk"
)

var FakeWithLimit = fakeWithLimit

// A Result holds what a case would have reported to its test.
type Result struct {
	*testing.T
	Failure, Logged, SkipReason string
}

func (r *Result) Error(args ...any) { r.Failure += fmt.Sprintln(args...) }
func (r *Result) Failed() bool      { return r.Failure != "" }
func (r *Result) Log(args ...any)   { r.Logged += fmt.Sprintln(args...) }
func (r *Result) Skip(args ...any)  { r.SkipReason = strings.TrimSpace(fmt.Sprintln(args...)) }

// Results is like Test, but returns the results instead of failing t.
func Results[L Lock](t *testing.T, on Backend, newLock func(lock.Env, zk.Client, string) L, options ...Option) func(Case) *Result {
	s := newSuite(t, on, newLock, options)
	return func(name Case) *Result {
		result := &Result{T: t}
		for _, c := range cases {
			if c.name == name {
				s.runCase(result, c.clients(s.clients), c.variants)
			}
		}
		return result
	}
}

// ScriptResult is like Script, but returns the result instead of failing t.
func ScriptResult[L Lock](t *testing.T, on Backend, newLock func(lock.Env, zk.Client, string) L, script func(*Run, *Result)) *Result {
	s, result := newSuite(t, on, newLock, nil), &Result{T: t}
	s.runCase(result, s.clients, []variant{{script: func(r *Run) { script(r, result) }}})
	return result
}
