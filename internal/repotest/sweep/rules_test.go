package sweep

import (
	"maps"
	"path"
	"slices"
	"strings"
	"time"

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

// happened returns a check that each node in an argument has a fact with one of the verbs in the step.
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

func isStale(f *fold, client string) bool   { return f.believes(client) && !f.uncontested(client) }
func isGranted(f *fold, client string) bool { return f.believes(client) && f.hasEntry(client) }
func isPending(f *fold, client string) bool { return f.wants(client) || f.waits(client) }
func isDown(f *fold, node string) bool      { return f.procs[node].Life != trace.Alive }
func hasFailed(f *fold, client string) bool { return f.procs[client].Phase == trace.Failed }

// believedInStep reports whether a client thought that it held a lock at some point of the step.
func believedInStep(c claim) bool {
	return c.each("who", func(name string) bool {
		return c.believes(name) || did(c.during, acquires, releases, fails, learnsOfExpiry)(name)
	})
}

// ownedInStep reports whether the owner had a znode, key or row at some point of the step.
func ownedInStep(c claim) bool {
	return c.each("owner", func(name string) bool { return c.hasEntry(name) || did(c.during, losesKey, losesZnode)(name) })
}

func wasForcedToExpire(c claim) bool {
	return slices.ContainsFunc(c.facts, func(f fact) bool { return f.who == c.args["who"] && f.verb == suffers && f.what == "expire" })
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
		return slices.ContainsFunc(c.during, func(f fact) bool { return f.verb == suffers && strings.Contains(c.args["fault"], f.who) })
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
	{failing, "headline.split", is("leader", func(f *fold, name string) bool { return did(f.facts, isPromoted)(name) })},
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
		return slices.ContainsFunc(c.facts, func(f fact) bool { return f.verb == suffers && f.what == "cut" })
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
	for _, fact := range f.facts {
		if fact.who == client {
			balance[fact.verb]++
		}
	}
	return balance[isNotified] > balance[wakes]+balance[losesNotification]
}

var narrationRules = []rule{
	{holding, "why.holds why.holds.so* why.holds.past why.holds.woken* why.believes why.recap.acquired why.recap.cycled why.recap.reacquired", happened("who", acquires)},
	{holding, "why.recap.released why.recap.releasing why.recap.cycled why.recap.reacquired why.releases.*", happened("who", releases)},
	{holding, "why.deletes.releasing why.redis.frees why.redis.frees.* why.redis.wipes why.redis.votes.frees", func(c claim) bool { return c.each("who", did(c.facts, releases, stepsBack)) }},
	{holding, "why.holds why.holds.so", func(c claim) bool { // a client without an entry only thinks that it holds the lock
		return c.each("who", func(name string) bool { return !c.believes(name) || c.hasEntry(name) })
	}},
	{holding, "why.recap.mixed", happened("who", acquires, releases)},
	{holding, "why.violation", happened("names", overlaps)},
	{holding, "why.fault.believes why.expired.believes why.holds.disconnected why.violation.unaware why.redis.unaware*", believedInStep},
	{holding, "why.redis.expires.believes", is("owner", (*fold).believes)},
	{holding, "why.redis.takes.not why.redis.takes.not.* why.redis.takes.refused why.redis.frees.not why.taken* why.in_vain*", func(c claim) bool { return c.args["owner"] == "" || ownedInStep(c) }},
	{holding, "why.redis.expires.dead", func(c claim) bool { return c.crashed(c.args["owner"]) && !c.uncontested(c.args["owner"]) }},
	{holding, "why.setup why.setup.several why.redis.setup", func(c claim) bool { return len(c.clients(did(c.facts, requests))) == 0 }},

	{waiting, "why.wants why.recap.requested", happened("who", requests, asksServer)},
	{waiting, "why.recap.waiting why.waits.ring why.waits.itself", is("who", (*fold).waits)},
	{waiting, "why.waits.before why.waits.only why.waits.ring why.waits.persistent", func(c claim) bool {
		path, z, exists := c.znode("base")
		return exists && c.name(z.Maker) == c.args["owner"] && c.each("who", func(name string) bool { return c.procs[name].WaitOn == path })
	}},
	{waiting, "why.waits.before why.waits.only", func(c claim) bool { // "only {who} will be notified"
		path, _, _ := c.znode("base")
		return len(c.clients(func(name string) bool { return name != c.args["who"] && c.hasWatch(name, path, false) })) == 0
	}},

	{notifying, "why.fires why.fires.list why.fires.some why.expired.told why.creates.*", func(c claim) bool {
		return c.each("names", did(slices.Concat(c.during, c.later), isNotified))
	}},
	{notifying, "why.fires why.fires.list why.fires.some", func(c claim) bool {
		// A lagging server can accept a watch after the deletion has been committed.
		return c.exactly("names", c.clients(did(c.during, isNotified))) ||
			slices.ContainsFunc(c.during, func(f fact) bool { return f.verb == losesZnode && c.exactly("names", f.watchers) })
	}},
	{notifying, "why.redis.frees.told", func(c claim) bool { return c.each("names", did(c.facts, isNotified)) }},
	{notifying, "why.fires.none", func(c claim) bool {
		// A partitioned server keeps the watches of sessions that have ended, and of connections that clients have left.
		live := func(name string) bool {
			return c.sessions[c.procs[name].Session].State == trace.SessionOpen && !did(c.during, reconnects)(name)
		}
		return slices.ContainsFunc(c.during, func(f fact) bool { return f.verb == losesZnode && !slices.ContainsFunc(f.watchers, live) })
	}},
	{notifying, "why.fires.unreachable", func(c claim) bool {
		return is("names", (*fold).waits)(c) && !is("names", (*fold).awaitsNotification)(c)
	}},
	{notifying, "why.woken why.woken.comes why.woken.set why.woken.create why.woken.list* why.told why.redis.news", happened("who", wakes)},

	{deleting, "why.numbered why.numbered.lists why.created why.created.holds", func(c claim) bool { return c.each("who", did(about(c.facts, creates, c.args["base"]), creates)) }},
	{deleting, "why.deletes why.deletes.releasing why.deletes.other why.clears", deletedInStep("base")},
	{deleting, "why.deleted why.woken why.waits.gone why.exists.old", func(c claim) bool { return len(about(c.facts, losesZnode, c.args["base"])) > 0 }},
	{deleting, "why.expired.gone why.expired.told why.closed.gone", deletedInStep("znodes")},
	{deleting, "why.redis.takes why.redis.takes.bare why.redis.takes.again* why.redis.takes.open why.redis.enters", func(c claim) bool { return c.each("who", did(c.facts, setsKey)) }},
	{deleting, "why.redis.frees why.redis.frees.told why.redis.frees.unheard why.redis.frees.sent", func(c claim) bool { return c.each("who", did(c.facts, losesKey)) }},
	{deleting, "why.redis.expires why.redis.expires.early why.redis.expires.disk", happened("owner", losesLease)},

	{failing, "why.failed", happened("who", fails)},
	{failing, "why.disconnected why.disconnected.left why.disconnected.broken why.disconnected.leaderless", happened("who", disconnects)},
	{failing, "why.reconnected", happened("who", reconnects)},
	{failing, "why.expired why.expired.leader why.expired.former why.expired.decided why.expired.forced", happened("who", losesSession)},
	{failing, "why.expired.learns* why.expired.uncommitted why.expired.closed", happened("who", learnsOfExpiry)},
	{failing, "why.expired.uncommitted", is("who", func(f *fold, name string) bool { return f.sessions[f.procs[name].Session].State == trace.SessionOpen })},
	{failing, "why.expired.forced", wasForcedToExpire},
	{failing, "why.expired.decided", func(c claim) bool { return !wasForcedToExpire(c) }},
	{failing, "why.expired.learns* why.fault.heal.over why.violation.unaware why.releases.late", func(c claim) bool { return c.each("who", did(c.facts, losesSession)) }},
	{failing, "why.fault.crash why.fault.crash.free why.fault.pause why.fault.cut why.fault.restart why.fault.resume", happened("who", suffers)},
	{failing, "why.runs_out.crash", is("who", (*fold).crashed)},
	{failing, "why.elected", func(c claim) bool { return c.duties[c.args["who"]].Kind == trace.Leading }},

	{counting, "why.fires why.fires.list", func(c claim) bool { _, n := c.list("names"); return c.args["count"] == "" || c.number("count") == n }},
	{counting, "why.waits.all", func(c claim) bool {
		path, _, _ := c.znode("base")
		return c.args["n"] == "" || c.number("n") == len(c.clients(func(name string) bool { return c.hasWatch(name, path, false) }))
	}},
	{counting, "why.fault.crash.follower* why.fault.crash.minority why.fault.restart.m* why.election.minority", func(c claim) bool {
		return c.args["count"] == "" || c.number("count") == len(c.clients(func(name string) bool { _, server := c.duties[name]; return server && !isDown(c.fold, name) }))
	}},

	{timing, "why.runs_out why.runs_out.crash why.redis.stays why.redis.stays.dead", expiresIn("left")},
	{timing, "why.deadline why.deadline.tick why.deadline.crash*", func(c claim) bool {
		c.now = 0 // a clock time is a countdown from the start of the run
		return expiresIn("at")(c)
	}},
	{timing, "why.connected why.expired why.expired.leader why.expired.former why.expired.decided why.deadline*.tick", func(c claim) bool {
		for _, s := range c.sessions {
			if c.name(s.Client) == c.args["who"] && c.lasts("timeout", time.Duration(s.Timeout)*time.Millisecond) {
				return true
			}
		}
		return false
	}},
	{timing, "why.expired", func(c claim) bool {
		heard, _ := parseDuration(c.args["at"])
		timeout, _ := parseDuration(c.args["timeout"])
		return c.now.Sub(0) >= heard+timeout
	}},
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
	{holding, "outcome.unused", func(c claim) bool { return len(c.clients(did(c.facts, acquires))) == 0 }},
	{holding, "outcome.queued", is("holders", isGranted)},
	{waiting, "outcome.holds outcome.overlap", func(c claim) bool { return len(c.clients(c.wants)) == 0 }},
	{waiting, "outcome.waits outcome.queued", areAll("who", (*fold).wants)},
	{waiting, "outcome.jobs.waiting", is("who", (*fold).waits)},
	{failing, "outcome.errored", is("who", hasFailed)},
	{failing, "outcome.jobs.crashed", is("who", (*fold).crashed)},
	{counting, "end.counts end.counts.unlocked", func(c claim) bool { return c.number("requests") == c.requests && c.number("messages") == c.messages }},
	{counting, "end.counts", func(c claim) bool { return c.number("acquired") == len(acquisitions(c.facts)) }},
}

// acquisitions returns who acquired which lock when, without event numbers, which differ between branches.
func acquisitions(facts []fact) (all []string) {
	for _, f := range facts {
		if f.verb == acquires {
			all = append(all, f.who+" "+f.what+" "+f.at.String())
		}
	}
	return all
}
