//go:build unix

package libraries

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

// serverOptions make the server delete empty containers promptly, and keep its log small enough to copy.
const serverOptions = "-Dznode.container.checkIntervalMs=100 -Dzookeeper.preAllocSize=64"

// TestFencingToken runs the code of the manual's section on fencing tokens on a real server. It accepts any version of
// the libraries.
func TestFencingToken(t *testing.T) {
	t.Setenv("JAVA_TOOL_OPTIONS", os.Getenv("JAVA_TOOL_OPTIONS")+" "+serverOptions)
	server := testserver.ZooKeeper(t, ensemble.Config{
		TickTime:     100 * time.Millisecond,
		TimeoutRange: zk.TimeoutRange{Max: longTimeout},
	})
	t.Run("Curator", func(t *testing.T) {
		d := startCuratorTokens(t)
		t.Run("expired session", func(t *testing.T) { testExpiredSession(newRealLock(t, server, d)) })
		t.Run("deleted parent", func(t *testing.T) {
			l := newRealLock(t, server, d)
			testDeletedParent(l, l.awaitParentDeleted) // it is a container
		})
		t.Run("unique name", func(t *testing.T) {
			l := newRealLock(t, server, d)
			testUniqueName(l, l.awaitParentDeleted)
		})
		t.Run("abandoned session", func(t *testing.T) { testAbandonedSession(newRealLock(t, server, d)) })
		t.Run("readers", func(t *testing.T) { testSeveralHolders(newRealLock(t, server, d), "read-lock", "") })
		t.Run("semaphore", func(t *testing.T) { testSeveralHolders(newRealLock(t, server, d), "lease", "/leases") })
	})
	t.Run("kazoo", func(t *testing.T) {
		d := startKazooTokens(t)
		t.Run("expired session", func(t *testing.T) { testExpiredSession(newRealLock(t, server, d)) })
		t.Run("deleted parent", func(t *testing.T) {
			l := newRealLock(t, server, d)
			testDeletedParent(l, l.deleteParent)
		})
		t.Run("unique name", func(t *testing.T) {
			l := newRealLock(t, server, d)
			testUniqueName(l, l.deleteParent)
		})
		t.Run("plain name", func(t *testing.T) { testPlainName(newRealLock(t, server, d)) })
		t.Run("stored token", func(t *testing.T) { testStoredToken(newRealLock(t, server, d)) })
		t.Run("two locks", func(t *testing.T) { testTwoLocks(newRealLock(t, server, d)) })
		t.Run("multi", func(t *testing.T) { testMulti(newRealLock(t, server, d)) })
		t.Run("replaced data", func(t *testing.T) { testReplacedData(newRealLock(t, server, d)) })
	})
}

func TestFencingTokenSurvivesFailover(t *testing.T) {
	servers := testserver.ZooKeeper(t, ensemble.Config{Servers: 3, TimeoutRange: zk.TimeoutRange{Max: longTimeout}})
	l := newRealLock(t, servers, startKazooTokens(t))
	account := resource{t: t, kind: "czxid"}
	late := l.holdOnce()
	account.mustAccept("a holder before the failover", late)

	leader, err := servers.Leader(t.Context())
	l.check(err)
	l.check(servers.Kill(leader))
	l.check(servers.AwaitReady(t.Context()))
	l.check(servers.Restart(t.Context(), leader)) // it may be the server to which the clients connect
	l.check(servers.AwaitReady(t.Context()))
	account.mustAccept("a holder after the failover", l.holdOnce())
	account.mustReject("a late write from before the failover", late)
}

// saveManualCode writes the manual's only code block in the given language to a temporary file, and returns its path.
func saveManualCode(t *testing.T, language, name string) string {
	t.Helper()
	parts := strings.Split(editedSection(t, fencingTitle), "```"+language+"\n")
	if len(parts) != 2 {
		t.Fatalf("the section has %d blocks of %s, want 1", len(parts)-1, language)
	}
	code, _, _ := strings.Cut(parts[1], "```")
	file := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, []byte(code), 0o666); err != nil {
		t.Fatal(err)
	}
	return file
}

func startCuratorTokens(t *testing.T) *driver {
	_, err := os.Stat(jarDir + "curator-recipes.jar")
	tier.Need(t, "Curator", err)
	_, err = exec.LookPath("javac")
	tier.Need(t, "a JDK", err)
	source := saveManualCode(t, "java", "FencedMutex.java")
	classes := filepath.Dir(source)
	compile := exec.Command("javac", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-proc:none", "-cp", classpath(),
		"-d", classes, source, "testdata/CuratorTokens.java")
	if out, err := compile.CombinedOutput(); err != nil {
		t.Fatalf("javac: %v\n%s", err, out)
	}
	return startDriver(t, []string{"java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classes + ":" + classpath(), "CuratorTokens"})
}

func startKazooTokens(t *testing.T) *driver {
	tier.Need(t, "kazoo", exec.Command(python, "-c", "import kazoo").Run())
	return startDriver(t, []string{python, "testdata/kazootokens.py", saveManualCode(t, "python", "fencing.py")})
}

// A resource checks fencing tokens as the manual describes.
type resource struct {
	t       *testing.T
	kind    string // of its tokens
	highest int64
}

func (r *resource) accepts(token int64) bool {
	if token < r.highest {
		return false
	}
	r.highest = token
	return true
}

func (r *resource) mustAccept(request string, token int64) {
	r.t.Helper()
	if !r.accepts(token) {
		r.t.Errorf("%s is rejected with the %s %d; the highest is %d", request, r.kind, token, r.highest)
	}
}

func (r *resource) mustReject(request string, token int64) {
	r.t.Helper()
	if r.accepts(token) {
		r.t.Errorf("%s is accepted with the %s %d", request, r.kind, token)
	}
}

// testExpiredSession expires the holder's session while its successor waits.
func testExpiredSession(l *realLock) {
	account := resource{t: l.t, kind: "czxid"}
	former := l.newClient()
	next := l.newClient()
	former.mustHaveNoToken()
	former.do("lock")
	late := former.token()
	account.mustAccept("the first holder's read", late)

	awaitLock := next.enqueue()
	former.expire()
	awaitLock()
	current := next.token()
	account.mustAccept("the new holder's read", current)
	account.mustReject("the late write", late)
	account.mustAccept("the new holder's write", current)
	former.mustHaveNoToken()

	// The former holder follows the manual: it releases the lock, and can then acquire it again.
	former.do("unlock")
	next.do("unlock")
	next.mustHaveNoToken()
	former.do("lock")
	account.mustAccept("a read after acquiring again", former.token())
	account.mustReject("a write after releasing", current)
}

// testAbandonedSession shows that a waiter enters on the znode of a session that Curator has given up, and gets no token.
func testAbandonedSession(l *realLock) {
	holder := l.newClient()
	waiter := l.newClient()
	holder.do("lock")
	awaitLock := waiter.enqueue()
	queued := l.czxids(l.path)[1]
	holder.do("abandon-other-sessions")
	holder.do("unlock")
	awaitLock()
	if got := l.czxids(l.path); len(got) != 1 || got[0] != queued {
		l.t.Fatalf("got the czxids %v, want only that of the waiter's old znode, %d", got, queued)
	}
	waiter.mustHaveNoToken()

	waiter.do("unlock")
	waiter.do("lock")
	if token := waiter.token(); token <= queued {
		l.t.Errorf("got the token %d after acquiring again, want one above %d", token, queued)
	}
}

// testDeletedParent compares the czxid with the sequence number when the lock's parent is deleted between two holders.
func testDeletedParent(l *realLock, removeParent func()) {
	byCzxid := resource{t: l.t, kind: "czxid"}
	bySequence := resource{t: l.t, kind: "sequence number"}

	// The former holder queues behind another client, so its number is above 0 however soon a container is deleted.
	first := l.newClient()
	former := l.newClient()
	first.do("lock")
	awaitLock := former.enqueue()
	first.do("unlock")
	awaitLock()
	lateCzxid := former.token()
	lateSequence := former.sequenceNumber()
	byCzxid.mustAccept("the first holder's read", lateCzxid)
	bySequence.mustAccept("the first holder's read", lateSequence)

	former.expire()
	removeParent()
	next := l.newClient()
	next.do("lock")
	byCzxid.mustAccept("the new holder's read", next.token())
	byCzxid.mustReject("the late write", lateCzxid)
	bySequence.mustReject("the new holder's read", next.sequenceNumber())
	bySequence.mustAccept("the late write", lateSequence)
	former.mustHaveNoToken()
}

// reuseNumber gives a new holder the sequence number of a former holder, whose session has expired. Both run the
// command acquire.
func reuseNumber(l *realLock, acquire string, removeParent func()) (former, next realClient) {
	former = l.newClient()
	former.do(acquire)
	number := former.sequenceNumber()
	former.expire()
	removeParent()
	next = l.newClient()
	next.do(acquire)
	if got := next.sequenceNumber(); got != number {
		l.t.Fatalf("the new holder has the sequence number %d, want %d", got, number)
	}
	return former, next
}

// testUniqueName shows that a library's former holder does not take the new holder's znode for its own.
func testUniqueName(l *realLock, removeParent func()) {
	former, _ := reuseNumber(l, "lock", removeParent)
	former.mustHaveNoToken()
}

// testPlainName shows that without unique names, a former holder gets the new holder's token in its new session.
func testPlainName(l *realLock) {
	former, next := reuseNumber(l, "plain-lock", l.deleteParent)
	l.await("the former holder's new session", func() bool { return former.client.call("token") == nil })
	if got, want := former.token(), next.token(); got != want {
		l.t.Errorf("the former holder got the token %d, want the new holder's, %d", got, want)
	}
}

// testSeveralHolders lets two clients hold a lock together. Their znodes are in the subdirectory dir of its path.
func testSeveralHolders(l *realLock, acquire, dir string) {
	l.newClient().do(acquire)
	l.newClient().do(acquire)
	tokens := l.czxids(l.path + dir)
	if len(tokens) != 2 {
		l.t.Fatalf("got the czxids %v, want one for each holder", tokens)
	}
	account := resource{t: l.t, kind: "czxid"}
	account.mustAccept("the first holder's read", tokens[0])
	account.mustAccept("the second holder's read", tokens[1])
	account.mustReject("the first holder's next read", tokens[0])
}

// testTwoLocks shows that the holders of two locks cannot share a stored token.
func testTwoLocks(l *realLock) {
	otherLock := newRealLock(l.t, l.server, l.driver)
	otherLock.path += "-other"
	holder := l.newClient()
	otherHolder := otherLock.newClient()
	holder.do("lock")
	otherHolder.do("lock")
	shared := resource{t: l.t, kind: "czxid"}
	shared.mustAccept("a read under the other lock", otherHolder.token())
	shared.mustReject("a read by the first lock's holder", holder.token())
}

// testMulti shows that the znodes of one multi share a czxid.
func testMulti(l *realLock) {
	create := func(path string) *gozk.CreateRequest {
		return &gozk.CreateRequest{Path: path, Acl: gozk.WorldACL(gozk.PermAll)}
	}
	_, err := l.operatorConn().Multi(create(l.path), create(l.path+"/a"), create(l.path+"/b"))
	l.check(err)
	if got := l.czxids(l.path); len(got) != 2 || got[0] != got[1] {
		l.t.Errorf("got the czxids %v, want two equal ones", got)
	}
}

// testReplacedData shows that the czxid survives a restart, but not the replacement of the server's data.
func testReplacedData(l *realLock) {
	account := resource{t: l.t, kind: "czxid"}
	backup := l.t.TempDir()
	account.mustAccept("a holder before the restart", l.holdOnce())

	l.restartServer(func(data string) error { return os.CopyFS(backup, os.DirFS(data)) })
	var late int64
	for range 5 { // the history that the backup lacks
		late = l.holdOnce()
		account.mustAccept("a holder after the restart", late)
	}

	l.restartServer(func(data string) error {
		if err := os.RemoveAll(data); err != nil {
			return err
		}
		return os.CopyFS(data, os.DirFS(backup))
	})
	account.mustReject("a holder after the restore", l.holdOnce())
	account.mustAccept("a late write from before the restore", late)

	l.restartServer(os.RemoveAll) // clients cannot tell this from a move to a new ensemble
	account.mustReject("a holder after the rebuild", l.holdOnce())

	// A reset admits new holders, but only until a former holder writes again.
	account.highest = 0
	account.mustAccept("a holder after the reset", l.holdOnce())
	account.mustAccept("a late write after the reset", late)
	account.mustReject("a holder after that late write", l.holdOnce())
}
