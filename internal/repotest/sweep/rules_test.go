package sweep

import (
	"maps"
	"path"
	"slices"
	"strings"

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
)

// A rule says when the messages with some keys are true.
type rule struct {
	topic string
	keys  string // patterns for path.Match, separated by spaces
	holds func(claim) bool
}

func (r rule) covers(key string) bool {
	return slices.ContainsFunc(strings.Fields(r.keys), func(pattern string) bool { ok, _ := path.Match(pattern, key); return ok })
}

// happened returns a check that each node in an argument has an incident with one of the verbs in the step.
func happened(arg string, verbs ...verb) func(claim) bool {
	return func(c claim) bool { return c.each(arg, did(c.during, verbs...)) }
}

// is returns a check that each node in an argument is in a state.
func is(arg string, state func(*fold, string) bool) func(claim) bool {
	return func(c claim) bool { return c.each(arg, func(name string) bool { return state(c.fold, name) }) }
}

// areAll returns a check that an argument names exactly the nodes that are in a state.
func areAll(arg string, state func(*fold, string) bool) func(claim) bool {
	return func(c claim) bool {
		return c.exactly(arg, c.clients(func(name string) bool { return state(c.fold, name) }))
	}
}

// deletedInStep returns a check that each znode in an argument is deleted in the step.
func deletedInStep(arg string) func(claim) bool {
	return func(c claim) bool {
		names, _ := c.list(arg)
		return !slices.ContainsFunc(names, func(name string) bool { return len(about(c.during, losesZnode, name)) == 0 })
	}
}

func isStale(f *fold, client string) bool { return f.believes(client) && !f.uncontested(client) }
func isGranted(f *fold, client string) bool {
	return f.believes(client) && (f.hasEntry(client) || holdsByData(f, client))
}
func isPending(f *fold, client string) bool { return f.wants(client) || f.waits(client) }
func isDown(f *fold, node string) bool      { return f.procs[node].Life != trace.Alive }
func hasFailed(f *fold, client string) bool { return f.procs[client].Phase == trace.Failed }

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

var previewRules = []rule{
	{holding, "fact.acquires fact.reenters fact.overlaps", happened("who", acquires)},
	{holding, "fact.overlaps", happened("holders", overlaps)},
	{holding, "fact.releases", happened("who", releases)},
	{holding, "fact.released", happened("who", finishesRelease)},
	{holding, "fact.write.late", happened("who", writes)},
	{holding, "end.stale", is("who", isStale)},
	{waiting, "end.waiting", areAll("who", (*fold).wants)},
	{waiting, "end.releasing", is("who", func(f *fold, name string) bool { return f.procs[name].Phase == trace.Releasing })},
	{deleting, "fact.deleted", deletedInStep("znode")},
	{timing, "fact.session fact.session.former", happened("who", losesSession)},
	{timing, "fact.lease", happened("who", losesLease)},
	{failing, "fact.disconnects", happened("who", disconnects)},
	{failing, "fact.reconnects", happened("who", reconnects)},
	{failing, "fact.learns", happened("who", learnsOfExpiry)},
	{failing, "fact.fails", happened("who", fails)},
	{failing, "fact.write.rejected", happened("who", writeIsRejected)},
	{failing, "fact.leads", happened("who", leads)},
	{failing, "fact.promoted", happened("who", isPromoted)},
	{failing, "fact.request", func(c claim) bool { return did(c.during, losesRequest)(strings.Split(c.args["request"], "'")[0]) }},
	{failing, "fact.reply", func(c claim) bool { return did(c.during, losesReply)(strings.Split(c.args["request"], "'")[0]) }},
	{failing, "fact.fault", func(c claim) bool {
		return slices.ContainsFunc(c.during, func(f incident) bool { return f.verb == suffers && strings.Contains(c.args["fault"], f.who) })
	}},
	{failing, "end.failed", func(c claim) bool { return c.exactly("who", c.clients(did(c.during, fails))) }},
	{waiting, "end.blocked", is("who", (*fold).waits)},
	{waiting, "end.finished", is("who", func(f *fold, name string) bool { return f.procs[name].Phase == trace.Done })},
	{holding, "nothing nothing.*", func(c claim) bool { return len(c.clients(did(c.during, acquires, fails))) == 0 }},
}

var headlineRules = []rule{
	{holding, "headline.conflict", func(c claim) bool { return c.exactly("who", c.conflicting()) && c.number("n") == len(c.conflicting()) }},
	{holding, "headline.stale", is("who", isStale)},
	{holding, "headline.held headline.several headline.multiple", func(c claim) bool {
		return areAll("who", (*fold).believes)(c) && is("who", isGranted)(c) && len(c.conflicting()) == 0
	}},
	{holding, "headline.free headline.next headline.pending headline.releasing headline.blocked headline.claimed headline.minority headline.leftover",
		func(c claim) bool { return len(c.clients(c.believes)) == 0 }},
	{waiting, "headline.free", func(c claim) bool { return len(c.clients(c.watchesEntry)) == 0 }},
	{holding, "headline.next headline.pending headline.releasing headline.blocked headline.claimed outlook.abandoned outlook.former", ownsEntry},
	{waiting, "headline.next headline.pending", is("owner", (*fold).wants)},
	{holding, "headline.releasing", is("owner", func(f *fold, name string) bool { return f.procs[name].Phase == trace.Releasing })},
	{waiting, "headline.releasing headline.blocked outlook.former", is("who", isPending)},
	{holding, "headline.minority headline.leftover", is("who", (*fold).hasEntry)},
	{holding, "headline.split", is("who", (*fold).believes)},
	{holding, "headline.split headline.leftover", func(c claim) bool {
		return c.each("who", func(name string) bool { return c.hasKeyOn(name, c.args["server"]) })
	}},
	{failing, "headline.split headline.leftover outlook.split", func(c claim) bool {
		masters := c.clients(func(name string) bool { return c.duties[name].Kind == trace.Master })
		return len(masters) > 1 && slices.Contains(masters, c.args["server"]) && !isDown(c.fold, c.args["server"])
	}},
	{failing, "headline.split", is("leader", func(f *fold, name string) bool { return did(f.incidents, isPromoted)(name) })},
	{failing, "outlook.former", func(c claim) bool {
		return slices.ContainsFunc(slices.Collect(maps.Values(c.znodes)), func(z trace.Znode) bool {
			return c.name(z.Maker) == c.args["owner"] && z.Owner != 0 && z.Owner != c.procs[c.args["owner"]].Session
		})
	}},
	{failing, "outlook.paused", is("who", func(f *fold, name string) bool { return f.procs[name].Life == trace.Paused })},
	{failing, "outlook.expired", is("who", func(f *fold, name string) bool {
		return f.sessions[f.procs[name].Session].State == trace.SessionTimeout
	})},
	{failing, "outlook.disconnected", is("who", func(f *fold, name string) bool { return f.procs[name].View == trace.Disconnected })},
	{failing, "outlook.partitioned", func(c claim) bool {
		return slices.ContainsFunc(c.incidents, func(f incident) bool { return f.verb == suffers && f.what == "cut" })
	}},
	{waiting, "outlook.stuck", is("who", func(f *fold, name string) bool {
		_, exists := f.znodes[f.procs[name].WaitOn]
		return f.waits(name) && !exists
	})},
	{waiting, "outlook.watching", func(c claim) bool {
		return c.each("who", func(name string) bool { return c.waits(name) && isDisplayedAs(c.procs[name].WaitOn, c.args["entry"]) })
	}},
	{failing, "headline.orphan* headline.expiring headline.lingering", func(c claim) bool { return c.crashed(c.args["who"]) && c.hasEntry(c.args["who"]) }},
	{timing, "headline.orphan", func(c claim) bool { return !did(c.later, losesLease)(c.args["who"]) }},
	{timing, "headline.expiring", expiresIn("time")},
	{failing, "headline.aborted", func(c claim) bool {
		return c.hasEntry(c.args["who"]) && len(c.clients(func(name string) bool { return c.crashed(name) && c.duties[name].Kind == trace.Database })) > 0
	}},
	{timing, "headline.overdue headline.due", func(c claim) bool {
		for _, k := range c.keys {
			if ownsKey(c.args["who"], k) && k.Expires <= c.now {
				return true
			}
		}
		return false
	}},
	{waiting, "headline.deadlock", func(c claim) bool { return is("who", (*fold).waits)(c) && is("who", (*fold).hasEntry)(c) }},
	{waiting, "outlook.waiting outlook.outage outlook.abandoned", is("who", isPending)},
	{waiting, "outlook.next", func(c claim) bool { // some client must be able to release the lock
		return c.each("who", func(name string) bool { return !c.crashed(name) }) && len(c.clients(func(name string) bool {
			phase := c.procs[name].Phase
			return c.hasEntry(name) && (c.procs[name].Holds != "" || phase == trace.Releasing || phase == trace.Acquiring)
		})) > 0
	}},
	{notifying, "outlook.notified", is("who", isWaking)},
}

// ownsEntry reports whether the owner has the znode that a statement names, or else any key or row.
func ownsEntry(c claim) bool {
	if len(c.znodes) == 0 {
		return c.hasEntry(c.args["owner"])
	}
	for path, z := range c.znodes {
		if isDisplayedAs(path, strings.TrimPrefix(c.args["entry"], "znode ")) && c.name(z.Maker) == c.args["owner"] {
			return true
		}
	}
	return false
}

// watchesEntry reports whether a client waits in acquire for a znode that a client created to take the lock.
func (f *fold) watchesEntry(client string) bool {
	z, exists := f.znodes[f.procs[client].WaitOn]
	return exists && f.wants(client) && f.waits(client) && z.Owner != 0
}

func (f *fold) hasKeyOn(client, server string) bool {
	for at, k := range f.keys {
		if f.name(at.Server) == server && ownsKey(client, k) {
			return true
		}
	}
	return false
}

func isWaking(f *fold, client string) bool {
	return f.waits(client) && !isDown(f, client) && f.awaitsNotification(client)
}

// awaitsNotification reports whether a notification is on its way to a client.
func (f *fold) awaitsNotification(client string) bool {
	balance := map[verb]int{}
	for _, incident := range f.incidents {
		if incident.who == client {
			balance[incident.verb]++
		}
	}
	return balance[isNotified] > balance[wakes]+balance[losesNotification]
}

// expiresIn returns a check that an argument is the time until the client's session or lease expires on the servers.
func expiresIn(arg string) func(claim) bool {
	return func(c claim) bool {
		var deadlines []trace.Time
		for _, s := range c.sessions {
			if c.name(s.Client) == c.args["who"] && s.State == trace.SessionOpen {
				deadlines = append(deadlines, s.Deadline)
			}
		}
		for _, k := range c.keys {
			if ownsKey(c.args["who"], k) {
				deadlines = append(deadlines, k.Expires)
			}
		}
		return slices.ContainsFunc(deadlines, func(t trace.Time) bool { return c.lasts(arg, t.Sub(c.now)) })
	}
}

// situationRules cover the text that replaces withdrawn narration.
var situationRules = []rule{
	{holding, "holds", is("who", isGranted)},
	{holding, "thinks", is("who", isStale)},
	{holding, "split", is("who", isGranted)},
	{notifying, "wakes", is("who", isWaking)},
	{waiting, "requests", is("who", (*fold).wants)},
	{waiting, "waits", is("who", (*fold).waits)},
	{waiting, "nobody", func(c claim) bool {
		return len(c.clients(func(name string) bool { return c.wants(name) && c.waits(name) })) == 0
	}},
}

var summaryRules = []rule{
	{holding, "outcome.broken outcome.overlap", func(c claim) bool { return c.number("n") == c.maxHolders }},
	{holding, "outcome.holds", func(c claim) bool { return c.maxHolders == 0 }},
	{holding, "outcome.unused", func(c claim) bool { return len(c.clients(did(c.incidents, acquires))) == 0 }},
	{holding, "outcome.queued", is("holders", isGranted)},
	{holding, "past.violation*", func(c claim) bool {
		return c.each("who", did(c.at("at"), acquires)) && c.each("names", did(c.at("at"), overlaps))
	}},
	{holding, "past.permits", func(c claim) bool { return c.each("names", did(c.at("at"), overlaps)) }},
	{holding, "past.overwritten", func(c claim) bool {
		return c.each("who", did(c.at("at"), writes)) && c.each("names", did(c.incidents, writes))
	}},
	{holding, "past.stale", is("who", isStale)},
	{failing, "past.violation.session", func(c claim) bool { return c.each("names", did(c.at("expired"), losesSession)) }},
	{failing, "past.violation.lease", func(c claim) bool { return c.each("names", did(c.at("expired"), losesLease)) }},
	{failing, "past.rejected", func(c claim) bool { return c.each("who", did(c.at("at"), writeIsRejected)) }},
	{failing, "past.failed", func(c claim) bool { return c.each("who", did(c.at("at"), fails)) }},
	{waiting, "outcome.holds outcome.overlap", func(c claim) bool { return len(c.clients(c.wants)) == 0 }},
	{waiting, "outcome.waits outcome.queued", areAll("who", (*fold).wants)},
	{waiting, "outcome.jobs.waiting", is("who", (*fold).waits)},
	{failing, "outcome.errored", is("who", hasFailed)},
	{failing, "outcome.jobs.crashed", is("who", (*fold).crashed)},
	{counting, "end.counts end.counts.unlocked", func(c claim) bool { return c.number("requests") == c.requests && c.number("messages") == c.messages }},
	{counting, "end.counts", func(c claim) bool { return c.number("acquired") == len(acquisitions(c.incidents)) }},
}

// at returns the incidents of the moment that an argument gives in seconds.
func (c claim) at(arg string) []incident {
	return slices.DeleteFunc(slices.Clone(c.incidents), func(i incident) bool { return i.at.String() != c.args[arg] })
}

// acquisitions returns who acquired which lock when, without event numbers, which differ between branches.
func acquisitions(incidents []incident) (all []string) {
	for _, f := range incidents {
		if f.verb == acquires {
			all = append(all, f.who+" "+f.what+" "+f.at.String())
		}
	}
	return all
}
