//go:build unix

package main

import (
	"io"
	"log"
	"net"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"lockstep/internal/repotest/testserver"
)

// A printGroup is a list of cases that run in order, in one directory with the files of testdata/width.
type printGroup struct {
	name  string
	setUp func(*testing.T) (server string) // optional
	cases []printCase
}

// A printCase is a command line that prints something.
type printCase struct {
	line          string // the arguments, in which SERVER stands for the address of the group's server
	status        int
	mayFail       bool // the exit status may also be 1, depending on timing
	dialogue      []turn
	stopAfter     string // the text after which a command that runs until it is stopped gets SIGTERM
	isForPrograms bool   // the output must be the same as in a pipe
	isSilent      bool
}

// A turn is the keys to press once a prompt has appeared.
type turn struct{ prompt, keys string }

func (c printCase) args(server string) (args []string) {
	for _, word := range shellWord.FindAllString(strings.ReplaceAll(c.line, "SERVER", server), -1) {
		args = append(args, strings.Trim(word, `'"`))
	}
	return args
}

const (
	endOfInput      = "\x04"
	enterFullScreen = "\x1b[?1049h"
	setClipboard    = "\x1b]52"
	terminated      = 128 + int(syscall.SIGTERM)
)

func printGroups() []printGroup {
	return []printGroup{
		{name: "help", cases: helpCases()},
		{name: "lessons", cases: lessonCases},
		{name: "checks", cases: checkCases},
		{name: "formats", cases: formatCases},
		{name: "server", setUp: startServerWithLocks, cases: serverCases},
		{name: "ensemble", setUp: requireEnsemble, cases: ensembleCases},
	}
}

func helpCases() []printCase {
	cases := []printCase{{line: "help scenarios"}, {line: "--version"}, {line: "ensemble"}, {line: "completion"}}
	for _, cmd := range everyCommand(completeRoot()) {
		cases = append(cases, printCase{line: strings.TrimPrefix(cmd.CommandPath(), "lockstep") + " --help"})
	}
	return cases
}

var lessonCases = []printCase{
	{line: "list"},
	{line: `list --find "why is my ephemeral node still there?"`},
	{line: "claims"},
	{line: "run crash-ephemeral"},
	{line: "run queue --set n=2 --detail"},
	{line: "run failover --quiet"},
	{line: "run crash-ephemeral --step", dialogue: []turn{{keys: "?\nl\nd\n" + strings.Repeat("\n", 20) + endOfInput}}},
	{line: "compare herd queue --n 2,10"},
	{line: "compare herd queue children --n 2,3"},
	{line: "compare --matrix herd queue queue-marked go-zookeeper"},
	{line: "challenge queue-unchecked c1.request c2.request --hint"},
	{line: "challenge queue-by-name --plain"},
	{line: "shell tree --plain", dialogue: []turn{
		{"c1> ", "create -e /a b\n"}, {"c1> ", "creat /a\n"}, {"c1> ", "hint\n"}, {"c1> ", "help all\n"}, {"c1> ", "link\n"}, {"c1> ", "quit\n"},
	}},
	{line: "page queue -o queue.html", isSilent: true},
	{line: "page queue -o queue.html", status: exitInvalidInput},
	{line: "", dialogue: []turn{{enterFullScreen, ctrlC}}, isSilent: true},
	{line: "play queue --no-quiz", dialogue: []turn{{"1/", "y"}, {setClipboard, "q"}}},
	{line: "run typo.yaml", status: exitInvalidInput},
	{line: "run a-lesson-that-does-not-exist", status: exitInvalidInput},
	{line: "rnu", status: exitInvalidInput},
	{line: "sweep", status: exitInvalidInput},
}

var checkCases = []printCase{
	{line: "new"},
	{line: "new sorted-by-name --name answer"},
	{line: "new --for java"},
	{line: "new --for go --blank"},
	{line: "check my-lock.star --clients 2 --runs 1"},
	{line: "check persistent --clients 2 --save bug.yaml", status: exitCheckFailed},
	{line: "check queue --all-faults --clients 2 --rounds 1 --runs 1", status: exitCheckFailed},
	{line: "check --exercise sorted-by-name answer.star typo.star", status: exitCheckFailed},
	{line: "check my_lock.py", status: exitInvalidInput},
	{line: "check --clients 2 --runs 1 -- careless-lock", status: exitCheckFailed},
	{line: "check --clients 2 --runs 1 --all-faults -- careless-lock", status: exitCheckFailed},
}

var formatCases = []printCase{
	{line: "run crash-ephemeral --format json", isForPrograms: true},
	{line: "run crash-ephemeral --format mermaid", isForPrograms: true},
	{line: "compare --matrix queue --format markdown", isForPrograms: true},
	{line: "compare herd queue --n 2,3 --format svg", isForPrograms: true},
	{line: "completion bash", isForPrograms: true},
	{line: "completion fish", isForPrograms: true},
	{line: "completion powershell", isForPrograms: true},
	{line: "completion zsh", isForPrograms: true},
}

var serverCases = []printCase{
	{line: "serve --listen 127.0.0.1:0", stopAfter: "/path/to/lock", status: terminated},
	{line: "record SERVER --listen 127.0.0.1:0 --save seen.trace", stopAfter: "/path/to/lock", status: terminated},
	{line: "locks SERVER /jobs", mayFail: true},
	{line: "locks SERVER /backups", mayFail: true},
	{line: "run queue --set n=2 --on zk://SERVER", mayFail: true},
	{line: "verify queue --on zk://SERVER", mayFail: true},
	{line: "ctl delay all by 0s --server SERVER"},
}

var ensembleCases = []printCase{
	{line: "ensemble status", status: exitServerUnavailable},
	{line: "ensemble start --detach"},
	{line: "ensemble status"},
	{line: "ctl pause 1"},
	{line: "ctl resume 1"},
	{line: "ctl cut 1 from 3", status: exitInvalidInput},
	{line: "ctl heal all"},
	{line: "ctl restart 1", status: exitInvalidInput},
	{line: "ctl crash 1"},
	{line: "ensemble kill 1", status: exitInvalidInput},
	{line: "ensemble stop"},
}

func requireEnsemble(t *testing.T) string {
	testserver.NeedZooKeeper(t)
	return ""
}

// startServerWithLocks starts a server with two locks. The one under /jobs has a waiter, and the holder of the one under
// /backups is disconnected.
func startServerWithLocks(t *testing.T) (address string) {
	server, address := startProgram(t, "serve", "--listen", "127.0.0.1:0", "--max-session-timeout", "20m")
	t.Cleanup(func() { signalAndWait(t, server, syscall.SIGTERM, terminated) })
	waiter, _ := connectOnce(t, address)
	first := enqueue(t, waiter, "/jobs", "/nightly-report")
	enqueue(t, waiter, "/jobs", "/nightly-report")
	if _, _, _, err := waiter.ExistsW(first); err != nil {
		t.Fatal(err)
	}
	holder, socket := connectOnce(t, address)
	enqueue(t, holder, "/backups", "/customer-database")
	socket.Close()
	return address
}

// connectOnce returns a client that does not reconnect, and its socket.
func connectOnce(t *testing.T, address string) (*zk.Conn, net.Conn) {
	socket, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	var isUsed atomic.Bool
	dial := func(string, string, time.Duration) (net.Conn, error) {
		if isUsed.Swap(true) {
			return nil, net.ErrClosed
		}
		return socket, nil
	}
	conn, _, err := zk.Connect([]string{address}, 20*time.Minute, zk.WithDialer(dial), zk.WithLogger(log.New(io.Discard, "", 0)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(conn.Close)
	return conn, socket
}

// enqueue adds an entry to the lock parent+name, and returns its path.
func enqueue(t *testing.T, conn *zk.Conn, parent, name string) string {
	acl := zk.WorldACL(zk.PermAll)
	for _, path := range []string{parent, parent + name} {
		if _, err := conn.Create(path, nil, zk.FlagPersistent, acl); err != nil && err != zk.ErrNodeExists {
			t.Fatal(err)
		}
	}
	entry, err := conn.Create(parent+name+"/lock-", []byte("worker-17.example.org"), zk.FlagEphemeralSequential, acl)
	if err != nil {
		t.Fatal(err)
	}
	return entry
}
