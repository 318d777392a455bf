package realzk

import (
	"errors"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/trace/fault"
)

// pausableMachines accepts a server's pause. The test itself withholds the server's reply.
type pausableMachines struct{ Machines }

func (pausableMachines) Pause(int) error { return nil }

func TestHandshakeDeadline(t *testing.T) {
	const (
		ms    = time.Millisecond
		never = time.Hour
	)
	for name, test := range map[string]struct {
		session   int64         // to resume, or 0
		delay     time.Duration // injected in each direction
		work      time.Duration // of the server
		fault     *fault.Fault  // injected while the server works
		wantErr   error
		wantAfter time.Duration
	}{
		"slow server":          {work: 1500 * ms, wantAfter: 1500 * ms},
		"slow server and link": {delay: 400 * ms, work: 220 * ms, wantAfter: 1020 * ms},
		"link too slow":        {delay: 600 * ms, work: 50 * ms, wantErr: os.ErrDeadlineExceeded, wantAfter: 1050 * ms},
		"silent server":        {work: never, wantErr: os.ErrDeadlineExceeded, wantAfter: 4 * time.Second},
		"slow resume":          {session: sessionID, work: never, wantErr: os.ErrDeadlineExceeded, wantAfter: time.Second},
		"paused server": {work: never, fault: &fault.Fault{Kind: fault.Pause, Node: "zk"},
			wantErr: os.ErrDeadlineExceeded, wantAfter: time.Second},
		"partition": {work: 50 * ms, fault: &fault.Fault{Kind: fault.Cut, Node: "c1"},
			wantErr: os.ErrDeadlineExceeded, wantAfter: 1050 * ms},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f := newTap(t)
				f.w.cfg.Machines = pausableMachines{}
				inject := func(injected fault.Fault) {
					if err := f.w.Inject(injected); err != nil {
						t.Fatal(err)
					}
				}
				if test.delay > 0 {
					inject(fault.Fault{Kind: fault.Delay, Node: "c1", By: test.delay})
				}
				start := time.Now()
				f.write(wire.AppendConnectRequest(nil, &wire.ConnectRequest{Session: test.session, Timeout: 3000}))
				read := make(chan error, 1)
				go func() {
					_, err := wire.ReadFrame(f.conn, zkclient.MaxReply)
					read <- err
				}()
				f.receive()
				synctest.Wait()
				if test.fault != nil {
					inject(*test.fault)
				}
				if test.work != never {
					time.Sleep(test.work)
					f.send(wire.AppendConnectReply(nil, &wire.ConnectReply{Session: sessionID, Timeout: 3000}))
				}
				err := <-read
				if after := time.Since(start); !errors.Is(err, test.wantErr) || after != test.wantAfter {
					t.Errorf("the read returned %v after %v, want %v after %v", err, after, test.wantErr, test.wantAfter)
				}
			})
		})
	}
}
