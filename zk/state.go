package zk

// StateWatcher is a Client that reports changes of its connection state.
type StateWatcher interface {
	Client
	// AwaitSession blocks until the client has connected for the first time.
	AwaitSession()
	// Reconnected reports whether the session has ever been resumed on a new connection.
	Reconnected() bool
	// WatchState returns a source that fires when the client next enters one of the states, and stays fired.
	// With includeCurrent, it fires at once if the client is already in one of them.
	WatchState(includeCurrent bool, states ...State) Source
}
