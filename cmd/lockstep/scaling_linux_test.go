package main

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/go-zookeeper/zk"
)

// A workload runs a command on an input of size n, and returns the command's CPU time in seconds.
type workload func(b *testing.B, n int) float64

// BenchmarkScaling measures each command at its usual size and at ten times that. It reports the median CPU times and
// their ratio. See make long SUITE=speed.
func BenchmarkScaling(b *testing.B) {
	for _, c := range []struct {
		name  string
		usual int
		run   workload
	}{
		{"run queue", 100, commandLine("run queue --set n={n}")},
		{"run semaphore", 10, commandLine("run semaphore --set n={n}")},
		{"run json", 10, commandLine("run discovery --set n={n} --format json")},
		{"run events", 100, commandLine("run queue --set n={n} --format events")},
		{"run mermaid", 10, commandLine("run queue --set n={n} --format mermaid")},
		{"run svg", 100, commandLine("run queue --set n={n} --format svg")},
		{"run save", 100, commandLine("run queue --set n={n} --quiet --save {dir}/run.trace")},
		{"play cast", 10, commandLine("run queue --set n={n} --cast {dir}/run.cast")},
		{"page queue", 100, commandLine("page queue --set n={n} -o {dir}/page.html")},
		{"page semaphore", 10, commandLine("page semaphore --set n={n} -o {dir}/page.html")},
		{"page herd", 10, commandLine("page herd --set n={n} -o {dir}/page.html")},
		{"page znodes", 3000, onRecording(createAndDelete, "page {trace} -o {dir}/page.html")},
		{"page locks", 50, onRecording(holdLocks, "page {trace} -o {dir}/page.html")},
		{"run locks", 50, onRecording(holdLocks, "run {trace}")},
		{"compare", 10, commandLine("compare queue semaphore --n {n}")},
		{"check runs", 100, commandLine("check queue --crash 1 --runs {n}")},
		{"check rounds", 1, commandLine("check queue --crash 1 --clients 2 --rounds {n}")},
		{"shell", 200, shellInput("create /n{n} x", "get -w /n{n}", "c2: set /n{n} y", "stat /n{n}")},
		{"shell undo", 200, shellInput("create /n{n} x", "set /n{n} y", "undo")},
		{"list", 5, findWords},
		{"serve", 3000, serveZnodes},
		{"locks", 100, scanLocks},
	} {
		b.Run(c.name, func(b *testing.B) {
			var usual, tenfold []float64
			for b.Loop() {
				usual = append(usual, c.run(b, c.usual))
				tenfold = append(tenfold, c.run(b, 10*c.usual))
			}
			b.ReportMetric(0, "ns/op") // elapsed time includes the preparation of inputs
			b.ReportMetric(median(usual), "usual-s")
			b.ReportMetric(median(tenfold), "tenfold-s")
			b.ReportMetric(median(tenfold)/median(usual), "ratio")
		})
	}
}

func median(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }

// commandLine returns the workload of a command, in which {n} is the size and {dir} is an empty directory.
func commandLine(line string) workload {
	return func(b *testing.B, n int) float64 {
		filled := strings.NewReplacer("{n}", strconv.Itoa(n), "{dir}", b.TempDir()).Replace(line)
		return cpuSeconds(b, exec.Command(*candidate, strings.Fields(filled)...))
	}
}

// onRecording is like [commandLine], where {trace} is a recording of a client.
func onRecording(client func(testing.TB, *zk.Conn, int), line string) workload {
	return func(b *testing.B, n int) float64 {
		file := recordClient(b, *candidate, client, n)
		return commandLine(strings.ReplaceAll(line, "{trace}", file))(b, n)
	}
}

// shellInput returns the workload of a session of n lines that repeats a round of commands. {n} numbers the rounds.
func shellInput(round ...string) workload {
	return func(b *testing.B, n int) float64 {
		var input strings.Builder
		for i := range n {
			fmt.Fprintln(&input, strings.ReplaceAll(round[i%len(round)], "{n}", strconv.Itoa(i/len(round))))
		}
		cmd := exec.Command(*candidate, "shell")
		cmd.Stdin = strings.NewReader(input.String())
		return cpuSeconds(b, cmd)
	}
}

// findWords repeats its words, because a search fails unless one lesson matches them all.
func findWords(b *testing.B, n int) float64 {
	words := slices.Repeat([]string{"session", "expiry", "ephemeral", "lock", "crash"}, n)[:n]
	return cpuSeconds(b, exec.Command(*candidate, "list", "--find", strings.Join(words, " ")))
}

func serveZnodes(b *testing.B, n int) float64 {
	addr, stop := serveWith(b, *candidate)
	conn := connect(b, addr)
	createAndDelete(b, conn, n)
	conn.Close()
	return stop()
}

func scanLocks(b *testing.B, n int) float64 {
	addr, stop := serveWith(b, *candidate)
	defer stop()
	conn := connect(b, addr)
	defer conn.Close()
	holdLocks(b, conn, n)
	return cpuSeconds(b, exec.Command(*candidate, "locks", addr))
}

// createAndDelete creates n znodes and deletes them, with many requests in flight.
func createAndDelete(t testing.TB, conn *zk.Conn, n int) {
	const inFlight = 500
	create := func(path string) error {
		_, err := conn.Create(path, []byte("data"), zk.FlagPersistent, zk.WorldACL(zk.PermAll))
		return err
	}
	remove := func(path string) error { return conn.Delete(path, -1) }
	for _, request := range []func(string) error{create, remove} {
		var senders sync.WaitGroup
		for first := range inFlight {
			senders.Go(func() {
				for i := first; i < n; i += inFlight {
					if err := request(fmt.Sprint("/n", i)); err != nil {
						t.Error(err)
					}
				}
			})
		}
		senders.Wait()
	}
}

// holdLocks acquires n different locks.
func holdLocks(t testing.TB, conn *zk.Conn, n int) {
	for i := range n {
		if err := zk.NewLock(conn, fmt.Sprint("/locks/job", i), zk.WorldACL(zk.PermAll)).Lock(); err != nil {
			t.Fatal(err)
		}
	}
}

// recordClient runs a client against a test server, and returns the name of the trace file.
func recordClient(t testing.TB, program string, client func(testing.TB, *zk.Conn, int), n int) string {
	file := filepath.Join(t.TempDir(), "client.trace")
	addr, stop := serveWith(t, program, "--save", file)
	defer stop()
	conn := connect(t, addr)
	defer conn.Close()
	client(t, conn, n)
	return file
}

// serveWith starts a test server. stop ends it, and returns its CPU time in seconds.
func serveWith(t testing.TB, program string, flags ...string) (addr string, stop func() float64) {
	cmd := exec.Command(program, append([]string{"serve", "--listen", "127.0.0.1:0"}, flags...)...)
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	stop = sync.OnceValue(func() float64 {
		cmd.Process.Signal(syscall.SIGTERM)
		cmd.Wait()
		return usedSeconds(cmd.ProcessState)
	})
	t.Cleanup(func() { stop() })
	addr, err = bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(addr), stop
}

// cpuSeconds runs a command that must succeed, and discards its output.
func cpuSeconds(b *testing.B, cmd *exec.Cmd) float64 {
	var stderr strings.Builder
	cmd.Stderr = &stderr
	if err := cmd.Run(); err != nil {
		b.Fatalf("%s: %v\n%s", cmd, err, &stderr)
	}
	return usedSeconds(cmd.ProcessState)
}

func usedSeconds(p *os.ProcessState) float64 { return (p.UserTime() + p.SystemTime()).Seconds() }
