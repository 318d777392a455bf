//go:build platforms

package platforms

import (
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/term"
	"github.com/creack/pty"

	"lockstep/internal/course"
	"lockstep/internal/course/progress"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// A terminal is a console window with a running command.
type terminal struct {
	*user
	cmd  *exec.Cmd
	file *os.File

	mu     sync.Mutex
	screen *teatest.Screen
	offset int // in the screen's transcript, of the last key press
	closed bool
}

func (u *user) open(cmd *exec.Cmd) *terminal {
	const columns, rows = 120, 30 // the default size on Windows
	file, err := pty.StartWithSize(cmd, &pty.Winsize{Rows: rows, Cols: columns})
	check(u.T, err)
	u.Cleanup(func() { file.Close() })
	// Wine switches the terminal to raw mode only when the program first reads. Until then, the terminal would turn Enter
	// into a line feed, which Wine takes for Ctrl+Enter.
	_, err = term.MakeRaw(file.Fd())
	check(u.T, err)
	t := &terminal{user: u, cmd: cmd, file: file, screen: teatest.NewScreen(u.T, columns, rows, io.Discard)}
	go t.read()
	return t
}

func (t *terminal) read() {
	buf := make([]byte, 4096)
	for closed := false; !closed; {
		n, err := t.file.Read(buf)
		closed = err != nil
		t.mu.Lock()
		t.screen.Write(buf[:n])
		t.closed = closed
		t.mu.Unlock()
	}
}

// await waits until the text is on the screen, or has been written since the last key press. It ignores spacing, which Wine's console changes.
func (t *terminal) await(text string) {
	t.Helper()
	squeeze := func(s string) string { return strings.Join(strings.Fields(s), "") }
	for {
		t.mu.Lock()
		output, closed := ansi.Strip(t.screen.Transcript()[t.offset:])+t.screen.String(), t.closed
		t.mu.Unlock()
		if strings.Contains(squeeze(output), squeeze(text)) {
			return
		}
		if closed || time.Now().After(deadline(t.T)) {
			t.Fatalf("%q did not appear in:\n%s", text, output)
		}
		time.Sleep(20 * time.Millisecond)
	}
}

func (t *terminal) press(keys string) {
	t.mu.Lock()
	t.offset = len(t.screen.Transcript())
	t.mu.Unlock()
	_, err := t.file.WriteString(keys)
	check(t.T, err)
}

// lastCommand returns the last line on the screen that contains a text.
func (t *terminal) lastCommand(text string) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, line := range slices.Backward(strings.Split(t.screen.String(), "\n")) {
		if strings.Contains(line, text) {
			return strings.TrimSpace(line)
		}
	}
	t.Fatalf("no line has %q:\n%s", text, t.screen)
	return ""
}

func (t *terminal) expectExit(status int) {
	t.Helper()
	if err := t.cmd.Wait(); t.cmd.ProcessState.ExitCode() != status {
		t.Errorf("got %v, want exit status %d", err, status)
	}
}

func (u *user) progress() *progress.Store {
	return progress.Open(filepath.Join(u.dir, "lockstep", "progress.json"))
}

// doubleClickAndChallenge wins the first item of the course, which is a challenge, by following its hints.
func doubleClickAndChallenge(u *user) {
	t := u.open(u.typed("explorer.exe %LOCKSTEP%"))
	t.await("Start the course")
	t.press("\r")
	t.await("moves: 0")
	const par = 4
	t.press(strings.Repeat("hh\r", par)) // the second hint selects the move
	t.finishItem(course.Items()[0], progress.Done)
}

// startItem opens the course at the first item of a kind, and starts it.
func (u *user) startItem(kind course.Kind) (*terminal, *course.Item) {
	it := course.Items()[slices.IndexFunc(course.Items(), func(it *course.Item) bool { return it.Kind == kind })]
	check(u.T, u.progress().SetPosition(it.ID()))
	t := u.open(u.typed("%LOCKSTEP% --no-quiz"))
	t.await(it.Title())
	t.press("\r")
	t.await(it.Chapter.Heading())
	t.press("\r")
	return t, it
}

// finishItem leaves an item that the user has completed, and checks that the progress file has its mark.
func (t *terminal) finishItem(it *course.Item, want progress.State) {
	t.await("continue the course")
	t.press("\r")
	t.await("1 of")
	t.press("q")
	t.expectExit(0)
	if got := t.progress().Of(it.Key()); got < want {
		t.Errorf("the progress file has %v for %s, want %v", got, it.Key(), want)
	}
}

func task(u *user) {
	t, it := u.startItem(course.Type)
	task, err := scenarios.FindTask(u.Context(), it.Name)
	check(u.T, err)
	t.await(it.Heading())
	t.press(strings.Join(task.Solution, "\r") + "\r")
	t.finishItem(it, progress.Done)
}

func lesson(u *user) {
	t, it := u.startItem(course.Watch)
	t.await(it.Heading())
	steps := len(uitest.Record(u.T, it.Name).Steps())
	t.press(strings.Repeat("\r", steps-1) + "G")
	t.finishItem(it, progress.Done)
}

// editor replaces the starter of an exercise with its solution.
func editor(u *user) {
	const pageDown, end, backspace, clearLine, save = "\x1b[6~", "\x1b[F", "\x7f", "#\x15", "\x13"
	t, it := u.startItem(course.Fix)
	p := exercise(u.T, it.Name)
	t.await("ctrl+s")
	t.press(strings.Repeat(pageDown, 10) + end + strings.Repeat(backspace, len(p.Starter())))
	// Whether a new line is indented depends on how fast the keys arrive, so each is cleared.
	t.press(strings.ReplaceAll(p.Exercise.Solution.Inlined(), "\n", "\r"+clearLine) + save)
	t.finishItem(it, progress.Solved)
}

// doubleClickKeepsError drops a file on the program, which is not a command.
func doubleClickKeepsError(u *user) {
	t := u.open(u.typed("explorer.exe %LOCKSTEP% my.star"))
	t.await("unknown command")
	t.await("Press Enter to close")
	t.press("\r")
	t.expectExit(2)
}

// ending plays the finale with the learner's answer, and runs the command that the end of the course offers.
func ending(u *user) {
	var last *course.Item
	for _, it := range course.Items() {
		if it.Kind == course.Write {
			last = it
		}
	}
	answer := filepath.Join("lockstep", "locks", "exercise-"+last.Name, "mine.star")
	u.write(answer, exercise(u.T, last.Name).Exercise.Solution.Inlined())
	store := u.progress()
	check(u.T, errors.Join(store.Reach(last.Key(), progress.Solved), store.SetPosition(course.End)))

	t := u.open(u.typed("%LOCKSTEP%"))
	t.await("Finish the course")
	t.press("\r")
	t.await("cmd.exe")
	t.press("y")
	t.await("asked the terminal to copy")
	t.press("\r")
	t.await("your answer")
	t.await("cannot start local servers on Windows")
	t.await("survived these faults in the simulator")
	t.press("\r")
	t.await("cmd.exe")
	t.press("q")
	const arguments = "new --for python --blank"
	t.await(arguments) // Wine's console has no clipboard sequence, so the user needs the printed command
	t.expectExit(0)
	u.expect(u.typed(t.lastCommand(arguments)), 0, "Created lock_check.py")
}
