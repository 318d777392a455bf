package program

import (
	"strings"
	"testing"
)

func TestAdviceOnConnecting(t *testing.T) {
	const (
		closed  = "ConnectionClosedError('Connection has been closed')"
		refused = "Connection dropped: socket connection error: Connection refused"
	)
	for _, c := range []struct {
		name, failure, output, listen string
		want, wrong                   string
	}{
		{"kazoo is not started", closed, "", "", "start()", "--listen"},
		{"Curator is not started", "java.lang.IllegalStateException: Expected state [STARTED] was [LATENT]", "", "", "start()", "--listen"},
		{"the lock only prints the error", "", "ignored: " + closed, "", "start()", "--listen"},
		{"kazoo has a fixed address", "KazooTimeoutError('Connection time-out')", "", "", "use --listen", "start"},
		{"Java has a fixed address", "KeeperErrorCode = ConnectionLoss for /lock", "", "", "use --listen", "start"},
		{"Go has a fixed address", "zk: could not connect to a server", "", "", "use --listen", "start"},
		{"kazoo has stopped after a refusal", closed, refused, "", "use --listen", "start"},
		{"--listen has another address", "", refused, "127.0.0.1:2182", "address is 127.0.0.1:2182", "--listen"},
		{"a misspelled name", "NameError(\"name 'KazooClient' is not defined\")", "", "", "fix this error", "--listen"},
		{"no evidence", "", "", "", "cannot tell why", "start()"},
	} {
		got := adviseOnConnecting(c.failure, []string{c.output}, c.listen)
		if !strings.Contains(got, c.want) || strings.Contains(got, c.wrong) {
			t.Errorf("%s: got %q, want %q and not %q", c.name, got, c.want, c.wrong)
		}
	}
}
