package ensemble_test

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"lockstep/internal/repotest/testserver"
	"lockstep/realzk/ensemble"
)

// Only the members of a quorum write their epochs, for which they use absolute paths.
func TestAnyPathWorksInTheCLocale(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Setenv("LC_ALL", "C")
	name := `josé 项目 a\tb\u00 %41#=:`
	if runtime.GOOS == "linux" {
		name += "\xe9" // not UTF-8
	}
	parent := t.TempDir()
	dir := filepath.Join(parent, name)
	for range 2 { // the second start opens the directory of the first
		e := testserver.ZooKeeper(t, ensemble.Config{Servers: 3, TickTime: 500 * time.Millisecond, Dir: dir})
		if err := e.Stop(); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := os.Stat(filepath.Join(dir, "server1", "data", "version-2", "currentEpoch")); err != nil {
		t.Error(err)
	}
	if entries, err := os.ReadDir(parent); err != nil || len(entries) != 1 {
		t.Errorf("the parent directory has %v (%v), want only the ensemble's", entries, err)
	}
}
