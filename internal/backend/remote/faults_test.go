package remote

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"lockstep/realzk/ensemble"
	"lockstep/trace/fault"
)

// fakeEnsemble is a three-server controller that records its calls. The second server is the leader.
type fakeEnsemble struct {
	calls  []string
	err    error
	paused bool // the followers are paused
}

func (e *fakeEnsemble) Addrs() []string { return []string{"h:1", "h:2", "h:3"} }
func (e *fakeEnsemble) Dir() string     { return "/d" }
func (e *fakeEnsemble) Cuts() [][2]int  { return [][2]int{{0, 2}} }

func (e *fakeEnsemble) record(op string, i ...int) error {
	if e.err == nil {
		e.calls = append(e.calls, fmt.Sprint(op, i))
	}
	return e.err
}

func (e *fakeEnsemble) Kill(i int) error                       { return e.record("kill", i) }
func (e *fakeEnsemble) Pause(i int) error                      { return e.record("pause", i) }
func (e *fakeEnsemble) Resume(i int) error                     { return e.record("resume", i) }
func (e *fakeEnsemble) Restart(_ context.Context, i int) error { return e.record("restart", i) }
func (e *fakeEnsemble) Leader(context.Context) (int, error)    { return 1, e.err }

func (e *fakeEnsemble) Cut(a, b int, cut bool) error {
	if cut {
		return e.record("cut", a, b)
	}
	return e.record("heal", a, b)
}

func (e *fakeEnsemble) Delay(a, b int, d time.Duration) error {
	return e.record(fmt.Sprint("delay ", d, " "), a, b)
}

func (e *fakeEnsemble) Status(context.Context) []ensemble.Status {
	all := []ensemble.Status{{Mode: "follower"}, {Mode: "leader"}, {Mode: "follower"}}
	for i := range all {
		if e.paused && i != 1 {
			all[i] = ensemble.Status{State: ensemble.Paused}
		}
	}
	return all
}

func TestApplyFault(t *testing.T) {
	for _, c := range []struct {
		line  string
		calls []string
		text  string
	}{
		{"crash zk1", []string{"kill[0]"}, "zk1 was killed"},
		{"crash leader", []string{"kill[1]"}, "zk2, the leader, was killed"},
		{"pause follower", []string{"pause[0]"}, "zk1, the follower, is paused: its connections stay open, but it does not respond"},
		{"resume 3", []string{"resume[2]"}, "zk3 has resumed and serves as follower"},
		{"restart zk2", []string{"restart[1]"}, "zk2 has restarted and serves as leader"},
		{"cut zk3 from leader", []string{"cut[2 1]"}, "the link between zk3 and zk2, the leader, is cut"},
		{"cut leader", []string{"cut[1 0]", "cut[1 2]"}, "the links from zk2, the leader, to the other servers are cut"},
		{"heal zk1 from zk2", []string{"heal[0 1]"}, "the link between zk1 and zk2 is restored"},
		{"heal zk1", []string{"heal[0 1]", "heal[0 2]"}, "the links from zk1 to the other servers are restored"},
		{"delay zk1 from 3 by 50ms", []string{"delay 50ms [0 2]"}, "the link between zk1 and zk3 is delayed by 50ms"},
	} {
		e := &fakeEnsemble{}
		text, clients, err := applyFault(t.Context(), e, parseFault(t, c.line))
		if err != nil || clients || text != c.text || !reflect.DeepEqual(e.calls, c.calls) {
			t.Errorf("%s did %v and returned %q (%v), want %v and %q", c.line, e.calls, text, err, c.calls, c.text)
		}
	}
}

func parseFault(t *testing.T, line string) fault.Fault {
	t.Helper()
	f, err := fault.Read(line)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// applyFault leaves client faults to the caller.
func TestApplyFaultDefersClientFaults(t *testing.T) {
	for line, calls := range map[string][]string{
		"cut /lock": nil, "expire 0x100": nil, "delay all by 1s": nil, "cut all": nil, "heal all": {"heal[0 1]", "heal[0 2]", "heal[1 2]"},
	} {
		e := &fakeEnsemble{}
		if text, clients, err := applyFault(t.Context(), e, parseFault(t, line)); (text == "") != (calls == nil) || !clients || err != nil || !reflect.DeepEqual(e.calls, calls) {
			t.Errorf("%s did %v and returned %q (%v), want %v", line, e.calls, text, err, calls)
		}
	}
}

func TestHealAllNamesTheRestoredLinks(t *testing.T) {
	var applied []string
	o := &Owner{clientFaults: func(f fault.Fault) (string, error) {
		applied = append(applied, f.String())
		return "about the clients", nil
	}}
	const want = "the link between zk1 and zk3 is restored\nno partitions remain"
	if got, err := o.injectFault(&fakeEnsemble{}, "heal all"); got != want || err != nil {
		t.Errorf("got %q (%v), want %q", got, err, want)
	}
	if !slices.Equal(applied, []string{"heal all"}) {
		t.Errorf("the clients got %q, want heal all", applied)
	}
}

func TestApplyFaultErrors(t *testing.T) {
	for line, text := range map[string]string{
		"crash zk4":           "unknown server zk4; expected zk1 to zk3",
		"crash king":          `crash: "king": expected leader, follower or a server number such as 2 or zk2`,
		"restart leader":      "restart leader: a stopped server has no role; specify it by number, as in 2 or zk2",
		"cut zk2 from leader": "cut zk2 from leader: specify two different servers",
		"cut zk2 from c1":     `cut zk2 from c1: "c1": expected leader, follower or a server number such as 2 or zk2`,
		"expire zk1":          "expire zk1: unsupported server fault; expected crash, restart, pause, resume, cut, heal or delay",
	} {
		e := &fakeEnsemble{}
		if done, _, err := applyFault(t.Context(), e, parseFault(t, line)); err == nil || err.Error() != text || len(e.calls) > 0 {
			t.Errorf("%s did %v and returned %q (%v), want no calls and the error %q", line, e.calls, done, err, text)
		}
	}
	errInjected := errors.New("not now")
	for _, line := range []string{"crash zk1", "crash leader", "pause zk1", "resume zk1", "restart zk1", "cut zk1 from zk2", "heal all", "delay zk1 by 1s"} {
		if _, _, err := applyFault(t.Context(), &fakeEnsemble{err: errInjected}, parseFault(t, line)); !errors.Is(err, errInjected) {
			t.Errorf("%s returned %v, want %v", line, err, errInjected)
		}
	}
	if _, _, err := applyFault(t.Context(), &fakeEnsemble{paused: true}, parseFault(t, "crash follower")); err == nil || err.Error() != "the ensemble currently has no follower" {
		t.Errorf("without a follower: %v", err)
	}
}

func TestEveryFaultIsAppliedOrRejected(t *testing.T) {
	calls := map[fault.Capability]string{
		fault.Kill: "kill[0]", fault.Boot: "restart[0]", fault.Suspend: "pause[0]", fault.Continue: "resume[0]",
		fault.Block: "cut[0 1]", fault.Unblock: "heal[0 1]", fault.SetLatency: "delay 1s [0 1]",
	}
	for _, kind := range fault.Kinds() {
		var want []string
		for _, op := range kind.Spec().Effect {
			want = append(want, calls[op])
		}
		if slices.Contains(want, "") {
			want = nil
		}
		e := &fakeEnsemble{}
		_, _, err := applyFault(t.Context(), e, fault.Fault{Kind: kind, Node: "zk1", Peer: "zk2", By: time.Second})
		if !slices.Equal(e.calls, want) || (err != nil) != (want == nil) {
			t.Errorf("%v: calls = %q, error = %v; want calls %q, or an error without calls", kind, e.calls, err, want)
		}
	}
}
