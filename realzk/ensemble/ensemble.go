package ensemble

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"lockstep/internal/realio/supervise"
)

// Ensemble is a running set of servers.
type Ensemble struct {
	dir          string
	tick         time.Duration
	guard        *supervise.Guard
	servers      []*server
	network      *network // nil for a standalone server
	releasePorts func()   // nil until the ports are reserved

	mu      sync.Mutex // serializes starting, stopping and pausing servers
	stopped bool
	stopErr error
}

// startTimeout limits the duration of Start. It is generous: three servers are ready in 4 to 5 s on an idle machine.
const startTimeout = 90 * time.Second

// Start starts the servers and returns when all of them serve clients. If ctx ends or 90 s pass first, it stops them
// and returns an error. After Start returns, ctx has no effect.
func Start(ctx context.Context, cfg Config) (*Ensemble, error) {
	cfg, err := cfg.withStoredSettings()
	if err != nil {
		return nil, fmt.Errorf("ensemble: %w", err)
	}
	cfg, err = cfg.withDefaults()
	if err != nil {
		return nil, fmt.Errorf("ensemble: %w", err)
	}
	if err := supervise.CheckServers(); err != nil {
		return nil, fmt.Errorf("ensemble: %w", err)
	}
	install, err := Find()
	if err != nil {
		return nil, fmt.Errorf("ensemble: %w", err)
	}
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	// Retry with new ports if a server exits during startup, because another process may have taken one of its ports.
	// Retrying also covers a server that Ctrl-C killed before it detached from the terminal.
	const attempts = 3
	for attempt := 1; ; attempt++ {
		e, err := start(ctx, install, cfg)
		if err == nil {
			return e, nil
		}
		if attempt == attempts || !errors.Is(err, supervise.ErrExited) {
			return nil, fmt.Errorf("ensemble: %w", err)
		}
	}
}

func start(ctx context.Context, install Install, cfg Config) (*Ensemble, error) {
	e, err := prepare(cfg)
	if err != nil {
		return nil, err
	}
	cfg.Dir = e.dir
	e.tick = cfg.TickTime
	e.guard.Env = []string{javaLocale}
	if err := e.startAll(ctx, install, cfg); err != nil {
		return nil, errors.Join(err, e.Stop())
	}
	return e, nil
}

// prepare creates the data directory and starts the guard.
func prepare(cfg Config) (*Ensemble, error) {
	if cfg.Dir == "" {
		guard, dir, err := supervise.NewTempGuard("lockstep-ensemble-")
		return &Ensemble{dir: dir, guard: guard}, err
	}
	dir, err := filepath.Abs(cfg.Dir) // the servers have different working directories
	if err != nil {
		return nil, err
	}
	e := &Ensemble{dir: dir}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	lockFile, err := lockDir(dir)
	if err != nil {
		return nil, err
	}
	defer lockFile.Close() // the guard inherits the lock and holds it until the servers have exited
	if err := checkDir(dir, cfg.Servers); err != nil {
		return nil, err
	}
	e.guard, err = supervise.NewGuard("", lockFile)
	return e, err
}

func (e *Ensemble) startAll(ctx context.Context, install Install, cfg Config) error {
	all, release, err := reserveServerPorts(cfg.Servers)
	if err != nil {
		return err
	}
	e.releasePorts = release
	if len(all) > 1 {
		if e.network, err = newNetwork(all); err != nil {
			return err
		}
	}
	for i := range all {
		s, err := newServer(install, e.guard, cfg, i+1, all)
		if err != nil {
			return err
		}
		if e.network != nil {
			s.flags = e.network.proxyFlags(i)
		}
		if err := s.start(); err != nil {
			return err
		}
		e.servers = append(e.servers, s)
	}
	return e.awaitAll(ctx, cfg.Progress)
}

// awaitAll waits until all servers are ready or one has failed.
func (e *Ensemble) awaitAll(ctx context.Context, progress func(ready, total int)) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	results := make(chan error, len(e.servers))
	for _, s := range e.servers {
		go func() { results <- s.awaitReady(ctx) }()
	}
	for ready := range e.servers {
		progress(ready, len(e.servers))
		if err := <-results; err != nil {
			return err
		}
	}
	progress(len(e.servers), len(e.servers))
	return nil
}

// Addrs returns the servers' client addresses as host:port, ordered by ID.
func (e *Ensemble) Addrs() []string {
	addrs := make([]string, len(e.servers))
	for i, s := range e.servers {
		addrs[i] = s.addr
	}
	return addrs
}

// Dir returns the directory that holds serverN/server.log, serverN/zoo.cfg and serverN/data for each server.
func (e *Ensemble) Dir() string { return e.dir }

// TickTime returns the servers' tick, which may come from an earlier ensemble in the same directory.
func (e *Ensemble) TickTime() time.Duration { return e.tick }

// Stop kills all servers, including paused ones, waits for them to exit, and removes the directory if it is temporary.
// Further calls do nothing and return the same error.
func (e *Ensemble) Stop() error {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.stopped {
		return e.stopErr
	}
	e.stopped = true
	for _, s := range e.servers {
		s.kill()
	}
	if e.network != nil {
		e.network.close()
	}
	if e.releasePorts != nil {
		e.releasePorts()
	}
	if err := e.guard.Close(); err != nil {
		e.stopErr = fmt.Errorf("ensemble: stopping: %w", err)
	}
	return e.stopErr
}
