package redisconn

import (
	"context"
	"errors"
	"syscall"
	"testing"
	"time"
)

// The dialer's hook sees the deadline of the attempt, and ends it before anything is sent.
func TestOnlyDialTimeoutLimitsDialing(t *testing.T) {
	t.Cleanup(func() { dialer.ControlContext = nil })
	errSeen := errors.New("the deadline was seen")
	for _, timeout := range []time.Duration{0, time.Hour} {
		var deadline time.Time
		dialer.ControlContext = func(ctx context.Context, _, _ string, _ syscall.RawConn) error {
			deadline, _ = ctx.Deadline()
			return errSeen
		}
		earliest := time.Now().Add(timeout)
		if _, err := Dial(t.Context(), "127.0.0.1:0", Options{DialTimeout: timeout}); !errors.Is(err, errSeen) {
			t.Fatalf("Dial failed with %v", err)
		}
		if timeout == 0 && !deadline.IsZero() || timeout != 0 && deadline.Before(earliest) {
			t.Errorf("with a timeout of %v, the deadline is %v", timeout, deadline)
		}
	}
}
