package supervise

import "os"

// A Guard starts groups of processes. On Windows it has no process of its own, because the system kills each [Group]
// when the Go program exits. It cannot run servers or remove a directory.
type Guard struct{ Env []string }

// NewTempGuard returns the error of [CheckServers].
func NewTempGuard(string) (*Guard, string, error) { return nil, "", CheckServers() }

// NewGuard returns a guard. If dir is not "", it returns the error of [CheckServers].
func NewGuard(dir string, _ ...*os.File) (*Guard, error) {
	if dir != "" {
		return nil, CheckServers()
	}
	return &Guard{}, nil
}

// Start returns the error of [CheckServers].
func (*Guard) Start(string, string, ...string) (*Process, error) { return nil, CheckServers() }

// Close does nothing. Callers kill their groups.
func (*Guard) Close() error { return nil }
