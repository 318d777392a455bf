package ensemble

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"lockstep/internal/realio/supervise"
	"lockstep/internal/zookeeper/fourletter"
)

// A server is one ZooKeeper server, with its files and its most recent process.
type server struct {
	id      int    // ZooKeeper server ID, starting at 1
	dir     string // directory for its configuration, data and log
	addr    string
	install Install
	flags   []string // Java flags in addition to javaFlags
	guard   *supervise.Guard

	mu     sync.Mutex
	proc   *supervise.Process // most recent process
	killed bool               // the kill method has been called since proc started
	paused bool               // proc is suspended
}

const mainClass = "org.apache.zookeeper.server.quorum.QuorumPeerMain"

// newServer writes the configuration of the server with the given ID, which must not be running. Existing data is kept.
func newServer(install Install, g *supervise.Guard, cfg Config, id int, all []ports) (*server, error) {
	s := &server{
		id:      id,
		dir:     serverDir(cfg.Dir, id),
		addr:    fmt.Sprintf("127.0.0.1:%d", all[id-1].client),
		install: install,
		guard:   g,
	}
	return s, writeServerFiles(s.dir, id, zooCfg(cfg, all[id-1].client, all))
}

// start starts the server's process without waiting until it is ready. No earlier process may be alive.
func (s *server) start() error {
	args := slices.Concat(javaFlags, loggingFlags, workingDirFlags(), memoryFlags(), s.flags)
	args = append(args, "-cp", strings.Join(s.install.Classpath, string(os.PathListSeparator)), mainClass, "./"+configFile)
	proc, err := s.guard.Start(s.dir, s.install.Java, args...)
	if err != nil {
		return fmt.Errorf("starting server %d: %w", s.id, err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.proc, s.killed, s.paused = proc, false, false
	return nil
}

// state returns the server's state and its most recent process.
func (s *server) state() (State, *supervise.Process) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.proc == nil || s.killed:
		return Killed, s.proc
	case !s.proc.Alive():
		return Ended, s.proc
	case s.paused:
		return Paused, s.proc
	}
	return Running, s.proc
}

// kill kills the process, if there is one, and waits for it to exit. A graceful shutdown is unnecessary, because
// ZooKeeper recovers from its transaction log.
func (s *server) kill() {
	s.mu.Lock()
	proc := s.proc
	s.killed = true // set first, so that the exit is not reported as unexpected
	s.mu.Unlock()
	if proc != nil {
		proc.Kill()
	}
}

// setPaused suspends or resumes the process.
func (s *server) setPaused(paused bool) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.proc.SetPaused(paused); err != nil {
		return fmt.Errorf("server %d: %w", s.id, err)
	}
	s.paused = paused
	return nil
}

const (
	commandTimeout = 500 * time.Millisecond
	pollInterval   = 25 * time.Millisecond
)

// awaitReady waits until the server serves clients, standalone or as a member of a quorum.
func (s *server) awaitReady(ctx context.Context) error {
	_, proc := s.state()
	return s.wrapError(proc.Await(ctx, func() bool { _, err := s.querySrvr(ctx); return err == nil }))
}

// querySrvr sends the "srvr" command and parses the reply. A nil error means that the server is serving requests.
func (s *server) querySrvr(ctx context.Context) (srvrReply, error) {
	ctx, cancel := context.WithTimeout(ctx, commandTimeout)
	defer cancel()
	answer, err := fourletter.Query(ctx, s.addr, "srvr")
	if err != nil {
		return srvrReply{}, err
	}
	return parseSrvr(answer)
}

// wrapError adds the server's identity to a non-nil error.
func (s *server) wrapError(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("ZooKeeper server %d at %s: %w", s.id, s.addr, err)
}

// exitError describes a server that exited without being killed.
func (s *server) exitError() error {
	_, proc := s.state()
	return s.wrapError(proc.WithLog(errors.New("exited unexpectedly")))
}
