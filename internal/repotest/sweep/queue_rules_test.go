package sweep

import (
	"maps"
	"path"
	"slices"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/trace"
)

// A queueRow says which lock and client a line of the queue pane is about.
type queueRow struct {
	lock   string // "" if the run has only one
	client trace.Node
	listed []trace.Node // the clients in the rows above
}

// checkQueue checks the lines of the queue pane. A row has a symbol, a client, a znode and a status.
func (a *audit) checkQueue(lines []pane.Line, c claim) {
	locks, ahead := slices.Sorted(maps.Keys(c.permits)), entry{}
	for _, line := range lines {
		switch {
		case len(line) == 1 && line[0].Role == look.Title && len(locks) > 0:
			a.expect(isDisplayedAs(locks[0], line[0].Text), kind{"queue", holding}, "title", line[0].Text)
			c.row, ahead = queueRow{lock: locks[0]}, entry{}
			locks = locks[1:]
		case len(line) == 4:
			name, znode, status := line[1].Text, line[2].Text, line[3].Text
			c.row.client = c.nodeNamed(name)
			c.row.listed = append(c.row.listed, c.row.client)
			for _, r := range queueRows.judge(status, c) {
				a.expect(r.ok, r.kind, r.key, name+":", status)
			}
			if znode == "" {
				continue
			}
			own := slices.DeleteFunc(c.ownEntries(), func(e entry) bool { return !e.isCalled(znode) })
			a.expect(len(own) > 0, kind{"queue", deleting}, "znode", name, znode)
			if len(own) == 1 && line[0].Text == look.Unicode.Waits {
				inOrder := path.Dir(ahead.name) != path.Dir(own[0].name) || ahead.since < own[0].since
				a.expect(inOrder, kind{"queue", ordering}, "order", name, znode, "is listed after", ahead.name)
				ahead = own[0]
			}
		default:
			for _, part := range line {
				a.checkText(queueNotes, part.Text, c)
			}
		}
	}
}

// ownEntries returns the entries that the client of a row has for its lock.
func (c claim) ownEntries() []entry {
	return slices.DeleteFunc(c.m.entries(c.row.client), func(e entry) bool { return !c.row.includes(e) })
}

func (r queueRow) includes(e entry) bool {
	return strings.Contains(e.name, strings.TrimPrefix(r.lock, "/"))
}

// holdsHere and wantsHere report whether a client thinks that it holds the row's lock, or is acquiring it.
func (c claim) holdsHere(n trace.Node) bool {
	return c.m.believes(n) && holdsLock(c.m.proc(n), c.row.lock)
}
func (c claim) wantsHere(n trace.Node) bool { return c.m.wants(n) && c.isHere(n) }

// isHere reports whether a client's latest call was about the row's lock.
func (c claim) isHere(n trace.Node) bool {
	return c.row.lock == "" || c.m.proc(n).LatestHold.Lock == c.row.lock
}

// ofRow returns a check of the state of a row's client.
func ofRow(state func(moment, trace.Node) bool) func(claim) bool {
	return func(c claim) bool { return state(c.m, c.row.client) }
}

// asWho returns a check that applies another one to the client of a row, as if it were the argument "who".
func asWho(holds func(claim) bool) func(claim) bool {
	return func(c claim) bool {
		c.args = maps.Clone(c.args)
		c.args["who"] = c.name(c.row.client)
		return holds(c)
	}
}

// someEntry returns a check that the client of a row has an entry that matches.
func someEntry(match func(claim, entry) bool) func(claim) bool {
	return func(c claim) bool {
		return slices.ContainsFunc(c.ownEntries(), func(e entry) bool { return match(c, e) })
	}
}

// showsExpiry reports whether an argument, if the form has it, is the time until an entry expires.
func (c claim) showsExpiry(arg string, e entry) bool {
	return e.expires != trace.Forever && (c.arg(arg) == "" || c.lasts(arg, max(0, e.expires.Sub(c.now))))
}

// awaited returns the znode that the client of a row waits on, or nil.
func (c claim) awaited() *znodeLife { return c.m.znode(c.m.proc(c.row.client).WaitOn) }

// queueStatusRules cover the status of a client.
var queueStatusRules = []rule{
	{holding, `queue.holds queue.holds.leased queue.holds.leased.ever queue.holds.leased.open queue.again queue.again.waits queue.split
		queue.believes queue.believes.ended queue.believes.early queue.believes.some`, func(c claim) bool { return c.holdsHere(c.row.client) }},
	{holding, "queue.holds queue.again queue.again.waits", asWho(is("who", isGranted))},
	{timing, "queue.holds queue.holds.leased queue.holds.leased.ever queue.holds.leased.open", func(c claim) bool {
		since := c.m.heldSince(c.row.client, c.row.lock)
		return c.arg("time") == "" || since != never && c.lasts("time", c.now.Sub(c.m.events[since].At))
	}},
	{timing, "queue.holds.leased queue.crashed.leased queue.failed.leased queue.idle.leased",
		someEntry(func(c claim, e entry) bool { return e.expires > c.now && c.showsExpiry("left", e) })},
	{timing, "queue.holds.leased.ever queue.crashed.stays.ever queue.crashed.leased.ever queue.idle.leased.ever",
		someEntry(func(_ claim, e entry) bool { return !e.temporary })},
	{timing, "queue.holds.leased.open", someEntry(func(_ claim, e entry) bool { return e.temporary && e.expires == trace.Forever })},
	{holding, "queue.split", func(c claim) bool {
		return c.arg("server") == "" || c.m.hasKeyOn(c.row.client, c.node("server")) && len(about(c.incidents, replacesMaster, "")) > 0
	}},
	{holding, "queue.believes queue.believes.ended queue.believes.early queue.believes.some", asWho(is("who", isStale))},
	{holding, "queue.believes queue.believes.ended queue.believes.some queue.lost", hadEntry},
	{holding, "queue.believes.early", func(c claim) bool { // it has a znode behind another, or has had no entry
		return !hadEntry(c) || someEntry(func(_ claim, e entry) bool { return e.server == trace.NoNode })(c)
	}},
	{timing, "queue.believes.ended", func(c claim) bool {
		return isExpired(c.m, c.row.client) && (c.arg("at") == "" || asWho(happenedAt("who", "at", losesSession))(c))
	}},
	{counting, "queue.believes.some queue.tries.some queue.asks.some", countsKeys},
	{holding, "queue.lost queue.sessionless", func(c claim) bool {
		return holdsLock(c.m.proc(c.row.client), c.row.lock) && sees(trace.SessionExpired, trace.SessionClosed)(c.m, c.row.client)
	}},
	{holding, `queue.sessionless queue.unaware queue.wakes.granted queue.asks.granted queue.asks.granted.leased queue.tries.granted
		queue.tries.own queue.waits.itself queue.crashed.stays queue.crashed.stays.first queue.failed.stays`,
		someEntry(func(claim, entry) bool { return true })},
	{ordering, "queue.unaware queue.wakes.granted queue.asks.granted queue.tries.granted queue.crashed.stays.first", someEntry(isFirstInLine)},

	{waiting, "queue.again queue.again.waits queue.giving_up queue.asks queue.asks.connecting queue.asks.some queue.asks.granted queue.asks.granted.leased",
		func(c claim) bool { return c.wantsHere(c.row.client) }},
	{waiting, `queue.again.waits queue.unaware queue.waits queue.waits.for queue.waits.itself queue.waits.ghost queue.waits.outage
		queue.waits.change queue.waits.list queue.tries queue.tries.granted queue.tries.own queue.tries.some queue.expects queue.pops
		queue.listens`, ofRow(moment.waits)},
	{notifying, "queue.wakes queue.wakes.granted", asWho(is("who", isWaking))},
	{blaming, "queue.again.waits", func(c claim) bool { return c.m.isBlockedBy(c.row.client, c.node("before"), c.row.includes) }},
	{blaming, "queue.waits.for queue.waits.ghost", func(c claim) bool { return c.awaited() != nil && c.awaited().Creator == c.node("before") }},
	{blaming, "queue.waits.ghost", func(c claim) bool {
		return c.awaited() != nil && c.awaited().Owner != c.m.proc(c.node("before")).Session
	}},
	{blaming, "queue.waits.itself", func(c claim) bool { return c.awaited() != nil && c.awaited().Creator == c.row.client }},
	{blaming, "queue.waits.change", func(c claim) bool { return c.awaited() != nil }},
	{blaming, "queue.waits.list", func(c claim) bool {
		return c.awaited() != nil && slices.ContainsFunc(c.m.requests[c.row.client], func(x *exchange) bool {
			watchesChildren := x.request.Op == trace.GetChildren && x.request.Watch || x.request.Op == trace.AddWatch
			return watchesChildren && x.sent < c.m.n && x.request.Path == c.awaited().path
		})
	}},
	{blaming, "queue.expects", asWho(watchesMissing("znode"))},
	{blaming, "queue.waits.outage", func(c claim) bool {
		masterIsDown := slices.ContainsFunc(c.m.servers(), func(s trace.Node) bool { return c.m.isMaster(s) && !c.m.runs(s) })
		return masterIsDown || !c.m.hasQuorum() || len(c.keys) == 0 && c.m.isLeaderless()
	}},
	{blaming, "queue.tries queue.tries.granted queue.tries.own queue.tries.some", func(c claim) bool { return c.m.proc(c.row.client).WaitOn == "" }},
	{blaming, "queue.tries.own", ofRow(moment.mayBlockItself)},
	{blaming, "queue.pops queue.listens", func(c claim) bool { return c.m.proc(c.row.client).WaitOn != "" && len(c.znodes) == 0 }},
	{failing, "queue.asks.connecting queue.comes", ofRow(sees(trace.Connecting))},
	{holding, "queue.releases", func(c claim) bool { return c.m.proc(c.row.client).Phase == trace.Releasing && c.isHere(c.row.client) }},
	{timing, "queue.ghost", someEntry(func(c claim, e entry) bool { return c.m.isFormer(c.row.client, e) && c.showsCountdown(e.session) })},
	{failing, `queue.crashed queue.crashed.stays queue.crashed.stays.first queue.crashed.stays.ever queue.crashed.leased
		queue.crashed.leased.ever`, ofRow(moment.crashed)},
	{failing, "queue.failed queue.failed.stays queue.failed.leased", ofRow(inPhase(trace.Failed))},
	{waiting, "queue.idle queue.idle.leased queue.idle.leased.ever", func(c claim) bool {
		return !c.holdsHere(c.row.client) && !c.wantsHere(c.row.client)
	}},
}

func hadEntry(c claim) bool { return c.m.hadEntry(c.row.client, c.row.lock) }

// isFirstInLine reports whether no znode is older than an entry in the same directory, unless that is a lock with several
// permits.
func isFirstInLine(c claim, e entry) bool {
	return !sequenceSuffix.MatchString(e.name) || c.permits[parentOf(e.name)] > 1 || nil == c.m.findZnodes(func(z *znodeLife) bool {
		return parentOf(z.path) == parentOf(e.name) && z.created < e.since && sequenceSuffix.MatchString(z.path)
	})
}

// countsKeys reports whether the client of a row has its key on "n" of the "of" masters, if the form says so.
func countsKeys(c claim) bool {
	hasKey := func(s trace.Node) bool { return c.m.isMaster(s) && c.m.hasKeyOn(c.row.client, s) }
	if c.arg("n") == "" {
		return true
	}
	return c.number("of") == 1 && c.number("n") == 1 && len(c.ownEntries()) > 0 ||
		c.number("n") == len(c.m.nodes(hasKey)) && c.number("of") == len(c.m.nodes(c.m.isMaster))
}

var (
	queueStatuses   = newSurface("queue", "", ruleBook{"pane": queueStatusRules})
	queueConditions = newSurface("queue", "", ruleBook{"pane": {
		{failing, "queue.is.crashed", ofRow(moment.crashed)},
		{failing, "queue.is.paused", ofRow(isPaused)},
		{failing, "queue.is.expired", ofRow(isExpired)},
		{failing, "queue.is.cut", ofRow(moment.isPartitioned)},
		{failing, "queue.is.lost", ofRow(isDisconnected)},
	}})
)

// queueCompoundRules cover a status that starts with a client's condition.
var queueCompoundRules = []rule{
	{failing, "queue.state queue.left queue.left.session queue.due", func(c claim) bool { return c.includes("state", queueConditions) && c.includes("what", queueStatuses) }},
	{timing, "queue.left queue.left.session queue.due", ofRow(inSession(trace.SessionOpen))},
	{timing, "queue.left queue.left.session queue.due", func(c claim) bool { return c.showsCountdown(c.m.proc(c.row.client).Session) }},
}

// queueNoteRules cover the lines above and below the rows.
var queueNoteRules = []rule{
	{holding, "queue.nobody queue.none queue.empty", func(c claim) bool { return c.m.nodes(c.holdsHere) == nil }},
	{waiting, "queue.none queue.empty", func(c claim) bool { return c.m.nodes(c.wantsHere) == nil }},
	{waiting, "queue.none", func(c claim) bool {
		return !slices.ContainsFunc(about(c.incidents, requests, ""), func(i incident) bool {
			return c.row.lock == "" || c.m.after(i.event+1).proc(c.nodeNamed(i.who)).LatestHold.Lock == c.row.lock
		})
	}},
	{waiting, "queue.done", isAt("names", inPhase(trace.Done))},
	{counting, "more queue.more.wait", func(c claim) bool { return c.arg("more") == look.Unicode.Ellipsis }},
	{counting, "more", func(c claim) bool { return c.number("n") < len(c.names) }},
	{counting, "queue.more.wait", func(c claim) bool {
		return c.number("n") == len(c.m.nodes(func(n trace.Node) bool { return c.m.waits(n) && c.isHere(n) && !slices.Contains(c.row.listed, n) }))
	}},
	{ordering, "queue.unordered", func(c claim) bool {
		return c.m.nodes(func(n trace.Node) bool {
			return c.m.waits(n) && c.isHere(n) && c.m.has(n, func(e entry) bool { return c.row.includes(e) && sequenceSuffix.MatchString(e.name) })
		}) == nil
	}},
}
