// Package fourletter sends ZooKeeper's four-letter commands and parses their output.
//
// These commands need no session, but the server must allow them in 4lw.commands.whitelist. By
// default, only "srvr" is allowed.
package fourletter

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"time"
)

// maxOutput limits the size of a response, in bytes. It is large because some responses list every watch or session.
const maxOutput = 16 << 20

// ErrNotAllowed is returned if the server's configuration does not allow the command.
var ErrNotAllowed = errors.New("the command is not in 4lw.commands.whitelist")

// Query sends a command such as "srvr", "mntr" or "cons" to the server at addr, and returns its output or
// [ErrNotAllowed]. A server that has just started may accept the connection and never respond, so ctx should have a
// deadline.
func Query(ctx context.Context, addr, command string) (string, error) {
	var dialer net.Dialer
	conn, err := dialer.DialContext(ctx, "tcp", addr)
	if err != nil {
		return "", err
	}
	return QueryConn(ctx, conn, command)
}

// QueryConn is like [Query], but uses a new connection to the server, which it closes.
func QueryConn(ctx context.Context, conn net.Conn, command string) (string, error) {
	defer conn.Close()
	stop := context.AfterFunc(ctx, func() { conn.SetDeadline(time.Unix(1, 0)) })
	defer stop()
	if _, err := io.WriteString(conn, command); err != nil {
		return "", err
	}
	output, err := io.ReadAll(io.LimitReader(conn, maxOutput+1))
	if len(output) > maxOutput {
		return "", fmt.Errorf("the response to %s exceeds %d MB", command, maxOutput>>20)
	}
	if strings.HasPrefix(string(output), command+" is not executed because it is not in the whitelist") {
		err = ErrNotAllowed
	}
	return string(output), err
}
