package scaffold

import (
	"os"
	"path/filepath"
	"testing"

	"lockstep/internal/text/cmdline"
)

// emptyPrograms creates empty executable files in a new directory, and returns the directory.
func emptyPrograms(t *testing.T, names ...string) string {
	t.Helper()
	dir := t.TempDir()
	for _, name := range names {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, nil, 0o777); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestJavaLibrariesInEachLayout(t *testing.T) {
	for _, c := range []struct{ variable, value, lib string }{
		{"ZOOKEEPER_HOME", "release", "release/lib"},
		{"ZOOKEEPER_HOME", "opt/zookeeper", "opt/zookeeper/libexec/lib"},
		{"HOMEBREW_PREFIX", "", "opt/zookeeper/libexec/lib"},
	} {
		root := emptyPrograms(t, c.lib+"/zookeeper-3.9.4.jar")
		t.Setenv("CLASSPATH", "")
		t.Setenv("ZOOKEEPER_HOME", "")
		t.Setenv(c.variable, filepath.Join(root, c.value))
		if got, want := JavaLibraries(), filepath.Join(root, c.lib, "*"); got != want {
			t.Errorf("%s=%s: got %s, want %s", c.variable, c.value, got, want)
		}
	}
}

func TestPythonOnWindows(t *testing.T) {
	defer cmdline.Use(cmdline.Cmd)()
	for want, installed := range map[string][]string{"py": {"py", "python", "python3"}, "python": {"python", "python3"}} {
		t.Setenv("PATH", emptyPrograms(t, installed...))
		if got := Python(); got != want {
			t.Errorf("with %v: got %s, want %s", installed, got, want)
		}
	}
}
