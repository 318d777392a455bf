//go:build unix

package libraries

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"lockstep/realzk/ensemble"
	"lockstep/realzk/ensemble/ensembletest"
	"lockstep/realzk/realtest"
	"lockstep/zk"
)

// serverOptions make the server delete empty containers promptly, and keep its log small enough to copy.
const serverOptions = "-Dznode.container.checkIntervalMs=100 -Dzookeeper.preAllocSize=64"

// TestFencingToken runs the code of the manual's section on fencing tokens on a real server. It accepts any version of
// the libraries.
func TestFencingToken(t *testing.T) {
	t.Setenv("JAVA_TOOL_OPTIONS", os.Getenv("JAVA_TOOL_OPTIONS")+" "+serverOptions)
	server := ensembletest.Start(t, ensemble.Config{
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
	})
	t.Run("kazoo", func(t *testing.T) {
		d := startKazooTokens(t)
		t.Run("expired session", func(t *testing.T) { testExpiredSession(newRealLock(t, server, d)) })
		t.Run("deleted parent", func(t *testing.T) {
			l := newRealLock(t, server, d)
			testDeletedParent(l, l.deleteParent)
		})
		t.Run("replaced data", func(t *testing.T) { testReplacedData(newRealLock(t, server, d)) })
	})
}

// saveManualCode writes the manual's only code block in the given language to a temporary file, and returns its path.
func saveManualCode(t *testing.T, language, name string) string {
	t.Helper()
	parts := strings.Split(fencingSection(t), "```"+language+"\n")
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
	realtest.Need(t, "Curator", err)
	_, err = exec.LookPath("javac")
	realtest.Need(t, "a JDK", err)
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
	realtest.Need(t, "kazoo", exec.Command(python, "-c", "import kazoo").Run())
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
