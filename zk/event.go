package zk

// EventType is the kind of a watch event. The values match the wire protocol.
type EventType int32

const (
	EventSession                EventType = -1 // the session's state changed; the event has no path
	EventCreated                EventType = 1
	EventDeleted                EventType = 2
	EventDataChanged            EventType = 3
	EventChildrenChanged        EventType = 4
	EventDataWatchRemoved       EventType = 5 // removeWatches removed a data watch
	EventChildWatchRemoved      EventType = 6
	EventPersistentWatchRemoved EventType = 7
)

var eventNames = map[EventType]string{
	EventSession: "Session", EventCreated: "Created", EventDeleted: "Deleted",
	EventDataChanged: "DataChanged", EventChildrenChanged: "ChildrenChanged",
	EventDataWatchRemoved: "DataWatchRemoved", EventChildWatchRemoved: "ChildWatchRemoved",
	EventPersistentWatchRemoved: "PersistentWatchRemoved",
}

func (t EventType) String() string { return codeName(eventNames, t, "event") }

// An Event is the notification delivered by a watch.
type Event struct {
	Type  EventType
	State State
	Path  string
	// Zxid identifies the transaction that fired the watch. It is 0 unless a simulated ZooKeeper 3.9 produced the event.
	Zxid int64
}

func (e Event) String() string {
	if e.Type == EventSession {
		return e.State.String()
	}
	return e.Type.String() + " " + e.Path
}
