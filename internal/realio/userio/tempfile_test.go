package userio

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestRemoveAbandoned(t *testing.T) {
	ended := exec.Command(os.Args[0], "-test.run=^$")
	if err := ended.Run(); err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	file := filepath.Join(dir, "progress.json")
	stays := map[string]bool{
		file:               true,
		file + ".20261229": true,
		TempName(file):     true,
		fmt.Sprintf("%s.lockstep-%d-0123abcd.tmp", file, ended.Process.Pid): false,
	}
	for name := range stays {
		if err := os.WriteFile(name, nil, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	RemoveAbandoned(dir)
	for name, want := range stays {
		if _, err := os.Stat(name); (err == nil) != want {
			t.Errorf("%s exists: %v, want %v", name, err == nil, want)
		}
	}
}
