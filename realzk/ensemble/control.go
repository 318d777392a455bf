package ensemble

import (
	"context"
	"errors"
	"fmt"
)

// The methods of Ensemble identify a server by its index in Addrs, starting at 0. Error messages and directory names
// use its ID, starting at 1.

var errStopped = errors.New("the ensemble has been stopped")

// withServer calls fn for server i while holding e.mu. It fails if i is out of range or the ensemble has been stopped.
func (e *Ensemble) withServer(i int, fn func(*server) error) error {
	if err := e.checkIndex(i); err != nil {
		return err
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.stopped {
		return errStopped
	}
	if err := fn(e.servers[i]); err != nil {
		return fmt.Errorf("ensemble: %w", err)
	}
	return nil
}

func (e *Ensemble) checkIndex(i int) error {
	if i < 0 || i >= len(e.servers) {
		return fmt.Errorf("ensemble: unknown server %d; expected 1 to %d", i+1, len(e.servers))
	}
	return nil
}

// Kill sends SIGKILL to a running or paused server and waits for it to exit.
func (e *Ensemble) Kill(i int) error {
	return e.withServer(i, func(s *server) error {
		if state, _ := s.state(); !state.Alive() {
			return s.stateError("running", state)
		}
		s.kill()
		return nil
	})
}

// Restart starts a killed or exited server again with the same ports and data. It returns once the process has started;
// use AwaitReady to wait until it serves clients.
func (e *Ensemble) Restart(ctx context.Context, i int) error {
	return e.withServer(i, func(s *server) error {
		if state, _ := s.state(); state.Alive() {
			return fmt.Errorf("server %d is %v; only a killed server can be restarted", s.id, state)
		}
		if ctx.Err() != nil {
			return fmt.Errorf("restarting server %d: %w", s.id, context.Cause(ctx))
		}
		return s.start()
	})
}

// Pause suspends a server with SIGSTOP. Its connections stay open, but it does not respond.
func (e *Ensemble) Pause(i int) error {
	return e.withServer(i, func(s *server) error {
		if state, _ := s.state(); state != Running {
			return s.stateError("running", state)
		}
		return s.setPaused(true)
	})
}

// Resume resumes a paused server.
func (e *Ensemble) Resume(i int) error {
	return e.withServer(i, func(s *server) error {
		if state, _ := s.state(); state != Paused {
			return s.stateError("paused", state)
		}
		return s.setPaused(false)
	})
}

func (s *server) stateError(what string, got State) error {
	return fmt.Errorf("server %d is not %s (state: %v)", s.id, what, got)
}
