package program

import (
	"io"
	"log"
	"net"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"lockstep/internal/repotest/testserver"
	"lockstep/realzk/ensemble"
)

// BenchmarkSchedulesPerCrashTrial alternates between one crash trial on a real ZooKeeper and the default check of the
// example lock in Java. The check's time includes starting the JVM; the trial's excludes starting the server.
func BenchmarkSchedulesPerCrashTrial(b *testing.B) {
	command, _ := build(b, "java", false)
	server := testserver.ZooKeeper(b, ensemble.Config{}).Addrs()[0]
	var trials, checks time.Duration
	schedules := 0
	for b.Loop() {
		start := time.Now()
		crashTrial(b, server)
		trials += time.Since(start)

		start = time.Now()
		schedules += checkCorrectLock(b, append(command, "LockCheck")...)
		checks += time.Since(start)
	}
	b.ReportMetric(trials.Seconds()/float64(b.N), "s/trial")
	b.ReportMetric(checks.Seconds()/float64(b.N), "s/check")
	b.ReportMetric(float64(schedules)*trials.Seconds()/checks.Seconds()/float64(b.N), "schedules/trial")
}

// BenchmarkDefaultCheck times the default check of correct locks.
func BenchmarkDefaultCheck(b *testing.B) {
	for _, c := range []struct {
		name, language string
		args           func(dir string) []string
	}{
		{"java", "java", func(string) []string { return []string{"MyLock", "correct"} }},
		{"curator", "java", func(string) []string { return []string{"CuratorLock"} }},
		{"kazoo", "python", func(dir string) []string { return []string{filepath.Join(dir, "lock_check.py")} }},
		{"go", "go", func(string) []string { return []string{"correct"} }},
	} {
		b.Run(c.name, func(b *testing.B) {
			command, dir := build(b, c.language, c.name != "kazoo") // the example repairs kazoo's lock
			for b.Loop() {
				checkCorrectLock(b, append(command, c.args(dir)...)...)
			}
		})
	}
}

// checkCorrectLock runs the default check, and returns the number of schedules.
func checkCorrectLock(b *testing.B, command ...string) int {
	o := options(command...)
	o.Hold = DefaultHold
	out, err := Check(b.Context(), o)
	if err != nil {
		b.Fatal(err)
	}
	if out.Finding != nil || out.clean != defaultRuns {
		b.Fatalf("%s %q, want %d clean schedules", out.Verdict(), out.doubts(), defaultRuns)
	}
	return out.clean
}

// crashTrial crashes the holder of a lock and returns when another client has acquired it. Sessions last 4 s, the
// minimum of a server with the default configuration.
func crashTrial(b *testing.B, server string) {
	acquire := func(dial zk.Dialer) *zk.Conn {
		conn, _, err := zk.Connect([]string{server}, 4*time.Second, zk.WithDialer(dial), zk.WithLogger(log.New(io.Discard, "", 0)))
		if err == nil {
			err = zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll)).Lock()
		}
		if err != nil {
			b.Fatal(err)
		}
		return conn
	}
	// The holder has only one connection, so it cannot renew its session once that is closed.
	dialOnce := sync.OnceValues(func() (net.Conn, error) { return net.Dial("tcp", server) })
	holder := acquire(func(string, string, time.Duration) (net.Conn, error) { return dialOnce() })
	socket, _ := dialOnce()
	socket.Close()
	go holder.Close() // cannot reach the server
	acquire(net.DialTimeout).Close()
}
