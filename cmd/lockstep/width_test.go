//go:build unix

package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/spf13/cobra"

	"lockstep/internal/i18n"
	"lockstep/internal/repotest/tier"
)

// widthsFor returns the terminal widths at which a language is tried. A command is the same in every language, so only English
// needs the widest, whose output shows which commands the others must keep whole. The narrowest is the hardest.
func widthsFor(t *testing.T, language string) []int {
	widths := append(tier.Sample(t, 0, []int{120, 80}, "widths"), 60)
	if language == i18n.SourceLanguage && widths[0] != 120 {
		return append([]int{120}, widths...)
	}
	return widths
}

// TestOutputFitsTheTerminal runs every command that prints on a pseudo-terminal, in each language.
func TestOutputFitsTheTerminal(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, group := range printGroups() {
		t.Run(group.name, func(t *testing.T) {
			t.Parallel()
			server := ""
			if group.setUp != nil {
				server = group.setUp(t)
			}
			toCopy := make([][]string, len(group.cases))
			for _, language := range i18n.Languages() {
				for _, columns := range widthsFor(t, language) {
					desk := newDesk(t, language, columns, server)
					for i, c := range group.cases {
						output := desk.run(t, c)
						if c.isForPrograms {
							continue
						}
						toCopy[i] = append(toCopy[i], commandsIn(output)...)
						for _, problem := range misfits(output, columns, toCopy[i]) {
							t.Errorf("%s, %d columns: lockstep %s: %s", language, columns, c.line, problem)
						}
					}
				}
			}
		})
	}
}

func TestEveryCommandHasAWidthCase(t *testing.T) {
	root := completeRoot()
	covered := map[*cobra.Command]bool{}
	for _, group := range printGroups() {
		for _, c := range group.cases {
			if cmd, rest, _ := root.Find(c.args("")); !slices.Contains(rest, "--help") {
				covered[cmd] = true
			}
		}
	}
	for _, cmd := range everyCommand(root) {
		if !covered[cmd] {
			t.Errorf("%s has no case in printGroups", cmd.CommandPath())
		}
	}
}

func TestMisfits(t *testing.T) {
	const command = "lockstep check queue --lost-reply 1 --tui"
	for output, want := range map[string]int{
		"twenty cells, no more":                          1,
		"锁锁锁锁锁锁锁锁锁锁":                                     0,
		"锁锁锁锁锁锁锁锁锁锁。":                                    1,
		"\ttabs take their room":                         1,
		"  " + command:                                   0,
		"Run " + command:                                 1,
		"lockstep list shows the lessons":                1,
		"  https://example.org/a/long/path":              0,
		"see https://example.org/a/long/path":            1,
		"lockstep check queue\n  --lost-reply 1\n --tui": 1,
	} {
		if got := misfits(output, 20, []string{command}); len(got) != want {
			t.Errorf("%q: got the problems %q, want %d", output, got, want)
		}
	}
}

// completeRoot returns the root command, with the subcommands that cobra adds when it runs.
func completeRoot() *cobra.Command {
	root := newRootCmd(io.Discard)
	root.InitDefaultCompletionCmd()
	return root
}

// everyCommand is like commandTree, but includes hidden commands and help.
func everyCommand(cmd *cobra.Command) []*cobra.Command {
	commands := []*cobra.Command{cmd}
	for _, sub := range cmd.Commands() {
		commands = append(commands, everyCommand(sub)...)
	}
	return commands
}

// A desk is a terminal's size and language, and a directory that successive commands share.
type desk struct {
	dir, server string
	columns     int
	env         []string
}

func newDesk(t *testing.T, language string, columns int, server string) desk {
	dir, err := os.MkdirTemp("", "width") // the path from t.TempDir is too long for an ensemble's socket
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	if err := os.CopyFS(dir, os.DirFS("testdata/width")); err != nil {
		t.Fatal(err)
	}
	locale := map[string]string{"en": "en_US.UTF-8", "zh": "zh_CN.UTF-8"}[language]
	d := desk{dir, server, columns, []string{"LC_ALL=" + locale, "XDG_RUNTIME_DIR=" + dir, "XDG_CONFIG_HOME=", "HOME=", "TMPDIR=" + dir}}
	t.Cleanup(func() {
		if sockets, _ := filepath.Glob(filepath.Join(dir, "lockstep", "*.sock")); sockets != nil { // a case has failed
			d.pipe(t, printCase{line: "ensemble stop"})
		}
	})
	return d
}

// run runs a case in a terminal, and returns the text that it has shown there.
func (d desk) run(t *testing.T, c printCase) string {
	t.Helper()
	cmd := programCommand(t, c.args(d.server)...)
	cmd.Dir = d.dir
	term := startInTerminal(t, cmd, d.columns, d.env)
	for _, turn := range c.dialogue {
		term.wait(turn.prompt)
		term.press(turn.keys)
	}
	if c.stopAfter != "" {
		term.wait(c.stopAfter)
		cmd.Process.Signal(syscall.SIGTERM)
	}
	status := term.waitExit()
	output := printedText(term.written.String())
	if isExpected := status == c.status || c.mayFail && status == exitCheckFailed; !isExpected {
		t.Errorf("lockstep %s: exit status %d, want %d:\n%s", c.line, status, c.status, output)
	}
	left := remainingText(term.written.String())
	if (left == "") != c.isSilent {
		t.Errorf("lockstep %s: printed %q", c.line, left)
	}
	if c.isForPrograms && left != d.pipe(t, c) {
		t.Errorf("%d columns: lockstep %s: the output differs from that in a pipe", d.columns, c.line)
	}
	return output
}

// pipe runs a case without a terminal, and returns its standard output.
func (d desk) pipe(t *testing.T, c printCase) string {
	cmd := programCommand(t, c.args(d.server)...)
	cmd.Dir = d.dir
	cmd.Env = append(os.Environ(), d.env...)
	output, err := cmd.Output()
	if err != nil {
		t.Errorf("lockstep %s in a pipe: %v", c.line, err)
	}
	return string(output)
}

var (
	fullScreen = regexp.MustCompile(`(?s)\x1b\[\?1049h.*\x1b\[\?1049l`)
	// erased matches text that is removed at once, as when a screen measures a character.
	erased = regexp.MustCompile(`\r[^\r\n]*\r\x1b\[K`)
	// newRow matches the end of a line, and the sequence with which a progress line replaces the previous one.
	newRow = regexp.MustCompile(`\r\n|\x1b\[G`)
	// erasedProgress matches the versions of a progress line, up to the sequence that erases the last.
	erasedProgress = regexp.MustCompile(`(\x1b\[G\x1b\[K[^\x1b\r\n]*)+\x1b\[G\x1b\[K`)
)

// printedText returns the lines that a terminal has shown outside the alternate screen, without styles.
func printedText(written string) string {
	text := erased.ReplaceAllString(fullScreen.ReplaceAllString(written, ""), "")
	text = newRow.ReplaceAllString(text, "\n")
	return strings.ReplaceAll(ansi.Strip(text), "\r", "")
}

// remainingText is like printedText, without the progress lines that a command shows only on a slow machine.
func remainingText(written string) string {
	return printedText(erasedProgress.ReplaceAllString(written, ""))
}

func TestRemainingText(t *testing.T) {
	const erase = "\x1b[G\x1b[K"
	for written, want := range map[string]string{
		erase + "building (1s)" + erase + "building (2s)" + erase: "",
		"a\r\n" + erase + "building (1s)" + erase + "b\r\n":       "a\nb\n",
		erase + "building (1s)":                                   "\nbuilding (1s)", // never erased
	} {
		if got := remainingText(written); got != want {
			t.Errorf("remainingText(%q) = %q, want %q", written, got, want)
		}
	}
}

var digits = regexp.MustCompile(`\d+`)

// misfits describes each line of output that is too wide, and each of the commands that has been wrapped.
func misfits(output string, columns int, commands []string) (problems []string) {
	for line := range strings.SplitSeq(output, "\n") {
		if width := shownWidth(line); width > columns && !isTextToCopy(line) {
			problems = append(problems, fmt.Sprintf("a line takes %d cells: %s", width, line))
		}
	}
	output = digits.ReplaceAllString(output, "0") // ports differ between runs
	unwrapped := strings.Join(strings.Fields(output), " ")
	for _, command := range commands {
		if text := digits.ReplaceAllString(command, "0"); strings.Count(unwrapped, text) > strings.Count(output, text) {
			problems = append(problems, "a command is wrapped: "+command)
		}
	}
	return problems
}

func shownWidth(line string) (width int) {
	const tabWidth = 8
	for i, part := range strings.Split(line, "\t") {
		if i > 0 {
			width += tabWidth - width%tabWidth
		}
		width += ansi.StringWidth(part)
	}
	return width
}

// isTextToCopy reports whether a line has nothing but a command, a link or an absolute path, apart from its margin and
// its final punctuation.
func isTextToCopy(line string) bool {
	text := strings.TrimRight(strings.TrimLeft(line, " \t$#"), ".,;。，；")
	if strings.Contains(text, " ") {
		return isCommand(text)
	}
	return filepath.IsAbs(text) || linkStart.MatchString(text)
}

var (
	linkStart       = regexp.MustCompile(`^(?:\w+://|lesson=|shell=)`)
	lockstepCommand = regexp.MustCompile(`^(?:lockstep|go run \./cmd/lockstep)((?: [!-~]+)+)$`)
	otherCommand    = regexp.MustCompile(`^(?:zkCli\.sh -server|sudo ss|apt install|javac|mvn|go build|source|echo) `)
)

// isCommand reports whether text is a command line that Lockstep's parser accepts, or runs a program that Lockstep suggests.
func isCommand(text string) bool {
	match := lockstepCommand.FindStringSubmatch(text)
	if match == nil {
		return otherCommand.MatchString(text)
	}
	_, err := parseExample("", match[1])
	return err == nil
}

// commandsIn returns the commands that fill a line of output, end it after a colon, or are its first column.
func commandsIn(output string) (commands []string) {
	for line := range strings.SplitSeq(output, "\n") {
		line = strings.TrimLeft(line, " \t$")
		firstColumn, _, _ := strings.Cut(line, "  ")
		_, afterColon, _ := strings.Cut(strings.Replace(line, "：", ": ", 1), ": ")
		for _, text := range []string{firstColumn, afterColon} {
			if isCommand(text) {
				commands = append(commands, text)
			}
		}
	}
	return commands
}
