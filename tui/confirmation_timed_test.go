package tui

import (
	"context"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/backend/realclock"
	"lockstep/internal/backend/replayable"
	"lockstep/scenarios"
)

func openWhatIf(t *testing.T, link string) (*driver, *fakeServers) {
	t.Helper()
	rec, _, err := scenarios.OpenLink(t.Context(), link, nil)
	if err != nil {
		t.Fatal(err)
	}
	d, servers := startShow(t, rec), agreeing()
	d.opts.Confirmer = servers
	return d, servers
}

func TestWhatIfIsOfferedForItsService(t *testing.T) {
	for link, service := range map[string]string{
		"lesson=queue,set=servers=3,move=254+do+crash+zk3": "ZooKeeper",
		"lesson=queue,lock=herd":                           "ZooKeeper",
		"lesson=redis-failover,move=24+do+crash+r1":        "Redis",
	} {
		d, servers := openWhatIf(t, link)
		d.press("G", "Z real "+service)
		finished := shownRun(d)
		d.press("Z", "The same run on a real "+service, "verdict")
		if !slices.Equal(servers.asked, []*scenarios.Recording{finished}) {
			t.Errorf("%s: the servers were not asked for the run on the screen", link)
		}
	}
}

func TestImpossibleWhatIfIsNotOffered(t *testing.T) {
	d, servers := openWhatIf(t, "lesson=failover,set=service=database,move=0+do+wait+2s")
	if d.press("G"); strings.Contains(d.screen(), "Z real") {
		t.Errorf("the key is offered:\n%s", d.screen())
	}
	if d.press("Z", "Real servers cannot repeat this run"); servers.asked != nil {
		t.Error("the servers were asked")
	}
}

func TestFaultBetweenMessagesOffersASettledStep(t *testing.T) {
	d, servers := openWhatIf(t, "lesson=queue,set=servers=3,move=278+do+crash+zk3")
	run := shownRun(d)
	d.press("Z", "between messages", "nearest settled step")
	if d.press("esc", "simulated"); servers.asked != nil {
		t.Fatal("the run started before the user chose")
	}
	d.expectAfter("The fault was moved", "Z", "enter")
	if notice, err := realclock.Preview(t.Context(), servers.asked[0]); err != nil || notice.Fault != "" {
		t.Errorf("the moved fault is %q, with the error %v", notice.Fault, err)
	}
	d.expectAfter("verdict", "esc", "Z", "down", "enter")
	if servers.asked[1] != run || strings.Contains(d.screen(), "was moved") {
		t.Errorf("the run was not repeated as it is:\n%s", d.screen())
	}
}

func TestRepeatedWhatIfEndsInItsVerdict(t *testing.T) {
	d, servers := openWhatIf(t, "lesson=queue,set=servers=3,move=254+do+crash+zk3")
	steps := len(shownRun(d).Steps())
	d.expectAfter("real servers", "Z", "enter")
	for range steps {
		if d.press("right"); strings.Contains(d.text(), "make a move") {
			t.Fatalf("a real run offers a move:\n%s", d.screen())
		}
	}
	d.expectSentences(servers.verdict.Sentences())
}

// existingServers refuses a run as an existing ensemble does a server fault.
type existingServers struct{ *fakeServers }

func (existingServers) Check(context.Context, *scenarios.Recording) error {
	return replayable.Refuse(replayable.ExistingEnsemble)
}

func TestWhatIfIsNotOfferedOnUnsuitableServers(t *testing.T) {
	suitable, servers := openWhatIf(t, "lesson=queue,set=servers=3,move=278+do+crash+zk3")
	suitable.expectText("Z run")
	d := &driver{T: t, App: Show(t.Context(), shownRun(suitable), 0, Options{Confirmer: existingServers{servers}})}
	if d.send(size(80, 24)); strings.Contains(d.screen(), "Z run") {
		t.Errorf("the key is offered:\n%s", d.screen())
	}
	if d.press("Z", "Real servers cannot repeat this run"); servers.asked != nil {
		t.Error("the servers were asked")
	}
}

func TestWhatIfInARepeatedRunOpensTheSimulatedOne(t *testing.T) {
	d, servers := openWhatIf(t, "lesson=queue,set=servers=3,move=278+do+crash+zk3")
	d.expectAfter("step 3/", "Z", "enter", "enter", "g", "right", "right") // with the fault moved
	real := d.screen()
	d.press("f", "the simulated run that the real servers repeated", " 3/")
	if shownRun(d) != servers.asked[0] {
		t.Error("another run has opened")
	}
	if d.pressEach("esc q"); d.screen() != real {
		t.Errorf("got\n%s\nwant\n%s", d.screen(), real)
	}
}

func TestSimulatedEnsembleIsNotCalledReal(t *testing.T) {
	d, servers := openWhatIf(t, "lesson=queue,set=servers=3,move=254+do+crash+c1")
	servers.verdict.SimulatedServers = 3
	d.pressEach("Z enter")
	d.expectSentences([]string{"The roles and copies of the 3 servers are simulated"})
	d.expectAfter("1 real, 3 simulated", "g", "right")
	d.send(size(120, 36))
	d.expectText("real replies, simulated ensemble")
}
