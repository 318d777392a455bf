package scenarios

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// lastingMove returns a lasting move that injects a fault, which is given in script syntax.
func lastingMove(t testing.TB, at int, text string) Move {
	t.Helper()
	f, err := fault.Read(text)
	if err != nil {
		t.Fatal(err)
	}
	return FaultAt(at, SettlingFaultMove, f)
}

// faultsOf lists the faults of a run. Those that the run announces as scripted are in brackets.
func faultsOf(r *Recording) string {
	var all []string
	c := r.Trace.Cursor()
	for _, l := range r.Trace.Summary().Landmarks {
		if e := c.At(l.Event); l.Kind == trace.FaultMark {
			text := r.Trace.FaultOf(&e).String()
			if c.At(l.Event-1).Text == branchText.English().T("scripted") {
				text = "[" + text + "]"
			}
			all = append(all, text)
		}
	}
	return strings.Join(all, ", ")
}

func TestScriptAdaptsToLastingFault(t *testing.T) {
	for _, c := range []struct {
		lesson, fault    string
		faults, acquired string
		holders          int
		stillHolding     string
	}{
		{"queue", "cut c1", "cut c1", "[c1 c2 c3 c4 c5]", 2, "[c1]"},
		{"queue", "pause c1", "pause c1", "[c1 c2 c3 c4 c5]", 2, "[c1]"},
		{"queue", "expire c1", "expire c1", "[c1 c2 c3 c4 c5]", 2, "[]"},
		{"queue", "crash c3", "crash c3", "[c1 c2 c4 c5]", 1, "[]"},
		{"session-expiry", "cut c1", "cut c1", "[c1 c2 c3]", 2, "[c1]"},
		{"session-expiry", "crash c2", "crash c2, [cut c1], heal c1", "[c1 c3]", 2, "[]"},
		{"crash-persistent", "close c1", "close c1", "[c1]", 1, "[]"},
		{"crash-persistent", "pause c2", "pause c2, [crash c1]", "[c1]", 1, "[]"},
		{"election", "pause c1", "pause c1", "[c1 c2]", 2, "[c1 c2]"},
		{"watchdog", "cut c1", "cut c1", "[c1 c2]", 2, "[c1]"},
	} {
		r := recordLesson(t, c.lesson, nil)
		b := mustBranch(t, r, lastingMove(t, allWaitingAt(t, r), c.fault))
		var holding []string
		for _, n := range b.Trace.Head().Holders() {
			holding = append(holding, b.Trace.Name(n))
		}
		got := fmt.Sprintln(faultsOf(b), b.Result.Acquired, b.Result.MaxHolders, holding)
		if want := fmt.Sprintln(c.faults, c.acquired, c.holders, c.stillHolding); got != want {
			t.Errorf("%s, %s:\n got %swant %s", c.lesson, c.fault, got, want)
		}
		if c.holders > 1 && b.Result.OverlapMS < 100 {
			t.Errorf("%s, %s: the overlap lasts only %d ms", c.lesson, c.fault, b.Result.OverlapMS)
		}
	}
}

// After the holder crashes, no client releases the lock while the others are still reacting to its acquisition. A link
// of an earlier release keeps the run that did.
func TestNewHolderWaitsForTheOthers(t *testing.T) {
	for _, lesson := range []string{"herd", "children"} {
		r := recordLesson(t, lesson, nil)
		for _, settles := range []bool{true, false} {
			m := lastingMove(t, allWaitingAt(t, r), "crash c1")
			if !settles {
				m.Kind = LastingFaultMove
			}
			b := mustBranch(t, r, m)
			races, c, acquired := 0, b.Trace.Cursor(), trace.Time(-1)
			for _, l := range b.Trace.Summary().Landmarks {
				c.Seek(l.Event)
				if l.Kind == trace.AcquiredMark {
					acquired = l.At
				} else if l.Kind == trace.ReleasedMark && l.At == acquired && len(c.State().InFlight) > 0 {
					races++
				}
			}
			if (races == 0) != settles || len(b.Result.Acquired) != len(r.Result.Acquired) {
				t.Errorf("%s, settles=%v: %d releases start a race, and %v acquire the lock", lesson, settles, races, b.Result.Acquired)
			}
		}
	}
}

// A fault without any effect leaves every ZooKeeper lesson's acquisitions as they are.
func TestHarmlessLastingFault(t *testing.T) {
	for name, p := range plansOf(t, sampleLessons(t)) {
		if !p.service().Sessions {
			continue
		}
		r := mustRecord(t, p)
		b := mustBranch(t, r, lastingMove(t, 0, "jump clock "+p.Processes[0]+" by 1s"))
		if !slices.Equal(b.Result.Acquired, r.Result.Acquired) || b.Result.MaxHolders != r.Result.MaxHolders {
			t.Errorf("%s: got acquisitions %v and %d holders, want %v and %d", name, b.Result.Acquired, b.Result.MaxHolders, r.Result.Acquired, r.Result.MaxHolders)
		}
	}
}

// A holder that the script does not expect releases the lock before its lease expires.
func TestUnplannedHolderReleases(t *testing.T) {
	r := recordLesson(t, "redis-stale-lock", nil)
	b := mustBranch(t, r, lastingMove(t, 13, "restart A"))
	if len(b.Result.Acquired) < 3 || b.Result.Acquired[1] != "A" || b.Result.MaxHolders != 1 {
		t.Errorf("got acquisitions %v and %d holders", b.Result.Acquired, b.Result.MaxHolders)
	}
}

// The user's fault is narrated in a step of its own, even next to narration or a scripted fault.
func TestLastingFaultIsNarrated(t *testing.T) {
	r := recordLesson(t, "crash-persistent", nil)
	for _, shown := range r.Steps()[1:] {
		for _, option := range mustOptions(t, r, shown.End).Faults() {
			b := mustBranch(t, r, option.Move)
			step, c := b.Steps()[b.StepOf(option.Move.At)], b.Trace.Cursor()
			c.Seek(step.End)
			text := step.Explain(story.Of(b.Trace), c)
			if step.From != option.Move.At || option.Move.Fault.Kind == fault.Close && !strings.Contains(text, "close") {
				t.Errorf("%s at %d: the step starts at %d and says %q", option.Text, option.Move.At, step.From, text)
			}
		}
	}
}

// A holder that recovers in time receives the release that it missed.
func TestRecoveredHolderReleases(t *testing.T) {
	r := recordLesson(t, "read-write", nil)
	b := mustBranch(t, r, lastingMove(t, r.Questions[0].Event, "pause ann"))
	b = mustBranch(t, b, lastingMove(t, b.LeftOut[0].Event+1, "resume ann"))
	if !slices.Equal(b.Result.Acquired, r.Result.Acquired) || len(b.Result.Violations) > 0 || b.Trace.Head().Holders() != nil {
		t.Errorf("acquired %v, violations %v, final holders %v", b.Result.Acquired, b.Result.Violations, b.Trace.Head().Holders())
	}
}

// Links, trace files and saved scenarios reproduce each kind of fault move, as they give different runs.
func TestLastingMoveRoundTrip(t *testing.T) {
	r := recordLesson(t, "session-expiry", nil)
	for _, text := range []string{"cut c1", "crash c2"} {
		for kind, keyword := range map[MoveKind]string{FaultMove: "", LastingFaultMove: "inject+", SettlingFaultMove: "fault+"} {
			m := lastingMove(t, r.Boundary(allWaitingAt(t, r)), text)
			m.Kind = kind
			b := mustBranch(t, r, m)
			link, err := b.Link(0)
			if want := fmt.Sprintf("move=%d+%s%s", m.At, keyword, escape(text)); err != nil || !strings.HasSuffix(link, want) {
				t.Fatalf("got link %s, %v; want suffix %s", link, err, want)
			}
			linked, _, err := OpenLink(t.Context(), link, nil)
			if err != nil {
				t.Fatal(err)
			}
			var traceFile, scenarioFile bytes.Buffer
			if err := errors.Join(b.SaveTrace(&traceFile), b.Save(&scenarioFile)); err != nil {
				t.Fatal(err)
			}
			opened, err := OpenTrace(&traceFile)
			if err != nil {
				t.Fatal(err)
			}
			for form, got := range map[string]*Recording{
				"link":     linked,
				"trace":    mustRecord(t, opened.Plan, opened.Moves...),
				"scenario": mustRecord(t, mustBind(t, mustParse(t, scenarioFile.String()), nil)),
			} {
				if at, differ := trace.BehaviorDifference(got.Trace, b.Trace); differ {
					t.Errorf("%s: the %s differs at event %d", link, form, at)
				}
			}
		}
	}
}

func TestSaveWithOneNamedLock(t *testing.T) {
	const text = "title: One\nchapter: Test\ngoal: Test.\nlock: queue\nlocks: [orders]\nprocesses: 2\nscript:\n  - start: all\n  - until: settled\n  - release: holder\n"
	r := mustRecord(t, mustBind(t, mustParse(t, text), nil))
	b := mustBranch(t, r, lastingMove(t, allWaitingAt(t, r), "crash c1"))
	var file bytes.Buffer
	if err := b.Save(&file); err != nil {
		t.Fatal(err)
	}
	saved := mustRecord(t, mustBind(t, mustParse(t, file.String()), nil))
	if at, differ := trace.BehaviorDifference(saved.Trace, b.Trace); differ {
		t.Errorf("the saved scenario differs at event %d:\n%s", at, &file)
	}
}

// The readers poll for a write that the fault prevents.
func TestLastingFaultEndsEndlessPolling(t *testing.T) {
	for _, m := range []Move{lastingMove(t, 70, "cut c1"), lastingMove(t, 49, "delay zk3 by 1s")} {
		b := mustBranch(t, recordLesson(t, "write", nil), m)
		if b.Stopped != nil || b.Trace.End().Sub(0) > 3*minPollingTime {
			t.Errorf("%v: the run ends at %v with error %v", m, b.Trace.End(), b.Stopped)
		}
		var file bytes.Buffer
		if err := b.Save(&file); err != nil || !strings.Contains(file.String(), "- stop: ") {
			t.Fatalf("%v: got error %v and a scenario that may not end:\n%s", m, err, &file)
		}
		saved := mustRecord(t, mustBind(t, mustParse(t, file.String()), nil))
		if at, differ := trace.BehaviorDifference(saved.Trace, b.Trace); differ {
			t.Errorf("%v: the saved scenario differs at event %d:\n%s", m, at, &file)
		}
	}
}
