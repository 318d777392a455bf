package program

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"lockstep/internal/program/judge"
	"lockstep/internal/repotest/tier"
	"lockstep/trace"
)

func TestSender(t *testing.T) {
	const (
		waits   = "java.lang.Object.wait Object.java:-2\torg.apache.zookeeper.ZooKeeper.exists ZooKeeper.java:9\t"
		adapter = "Lockstep.serve Lockstep.java:7\tMain.main Main.java:2\t"
	)
	for _, c := range []struct{ name, stacks, want string }{
		{"one waiting thread", "call\tLock.await Lock.java:3\tthread\t" + waits + "Lock.check Lock.java:5\t" + adapter, "[Lock.java:5]"},
		{"two waiting threads", "call\t" + waits + "Lock.a Lock.java:3\tthread\t" + waits + "Lock.b Lock.java:5", "[]"},
		{"another request", "call\torg.apache.zookeeper.ZooKeeper.delete ZooKeeper.java:9\tLock.a Lock.java:3", "[]"},
		{"an earlier exception", "raised\t" + waits + "Lock.a Lock.java:3", "[]"},
		{"a callback from the library", "call\tLog.write Log.java:1\t" + waits + "Lock.a Lock.java:3", "[Lock.java:3]"},
		{"ZkClient", "call\t" + waits + "org.I0Itec.zkclient.ZkClient.exists ZkClient.java:4\tLock.a Lock.java:3", "[Lock.java:3]"},
	} {
		if got := requestFrames(sender(parseStacks(c.stacks), trace.Exists)); fmt.Sprint(got) != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestRequestsWithOneStack(t *testing.T) {
	for _, c := range []struct {
		method, secondPath string
		unsure             bool
	}{
		{"kazoo.client.exists", "/b", true},
		{"kazoo.client.exists", "/a", false},
		{"kazoo.client.ensure_path", "/b", false},
		{"github.com/go-zookeeper/zk.(*Conn).Exists", "/b", false},
	} {
		var l locations
		for _, path := range []string{"/a", c.secondPath} {
			l.add(servedRequest{msg: trace.Msg{Op: trace.Exists, Path: path}, frames: []Frame{{Function: c.method}}})
		}
		if l.served[0].unsure != c.unsure || l.served[1].unsure != c.unsure {
			t.Errorf("%s of /a and %s: got %+v, want unsure = %v", c.method, c.secondPath, l.served, c.unsure)
		}
	}
}

func TestRequestsDuringOneCall(t *testing.T) {
	const exists = "org.apache.zookeeper.ZooKeeper.exists ZooKeeper.java:"
	const waiting = "call\t" + exists + "20\t" + exists + "40\tLock.a Lock.java:3"
	for _, c := range []struct {
		name, first string
		unsure      bool
	}{
		{"before the method has sent its request", "call\t" + exists + "11\t" + exists + "40\tLock.a Lock.java:3", true},
		{"in the outer overload", "call\t" + exists + "40\tLock.a Lock.java:3", true},
		{"another line of the user's", "call\t" + exists + "20\t" + exists + "40\tLock.a Lock.java:2", false},
	} {
		var l locations
		l.add(servedRequest{msg: trace.Msg{Op: trace.Exists, Path: "/a"}, frames: sender(parseStacks(c.first), trace.Exists)})
		l.add(servedRequest{msg: trace.Msg{Op: trace.Exists, Path: "/b"}, frames: sender(parseStacks(waiting), trace.Exists)})
		if l.served[0].unsure != c.unsure || l.served[1].unsure != c.unsure {
			t.Errorf("%s: got %+v, want unsure = %v", c.name, l.served, c.unsure)
		}
	}
}

func TestLibraryLog(t *testing.T) {
	for line, want := range map[string]bool{
		"09:38:14.125 [t-SendThread(127.0.0.1:34663)] DEBUG org.apache.zookeeper.ClientCnxn - Reading reply": true,
		"09:38:14 WARN  [main] o.a.c.ConnectionState - Session expired":                                      true,
		" at org.apache.zookeeper.ZooKeeper.create(ZooKeeper.java:1347)":                                     true,
		"[t] ERROR org.apache.zookeeper.ClientCnxn - Error while calling watcher":                            false,
		"[t] WARN com.acme.Lock - org.apache.zookeeper.KeeperException$NoNodeException":                      false,
		"[WARN] org.apache.zookeeper.KeeperException$NoNodeException: /lock":                                 false,
		" at com.acme.Lock.lock(Lock.java:3)":                                                                false,
	} {
		if got := libraryLog.MatchString(line); got != want {
			t.Errorf("%q: got %v, want %v", line, got, want)
		}
	}
}

func TestReadPanic(t *testing.T) {
	pc, _, _, _ := runtime.Caller(1)
	library, _ := runtime.FuncForPC(pc).FileLine(pc)
	var l locator
	var kept []string
	for line := range strings.SplitSeq(`goroutine 3 [running]:
panic: no lock [recovered]

goroutine 20 [running]:
testing.tRunner({0x1, 0x2})
	`+library+`:1 +0x1d
myapp/locks.(*Job).Lock(...)
	/usr/src/myapp/locks/job.go:12
main.serve.func1()
	/usr/src/myapp/lockstep.go:35 +0x2a
created by main.serve in goroutine 1
	/usr/src/myapp/lockstep.go:30 +0x3b

goroutine 1 [syscall]:
main.main()
	/usr/src/myapp/main.go:9 +0x1
exit status 2`, "\n") {
		if !l.readPanic(line) && line != "" {
			kept = append(kept, line)
		}
	}
	if got := strings.Join(kept, "|"); got != "goroutine 3 [running]:|panic: no lock [recovered]|exit status 2" {
		t.Errorf("the output is %q", got)
	}
	l.disable()
	if got := strings.Join(l.exitListing(), "|"); got != "  /usr/src/myapp/locks/job.go:12  myapp/locks.(*Job).Lock" {
		t.Errorf("the stack is %q", got)
	}
}

// A program that announces "where" but does not answer it is asked only once, and one that does not is never asked.
func TestWhereIsOptional(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := buildFiles(t, "go", releasedScaffold(t, "2f46741b", "go"), true)
	for announcement, want := range map[string]int{"": 0, "@lockstep where": 1} {
		calls := t.TempDir() + "/calls"
		o := options("sh", "-c", `echo "$1"; tee -a "$2.$$" | grep --line-buffered -v where | "$0" single-error`, command[0], announcement, calls)
		o.Schedule, o.Patience = mustParse(t, "1o,2o,2a,1a,2s,2r,2s,1s"), 2*time.Second
		expect(t, mustCheck(t, o), judge.NoErrors, "")
		most := 0
		names, _ := filepath.Glob(calls + ".*")
		for _, name := range names {
			text, _ := os.ReadFile(name)
			most = max(most, strings.Count(string(text), "where"))
		}
		if most != want {
			t.Errorf("after the announcement %q, a process got %d calls of where, want %d", announcement, most, want)
		}
	}
}

func FuzzStacks(f *testing.F) {
	f.Add("call\tkazoo.client.get c.py:1\tf a.py:99999999999999999999")
	f.Add("panic: x\ngoroutine 1 [running]:\nmain.f()\n\t/a\x1b.go:1 +0x1")
	f.Fuzz(func(t *testing.T, text string) {
		var l locator
		for line := range strings.SplitSeq(text, "\n") {
			l.readPanic(line)
		}
		l.disable()
		frames := requestFrames(sender(parseStacks(text), trace.Get))
		for _, line := range append(l.exitListing(), listFrames(frames)...) {
			if strings.Contains(line, "\n") { // the output's exit escapes every other control character
				t.Errorf("%q is more than one line", line)
			}
		}
	})
}
