package player

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/analysis/story"
	"lockstep/internal/course/exercise"
	"lockstep/internal/course/progress"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/uitest"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/textedit"
	"lockstep/tui/internal/topology"
)

// This file tests each overlay without a Model.

// A bareHost is a host that has a run, but no player.
type bareHost struct {
	ctx      context.Context
	look     *look.Look
	tree     *branchTree
	store    progress.CodeStore
	progress exerciseProgress
}

// newBareHost returns a host at a step of the lesson herd, in which one client holds the lock and the others wait.
func newBareHost(t *testing.T) *bareHost {
	rec := uitest.Record(t, "herd")
	h := &bareHost{ctx: t.Context(), look: uitest.PlainLook(false), tree: newBranchTree(rec)}
	h.progress.hintsShown = map[int]int{}
	h.tree.shown().seekStep(readyStep(rec))
	return h
}

func (h *bareHost) currentLook() *look.Look { return h.look }

func (h *bareHost) task() task {
	return task{look: h.look, original: h.tree.original(), branch: h.tree.shown(), progress: &h.progress}
}

func (h *bareHost) moment() *pane.Moment {
	b := h.tree.shown()
	return &pane.Moment{Rec: b.rec, Cursor: b.cursor, From: b.step.From, Look: h.look, Narrator: story.Of(b.rec.Trace), Follow: b.follow}
}

func (h *bareHost) moveSource() moveSource {
	return moveSource{ctx: h.ctx, look: h.look, tree: h.tree, branch: h.tree.shown(), moment: h.moment(), height: 24}
}

func (h *bareHost) workbench() workbench {
	files := lockFiles{look: h.look, store: &h.store, original: h.tree.original(), branch: h.tree.shown()}
	return workbench{task: h.task(), files: files, height: 24}
}

func (h *bareHost) predictions() predictions {
	return predictions{look: h.look, branch: h.tree.shown()}
}

func (h *bareHost) narration() narration {
	return narration{look: h.look, tree: h.tree, branch: h.tree.shown(), moment: h.moment(), why: pane.NewWhy(), predictions: h.predictions()}
}

func (h *bareHost) runEnd() runEnd {
	return runEnd{task: h.task(), text: summaryText{look: h.look, branch: h.tree.shown()}, tree: h.tree, replay: &realReplay{}, width: 80,
		withKeyStepLabel: func(title string, _ int) string { return title }}
}

func fixed(text string) phrase { return func() string { return text } }

func (h *bareHost) picker(t *testing.T) *picker {
	b := h.tree.shown()
	options, err := b.rec.OptionsAt(h.ctx, b.eventCount())
	if err != nil {
		t.Fatal(err)
	}
	return h.moveSource().branchPicker(options)
}

func (h *bareHost) editor(t *testing.T, code string) *editor {
	file := filepath.Join(t.TempDir(), "mine.star")
	if err := os.WriteFile(file, []byte(code), 0o644); err != nil {
		t.Fatal(err)
	}
	h.tree.shown().lockFile = file
	e, refusal := newEditor(h.workbench(), &editHistory{}, textedit.Position{Line: 1})
	if refusal != "" {
		t.Fatal(refusal)
	}
	return e
}

func failedVerdict(headline string) *verdictScreen {
	return &verdictScreen{Result: exercise.Failed, Headline: headline, err: errors.New(headline)}
}

// pressOn sends keys to an overlay, and returns the requests that the last one makes, in order.
func pressOn(o overlay, h host, names ...string) []request {
	var last request
	for _, name := range names {
		last = o.handleKey(h, uitest.Key(name))
	}
	return requestsIn(last)
}

// requestsIn lists the parts of a request, without those that ask for nothing.
func requestsIn(r request) (all []request) {
	switch r := r.(type) {
	case nil:
	case inOrder:
		for _, part := range r {
			all = append(all, requestsIn(part)...)
		}
	case command:
		if r != nil {
			all = append(all, r)
		}
	case notify:
		if r != "" {
			all = append(all, r)
		}
	default:
		all = append(all, r)
	}
	return all
}

func expectRequests(t *testing.T, got []request, want ...request) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got the requests %#v, want %#v", got, want)
	}
}

// lastRequest returns the last of some requests, which must be of type R.
func lastRequest[R request](t *testing.T, all []request) R {
	t.Helper()
	if len(all) == 0 {
		t.Fatal("got no request")
	}
	r, ok := all[len(all)-1].(R)
	if !ok {
		t.Fatalf("got the requests %#v, want a %T last", all, r)
	}
	return r
}

func TestEveryOverlayFitsAndHasKeys(t *testing.T) {
	const text = "def sample(): pass"
	h := newBareHost(t)
	for name, test := range map[string]struct {
		overlay
		shows string
	}{
		"picker":   {h.picker(t), "crash"},
		"editor":   {h.editor(t, text+"\n"), text},
		"verdict":  {failedVerdict(text), text},
		"feedback": {&feedback{text: func() []paragraph { return []paragraph{{Text: text}} }}, text},
		"quiz":     {h.predictions().ask(0), "How many"},
		"summary":  {&summary{}, "HERD"},
		"pager":    {&pager{title: fixed("title"), maxWidth: 80, text: func(int) []string { return []string{text} }}, text},
		"menu":     {&menu{items: []menuItem{{text: text}}, keys: keys.BranchList}, text},
		"prompt":   {newPrompt(fixed("title"), fixed("about"), text, nil), text},
		"confirm":  {&confirmDialog{text: fixed(text)}, text},
		"job":      {&job{name: text, visible: true}, text},
	} {
		t.Run(name, func(t *testing.T) {
			for _, size := range [][2]int{{60, 14}, {80, 22}, {160, 48}} {
				view := strings.Join(test.view(h, size[0], size[1]), "\n")
				lines := strings.Split(view, "\n")
				if len(lines) > size[1] || !strings.Contains(uitest.Plain(view), test.shows) {
					t.Errorf("at %v, want %q within the height, got\n%s", size, test.shows, view)
				}
				for _, line := range lines {
					if w := look.Width(line); w > size[0] || w != look.Width(lines[0]) {
						t.Errorf("at %v, a line has %d cells:\n%s", size, w, view)
					}
				}
			}
			if len(test.keyHints(h)) == 0 && len(keybar.Of(test.screen())) == 0 {
				t.Error("the key bar is empty")
			}
		})
	}
}

func TestPickerAlone(t *testing.T) {
	h := newBareHost(t)
	expectRequests(t, pressOn(h.picker(t), h, "esc"), dismiss{})
	move := lastRequest[makeMove](t, pressOn(h.picker(t), h, "2", "c")).move
	if !move.IsFault() || story.FaultName(move.Fault) != "crash c2" {
		t.Errorf("got the move %+v, want a crash of c2", move)
	}
	target := &topology.Target{Node: 1}
	expectRequests(t, requestsIn(h.picker(t).handleClick(h, pointer{target: target})), pickMoveOf{target})
}

func TestEditorAlone(t *testing.T) {
	h := newBareHost(t)
	e := h.editor(t, "= 1\n")
	expectRequests(t, pressOn(e, h, "x", keys.Editor.Key(keys.Run)), dismiss{}, runCode{})
	if saved, err := os.ReadFile(e.file); err != nil || string(saved) != "x= 1\n" {
		t.Errorf("the file has %q (%v), want the typed letter in it", saved, err)
	}
}

func TestVerdictAlone(t *testing.T) {
	h := newBareHost(t)
	expectRequests(t, pressOn(failedVerdict("wrong"), h, "enter"), playerAction(keys.Edit))
	expectRequests(t, pressOn(failedVerdict("wrong"), h, "esc"), dismiss{})
	pass := &verdictScreen{Result: exercise.Passed}
	expectRequests(t, pressOn(pass, h, "enter"), dismiss{})
}

func TestFeedbackAlone(t *testing.T) {
	h := newBareHost(t)
	expectRequests(t, pressOn(&feedback{}, h, "right"), dismiss{}) // a step would skip the covered explanation
	expectRequests(t, pressOn(&feedback{}, h, keys.Task.Key(keys.Edit)), dismiss{}, playerAction(keys.Edit))
}

func TestQuizAlone(t *testing.T) {
	h := newBareHost(t)
	reply := &h.tree.shown().quiz.Replies[0]
	expectRequests(t, pressOn(h.predictions().ask(0), h, "left"), dismiss{}, playerAction(keys.Previous))
	if reply.Asked {
		t.Error("after a step back, the question would not be asked again")
	}
	expectRequests(t, pressOn(h.predictions().ask(0), h, "down", "enter"), dismiss{}, playerAction(keys.Next))
	if reply.Given == "" {
		t.Error("the answer was not recorded")
	}
}

func TestSummaryAlone(t *testing.T) {
	h := newBareHost(t)
	next := h.tree.shown().rec.Plan
	expectRequests(t, pressOn(&summary{next: next}, h, "enter"), leaveWith{Continue{next}})
	expectRequests(t, pressOn(&summary{}, h, "enter"), notify(format(h.look, "notice.end")))
	expectRequests(t, pressOn(&summary{}, h, "esc"), dismiss{})
	expectRequests(t, pressOn(&summary{}, h, keys.Player.Key(keys.About)), actInstead(keys.About))
}

func TestPagerAlone(t *testing.T) {
	h := newBareHost(t)
	p := &pager{closeKey: "i"}
	expectRequests(t, pressOn(p, h, "x"))
	expectRequests(t, pressOn(p, h, "i"), dismiss{})
}

func TestMenuAlone(t *testing.T) {
	h := newBareHost(t)
	chosen := -1
	mn := &menu{items: []menuItem{{text: "a"}, {text: "b"}}, keys: keys.BranchList, onChoose: func(i int) tea.Cmd {
		chosen = i
		return nil
	}}
	lastRequest[callback](t, pressOn(mn, h, "down", "down", "enter"))()
	if chosen != 1 {
		t.Errorf("the keys chose item %d, want the last", chosen)
	}
	mn.view(h, 80, 20)
	first := pointer{isOnOverlay: true, x: 2, y: 1}
	expectRequests(t, requestsIn(mn.handleClick(h, first))) // the first click only selects
	lastRequest[callback](t, requestsIn(mn.handleClick(h, first)))()
	if chosen != 0 {
		t.Errorf("the clicks chose item %d, want the first", chosen)
	}
}

func TestPromptAlone(t *testing.T) {
	h := newBareHost(t)
	var submitted string
	p := newPrompt(fixed("title"), fixed("about"), "", func(text string) tea.Cmd {
		submitted = text
		return nil
	})
	lastRequest[callback](t, pressOn(p, h, "q", "1", "enter"))()
	if submitted != "q1" {
		t.Errorf("got the text %q, want q1", submitted)
	}
	expectRequests(t, pressOn(p, h, "esc"), dismiss{})
}

func TestConfirmationAlone(t *testing.T) {
	h := newBareHost(t)
	d := &confirmDialog{ifYes: func() request { return leaveRun{} }}
	expectRequests(t, pressOn(d, h, "y"), dismiss{}, leaveRun{})
	expectRequests(t, pressOn(d, h, "q"), dismiss{})
	d.isAboutLeaving = true
	expectRequests(t, pressOn(d, h, "q"), dismiss{}, leaveRun{})
}

func TestJobAlone(t *testing.T) {
	h := newBareHost(t)
	ctx, cancel := context.WithCancelCause(t.Context())
	j := &job{cancel: cancel, keepsKeys: true}
	expectRequests(t, pressOn(j, h, "2", "c"))
	if len(j.typed) != 2 || ctx.Err() != nil {
		t.Errorf("the job has kept %v and has the error %v, want two keys and none", j.typed, ctx.Err())
	}
	expectRequests(t, pressOn(j, h, "ctrl+c"), dismiss{}, notify(format(h.look, "notice.stopped")))
	if ctx.Err() == nil {
		t.Error("Ctrl-C has not canceled the work")
	}
}
