package backend

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"time"

	"lockstep/internal/backend/remote"
	"lockstep/internal/realio/supervise"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/realzk"
)

// A sweeper is a child process, "lockstep sweep", that deletes a run's znodes from an existing ensemble if this process
// fails to. The sweeper starts deleting when its standard input closes without cleanupDoneMessage.
//
// The sweeper also reads the credentials and TLS settings from its standard input, as JSON, and again whenever they
// change. They are not passed as arguments, because other users can see a command line.
type sweeper struct {
	pipe     io.WriteCloser
	exited   chan struct{}
	security zkclient.Security
}

const cleanupDoneMessage = "all is gone\n"

// sweepTimeout limits how long a sweeper retries. It is long enough for an ensemble to regain its quorum.
const sweepTimeout = 5 * time.Minute

// startSweeper starts a sweeper, or returns nil if the process cannot start. It must be called before znode is created.
func startSweeper(addrs []string, znode string, security zkclient.Security) *sweeper {
	self, err := os.Executable()
	if err != nil {
		return nil
	}
	child := exec.Command(self, "sweep", remote.ConnectString(addrs), znode)
	child.Args[0], child.Dir = os.Args[0], "/"
	supervise.Detach(child)
	pipe, err := child.StdinPipe()
	if err != nil || child.Start() != nil {
		return nil
	}
	s := &sweeper{pipe, make(chan struct{}), security}
	go func() { child.Wait(); close(s.exited) }()
	json.NewEncoder(pipe).Encode(security) // fails only if the sweeper has exited
	return s
}

// addDigest gives the sweeper, which may be nil, another credential.
func (s *sweeper) addDigest(userPassword []byte) {
	if s != nil {
		s.security.Digests = append(slices.Clip(s.security.Digests), userPassword)
		json.NewEncoder(s.pipe).Encode(s.security) // fails only if the sweeper has exited
	}
}

// leftovers holds the root znodes that this process has failed to remove. It outlives the targets, some of which belong to
// a screen that cannot end the command.
var leftovers struct {
	sync.Mutex
	znodes []string
}

// TakeLeftovers returns an UnavailableError if any run since the last call has failed to remove its znodes.
func TakeLeftovers() error {
	leftovers.Lock()
	defer leftovers.Unlock()
	if len(leftovers.znodes) == 0 {
		return nil
	}
	err := fmt.Errorf("the cleanup failed, so the servers may still have %s", strings.Join(leftovers.znodes, ", "))
	leftovers.znodes = nil
	return UnavailableError{err}
}

// finishCleanup handles the result of removing a run's znodes. It logs err if that is not nil. If err reports undeleted
// znodes, it leaves them to the sweeper; otherwise it stops the sweeper. The sweeper may be nil.
func (t *Target) finishCleanup(s *sweeper, err error) {
	if err != nil {
		t.logf("%v", err)
	}
	left, isLeft := errors.AsType[*realzk.CleanupError](err)
	if isLeft {
		leftovers.Lock()
		leftovers.znodes = append(leftovers.znodes, left.Znode)
		leftovers.Unlock()
	}
	switch {
	case s == nil:
	case isLeft:
		t.logf("a background process will retry the cleanup for up to %v", sweepTimeout)
		s.pipe.Close()
	default:
		io.WriteString(s.pipe, cleanupDoneMessage)
		s.pipe.Close()
		<-s.exited
	}
}

// leftoverError returns the part of err that reports undeleted znodes, or nil.
func leftoverError(err error) error {
	if left, ok := errors.AsType[*realzk.CleanupError](err); ok {
		return left
	}
	return nil
}

// Sweep is the main function of a sweeper process. It waits until parent is closed. Unless the parent process has
// reported a successful cleanup, it then deletes znode and its descendants, retrying for up to five minutes.
func Sweep(ctx context.Context, parent io.Reader, connectString, znode string) error {
	t, err := Parse(connectString)
	if err != nil {
		return err
	}
	input, err := io.ReadAll(parent)
	if err != nil || bytes.HasSuffix(input, []byte(cleanupDoneMessage)) {
		return err
	}
	var security zkclient.Security
	for line := range bytes.Lines(input) { // the last settings are in effect
		if bytes.HasPrefix(line, []byte("{")) && json.Unmarshal(line, &security) != nil {
			return errors.New("sweep: invalid connection settings on standard input")
		}
	}
	cluster := realzk.Cluster{Servers: t.addrs}
	if cluster.Dialer, err = zkclient.NewDialer(security); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, sweepTimeout)
	defer cancel()
	for {
		if err := cluster.Remove(ctx, znode); err == nil || ctx.Err() != nil {
			return err
		}
		select {
		case <-ctx.Done():
		case <-time.After(time.Second):
		}
	}
}
