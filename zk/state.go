package zk

// State is a session's state as seen by its client. The server's view may differ: a client that cannot reach any server
// is not notified that its session has expired.
type State int32

const (
	StateDisconnected State = 0
	StateConnected    State = 3
	StateAuthFailed   State = 4
	StateExpired      State = -112 // the server has expired the session; final unless the client opens a new one
	StateClosed       State = 7    // final: the client has closed the session
)

var stateNames = map[State]string{
	StateDisconnected: "disconnected", StateConnected: "connected", StateAuthFailed: "auth failed",
	StateExpired: "expired", StateClosed: "closed",
}

func (s State) String() string { return codeName(stateNames, s, "state") }

// StateWatcher is a Client that reports changes of its connection state.
type StateWatcher interface {
	Client
	// AwaitSession blocks until the client has connected for the first time.
	AwaitSession()
	// Reconnected reports whether the client has ever connected again, to resume its session or to replace it.
	Reconnected() bool
	// WatchState returns a source that fires when the client next enters one of the states, and stays fired.
	// With includeCurrent, it fires at once if the client is already in one of them.
	WatchState(includeCurrent bool, states ...State) Source
}
