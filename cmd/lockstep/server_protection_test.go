//go:build unix

package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/go-zookeeper/zk"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
)

// runWithStdin runs the program, and checks its exit status and that its output has each wanted text.
func runWithStdin(t *testing.T, args, input string, status int, want ...string) string {
	t.Helper()
	var output strings.Builder
	cmd := programCommand(t, strings.Fields(args)...)
	cmd.Env = append(os.Environ(), "LC_ALL=C.UTF-8")
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(input), &output, &output
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	defer cmd.Process.Kill()
	checkExitStatus(t, cmd, status)
	for _, text := range want {
		if !strings.Contains(output.String(), text) {
			t.Errorf("%s: no %q in:\n%s", args, text, &output)
		}
	}
	return output.String()
}

func TestEnsembleRefusesForeignDir(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Setenv("XDG_RUNTIME_DIR", t.TempDir())
	dir := t.TempDir()
	config := filepath.Join(dir, "server1", "zoo.cfg")
	if err := errors.Join(os.Mkdir(filepath.Dir(config), 0o700), os.WriteFile(config, []byte("mine"), 0o600)); err != nil {
		t.Fatal(err)
	}
	for _, flag := range []string{"", " --detach"} {
		runWithStdin(t, "ensemble start --dir "+dir+flag, "", exitInvalidInput, "server1 has files that Lockstep did not set up")
	}
	if text, _ := os.ReadFile(config); string(text) != "mine" {
		t.Errorf("zoo.cfg is now %q", text)
	}
}

func TestNoZnodeIsLeftUnnoticed(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	e := sharedZooKeeper(t)
	c := connectEnsemble(t, e.Addrs()...)
	defer c.Close()
	const chroot = "/apps"
	if _, err := c.Create(chroot, nil, 0, zk.WorldACL(zk.PermAll)); err != nil {
		t.Fatal(err)
	}
	on := " --on zk://" + e.Addrs()[0] + chroot
	isClean := func() bool {
		children, _, err := c.Children(chroot)
		return err == nil && len(children) == 0
	}

	t.Run("ACLs", func(t *testing.T) {
		const family, refusal = "create /a\ncreate /a/b\n", "this ACL could keep Lockstep from deleting"
		for input, isRefused := range map[string]bool{
			family + "setAcl /a world:anyone:r":                      true,
			family + "setAcl /a world:anyone:d":                      true,
			family + "setAcl -R /a world:anyone:r":                   true,
			family + "setAcl / ip:192.0.2.1:cdrwa":                   true,
			family + "setAcl /a digest:bob:unknown:cdrwa":            true,
			"create /a x world:anyone:cr\ncreate /a/b":               true,
			"create /a\nsetAcl /a world:anyone:c\ncreate /a/b":       true,
			family + "setAcl /a/b world:anyone:r":                    false,
			family + "setAcl /a world:anyone:a":                      false,
			family + "setAcl /a world:anyone:rd":                     false,
			family + "addauth digest bob:pw\nsetAcl /a auth::cdrwa":  false,
			"create -e /a x world:anyone:c\nsetAcl /a ip:10.0.0.1:c": false,
		} {
			output := runWithStdin(t, "shell"+on, input, 0)
			if strings.Contains(output, refusal) != isRefused || !isClean() {
				t.Fatalf("%q: want a refusal (%v) and no znode left, got:\n%s", input, isRefused, output)
			}
		}
	})
	t.Run("killed shell with a password", func(t *testing.T) {
		term := startTerminal(t, nil, strings.Fields("shell --plain"+on)...)
		term.press("addauth digest bob:pw\rcreate /a x auth::cdrwa\rcreate /a/b\r")
		term.wait("Created /a/b")
		term.cmd.Process.Kill()
		term.waitExit()
		tier.Eventually(t, "the shell's znodes to be deleted", isClean)
	})
	t.Run("failed cleanup", func(t *testing.T) {
		setChrootACL := func(perms int32) {
			if _, err := c.SetACL(chroot, zk.WorldACL(perms), -1); err != nil {
				t.Fatal(err)
			}
		}
		setChrootACL(zk.PermAll &^ zk.PermDelete)
		for _, command := range []string{"shell", "run queue", "run " + writeOrderedScenario(t, "ordered", 2)} {
			runWithStdin(t, command+on, "", exitServerUnavailable, "the cleanup failed, so the servers may still have /apps/lockstep-")
		}
		setChrootACL(zk.PermAll)
		tier.Eventually(t, "the background processes to delete the znodes", isClean)
	})
}

// startStandIn returns the address of a proxy for a server, which claims to be of another version.
func startStandIn(t *testing.T, server, version string) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	serve := func(client net.Conn) {
		defer client.Close()
		in := bufio.NewReader(client)
		if start, _ := in.Peek(4); string(start) == "srvr" {
			fmt.Fprintf(client, "Zookeeper version: %s-6--1, built on 02/28/2022 19:15 UTC\nMode: standalone\n", version)
			return
		}
		upstream, err := net.Dial("tcp", server)
		if err != nil {
			return
		}
		go func() {
			defer upstream.Close()
			io.Copy(upstream, in)
		}()
		io.Copy(client, upstream)
	}
	go func() {
		for client, err := l.Accept(); err == nil; client, err = l.Accept() {
			go serve(client)
		}
	}()
	return l.Addr().String()
}

func TestOldZooKeeper(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	e := sharedZooKeeper(t)
	on := " --on zk://" + startStandIn(t, e.Addrs()[0], "3.4.13")
	const tooOld = "runs ZooKeeper 3.4.13, but the request"
	runOnLimitedServer(t, "run kinds"+on, exitServerUnavailable, tooOld)
	runOnLimitedServer(t, "verify kinds"+on, exitServerUnavailable, "kinds: skipped", tooOld)
	runOnLimitedServer(t, "run "+writeOrderedScenario(t, "ordered", 2)+on, exitServerUnavailable, tooOld)
	runOnLimitedServer(t, "run queue"+on, 0, "ZooKeeper 3.4.13")
	runWithStdin(t, "shell"+on, "create -c /a\naddWatch /\ncreate /b", 0, tooOld+" createContainer", tooOld+" addWatch", "Created /b")
}

func TestOldRedis(t *testing.T) {
	testserver.NeedRedis(t)
	server, err := exec.LookPath("redis-server")
	if err != nil {
		server, _ = exec.LookPath("valkey-server")
	}
	dir := t.TempDir()
	for name, text := range map[string]string{
		"redis-server": "#!/bin/sh\ntest \"$1\" = --version && exec echo Redis server v=6.0.16\nexec '" + server + "' \"$@\"\n",
		"old.star":     "service = \"redis\"\ndef acquire(my):\n    getdel(my.lock)\ndef release(my):\n    delete(my.lock)\n",
		"old.yaml":     "lock: old.star\nprocesses: 1\nscript: [start: c1]\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", dir+string(os.PathListSeparator)+os.Getenv("PATH"))
	runOnLimitedServer(t, "run "+filepath.Join(dir, "old.yaml")+" --on real", exitServerUnavailable, "Redis 6.0.16 is installed", "Redis 6.2")
	runOnLimitedServer(t, "run testdata/old-redis/lua-gt.yaml --on real", exitServerUnavailable, `"PEXPIRE GT" needs Redis 7.0`)
}

func TestEnsembleReopensDirWithItsSize(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Setenv("XDG_RUNTIME_DIR", t.TempDir())
	dir := t.TempDir()
	start := "ensemble start --detach --dir " + dir
	startAndStop := func(flags string) {
		defer runWithStdin(t, "ensemble stop", "", 0)
		runWithStdin(t, start+flags, "", 0, "3 ZooKeeper servers")
	}
	startAndStop(" --servers 3 --tick 500ms")
	runWithStdin(t, start+" --servers 1", "", exitInvalidInput, "holds an ensemble of size 3")
	startAndStop("")
	if config, _ := os.ReadFile(filepath.Join(dir, "server1", "zoo.cfg")); !strings.HasPrefix(string(config), "tickTime=500\n") {
		t.Errorf("the tick was reset:\n%s", config)
	}
}
