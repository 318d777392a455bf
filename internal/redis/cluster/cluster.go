// Package cluster runs temporary Redis servers and sentinels on free loopback ports. It needs no privileges. The
// processes and their files are removed even if this process is killed.
package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"regexp"
	"sync"
	"time"

	"lockstep/internal/realio/supervise"
)

// ErrNotInstalled is returned if neither Redis nor Valkey is in PATH.
var ErrNotInstalled = errors.New("redis-server was not found in PATH, and neither was valkey-server. " +
	"On Debian or Ubuntu, run: apt install redis-server. With Homebrew, run: brew install redis")

const startTimeout = time.Minute

// findProgram returns the name of the installed server. It prefers Redis to Valkey.
func findProgram() (string, error) {
	for _, name := range []string{"redis-server", "valkey-server"} {
		if _, err := exec.LookPath(name); err == nil {
			return name, nil
		}
	}
	return "", ErrNotInstalled
}

// CheckInstalled returns ErrNotInstalled if neither Redis nor Valkey is installed.
func CheckInstalled() error {
	_, err := findProgram()
	return err
}

// A Cluster is a set of Redis processes. It is safe for concurrent use.
type Cluster struct {
	cfg          Config
	program      string
	dir          string
	guard        *supervise.Guard
	ports        []int
	releasePorts func()

	disablesSnapshotChannel bool // see hasSnapshotChannel

	mu     sync.Mutex
	procs  []*supervise.Process // the latest process of each node, or nil
	closed bool
}

// New reserves ports and writes the configuration, but starts no server. The caller must call Close.
func New(cfg Config) (*Cluster, error) {
	program, err := findProgram()
	if err := cmp.Or(cfg.validate(), err); err != nil {
		return nil, err
	}
	c := &Cluster{cfg: cfg, program: program, procs: make([]*supervise.Process, cfg.Servers+cfg.Sentinels)}
	c.disablesSnapshotChannel = cfg.Replicated && hasSnapshotChannel()
	if c.ports, c.releasePorts, err = supervise.ReservePorts(len(c.procs)); err != nil {
		return nil, fmt.Errorf("no free loopback port: %w", err)
	}
	if c.guard, c.dir, err = supervise.NewTempGuard("lockstep-redis-"); err != nil {
		c.releasePorts()
		return nil, err
	}
	for i := range c.procs {
		if err := c.writeConfig(i); err != nil {
			return nil, errors.Join(err, c.Close())
		}
	}
	return c, nil
}

// Addr returns the address on which node i listens. A restart does not change it.
func (c *Cluster) Addr(i int) string { return fmt.Sprint("127.0.0.1:", c.ports[i]) }

// Start starts all nodes. It returns when writes reach every replica and the sentinels are able to fail over.
func (c *Cluster) Start(ctx context.Context) error {
	for i := range c.procs {
		if err := c.Restart(ctx, i); err != nil {
			return err
		}
		// Sentinels ask the master for its replicas only every 10 s, so wait for the replicas before starting any
		// sentinel.
		if i > 0 && i == c.cfg.replicas() {
			if err := c.await(ctx, 0, c.isReplicating); err != nil {
				return err
			}
		}
	}
	for i := c.cfg.Servers; i < len(c.procs); i++ {
		if err := c.await(ctx, i, c.isMonitoring); err != nil {
			return err
		}
	}
	return nil
}

// Restart starts a node that is not running, with its existing files, and waits until it responds.
func (c *Cluster) Restart(ctx context.Context, i int) error {
	if err := c.spawn(i); err != nil {
		return c.wrapError(i, err)
	}
	if i >= c.cfg.Servers {
		return c.await(ctx, i, tuneSentinel)
	}
	return c.await(ctx, i, respondsToPing)
}

func (c *Cluster) spawn(i int) (err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return errors.New("the cluster is closed")
	}
	if p := c.procs[i]; p != nil && p.Alive() {
		return errors.New("already running")
	}
	args := []string{c.configFile(i)}
	if i >= c.cfg.Servers {
		args = append(args, "--sentinel")
	}
	c.procs[i], err = c.guard.Start(c.nodeDir(i), c.program, args...)
	return err
}

// Kill sends SIGKILL to node i and waits for it to exit.
func (c *Cluster) Kill(i int) error {
	return c.withProcess(i, func(p *supervise.Process) error { p.Kill(); return nil })
}

// Shutdown stops node i gracefully, so that it saves its data if it is configured to.
func (c *Cluster) Shutdown(i int) error { return c.withProcess(i, (*supervise.Process).Terminate) }

// Pause sends SIGSTOP to node i. Its connections stay open.
func (c *Cluster) Pause(i int) error {
	return c.withProcess(i, func(p *supervise.Process) error { return p.SetPaused(true) })
}

// Resume sends SIGCONT to node i.
func (c *Cluster) Resume(i int) error {
	return c.withProcess(i, func(p *supervise.Process) error { return p.SetPaused(false) })
}

func (c *Cluster) withProcess(i int, do func(*supervise.Process) error) error {
	c.mu.Lock()
	p := c.procs[i]
	c.mu.Unlock()
	if p == nil {
		return c.wrapError(i, errors.New("not started"))
	}
	return c.wrapError(i, do(p))
}

// wrapError adds the identity of node i to a non-nil error.
func (c *Cluster) wrapError(i int, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s at %s: %w", c.program, c.Addr(i), err)
}

// Close kills all nodes and removes their files. Further calls do nothing.
func (c *Cluster) Close() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return nil
	}
	c.closed = true
	for _, p := range c.procs {
		if p != nil {
			p.Kill()
		}
	}
	c.releasePorts()
	return c.guard.Close()
}

// versionLine matches the output of --version, as in "Redis server v=7.0.15 sha=…".
var versionLine = regexp.MustCompile(`^(\w+) server v=([\w.-]+)`)

// Version returns the name and version of the installed server, such as "Redis 7.0.15", or "" if they are unknown.
func Version(ctx context.Context) string {
	program, _ := findProgram()
	output, _ := exec.CommandContext(ctx, program, "--version").Output()
	if m := versionLine.FindStringSubmatch(string(output)); m != nil {
		return m[1] + " " + m[2]
	}
	return ""
}

// hasSnapshotChannel reports whether the installed server has the setting repl-rdb-channel, with which a master sends a
// snapshot on a second connection. Redis 8.0 has it, and a server without it refuses to start if it is set.
func hasSnapshotChannel() bool {
	var major int
	_, err := fmt.Sscanf(Version(context.Background()), "Redis %d", &major)
	return err == nil && major >= 8
}
