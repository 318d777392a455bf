package remote

import "strings"

// Verb is the operation that a request selects.
type Verb string

const (
	Report Verb = "status" // return the ensemble's status
	Break  Verb = "break"  // inject a fault into servers or client connections
	Stop   Verb = "stop"   // stop the ensemble; the reply is sent after it has stopped
)

// Request is a message to the owner of an ensemble.
type Request struct {
	Do    Verb   `json:"do"`
	Fault string `json:"fault,omitempty"` // for Break, a fault in script syntax, such as "crash leader"
}

// Reply is the owner's response to a Request.
type Reply struct {
	Done   string  `json:"done,omitempty"`   // description of the result of a Break or Stop request
	Error  string  `json:"error,omitempty"`  // reason why the request failed
	Status *Status `json:"status,omitempty"` // set in the reply to Report
}

// Status describes an ensemble.
type Status struct {
	Name     string         `json:"name"`
	Starting bool           `json:"starting,omitempty"` // if set, the fields below are empty except for Owner
	Owner    int            `json:"owner_pid"`
	Connect  string         `json:"connect"` // connection string for clients; see ConnectString
	Dir      string         `json:"dir"`
	TickMS   int64          `json:"tick_ms"`
	Servers  []ServerStatus `json:"servers"`
	Cut      [][2]Server    `json:"cut"`
}

// ServerStatus describes one server. Mode, Zxid, Connections and Sessions are zero unless it is serving requests.
type ServerStatus struct {
	Name        Server `json:"name"`
	Addr        string `json:"addr"` // address for clients
	PID         int    `json:"pid"`
	State       string `json:"state"` // "running", "paused", "killed" or "ended by itself"
	Mode        string `json:"mode,omitempty"`
	Zxid        string `json:"zxid,omitempty"` // in hexadecimal, such as 0x100000002
	Connections int    `json:"connections"`
	Sessions    int    `json:"sessions"`        // -1 if the server does not report them
	Error       string `json:"error,omitempty"` // reason why a running server is not serving
}

// ConnectString returns the zk:// connection string for the given server addresses.
func ConnectString(addrs []string) string { return "zk://" + strings.Join(addrs, ",") }
