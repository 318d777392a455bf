//go:build unix

package terminal

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"syscall"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"
	"github.com/charmbracelet/x/ansi"
	"github.com/creack/pty"

	"lockstep/internal/realio/userio"
	"lockstep/internal/repotest/teatest"
)

// faulty is a model whose keys make it misbehave. It shows the keys so far after k.
type faulty struct {
	view string
	keys []string
}

func (*faulty) Init() tea.Cmd { return nil }

func (f *faulty) View() tea.View {
	return tea.View{Content: "ready\n" + f.view, AltScreen: true, MouseMode: tea.MouseModeCellMotion}
}

func (f *faulty) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if _, ok := msg.(NotSuspended); ok {
		f.view = "not suspended"
	}
	key, ok := msg.(tea.KeyPressMsg)
	if !ok {
		return f, nil
	}
	f.keys = append(f.keys, key.String())
	switch key.String() {
	case "k":
		f.view = fmt.Sprint(f.keys)
	case "e": // an editor that the user suspends
		return f, tea.Exec(lent{exec.Command("sh", "-c", "kill -TSTP 0; echo edited")}, nil)
	case "u":
		panic("on purpose")
	case "c":
		return f, func() tea.Msg { panic("on purpose") }
	case "h":
		fmt.Print("hanging")
		for {
			time.Sleep(time.Hour)
		}
	case "ctrl+z":
		return f, tea.Suspend
	case "ctrl+c":
		return f, tea.Quit
	}
	return f, nil
}

// lent is a command that borrows the terminal.
type lent struct{ *exec.Cmd }

func (lent) SetStdin(io.Reader)    {}
func (c lent) SetStdout(io.Writer) { c.Stdout = os.Stdout }
func (lent) SetStderr(io.Writer)   {}
func (c lent) Run() error          { return userio.LendTerminal(c.Cmd.Run) }

// TestMain runs a faulty model instead of the tests if LOCKSTEP_TEST_FAULTY is set.
func TestMain(m *testing.M) {
	if os.Getenv("LOCKSTEP_TEST_FAULTY") != "" {
		ctx, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
		fmt.Printf("pid %d\n", os.Getpid())
		fmt.Println("Run:", Run(ctx, &faulty{}, Options{Profile: colorprofile.ANSI, MeasuresLines: true}).Err)
		os.Exit(0)
	}
	os.Exit(m.Run())
}

// A child is a process in a pseudo-terminal.
type child struct {
	*testing.T
	*os.File
	cmd     *exec.Cmd
	written string
	matched int // length of written up to the latest match
}

func start(t *testing.T, name string, args ...string) *child {
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute) // far longer than even a slow machine needs
	t.Cleanup(cancel)
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Env = append(os.Environ(), "TERM=screen-256color", "LOCKSTEP_TEST_FAULTY=1")
	file, err := pty.StartWithSize(cmd, &pty.Winsize{Rows: 24, Cols: 80})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { file.Close() })
	c := &child{T: t, File: file, cmd: cmd}
	c.await("ready")
	return c
}

// await reads until want appears after the previous match.
func (c *child) await(want string) {
	c.Helper()
	buf := make([]byte, 4096)
	for !strings.Contains(c.written[c.matched:], want) {
		n, err := c.Read(buf)
		c.written += string(buf[:n])
		if err != nil {
			c.Fatalf("no %q in %q: %v", want, c.written[c.matched:], err)
		}
	}
	c.matched += strings.Index(c.written[c.matched:], want) + len(want)
}

// expectEnd checks that the child restores the terminal, and then prints want.
func (c *child) expectEnd(want string) {
	c.Helper()
	c.await(ansi.ResetModeAltScreenSaveCursor)
	c.await(want)
	io.Copy(io.Discard, c) // on Linux, reading a closed terminal returns an error
	if err := c.cmd.Wait(); err != nil {
		c.Fatalf("%v; it wrote %q", err, c.written)
	}
	for _, mode := range []string{"\x1b[?1049", "\x1b[?1002", "\x1b[?1006", "\x1b[?2004"} {
		if on, off := strings.LastIndex(c.written, mode+"h"), strings.LastIndex(c.written, mode+"l"); on < 0 || off < on {
			c.Errorf("%q: last switched on at %d, off at %d", mode, on, off)
		}
	}
	if strings.LastIndex(c.written, ansi.ShowCursor) < strings.LastIndex(c.written, ansi.HideCursor) {
		c.Error("the cursor stays hidden")
	}
}

const ctrlC, ctrlZ = "\x03", "\x1a"

func TestPanicRestoresTerminal(t *testing.T) {
	for where, key := range map[string]string{"update": "u", "command": "c"} {
		t.Run(where, func(t *testing.T) {
			c := start(t, os.Args[0])
			c.WriteString(key)
			c.expectEnd("panic: on purpose")
		})
	}
}

func TestInterruptEndsAHang(t *testing.T) {
	t.Parallel()
	c := start(t, os.Args[0])
	c.WriteString("h")
	c.await("hanging")
	c.WriteString("more keys\r" + ctrlC)
	c.expectEnd(ErrStuck.Error())
}

func TestSignalEndsAHang(t *testing.T) {
	t.Parallel()
	c := start(t, os.Args[0])
	c.WriteString("h")
	c.await("hanging")
	c.cmd.Process.Signal(syscall.SIGTERM)
	c.expectEnd(context.Canceled.Error())
}

// The child leads its session, so nothing could resume it.
func TestSuspendWithoutJobControl(t *testing.T) {
	t.Parallel()
	c := start(t, os.Args[0])
	c.WriteString(ctrlZ)
	c.await("not suspended")
	c.WriteString(ctrlC)
	c.expectEnd("Run: <nil>")
}

func TestResumeRestoresTheMouse(t *testing.T) {
	t.Parallel()
	c := start(t, "bash", "-c", `set -m; "$0"; echo suspended; fg`, os.Args[0])
	c.WriteString(ctrlZ)
	c.await("suspended")
	c.await(ansi.SetModeMouseButtonEvent)
	c.WriteString(ctrlC)
	c.expectEnd("Run: <nil>")
}

func TestStopSignalRestoresTerminal(t *testing.T) {
	t.Parallel()
	c := start(t, "bash", "-c", `set -m; "$0"; echo suspended; fg`, os.Args[0])
	var pid int
	if _, err := fmt.Sscanf(c.written[strings.Index(c.written, "pid "):], "pid %d", &pid); err != nil {
		t.Fatal(err)
	}
	syscall.Kill(pid, syscall.SIGTSTP)
	for _, want := range []string{ansi.ResetModeAltScreenSaveCursor, ansi.ShowCursor, ansi.ResetModeMouseButtonEvent, "suspended\r\n",
		ansi.SetModeAltScreenSaveCursor, ansi.SetModeMouseButtonEvent, "ready"} {
		c.await(want)
	}
	c.WriteString(ctrlC)
	c.expectEnd("Run: <nil>")
}

// The shell gets the terminal back only if the program stops along with its editor.
func TestSuspendedEditorStopsTheProgram(t *testing.T) {
	t.Parallel()
	c := start(t, "bash", "-c", `set -m; "$0"; echo suspended; fg`, os.Args[0])
	c.WriteString("e")
	for _, want := range []string{"suspended", "edited", "ready"} {
		c.await(want)
	}
	c.WriteString(ctrlC)
	c.expectEnd("Run: <nil>")
}

// The keys are those of application mode and of the Linux console. The cursor position is no key.
func TestUnusualKeys(t *testing.T) {
	t.Parallel()
	c := start(t, os.Args[0])
	c.WriteString("\x1bOH\x1bOF\x1bOA\x1bOq\x1b[[A\x1b[[BA\x1b[1;2Rk")
	c.await("[home end up 1 f1 f2 A k]")
	c.WriteString(ctrlC)
	c.expectEnd("Run: <nil>")
}

// slow is a model that records its keys, and waits for a signal before it handles "s".
type slow struct {
	faulty
	keys    string
	proceed chan struct{}
}

func (s *slow) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	key := msg.(tea.KeyPressMsg).String()
	if key == "s" {
		<-s.proceed
	}
	s.keys += key + " "
	return s, nil
}

func TestLateModelMissesNoKey(t *testing.T) {
	model := &slow{proceed: make(chan struct{})}
	w := &watchdog{model: model}
	_, awaitFrame := w.Update(teatest.Key("s"))
	w.Update(teatest.Key("a"))
	w.Update(teatest.Key("ctrl+c"))
	close(model.proceed)
	for w.isLate {
		_, awaitFrame = w.Update(firstMessage(awaitFrame))
	}
	w.Update(deadline{finished: 3})
	if model.keys != "s a ctrl+c " || errors.Is(w.err, ErrStuck) {
		t.Errorf("the model got %q, and the error is %v", model.keys, w.err)
	}
}

func firstMessage(cmd tea.Cmd) tea.Msg {
	msg := cmd()
	if batch, ok := msg.(tea.BatchMsg); ok {
		return batch[0]()
	}
	return msg
}
