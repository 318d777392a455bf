//go:build unix

package supervise

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// A Guard is a small shell process that cleans up after the Go program, however the program exits. The guard reads the
// IDs of the program's live children from a pipe. When the pipe closes, it kills them and removes their directory. The
// guard also creates that directory, so that it is not leaked if the program exits during startup.
//
// A parent-death signal is not sufficient: it exists only on Linux, is tied to a thread, and removes no files.
type Guard struct {
	Env []string // variables of the form NAME=value that Start adds to the environment

	cmd *exec.Cmd
	dir string // directory to remove, or ""

	mu   sync.Mutex
	pipe io.WriteCloser
	pids []int
}

// guardScript is the shell script that a Guard runs. Its argument is the directory to create and later remove, or ""
// for none. It retries the removal because a dying server may still be writing.
//
//i18n:ignore a shell script
const guardScript = `
trap '' HUP INT TERM PIPE
test -z "$1" || mkdir -m 700 -- "$1" || exit
echo ready
exec >/dev/null 2>&1
live=
while read -r line; do live=$line; done
test -z "$live" || kill -KILL $live
test -n "$1" || exit 0
for try in 1 2 3 4 5 6 7 8 9 10; do
	rm -rf -- "$1" && exit 0
	sleep 0.2
done
exit 1
`

// shell is the program that runs guardScript. Tests replace it.
var shell = "/bin/sh"

// A mkdirError is the output of a guard that could not create its directory.
type mkdirError string

func (e mkdirError) Error() string { return string(e) }

// NewTempGuard starts a guard for a new temporary directory, and returns the guard and the directory's absolute path.
func NewTempGuard(prefix string) (*Guard, string, error) {
	dir, err := filepath.Abs(filepath.Join(os.TempDir(), prefix+strconv.FormatUint(rand.Uint64(), 36)))
	if err != nil {
		return nil, "", err
	}
	g, err := NewGuard(dir)
	if errors.As(err, new(mkdirError)) {
		err = fmt.Errorf("cannot create a data directory in %s (set TMPDIR to use another location): %w", filepath.Dir(dir), err)
	}
	return g, dir, err
}

// NewGuard starts a guard that creates dir and later removes it. If dir is "", the guard manages only processes. The
// guard inherits the given files and keeps them open until it has cleaned up.
func NewGuard(dir string, files ...*os.File) (*Guard, error) {
	g := &Guard{cmd: exec.Command(shell, "-c", guardScript, "sh", dir), dir: dir}
	g.cmd.Dir = "/"
	g.cmd.ExtraFiles = files
	Detach(g.cmd)
	var err error
	if g.pipe, err = g.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	stdout, err := g.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	g.cmd.Stderr = g.cmd.Stdout
	if err := g.cmd.Start(); err != nil {
		return nil, fmt.Errorf("starting the cleanup process, which needs a POSIX shell at %s: %w", shell, err)
	}
	output, err := io.ReadAll(stdout)
	if string(output) == "ready\n" {
		return g, nil
	}
	g.pipe.Close()
	g.cmd.Wait()
	if len(output) == 0 { // the guard was killed, for example by Ctrl-C before it detached
		return nil, fmt.Errorf("cleanup process: %w", errors.Join(ErrExited, err))
	}
	return nil, mkdirError(strings.TrimSpace(string(output)))
}

// Start runs a program in dir and appends its output to the file server.log there.
func (g *Guard) Start(dir, program string, args ...string) (*Process, error) {
	// The shell waits until the guard knows its process ID, and then executes the program.
	// If this process dies first, the pipe closes and the shell exits.
	args = append([]string{"-c", `read -r go && exec "$@"`, "sh", program}, args...)
	p := &Process{exec.Command("/bin/sh", args...), filepath.Join(dir, "server.log"), make(chan struct{})}
	log, err := os.OpenFile(p.logPath, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, err
	}
	defer log.Close()
	p.cmd.Dir, p.cmd.Stdout, p.cmd.Stderr = dir, log, log
	p.cmd.Env = append(p.cmd.Environ(), g.Env...)
	Detach(p.cmd)
	pipe, err := p.cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	if err := p.cmd.Start(); err != nil {
		return nil, err
	}
	err = g.add(p.PID())
	if err == nil {
		if _, writeErr := io.WriteString(pipe, "go\n"); writeErr != nil {
			err = fmt.Errorf("%w: %v", ErrExited, writeErr)
		}
	}
	pipe.Close()
	go func() {
		p.cmd.Wait() // the error is ignored because the log records the reason for the exit
		g.remove(p.PID())
		close(p.done)
	}()
	if err != nil {
		p.Kill()
		return nil, err
	}
	return p, nil
}

// add registers a child process with the guard. Once add returns nil, the child will be killed when the Go program
// exits, unless the guard is killed first.
func (g *Guard) add(pid int) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.pids = append(g.pids, pid)
	return g.sendPIDs()
}

// remove unregisters a process that has exited, because its ID may be reused.
func (g *Guard) remove(pid int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.pids = slices.DeleteFunc(g.pids, func(p int) bool { return p == pid })
	g.sendPIDs() // fails only if the guard has exited
}

func (g *Guard) sendPIDs() error {
	line := strings.Trim(fmt.Sprint(g.pids), "[]") + "\n"
	if _, err := io.WriteString(g.pipe, line); err != nil {
		return fmt.Errorf("cannot contact the cleanup process: %w", err)
	}
	return nil
}

// Close makes the guard clean up, and waits for it to exit. Callers should kill the children first, in case the guard
// itself was killed.
func (g *Guard) Close() error {
	g.mu.Lock()
	g.pipe.Close()
	g.mu.Unlock()
	if err := g.cmd.Wait(); err != nil && g.dir != "" {
		return os.RemoveAll(g.dir)
	}
	return nil
}
