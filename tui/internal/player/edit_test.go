package player

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// openEditable opens a lesson that can be edited in the built-in editor, and returns the directory for copies of the
// lock.
func openEditable(t *testing.T, lesson string, params ...string) (d *driver, copies string) {
	t.Helper()
	copies = filepath.Join(t.TempDir(), "locks")
	return openLesson(t, lesson, Options{NoQuiz: true, Locks: copies}, params...), copies
}

// lockFile returns the file that is being edited. It creates a new copy, as starting an external editor does.
func (d *driver) lockFile() string {
	d.t.Helper()
	b := d.m.currentBranch()
	if err := b.writeCopy(); err != nil {
		d.t.Fatal(err)
	}
	return b.lockFile
}

// replace replaces text in the lock file, as an external editor would.
func (d *driver) replace(old, new string) *driver {
	d.t.Helper()
	file := d.lockFile()
	text, err := os.ReadFile(file)
	if err != nil || !strings.Contains(string(text), old) {
		d.t.Fatalf("%s has no %q: %v\n%s", file, old, err, text)
	}
	if err := os.WriteFile(file, []byte(strings.Replace(string(text), old, new, 1)), 0o644); err != nil {
		d.t.Fatal(err)
	}
	return d
}

// Removing the queue lock's recheck in the built-in editor lets two clients hold the lock.
func TestEditLock(t *testing.T) {
	d, copies := openEditable(t, "predecessor-died", "fixed", "true")
	d.m.SetSize(80, 24)
	d.press("s").expect("E edit").press("E").expect("queue.star", "A queue in which each client watches", "ctrl+s save and run")
	for !strings.HasSuffix(d.m.overlay.(*editor).currentLine(), "wait(departure)") {
		d.press("down")
	}
	d.press("end", "enter").typeText("return \"it was told\"").expect(`             return "it was told"`)
	d.press("ctrl+s").expectBoard().press("esc").expect("├ queue.star changed", "! also holds the lock!", "╭ your lock", "Your edit changes the run from this step on. c1 and c3 thought they held",
		"Your edit is saved in a copy.", "lockstep play "+filepath.Join(copies, "queue.star")[:20])
	if c := d.m.currentBranch().rec.Trace.Cursor(); !strings.Contains(d.screen(), "8.001") || c.At(d.m.currentBranch().eventCount()-1).At.String() != "8.001" {
		t.Errorf("the player is not at the first difference:\n%s", d.screen())
	}
	d.press("enter").expect("╭ why").expectAbsent("╭ your lock").expectWhole("c1 and c3 now think they hold the lock")
	d.m.SetSize(160, 50)
	d.press("d").expect("queue with your changes", `+             return "it was told"`)
	d.press("b").expect("main", "╰─ queue.star changed  from 8.001 s").press("up", "enter").expect("Switched to branch “main”.").expectAbsent("! also holds the lock!")
	d.press("q") // no confirmation, because the edit is saved in the lock file
	if len(d.sent) != 1 || d.sent[0] != tea.Msg(Quit{}) {
		t.Errorf("q sent %v:\n%s", d.sent, d.screen())
	}
}

func (e *editor) currentLine() string {
	return strings.TrimRight(strings.Split(e.area.String(), "\n")[e.area.Cursor().Line-1], " ")
}

func (d *driver) typeText(text string) *driver {
	d.t.Helper()
	for _, c := range text {
		d.press(string(c))
	}
	return d
}

// Closing the editor asks before discarding changes, and does not write them.
func TestCloseEditorConfirmsDiscard(t *testing.T) {
	d, copies := openEditable(t, "queue")
	d.press("E", "esc", "esc").expectAbsent("ctrl+s").press("E", "x", "esc", "esc").expect("Discard your changes?")
	d.press("n").expect(`  1 x"""A queue`).press("esc", "esc", "y").expectAbsent("ctrl+s", "x\"\"\"")
	if files, _ := os.ReadDir(copies); len(files) > 0 {
		t.Errorf("%v remain without a saved edit", files)
	}
	d.press("E").expectAbsent(`x"""`).press("ctrl+s").expect("The code is unchanged.")
	if files, _ := os.ReadDir(copies); len(files) != 1 || len(d.m.tree.branches) != 1 {
		t.Errorf("got files %v and %d branches, want one of each", files, len(d.m.tree.branches))
	}
}

// An error in the lock code is reported as on the command line. The run and the edited text are both kept.
func TestLockErrorsAreReported(t *testing.T) {
	for _, c := range []struct{ old, by, want string }{
		{"create(", "creat(", "queue.star:7:16: undefined: creat (did you mean create?)"},
		{"queue[at - 1]", "queue[at + 9]", "c2, at 0.012 s: queue.star:16:32: "},
		{"    while True:\n", "    while True:\n        continue\n", "possible infinite loop"},
		{"in_order = True", "service = \"redis\"", "queue.star:7:16: undefined: create"},
	} {
		d, _ := openEditable(t, "queue")
		d.press("right", "right")
		before := d.m.currentBranch().eventCount()
		d.press("E", "esc", "esc").replace(c.old, c.by)
		d.m.opts.Editor = "vi"
		d.run(d.update(editorExitMsg{}))
		d.m.opts.Editor = ""
		d.expect("╭ your lock", c.want, "^", "The run is unchanged.", "step 3/")
		if len(d.m.tree.branches) != 1 || d.m.currentBranch().eventCount() != before {
			t.Errorf("%q: the run has changed", c.by)
		}
		d.press("E").expect(strings.TrimSpace(strings.Split(c.by, "\n")[0]))
		if e := d.m.overlay.(*editor); d.m.currentBranch().errorPosition().Line != e.area.Cursor().Line {
			t.Errorf("%q: the editor is at line %d, want the error's line %d", c.by, e.area.Cursor().Line, d.m.currentBranch().errorPosition().Line)
		}
	}
}

// If an edit does not change the run, the player keeps its position, and later faults apply to the edited lock.
func TestEditWithoutEffectKeepsPosition(t *testing.T) {
	d, _ := openEditable(t, "queue", "n", "3")
	d.press("n")
	position := d.m.currentBranch().eventCount()
	d.press("E", "esc", "esc").replace("        surely(delete, my.place) ", "        pass  # or ") // no client gives up in this run
	d.run(d.update(editorExitMsg{}))
	d.press("esc").expect("does not change this run").press("enter")
	if d.m.currentBranch().eventCount() != position || !strings.Contains(d.m.currentBranch().rec.Plan.Recipe.Sources[0].Text, "pass  # or") {
		t.Errorf("the player is at %d of branch %d, and was at %d", d.m.currentBranch().eventCount(), d.m.tree.current, position)
	}
	d.crashHolder().press("b").expect("queue.star changed", "    ╰─ crash c1")
}

// A user's own lock file is edited in place.
func TestUserFileIsEditedInPlace(t *testing.T) {
	t.Chdir(t.TempDir())
	script, scenario, err := scenarios.Scaffold("", "mine.star")
	if err := errors.Join(err, os.WriteFile("mine.star", []byte(script), 0o600), os.WriteFile("mine.yaml", scenario, 0o600)); err != nil {
		t.Fatal(err)
	}
	for _, file := range []string{"mine.star", "mine.yaml"} {
		s, err := scenarios.Find(file)
		if err != nil {
			t.Fatal(err)
		}
		d := openRecording(t, uitest.RecordScenario(t, s), Options{Locks: "copies"})
		d.press("E").expect("╭ your lock: mine.star").press("esc", "esc")
		if d.m.currentBranch().lockFile != "mine.star" {
			t.Errorf("%s: E changes %s", file, d.m.currentBranch().lockFile)
		}
	}
	if _, err := os.Stat("copies"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("there is a copy: %v", err)
	}
}

// A new copy of a lock never overwrites an edited copy.
func TestEditedCopyIsNotOverwritten(t *testing.T) {
	d, copies := openEditable(t, "queue")
	d.press("E", "esc", "esc").replace("predecessor", "news")
	for range 2 {
		d = openLesson(t, "queue", Options{NoQuiz: true, Locks: copies})
		d.press("E").expect("queue-2.star").press("ctrl+s")
	}
	if files, _ := os.ReadDir(copies); len(files) != 2 {
		t.Errorf("files = %v, want two", files)
	}
	openLesson(t, "queue", Options{}).press("E").expect("Cannot edit the lock code: no directory")
}

// If the external editor fails, the player reports the error. If it does not exist, the player falls back to the
// built-in editor.
func TestExternalEditorFailure(t *testing.T) {
	d, _ := openEditable(t, "queue")
	d.press("E", "esc", "esc")
	d.m.opts.Editor = "vi -e"
	d.run(d.update(editorExitMsg{errors.New("exit status 1")}))
	d.expect("vi -e failed: exit status 1.", "Your saved changes are in").press("esc")
	d.run(d.update(editorExitMsg{&fs.PathError{Op: "fork/exec", Path: "vi", Err: fs.ErrNotExist}}))
	d.expect("Editor not found: vi -e.").press("E").expect("ctrl+s save and run")
}
