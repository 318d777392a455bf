//go:build unix

package main

import (
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/repotest/testserver"
)

// checkLastLines checks the end of a run's output. In the lines, VERSION stands for any version number.
func checkLastLines(t *testing.T, out string, lines ...string) {
	t.Helper()
	want := strings.Join(lines, "\n")
	pattern := strings.ReplaceAll(regexp.QuoteMeta(want), "VERSION", `\d+(\.\d+)+`)
	if !regexp.MustCompile(`\n\n` + pattern + `\n\z`).MatchString(out) {
		t.Errorf("the output does not end with %q:\n%s", want, out)
	}
}

func TestRealRunNamesStartedServers(t *testing.T) {
	testserver.NeedZooKeeper(t)
	testserver.NeedRedis(t)
	t.Parallel()
	const (
		oneZooKeeper   = "This run used 1 real ZooKeeper VERSION server, which Lockstep started."
		threeZooKeeper = "This run used 3 real ZooKeeper VERSION servers, which Lockstep started."
	)
	d := newWorkDir(t)
	for _, test := range []struct {
		line string
		want []string
	}{
		{"lesson=queue,set=n=2 --on ensemble:1 --save real.trace", []string{oneZooKeeper}},
		{"real.trace", []string{"This run was recorded on ZooKeeper VERSION."}},
		{"bug.yaml --on real --quiet", []string{oneZooKeeper}},
		{"redis-lock --on real --quiet --save redis.trace", []string{"This run used 1 real Redis VERSION server, which Lockstep started."}},
		{"redis.trace --quiet", []string{"This run was recorded on Redis VERSION."}},
		{"failover --on real --quiet", []string{
			"With service = redis: This run used 3 real Redis VERSION servers and 3 sentinels, which Lockstep started.",
			"With service = zookeeper: " + threeZooKeeper,
		}},
	} {
		out, _ := d.run(t, 0, "run "+test.line)
		checkLastLines(t, out, test.want...)
	}
}

func TestRealRunNamesExistingServer(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	server := sharedZooKeeper(t).Addrs()[0]
	d, run := workDir(t.TempDir()), "run queue --set n=2 --on zk://"+server
	for _, flags := range []string{"", " --quiet"} {
		out, _ := d.run(t, 0, run+flags)
		checkLastLines(t, out, "This run used ZooKeeper VERSION at "+server+".")
	}
	for _, format := range []string{"json", "events", "mermaid", "svg"} {
		if out, diagnostics := d.run(t, 0, run+" --format "+format); strings.Contains(out+diagnostics, "This run used") {
			t.Errorf("--format %s has the closing line of the text:\n%s%s", format, out, diagnostics)
		}
	}
}

func TestSimulatedRunNamesNoServers(t *testing.T) {
	t.Parallel()
	for _, lesson := range []string{"queue", "redis-lock", "failover"} {
		if out, _ := workDir(t.TempDir()).run(t, 0, "run --quiet "+lesson); strings.Contains(out, "This run ") {
			t.Errorf("%s names servers:\n%s", lesson, out)
		}
	}
}
