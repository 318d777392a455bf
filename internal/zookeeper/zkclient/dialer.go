package zkclient

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"time"

	"lockstep/internal/zookeeper/fourletter"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// tlsTimeout limits a TLS handshake. It is long because a server may have to perform one for every client of a run at
// the same time.
const tlsTimeout = 10 * time.Second

// A Dialer connects to servers with the credentials and TLS settings of an ensemble. A nil Dialer connects in plaintext
// and without credentials.
type Dialer struct {
	security Security
	tls      *tls.Config   // nil for plaintext
	patience time.Duration // replaces ioTimeout, unless it is 0
}

// NewDialer returns a dialer, or an error if a certificate or key is invalid.
func NewDialer(s Security) (d *Dialer, err error) {
	d = &Dialer{security: s}
	if s.TLS {
		if d.tls, err = s.tlsConfig(); err != nil {
			return nil, err
		}
	}
	return d, nil
}

// Security returns the dialer's settings, including its secrets.
func (d *Dialer) Security() Security {
	if d == nil {
		return Security{}
	}
	return d.security
}

// WithDigests returns a dialer like d that also sends the given digest credentials.
func (d *Dialer) WithDigests(digests [][]byte) *Dialer {
	var extended Dialer
	if d != nil {
		extended = *d
	}
	extended.security.Digests = slices.Concat(extended.security.Digests, digests)
	return &extended
}

// WithPatience returns a dialer like d whose sessions wait up to the given time for each response.
func (d *Dialer) WithPatience(limit time.Duration) *Dialer {
	patient := d.WithDigests(nil)
	patient.patience = limit
	return patient
}

func (d *Dialer) timeout() time.Duration {
	if d == nil || d.patience == 0 {
		return ioTimeout
	}
	return d.patience
}

// ExplainCreate adds the likely cause to a server's refusal to create a znode.
func (d *Dialer) ExplainCreate(path string, err error) error {
	switch {
	case errors.Is(err, zk.ErrNoNode):
		return fmt.Errorf("%w: %s does not exist", err, zk.Parent(path))
	case errors.Is(err, zk.ErrNoAuth):
		return d.Denied(zk.Parent(path))
	}
	return err
}

// UsesTLS reports whether the dialer connects with TLS.
func (d *Dialer) UsesTLS() bool { return d.Security().TLS }

// HasDigests reports whether the dialer has digest credentials.
func (d *Dialer) HasDigests() bool { return len(d.Security().Digests) > 0 }

// Connect connects to a server, with TLS if it is configured, but does not open a session. The timeout does not include
// the TLS handshake.
func (d *Dialer) Connect(ctx context.Context, addr string, timeout time.Duration) (net.Conn, error) {
	nc, err := (&net.Dialer{Timeout: timeout}).DialContext(ctx, "tcp", addr)
	if err != nil || !d.UsesTLS() {
		return nc, err
	}
	config := d.tls.Clone()
	config.ServerName, _, _ = net.SplitHostPort(addr)
	certRequested := false
	config.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
		certRequested = true
		if len(config.Certificates) == 0 {
			return &tls.Certificate{}, nil
		}
		return &config.Certificates[0], nil
	}
	conn := tls.Client(nc, config)
	limited, cancel := context.WithTimeout(ctx, tlsTimeout)
	defer cancel()
	switch err := conn.HandshakeContext(limited); {
	case err == nil:
		return tlsConn{conn, certRequested}, nil
	case ctx.Err() != nil:
		nc.Close()
		return nil, ctx.Err()
	default:
		nc.Close()
		return nil, d.explainTLS(err, certRequested)
	}
}

// tlsConn is an established TLS connection.
type tlsConn struct {
	*tls.Conn
	certRequested bool // the server asked for a client certificate
}

// Close closes the socket without sending a TLS close_notify alert. Sending one could block while the caller holds a
// mutex.
func (c tlsConn) Close() error { return c.NetConn().Close() }

// CloseWrite half-closes the socket, also without a closing alert.
func (c tlsConn) CloseWrite() error { return c.NetConn().(*net.TCPConn).CloseWrite() }

// Dial connects to a server, opens a session and sends the dialer's credentials. If req names an existing session, that
// session is moved to the new connection. If onEvent is not nil, it is called for each watch event.
func (d *Dialer) Dial(ctx context.Context, addr string, req wire.ConnectRequest, onEvent func(zk.Event)) (*Session, error) {
	nc, err := d.Connect(ctx, addr, d.timeout())
	if err != nil {
		return nil, err
	}
	s, err := d.Open(ctx, nc, req, onEvent)
	if err == nil {
		s.dialedAddr = addr
	}
	return s, err
}

// Handshake reads the reply to a connect request from r and returns its body. If the server has accepted the session,
// Handshake also writes the dialer's credentials to w and waits for their acknowledgement. It does so for a resumed
// session too, because credentials belong to a connection.
func (d *Dialer) Handshake(r io.Reader, w io.Writer) ([]byte, error) {
	body, err := wire.ReadFrame(r, wire.MaxFrame)
	if err != nil {
		return nil, err
	}
	if reply, err := wire.DecodeConnectReply(body); err != nil || reply.Session == 0 {
		return body, err
	}
	for _, digest := range d.Security().Digests {
		if err := authenticate(r, w, digest); err != nil {
			return nil, fmt.Errorf("digest authentication failed: %w", err)
		}
	}
	return body, nil
}

func authenticate(r io.Reader, w io.Writer, digest []byte) error {
	if _, err := w.Write(wire.AppendFrame(nil, wire.AppendRequest(nil, wire.XidAuth, &wire.AuthRequest{Scheme: "digest", Auth: digest}))); err != nil {
		return err
	}
	body, err := wire.ReadFrame(r, wire.MaxFrame)
	if err != nil {
		return err
	}
	switch hdr, err := wire.DecodeHeader(body); {
	case err != nil:
		return err
	case hdr.Err != zk.OK:
		return hdr.Err
	case hdr.Xid != wire.XidAuth:
		return errors.New("unsolicited reply")
	}
	return nil
}

// Query is like [fourletter.Query], but uses the dialer's TLS settings.
func (d *Dialer) Query(ctx context.Context, addr, command string) (string, error) {
	nc, err := d.Connect(ctx, addr, 0)
	if err != nil {
		return "", err
	}
	return fourletter.QueryConn(ctx, nc, command)
}
