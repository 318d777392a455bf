package simulator

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"lockstep/trace"
)

func keysOf(options []option) (keys string) {
	for _, o := range options {
		keys += o.Key
	}
	return keys
}

func TestGeneralKeys(t *testing.T) {
	keys := send(t, new(Simulator), Request{Ask: "ideas", Link: "lesson=queue", Step: 5}).GeneralKeys
	if got, want := strings.Join(keys, " "), "n w y"; got != want {
		t.Errorf("keys that work on every tab = %q, want %q", got, want)
	}
}

// Only a driven run can be finished, and every act has a preview.
func TestNextMoves(t *testing.T) {
	var s Simulator
	const step = 5
	next := send(t, &s, Request{Ask: "ideas", Link: "lesson=queue", Step: step}).Acts
	if got, want := keysOf(next), "gnvwz"; got != want {
		t.Fatalf("keys in the lesson's run = %q, want %q", got, want)
	}
	for _, o := range next {
		if a := send(t, &s, Request{Ask: "preview", Link: "lesson=queue", Step: step, Text: o.Fault}); !strings.Contains(a.Outcome, "holds the lock") {
			t.Errorf("%s: outcome = %q, error = %q", o.Text, a.Outcome, a.Error)
		}
	}
	if got, want := keysOf(send(t, &s, Request{Ask: "ideas", Link: next[0].Link, Step: 100}).Acts), "gnvwzy"; got != want {
		t.Errorf("keys in a driven run = %q, want %q", got, want)
	}
}

func TestDigitsWorkInCrowd(t *testing.T) {
	groups := send(t, new(Simulator), Request{Ask: "ideas", Link: "lesson=queue,set=n=30", Step: 5}).Groups
	for digit := range strings.SplitSeq("123456789", "") {
		if !slices.ContainsFunc(groups, func(g optionGroup) bool { return g.Key == digit && g.Node == "c"+digit }) {
			t.Errorf("%s selects no client", digit)
		}
	}
}

func TestNodeKeys(t *testing.T) {
	nodes := []trace.NodeInfo{{Name: "zk", Role: trace.Server}}
	for _, name := range []string{"reader", "c1", "admin", "c3"} {
		nodes = append(nodes, trace.NodeInfo{Name: name, Role: trace.Process})
	}
	want := map[string]string{"zk": "0", "c1": "1", "reader": "2", "c3": "3", "admin": "4"}
	if got := nodeKeys(nodes); !maps.Equal(got, want) {
		t.Errorf("keys = %v, want %v", got, want)
	}
}
