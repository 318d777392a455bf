package zkclient

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"syscall"

	"lockstep/internal/zookeeper/fourletter"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// This file explains why a server rejected a connection or a session.

var (
	errTLSExpected       = errors.New("the port expects TLS, but the connection was plaintext; use --tls or --tls-ca")
	errPlaintextExpected = errors.New("the port expects plaintext, but the connection used TLS; " +
		"connect to the server's secureClientPort, or omit the --tls options")
)

// Diagnose checks whether err, an error from Dial, occurred because only one side uses TLS. If so, it returns an error
// that explains the mismatch; otherwise it returns err.
//
// A server closes a mismatched connection without giving a reason, so Diagnose tries the other protocol on a new
// connection. It sends no credentials.
func (d *Dialer) Diagnose(ctx context.Context, addr string, err error) error {
	if op, ok := errors.AsType[*net.OpError](err); ok && (op.Op == "dial" || op.Timeout()) {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, tlsTimeout)
	defer cancel()
	switch {
	case !d.UsesTLS() && speaksTLS(ctx, addr) && !speaksPlaintext(ctx, addr): // with portUnification, a port accepts both
		return errTLSExpected
	case errors.Is(err, errNotTLS) && speaksPlaintext(ctx, addr):
		return errPlaintextExpected
	}
	return err
}

// speaksTLS reports whether the server answers the start of a TLS handshake with a certificate or an alert.
func speaksTLS(ctx context.Context, addr string) bool {
	dialer := tls.Dialer{Config: &tls.Config{RootCAs: x509.NewCertPool()}} // trusts nothing, so the handshake never completes
	nc, err := dialer.DialContext(ctx, "tcp", addr)
	if err == nil {
		nc.Close()
	}
	return errors.As(err, new(*tls.CertificateVerificationError)) || isAlert(err)
}

// speaksPlaintext reports whether a ZooKeeper server at addr responds to the "srvr" command in plaintext, even if only
// to refuse it.
func speaksPlaintext(ctx context.Context, addr string) bool {
	answer, err := fourletter.Query(ctx, addr, "srvr")
	return errors.Is(err, fourletter.ErrNotAllowed) || strings.Contains(strings.ToLower(answer), "zookeeper")
}

// isAlert reports whether err is a TLS alert from the server. Package crypto/tls exports no type for it.
func isAlert(err error) bool {
	op, ok := errors.AsType[*net.OpError](err)
	return ok && op.Op == "remote error"
}

var errNotTLS = errors.New("the server did not answer the TLS handshake")

// explainTLS returns an error that explains why a TLS handshake failed with err. If certRequested is true, the server
// asked for a client certificate during the handshake.
func (d *Dialer) explainTLS(err error, certRequested bool) error {
	invalid, unverified := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case errors.As(err, new(x509.HostnameError)):
		return fmt.Errorf("the server's certificate does not match the host name (%w); "+
			"connect by a name in the certificate, or use --tls-skip-hostname", invalid.Err)
	case errors.As(err, new(x509.UnknownAuthorityError)):
		return fmt.Errorf("the server's certificate is not signed by a trusted CA; use --tls-ca with the certificate of its issuer, %q",
			invalid.UnverifiedCertificates[0].Issuer)
	case unverified:
		return fmt.Errorf("the server's certificate is not valid: %w", invalid.Err)
	case errors.Is(err, context.DeadlineExceeded):
		return fmt.Errorf("the TLS handshake did not finish within %v", tlsTimeout)
	case certRequested && d.security.Cert == nil:
		return fmt.Errorf("the server asked for a client certificate and ended the connection (%v); use --tls-cert and --tls-key", err)
	case certRequested:
		return fmt.Errorf("the server ended the connection after it received the client certificate (%v); "+
			"check that the certificate is valid and that the server's ssl.trustStore has its CA", err)
	case isAlert(err):
		return fmt.Errorf("the server rejected the TLS handshake: %w", err)
	}
	return fmt.Errorf("%w: %w", errNotTLS, err)
}

// explainHandshake returns an error that explains why opening a session on nc failed with err.
func (d *Dialer) explainHandshake(nc net.Conn, err error) error {
	// In TLS 1.3, the client finishes its handshake before the server checks the client certificate, so a rejected
	// certificate is not noticed until the first read.
	if conn, ok := nc.(tlsConn); ok && conn.certRequested && isAlert(err) {
		return d.explainTLS(err, true)
	}
	return fmt.Errorf("connected, but no session was opened: %w", err)
}

// errAuthRequired is ZooKeeper's SessionClosedRequireAuth, with which a server answers the first request of a session
// that has not authenticated in the required way.
const errAuthRequired zk.Error = -124

// CheckAccepted sends a read request and returns an error if it fails, as it does when the server requires an
// authentication scheme that the session has not used. A request that an ACL denies counts as accepted.
func (s *Session) CheckAccepted() error {
	_, _, err := s.Do(&wire.ExistsRequest{Path: "/"})
	switch {
	case errors.Is(err, errAuthRequired):
		return errors.New("the server requires SASL (sessionRequireClientSASLAuth), which Lockstep does not support, " +
			"or another scheme in enforce.auth.schemes; for digest, use --auth-file or LOCKSTEP_ZK_AUTH")
	case errors.Is(err, zk.ErrNoAuth):
		return nil
	}
	return err
}

// Denied returns an error that wraps [zk.ErrNoAuth] and explains why the ACL of path denied a request. A server accepts
// any digest password, so such a denial is the only sign of a wrong password.
func (d *Dialer) Denied(path string) error {
	if d.HasDigests() {
		return fmt.Errorf("%w: the ACL of %s denies access with these credentials; the user name or password is wrong, or the user lacks permission", zk.ErrNoAuth, path)
	}
	return fmt.Errorf("%w: the ACL of %s denies access; for a digest ACL, use --auth-file or LOCKSTEP_ZK_AUTH (SASL is not supported)", zk.ErrNoAuth, path)
}

// wsaConnReset is WSAECONNRESET, which Windows reports in place of ECONNRESET.
const wsaConnReset = syscall.Errno(10054)

// Dropped reports whether err means that the server closed or reset a connection. ZooKeeper does this to a new
// connection, without giving a reason, if it has no quorum or if the client's address has reached maxClientCnxns.
func Dropped(err error) bool {
	return slices.ContainsFunc([]error{io.EOF, syscall.ECONNRESET, syscall.EPIPE, wsaConnReset},
		func(target error) bool { return errors.Is(err, target) })
}

// Server settings.
const (
	MaxClientCnxns       = "maxClientCnxns"       // limits the connections from one address
	ExtendedTypesEnabled = "extendedTypesEnabled" // enables TTL znodes
)

// LimitError reports that the servers' configuration or version does not allow a run to continue.
type LimitError struct {
	Setting string // name of the setting in zoo.cfg, or "" if a server is too old
	message string
}

func (e *LimitError) Error() string { return e.message }

// NewLimitError returns a [*LimitError] that blames a setting.
func NewLimitError(setting, message string) error { return &LimitError{setting, message} }

// ConnectionLimitError returns the [*LimitError] for a connection that the server at addr dropped while it served others.
// demand is a clause that says how many connections the run needs.
func ConnectionLimitError(addr, demand string) error {
	return NewLimitError(MaxClientCnxns, fmt.Sprintf("%s refused a connection while the ensemble was serving others; "+
		"the likely cause is %s, which limits the connections from one address (60 by default); %s", addr, MaxClientCnxns, demand))
}
