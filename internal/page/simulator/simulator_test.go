package simulator

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// response has the fields of every kind of response.
type response struct {
	Error, Link string
	Halted      string
	Result      string
	Step        int
	Steps       []any
	Acts        []option
	GeneralKeys []string
	Groups      []optionGroup
	Values      []param
	Edited      any // the code in an "editor" response, and a boolean in a run
	Original    string
	Outcome     string
	Name        string
	Former      []string
}

// diverges reports whether the response links to a run that an edit has changed.
func (a response) diverges() bool { return strings.Contains(a.Link, "+adapt") }

// send sends a request to s and decodes the response.
func send(t *testing.T, s *Simulator, req Request) (a response) {
	t.Helper()
	request, err := json.Marshal(req)
	if err == nil {
		err = json.Unmarshal(s.Handle(t.Context(), request), &a)
	}
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// Each option at a step links to a run that opens no earlier than that step.
func TestOptionsLinkToRuns(t *testing.T) {
	tier.Slow(t)
	var s Simulator
	const link, step = "lesson=queue,set=n=3", 4
	all := send(t, &s, Request{Ask: "ideas", Link: link, Step: step})
	if len(all.Groups) < 4 || len(all.Values) == 0 || all.Values[0].Value != "3" {
		t.Fatalf("options = %+v", all)
	}
	for _, g := range append(all.Groups, optionGroup{Options: all.Acts}) {
		for _, i := range g.Options {
			if o := send(t, &s, Request{Ask: "open", Link: i.Link}); o.Error != "" || o.Step < step || len(o.Steps) < o.Step {
				t.Errorf("%s: %s opens at step %d of %d: %s", g.Description, i.Text, o.Step, len(o.Steps), o.Error)
			}
		}
	}
}

// A fault's preview describes the run that its link opens.
func TestPreview(t *testing.T) {
	var s Simulator
	const link, step = "lesson=queue", 5
	cut := send(t, &s, Request{Ask: "ideas", Link: link, Step: step}).Groups[1].Options[0]
	if !strings.HasSuffix(cut.Link, "+do+cut+c1") {
		t.Errorf("link = %s", cut.Link)
	}
	if a := send(t, &s, Request{Ask: "preview", Link: link, Step: step, Text: cut.Fault}); !strings.Contains(a.Outcome, "c2 acquires the lock, which c1 also thinks") {
		t.Errorf("outcome = %q, error = %q", a.Outcome, a.Error)
	}
	for _, text := range []string{"", "burn c1", "crash c9", "heal c1", "release c2", "wait long"} {
		if a := send(t, &s, Request{Ask: "preview", Link: link, Step: step, Text: text}); a.Error == "" {
			t.Errorf("%q: got outcome %q, want an error", text, a.Outcome)
		}
	}
}

// Changing parameters keeps an edited recipe and drops the user's moves.
func TestSetKeepsEditAndDropsMoves(t *testing.T) {
	var s Simulator
	script := send(t, &s, Request{Ask: "editor", Link: "lesson=queue"}).Original
	a := send(t, &s, Request{Ask: "lock", Link: "lesson=queue,move=60+crash+c1", Text: strings.Replace(script, "while True:", "if True:", 1)})
	if !a.diverges() {
		t.Errorf("after an edit: link = %q, error = %q", a.Link, a.Error)
	}
	a = send(t, &s, Request{Ask: "set", Link: a.Link, Values: map[string]string{"n": "3"}})
	if !strings.HasPrefix(a.Link, "lesson=queue,lock=queue.star,set=n=3,") || strings.Contains(a.Link, "crash") {
		t.Errorf("after set: link = %q, error = %q", a.Link, a.Error)
	}
	if a = send(t, &s, Request{Ask: "check", Link: a.Link}); a.Result != "failed" || !strings.HasPrefix(a.Link, "scenario=") {
		t.Errorf("after check: result = %q, link = %q, error = %q", a.Result, a.Link, a.Error)
	}
	if o := send(t, &s, Request{Ask: "open", Link: a.Link}); o.Error != "" {
		t.Error(o.Error)
	}
}

// The recipe of every lesson can be edited.
func TestEveryRecipeIsEditable(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range scenarios.Names() {
		var s Simulator
		link := fmt.Sprintf("lesson=%s,edition=%d", lesson, scenarios.LatestEdition(lesson))
		code, want := send(t, &s, Request{Ask: "editor", Link: link}).Original+"\n# mine\n", false
		if exercise := uitest.Record(t, lesson).Plan.Exercise; exercise.Blank { // its editor may start without a lock
			code, want = exercise.Solution.Inlined()+"# mine\n", true
		}
		a := send(t, &s, Request{Ask: "lock", Link: link, Text: code})
		if a.Link == "" || a.diverges() != want {
			t.Errorf("%s: the edit changes the run: %v, want %v; error = %q", lesson, a.diverges(), want, a.Error)
		} else if o := send(t, &s, Request{Ask: "open", Link: a.Link}); o.Error != "" {
			t.Errorf("%s: %s", lesson, o.Error)
		}
	}
}

// Invalid requests, and requests that exceed a resource limit, return an error.
func TestInvalidRequests(t *testing.T) {
	for _, c := range []struct {
		req  Request
		want string
	}{
		{Request{Ask: "open", Link: "lesson=herb"}, "did you mean herd?"},
		{Request{Ask: "open", Link: "lesson=herd,set=n=20000"}, "more than 500000 events"},
		{Request{Ask: "set", Link: "lesson=herd", Values: map[string]string{"n": "0"}}, "expected an integer from 1"},
		{Request{Ask: "lock", Link: "lesson=herd", Text: "def acquire(my):\n    while True:\n        pass\n\ndef release(my):\n    pass\n"}, "steps"},
		{Request{Ask: "lock", Link: "lesson=herd", Text: "def acquire(my:"}, "line 1"},
		{Request{Ask: "burn", Link: "lesson=herd"}, "expected open, ideas, preview, finish, set, check, editor, solution, lint, lock, grade or replays"},
		{Request{Ask: "solution", Link: "lesson=herd"}, "no exercise"},
	} {
		var s Simulator
		if a := send(t, &s, c.req); !strings.Contains(a.Error+a.Halted, c.want) {
			t.Errorf("%s %s: %s, want %s", c.req.Ask, c.req.Link, a.Error+a.Halted, c.want)
		}
	}
}

func TestLintIsTranslated(t *testing.T) {
	defer i18n.Use("zh")()
	for body, want := range map[string]string{"creat()": "未定义：creat", "pause(0.5)": "警告：pause"} {
		request, _ := json.Marshal(Request{Ask: "lint", Link: "lesson=queue", Text: "def release(my): pass\ndef acquire(my): " + body})
		if got := string(new(Simulator).Handle(t.Context(), request)); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %q", body, got, want)
		}
	}
}
