package rdcore

import (
	"maps"
	"slices"
	"strings"

	"lockstep/internal/redis"
)

// A Core holds one server's keys and subscribers. It is not safe for concurrent use. Arguments named now are the
// server's wall clock in Unix milliseconds, which may go backward.
type Core struct {
	keys     map[string]*value
	channels subscriberMap
	scripts  map[string]string // script sources by SHA-1
	watches  map[watch]bool    // the value is true once the watched key has changed
	waiters  []waiter          // blocked clients, longest waiting first
	replica  bool
	observer Observer
	tracer   func(command string)

	// State of the current call.
	now       int64
	client    int64
	readyKeys []string // lists that were written while clients were blocked
	applying  bool     // the writes being executed were replicated from the master
	outcome   CommandResult
}

// A value is the data stored at a key.
type value struct {
	kind     Kind
	members  []member // elements of a list, set or sorted set; never empty once stored
	text     string
	hash     map[string]string // nil for other kinds; never empty once stored
	volatile bool              // the key has a TTL
	expires  int64             // last millisecond in which the key exists
}

// A CommandResult holds the reply to a command, and what else the server must send.
type CommandResult struct {
	Reply redis.Reply
	// Effects holds the writes that replicas must apply, as one atomic batch.
	Effects [][]string
	// Pushes holds the messages for this server's subscribers, in order.
	Pushes []Push
	// Blocked reports that the client is blocked and has no reply yet. Unless the caller unblocks the client first, the
	// reply will be among the Wakeups of a later CommandResult.
	Blocked bool
	Wakeups []Wakeup
}

// A Push is a message to a subscriber.
type Push struct {
	To            int64 // id of the subscribed client
	Channel, Text string
}

// New returns a Core with no keys.
func New() *Core { return &Core{keys: map[string]*value{}} }

// Do executes a command, given as its name and arguments, without a client connection. It never blocks.
func (c *Core) Do(now int64, command ...string) CommandResult {
	return c.Serve(now, noClient, command...)
}

// noClient is the client id for commands that have no connection. Such commands never block.
const noClient = -1

// Serve is like [Core.Do], but executes the command for a connected client, which can also watch keys and block.
func (c *Core) Serve(now, client int64, command ...string) CommandResult {
	c.begin(now, false)
	c.client = client
	if t, ok := redis.ParseTransaction(command); ok {
		c.outcome.Reply = c.exec(t)
	} else {
		c.outcome.Reply = c.run(command)
	}
	if c.outcome.Reply.Kind == redis.Nil && client != noClient && redis.IsBlockingPop(strings.ToUpper(command[0])) {
		c.waiters, c.outcome.Blocked = append(c.waiters, waiter{client, command}), true
	}
	c.wakeWaiters()
	return c.outcome
}

// Apply executes writes replicated from the master and returns the messages for subscribers.
func (c *Core) Apply(now int64, effects [][]string) []Push {
	c.begin(now, true)
	for _, e := range effects {
		c.run(e)
	}
	return c.outcome.Pushes
}

func (c *Core) begin(now int64, applying bool) {
	c.now, c.applying, c.outcome = now, applying, CommandResult{}
}

// SetReplica makes the server a replica or a master. A new server is a master. A replica rejects writes from clients,
// and deletes an expired key only when its master does.
func (c *Core) SetReplica(replica bool) { c.replica = replica }

// propagate records a write for the replicas, unless the write itself was replicated from the master.
func (c *Core) propagate(command ...string) {
	if !c.applying {
		c.outcome.Effects = append(c.outcome.Effects, command)
	}
}

// notifyChanged reports a write to watching clients, blocked clients and the observer.
func (c *Core) notifyChanged(key string, v *value) {
	c.touch(key)
	if v.kind == ListKind && len(c.waiters) > 0 {
		c.readyKeys = append(c.readyKeys, key)
	}
	c.reportKey(key, v)
}

// reportKey passes a key's state to the observer.
func (c *Core) reportKey(key string, v *value) {
	if c.observer != nil {
		c.observer.KeyChanged(key, v.describe())
	}
}

func (v *value) describe() Key {
	key := Key{Kind: v.kind, Text: v.text, Fields: len(v.hash) + len(v.members), Volatile: v.volatile, Expires: v.expires}
	if v.kind == StringKind {
		return key
	}
	parts := make([]string, 0, key.Fields)
	for _, field := range slices.Sorted(maps.Keys(v.hash)) {
		parts = append(parts, field+"="+v.hash[field])
	}
	for _, m := range v.members {
		if v.kind == SortedSetKind {
			m.name += "=" + formatScore(m.score)
		}
		parts = append(parts, m.name)
	}
	key.Text = strings.Join(parts, " ")
	return key
}

// deleteKey removes a key and notifies watching clients and the observer.
func (c *Core) deleteKey(key string, expired bool) {
	c.touch(key)
	delete(c.keys, key)
	if c.observer != nil {
		c.observer.KeyDeleted(key, expired)
	}
}

// EntryCount returns the number of keys, hash fields and members.
func (c *Core) EntryCount() int {
	n := len(c.keys)
	for _, v := range c.keys {
		n += len(v.hash) + len(v.members)
	}
	return n
}
