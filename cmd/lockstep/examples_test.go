package main

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/spf13/cobra"

	"lockstep/internal/page"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
)

var (
	// exampleLine matches a line of an indented block that runs Lockstep, perhaps at the end of a pipeline.
	exampleLine = regexp.MustCompile(`(?m)^ {2,}([^#\n|]*\| )?(?:lockstep|go run \./cmd/lockstep)( .*)?$`)

	// exampleFile matches a fenced block that the sentence before it asks the reader to save under a name.
	exampleFile = regexp.MustCompile("(?s)[Ss]ave [^.`]*`([\\w.-]+)`:\n\n```\\w*\n(.*?)```")

	shellFence    = regexp.MustCompile("(?s)```(?:sh|bash|shell)\n.*?```")
	exampleStatus = regexp.MustCompile(` # .*(?:exit status|退出码为) (\d+)`)
	shellWord     = regexp.MustCompile(`'[^']*'|"[^"]*"|\S+`)
)

// TestManualExamples runs the commands of each page in order, in a directory with the files that the page shows and
// those in testdata/examples. Each must succeed, unless its comment gives another exit status. The commands that
// whyNotRun excludes are only parsed. So are the costly ones, except on the README and on a sample of the other pages.
func TestManualExamples(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	pages, _ := filepath.Glob("../../docs/*.md")
	top, _ := filepath.Glob("../../*.md")
	var costly sync.Map // from an example's arguments to the file that runs it
	costly.Store("page --all -o site", "testdata/script/page.txtar")
	withCostly := append(tier.Sample(t, 2, slices.Concat(top, pages), "examples"), "../../README.md")
	found := 0
	for _, name := range append(top, pages...) {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		lines := exampleLine.FindAllStringSubmatch(shellFence.ReplaceAllStringFunc(string(text), indentLines), -1)
		found += len(lines)
		t.Run(filepath.Base(name), func(t *testing.T) {
			t.Parallel()
			dir := exampleDir(t, string(text))
			for _, line := range lines {
				t.Run(strings.TrimSpace(line[0]), func(t *testing.T) {
					e, err := parseExample(line[1], line[2])
					if err != nil {
						t.Fatal(err)
					}
					if reason := e.whyNotRun(); reason != "" {
						t.Log("only parsed, because it", reason)
						return
					}
					if e.isCostly() {
						if !slices.Contains(withCostly, name) {
							t.Log("only parsed, because it is costly")
							return
						}
						if other, ok := costly.LoadOrStore(strings.Join(e.args, " "), name); ok {
							t.Log("runs with", other)
							return
						}
					}
					e.run(t, dir)
				})
			}
		})
	}
	if found == 0 {
		t.Error("found no examples")
	}
}

// The examples in the help are valid command lines.
func TestHelpExamplesParse(t *testing.T) {
	for _, cmd := range commandTree(newRootCmd(io.Discard)) {
		for _, line := range exampleLine.FindAllStringSubmatch(cmd.Example, -1) {
			if _, err := parseExample(line[1], line[2]); err != nil {
				t.Errorf("%s: %v", line[0], err)
			}
		}
	}
}

// No example may reach a server that the test has not started, and a mistake in an excluded example is still an error.
func TestExampleExclusions(t *testing.T) {
	for line, want := range map[string]string{
		"run queue --on zk://zk1:2181":         "excluded",
		"verify herd --on=zk://127.0.0.1:2181": "excluded",
		"locks zk1:2181":                       "excluded",
		"ctl expire /my/lock":                  "excluded",
		"ensemble stop":                        "excluded",
		"check --listen 127.0.0.1:2181 -- go":  "excluded",
		"run queue --on real # --on zk://zk1":  "runs",
		"run 'a b.yaml' > out.txt":             "runs",
		"locks zk1:2181 --persistant":          "invalid",
		"lokcs zk1:2181":                       "invalid",
		"play":                                 "invalid",
	} {
		got := "runs"
		if e, err := parseExample("", line); err != nil {
			got = "invalid"
		} else if e.whyNotRun() != "" {
			got = "excluded"
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", line, got, want)
		}
	}
}

func indentLines(block string) string { return strings.ReplaceAll(block, "\n", "\n    ") }

// exampleDir returns a new directory with the files that the examples of a page read.
func exampleDir(t *testing.T, text string) string {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/examples")); err != nil {
		t.Fatal(err)
	}
	for _, file := range exampleFile.FindAllStringSubmatch(text, -1) {
		if err := os.WriteFile(filepath.Join(dir, file[1]), []byte(file[2]), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// An example is a command line of the manual.
type example struct {
	line string
	args []string
	cmd  *cobra.Command // with its flags parsed
}

// parseExample validates the line that has the given text before and after the program's name.
func parseExample(before, after string) (example, error) {
	e := example{line: before + "lockstep " + after}
	for _, word := range shellWord.FindAllString(after, -1) {
		if strings.ContainsAny(word[:1], "#<>|") {
			break
		}
		e.args = append(e.args, strings.Trim(word, `'"`))
	}
	root := newRootCmd(io.Discard)
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	cmd, rest, err := root.Find(e.args)
	if err != nil {
		return e, err
	}
	e.cmd = cmd
	cmd.InitDefaultHelpFlag()
	cmd.InitDefaultVersionFlag()
	if err := cmd.ParseFlags(rest); err != nil || e.has("help") {
		return e, err
	}
	return e, cmd.ValidateArgs(cmd.Flags().Args())
}

func (e example) has(flag string) bool { return e.cmd.Flags().Changed(flag) }

// target returns the value of --on, or "sim" if the command has no such flag.
func (e example) target() string {
	if on := e.cmd.Flags().Lookup("on"); on != nil {
		return on.Value.String()
	}
	return "sim"
}

// program returns the name of the program after "--", or "".
func (e example) program() string {
	if i := e.cmd.ArgsLenAtDash(); i >= 0 {
		return e.cmd.Flags().Arg(i)
	}
	return ""
}

// whyNotRun returns the reason why the test cannot run the example, or "".
func (e example) whyNotRun() string {
	name := e.cmd.Name()
	switch {
	case e.has("help"):
		return ""
	case slices.Contains([]string{"locks", "record", "ctl"}, name), strings.Contains(e.target(), "//"):
		return "needs the user's own server"
	case strings.HasPrefix(e.cmd.CommandPath(), "lockstep ensemble"):
		return "could control an ensemble that the developer has started"
	case e.has("listen"), name == "serve" && e.program() == "":
		return "listens on a fixed port or until it is interrupted"
	case e.program() != "" && e.program() != "go":
		return "needs the user's own program and its tools"
	case name == "play", e.has("tui"):
		return "needs a terminal"
	case name == "verify" && e.cmd.Flags().NArg() == 0:
		return "takes minutes; make long SUITE=agreement runs it"
	}
	return ""
}

// isCostly reports whether the example starts other programs or exports the site, and so should run on only one page.
func (e example) isCostly() bool {
	return e.target() != "sim" || e.program() != "" || e.has("all")
}

func (e example) run(t *testing.T, dir string) {
	if e.target() != "sim" {
		testserver.NeedZooKeeper(t)
		testserver.NeedRedis(t)
	}
	want := 0
	if status := exampleStatus.FindStringSubmatch(e.line); status != nil {
		want, _ = strconv.Atoi(status[1])
	}
	needsSimulator := e.cmd.Name() == "page" && (e.has("playground") || e.cmd.Flags().Arg(0) == "shell")
	if needsSimulator && !page.HasSimulator() {
		want = exitInvalidInput // make test builds the simulator first
	}
	cmd := exec.CommandContext(t.Context(), "sh", "-c", e.line)
	cmd.Dir = dir
	if e.program() == "" { // the go command keeps its settings in the same directory as Lockstep's progress
		cmd.Env = append(os.Environ(), "XDG_CONFIG_HOME="+dir, "HOME="+dir)
	}
	out, err := cmd.CombinedOutput()
	if got := cmd.ProcessState.ExitCode(); got != want {
		t.Errorf("exit status %d (%v), want %d:\n%s", got, err, want, out)
	}
}
