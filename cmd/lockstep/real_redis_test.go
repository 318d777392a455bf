//go:build linux

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
)

// processesIn returns the /proc directories of the processes whose working directory or arguments contain dir. The
// arguments alone are not enough, because Redis overwrites them.
func processesIn(dir string) []string {
	all, _ := filepath.Glob("/proc/[0-9]*")
	return slices.DeleteFunc(all, func(p string) bool {
		cwd, _ := os.Readlink(p + "/cwd")
		args, _ := os.ReadFile(p + "/cmdline")
		return !strings.Contains(cwd+string(args), dir)
	})
}

func TestRedisCleanupOnSignal(t *testing.T) {
	testserver.NeedRedis(t)
	t.Parallel()
	for _, signal := range []syscall.Signal{syscall.SIGINT, syscall.SIGKILL} {
		// The first process is the guard. Two servers and three sentinels follow.
		for _, started := range []int{2, 6} {
			t.Run(fmt.Sprint(signal, " after ", started, " processes"), func(t *testing.T) {
				t.Parallel()
				dir, env := privateTempDir(t)
				term := startTerminal(t, env, "run", "redis-failover", "--on", "real")
				tier.Eventually(t, "the processes to start", func() bool { return len(processesIn(dir)) >= started })
				term.cmd.Process.Signal(signal)
				if signal == syscall.SIGINT {
					term.expectExit(130)
				} else {
					term.waitExit()
					tier.Eventually(t, "the processes to exit", func() bool { return len(processesIn(dir)) == 0 })
				}
				if left := processesIn(dir); len(left) > 0 {
					t.Errorf("still running: %v", left)
				}
				checkCleanedUp(t, dir)
			})
		}
	}
}

func TestInstallHintWhenServersMissing(t *testing.T) {
	t.Parallel()
	env := []string{"PATH=" + t.TempDir(), "JAVA_HOME="}
	for line, want := range map[string]string{
		"run redis-lock --on real":             "apt install redis-server",
		"play redlock --on real":               "apt install redis-server",
		"compare redis-lock redlock --on real": "apt install redis-server",
		"verify redis-lock":                    "apt install redis-server",
		"run queue --on real":                  "apt install default-jre-headless",
	} {
		term := startTerminal(t, env, strings.Fields(line)...)
		term.wait(want)
		term.expectExit(exitServerUnavailable)
	}
}
