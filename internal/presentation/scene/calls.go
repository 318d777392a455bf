package scene

import (
	"cmp"
	"slices"

	"lockstep/internal/i18n"
	"lockstep/trace"
)

const (
	// maxListedCalls limits [Calls.Listed]. No screen has room for more.
	maxListedCalls = 48
	// maxNamedSenders is the number of clients up to which a shared call names each.
	maxNamedSenders = 5
)

// Calls accounts for every request that one screen adds to the count of requests: each is either listed or counted as unlisted.
type Calls struct {
	Listed   []Command // in the order in which the servers ran them
	Unlisted int       // the number of other requests

	omitsOnlyRoutine bool // each unlisted request leaves the lock as it is, as a retry, a renewal or an UNSUBSCRIBE does
	loss             Loss // what the unlisted calls include, apart from such requests
}

// Command is a ZooKeeper request, Redis command or SQL statement. It can stand for several requests: clients that make the same
// calls share them, and a client can send one to several servers, or several times in a row.
type Command struct {
	Client  trace.Node `json:"client"` // the first of its senders
	Text    string     `json:"text"`
	Brief   string     `json:"-"`       // Text without most of its arguments
	Outcome string     `json:"outcome"` // the replies, or what has become of the messages; "" if the senders got different names or lists

	senders   []trace.Node
	label     string // names the senders
	subject   string // the key or the directory of znodes that it is about
	times     int    // how often each sender makes the call
	sent      []int  // the events that send its requests, unless isEarlier is set
	isEarlier bool   // an earlier screen has counted it, and only its outcome is new
	isRoutine bool   // Outcome is a success that the picture shows too, so a short form can omit it

	changesLock bool // see [exchange.changesLock]
}

// Sent returns the events that send the listed requests, apart from those that an earlier screen has counted.
func (cs Calls) Sent() (events []int) {
	for _, c := range cs.Listed {
		events = append(events, c.sent...)
	}
	return events
}

// Calls returns the calls of the screen at c, if the previous screen was that after the first since events.
func (l *Layout) Calls(c *trace.Cursor, since int) Calls {
	return l.newBuilder(c, c.State().At).calls(since)
}

// WithCalls is like [Layout.At], and adds the result of [Layout.Calls] to the scene.
func (l *Layout) WithCalls(c *trace.Cursor, from, since int) *Scene {
	s := l.At(c, from)
	if !l.growing && !s.HasOnlyAccount() { // the picture of a challenge has no room for them
		s.UsesCommands = true
		s.calls = l.Calls(c, since)
		s.Commands = s.calls.Listed
	}
	return s
}

// CallsOf returns the calls of a scene from [Layout.WithCalls].
func CallsOf(s *Scene) Calls { return s.calls }

func (b *builder) calls(since int) Calls {
	before := b.trace.Cursor()
	before.Seek(since)
	counted := b.cursor.State().Counts.Total() - before.State().Counts.Total()
	if b.isPastIndex() {
		return Calls{Unlisted: counted}
	}
	current := b.currentExchanges(since)
	var commands []Command
	if b.hasKeys {
		commands = b.describeCommands(current, since)
	} else {
		commands = b.describeRequests(current, since)
	}
	var calls Calls
	calls.Listed = b.share(mergeRepetitions(commands))
	calls.omitsOnlyRoutine = b.hasKeys
	calls.Unlisted = counted - len(calls.Sent())
	return calls.limitedTo(maxListedCalls)
}

// currentExchanges returns the exchanges that have begun or ended since an event, in the order in which the servers ran them.
func (b *builder) currentExchanges(since int) (current []*exchange) {
	end := b.cursor.N()
	for _, x := range b.exchanges.all {
		before, now := x.progressAt(since), x.progressAt(end)
		isNews := before == unsent || now != pending // the arrival of a request adds nothing to "in flight"
		if before != now && isNews {
			current = append(current, x)
		}
	}
	ranAt := func(x *exchange) int { return min(x.arrived, x.lost, end) } // a request in flight comes last
	slices.SortStableFunc(current, func(x, y *exchange) int { return cmp.Compare(ranAt(x), ranAt(y)) })
	return current
}

// newCommand returns the call that a client makes with one or more exchanges. It is yet to be described.
func (b *builder) newCommand(exchanges []*exchange, since int) Command {
	first := exchanges[0]
	c := Command{Client: first.client, senders: []trace.Node{first.client}, times: 1, isEarlier: first.sent < since}
	for _, x := range exchanges {
		c.changesLock = c.changesLock || x.changesLock(b.cursor.N())
		if x.sent >= since {
			c.sent = append(c.sent, x.sent)
		}
	}
	return c
}

// mergeRepetitions merges each call into the previous one of its client if they read the same.
func mergeRepetitions(commands []Command) (merged []Command) {
	latest := map[trace.Node]int{} // index in merged, by client
	for _, c := range commands {
		i, ok := latest[c.Client]
		if ok && merged[i].Text == c.Text && merged[i].Outcome == c.Outcome && merged[i].isEarlier == c.isEarlier {
			merged[i].times += c.times
			merged[i].changesLock = merged[i].changesLock || c.changesLock
			merged[i].sent = append(merged[i].sent, c.sent...)
			continue
		}
		latest[c.Client] = len(merged)
		merged = append(merged, c)
	}
	return merged
}

// share merges the calls of clients that do the same, one after another, into those of the first of them.
func (b *builder) share(commands []Command) []Command {
	var clients []trace.Node
	own := map[trace.Node][]*Command{}
	for i := range commands {
		c := &commands[i]
		if own[c.Client] == nil {
			clients = append(clients, c.Client)
		}
		own[c.Client] = append(own[c.Client], c)
	}
	isMerged := map[trace.Node]bool{}
	var first []*Command // the calls of the latest client that has done something else
	for _, n := range clients {
		if !slices.EqualFunc(first, own[n], (*Command).isLike) {
			first = own[n]
			continue
		}
		isMerged[n] = true
		for i, c := range first {
			c.absorb(own[n][i])
		}
	}
	commands = slices.DeleteFunc(commands, func(c Command) bool { return isMerged[c.Client] })
	for i := range commands {
		commands[i].label = b.nameSenders(commands[i].senders)
	}
	return commands
}

// isLike reports whether two calls differ only in names and values.
func (c *Command) isLike(other *Command) bool {
	return c.subject == other.subject && c.shortened(withoutRoutine).format() == other.shortened(withoutRoutine).format()
}

// absorb makes c stand for another client's call too. It keeps only what is true of both.
func (c *Command) absorb(other *Command) {
	c.senders = append(c.senders, other.senders...)
	c.sent = append(c.sent, other.sent...)
	c.changesLock = c.changesLock || other.changesLock
	if c.Text != other.Text {
		c.Text = c.Brief
	}
	if c.Outcome != other.Outcome {
		c.Outcome = ""
	}
}

func (b *builder) nameSenders(senders []trace.Node) string {
	if len(senders) > maxNamedSenders {
		return payloadText.T("calls.senders", "n", len(senders))
	}
	return i18n.JoinItems(b.trace.Names(slices.Sorted(slices.Values(senders)))...)
}
