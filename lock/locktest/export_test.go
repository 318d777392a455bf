package locktest

import (
	"fmt"
	"strings"
	"testing"

	gozk "github.com/go-zookeeper/zk"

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

// AllCases returns the cases in order.
func AllCases() (all []Case) {
	for _, c := range cases {
		all = append(all, c.name)
	}
	return all
}

func (s *suite) results(t *testing.T) func(Case) *Result {
	return func(name Case) *Result {
		result := &Result{T: t}
		for _, c := range cases {
			if c.name == name {
				s.runCase(result, c)
			}
		}
		return result
	}
}

// Results is like Test, but returns the results instead of failing t.
func Results[L Lock](t *testing.T, on Backend, newLock func(lock.Env, zk.Client, string) L, options ...Option) func(Case) *Result {
	return newSuite(t, on, envSubject(newLock), options).results(t)
}

// ConnResults is like TestConn, but returns the results instead of failing t.
func ConnResults[L Mutex](t *testing.T, on Backend, newLock func(*gozk.Conn, string) L, options ...Option) func(Case) *Result {
	return newSuite(t, on, connSubject(newLock), options).results(t)
}

// DialResults is like TestDial, but returns the results instead of failing t.
func DialResults[L Mutex](t *testing.T, on Backend, newLock func([]string, gozk.Dialer, string) (L, error), options ...Option) func(Case) *Result {
	return newSuite(t, on, dialSubject(newLock), options).results(t)
}

// Outlines runs each seed of each case on the fake, and returns the kind and the time of each event of each run.
func Outlines[L Mutex](t *testing.T, newLock func(*gozk.Conn, string) L) map[string]string {
	s, outlines := newSuite(t, Fake(), connSubject(newLock), nil), map[string]string{}
	s.prepare(t)
	for _, c := range cases {
		for _, seed := range s.seedList(s.trials.Seeds(c.situation)) {
			trial, err := s.trials.Try(t.Context(), c.situation, 0, seed)
			if err != nil {
				t.Fatal(err)
			}
			var outline strings.Builder
			cursor := trial.Trace.Cursor()
			for e, ok := cursor.Next(); ok; e, ok = cursor.Next() {
				fmt.Fprintln(&outline, e.At, e.Kind, e.Node, e.Msg.Class, e.Msg.Op)
			}
			outlines[fmt.Sprint(c.name, " ", seed)] = outline.String()
		}
	}
	return outlines
}

// NotTried runs every case on the fake, and returns the line that a pass would log.
func NotTried[L Mutex](t *testing.T, newLock func(*gozk.Conn, string) L, options ...Option) string {
	s := newSuite(t, Fake(), connSubject(newLock), options)
	for _, c := range cases {
		s.runCase(&Result{T: t}, c)
	}
	return s.untried.String()
}

// ScriptResult is like Script, but returns the result instead of failing t.
func ScriptResult[L Lock](t *testing.T, on Backend, newLock func(lock.Env, zk.Client, string) L, script func(*Run, *Result), options ...Option) *Result {
	result := &Result{T: t}
	newSuite(t, on, envSubject(newLock), options).runScript(result, func(r *Run) { script(r, result) })
	return result
}

// ScriptConnResult is like ScriptConn, but returns the result instead of failing t.
func ScriptConnResult[L Mutex](t *testing.T, on Backend, newLock func(*gozk.Conn, string) L, script func(*Run, *Result), options ...Option) *Result {
	result := &Result{T: t}
	newSuite(t, on, connSubject(newLock), options).runStagedScript(result, func(r *Run) { script(r, result) })
	return result
}

// ScriptDialResult is like ScriptDial, but returns the result instead of failing t.
func ScriptDialResult[L Mutex](t *testing.T, on Backend, newLock func([]string, gozk.Dialer, string) (L, error), script func(*Run), options ...Option) *Result {
	result := &Result{T: t}
	newSuite(t, on, dialSubject(newLock), options).runStagedScript(result, script)
	return result
}
