//go:build unix

package main

import (
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"lockstep/internal/backend/remote"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
)

// TestEnsembleScripts runs the scripts in testdata/ensemble. Those in the "real" subdirectory start real servers.
func TestEnsembleScripts(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, dir := range []string{"testdata/ensemble/wrong", "testdata/ensemble/real"} {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			if filepath.Base(dir) == "real" {
				testserver.NeedZooKeeper(t)
			}
			testscript.Run(t, testscript.Params{
				Dir: dir,
				Setup: func(env *testscript.Env) error {
					env.Setenv("XDG_RUNTIME_DIR", filepath.Join(env.WorkDir, "run"))
					env.Defer(func() { stopAll(env) })
					for _, name := range []string{"JAVA_HOME", "ZOOKEEPER_HOME"} {
						if value, ok := os.LookupEnv(name); ok {
							env.Setenv(name, value)
						}
					}
					return nil
				},
				Cmds: map[string]func(*testscript.TestScript, bool, []string){
					"up":     func(ts *testscript.TestScript, _ bool, args []string) { waitStarted(t, ts, args[0]) },
					"gone":   func(ts *testscript.TestScript, _ bool, args []string) { waitRemoved(t, ts, args[0]) },
					"murder": killOwner,
				},
			})
		})
	}
}

// stopAll stops any ensembles that a script left running, for example because it failed.
func stopAll(env *testscript.Env) {
	sockets, _ := filepath.Glob(filepath.Join(env.WorkDir, "run", "lockstep", "*.sock"))
	for _, socket := range sockets {
		cmd := exec.Command("lockstep", "ensemble", "stop", "--name", strings.TrimSuffix(filepath.Base(socket), ".sock"))
		cmd.Env = env.Vars
		cmd.Run() // the ensemble may already have stopped
	}
}

// waitStarted implements the script command "up NAME", which waits until an ensemble has started.
func waitStarted(t *testing.T, ts *testscript.TestScript, name string) {
	started := tier.Poll(func() bool {
		return ts.Exec("lockstep", "ensemble", "status", "--name", name, "--format", "json") == nil &&
			strings.Contains(ts.ReadFile("stdout"), `"connect": "zk://`)
	})
	if !started {
		ts.Fatalf("timed out waiting for ensemble %s to start", name)
	}
}

// readStatus reads the output of "ensemble status --format json" from a file.
func readStatus(ts *testscript.TestScript, file string) remote.Status {
	var all []remote.Status
	ts.Check(json.Unmarshal([]byte(ts.ReadFile(file)), &all))
	if len(all) != 1 || len(all[0].Servers) == 0 || all[0].Dir == "" {
		ts.Fatalf("%s holds %+v, want one ensemble with servers and a directory", file, all)
	}
	return all[0]
}

// waitRemoved implements the script command "gone STATUS", which waits until an ensemble's servers and owning process
// have exited and its directory is removed.
func waitRemoved(t *testing.T, ts *testscript.TestScript, statusFile string) {
	s := readStatus(ts, statusFile)
	pids := []int{s.Owner}
	for _, server := range s.Servers {
		pids = append(pids, server.PID)
	}
	removed := tier.Poll(func() bool {
		for _, pid := range pids {
			if !errors.Is(syscall.Kill(pid, 0), syscall.ESRCH) {
				return false
			}
		}
		_, err := os.Lstat(s.Dir)
		return os.IsNotExist(err)
	})
	if !removed {
		ts.Fatalf("timed out waiting for processes %v to exit and %s to be removed", pids, s.Dir)
	}
}

// killOwner implements the script command "murder STATUS", which sends SIGKILL to the process that owns the ensemble.
func killOwner(ts *testscript.TestScript, _ bool, args []string) {
	ts.Check(syscall.Kill(readStatus(ts, args[0]).Owner, syscall.SIGKILL))
}
