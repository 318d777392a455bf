package main

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"lockstep/internal/repotest/tier"
)

var fullSuite = flag.Bool("gozookeeper", false, "run go-zookeeper's own tests, and not only a few")

// TestServePassesGoZookeeperTests runs go-zookeeper's unmodified integration tests against lockstep serve.
func TestServePassesGoZookeeperTests(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	dir, err := filepath.Abs("testdata/gozookeeper")
	if err != nil {
		t.Fatal(err)
	}
	run := exec.Command("go", "test", "-count=1", "-run", "Integration_(Lock|MultiLevelLock|Multi|GetSetACL|Create)$", "github.com/go-zookeeper/zk")
	if *fullSuite {
		// The skipped tests need three servers, except the last, which needs znodes to persist across a server kill.
		run.Args[4] = "."
		run.Args = append(run.Args, "-skip", "BasicCluster|ClientClusterFailover|NoQuorum|DNSHostProviderReconnect|IfAuthdataSurvivesReconnect")
	}
	run.Env = append(os.Environ(), "ZOOKEEPER_BIN_PATH="+dir)
	if out, err := run.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
