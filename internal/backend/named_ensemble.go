package backend

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"time"

	"lockstep/internal/backend/remote"
	"lockstep/realzk/ensemble"
)

// NamedEnsemble is a ZooKeeper ensemble that other processes can find, control and stop.
type NamedEnsemble struct {
	Servers   int           // if 0, that of the earlier ensemble in Dir, or else the default
	Tick      time.Duration // likewise
	Dir, Name string        // chosen automatically if empty
}

// Startup reports the progress of a NamedEnsemble.
type Startup struct {
	Ready   int      `json:"ready"`
	Total   int      `json:"of"`
	Address *Address `json:"up,omitempty"` // set in the last report
}

// Address locates a running ensemble.
type Address struct {
	Name    string `json:"name"`
	Connect string `json:"connect"`
	Dir     string `json:"dir"`
}

// Run starts the servers and blocks until they have stopped. It stops them when ctx ends, when report fails, or when
// another process requests it. In the last case it returns nil.
func (n NamedEnsemble) Run(ctx context.Context, report func(Startup) error) error {
	owner, ctx, err := remote.Listen(ctx, n.Name)
	if err != nil {
		return UnavailableError{err}
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	e, err := ensemble.Start(ctx, ensemble.Config{
		Servers: n.Servers, TickTime: n.Tick, Dir: n.Dir,
		Progress: func(ready, total int) {
			if err := report(Startup{Ready: ready, Total: total}); err != nil {
				cancel(err)
			}
		},
	})
	if err != nil {
		owner.Close(nil)
		if errors.Is(err, fs.ErrExist) { // the choice of the directory is at fault, not a server
			return err
		}
		return stopCause(ctx, err)
	}
	proxy, addrs, err := startProxy(e, e.TickTime())
	if err == nil {
		owner.Started(e, e.TickTime(), addrs, proxy.InjectFault)
		err = report(Startup{Address: &Address{owner.Name(), remote.ConnectString(addrs), e.Dir()}})
	}
	if err == nil {
		<-ctx.Done()
	}
	proxy.Close()
	stopErr := e.Stop()
	owner.Close(stopErr)
	if stopErr != nil {
		return UnavailableError{stopErr}
	}
	return stopCause(ctx, err)
}

func stopCause(ctx context.Context, err error) error {
	if errors.Is(context.Cause(ctx), remote.ErrStopRequested) {
		return nil
	}
	return cmp.Or[error](context.Cause(ctx), UnavailableError{err})
}
