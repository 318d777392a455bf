package program

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"lockstep/internal/repotest/tier"
)

// TestAdaptersReportCauses runs the programs in testdata/causes, whose open fails with the error that its address names.
func TestAdaptersReportCauses(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, c := range []struct {
		language, file string
		want           map[string]string // by address
	}{
		{"python", "causes.py", map[string]string{
			"explicit": "Busy(), caused by TimeoutError()",
			"implicit": "Busy(), caused by TimeoutError()",
			"subclass": "Late() (a TimeoutError)",
			"cleanup":  "Busy()",
		}},
		{"java", "Causes.java", map[string]string{
			"hidden":   "java.lang.Exception: busy, caused by java.util.concurrent.TimeoutException",
			"quoted":   "java.lang.Exception: java.util.concurrent.TimeoutException",
			"subclass": "Causes$Late (a TimeoutException)",
		}},
		{"go", "causes.go", map[string]string{
			"hidden": "busy, caused by context deadline exceeded",
			"quoted": "busy: context deadline exceeded",
		}},
	} {
		t.Run(c.language, func(t *testing.T) {
			t.Parallel()
			command, dir := buildFiles(t, c.language, withAdapter(t, c.language, filepath.Join("testdata/causes", c.file)), false)
			args := map[string][]string{"java": {"Causes"}, "python": {filepath.Join(dir, c.file)}}[c.language]
			open := startAdapter(t, append(command, args...))
			for address, want := range c.want {
				if got := open(address); got.result != "error" || got.text != want {
					t.Errorf("%s: got %+v, want the error %q", address, got, want)
				}
			}
		})
	}
}

// withAdapter returns the files of a program that consists of one source file and the adapter.
func withAdapter(t *testing.T, language, path string) map[string]string {
	source, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	s := newScaffold(t, language)
	files := map[string]string{path: string(source)}
	for name, text := range s.Files {
		if isAdapterFile(name) {
			files[name] = text
		}
	}
	return files
}

// startAdapter starts a program, and returns a function that opens a client in it.
func startAdapter(t *testing.T, command []string) (open func(address string) answer) {
	cmd := exec.CommandContext(t.Context(), command[0], command[1:]...)
	stdin, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cmd.Wait() }) // killed when the test ends
	lines := bufio.NewScanner(stdout)
	return func(address string) answer {
		id := address // each client needs its own
		fmt.Fprintln(stdin, id, "open", address)
		for lines.Scan() {
			if answers, _ := parseLine(lines.Text()); len(answers) > 0 && answers[0].id == id {
				return answers[0]
			}
		}
		t.Fatalf("the program exited before it answered for %s", address)
		return answer{}
	}
}
