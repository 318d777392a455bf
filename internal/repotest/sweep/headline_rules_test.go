package sweep

import (
	"regexp"
	"slices"

	"lockstep/trace"
)

var headlineRules = []rule{
	{holding, "headline.conflict", func(c claim) bool { return c.exactly("who", c.conflicting()) && c.number("n") == len(c.conflicting()) }},
	{holding, "headline.unverified", func(c claim) bool { return areAll("who", (*fold).believes)(c) && len(c.clients(c.hasEntry)) == 0 }},
	{holding, "headline.stale", is("who", isStale)},
	{holding, "headline.held headline.several headline.partial headline.multiple headline.permits headline.reading headline.writing", func(c claim) bool {
		return areAll("who", (*fold).believes)(c) && is("who", isGranted)(c) && len(c.conflicting()) == 0
	}},
	{holding, "headline.own_keys headline.free headline.next headline.pending headline.releasing headline.blocked headline.claimed headline.minority headline.leftover headline.missing headline.foreign",
		func(c claim) bool { return len(c.clients(c.believes)) == 0 }},
	{waiting, "headline.free", func(c claim) bool { return len(c.clients(c.watchesEntry)) == 0 }},
	{holding, "headline.next headline.pending headline.releasing headline.blocked headline.claimed", ownsEntry("owner")},
	{counting, "headline.multiple", func(c claim) bool {
		locks := map[string]bool{} // each part of a multi-lock counts
		for _, e := range c.m.entries(c.node("who")) {
			locks[sequenceSuffix.ReplaceAllString(e.name, "")] = true
		}
		return 1 < c.number("n") && c.number("n") <= len(locks)
	}},
	{blaming, "headline.releasing headline.blocked", blocks(func(claim, entry) bool { return true })},
	{blaming, "outlook.abandoned", blocks(isLeftBehind)},
	{failing, "outlook.stopped.session", isAt("owner", func(m moment, n trace.Node) bool {
		return m.proc(n).Health == trace.Alive && m.session(n).State == trace.SessionOpen
	})},
	{blaming, "outlook.stopped outlook.stopped.session", blocks(func(c claim, e entry) bool { return hasFailed(c.fold, c.arg("owner")) && c.m.outlivesOutage(e) })},
	{blaming, "outlook.former", blocks(isFormerEntry)},
	{waiting, "outlook.former", func(c claim) bool {
		return c.each("who", func(name string) bool { return name != c.arg("owner") || c.waits(name) })
	}},
	{holding, "headline.writing", is("who", holdsExclusively)},
	{holding, "headline.reading", is("who", func(f *fold, name string) bool { return !holdsExclusively(f, name) })},
	{counting, "headline.permits", countsPermits},
	{blaming, "headline.foreign", func(c claim) bool {
		path := c.procs[c.arg("who")].WaitOn
		z, exists := c.znodes[path]
		return c.waits(c.arg("who")) && isDisplayedAs(path, c.arg("entry")) && exists && z.Owner == 0
	}},
	{blaming, "headline.missing", watchesMissing("entry")},
	{blaming, "headline.deadlock headline.cycle", isDeadlock("who")},
	{blaming, "headline.orphan.outage headline.overdue outlook.outage", includes("why", outages)},
	{waiting, "headline.next headline.pending headline.own_keys", is("owner", (*fold).wants)},
	{holding, "headline.releasing", is("owner", func(f *fold, name string) bool { return f.procs[name].Phase == trace.Releasing })},
	{holding, "headline.minority headline.leftover", is("who", (*fold).hasEntry)},
	{waiting, "headline.minority", is("who", (*fold).wants)}, // keys that are left over do not explain the vacancy
	{holding, "headline.split", is("who", (*fold).believes)},
	{holding, "headline.split headline.leftover", func(c claim) bool {
		return c.each("who", func(name string) bool { return c.hasKeyOn(name, c.arg("server")) })
	}},
	{failing, "headline.split headline.leftover outlook.split", func(c claim) bool {
		masters := c.clients(func(name string) bool { return c.duties[name].Kind == trace.Master })
		return len(masters) > 1 && slices.Contains(masters, c.arg("server")) && !isDown(c.fold, c.arg("server"))
	}},
	{failing, "headline.split", is("leader", func(f *fold, name string) bool { return did(f.incidents, isPromoted)(name) })},
	{failing, "outlook.split", is("who", func(f *fold, name string) bool { return f.wants(name) || f.believes(name) })},
	{failing, "outlook.paused", isAt("who", isPaused)},
	{failing, "outlook.expired", isAt("who", isExpired)},
	{failing, "outlook.disconnected", isAt("who", isDisconnected)},
	{failing, "outlook.partitioned", isAt("who", moment.isPartitioned)},
	{waiting, "outlook.watching", func(c claim) bool {
		return c.each("who", func(name string) bool { return c.waits(name) && isDisplayedAs(c.procs[name].WaitOn, c.arg("entry")) })
	}},
	{failing, "headline.orphan headline.orphan.outage headline.expiring headline.lingering", is("who", (*fold).crashed)},
	{holding, "headline.orphan headline.orphan.outage headline.expiring headline.lingering", ownsEntry("who")},
	{timing, "headline.orphan", func(c claim) bool {
		return c.m.has(c.node("who"), func(e entry) bool { return e.isCalled(c.arg("entry")) && e.expires == trace.Forever })
	}},
	{timing, "headline.expiring", expiresIn("time")},
	{failing, "headline.session headline.session.within headline.session.due", is("who", (*fold).crashed)},
	{timing, "headline.session headline.session.within headline.session.due", countsDownOwner},
	{holding, "headline.aborted", isAt("who", hasOpenRow)},
	{holding, "headline.freed", func(c claim) bool {
		return slices.ContainsFunc(c.m.keysOf(c.node("who"), c.m.isServer), func(k trace.Key) bool { return k.Kind == trace.HeldLock })
	}},
	{failing, "headline.aborted headline.freed", func(c claim) bool {
		return c.hasEntry(c.arg("who")) && len(c.clients(func(name string) bool { return c.crashed(name) && c.duties[name].Kind == trace.Database })) > 0
	}},
	{timing, "headline.overdue headline.due", func(c claim) bool {
		for _, k := range c.keys {
			if ownsKey(c.arg("who"), k) && k.Expires <= c.now {
				return true
			}
		}
		return false
	}},
	{waiting, "outlook.waiting outlook.outage", is("who", isPending)},
	{waiting, "outlook.next", func(c claim) bool { // some client must be able to release the lock
		return c.each("who", func(name string) bool { return !c.crashed(name) }) && len(c.clients(func(name string) bool {
			phase := c.procs[name].Phase
			return c.hasEntry(name) && (c.procs[name].Holds != "" || phase == trace.Releasing || phase == trace.Acquiring)
		})) > 0
	}},
	{waiting, "outlook.next", func(c claim) bool { return len(c.clients(c.believes)) <= 1 }},
	{holding, "headline.partial", is("others", func(f *fold, name string) bool { return f.wants(name) && f.hasEntry(name) })},
	{notifying, "outlook.notified", is("who", hasWakeup)},
	{waiting, "outlook.expiry", func(c claim) bool {
		return c.each("who", func(name string) bool {
			path := c.procs[name].WaitOn
			return c.waits(name) && isDisplayedAs(path, c.arg("entry")) && c.znodes[path].Owner != 0
		})
	}},
}

// outages parses the reason why the servers cannot grant a lock.
var outages = newSurface("headline", "", ruleBook{"scene": {
	{failing, "outage.down", is("who", isDown)},
	{failing, "outage.quorum", quorumIsLost},
	{failing, "outage.leaderless", leaderIsLost},
}})

var sequenceSuffix = regexp.MustCompile(`[^/]*\d{10}$`)

func holdsExclusively(f *fold, client string) bool {
	return slices.ContainsFunc(slices.Collect(f.procs[client].Holds.All()), func(h trace.Hold) bool { return h.Share == 0 })
}

// countsPermits checks the number of a semaphore's permits, and of those that its holders have taken.
func countsPermits(c claim) bool {
	taken, permits := 0, 0
	for _, name := range c.clients(c.believes) {
		p := c.procs[name]
		permits = c.permits[p.LatestHold.Lock]
		taken += p.Holds.Permits(p.LatestHold.Lock, permits)
	}
	return c.number("taken") == taken && c.number("permits") == permits
}

// ownsEntry returns a check that the client in an argument has the entry that the statement names.
func ownsEntry(arg string) func(claim) bool {
	return func(c claim) bool {
		return c.m.has(c.node(arg), func(e entry) bool { return e.isCalled(c.arg("entry")) })
	}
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
	return f.waits(client) && hasWakeup(f, client)
}

// hasWakeup reports whether a notification is on its way to a client that waits or is inside acquire.
func hasWakeup(f *fold, client string) bool {
	return isPending(f, client) && !isDown(f, client) && f.awaitsNotification(client)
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

// expiresIn returns a check that an argument is the time until the client's lease expires on the servers.
func expiresIn(arg string) func(claim) bool {
	return func(c claim) bool {
		var deadlines []trace.Time
		for _, k := range c.keys {
			if ownsKey(c.arg("who"), k) {
				deadlines = append(deadlines, k.Expires)
			}
		}
		return slices.ContainsFunc(deadlines, func(t trace.Time) bool { return c.lasts(arg, t.Sub(c.now)) })
	}
}
