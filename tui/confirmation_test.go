package tui

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/check"
	"lockstep/internal/course"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/keystep"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/tui/internal/confirm"
	"lockstep/tui/internal/player"
)

// fakeServers stands in for a real ZooKeeper. It repeats a run in the simulator, and gives it a fixed verdict.
type fakeServers struct {
	verdict *realverdict.Comparison
	err     error
	hold    func(ctx context.Context, report func(string)) // runs first; may be nil
	asked   []*scenarios.Recording
	world   *sim.World
}

func agreeing() *fakeServers {
	return &fakeServers{verdict: &realverdict.Comparison{Server: "ZooKeeper 3.0.0", Replies: 7, Expiries: 1,
		Observations: []realverdict.Observation{{Kind: realverdict.KindOf(findings.Exclusion), Clients: []string{"c1", "c3"}}}}}
}

func differing() *fakeServers {
	return &fakeServers{verdict: &realverdict.Comparison{Server: "ZooKeeper 3.0.0", Replies: 2,
		Observations: []realverdict.Observation{{Kind: realverdict.Acquired}},
		Difference:   &realverdict.Difference{Kind: realverdict.Reply, Event: 12, Client: "c2", Subject: "create /lock", Real: "NodeExists", Simulated: "OK"}}}
}

func unavailable() *fakeServers {
	return &fakeServers{err: errors.New("ZooKeeper was not found. On Debian or Ubuntu, run: apt install libzookeeper-java")}
}

func (f *fakeServers) Confirm(ctx context.Context, run *scenarios.Recording, report func(string)) (*scenarios.Recording, error) {
	f.asked = append(f.asked, run)
	if f.hold != nil {
		f.hold(ctx, report)
	}
	if f.err != nil {
		return nil, f.err
	}
	return run.Confirm(ctx, f)
}

func (f *fakeServers) Close()              {}
func (f *fakeServers) Attach(w *sim.World) { f.world = w }

func (f *fakeServers) Proceed() bool {
	return f.verdict.Agrees() || f.world.Trace().Len() < f.verdict.Difference.Event
}

func (f *fakeServers) Conclude() (*trace.Trace, *realverdict.Comparison, error) {
	return f.world.Trace(), f.verdict, nil
}

// An origin is a screen with a run to confirm.
type origin struct {
	name, key string
	open      func(*testing.T) *driver
	run       func(*driver) *scenarios.Recording // the run that the key must confirm; nil for any counterexample
}

func openItemAndPress(id, keys string) func(*testing.T) *driver {
	return func(t *testing.T) *driver {
		d := openItem(t, id)
		d.expectAfter("", strings.Fields(keys)...)
		return d
	}
}

func shownRun(d *driver) *scenarios.Recording { return d.top().(*player.Model).Recording() }

// origins avoids the first three chapters, which do not name the key.
var origins = []origin{
	{"won challenge", "Z", func(t *testing.T) *driver {
		d := openItem(t, "break.queue-unchecked")
		d.finish()
		d.press("left")
		return d
	}, func(d *driver) *scenarios.Recording { return d.top().(*challengeScreen).Position.Run }},
	{"failing board", "Z", openItemAndPress("fix.predecessor-died", "ctrl+s left"), nil},
	{"editor", "alt+z", openItemAndPress("fix.predecessor-died", "ctrl+s e Z down"), nil},
	{"counterexample in the player", "Z", openItemAndPress("fix.predecessor-died", "ctrl+s p left"), shownRun},
	{"driven run", "Z", openItemAndPress("watch.queue", "q l j enter right right right right f c right"), shownRun},
	{"summary of a driven run", "Z", openItemAndPress("watch.queue", "q l j enter right right right right f c G f y"), shownRun},
	{"check", "Z", func(t *testing.T) *driver {
		out := checkSortedByName(t)
		d := &driver{T: t, App: ShowCheck(t.Context(), out.Found().Run, "", out, Options{})}
		d.send(size(80, 24))
		return d
	}, shownRun},
	{"saved counterexample", "Z", func(t *testing.T) *driver { return startShow(t, savedCounterexample(t)) }, shownRun},
	{"finale", "Z", func(t *testing.T) *driver {
		wrong, err := os.ReadFile("../internal/check/testdata/exercises/harden.wrong-plain-delete.star")
		if err != nil {
			t.Fatal(err)
		}
		d := startFinale(t, string(wrong))
		d.press("enter")
		return d
	}, nil},
}

func checkSortedByName(t *testing.T) *check.LockVerdict {
	out, err := check.Exercise(t.Context(), lessonPlan(t, "sorted-by-name"), check.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func savedCounterexample(t *testing.T) *scenarios.Recording {
	var text strings.Builder
	file := filepath.Join(t.TempDir(), "found.yaml")
	if err := errors.Join(checkSortedByName(t).Found().Run.Save(&text), os.WriteFile(file, []byte(text.String()), 0o666)); err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.Find(file)
	if err != nil {
		t.Fatal(err)
	}
	return uitest.RecordScenario(t, s)
}

// expectSentences checks that the screen shows each sentence whole, wherever its lines break.
func (d *driver) expectSentences(sentences []string) {
	d.Helper()
	for _, sentence := range sentences {
		if !strings.Contains(strings.ReplaceAll(d.text(), " ", ""), strings.ReplaceAll(sentence, " ", "")) {
			d.Fatalf("no %q in:\n%s", sentence, d.screen())
		}
	}
}

// state returns all that a confirmation must leave as it is.
func (d *driver) state() string {
	saved, _ := os.ReadFile(d.opts.Progress) // there may be no file
	return d.View() + string(saved)
}

func TestConfirmFromEveryScreen(t *testing.T) {
	tier.Slow(t)
	for _, o := range origins {
		t.Run(o.name, func(t *testing.T) {
			d := o.open(t)
			if !strings.Contains(d.screen(), " "+o.key+" ") || !strings.Contains(d.screen(), "real ZooKeeper") {
				t.Errorf("the key is not named:\n%s", d.screen())
			}
			d.press("f1")
			for i := 0; !regexp.MustCompile(regexp.QuoteMeta(o.key) + `(, esc Z)?  +[a-z ]+ on (a real ZooKeeper|real servers)`).MatchString(d.screen()); i++ {
				if d.press("down"); i > 100 {
					t.Fatalf("the help does not name the key:\n%s", d.screen())
				}
			}
			d.press("esc")
			before := d.state()
			expectReturn := func() {
				t.Helper()
				if d.press("esc"); d.state() != before {
					t.Fatalf("Esc leads to\n%s\ninstead of\n%s", d.state(), before)
				}
			}
			for _, servers := range []*fakeServers{agreeing(), differing()} {
				d.opts.Confirmer = servers
				d.press(o.key)
				d.expectSentences(servers.verdict.Sentences())
				if asked := servers.asked[0]; o.run == nil && asked.Plan.Scenario.Chapter != "Counterexample" {
					t.Errorf("confirmed %q, which is no counterexample", asked.Plan.Scenario.Title)
				}
				expectReturn()
				if o.run != nil && servers.asked[0] != o.run(d) {
					t.Error("another run was confirmed")
				}
				d.press(o.key)
				d.press("enter", "a real server")
				real := d.top().(*confirmation).screen.(*player.Model).Recording()
				d.expectText(fmt.Sprintf("step %d/", keystep.BeforeFirstFault(real)+1))
				if saved := roundTrip(t, real); saved.Result.Verdict.Agrees() != servers.verdict.Agrees() {
					t.Error("the trace file has another verdict")
				}
				d.pressUntilUnchanged("right")
				d.press("G")
				d.expectSentences(servers.verdict.Sentences())
				d.press("enter", "a real server") // no lesson follows
				d.press("left")
				expectReturn()
			}
			d.opts.Confirmer = unavailable()
			d.press(o.key, "ZooKeeper was not found.", "apt install libzookeeper-java")
			d.press("enter", "was not found")
			expectReturn()
		})
	}
}

func TestLongVerdictFitsSmallWindows(t *testing.T) {
	stuck := agreeing()
	stuck.verdict.Observations = []realverdict.Observation{{Kind: realverdict.Stuck, Clients: []string{"c2", "c3"}, Watches: []realverdict.Watch{
		{Client: "c2", Kind: realverdict.Persistent, Path: "/locks/account/lock-0000000000"},
		{Client: "c3", Kind: realverdict.Ephemeral, Path: "/locks/account/lock-0000000001", Owner: "c2"}}}}
	for _, language := range i18n.Languages() {
		defer i18n.Use(language)()
		for _, servers := range []*fakeServers{stuck, differing()} {
			d := startShow(t, uitest.Record(t, "queue"))
			d.opts.Confirmer = servers
			for _, keys := range [][]string{{"Z"}, {"enter", "Z"}} { // the player shows it again
				d.expectAfter("", keys...)
				for _, window := range []tea.WindowSizeMsg{size(80, 24), size(60, 18)} {
					d.send(window)
					uitest.CheckSize(d, d.View(), d.w, d.h)
					d.expectSentences(servers.verdict.Sentences())
				}
			}
		}
	}
}

// The counterexample's own text announces a violation that the real run does not have.
func TestDifferingRunClaimsNoViolation(t *testing.T) {
	simulated, servers := checkSortedByName(t).Found().Run, differing()
	real, err := servers.Confirm(t.Context(), simulated, nil)
	if err != nil {
		t.Fatal(err)
	}
	d := startShow(t, roundTrip(t, real))
	d.expectText("did not confirm this run")
	seen := ""
	for _, key := range append(rightKeys(len(real.Steps())+1), "w", "esc", "Z") {
		d.press(key)
		seen += d.text()
	}
	d.expectSentences(servers.verdict.Sentences())
	for _, claim := range []string{"In this run", "counterexample", "hold the lock", "holds the lock", "violat"} {
		if strings.Contains(strings.ToLower(seen), strings.ToLower(claim)) {
			t.Errorf("the player says %q:\n%s", claim, seen)
		}
	}
}

// The plan of a counterexample has other clients than the lesson whose lock was checked.
func TestCounterexampleSurvivesATraceFile(t *testing.T) {
	d := startShow(t, roundTrip(t, checkSortedByName(t).Found().Run))
	d.opts.Confirmer = agreeing()
	d.press("Z", "gave the same") // which needs a replay with the same events
}

func TestClickOnTheOffer(t *testing.T) {
	for keys, offer := range map[string]string{"ctrl+s": "Z real", "ctrl+s e": "alt+z real", "ctrl+s p": "Z run this"} {
		d := openItemAndPress("fix.predecessor-died", keys)(t)
		d.opts.Confirmer = agreeing()
		d.clickOn(offer, "gave the same")
	}
}

func TestRefusedRunStartsNoServer(t *testing.T) {
	servers := agreeing()
	d := startShow(t, uitest.Record(t, "failover", "service", "database"))
	d.opts.Confirmer = servers
	d.press("Z")
	d.expectText("cannot repeat this run: the lock uses a database")
	if d.press("esc", "step 1/"); servers.asked != nil {
		t.Error("the servers were asked")
	}
}

func TestConfirmWithoutARun(t *testing.T) {
	openItem(t, "break.no-lock").press("Z", "Win first")
	openItem(t, "fix.crash-persistent").press("alt+z", "There is no counterexample")
	real := uitest.Record(t, "queue")
	real.Result.Backend = "zk"
	startShow(t, real).press("Z", "already from real servers")
}

func TestEscapeDoesNotWaitForTheServer(t *testing.T) {
	for _, key := range []string{"esc", "ctrl+c"} {
		starting, stopping, stopped := make(chan bool), make(chan bool), make(chan bool)
		servers := agreeing()
		servers.hold = func(ctx context.Context, report func(string)) {
			report("starting 1 ZooKeeper server")
			close(starting)
			<-ctx.Done()
			close(stopping)
			<-stopped
		}
		d := startShow(t, uitest.Record(t, "queue"))
		d.opts.Confirmer = servers
		before := d.screen()
		_, cmd := d.Update(confirm.Request{Run: shownRun(d)})
		result := make(chan tea.Msg)
		go func() { result <- cmd().(tea.BatchMsg)[0]() }()
		receive(t, "the server to start", starting)
		d.press("enter", "starting 1 ZooKeeper server", "esc cancel")
		d.press(key)
		receive(t, "the cancellation", stopping)
		close(stopped)
		d.send(receive(t, "the result", result))
		if d.screen() != before || d.quit {
			t.Errorf("%s leads to:\n%s", key, d.screen())
		}
	}
}

func TestRepeatedKeysOpenAndCloseOneConfirmation(t *testing.T) {
	d := openItemAndPress("break.no-lock", "1 2 1 2")(t)
	d.opts.Confirmer = agreeing()
	before := d.screen()
	for _, keys := range []string{"ZZ", "qq"} {
		d.typeAhead(keys)
	}
	if d.screen() != before {
		t.Errorf("the screen is:\n%s", d.screen())
	}
}

func TestCheckFinishesBelowAConfirmation(t *testing.T) {
	d := startShow(t, uitest.Record(t, "sorted-by-name"))
	d.opts.Confirmer = agreeing()
	_, pendingCheck := d.Update(teatest.Key("V"))
	d.press("Z", "gave the same")
	d.runCmd(pendingCheck)
	d.expectText("gave the same")
	d.press("esc", "←/→ move")
}

func TestRealRunDoesNotFinishTheLesson(t *testing.T) {
	d := openItem(t, "watch.queue")
	d.opts.Confirmer = agreeing()
	d.expectAfter("a real server", append([]string{"Z", "enter"}, rightKeys(200)...)...)
	d.expectAfter("", append([]string{"c"}, rightKeys(200)...)...) // nor does a comparison that it opens
	if got := d.progress.Of(course.Find("watch.queue").Key()); got != progress.Opened {
		t.Errorf("the lesson has the state %d", got)
	}
}

func TestConfirmationHasThePictureAboveItsVerdict(t *testing.T) {
	d := startShow(t, uitest.Record(t, "queue", "n", "3"))
	d.opts.Confirmer = agreeing()
	d.press("Z", "gave the same")
	for window, height := range map[tea.WindowSizeMsg]int{size(80, 24): 10, size(120, 36): 0} {
		d.send(window)
		teatest.CheckLayout(t, d.screen())
		steady := teatest.SteadyPicture{Height: height, Clients: []string{"c1", "c2", "c3"}}
		steady.Check(t, d.screen())
		d.expectText("the end of the run")
	}
}
