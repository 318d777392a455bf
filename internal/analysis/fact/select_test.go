package fact

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"lockstep/trace"
)

type told struct {
	kind *Kind
	who  []trace.Node
}

func one(kind *Kind, who ...trace.Node) told { return told{kind, who} }

func factsOf(list []told) (facts []Fact) {
	for i, t := range list {
		facts = append(facts, Fact{Kind: t.kind, Event: i, Who: t.who})
	}
	return facts
}

func describe(facts []Fact) string {
	var b strings.Builder
	for _, f := range facts {
		fmt.Fprintln(&b, f.Kind.Name, f.Who)
	}
	return b.String()
}

func TestSelect(t *testing.T) {
	for name, c := range map[string]struct{ in, want []told }{
		"minor facts yield": {
			[]told{one(RequestsLock, 1), one(NotQueued, 1)},
			[]told{one(NotQueued, 1)}},
		"an outcome implies the start of a release": {
			[]told{one(ReleaseStarted, 1), one(ReleaseStarted, 2), one(ReleasesZnode, 1)},
			[]told{one(ReleaseStarted, 2), one(ReleasesZnode, 1)}},
		"subjects merge": {
			[]told{one(WakesOnDeletion, 2), one(LosesRace, 2), one(WakesOnDeletion, 1), one(LosesRace, 1)},
			[]told{one(WakesOnDeletion, 1, 2), one(LosesRace, 1, 2)}},
		"no subject moves past an essential fact": {
			[]told{one(WakesOnDeletion, 1), one(NowHolds, 1), one(WakesOnDeletion, 2)},
			[]told{one(WakesOnDeletion, 1), one(NowHolds, 1), one(WakesOnDeletion, 2)}},
		"the last state is told last": {
			[]told{one(ConnectionBreaks, 1), one(Reconnects, 1), one(ConnectionBreaks, 1)},
			[]told{one(Reconnects, 1), one(ConnectionBreaks, 1)}},
		"turns keep their order": {
			[]told{one(Released, 3), one(Acquired, 2), one(Released, 2), one(Acquired, 1), one(Released, 1), one(Acquired, 1)},
			[]told{one(Released, 3), one(AcquiredAndReleased, 2, 1), one(Acquired, 1)}},
		"a fact keeps its cause when there is no room": {
			[]told{one(IsBehind, 5), one(IsFirst, 1), one(NowHolds, 1), one(WaitTimesOut, 2), one(AcquireFails, 2), one(ClientFault, 3)},
			[]told{one(IsFirst, 1), one(NowHolds, 1), one(WaitTimesOut, 2), one(AcquireFails, 2), one(ClientFault, 3)}},
		"the latest details fill the room": {
			[]told{one(IsBehind, 1), one(IsBehind, 2), one(IsBehind, 3), one(IsBehind, 4), one(IsBehind, 5)},
			[]told{one(IsBehind, 3), one(IsBehind, 4), one(IsBehind, 5)}},
		"major facts do not compete for room": {
			[]told{one(BadVersion, 3), one(Reconnects, 4), one(WritesData, 2), one(NowHolds, 2), one(WatchesData, 3), one(IsBehind, 5), one(ClientFault, 6)},
			[]told{one(BadVersion, 3), one(Reconnects, 4), one(WritesData, 2), one(NowHolds, 2), one(WatchesData, 3), one(ClientFault, 6)}},
		"many faults are brief": {
			[]told{one(ClientFault, 1), one(ClientFault, 2), one(ClientFault, 3), one(ClientFault, 4)},
			[]told{one(Faulted, 1, 2, 3, 4)}},
	} {
		if got, want := describe(Select(factsOf(c.in))), describe(factsOf(c.want)); got != want {
			t.Errorf("%s: got\n%swant\n%s", name, got, want)
		}
	}
}

func TestSelectKeepsEssentialFactsInOrder(t *testing.T) {
	kinds := []*Kind{Acquired, NowHolds, Released, ReleasesZnode, ClientFault, FailsWithReason, Violation, Reconnects, IsBehind, Finishes}
	condensed := map[*Kind][]*Kind{
		Acquired: {AcquiredAndReleased, Reacquired, TookTurns},
		Released: {AcquiredAndReleased, Reacquired, TookTurns},
	}
	for seed := range uint64(500) {
		rng := rand.New(rand.NewPCG(seed, 0))
		var in []told
		for range 1 + rng.IntN(25) {
			in = append(in, one(kinds[rng.IntN(len(kinds))], trace.Node(rng.IntN(4))))
		}
		selected := Select(factsOf(in))
		if !slices.IsSortedFunc(selected, func(a, b Fact) int { return a.Event - b.Event }) {
			t.Fatalf("seed %d: out of order:\n%s", seed, describe(selected))
		}
		for i, original := range in {
			general := original.kind.General()
			tells := func(f Fact) bool {
				sameKind := f.Kind.General() == general || slices.Contains(condensed[general], f.Kind)
				return sameKind && f.Event <= i && slices.Contains(f.Who, original.who[0])
			}
			if general.Importance == Essential && !slices.ContainsFunc(selected, tells) {
				t.Fatalf("seed %d: fact %d of\n%sis missing from\n%s", seed, i, describe(factsOf(in)), describe(selected))
			}
		}
	}
}

func TestSelectNamesTheOtherSubjectsOfNumerousFacts(t *testing.T) {
	var in []told
	for n := range trace.Node(6) {
		in = append(in, one(WritesData, n))
	}
	selected := Select(factsOf(in))
	if got, want := describe(selected), describe(factsOf(in[3:])); got != want {
		t.Fatalf("got\n%swant\n%s", got, want)
	}
	then := selected[2].Then
	if len(then) != 1 || then[0].Kind != Likewise || !slices.Equal(then[0].Nodes, []trace.Node{0, 1, 2}) {
		t.Errorf("the last example is followed by %v, want the first three subjects", then)
	}
}
