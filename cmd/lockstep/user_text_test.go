package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/colorprofile"
	"github.com/spf13/cobra"

	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/internal/text/termtext"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/tui"
)

// The tests in the user_text files put these texts wherever a user can, and inspect all that Lockstep then shows.
const (
	// reordering holds the only controls that ZooKeeper accepts in a path.
	reordering = "\u202e\u2066\u2028"
	// controls also sets the title, conceals text, makes a hyperlink and a click target, and overwrites its line.
	controls = reordering + "\x1b]2;TITLE\a\x1b[8m\x1b]8;;x\x1b\\\x1b_i\x1b\\click\x1b_\x1b\\\u009b2J\x7f\r\b\x00"
	// hostile also has a line break, a tab and bytes that are not UTF-8.
	hostile = controls + "\n\t\x9b\xff"

	// shownStart is the visible form of the start of each.
	shownStart = `\u202e`
)

// ownStyle matches the styles that Lockstep uses. Conceal is not among them.
var ownStyle = regexp.MustCompile(`\x1b\[((0|1|3|4|7|27|38;5;\d+);?)+m`)

// checkInert fails the test if output has anything that a terminal acts on, apart from Lockstep's styles.
func checkInert(t *testing.T, what, output string) {
	t.Helper()
	plain := ownStyle.ReplaceAllString(output, "")
	if problem, at := termtext.FindUnprintable(plain); problem != "" {
		t.Fatalf("%s shows %s in %+q", what, problem, plain[max(0, at-60):min(len(plain), at+60)])
	}
	if seal := strings.TrimSuffix(termtext.Sequence("")[2:], ";"); strings.Contains(output, seal) {
		t.Fatalf("%s shows the seal:\n%s", what, output)
	}
}

// printed is like [runMain] with colors, and checks the output.
func printed(t *testing.T, input string, args ...string) (stdout, stderr string) {
	t.Helper()
	defer replace(&lipgloss.Writer.Profile, colorprofile.ANSI256)()
	stdout, stderr, _ = runMain(t, input, args...)
	checkInert(t, fmt.Sprintf("%.60q", args), stdout+stderr)
	return stdout, stderr
}

// lineModeInput asks for the messages and the holders of each of the first steps.
var lineModeInput = strings.Repeat("d\nl\n\n", 60)

// checkRecording shows a run in every format, in line mode and in the player. It returns the transcript.
func checkRecording(t *testing.T, rec *scenarios.Recording) (transcript string) {
	t.Helper()
	show := func(format string, o runOutput) string {
		var out bytes.Buffer
		cmd := withContext(t)
		cmd.SetIn(strings.NewReader(lineModeInput))
		cmd.SetOut(termtext.NewWriter(&out))
		o.format = &format
		o.writeRecording(cmd, rec) // its error only says that the run failed, as many of these do
		if out.Len() == 0 {
			t.Errorf("--format %s prints nothing", format)
		}
		checkInert(t, "--format "+format, out.String())
		return out.String()
	}
	jsonStrings(t, show("json", runOutput{}))
	jsonStrings(t, show("events", runOutput{}))
	show("mermaid", runOutput{})
	show("svg", runOutput{})
	show("text", runOutput{step: true, noQuiz: true})
	checkPlayer(t, rec)
	return show("text", runOutput{detail: true})
}

// jsonStrings decodes a sequence of JSON values, and returns their strings.
func jsonStrings(t *testing.T, text string) (all []string) {
	t.Helper()
	for d := json.NewDecoder(strings.NewReader(text)); ; {
		token, err := d.Token()
		if err == io.EOF {
			return all
		}
		if err != nil {
			t.Fatalf("invalid JSON: %v\n%s", err, text)
		}
		if s, ok := token.(string); ok {
			all = append(all, s)
		}
	}
}

// A window shows the player in color, and checks each frame.
type window struct {
	*testing.T
	app  *tui.App
	w, h int
}

func openWindow(t *testing.T, rec *scenarios.Recording, w, h int) *window {
	win := &window{t, tui.Show(t.Context(), rec, 0, tui.Options{Look: uitest.ColourLook(look.DarkBackground)}), w, h}
	win.send(tea.WindowSizeMsg{Width: w, Height: h})
	return win
}

// send returns the frame that follows a message.
func (w *window) send(msg tea.Msg) string {
	w.Helper()
	w.app.Update(msg)
	frame := w.app.View().Content
	checkInert(w.T, "the player", frame)
	uitest.CheckSize(w, frame, w.w, w.h)
	return frame
}

// press presses the keys that are named in a list, and returns the last frame.
func (w *window) press(keys string) (frame string) {
	w.Helper()
	for key := range strings.FieldsSeq(keys) {
		frame = w.send(uitest.Key(key))
	}
	return frame
}

// checkPlayer steps through a run in a small window, and in a large one with the other main pane and the code.
func checkPlayer(t *testing.T, rec *scenarios.Recording) {
	t.Helper()
	small, large := openWindow(t, rec, 80, 24), openWindow(t, rec, 140, 40)
	small.press("i esc")
	large.press("T s")
	for range rec.Steps() {
		small.press("right w esc")
		large.press("right")
	}
	small.press("G")
}

// recordFile runs the scenario or the recipe in a file.
func recordFile(t *testing.T, file string) (*scenarios.Recording, error) {
	s, err := scenarios.Find(file)
	if err != nil {
		return nil, err
	}
	plan, err := s.Bind(nil)
	if err != nil {
		return nil, err
	}
	return scenarios.Record(t.Context(), plan, 1, nil, nil)
}

// starlarkString returns an expression for text. A Starlark literal cannot hold invalid UTF-8, but a slice can.
func starlarkString(text string) string {
	valid := strings.ToValidUTF8(text, "")
	if valid == text {
		return strconv.QuoteToASCII(text)
	}
	return "(" + strconv.QuoteToASCII(valid) + ` + "\u009b"[1:])`
}

// failingRecipe stores, prints, returns and fails with text.
func failingRecipe(text string) string {
	return "TEXT = " + starlarkString(text) + `
def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL, value = TEXT)
    print(get(my.place))
    return TEXT
def release(my):
    fail(TEXT)
`
}

func TestRecipeTextIsShownByEveryCommand(t *testing.T) {
	tier.Slow(t)
	file := writeTemp(t, "mine.star", failingRecipe(hostile))
	rec, err := recordFile(t, file)
	if err != nil {
		t.Fatal(err)
	}
	link, err := rec.Link(0)
	if err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{
		{"run", file}, {"run", link}, {"run", file, "--step"}, {"run", file, "--lang", "zh"},
		{"check", file}, {"check", file, "--exercise", "own-lock"},
	} {
		stdout, stderr := printed(t, lineModeInput, args...)
		if !strings.Contains(stdout+stderr, shownStart) {
			t.Errorf("%q does not show the text:\n%s%s", args, stdout, stderr)
		}
	}
	printed(t, "", "check", file, "--all-faults", "--clients", "2")
	printed(t, "", "compare", file, "queue", "--n", "2")
	if stdout, _ := printed(t, "", "run", file); !ownStyle.MatchString(stdout) {
		t.Errorf("the transcript has no colors:\n%s", stdout)
	}

	linked, _, err := scenarios.OpenLink(t.Context(), link, nil)
	if err != nil {
		t.Fatal(err)
	}
	checkRecording(t, linked)
}

func TestRecipeTextInACastIsInert(t *testing.T) {
	cast := filepath.Join(t.TempDir(), "mine.cast")
	printed(t, "", "run", writeTemp(t, "mine.star", failingRecipe(hostile)), "--cast", cast)
	data, err := os.ReadFile(cast)
	if err != nil {
		t.Fatal(err)
	}
	ownSequence := regexp.MustCompile(`\x1b\[(\?25l|2J|\d+;1H|38;5;254;48;5;16m)`)
	output := ownSequence.ReplaceAllString(strings.Join(jsonStrings(t, string(data)), "\n"), "")
	checkInert(t, "the cast", output)
	if !strings.Contains(output, shownStart) {
		t.Error("the cast does not show the text")
	}
}

func TestJSONKeepsExactText(t *testing.T) {
	file := writeTemp(t, "mine.star", failingRecipe(controls))
	stdout, _ := printed(t, "", "run", file, "--format", "events")
	exact := slices.DeleteFunc(jsonStrings(t, stdout), func(s string) bool { return s != controls })
	if want := 3 * 3; len(exact) < want { // each client prints it, holds with it and fails with it
		t.Errorf("the events have the exact text %d times, want at least %d:\n%s", len(exact), want, stdout)
	}

	stdout, _ = printed(t, "", "check", file, "--exercise", "own-lock", "--format", "json")
	sentences := strings.Join(jsonStrings(t, stdout), " ")
	for word := range strings.FieldsSeq(controls) { // a sentence has single spaces between its words
		if !strings.Contains(sentences, word) {
			t.Errorf("the grade lacks %+q:\n%s", word, stdout)
		}
	}
}

func TestPrintedControlsDoNotPreventSaving(t *testing.T) {
	file := writeTemp(t, "mine.star", "def acquire(my):\n    print("+starlarkString(hostile)+")\ndef release(my):\n    pass\n")
	saved := filepath.Join(t.TempDir(), "mine.trace")
	printed(t, "", "run", file, "--save", saved)
	if stdout, stderr := printed(t, "", "run", saved); !strings.Contains(stdout, "prints: "+shownStart) {
		t.Fatalf("the saved run does not show the line:\n%s%s", stdout, stderr)
	}
	rec, _, err := openSavedRun(withContext(t), saved)
	if err != nil {
		t.Fatal(err)
	}
	original, err := recordFile(t, file)
	if err != nil {
		t.Fatal(err)
	}
	if event, differ := trace.BehaviorDifference(rec.Trace, original.Trace); differ {
		t.Errorf("the saved run cannot be branched: it differs from its replay at event %d", event)
	}
}

func withContext(t *testing.T) *cobra.Command {
	cmd := &cobra.Command{}
	cmd.SetContext(t.Context())
	return cmd
}

func TestRecipeTextIsNoClickTarget(t *testing.T) {
	const forged = "\x1b_i\x1b\\click\x1b_\x1b\\" // as if it pressed i, which opens the lesson's text
	rec, err := recordFile(t, writeTemp(t, "mine.star", failingRecipe(forged)))
	if err != nil {
		t.Fatal(err)
	}
	w := openWindow(t, rec, 80, 24)
	frame := w.press("G")
	clickOn := func(word string) (changed bool) {
		for y, line := range strings.Split(uitest.Plain(frame), "\n") {
			if before, _, found := strings.Cut(line, word); found {
				click := tea.MouseClickMsg{X: len([]rune(before)), Y: y, Button: tea.MouseLeft}
				return w.send(click) != frame
			}
		}
		t.Fatalf("no %q in\n%s", word, frame)
		return false
	}
	if clickOn("click") {
		t.Error("a click on the recipe's text changes the screen")
	}
	if !clickOn("help") {
		t.Error("a click on the key bar does nothing")
	}
}

func TestArgumentsAndShellInputAreShown(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		input string
		args  []string
	}{
		{"", []string{hostile}},
		{"", []string{"run", "--" + hostile}},
		{"", []string{"run", reordering + ".yaml"}},
		{"", []string{"run", "queue", "--set", hostile + "=1"}},
		{"", []string{"run", "lesson=" + hostile}},
		{"", []string{"locks", "127.0.0.1:1", hostile}},
		{"create /a " + reordering + "\x1b[8m\u009b\x7f\nget /a\n", []string{"shell"}},
	} {
		if stdout, stderr := printed(t, c.input, c.args...); !strings.Contains(stdout+stderr, shownStart) {
			t.Errorf("%q does not show the text:\n%s%s", c.args, stdout, stderr)
		}
	}
}
