package recipe

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/recipe/locktarget"
	"lockstep/lock"
	"lockstep/zk"
)

// haltEnv records the diagnostic that stops a run.
type haltEnv struct {
	lock.Env
	halted error
}

func (*haltEnv) Name() string      { return "c1" }
func (*haltEnv) Stand(string, int) {}
func (e *haltEnv) Halt(err error)  { e.halted = err }

// A parameter without a kind would panic when a recipe passes it an argument.
func TestParametersOfBuiltinsHaveKinds(t *testing.T) {
	for service, builtins := range serviceBuiltins {
		for _, v := range builtins {
			b, ok := v.(*builtin)
			if !ok {
				continue
			}
			for _, p := range b.params {
				if p.kind.accepts == nil {
					t.Errorf("%s: %s: add %q to paramKinds in signature.go, or use a name that is there",
						serviceKeywords[service], b.signature(), p.name)
				}
			}
		}
	}
}

// A recipe may define the name of any built-in, so adding a built-in breaks no recipe.
func TestRecipesMayShadowBuiltins(t *testing.T) {
	for on, builtins := range serviceBuiltins {
		header := fmt.Sprintf("service = %q\ntable = \"t (name TEXT)\"\ndef release(my): pass\n", serviceKeywords[on])
		for name := range builtins {
			for _, c := range []struct{ query, text string }{
				{"", "@ = 'own'\ndef acquire(my): return @"},
				{"?@='own'", "@ = 1\ndef acquire(my): return @"},
				{"", "def acquire(my): return @(z = 'own')\ndef @(z): return z"},
				{"", "def f(@): return @\ndef acquire(my): return WRAP(f, @ = 'own')"},
				{"", "load('lib.star', '@')\ndef acquire(my): return @('own')"},
				{"", "def acquire(my):\n  @ = my.@ or 'own'\n  my.@ = @\n  return my.@"},
			} {
				expand := strings.NewReplacer("@", name, "WRAP", "attempt").Replace
				files := map[string]string{"main.star": c.text, "lib.star": "def @(z): return z"}
				r, err := Read(expand("main.star"+c.query), func(file string) (string, error) { return header + expand(files[file]), nil })
				if err != nil {
					t.Fatalf("%s: %v", expand(c.text), err)
				}
				l := r.New(&haltEnv{}, locktarget.Target{})
				if err := l.Acquire(); err != nil || l.Reason() != "own" {
					t.Errorf("%s: got %q, %v", expand(c.text), l.Reason(), err)
				}
			}
		}
	}
}

type unsupportedSyncError struct{ error }

func (unsupportedSyncError) Unsupported() (string, string) { return "sync", "get" }
func (e unsupportedSyncError) Unwrap() error               { return e.error }

type clientWithoutSync struct{ zk.Client }

func (clientWithoutSync) Lost() zk.Source   { return nil }
func (clientWithoutSync) Sync(string) error { return unsupportedSyncError{zk.ErrNoNode} }

func TestUnsupportedErrorCannotBeCaught(t *testing.T) {
	for _, call := range []string{"sync()", "attempt(sync)", "surely(sync)", `catch("NoNode", sync)`} {
		r, err := Parse(Source{File: "a.star", Text: "def release(my): pass\ndef acquire(my): " + call}, nil)
		if err != nil {
			t.Fatal(err)
		}
		env := &haltEnv{}
		r.New(env, locktarget.Target{ZK: clientWithoutSync{}}).Acquire()
		if got := fmt.Sprint(env.halted); !strings.Contains(got, "a.star:2:") || !strings.Contains(got, "sync is unsupported in Lockstep; use get") {
			t.Errorf("%s: %s", call, got)
		}
	}
}
