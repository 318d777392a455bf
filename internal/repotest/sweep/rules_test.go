package sweep

import (
	"maps"
	"slices"

	"lockstep/trace"
)

// A kind is a group of statements that the report counts together.
type kind struct{ surface, topic string }

// The topics of statements.
const (
	holding   = "who holds"
	waiting   = "who waits"
	notifying = "who was notified"
	deleting  = "what was created or deleted"
	failing   = "faults and failures"
	counting  = "counts"
	timing    = "times"
	answering = "answers"
	ordering  = "order"
	omitting  = "omissions"
	blaming   = "why a client waits"
	unchecked = "no rule"
)

// A rule says when the messages with some keys are true.
type rule struct {
	topic string
	keys  string // separated by spaces
	holds func(claim) bool
}

// happened returns a check that each node in an argument has an incident with one of the verbs in the step.
func happened(arg string, verbs ...verb) func(claim) bool {
	return func(c claim) bool { return c.each(arg, did(c.during, verbs...)) }
}

// is returns a check that each node in an argument is in a state.
func is(arg string, state func(*fold, string) bool) func(claim) bool {
	return func(c claim) bool { return c.each(arg, func(name string) bool { return state(c.fold, name) }) }
}

// isAt is like is, for a state that the history gives.
func isAt(arg string, state func(moment, trace.Node) bool) func(claim) bool {
	return func(c claim) bool { return c.eachNode(arg, func(n trace.Node) bool { return state(c.m, n) }) }
}

// includes returns a check of the statements in an argument.
func includes(arg string, s *surface) func(claim) bool {
	return func(c claim) bool { return c.includes(arg, s) }
}

// areAll returns a check that an argument names exactly the nodes that are in a state.
func areAll(arg string, state func(*fold, string) bool) func(claim) bool {
	return func(c claim) bool {
		return c.exactly(arg, c.clients(func(name string) bool { return state(c.fold, name) }))
	}
}

func isStale(f *fold, client string) bool { return f.believes(client) && !f.uncontested(client) }
func isGranted(f *fold, client string) bool {
	return f.believes(client) && (f.hasEntry(client) || holdsByData(f, client))
}
func isPending(f *fold, client string) bool { return f.wants(client) || f.waits(client) }
func isDown(f *fold, node string) bool      { return f.procs[node].Health != trace.Alive }
func hasFailed(f *fold, client string) bool { return f.procs[client].Phase == trace.Failed }

func isPaused(m moment, n trace.Node) bool       { return m.proc(n).Health == trace.Paused }
func isDisconnected(m moment, n trace.Node) bool { return m.proc(n).ConnState == trace.Disconnected }
func isExpired(m moment, n trace.Node) bool      { return m.session(n).State == trace.SessionTimeout }

// holdsByData reports whether a client was the last to set some znode's data and has never lost a znode, like the holder
// of a compare-and-set lock.
func holdsByData(f *fold, client string) bool {
	return slices.Contains(slices.Collect(maps.Values(f.writers)), client) && !did(f.incidents, losesZnode)(client)
}

// believedInStep reports whether a client thought that it held a lock at some point of the step.
func believedInStep(c claim) bool {
	return c.each("who", func(name string) bool {
		return c.believes(name) || did(c.during, acquires, releases, fails, learnsOfExpiry)(name)
	})
}

// situationRules cover the text that replaces withdrawn narration.
var situationRules = []rule{
	{holding, "holds", is("who", isGranted)},
	{holding, "thinks", is("who", isStale)},
	{holding, "split", is("who", isGranted)},
	{notifying, "wakes", is("who", isWaking)},
	{waiting, "requests", is("who", (*fold).wants)},
	{waiting, "waits", is("who", (*fold).waits)},
	{holding, "holds thinks split requests", func(c claim) bool { return (c.arg("lock") == "a lock") == (len(c.permits) > 1) }},
	{waiting, "nobody", func(c claim) bool {
		return len(c.clients(func(name string) bool { return c.wants(name) && c.waits(name) })) == 0
	}},
}
