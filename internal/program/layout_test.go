package program

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/trace"
)

// loneTrace returns the trace of one client. Each word of the script is a phase, +PATH or -PATH.
func loneTrace(script string) *trace.Trace {
	t := trace.New(true)
	server := t.AddNode("zk", trace.Server)
	client := t.AddNode("c1", trace.Process)
	phases := map[string]trace.ProcPhase{"acquire": trace.Acquiring, "hold": trace.Holding, "release": trace.Releasing, "idle": trace.Idle}
	for word := range strings.FieldsSeq(script) {
		if phase, isPhase := phases[word]; isPhase {
			t.Add(&trace.Event{Kind: trace.Phase, Node: client, Peer: trace.NoNode, Cause: -1})
			t.SetProc(client, trace.Proc{Phase: phase})
			continue
		}
		t.Add(&trace.Event{Kind: trace.Work, Node: server, Peer: trace.NoNode, Cause: -1})
		var z trace.Znode
		if word[0] == '+' {
			z = trace.Znode{Mode: trace.EphemeralZnode, Creator: client}
		}
		t.SetZnode(server, word[1:], z)
	}
	return t
}

func TestLayoutOmitsZnodesOfTasks(t *testing.T) {
	var tasks taskRequests
	tasks.add(kindOf(trace.Msg{Op: trace.Delete, Path: "/test9"})) // its pattern matches /lock1 too
	for _, c := range []struct {
		name, script string
		claims       []string
	}{
		{"a rare task during the hold", "acquire +/lock1 hold +/test -/test release -/lock1", []string{"/lock1"}},
		{"a rare task before acquire", "idle +/test acquire -/test +/lock1 hold release -/lock1", []string{"/lock1"}},
		{"a known task during acquire", "acquire +/lock1 +/test1 -/test1 hold release -/lock1", []string{"/lock1"}},
		{"a release in the background", "acquire +/lock1 hold release idle -/lock1", []string{"/lock1"}},
		{"an inner lock", "acquire +/inner +/lock1 -/inner hold release -/lock1", []string{"/inner", "/lock1"}},
		{"an empty release", "acquire +/lock1 hold +/test -/test release idle", nil},
	} {
		var l layout
		l.learn(loneTrace(c.script), tasks.deletes)
		if claims := slices.Sorted(maps.Keys(l.Claims)); l.Lock != "/lock1" || !slices.Equal(claims, c.claims) {
			t.Errorf("%s: got the lock %s with the claims %q, want /lock1 with %q", c.name, l.Lock, claims, c.claims)
		}
	}
}

func TestSingleUseLayoutOmitsRareTask(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	o := caseOptions(t, "rare-task")
	o.Schedule, o.Runs = mustParse(t, "1o,1a"), 1
	l := mustCheck(t, o).layout
	if claims := slices.Sorted(maps.Keys(l.Claims)); !l.singleUse || !slices.Equal(claims, []string{"/jobs/"}) {
		t.Errorf("got singleUse = %v and the claims %q, want true and only /jobs/", l.singleUse, claims)
	}
}
