package simulator

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"lockstep/internal/course/exercise"
	"lockstep/internal/presentation/scene/svg"
	"lockstep/internal/repotest/uitest"
)

// judge runs code as the lock of a lesson, and returns the link of that run and the verdict.
func judge(t *testing.T, s *Simulator, lesson, code string) (link string, v verdictResponse) {
	t.Helper()
	a := send(t, s, Request{Ask: "lock", Link: lesson, Text: code})
	if a.Link == "" {
		t.Fatal(a.Error, a.Halted)
	}
	resp, err := s.dispatch(t.Context(), &Request{Ask: "grade", Link: lesson, Text: code})
	if err != nil {
		t.Fatal(err)
	}
	return a.Link, resp.(verdictResponse)
}

// The answer survives the lesson's own run, but halts at a runtime error in one of the grader's.
func TestCheckReportsRuntimeError(t *testing.T) {
	answer, err := os.ReadFile("../../check/testdata/exercises/foreign-child.wrong-needs-only-dash.star")
	if err != nil {
		t.Fatal(err)
	}
	_, v := judge(t, new(Simulator), "lesson=foreign-child", string(answer))
	if text := v.Headline + v.Cause; v.Result != exercise.Failed || !strings.Contains(text, "invalid literal") {
		t.Errorf("%s: %s; want a failure that shows the runtime error", v.Result, text)
	}
}

const unsorted = `def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = children()
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
        if w:
            wait(w)

def release(my):
    delete(my.place)
`

// Blank lines change nothing in a run, but the board's line numbers must still be those of the editor.
func TestBoardRefersToTypedLines(t *testing.T) {
	var s Simulator
	link := "lesson=own-lock"
	for _, blank := range []int{0, 3} {
		code := strings.Repeat("\n", blank) + unsorted
		var v verdictResponse
		link, v = judge(t, &s, link, code)
		if send(t, new(Simulator), Request{Ask: "editor", Link: link}).Edited != code {
			t.Errorf("the editor has other code than:\n%s", code)
		}
		breaking := v.Board.Moves[v.Board.Breaking]
		if got := v.Board.Listing[breaking.Marked].Number; got != 4+blank || breaking.Line != got || fmt.Sprint(breaking.Holders) != "[c1 c2]" {
			t.Errorf("the breaking move is %+v and marks line %d, want line %d and two holders", breaking, got, 4+blank)
		}
		if frames := len(v.Board.Picture.Narrow.Frames); frames != len(v.Board.Moves) {
			t.Errorf("%d pictures for %d moves", frames, len(v.Board.Moves))
		}
		player := s.Handle(t.Context(), fmt.Appendf(nil, `{"ask": "open", "link": %q}`, v.Link))
		var run struct{ Steps []any }
		if err := json.Unmarshal(player, &run); err != nil || breaking.Step < 2 || breaking.Step > len(run.Steps) {
			t.Errorf("the player opens at step %d of %d: %v", breaking.Step, len(run.Steps), err)
		}
		for _, text := range []string{"Your turn", "modified run"} {
			if strings.Contains(string(player), text) {
				t.Errorf("the player says %q", text)
			}
		}
	}
}

func TestOwnLockIsNotNarratedAsTheLessonsLock(t *testing.T) {
	var s Simulator
	link := send(t, &s, Request{Ask: "lock", Link: "lesson=own-lock", Text: unsorted}).Link
	for _, s := range []*Simulator{&s, {}} {
		run := string(s.Handle(t.Context(), fmt.Appendf(nil, `{"ask": "open", "link": %q}`, link)))
		if !strings.Contains(run, `"edited":true`) || strings.Contains(run, "yours will replace") {
			t.Errorf("the run is not shown as the learner's own: %.300s", run)
		}
	}
}

// The board draws a lost reply in its own move, and again at the failure that it causes.
func TestBoardDrawsLostReply(t *testing.T) {
	starter := uitest.Record(t, "orphan").Plan.Recipe.Inlined()
	_, v := judge(t, new(Simulator), "lesson=orphan", "# unchanged\n"+starter)
	for _, film := range []*svg.Film{v.Board.Picture.Wide, v.Board.Picture.Narrow} {
		for move, want := range map[int]string{0: "reply lost: created lock-0", v.Board.Breaking: "reply lost in move 1"} {
			var words []string
			for _, i := range film.Frames[move].Shapes {
				if shape := film.Shapes[i]; shape.Attrs["data-key"] == "lost zk c1" {
					for _, part := range shape.Children {
						words = append(words, strings.Fields(part.Text)...)
					}
				}
			}
			if got := strings.Join(words, " "); got != want {
				t.Errorf("at width %d, move %d shows %q, want %q", film.Width, move+1, got, want)
			}
		}
	}
}

func TestFailedReplayIsReported(t *testing.T) {
	resp, err := new(Simulator).dispatch(t.Context(), &Request{Ask: "replays", Link: "lesson=own-lock",
		Text: "def release(my): pass\ndef acquire(my):\n    my.name.nope()\n"})
	if views, _ := resp.([]replayView); err != nil || len(views) != 1 || !strings.Contains(views[0].Failure, ".star:3:") {
		t.Errorf("got %+v, %v; want the error at line 3", views, err)
	}
}

// Neither the editor nor a verdict waits for the lesson's run with a lock that spins.
func TestSpinningLockIsNotRunForItsEditorOrGrade(t *testing.T) {
	const lesson = "lesson=crash-persistent"
	const spin = "def acquire(my):\n    while not create('lock-node', EPHEMERAL):\n        pass\ndef release(my):\n    delete('lock-node')\n"
	link := send(t, new(Simulator), Request{Ask: "lock", Link: lesson, Text: spin}).Link
	right := uitest.Record(t, "crash-persistent").Plan.Exercise.Solution.Inlined()
	var s Simulator
	if got := send(t, &s, Request{Ask: "editor", Link: link}); got.Edited != spin {
		t.Errorf("the editor has %q: %s", got.Edited, got.Error)
	}
	for code, want := range map[string]string{strings.Replace(spin, "EPHEMERAL", "PERSISTENT", 1): "failed", right: "passed"} {
		if got := send(t, &s, Request{Ask: "grade", Link: link, Text: code}); got.Result != want {
			t.Errorf("got %q, want %s for:\n%s%s", got.Result, want, code, got.Error)
		}
	}
	e, err := s.newEditor(t.Context(), link)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := e.planWith(spin)
	if err != nil {
		t.Fatal(err)
	}
	s.progress = func(int) { t.Error("the lesson was run with the lock that spins") }
	if v, err := s.grade(t.Context(), e, plan); err != nil || !v.Solved {
		t.Errorf("got %q, %v; want a pass, because this exercise allows polling", v.Headline, err)
	}
	if len(s.runs) != 1 || s.runs[0].link != lesson {
		t.Errorf("the simulator has opened %d runs, want only the lesson's own", len(s.runs))
	}
}

// An empty editor must not get the grade of the lesson's own lock.
func TestEmptyAnswerGetsItsOwnGrade(t *testing.T) {
	if got := send(t, new(Simulator), Request{Ask: "grade", Link: "lesson=queue"}); got.Result == "passed" {
		t.Error("an empty lock has passed")
	}
}

func TestLintPointsToAnEarlierAnswer(t *testing.T) {
	r, err := new(Simulator).loadRun(t.Context(), "lesson=own-lock")
	if err != nil {
		t.Fatal(err)
	}
	found := r.lint("def release(my): pass\ndef acquire(my):\n    find(my.name)\n")
	if len(found) != 1 || !strings.Contains(found[0].Message, "your answer to the exercise orphan") {
		t.Errorf("got %+v", found)
	}
}
