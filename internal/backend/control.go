package backend

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"lockstep/internal/backend/remote"
	"lockstep/internal/zookeeper/zkserver"
)

// Listening reports whether a program accepts connections at addr.
func Listening(addr string) bool {
	conn, err := net.DialTimeout("tcp", addr, time.Second)
	if err == nil {
		conn.Close()
	}
	return err == nil
}

// ControlServer injects or clears a fault in a running test server or proxy, and returns the server's reply. A lock
// path in the fault is relative to the chroot, as it is for the clients.
func ControlServer(ctx context.Context, addr, chroot, fault string) (string, error) {
	limited, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	dial := func() (net.Conn, error) { return new(net.Dialer).DialContext(limited, "tcp", addr) }
	reply, err := zkserver.Control(limited, dial, strings.Replace(fault, " /", " "+chroot+"/", 1))
	if ctx.Err() != nil {
		return "", ctx.Err()
	}
	if err == nil && reply == "" {
		err = errors.New("the server does not accept ctl commands")
	}
	if err != nil {
		return "", Unavailable(ctx, fmt.Errorf("cannot reach a Lockstep server at %s: %w", addr, err))
	}
	if reason, refused := strings.CutPrefix(reply, zkserver.ErrorPrefix); refused {
		return "", errors.New(strings.TrimSpace(reason))
	}
	return reply, nil
}

// ControlEnsemble sends a request to a named ensemble.
func ControlEnsemble(ctx context.Context, name string, r remote.Request) (remote.Reply, error) {
	reply, err := remote.Ask(ctx, name, r)
	switch {
	case ctx.Err() != nil:
		return reply, ctx.Err()
	case err != nil:
		return reply, Unavailable(ctx, err)
	case reply.Error == "":
		return reply, nil
	case r.Do == remote.Break: // the fault was rejected, so the servers are not reported as unavailable
		return reply, errors.New(reply.Error)
	}
	return reply, Unavailable(ctx, errors.New(reply.Error))
}
