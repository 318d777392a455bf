package trace

// Counts holds the message totals of a run. Requests, Failed, Notices and Messages cover only the lock's own traffic.
// Session maintenance is counted separately, so that the counts of simulated and real runs can be compared.
type Counts struct {
	Requests [numOps]int // number of requests, indexed by Op
	// Failed is the number of unsuccessful replies, indexed by Op. It includes errors as well as Redis commands and SQL
	// statements that were refused; see [Purpose.RefusalReason].
	Failed   [numOps]int
	Notices  int // watch events and Redis pub/sub messages
	Messages int // requests, replies and notices
	Pings    int
	Peer     int // server-to-server messages, excluding heartbeats
	Opened   int // sessions opened
	Closed   int // sessions closed by their client
	Expired  int // sessions that expired, and keys or rows whose lease expired
}

// Total returns the number of requests of all kinds.
func (c *Counts) Total() int {
	total := 0
	for _, n := range c.Requests {
		total += n
	}
	return total
}

// Ops returns every operation that a client can request, in a fixed order.
func Ops() []Op {
	ops := make([]Op, 0, numRequests-1)
	for op := NoOp + 1; op < numRequests; op++ {
		ops = append(ops, op)
	}
	return ops
}

// Event adds e to the counts.
func (c *Counts) Event(e *Event) { c.addEvent(e, 1) }

// addEvent adds e to the counts if delta is 1, and subtracts it if delta is -1. A message is counted when it is sent.
func (c *Counts) addEvent(e *Event, delta int) {
	switch e.Kind {
	case Send:
		c.addMessage(e.Msg.Tag(), delta)
	case Expired:
		c.Expired += delta
	}
}

func (c *Counts) addMessage(m Tag, delta int) {
	switch m.Class {
	case Request:
		c.Requests[m.Op] += delta
		c.Messages += delta
	case Reply:
		c.Messages += delta
		if m.Failed {
			c.Failed[m.Op] += delta
		}
	case Notice:
		c.Notices += delta
		c.Messages += delta
	case Ping:
		c.Pings += delta
	case Peer:
		c.Peer += delta
	case Opened:
		if m.New {
			c.Opened += delta
		}
	case Closed:
		c.Closed += delta
	}
}

// Tag holds the attributes of a message that are needed to count it.
type Tag struct {
	Class  Class
	Op     Op   // the operation that the message requests, answers or reports
	Failed bool // the message is a reply with an error or a refusal; see Msg.Err
	New    bool // the message confirms that a new session was opened
	Again  bool // the message is part of a retry or renewal; see Msg.Again
}

// Routine reports whether the message is a heartbeat or a repetition. Routine messages do not keep a run from ending.
func (t Tag) Routine() bool { return t.Again || t.Class.Heartbeat() }

// Tag returns the attributes of m that are needed to count it.
func (m *Msg) Tag() Tag {
	return Tag{m.Class, m.Op, m.Err != "", m.Class == Opened && m.Err == "" && m.New, m.Again}
}
