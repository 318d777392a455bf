package backend

import (
	"testing"

	"lockstep/scenarios"
)

func TestReplayNeedsSuitableServers(t *testing.T) {
	for link, accepted := range map[string]map[string]bool{
		"lesson=queue,set=servers=3,move=254+do+crash+zk3": {"real": true, "ensemble:3": true, "ensemble:1": false, "ensemble:5": false, "zk://zk.invalid": false},
		"lesson=queue,set=servers=3,move=254+do+crash+c1":  {"ensemble:1": true, "zk://zk.invalid": true},
		"lesson=redis-failover,move=24+do+crash+r1":        {"real": true, "ensemble:3": false},
	} {
		rec, _, err := scenarios.OpenLink(t.Context(), link, nil)
		if err != nil {
			t.Fatal(err)
		}
		for on, want := range accepted {
			target, err := Parse(on)
			if err != nil {
				t.Fatal(err)
			}
			if err := target.CheckReplay(t.Context(), rec); (err == nil) != want {
				t.Errorf("%s on %s: got the error %v, want accepted = %t", link, on, err, want)
			}
		}
	}
}
