package histories

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"lockstep/trace/fault"
)

// A schedule is determined by its seed, is sorted by time, and clears every crash, pause and partition.
func TestGenerateSchedule(t *testing.T) {
	clears := map[fault.Kind]fault.Kind{fault.Restart: fault.Crash, fault.Resume: fault.Pause, fault.Heal: fault.Cut}
	kinds := map[fault.Kind]bool{}
	for seed := range uint64(200) {
		generate := func() Schedule {
			return AllFaults.Generate(rand.New(rand.NewPCG(seed, 0)), processNames(4), time.Second)
		}
		s := generate()
		if again := generate(); !slices.Equal(s, again) {
			t.Fatalf("seed %d: first schedule\n%v\nsecond schedule\n%v", seed, s, again)
		}
		if !slices.IsSortedFunc(s, func(a, b TimedFault) int { return int(a.At - b.At) }) {
			t.Errorf("seed %d: not in order:\n%v", seed, s)
		}
		open := map[fault.Fault]int{}
		for _, p := range s {
			kinds[p.Kind] = true
			if kind, ok := clears[p.Kind]; ok {
				open[fault.Fault{Kind: kind, Node: p.Node}]--
			} else if p.Kind == fault.Crash || p.Kind == fault.Pause || p.Kind == fault.Cut {
				open[p.Fault]++
			}
		}
		for f, n := range open {
			if n != 0 {
				t.Errorf("seed %d: %v lacks %d recoveries:\n%v", seed, f, n, s)
			}
		}
	}
	for _, want := range []fault.Kind{fault.Crash, fault.Restart, fault.Pause, fault.Resume, fault.Cut, fault.Heal, fault.Delay,
		fault.DropReply, fault.Expire} {
		if !kinds[want] {
			t.Errorf("no schedule has a %v", want)
		}
	}
}

func TestShrinkSchedule(t *testing.T) {
	at := func(ms int, kind fault.Kind, node string) TimedFault {
		return TimedFault{At: time.Duration(ms) * time.Millisecond, Kind: kind, Node: node}
	}
	s := Schedule{at(1, fault.Crash, "c1"), at(2, fault.Pause, "c2"), at(3, fault.Cut, "c1"), at(4, fault.Resume, "c2")}
	both := func(s Schedule) bool { return slices.Contains(s, at(2, fault.Pause, "c2")) && len(s) >= 2 }
	got := s.Shrink(both)
	if want := "2ms pause c2\n4ms resume c2"; got.String() != want {
		t.Errorf("got\n%v\nwant\n%s", got, want)
	}
	if len(s) != 4 {
		t.Error("the schedule itself was changed")
	}
}
