// Package serverversion asks a real server for its version, for tests that compare it with a model. Such a test knows
// the versions in Debian 12 and 13. With any other it is skipped, or fails under LOCKSTEP_REAL=require.
package serverversion

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/redisclient"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/fourletter"
	"lockstep/zk"
)

var (
	zooKeeperRE  = regexp.MustCompile(`Zookeeper version: (\d+\.\d+\.\d+)`)
	javaRE       = regexp.MustCompile(`java\.version=(\d+)`)
	redisRE      = regexp.MustCompile(`redis_version:(\d+\.\d+)`)
	postgreSQLRE = regexp.MustCompile(`\(PostgreSQL\) (\d+)`)
)

// ZooKeeper returns the version of the server at addr.
func ZooKeeper(t testing.TB, addr string) zk.Version {
	t.Helper()
	report, err := fourletter.Query(t.Context(), addr, "srvr")
	if err != nil {
		t.Fatalf("asking ZooKeeper for its version: %v", err)
	}
	var known []string
	for _, v := range zk.Versions {
		known = append(known, v.Release())
	}
	release := need(t, "ZooKeeper", zooKeeperRE, report, known...)
	return zk.Versions[slices.Index(known, release)]
}

// ZooKeeperOnItsJava is like [ZooKeeper], but also needs the Java that the model assumes, for tests that depend on the
// order of hash sets.
func ZooKeeperOnItsJava(t testing.TB, addr string) zk.Version {
	t.Helper()
	version := ZooKeeper(t, addr)
	report, err := fourletter.Query(t.Context(), addr, "envi")
	if err != nil {
		t.Fatalf("asking ZooKeeper for its Java version: %v", err)
	}
	java := "17"
	if version.ClonesSetsTightly() {
		java = "21"
	}
	need(t, "ZooKeeper "+version.Release()+" on Java", javaRE, report, java)
	return version
}

// The series of Redis that the tests know.
const (
	Redis7 = "7.0"
	Redis8 = "8.0"
)

// Redis returns the series of the server at addr: [Redis7] or [Redis8].
func Redis(t testing.TB, addr string) string {
	t.Helper()
	c := redisclient.New(addr, redisclient.Options{})
	defer c.Close()
	report, err := c.Do("INFO", "server")
	if err != nil {
		t.Fatalf("asking Redis for its version: %v", err)
	}
	return need(t, "Redis", redisRE, report.Text, Redis7, Redis8)
}

// RequireKnownRedis checks the installed version, for a test whose servers are started by the code under test.
func RequireKnownRedis(t testing.TB) {
	t.Helper()
	server := testserver.StartRedis(t)
	Redis(t, server.Addr)
	server.Stop(t)
}

// PostgreSQL checks the output of "postgres --version".
func PostgreSQL(t testing.TB, report string) {
	t.Helper()
	need(t, "PostgreSQL", postgreSQLRE, report, "15", "17")
}

// need returns the version that pattern finds in a server's report. It ends the test unless the version is known.
func need(t testing.TB, server string, pattern *regexp.Regexp, report string, known ...string) string {
	t.Helper()
	match := pattern.FindStringSubmatch(report)
	if match == nil {
		t.Fatalf("%s reported no version in %q", server, report)
	}
	version := match[1]
	if !slices.Contains(known, version) {
		unknown := fmt.Errorf("the server is %s %s, whose differences from the model are unknown", server, version)
		tier.NeedInstalled(t, server+" "+strings.Join(known, " or "), unknown)
	}
	return version
}
