package realzk

import (
	"testing"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/zk"
)

// A lost connection ends a pending request and a pending close at once, and either task may resume first. The
// request's error must not depend on that order.
func TestErrorOfUnansweredCall(t *testing.T) {
	for _, test := range []struct {
		name  string
		sent  bool
		state zk.State
		want  error
	}{
		{"resumes before the close", true, zk.StateDisconnected, zk.ErrConnectionLoss},
		{"resumes after the close", true, zk.StateClosed, zk.ErrConnectionLoss},
		{"never sent", false, zk.StateClosed, zk.ErrSessionClosing},
		{"session expired", true, zk.StateExpired, zk.ErrSessionExpired},
	} {
		c := &client{world: &World{}, state: test.state}
		k := newCall(zk.OpCreate, "/lock")
		k.sent = test.sent
		if got := c.callError(k, gozk.ErrConnectionClosed); got != test.want {
			t.Errorf("%s: got %v, want %v", test.name, got, test.want)
		}
	}
}
