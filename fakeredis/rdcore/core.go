package rdcore

import (
	"maps"
	"slices"
	"strings"

	"lockstep/internal/rediscmd"
	"lockstep/redis"
)

// Core is one server's keys and subscribers. It is not safe for concurrent use. Times, always
// called now, are milliseconds of the server's wall clock since 1970, and may go back.
type Core struct {
	keys     map[string]*value
	channels channels
	scripts  map[string]string // by SHA-1
	watches  map[watch]bool    // true once the key has changed
	waiters  []waiter          // longest waiting first
	replica  bool
	observer Observer
	tracer   func(command string)

	// Of the call at hand.
	now      int64
	client   int64
	ready    []string // lists that were written while clients were blocked
	applying bool     // what comes from the master
	outcome  Outcome
}

// value is what there is at a key.
type value struct {
	kind     Kind
	members  []member // of a list, set or sorted set; never empty
	text     string
	hash     map[string]string // nil for other kinds; never empty
	volatile bool              // it expires
	expires  int64             // the last millisecond in which it is there
}

// Outcome is what came of a command.
type Outcome struct {
	Reply redis.Reply
	// Effects are the writes that replicas must be told of, together, or none.
	Effects [][]string
	// Pushes are the messages to this server's own subscribers, in order.
	Pushes []Push
	// Blocked means that there is no reply yet. A later outcome has it among its Wakeups.
	Blocked bool
	Wakeups []Wakeup
}

// Push is a message to a subscriber.
type Push struct {
	To            int64
	Channel, Text string
}

// New makes a server that has nothing.
func New() *Core { return &Core{keys: map[string]*value{}} }

// Do carries out a command that a client sent: its name and what follows.
func (c *Core) Do(now int64, command ...string) Outcome {
	return c.Serve(now, noClient, command...)
}

// noClient is the sender of commands that have no connection. They never block.
const noClient = -1

// Serve is Do for a connected client, which can also watch keys and block.
func (c *Core) Serve(now, client int64, command ...string) Outcome {
	c.begin(now, false)
	c.client = client
	if t, ok := rediscmd.ParseTransaction(command); ok {
		c.outcome.Reply = c.exec(t)
	} else {
		c.outcome.Reply = c.run(command)
	}
	if c.outcome.Reply.Kind == redis.Nil && client != noClient && rediscmd.IsBlockingPop(strings.ToUpper(command[0])) {
		c.waiters, c.outcome.Blocked = append(c.waiters, waiter{client, command}), true
	}
	c.wakeWaiters()
	return c.outcome
}

// Apply carries out what the master did.
func (c *Core) Apply(now int64, effects [][]string) []Push {
	c.begin(now, true)
	for _, e := range effects {
		c.run(e)
	}
	return c.outcome.Pushes
}

func (c *Core) begin(now int64, applying bool) {
	c.now, c.applying, c.outcome = now, applying, Outcome{}
}

// SetReplica makes the server a replica, which refuses its clients' writes and waits for its
// master's word to delete a key whose time has come, or a master, which it is at first.
func (c *Core) SetReplica(replica bool) { c.replica = replica }

// effect notes a write that has happened.
func (c *Core) effect(command ...string) {
	if !c.applying {
		c.outcome.Effects = append(c.outcome.Effects, command)
	}
}

// changed records a write for watchers, blocked clients and the observer.
func (c *Core) changed(key string, v *value) {
	c.touch(key)
	if v.kind == ListKind && len(c.waiters) > 0 {
		c.ready = append(c.ready, key)
	}
	c.show(key, v)
}

// show tells the observer of a key's state.
func (c *Core) show(key string, v *value) {
	if c.observer != nil {
		c.observer.KeyChanged(key, v.describe())
	}
}

func (v *value) describe() Key {
	shown := Key{Kind: v.kind, Text: v.text, Fields: len(v.hash) + len(v.members), Volatile: v.volatile, Expires: v.expires}
	if v.kind == StringKind {
		return shown
	}
	parts := make([]string, 0, shown.Fields)
	for _, field := range slices.Sorted(maps.Keys(v.hash)) {
		parts = append(parts, field+"="+v.hash[field])
	}
	for _, m := range v.members {
		if v.kind == SortedSetKind {
			m.name += "=" + formatScore(m.score)
		}
		parts = append(parts, m.name)
	}
	shown.Text = strings.Join(parts, " ")
	return shown
}

// drop takes a key away.
func (c *Core) drop(key string, expired bool) {
	c.touch(key)
	delete(c.keys, key)
	if c.observer != nil {
		c.observer.KeyDeleted(key, expired)
	}
}
