package main

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"lockstep/internal/i18n"
	"lockstep/internal/repotest/testserver"
	"lockstep/realzk/ensemble"
)

// BenchmarkBeside runs the same workloads against "lockstep serve" and a real ZooKeeper server. Only the ratios between
// the two are meaningful.
func BenchmarkBeside(b *testing.B) {
	servers := []struct {
		name  string
		start func(testing.TB) (addr string, pid int)
	}{{"serve", startServe}, {"real", startReal}}
	each := func(name string, f func(*testing.B, string)) {
		for _, s := range servers {
			b.Run(name+"/"+s.name, func(b *testing.B) {
				addr, pid := s.start(b)
				f(b, addr)
				b.ReportMetric(anonMemoryMB(b, pid), "MB")
			})
		}
	}
	for _, s := range servers {
		b.Run("start/"+s.name, func(b *testing.B) {
			for b.Loop() {
				addr, _ := s.start(b)
				connect(b, addr).Close()
			}
		})
	}
	each("create+delete", func(b *testing.B, addr string) {
		c := connect(b, addr)
		for b.Loop() {
			if _, err := c.Create("/a", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)); err != nil {
				b.Fatal(err)
			}
			if err := c.Delete("/a", -1); err != nil {
				b.Fatal(err)
			}
		}
	})
	each("lock,10clients", func(b *testing.B, addr string) {
		var locks []*zk.Lock
		for range 10 {
			locks = append(locks, zk.NewLock(connect(b, addr), "/lock", zk.WorldACL(zk.PermAll)))
		}
		for b.Loop() { // each client acquires the lock ten times
			var all sync.WaitGroup
			for _, l := range locks {
				all.Go(func() {
					for range 10 {
						if err := l.Lock(); err != nil {
							b.Error(err)
						} else if err := l.Unlock(); err != nil {
							b.Error(err)
						}
					}
				})
			}
			all.Wait()
		}
	})
}

func startServe(b testing.TB) (addr string, pid int) {
	c := exec.Command("lockstep", "serve", "--listen", "127.0.0.1:0")
	out, err := c.StdoutPipe()
	if err != nil {
		b.Fatal(err)
	}
	if err := c.Start(); err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() {
		c.Process.Signal(syscall.SIGTERM)
		c.Wait()
	})
	addr, err = bufio.NewReader(out).ReadString('\n')
	if err != nil {
		b.Fatal(err)
	}
	return strings.TrimSpace(addr), c.Process.Pid
}

func startReal(b testing.TB) (addr string, pid int) {
	e := testserver.ZooKeeper(b, ensemble.Config{})
	return e.Addrs()[0], e.Status(b.Context())[0].PID
}

func connect(b testing.TB, addr string) *zk.Conn {
	c, events, err := zk.Connect([]string{addr}, 10*time.Second, zk.WithLogInfo(false))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(c.Close)
	timeout := time.After(5 * time.Minute) // the client retries forever
	for {
		select {
		case e := <-events:
			if e.State == zk.StateHasSession {
				return c
			}
		case <-timeout:
			b.Fatalf("timed out waiting for a session on %s", addr)
		}
	}
}

// anonMemoryMB returns a process's resident anonymous memory in megabytes, which excludes its executable.
func anonMemoryMB(b testing.TB, pid int) float64 {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		b.Fatal(err)
	}
	_, after, _ := strings.Cut(string(status), "RssAnon:")
	kB := 0
	if _, err := fmt.Sscan(after, &kB); err != nil {
		b.Fatal(err)
	}
	return float64(kB) / 1024
}

func BenchmarkStartup(b *testing.B) {
	for _, language := range i18n.Languages() {
		b.Run(language, func(b *testing.B) {
			for b.Loop() {
				if err := exec.Command("lockstep", "list", "--lang", language).Run(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
