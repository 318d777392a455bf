package backend

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"

	"lockstep/internal/realio/supervise"
)

// reportFD is the file descriptor of the pipe on which the child process of Detach writes JSON reports. The child
// closes it after the last report or an error. If the parent exits before that, the write fails and the child stops.

const reportFD = 3

type pipeReport struct {
	Startup
	Error string `json:"error,omitempty"`
	Code  int    `json:"code,omitempty"` // codeUnavailable for an UnavailableError, otherwise 0
}

const codeUnavailable = 3

// Detach starts this program in the background with args, which must make it call RunDetached. It passes the child's
// progress to report, and returns once the ensemble has started or failed.
func Detach(ctx context.Context, report func(Startup) error, args ...string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	pipe, childEnd, err := os.Pipe()
	if err != nil {
		return err
	}
	defer pipe.Close()
	child := exec.Command(self, args...)
	child.Args[0], child.Env, child.ExtraFiles = os.Args[0], os.Environ(), []*os.File{childEnd}
	child.Dir = "/" // do not keep the current directory in use
	for _, name := range []string{"TMPDIR", "XDG_RUNTIME_DIR", "JAVA_HOME", "ZOOKEEPER_HOME"} {
		if path, err := filepath.Abs(os.Getenv(name)); err == nil && os.Getenv(name) != "" {
			child.Env = append(child.Env, name+"="+path)
		}
	}
	supervise.Detach(child)
	err = child.Start()
	childEnd.Close()
	if err != nil {
		return fmt.Errorf("starting the background process: %w", err)
	}
	stop := context.AfterFunc(ctx, func() {
		child.Process.Signal(syscall.SIGTERM)
		pipe.Close()
	})
	defer stop()
	var r pipeReport
	for reports := json.NewDecoder(pipe); reports.Decode(&r) == nil && r.Error == ""; {
		report(r.Startup)
		if r.Address != nil && stop() {
			go child.Wait()
			return nil
		}
	}
	child.Wait()
	switch {
	case r.Error == "":
		return Unavailable(ctx, fmt.Errorf("the background process exited: %v", child.ProcessState))
	case r.Code == codeUnavailable:
		return Unavailable(ctx, errors.New(r.Error))
	}
	return cmp.Or(ctx.Err(), errors.New(r.Error))
}

// RunDetached is like Run, but sends its reports to the parent process that called [Detach].
func (n NamedEnsemble) RunDetached(ctx context.Context) error {
	pipe := os.NewFile(reportFD, "pipe to the parent process")
	defer pipe.Close()
	reports := json.NewEncoder(pipe)
	err := n.Run(ctx, func(s Startup) error {
		if s.Address != nil {
			defer pipe.Close()
		}
		return reports.Encode(pipeReport{Startup: s})
	})
	if err != nil {
		r := pipeReport{Error: err.Error()}
		if errors.As(err, new(UnavailableError)) {
			r.Code = codeUnavailable
		}
		reports.Encode(r) // fails harmlessly if the pipe was closed after startup
	}
	return err
}
