//go:build unix

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/scenarios"
)

func openSession(t *testing.T, addr string) {
	t.Helper()
	s, err := new(zkclient.Dialer).Dial(t.Context(), addr, wire.ConnectRequest{Timeout: 40_000}, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Disconnect)
}

// recordedClients returns the number of clients in a recording, or 0 if it cannot be opened.
func recordedClients(path string) int {
	f, err := os.Open(path)
	if err != nil {
		return 0
	}
	defer f.Close()
	rec, err := scenarios.OpenTrace(f)
	if err != nil {
		return 0
	}
	return len(rec.Plan.Processes)
}

func TestRecordingSurvivesSIGKILL(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	served, proxied := filepath.Join(t.TempDir(), "s.trace"), filepath.Join(t.TempDir(), "p.trace")
	server, addr := startProgram(t, "serve", "--listen", "127.0.0.1:0", "--save", served)
	defer server.Process.Kill()
	proxy, addr := startProgram(t, "record", addr, "--listen", "127.0.0.1:0", "--save", proxied)
	defer proxy.Process.Kill()
	for n := 1; n <= 2; n++ {
		openSession(t, addr)
		tier.Eventually(t, fmt.Sprintf("checkpoints that contain client %d", n), func() bool {
			return recordedClients(proxied) >= n && recordedClients(served) >= n
		})
	}
	signalAndWait(t, proxy, syscall.SIGKILL, -1)
	signalAndWait(t, server, syscall.SIGKILL, -1)
	if recordedClients(proxied) != 2 || recordedClients(served) < 2 {
		t.Error("a recording was lost")
	}
}

func TestRecordingFallsBackToAnotherFile(t *testing.T) {
	for _, nameTaken := range []bool{true, false} {
		t.Chdir(t.TempDir())
		if err := os.Mkdir("out", 0o700); err != nil {
			t.Fatal(err)
		}
		server, addr := startProgram(t, "serve", "--listen", "127.0.0.1:0", "--save", "out/a.trace")
		defer server.Process.Kill()
		pattern := "a-*.trace"
		if nameTaken {
			pattern = "out/" + pattern
			os.WriteFile("out/a.trace", []byte("precious"), 0o600)
		} else {
			os.Remove("out")
		}
		openSession(t, addr)
		signalAndWait(t, server, syscall.SIGTERM, 143)
		if found, _ := filepath.Glob(pattern); len(found) != 1 || recordedClients(found[0]) != 1 {
			t.Errorf("%s matches %v, want one recording", pattern, found)
		}
		if data, _ := os.ReadFile("out/a.trace"); nameTaken && string(data) != "precious" {
			t.Error("another program's file was overwritten")
		}
	}
}
