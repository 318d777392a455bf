package main

import (
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/text/cmdline"
	"lockstep/internal/text/termtext"
)

// runInEmptyDir runs a command in this process as if a shell had started it, in a directory with the given empty files.
func runInEmptyDir(t *testing.T, shell cmdline.Shell, files []string, args ...string) (string, error) {
	t.Helper()
	defer cmdline.Use(shell)()
	t.Chdir(t.TempDir())
	for _, name := range files {
		if err := os.WriteFile(name, nil, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	var out strings.Builder
	root := newRootCmd(&out)
	root.SetArgs(append([]string{"--lang", "en"}, args...))
	err := root.ExecuteContext(t.Context())
	return strings.ReplaceAll(termtext.WithoutMarks(out.String()), invocation()+" check", "lockstep check"), err
}

func TestJavaCommandsForWindows(t *testing.T) {
	for _, c := range []struct {
		name, classPath string
		files           []string
		want            string
	}{
		{"javac", `C:\my jars\*`, nil, `run:
  javac "-Xprefer:source" -cp "classes;C:\my jars\*" -sourcepath . -d classes *.java
  lockstep check -- java "-XX:TieredStopAtLevel=1" -cp "classes;C:\my jars\*" LockCheck
`},
		{"shells differ", `C:\$jars\*`, nil, `run:
In cmd.exe:
  javac "-Xprefer:source" -cp "classes;C:\$jars\*" -sourcepath . -d classes *.java
  lockstep check -- java "-XX:TieredStopAtLevel=1" -cp "classes;C:\$jars\*" LockCheck
In PowerShell:
  javac "-Xprefer:source" -cp 'classes;C:\$jars\*' -sourcepath . -d classes *.java
  lockstep check -- java "-XX:TieredStopAtLevel=1" -cp 'classes;C:\$jars\*' LockCheck
`},
		{"Maven", "", []string{"pom.xml", "mvnw.cmd"}, `run:
  .\mvnw.cmd -q clean compile dependency:copy-dependencies
  javac -cp "target/lockstep;target/classes;target/dependency/*" -d target/lockstep *.java
  lockstep check -- java "-XX:TieredStopAtLevel=1" -cp "target/lockstep;target/classes;target/dependency/*" LockCheck
`},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Setenv("CLASSPATH", c.classPath)
			out, err := runInEmptyDir(t, cmdline.PowerShell, c.files, "new", "--for", "java")
			if err != nil || !strings.HasSuffix(out, c.want) {
				t.Errorf("got %v and\n%s\nwant it to end with\n%s", err, out, c.want)
			}
		})
	}
}

func TestPatternsAreExpandedOnlyOnWindows(t *testing.T) {
	files := []string{"ann.star", "bo.star"}
	for shell, want := range map[cmdline.Shell][]string{cmdline.Cmd: files, cmdline.POSIX: {"*.star"}} {
		out, _ := runInEmptyDir(t, shell, files, "check", "--exercise", "sorted-by-name", "*.star")
		var graded []string
		for line := range strings.Lines(out) {
			name, _, _ := strings.Cut(strings.Fields(line)[1], ":")
			graded = append(graded, name)
		}
		if !slices.Equal(graded, want) {
			t.Errorf("%v: graded %q, want %q\n%s", shell, graded, want, out)
		}
	}
}

func TestPatternErrorsOnWindows(t *testing.T) {
	for command, want := range map[string]string{
		"check --exercise sorted-by-name answers/*.star": "no file matches answers/*.star",
		"check --exercise sorted-by-name --tui *.star":   "they take one answer",
		"run *.star":                      "run ann.star bo.star: too many arguments",
		"verify *.yaml":                   "no file matches *.yaml",
		"check -- no-such-program *.yaml": "cannot run no-such-program",
	} {
		_, err := runInEmptyDir(t, cmdline.Cmd, []string{"ann.star", "bo.star"}, strings.Fields(command)...)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", command, err, want)
		}
	}
}
