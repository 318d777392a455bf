package scenarios

import (
	"errors"
	"strings"
	"testing"

	"lockstep/trace/fault"
)

// noFaultsBackend rejects all faults, like a backend whose servers Lockstep does not control.
type noFaultsBackend struct{ *Simulation }

func (noFaultsBackend) Check(fault.Fault) error { return errors.New("they are left alone") }

// A step that the backend cannot execute is rejected in advance, and the error quotes the step as written in the
// scenario.
func TestFeasible(t *testing.T) {
	for _, c := range []struct {
		lesson   string
		servers  int
		external bool
		want     string // "" if the plan is feasible
	}{
		{"minority", 3, false, ""},
		{"minority", 5, false, "crash zk3: the scenario needs 3 servers, but this run has 5"},
		{"minority", 1, false, "crash zk3: the scenario needs 3 servers, but this run has 1"},
		{"leader-failover", 5, false, ""},
		{"leader-failover", 3, true, "crash leader: they are left alone"},
	} {
		p := lessonPlan(t, c.lesson, nil)
		setup := p.Setup(1, true)
		setup.Servers = c.servers
		world, err := Simulate(setup)
		if err != nil {
			t.Fatal(err)
		}
		defer world.Close()
		b := Backend(world)
		if c.external {
			b = noFaultsBackend{world}
		}
		err = CheckFeasible(p, b)
		if (err == nil) != (c.want == "") || err != nil && !strings.HasSuffix(err.Error(), c.want) {
			t.Errorf("%s on %d servers: got %v, want %q", c.lesson, c.servers, err, c.want)
		}
	}
}
