package zkserver

import (
	"bufio"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/zookeeper/fourletter"
	"lockstep/trace/fault"
)

// A proxy's sessions are real, and any user can reach its port. It therefore executes a control command only after the sender
// has proved that it can read the files of the proxy's user:
//
//	sender: ctl owner expire /lock
//	proxy:  the quoted path of a new private file, which holds the two addresses of the connection and a secret
//	sender: the secret
//	proxy:  the reply to the command
const (
	controlPrefix = "ctl "   // starts a control command, which injects a fault
	ownerPrefix   = "owner " // starts the line of a sender that offers the proof

	// ErrorPrefix starts the reply to a control command that failed.
	ErrorPrefix = "error: "
	// deniedPrefix starts a proxy's reply to a command without the proof.
	deniedPrefix = ErrorPrefix + "EPERM: "

	proofFilePrefix = "lockstep-ctl-"
	maxProofSize    = 1 << 10
)

// serveControl reads and executes a control command.
func (c *conn) serveControl(r *bufio.Reader) {
	raw, err := r.ReadSlice('\n')
	if err != nil {
		return
	}
	line := strings.TrimSpace(string(raw[len(controlPrefix):]))
	var reply string
	if c.server.core != nil {
		reply = c.server.control(line)
	} else {
		reply = c.controlAsOwner(r, line)
	}
	c.replyAndClose(r, reply+"\n")
}

// control executes a control command, such as "cut c1", and returns the reply. See [fault.Read] for the syntax.
func (s *Server) control(line string) string {
	f, err := fault.Read(line)
	var result string
	if err == nil {
		result, err = s.InjectFault(f)
	}
	if err != nil {
		return ErrorPrefix + err.Error()
	}
	return result
}

// controlAsOwner executes a control command if its sender gives the proof, and returns the reply.
func (c *conn) controlAsOwner(r *bufio.Reader, line string) string {
	denied := deniedPrefix + msg.English().T("control.denied")
	line, offersProof := strings.CutPrefix(line, ownerPrefix)
	if !offersProof {
		return denied
	}
	secret := rand.Text()
	path, err := writePrivateFile(proofHeader(c.nc.RemoteAddr(), c.nc.LocalAddr()) + secret)
	if err != nil {
		return ErrorPrefix + msg.English().T("control.unwritable", "error", err)
	}
	fmt.Fprintf(c.nc, "%q\n", path)
	answer, _ := r.ReadSlice('\n') // after an error, the comparison fails
	os.Remove(path)
	if subtle.ConstantTimeCompare(answer, []byte(secret+"\n")) != 1 {
		return denied
	}
	return c.server.control(line)
}

// proofHeader ties a secret to one connection, so that a server cannot make the sender reveal the secret of another.
func proofHeader(sender, proxy net.Addr) string {
	return sender.String() + " " + proxy.String() + "\n"
}

// writePrivateFile creates a temporary file that only the current user can read, and returns its absolute path.
func writePrivateFile(text string) (path string, err error) {
	dir, err := filepath.Abs(os.TempDir())
	if err != nil {
		return "", err
	}
	f, err := os.CreateTemp(dir, proofFilePrefix)
	if err != nil {
		return "", err
	}
	_, err = f.WriteString(text)
	if err := errors.Join(err, f.Close()); err != nil {
		os.Remove(f.Name())
		return "", err
	}
	return f.Name(), nil
}

// Control sends a control command to a server or a proxy, and returns the reply, which starts with [ErrorPrefix] if the command
// has failed. It calls dial for each connection that it needs.
func Control(ctx context.Context, dial func() (net.Conn, error), line string) (string, error) {
	nc, err := dial()
	if err != nil {
		return "", err
	}
	reply, err := fourletter.QueryConn(ctx, nc, controlPrefix+line+"\n")
	if err != nil || !strings.HasPrefix(reply, deniedPrefix) {
		return reply, err
	}
	if nc, err = dial(); err != nil {
		return "", err
	}
	defer nc.Close()
	defer context.AfterFunc(ctx, func() { nc.SetDeadline(time.Unix(1, 0)) })()
	return controlWithProof(nc, line)
}

// controlWithProof sends a control command to a proxy as its owner.
func controlWithProof(nc net.Conn, line string) (string, error) {
	if _, err := io.WriteString(nc, controlPrefix+ownerPrefix+line+"\n"); err != nil {
		return "", err
	}
	r := bufio.NewReader(io.LimitReader(nc, maxBacklog))
	first, err := r.ReadString('\n')
	if err != nil || strings.HasPrefix(first, ErrorPrefix) {
		return first, err
	}
	secret, ok := readSecret(first, proofHeader(nc.LocalAddr(), nc.RemoteAddr()))
	if !ok {
		return ErrorPrefix + msg.English().T("control.not_owner") + "\n", nil
	}
	if _, err := io.WriteString(nc, secret+"\n"); err != nil {
		return "", err
	}
	reply, err := io.ReadAll(r)
	return string(reply), err
}

// readSecret returns the rest of a file that starts with the given header. It reports false for any other file.
func readSecret(quotedPath, header string) (secret string, ok bool) {
	path, err := strconv.Unquote(strings.TrimSpace(quotedPath))
	if err != nil || !isProofPath(path) {
		return "", false
	}
	if info, err := os.Lstat(path); err != nil || !info.Mode().IsRegular() || info.Size() > maxProofSize {
		return "", false
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return "", false
	}
	return strings.CutPrefix(string(text), header)
}

// isProofPath reports whether path is absolute and has the name of a proof. On Windows, it excludes network shares, to which
// the system would send the user's credentials.
func isProofPath(path string) bool {
	isShare := len(filepath.VolumeName(path)) > len("C:")
	return filepath.IsAbs(path) && !isShare && strings.HasPrefix(filepath.Base(path), proofFilePrefix)
}
