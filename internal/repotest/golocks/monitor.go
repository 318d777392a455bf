package golocks

import (
	"context"
	"errors"

	"github.com/go-zookeeper/zk"
)

// A monitor watches the znode of a queueLock during one hold.
type monitor struct {
	dir     directory
	name    string
	mistake mistake
	cancel  context.CancelFunc
	done    chan error // receives one result when the goroutine ends
}

func startMonitor(lockCtx context.Context, dir directory, name string, mistake mistake) *monitor {
	// The context of Lock limits the wait, not the hold.
	ctx, cancel := context.WithCancel(context.WithoutCancel(lockCtx))
	m := &monitor{
		dir:     dir,
		name:    name,
		mistake: mistake,
		cancel:  cancel,
		done:    make(chan error, 1),
	}
	if mistake == monitorUsesLockContext {
		go func() {
			select {
			case <-lockCtx.Done():
				_ = dir.remove(ctx, name) // Unlock repeats the request
			case <-ctx.Done():
			}
		}()
	}
	go m.run(ctx)
	return m
}

// stop ends the monitor and returns errLost if it saw the znode disappear.
func (m *monitor) stop() error {
	m.cancel()
	return <-m.done
}

func (m *monitor) run(ctx context.Context) {
	if !m.awaitLoss(ctx) {
		m.done <- nil
		return
	}
	if m.mistake == monitorOmitsDone {
		return
	}
	m.done <- errLost
}

// awaitLoss reports whether the znode disappeared before ctx ended.
func (m *monitor) awaitLoss(ctx context.Context) bool {
	for {
		var events <-chan zk.Event
		err := retry(ctx, m.dir.conn, func() error {
			var err error
			_, _, events, err = m.dir.conn.GetW(m.dir.child(m.name))
			return err
		})
		if err != nil {
			return errors.Is(err, zk.ErrNoNode)
		}
		select {
		case event := <-events:
			if errors.Is(event.Err, zk.ErrSessionExpired) {
				return true
			}
		case <-ctx.Done():
			return false
		}
	}
}
