package conformance

import "fmt"

// numClients is the number of clients in a sequence. Each has at most one open session.
const numClients = 4

// A testStep is one action in a sequence. It is valid in every state, so that shrinking can remove earlier steps: it
// applies to the first eligible client, starting at the index in its Client field.
type testStep interface {
	// run performs the step on both servers.
	run(s *sequence) error
	String() string
}

type (
	// sendStep pipelines requests on a client's connection.
	sendStep struct {
		Client   int
		Requests []request
	}
	// openStep opens a session for a client that has none, if there is such a client.
	openStep struct{ Requests []request }
	// disconnectStep closes a client's connection and leaves its session open.
	disconnectStep struct{ Client int }
	// reconnectStep reconnects a client that has or had a session, even if it is still connected.
	reconnectStep struct {
		Client   int
		Password passwordKind
		LastZxid lastZxidKind
		Requests []request
	}
	// expireStep reconnects a client with a short timeout and leaves it idle until its session expires. If Disconnect
	// is set, the client also closes its connection.
	expireStep struct {
		Client     int
		Disconnect bool
		Requests   []request
	}
	// rawConnectStep opens a connection that belongs to no client and sends Body as its first frame.
	rawConnectStep struct{ Body []byte }
	// rawStep sends bytes that are not a valid request frame.
	rawStep struct {
		Client int
		Bytes  []byte
	}
)

// passwordKind selects the password that a reconnecting client sends.
type passwordKind uint8

const (
	passwordCorrect passwordKind = iota
	passwordWrong
	passwordZeros
	passwordShort
	passwordNull
)

// lastZxidKind selects the last seen zxid that a reconnecting client reports.
type lastZxidKind uint8

const (
	zxidNone lastZxidKind = iota
	zxidCurrent
	zxidFuture
)

func (step sendStep) String() string { return requestsText(step.Requests) }

func (o openStep) String() string { return withRequests("open a session", o.Requests) }

func (c disconnectStep) String() string { return "cut the connection" }

func (r reconnectStep) String() string {
	text := "reconnect"
	if r.Password != passwordCorrect {
		text += " with " + [...]string{"", "a wrong password", "zeros for a password", "a short password", "no password"}[r.Password]
	}
	switch r.LastZxid {
	case zxidNone:
		text += " with last zxid 0"
	case zxidFuture:
		text += " with a future zxid"
	}
	return withRequests(text, r.Requests)
}

func (e expireStep) String() string {
	text := "stay idle"
	if e.Disconnect {
		text = "disconnect"
	}
	return withRequests(text+" until expiry", e.Requests)
}

func (s rawConnectStep) String() string {
	return fmt.Sprintf("a connection that begins with %x", s.Body)
}

func (r rawStep) String() string { return fmt.Sprintf("bytes %x", r.Bytes) }

func withRequests(text string, requests []request) string {
	if len(requests) == 0 {
		return text
	}
	return text + ", and\n" + requestsText(requests)
}
