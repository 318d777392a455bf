package sweep

import (
	"slices"
	"strings"

	"lockstep/trace"
)

// previewRules cover the sentences of a preview. Their evidence is the end of the run and the incidents after the fault.
var previewRules = []rule{
	{timing, "when", func(c claim) bool {
		c.when = c.arg("when")
		c.during = slices.DeleteFunc(slices.Clone(c.during), func(i incident) bool { return !c.isWhen(i.at) })
		return c.includes("what", previewClauses)
	}},
	{holding, "end.stale", is("who", isStale)},
	{waiting, "end.waiting", areAll("who", (*fold).wants)},
	{waiting, "end.releasing", isAt("who", inPhase(trace.Releasing))},
	{failing, "end.failed", func(c claim) bool { return c.exactly("who", c.clients(did(c.during, fails))) }},
	{waiting, "end.blocked", is("who", (*fold).waits)},
	{waiting, "end.finished", isAt("who", inPhase(trace.Done))},
	{waiting, "end.running", isAt("who", inPhase(trace.Running))},
	{holding, "nothing nothing.anyway nothing.jobs", func(c claim) bool { return len(c.clients(did(c.during, acquires, fails))) == 0 }},
	{waiting, "nothing nothing.jobs", func(c claim) bool { return len(c.clients(c.wants)) == 0 }},
	{holding, "unchanged anyway nothing.anyway", func(c claim) bool {
		return slices.Equal(acquisitions(c.original.incidents), acquisitions(c.incidents))
	}},
	{waiting, "anyway", func(c claim) bool {
		return slices.Equal(c.clients(c.wants), c.original.clients(c.original.wants)) &&
			slices.Equal(c.clients(did(c.incidents, fails)), c.original.clients(did(c.original.incidents, fails)))
	}},
}

// idleRules cover the sentences about the state in which a driven run is idle.
var idleRules = []rule{
	{waiting, "idle", func(c claim) bool { return c.isDriven }},
	{holding, "idle.holds", is("who", isGranted)},
	{holding, "idle.stale", is("who", isStale)},
	{holding, "idle.unheld", func(c claim) bool { return len(c.clients(c.believes)) == 0 }},
	{failing, "idle.paused", isAt("who", isPaused)},
	{failing, "idle.partitioned", isAt("who", moment.isPartitioned)},
	{waiting, "idle.releasing", isAt("who", inPhase(trace.Releasing))},
	{waiting, "idle.waits", is("who", isPending)},
	{waiting, "idle.finished", isAt("who", inPhase(trace.Done))},
	{waiting, "idle.running", isAt("who", inPhase(trace.Running))},
}

// pendingDropRules cover the sentences about a drop that has yet to lose a message.
var pendingDropRules = []rule{
	{failing, "idle.request", awaitsMessage("drop request", losesRequest)},
	{failing, "idle.reply", awaitsMessage("drop reply", losesReply)},
}

// awaitsMessage returns a check that the client has suffered a fault, and has lost no message since the latest such fault.
func awaitsMessage(fault string, loses verb) func(claim) bool {
	return func(c claim) bool {
		for _, i := range slices.Backward(c.incidents) {
			if i.who == c.arg("who") && (i.verb == loses || i.verb == suffers && i.what == fault) {
				return i.verb == suffers
			}
		}
		return false
	}
}

// isWhen reports whether a time is the one that a preview's sentence gives.
func (c claim) isWhen(at trace.Time) bool {
	if c.when == "Later" {
		return true
	}
	delay, precision := parseDuration(strings.NewReplacer("After", "", "At once", "0ms").Replace(c.when))
	return (at.Sub(c.start) - delay).Abs() <= precision
}

// watchesOwner checks that the client starts to wait at the sentence's time, for a znode that the owner has created.
func watchesOwner(c claim) bool {
	who, owner := c.node("who"), c.node("owner")
	return nil != c.m.first(c.branch, never, func(e *trace.Event) bool {
		if e.Kind != trace.Wait || e.Node != who || !c.isWhen(e.At) {
			return false
		}
		then := c.m.after(e.N + 1)
		z := then.znode(then.proc(who).WaitOn)
		return z != nil && z.Creator == owner
	})
}

var (
	previewFacts   = newSurface("preview", ", ", ruleBook{"branch": previewFactRules})
	previewClauses = newSurface("preview", ", ", ruleBook{"branch": append(slices.Clip(previewFactRules),
		rule{holding, "anyway.fact", func(c claim) bool {
			inBoth := c.clients(func(name string) bool {
				return did(c.during, overlaps)(name) && did(c.original.incidents, overlaps)(name)
			})
			return c.includes("what", previewFacts) && len(inBoth) > 1
		}})})
)

// previewFactRules cover the clauses of a preview. Their evidence is the incidents at the time that the sentence gives.
var previewFactRules = []rule{
	{holding, "fact.acquires fact.reenters fact.overlaps", func(c claim) bool {
		return c.someIncident(acquires, func(i incident) bool {
			return c.arg("lock") == i.what || c.arg("lock") == "the lock" && len(c.permits) == 1
		})
	}},
	{holding, "fact.reenters", func(c claim) bool {
		return c.someIncident(acquires, func(i incident) bool { return holdsLock(c.m.after(i.event).proc(c.node("who")), i.what) })
	}},
	{waiting, "fact.watches", watchesOwner},
	{holding, "fact.overlaps", happened("holders", overlaps)},
	{holding, "fact.releases", happened("who", releases)},
	{holding, "fact.released", happened("who", finishesRelease)},
	{holding, "fact.write.late", happened("who", writes)},
	{deleting, "fact.deleted", func(c claim) bool {
		names, _ := c.list("znode")
		return every(names, func(name string) bool { return len(about(c.during, losesZnode, name)) > 0 })
	}},
	{deleting, "fact.deleted.many", func(c claim) bool { return c.number("n") <= len(about(c.during, losesZnode, "")) }},
	{timing, "fact.session", happened("who", losesSession)},
	{timing, "fact.session.former", func(c claim) bool {
		return c.someIncident(losesSession, func(i incident) bool {
			return expiredSession(&c.m.events[i.event]).ID != c.m.after(i.event).proc(c.node("who")).Session
		})
	}},
	{timing, "fact.lease", func(c claim) bool {
		return c.each("server", func(server string) bool {
			return c.someIncident(losesLease, func(i incident) bool { return i.what == server })
		})
	}},
	{failing, "fact.disconnects", happened("who", disconnects)},
	{failing, "fact.reconnects", happened("who", reconnects)},
	{failing, "fact.learns", happened("who", learnsOfExpiry)},
	{failing, "fact.fails", func(c claim) bool { return c.someIncident(fails, c.givesReason) }},
	{failing, "fact.write.rejected", happened("who", writeIsRejected)},
	{failing, "fact.leads", happened("who", leads)},
	{failing, "fact.promoted", happened("who", isPromoted)},
	{failing, "fact.request", namesLostMessage(losesRequest)},
	{failing, "fact.reply", namesLostMessage(losesReply)},
	{failing, "fact.fault", func(c claim) bool { return slices.ContainsFunc(c.during, c.isNamedFault) }},
}

// someIncident reports whether the client in the argument "who" has an incident with the verb that matches.
func (c claim) someIncident(v verb, match func(incident) bool) bool {
	return slices.ContainsFunc(c.during, func(i incident) bool { return i.who == c.arg("who") && i.verb == v && match(i) })
}

// givesReason reports whether the argument "why" quotes the event of an incident.
func (c claim) givesReason(i incident) bool { return c.m.events[i.event].Text == c.arg("why") }

// isNamedFault reports whether an incident is the fault in the argument "fault".
func (c claim) isNamedFault(i incident) bool {
	target, isKind := strings.CutPrefix(c.arg("fault")+" ", i.what+" ")
	return i.verb == suffers && isKind && strings.HasPrefix(target, i.who+" ")
}

// namesLostMessage returns a check that an argument such as "c1's create request" names a lost message.
func namesLostMessage(v verb) func(claim) bool {
	return func(c claim) bool {
		return slices.ContainsFunc(c.during, func(i incident) bool {
			named := i.who + "'s " + operationName(c.m.events[i.event].Msg.Op) + " request"
			return i.verb == v && (c.arg("request") == named || c.arg("request") == i.who+"'s request")
		})
	}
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
