package scenarios

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/recap"
	"lockstep/internal/analysis/story"
	"lockstep/internal/record/usermove"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// moveAt returns the move that drives a run with an act or a fault.
func moveAt(t *testing.T, at int, text string) Move {
	t.Helper()
	m, err := parseDrivingMove(at, text)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// restingAt returns the number of events that the last step of a run shows.
func restingAt(r *Recording) int { return r.Steps()[len(r.Steps())-1].End }

// driveFrom makes the first move after the given number of events, and each later one once the run is idle.
func driveFrom(t *testing.T, r *Recording, at int, moves ...string) *Recording {
	t.Helper()
	for _, text := range moves {
		if r = mustBranch(t, r, moveAt(t, at, text)); r.Stopped != nil {
			t.Fatalf("%s: %v", text, r.Stopped)
		}
		at = restingAt(r)
	}
	return r
}

// driveQueue makes moves in the queue lesson, once c1 holds the lock and c2 to c5 wait.
func driveQueue(t *testing.T, moves ...string) *Recording {
	t.Helper()
	r := recordLesson(t, "queue", nil)
	return driveFrom(t, r, r.Steps()[4].End, moves...)
}

func TestImpossibleMoves(t *testing.T) {
	for link, want := range map[string]string{
		"lesson=queue,move=104+do+release+c9":                    `"release c9": unknown client "c9"`,
		"lesson=queue,move=104+do+start+c9":                      `"start c9": unknown client "c9"`,
		"lesson=queue,move=104+do+start+zk":                      `"start zk": unknown client "zk"`,
		"lesson=queue,move=104+do+crash+c9":                      `c9`,
		"lesson=queue,move=104+do+release+c2":                    "c2 does not hold the lock",
		"lesson=queue,move=104+do+go+on+c2":                      "c2 is not ready to continue its job",
		"lesson=queue,move=104+do+start+c1":                      "c1 has already started",
		"lesson=queue,move=104+do+start+c6,move=110+do+start+c6": "c6 has already started",
		"lesson=queue,move=104+do+give+up+c1":                    "c1 is not in a wait for the lock",
		"lesson=queue,move=104+do+delete+%2Flock%2Fnone":         "there is no such znode",
		"lesson=redis-lock,move=20+do+delete+%2Flock":            "there is no such znode",
		"lesson=redis-failover,move=45+do+start+c3":              `unknown client "c3"`,
		"lesson=queue,move=9999+do+wait+1s":                      "the move is at event 9999, but the run has only",
		"lesson=queue,move=104+do+wait+soon":                     "expected a duration from 1ms to 1h",
		"lesson=queue,move=104+do+dance":                         `unknown move "dance"`,
		"shell=" + pack([]byte("9 do wait 1s")):                  "a shell session has no script",
		"shell=" + pack([]byte("9 do crash c1")):                 "a shell session has no script",
	} {
		if _, _, err := OpenLink(t.Context(), link, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", link, err, want)
		}
	}
}

// A trace file with an invalid act does not open. One with an impossible act opens, but cannot be branched.
func TestImpossibleMovesInTraceFiles(t *testing.T) {
	for text, want := range map[string]string{
		"wait soon":  "moves[0]",
		"start c6":   "nodes",
		"release c2": "c2 does not hold the lock",
		"give up c9": `unknown client "c9"`,
	} {
		r := driveQueue(t, "release c1")
		r.Moves[0].Act = text
		opened, err := OpenTrace(bytes.NewReader(traceFileOf(t, r)))
		if err == nil {
			_, err = opened.OptionsAt(t.Context(), 0)
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}

// A move waits for the end of the simulator step in which the user's step ends. The events in between get no step of their own.
func TestMoveFollowsTheUsersStep(t *testing.T) {
	for _, lesson := range []string{"queue", "herd"} {
		r := recordLesson(t, lesson, nil)
		for i, step := range r.Steps() {
			driven := driveFrom(t, r, step.End, "jump clock c1 by 1s")
			if got := driven.StepOf(driven.Moves[0].At); got != i+1 {
				t.Errorf("%s: a move after step %d is in step %d", lesson, i+1, got+1)
			}
		}
	}
}

func TestGivingUpIsNoErrorOrTimeout(t *testing.T) {
	r := driveQueue(t, "wait 2s", "give up c3")
	var text strings.Builder
	text.WriteString(explanations(r))
	text.WriteString(transcriptOf(r.Trace, story.Narrator{}))
	for _, want := range []string{"c3 is giving up, so it deletes its lock-2.", "c3 gives up waiting for the lock.", "  gives up waiting\n"} {
		if !strings.Contains(text.String(), want) {
			t.Errorf("%q is missing from:\n%s", want, &text)
		}
	}
	for _, wrong := range []string{"times out", "error", "fails"} {
		if strings.Contains(text.String(), wrong) {
			t.Errorf("%q is in:\n%s", wrong, &text)
		}
	}
}

func TestOrderWithoutEffectHasStep(t *testing.T) {
	r := recordLesson(t, "minority", nil)
	r = driveFrom(t, r, r.Steps()[6].End, "give up c2")
	if text := explanations(r); !strings.Contains(text, "You tell c2 to give up, but it sends nothing yet.") {
		t.Errorf("no step shows the move:\n%s", text)
	}
}

func TestSummaryNamesOperatorsDeletion(t *testing.T) {
	for _, servers := range []string{"1", "3"} {
		r := recordLesson(t, "queue", map[string]string{"servers": servers})
		r = driveFrom(t, r, eventAfter(t, r, trace.AcquiredMark), "wait 1s", "delete /lock/lock-0000000000")
		if text := strings.Join(recap.Of(r.Trace).Sentences(), " "); !strings.Contains(text, "admin deleted c1's znode lock-0.") {
			t.Errorf("%s servers: got %q", servers, text)
		}
	}
}

func TestPreviewNamesImpairedHolder(t *testing.T) {
	r := recordLesson(t, "table", nil)
	for kind, want := range map[fault.Kind]string{fault.Pause: "c1 is still paused.", fault.Cut: "c1 is still partitioned"} {
		m := FaultAt(eventAfter(t, r, trace.AcquiredMark), DrivingFaultMove, fault.Fault{Kind: kind, Node: "c1"})
		if text, err := r.Preview(t.Context(), m); err != nil || !strings.Contains(text, want) {
			t.Errorf("got %q and the error %v, want %q", text, err, want)
		}
	}
}

func TestPreviewNamesANewWatch(t *testing.T) {
	r := recordLesson(t, "queue", nil)
	text, err := r.Preview(t.Context(), moveAt(t, r.Steps()[4].End, "crash c3"))
	if want := "c4 watches c2's znode"; err != nil || !strings.Contains(text, want) {
		t.Errorf("got %q and the error %v, want %q", text, err, want)
	}
}

const silentQueue = "lock: queue\nprocesses: 3\nscript:\n  - repeat: 3\n    do: [{start: next}, {until: settled}]\n"

// The first narration normally ends a scenario's first step, but not if it only reports a wait.
func TestSavedWaitKeepsEarlierSteps(t *testing.T) {
	r := recordBody(t, silentQueue)
	r = driveFrom(t, r, restingAt(r), "wait 2s")
	var file bytes.Buffer
	if err := r.Save(&file); err != nil {
		t.Fatal(err)
	}
	saved := mustRecord(t, mustBind(t, mustParse(t, file.String()), nil))
	if got, want := len(saved.Steps()), len(r.Steps()); got != want || want < 4 {
		t.Errorf("the saved run has %d steps, want %d", got, want)
	}
}

func TestEditLockOfDrivenRun(t *testing.T) {
	r := driveQueue(t, "start c6", "wait 1s", "give up c2", "wait 1s", "release c1")
	source := r.Plan.Recipe.Inlined()
	if same, at := mustRerun(t, r, withLock(t, r.Plan, source+"# a comment\n")); at != -1 || !slices.Equal(same.Moves, r.Moves) {
		t.Errorf("with a comment, the run differs at event %d, and has the moves %v", at, same.Moves)
	}
	edited, at := mustRerun(t, r, withLock(t, r.Plan, withoutRecheck(t, source)))
	if at <= 0 || !edited.Driven() || edited.Stopped != nil || len(edited.LeftOut) > 0 {
		t.Fatalf("the run differs at event %d, stops with %v and skips %v", at, edited.Stopped, edited.LeftOut)
	}
	if _, hasNewClient := edited.Trace.NodeNamed("c6"); !hasNewClient || edited.Result.MaxHolders != 2 {
		t.Errorf("want c6 and two holders, got the nodes %v and %d holders", edited.Trace.Nodes, edited.Result.MaxHolders)
	}
	checkLink(t, edited, 1)

	// This lock differs from its first request on, so every move is placed by its time.
	herd, _ := mustRerun(t, r, withLock(t, r.Plan, recordLesson(t, "herd", nil).Plan.Recipe.Inlined()))
	if _, hasNewClient := herd.Trace.NodeNamed("c6"); !hasNewClient || herd.Stopped != nil || len(herd.Result.Acquired) != 2 {
		t.Errorf("got the moves %v, the acquisitions %v and the error %v; skipped %v", herd.Moves, herd.Result.Acquired, herd.Stopped, herd.LeftOut)
	}
	checkLink(t, herd, 1)
}

const spinLock = `
def acquire(my):
    while not create("held", EPHEMERAL):
        pass

def release(my):
    delete("held")
`

// A client that retries without pausing never lets the run settle.
func TestDrivenRunEndsWithSpinningLock(t *testing.T) {
	r := recordLesson(t, "queue", map[string]string{"n": "3"})
	r, _ = mustRerun(t, r, withLock(t, r.Plan, spinLock))
	r = driveFrom(t, r, eventAfter(t, r, trace.AcquiredMark), "wait 1ms", "release c1")
	if len(r.Result.Acquired) != 2 || len(r.Result.Waiting) != 1 {
		t.Errorf("%v acquire and %v wait, want two and one", r.Result.Acquired, r.Result.Waiting)
	}
	if limit := 100_000; r.Trace.Len() > limit {
		t.Errorf("the run has %d events, want at most %d", r.Trace.Len(), limit)
	}
}

const blockingPopLock = `lock: |
  service = "redis"

  def acquire(my):
      while not set(my.lock, "held", nx = True):
          blpop("wake", 0)

  def release(my):
      delete(my.lock)
      rpush("wake", 1)
`

func TestGivingUpIsOfferedOnlyIfPossible(t *testing.T) {
	const script = "processes: 2\nscript:\n  - repeat: 2\n    do: [{start: next}, {until: settled}]\n"
	for lock, want := range map[string]bool{"lock: queue\n": true, blockingPopLock: false} {
		r := recordBody(t, lock+script)
		givesUp := func(o MoveOption) bool { a, _ := usermove.Parse(o.Move.Act); return a.Kind == usermove.GiveUp }
		if got := slices.ContainsFunc(mustOptions(t, r, restingAt(r)).Acts, givesUp); got != want || len(r.Result.Waiting) != 1 {
			t.Errorf("offered: %v, with the waiters %v and\n%s", got, r.Result.Waiting, lock)
		}
	}
}

func TestGiveUpStep(t *testing.T) {
	for steps, want := range map[string]string{
		"  - give up: c2\n  - until: settled\n  - release: c1\n": "[c1 c3] []",
		"  - give up: [c2, c3]\n  - release: c1\n":               "[c1] []",
		"  - give up: c1\n": "[c1] [c1 is not waiting for the lock]",
		"  - give up: c2\n  - until: settled\n  - give up: c2\n": "[c1] [c2 is not waiting for the lock]",
	} {
		r := recordBody(t, silentQueue+steps)
		var failures []any
		for _, e := range r.Result.Expectations {
			failures = append(failures, e.Got)
		}
		if got := fmt.Sprint(r.Result.Acquired, failures); got != want || r.Stopped != nil {
			t.Errorf("got %s and the error %v, want %s, for\n%s", got, r.Stopped, want, steps)
		}
	}
}

func TestGiveUpStepErrors(t *testing.T) {
	for step, want := range map[string]string{
		"give up: C":      `unknown client "C"`,
		"give up: holder": `unknown client "holder"`,
		"give up: [A, A]": `duplicate client "A"`,
		"give up:":        "a client or a list of clients",
		"give_up: A":      "did you mean give up?",
		"giveup: A":       "did you mean give up?",
	} {
		if _, err := bindText(minimalScenario("", "  - "+step+"\n")); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", step, err, want)
		}
	}
}
