package zkclient

import "fmt"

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
