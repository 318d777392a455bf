package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"sync"
	"syscall"

	"github.com/spf13/cobra"

	"lockstep/internal/supervise"
)

// An ensemble in the background belongs to another process of this program, in a session of
// its own. It tells news over a pipe, a line of JSON each, and closes the pipe when the
// ensemble has started, or has failed to and the last line is the error. If it cannot tell,
// because the process that has started it is gone, it gives up.

// newsDescriptor is where the background process finds the pipe.
const newsDescriptor = 3

// message is a line of the pipe.
type message struct {
	news
	Error string `json:"error,omitempty"`
	Code  int    `json:"code,omitempty"` // what to end with
}

// startDetached starts an ensemble in the background and waits until it has started.
func startDetached(cmd *cobra.Command, f startFlags) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	pipe, theirs, err := os.Pipe()
	if err != nil {
		return err
	}
	defer pipe.Close()
	child := exec.Command(self, "ensemble", "start", "--background",
		"--servers", strconv.Itoa(f.servers), "--tick", f.tick.String(), "--dir", f.dir, "--name", f.name)
	child.Args[0] = os.Args[0]
	child.Dir = "/" // it must not keep a folder in use that is none of its own
	child.Env = append(os.Environ(), wholePaths("TMPDIR", "XDG_RUNTIME_DIR", "JAVA_HOME", "ZOOKEEPER_HOME")...)
	child.ExtraFiles = []*os.File{theirs}
	supervise.Detach(child)
	err = child.Start()
	theirs.Close()
	if err != nil {
		return fmt.Errorf("starting the background process: %w", err)
	}
	ended := make(chan struct{})
	go func() { child.Wait(); close(ended) }()

	told := make(chan message)
	go func() {
		defer close(told)
		for lines := bufio.NewScanner(pipe); lines.Scan(); {
			var m message
			if err := json.Unmarshal(lines.Bytes(), &m); err != nil {
				m.Error, m.Code = fmt.Sprintf("unexpected output from the background process: %.80q", lines.Text()), serverUnusable
			}
			told <- m
		}
	}()
	reader := console{cmd: cmd}
	for {
		select {
		case m, more := <-told:
			switch {
			case !more:
				<-ended
				return &exitError{serverUnusable, fmt.Errorf("the background process exited: %v", child.ProcessState)}
			case m.Error != "":
				<-ended
				return &exitError{m.Code, errors.New(m.Error)}
			}
			reader.tell(m.news)
			if m.Up != nil {
				return nil
			}
		case <-cmd.Context().Done():
			child.Process.Signal(syscall.SIGTERM)
			go func() {
				for range told {
				}
			}()
			<-ended
			return cmd.Context().Err()
		}
	}
}

// wholePaths are variables of the environment that hold paths, for a process that works in another folder.
func wholePaths(names ...string) []string {
	var all []string
	for _, name := range names {
		if path, err := filepath.Abs(os.Getenv(name)); err == nil && os.Getenv(name) != "" {
			all = append(all, name+"="+path)
		}
	}
	return all
}

// inBackground is what the background process does.
func inBackground(cmd *cobra.Command, f startFlags) error {
	pipe := os.NewFile(newsDescriptor, "pipe to the parent process")
	var once sync.Once
	hangUp := func() { once.Do(func() { pipe.Close() }) }
	defer hangUp()
	tell := json.NewEncoder(pipe)
	err := f.run(cmd.Context(), func(n news) error {
		err := tell.Encode(message{news: n})
		if n.Up != nil {
			hangUp()
		}
		return err
	})
	if err != nil {
		m := message{Error: err.Error(), Code: inputWrong}
		var status *exitError
		if errors.As(err, &status) {
			m.Code = status.code
		}
		tell.Encode(m) // nobody listens any more if it had started
	}
	return err
}
