package stuck_test

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/internal/repotest/tier"
)

const sessionsPerLibrary = 5

// A librarySession is a session of a real client library. Its start function begins an operation on a lock, and
// returns a channel that receives the result. The operation is the name of a recipe to acquire, or "release", which
// releases the oldest acquisition.
type librarySession struct {
	id    int64
	start func(path, operation string) <-chan error
}

// startLibraries opens sessions with Curator, kazoo and go-zookeeper.
func startLibraries(t *testing.T, addr string) map[string][]librarySession {
	jars := []string{"curator-client", "curator-framework", "curator-recipes", "guava", "slf4j-api", "slf4j-nop", "zookeeper", "zookeeper-jute"}
	classpath := "/usr/share/java/" + strings.Join(jars, ".jar:/usr/share/java/") + ".jar"
	return map[string][]librarySession{
		"curator": startDriver(t, addr, "java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classpath, "testdata/Contenders.java"),
		"kazoo":   startDriver(t, addr, "/usr/bin/python3", "-B", "testdata/contenders.py"),
		"go":      startGoZooKeeper(t, addr),
	}
}

func requireLibraries(t *testing.T) {
	_, jarErr := os.Stat("/usr/share/java/curator-recipes.jar")
	_, javacErr := exec.LookPath("javac")
	tier.Need(t, "Curator and a JDK", cmp.Or(jarErr, javacErr))
	tier.Need(t, "kazoo", exec.Command("/usr/bin/python3", "-c", "import kazoo").Run())
}

// startDriver runs a program that opens sessions and prints their IDs. It then reads lines of the form
// "SESSION PATH OPERATION", and prints "SESSION PATH ok", or an error instead of ok, when each operation returns.
func startDriver(t *testing.T, addr, program string, args ...string) (sessions []librarySession) {
	cmd := exec.Command(program, append(args, addr, strconv.Itoa(sessionsPerLibrary))...)
	cmd.Stderr = os.Stderr
	stdin, inErr := cmd.StdinPipe()
	stdout, outErr := cmd.StdoutPipe()
	if err := cmp.Or(inErr, outErr, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		cmd.Process.Kill()
		cmd.Wait()
	})
	defer time.AfterFunc(settleTimeout, func() { cmd.Process.Kill() }).Stop()
	var pending sync.Map // result channels by "SESSION PATH"
	lines := bufio.NewScanner(stdout)
	for i := range sessionsPerLibrary {
		lines.Scan()
		id, err := strconv.ParseInt(lines.Text(), 10, 64)
		if err != nil {
			t.Fatalf("%s did not print a session ID: %v", program, err)
		}
		sessions = append(sessions, librarySession{id, func(path, operation string) <-chan error {
			done := make(chan error, 1)
			pending.Store(fmt.Sprint(i, " ", path), done)
			if _, err := fmt.Fprintln(stdin, i, path, operation); err != nil {
				done <- err
			}
			return done
		}})
	}
	go func() {
		for lines.Scan() {
			words := append(strings.SplitN(lines.Text(), " ", 3), "", "")
			if done, ok := pending.LoadAndDelete(words[0] + " " + words[1]); ok && words[2] == "ok" {
				done.(chan error) <- nil
			} else if ok {
				done.(chan error) <- errors.New(words[2])
			}
		}
	}()
	return sessions
}

func startGoZooKeeper(t *testing.T, addr string) (sessions []librarySession) {
	for range sessionsPerLibrary {
		conn, _, err := gozk.Connect([]string{addr}, 40*time.Second, gozk.WithLogger(log.New(io.Discard, "", 0)))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(conn.Close)
		if _, _, err := conn.Exists("/"); err != nil {
			t.Fatal(err)
		}
		var locks sync.Map
		sessions = append(sessions, librarySession{conn.SessionID(), func(path, operation string) <-chan error {
			lock, _ := locks.LoadOrStore(path, gozk.NewLock(conn, path, gozk.WorldACL(gozk.PermAll)))
			run, done := lock.(*gozk.Lock).Lock, make(chan error, 1)
			if operation == "release" {
				run = lock.(*gozk.Lock).Unlock
			}
			go func() { done <- run() }()
			return done
		}})
	}
	return sessions
}
