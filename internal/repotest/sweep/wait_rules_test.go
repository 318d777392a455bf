package sweep

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"lockstep/trace"
)

// This file has the rules for the reasons why a client waits, which several surfaces give.

// blockerRules cover the sentence about a client that is stuck at the end of a run.
var blockerRules = []rule{
	{waiting, `because.own because.missed because.absent because.unowned because.left because.down because.quorum because.leaderless
		because.paused because.expired because.partitioned because.disconnected because.no_replica because.unreplicated`, isAt("who", moment.wants)},
	{blaming, "because.deadlock", isDeadlock("clients")},
	{blaming, "because.own", isDeadlock("who")},
	{blaming, "because.own", isAt("who", moment.mayBlockItself)},
	{blaming, "because.missed because.absent", watchesMissing("znode")},
	{blaming, "because.missed", func(c claim) bool { return len(about(c.incidents, losesZnode, c.arg("znode"))) > 0 }},
	{blaming, "because.unowned", watchesUnowned},
	{blaming, "because.left", blocks(isLeftBehind)},
	{blaming, "because.no_replica because.unreplicated", isAt("who", moment.hasAskedForReplicas)},
	{blaming, "because.no_replica", hasNoReplica},
	{blaming, "because.down", isUnavailable},
	{blaming, "because.quorum", quorumIsLost},
	{blaming, "because.leaderless", leaderIsLost},
	{blaming, "because.paused", isAt("who", isPaused)},
	{blaming, "because.expired", isAt("who", isExpired)},
	{blaming, "because.partitioned", isAt("who", moment.isPartitioned)},
	{blaming, "because.disconnected", isAt("who", isDisconnected)},
}

// waitRules cover what a summary says about a call of acquire, its periods and their ends.
var waitRules = []rule{
	{waiting, "past.wait.acquired", endedWait(func(c claim, end int) bool {
		return c.m.did(c.node("who"), end, end+1, acquires) && c.holdsNamedLock(c.m.after(end+1), c.node("who"))
	})},
	{waiting, "past.wait.timeout", endedWait(func(c claim, end int) bool { return c.m.reasonOfEnd(end) == gaveUp })},
	{waiting, "past.timeouts", func(c claim) bool {
		return c.eachNode("who", func(n trace.Node) bool {
			return slices.ContainsFunc(c.m.calls(n), func(w call) bool { return w.to != never && c.m.reasonOfEnd(w.to) == gaveUp })
		})
	}},
	{waiting, "past.wait.failed", endedWait(func(c claim, end int) bool {
		return !c.m.did(c.node("who"), end, end+1, acquires) && c.m.events[end].Text != ""
	})},
	{waiting, "past.wait.crashed", endedWait(func(c claim, end int) bool { return c.m.after(end + 1).crashed(c.node("who")) })},
	{waiting, "past.others", func(c claim) bool { return len(c.m.calls(c.node("who"))) > 0 }},
	{waiting, "past.wait.open", func(c claim) bool {
		return slices.ContainsFunc(c.m.calls(c.node("who")), func(w call) bool {
			return w.to == never && c.arg("at") == c.m.events[w.from].At.String()
		})
	}},
	{waiting, `past.cause.held past.cause.vacant past.cause.preceded past.cause.own past.cause.absent past.cause.unowned past.cause.crashed past.cause.former
		past.cause.left past.cause.expired past.cause.down past.cause.quorum past.cause.leaderless past.cause.paused past.cause.partitioned
		past.cause.disconnected past.cause.minority past.cause.no_replica past.cause.unreplicated`, throughout(isAt("who", moment.wants))},
	{holding, "past.cause.held", throughout(func(c claim) bool {
		return c.eachNode("clients", func(n trace.Node) bool { return c.m.believes(n) && c.holdsNamedLock(c.m, n) })
	})},
	{blaming, "past.cause.held", throughout(holdersExclude)},
	{waiting, "past.cause.held", endsInTimeout},
	{holding, "past.cause.vacant", throughout(func(c claim) bool {
		return c.arg("lock") != "" && c.m.nodes(func(n trace.Node) bool { return c.m.believes(n) && c.holdsNamedLock(c.m, n) }) == nil
	})},
	{blaming, `past.cause.owner.paused past.cause.owner.expired past.cause.owner.partitioned past.cause.owner.disconnected
		past.cause.owner.delayed`, throughout(blocks(func(claim, entry) bool { return true }))},
	{failing, "past.cause.owner.paused", throughout(isAt("owner", isPaused))},
	{failing, "past.cause.owner.expired", throughout(isAt("owner", isExpired))},
	{failing, "past.cause.owner.partitioned", throughout(isAt("owner", moment.isPartitioned))},
	{failing, "past.cause.owner.disconnected", throughout(isAt("owner", isDisconnected))},
	{failing, "past.cause.owner.delayed", throughout(isAt("owner", func(m moment, n trace.Node) bool {
		return slices.ContainsFunc(m.servers(), func(s trace.Node) bool { return m.link(n, s).Delay > 0 })
	}))},
	{blaming, "past.cause.preceded", throughout(blocks(func(claim, entry) bool { return true }))},
	{blaming, "past.cause.deadlock", throughout(isDeadlock("clients"))},
	{blaming, "past.cause.own", throughout(isDeadlock("who"))},
	{blaming, "past.cause.own", throughout(isAt("who", moment.mayBlockItself))},
	{blaming, "past.cause.absent", throughout(watchesMissing("znode"))},
	{blaming, "past.cause.unowned", throughout(watchesUnowned)},
	{blaming, "past.cause.crashed", throughout(blocks(func(c claim, e entry) bool { return c.m.crashed(c.node("owner")) && c.m.outlivesOutage(e) }))},
	{blaming, "past.cause.former", throughout(blocks(isFormerEntry))},
	{blaming, "past.cause.left", throughout(blocks(isLeftBehind))},
	{blaming, "past.cause.no_replica past.cause.unreplicated", throughout(isAt("who", moment.hasAskedForReplicas))},
	{blaming, "past.cause.no_replica", throughout(hasNoReplica)},
	{blaming, "past.cause.minority", throughout(isAt("who", func(m moment, n trace.Node) bool {
		return !isMajority(len(m.reach(n)), len(m.servers()))
	}))},
	{waiting, "past.overrun.request", outlastsTimeout(func(trace.Proc) bool { return true })},
	{waiting, "past.overrun.connection", outlastsTimeout(func(p trace.Proc) bool { return p.ConnState != trace.Connected })},
	{waiting, "past.overrun.paused", outlastsTimeout(func(p trace.Proc) bool { return p.Health == trace.Paused })},
	{blaming, "past.cause.down", throughout(isUnavailable)},
	{blaming, "past.cause.quorum", throughout(quorumIsLost)},
	{blaming, "past.cause.leaderless", throughout(leaderIsLost)},
	{blaming, "past.cause.paused", throughout(isAt("who", isPaused))},
	{blaming, "past.cause.expired", throughout(isAt("who", isExpired))},
	{blaming, "past.cause.partitioned", throughout(isAt("who", moment.isPartitioned))},
	{blaming, "past.cause.disconnected", throughout(isAt("who", func(m moment, n trace.Node) bool {
		return isDisconnected(m, n) || m.proc(n).ConnState == trace.Connecting
	}))},
	{failing, "past.renewed", func(c claim) bool {
		renewals := slices.DeleteFunc(slices.Clone(c.m.events), func(e trace.Event) bool {
			inPeriod := c.time("from") <= e.At && e.At < c.time("to").Add(time.Millisecond)
			return !inPeriod || e.Kind != trace.Recv || e.Msg.Class != trace.Open || e.Peer != c.node("who") || !changesSession(&e)
		})
		return 1 < c.number("n") && c.number("n") <= len(renewals)
	}},
	{failing, "past.end.fault", func(c claim) bool { return slices.ContainsFunc(c.at("at"), c.isNamedFault) }},
	{holding, "past.end.release", happenedAt("who", "at", releases)},
	{failing, "past.end.session", lostSessionAt("who", "at", currentSession)},
	{failing, "past.end.former", lostSessionAt("who", "at", formerSession)},
	{failing, "past.end.lease", happenedAt("who", "at", losesLease)},
}

// reasonOfEnd returns the reason that a client gives for an acquire that ends with an event. It first releases its other locks.
func (m moment) reasonOfEnd(end int) string {
	client := m.events[end].Node
	reason := m.first(end, never, func(e *trace.Event) bool {
		return e.Kind == trace.Phase && e.Node == client && m.after(e.N+1).proc(client).Phase != trace.Releasing
	})
	if reason == nil {
		return ""
	}
	return reason.Text
}

// hasAskedForReplicas reports whether a client has sent WAIT in its current call of acquire.
func (m moment) hasAskedForReplicas(n trace.Node) bool {
	return nil != m.last(0, m.n, func(e *trace.Event) bool {
		return e.Kind == trace.Send && e.Node == n && e.At >= m.proc(n).Since && strings.HasPrefix(e.Msg.Text, "WAIT ")
	})
}

func hasNoReplica(c claim) bool {
	return c.m.nodes(func(n trace.Node) bool { return c.m.duties.at(n, c.m.n).Kind == trace.Replica }) == nil
}

// outlastsTimeout returns a check that a client is still in a call of acquire after the stated timeout, in a state that matches.
func outlastsTimeout(match func(trace.Proc) bool) func(claim) bool {
	return func(c claim) bool {
		who := c.node("who")
		timeout, _ := parseDuration(c.arg("timeout"))
		return timeout > 0 && slices.ContainsFunc(c.m.calls(who), func(w call) bool {
			end := c.now
			if w.to != never {
				end = c.m.events[w.to].At
			}
			deadline := c.m.events[w.from].At.Add(timeout)
			return deadline < end && slices.ContainsFunc(c.period(deadline, end), func(m moment) bool { return match(m.proc(who)) })
		})
	}
}

// holdersExclude reports whether the holders can be why a client waits. Readers are not why a reader waits behind a
// writer. Permits alone do not decide this, because the holders of a multi-lock share them but exclude each other.
func holdersExclude(c claim) bool {
	part := c.m.proc(c.node("who")).LatestHold
	total := c.m.trace.Permits[part.Lock]
	taken := part.Permits(total)
	holders, _ := c.list("clients")
	for _, name := range holders {
		for hold := range c.m.proc(c.nodeNamed(name)).Holds.Of(part.Lock).All() {
			taken += hold.Permits(total)
		}
	}
	return taken > total || !watchesQueuedWriter(c.m, c.node("who"))
}

// watchesQueuedWriter reports whether a client waits on the znode of one that has requested all permits without getting them.
func watchesQueuedWriter(m moment, client trace.Node) bool {
	z := m.znode(m.proc(client).WaitOn)
	if z == nil || z.Creator == trace.NoNode || m.parents[z.path] {
		return false
	}
	return m.proc(z.Creator).LatestHold.Share == 0 && !m.believes(z.Creator)
}

// endsInTimeout reports whether the client gave up the call of acquire that includes a period. A summary explains no other
// wait for a holder, because that is ordinary queueing.
func endsInTimeout(c claim) bool {
	return slices.ContainsFunc(c.m.calls(c.node("who")), func(w call) bool {
		if w.to == never || c.m.reasonOfEnd(w.to) != gaveUp {
			return false
		}
		return c.m.events[w.from].At < c.periodEnd() && c.periodEnd() <= c.m.events[w.to].At
	})
}

// holdsNamedLock reports whether a client thinks that it holds the lock in the argument "lock", if that has a name.
func (c claim) holdsNamedLock(m moment, n trace.Node) bool {
	name, named := strings.CutPrefix(c.arg("lock"), "lock ")
	if !named {
		return c.arg("lock") == "the lock" && len(c.permits) <= 1
	}
	for lock := range c.permits {
		if (lock == name || strings.HasSuffix(lock, "/"+name) || strings.HasSuffix(lock, ":"+name)) && holdsLock(m.proc(n), lock) {
			return true
		}
	}
	return false
}

func isUnavailable(c claim) bool {
	return c.node("server") != trace.NoNode && !c.m.runs(c.node("server"))
}
func quorumIsLost(c claim) bool { return !c.m.hasQuorum() }
func leaderIsLost(c claim) bool { return c.m.isLeaderless() }

// blocks returns a check that an entry of the owner, which the statement may name, blocks each client in "who" and
// matches.
func blocks(match func(claim, entry) bool) func(claim) bool {
	return func(c claim) bool {
		name := cmp.Or(c.arg("entry"), c.arg("name"))
		return c.eachNode("who", func(n trace.Node) bool {
			return c.m.isBlockedBy(n, c.node("owner"), func(e entry) bool { return e.isCalled(name) && match(c, e) })
		})
	}
}

// isLeftBehind reports whether the owner has stopped using an entry, and is to blame for it. It is not if the entry
// would have expired but for an outage.
func isLeftBehind(c claim, e entry) bool {
	owner := c.node("owner")
	stopped := c.m.crashed(owner) || inPhase(trace.Idle, trace.Done, trace.Failed, trace.NotStarted)(c.m, owner)
	return (stopped || c.m.isFormer(owner, e)) && c.m.outlivesOutage(e)
}

func isFormerEntry(c claim, e entry) bool {
	return c.m.isFormer(c.node("owner"), e) && c.m.outlivesOutage(e)
}

// isDeadlock returns a check that each client in an argument is blocked by another one of them, or by itself if it is
// the only one.
func isDeadlock(arg string) func(claim) bool {
	return func(c claim) bool {
		names, count := c.list(arg)
		if count > len(names) {
			names = c.names
		}
		return c.eachNode(arg, func(n trace.Node) bool {
			return c.m.waits(n) && slices.ContainsFunc(names, func(name string) bool {
				owner := c.nodeNamed(name)
				return (owner != n || count == 1) && c.m.isBlockedBy(n, owner, anyEntry)
			})
		})
	}
}

// watchesMissing returns a check that a client waits on the znode in an argument, which does not exist.
func watchesMissing(arg string) func(claim) bool {
	return func(c claim) bool {
		who := c.node("who")
		path := c.m.proc(who).WaitOn
		return c.m.waits(who) && path != "" && isDisplayedAs(path, c.arg(arg)) && c.m.znode(path) == nil
	}
}

func watchesUnowned(c claim) bool {
	z := c.m.znode(c.m.proc(c.node("who")).WaitOn)
	return z != nil && z.Owner == 0 && isDisplayedAs(z.path, c.arg("znode"))
}

// endedWait returns a check that a call of acquire took the stated time, and ended at the stated time with an event
// that matches.
func endedWait(match func(c claim, end int) bool) func(claim) bool {
	return func(c claim) bool {
		return slices.ContainsFunc(c.m.calls(c.node("who")), func(w call) bool {
			if w.to == never {
				return false
			}
			from, to := c.m.events[w.from].At, c.m.events[w.to].At
			return to.String() == c.arg("at") && c.lasts("time", to.Sub(from)) && match(c, w.to)
		})
	}
}

// throughout returns a check that another one holds during the whole period that a statement gives.
func throughout(holds func(claim) bool) func(claim) bool {
	return func(c claim) bool {
		period := c.period(c.time("from").Add(time.Millisecond), c.periodEnd()) // both are rounded down
		return len(period) > 0 && every(period, func(m moment) bool {
			c.m = m
			return holds(c)
		})
	}
}

// periodEnd returns the time in the argument "end", which may name the end of the run.
func (c claim) periodEnd() trace.Time {
	if c.arg("end") == "the end" {
		return c.now
	}
	d, _ := parseDuration(c.arg("end"))
	return trace.Time(d)
}

// period returns the states in which time passes between two times. Of those that differ only in
// their time, it returns the first and the last.
func (c claim) period(from, to trace.Time) (states []moment) {
	events, changed := c.m.events, true
	for n := 1; n < len(events) && events[n-1].At < to; n++ {
		changed = changed || len(events[n-1].Changes) > 0
		if next := events[n].At; next > events[n-1].At && next > from && (changed || next >= to) {
			states = append(states, c.m.after(n))
			changed = false
		}
	}
	return states
}
