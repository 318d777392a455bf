package sweep

import (
	"maps"
	"slices"
	"strings"

	"lockstep/internal/analysis/fact"
	"lockstep/trace"
)

// lockRules cover what clients do with the lock and with the resource that it protects, on any service.
var lockRules = factRules{
	fact.Narration: {isSaid, quotesEvent, not(isWithdrawn)},
	fact.Situation: {isSaid, isWithdrawn},

	fact.Violation:      {namesOverlap},
	fact.TooManyHolders: {namesOverlap, func(c *evidence) bool { return c.Total > 1 && c.Total == c.trace.Permits[c.Path] }},

	fact.AcquiredAndReleased: {either(inOrder(acquires, releases, finishesRelease), inOrder(acquires, releases, losesZnode))},
	fact.Reacquired:          {either(inOrder(releases, acquires), inOrder(finishesRelease, acquires))},
	fact.HandsOver:           {isReleasing, deletesZnode, notifies, countsNodes, ofOther(doesInStep(acquires))},
	fact.TookTurns:           {doesInStep(acquires, releases, finishesRelease)},

	fact.Acquired:           {does(acquires)},
	fact.HoldsWithReason:    {does(acquires), quotesEvent, stays(moment.believes), either(isNow(moment.hasEntry), acquiresByData)},
	fact.NowHolds:           {does(acquires), stays(moment.believes), isNow(moment.hasEntry)},
	fact.HeldWithReason:     {does(acquires), quotesEvent},
	fact.Held:               {does(acquires)},
	fact.HoldsWithoutClaim:  {does(acquires), quotesEvent, either(not(isNow(isSoleOwner)), not(stays(isSoleOwner)))},
	fact.HoldsOnWakeup:      {does(acquires), followsWakeup},
	fact.HoldsBeforeRelease: {does(acquires), followsWakeup, not(otherIsSelf), ofOther(isNow(holdsAny))},

	fact.ReleaseStarted:      {isReleasing},
	fact.ReleasesOneHold:     {does(releases), dropsHold, isNow(holdsAny)},
	fact.ReleasesNothing:     {does(releases), not(dropsHold)},
	fact.ReleasesOffline:     {does(releases), isNow(moment.hasEntry), not(isNow(reachesServer))},
	fact.ReleasesAfterExpiry: {does(releases), either(isNow(inSession(trace.SessionTimeout)), isNow(sees(trace.SessionExpired)))},
	fact.FinishesWithClaim:   {occurs(trace.Phase), isNow(inPhase(trace.Done)), ownsZnode, stays(moment.hasEntry)},
	fact.LeavesClaim:         {endsAttempt, func(c *evidence) bool { return remains(c) && c.end.znode(c.Path).Creator == c.who }},
	fact.ReleaseIsEmpty:      {doesInStep(finishesRelease), ownsZnode, releasesWithoutRequest},
	fact.Released:            {isReleasing, either(doesInStep(finishesRelease, losesZnode, losesKey), removesOwnKey, freedLock)},
	fact.ReleasesZnode:       {isReleasing, deletesZnode},

	fact.Failed:          {does(fails)},
	fact.FailsWithReason: {does(fails), quotesEvent},
	fact.AttemptFailed:   {endsAttempt},
	fact.AcquireFails:    {endsAttempt, quotesEvent},
	fact.GivesUp:         {occurs(trace.Phase), bySubject, not(does(acquires, fails)), func(c *evidence) bool { return c.e.Text == gaveUp }},
	fact.CallFails:       {occurs(trace.Phase), quotesEvent, not(does(acquires, fails))},

	fact.NotStarted:    {nobodyHasRequested},
	fact.AlsoRequests:  {doesInStep(requests, asksServer)},
	fact.StillWaits:    {stays(moment.waits)},
	fact.ClientStarts:  {work(trace.Starts), bySubject},
	fact.RequestsLock:  {does(requests)},
	fact.CallsFunction: {occurs(trace.Phase), isNow(inPhase(trace.Running)), quotesEvent},
	fact.Finishes:      {occurs(trace.Phase), isNow(inPhase(trace.Done))},
	fact.Prints:        {work(trace.Prints), bySubject, func(c *evidence) bool { return c.Text == c.e.Work.Path }},

	fact.StillBelieves:    {stays(moment.believes)},
	fact.UnawareOfExpiry:  {isNow(moment.believes), isNow(inSession(trace.SessionTimeout))},
	fact.UnawareOfLoss:    {isNow(moment.believes), hasDone(setsKey), either(not(isNow(hasValidKey)), isOutranked)},
	fact.UnawareOfNoClaim: {isNow(moment.believes), either(not(isNow(hasValidKey)), isOutranked), func(c *evidence) bool { return !c.trace.Anonymous() }},

	fact.GetsToken:           {message(trace.Send, trace.Access), bySubject, presentsToken},
	fact.ReadsResource:       {accesses(trace.Get), askedPeer},
	fact.ReadsBalance:        {accesses(trace.Get), askedPeer, func(c *evidence) bool { return c.Deposit.Balance == c.x.reply.Number }},
	fact.WritesResource:      {does(writes), askedPeer},
	fact.Deposits:            {does(writes), statesDeposit},
	fact.UpdateLost:          {does(writes), namesOverwritten},
	fact.OverwritesOnArrival: {does(writes), statesDeposit, namesOverwritten, func(c *evidence) bool { return c.Span == c.e.At.Sub(c.events[c.x.sent].At) }},
	fact.OverwritesDeposit:   {does(writes), statesDeposit, namesOverwritten, func(c *evidence) bool { return c.Deposit.Due == c.deposits[c.e.N].due }},
	fact.WroteLate:           {does(writes), func(c *evidence) bool { return c.nodes(c.acquiredLater) != nil }},
	fact.WritesLate:          {does(writes), otherAcquiredLater},
	fact.DepositsLate:        {does(writes), otherAcquiredLater, statesDeposit},
	fact.AccessRejected:      {does(writeIsRejected)},
	fact.TokenRejected:       {does(writeIsRejected), presentsToken, sawHigherToken},
	fact.NegativeToken:       {does(writeIsRejected), presentsToken},
	fact.StaleTokenRefused:   {does(writeIsRejected), presentsToken, sawHigherToken, not(isNow(isSoleOwner))},
}

func isSaid(c *evidence) bool      { return c.e.Kind == trace.Say }
func isWithdrawn(c *evidence) bool { return c.trace.Withdrawn(c.e.N) }

func namesOverlap(c *evidence) bool {
	return len(c.Nodes) > 1 && sameSet(c.Nodes, c.nodes(func(n trace.Node) bool { return c.did(n, c.before.n, c.at.n, overlaps) }))
}

// isSoleOwner reports whether the servers clearly grant the client the lock, because no other client has an entry.
func isSoleOwner(m moment, client trace.Node) bool {
	hasZnode := slices.ContainsFunc(m.znodesOf(client, trace.EphemeralZnode), func(z *znodeLife) bool { return z.Owner == m.proc(client).Session })
	return (hasZnode || hasValidKey(m, client)) && len(m.nodes(m.hasEntry)) == 1
}

// hasValidKey reports whether a client has a key on most of the masters that have not been replaced.
func hasValidKey(m moment, client trace.Node) bool {
	masters := m.nodes(m.isMaster)
	if e := m.last(0, m.n, func(e *trace.Event) bool { return e.Kind == trace.Work && e.Work.Kind == trace.Replaces }); e != nil {
		masters = []trace.Node{e.Work.About}
	}
	total := len(masters)
	return isMajority(len(slices.DeleteFunc(masters, func(s trace.Node) bool { return !m.hasKeyOn(client, s) || m.crashed(s) })), total)
}

// isOutranked checks that other clients' members of a sorted set take all the permits of the lock.
func isOutranked(c *evidence) bool {
	return slices.ContainsFunc(c.at.keysOf(c.who, c.at.isMaster), func(k trace.Key) bool {
		rank := slices.IndexFunc(strings.Fields(k.Text), func(member string) bool { return strings.HasPrefix(member, c.trace.Name(c.who)+"#") })
		return k.Kind == trace.SortedSetKey && rank >= c.trace.Permits[c.at.proc(c.who).LatestHold.Lock]
	})
}

// acquiresByData checks that the subject's last request set a znode's data, as in a compare-and-set lock.
func acquiresByData(c *evidence) bool {
	e := c.last(0, c.e.N, func(e *trace.Event) bool {
		return e.Kind == trace.Recv && e.Node == c.who && e.Msg.Class == trace.Reply
	})
	return e != nil && e.Msg.Op == trace.Set && e.Msg.Err == ""
}

// followsWakeup checks that the subject has sent no request since its latest notification.
func followsWakeup(c *evidence) bool {
	woken := c.latest(c.who, wakes)
	return woken >= 0 && !c.requestsSince(woken)
}

func releasesWithoutRequest(c *evidence) bool {
	return !c.requestsSince(c.latest(c.who, releases))
}

func (c *evidence) requestsSince(event int) bool {
	return slices.ContainsFunc(c.requests[c.who], func(x *exchange) bool { return event < x.sent && x.sent < c.e.N })
}

// isReleasing checks that the subject has called release, or has failed as a holder, and has not requested the lock since.
func isReleasing(c *evidence) bool {
	called := max(c.latest(c.who, releases), c.latest(c.who, stepsBack))
	return called >= 0 && (called > c.latest(c.who, requests) || c.latest(c.who, finishesRelease) >= c.start.n || c.x.sent < c.latest(c.who, requests))
}

func freedLock(c *evidence) bool {
	return c.x.served != never && c.did(c.who, c.x.served, c.end.n, losesKey)
}

func dropsHold(c *evidence) bool {
	return len(c.at.proc(c.who).Holds) < len(c.before.proc(c.who).Holds)
}

func reachesServer(m moment, client trace.Node) bool {
	return m.proc(client).ConnState == trace.Connected && every(m.servers(), func(s trace.Node) bool { return m.runs(s) && !m.link(client, s).Partitioned })
}

// gaveUp is the text of the event in which a client gives up its wait.
const gaveUp = "gave up waiting"

// givesUpNext checks that the subject's next change of phase is to give up.
func givesUpNext(c *evidence) bool {
	e := c.first(c.e.N, never, func(e *trace.Event) bool { return e.Kind == trace.Phase && e.Node == c.who })
	return e != nil && e.Text == gaveUp
}

func endsAttempt(c *evidence) bool {
	return c.before.proc(c.who).Phase == trace.Acquiring && c.at.proc(c.who).Phase != trace.Acquiring && !c.did(c.who, c.before.n, c.at.n, acquires)
}

func accesses(op trace.Op) check { return both(message(trace.Send, trace.Accessed), answered("", op)) }

func presentsToken(c *evidence) bool { return c.x.client == c.who && c.x.request.Number == c.Number }

func sawHigherToken(c *evidence) bool {
	return c.last(0, c.e.N, func(e *trace.Event) bool {
		return e.Kind == trace.Recv && e.Msg.Class == trace.Access && c.exchanges[e.N].request.Number > c.Number
	}) != nil
}

func statesDeposit(c *evidence) bool {
	d := c.deposits[c.e.N]
	return c.Deposit.Read == d.read && c.Deposit.Balance == d.balance
}

func namesOverwritten(c *evidence) bool {
	told, lost := map[trace.Node]int64{}, c.deposits[c.e.N].overwritten
	for _, share := range c.Deposit.Overwritten {
		told[share.Node] += share.Lost
	}
	return len(lost) > 0 && maps.Equal(told, lost)
}

func (c *evidence) acquiredLater(n trace.Node) bool {
	return c.latest(n, acquires) > c.latest(c.who, acquires)
}
func otherAcquiredLater(c *evidence) bool { return c.acquiredLater(c.Other) }

// faultRules cover injected faults. A kind says more than its parent only for the faults that it has a message for.
var faultRules = factRules{
	fact.Faulted: {suffersFault},
	fact.ClientFault: {suffersFault, whenFault("crash", was(hasClaim)), whenFault("pause", isNow(hasOpenSession)), whenFault("cut", isIsolated),
		whenFault("heal", endsPartition)},
	fact.FaultWithoutLock:  {suffersFault, whenFault("crash", not(both(was(moment.believes), was(isSoleOwner))))},
	fact.NothingToHeal:     {suffersFault, not(endsPartition)},
	fact.FaultOutOfSession: {suffersFault, not(isNow(inSession(trace.SessionOpen)))},
	fact.OperationFault:    {suffersFault, func(c *evidence) bool { return c.Text != "" && c.Text == c.e.Text }},
	fact.LinkFault:         {suffersFault, namesLinks},
	fact.ServerFault:       {suffersFault, isServer, whenFault("crash restart", not(isEnsemble)), whenFault("cut", isIsolated)},
	fact.LeaderFault:       {suffersFault, whenFault("crash pause cut", was(onDuty(trace.Leading))), whenFault("cut", isIsolated)},
	fact.FollowerFault: {suffersFault, isServer, whenFault("cut", isIsolated),
		whenFault("crash", not(was(onDuty(trace.Leading))), countsRunning, hasQuorum)},
	fact.UnknownRoleFault: {suffersFault, was(onDuty(trace.NoServerRole)), whenFault("crash", countsRunning, hasQuorum)},
	fact.RestoresQuorum:   {suffersFault, countsRunning, hasQuorum},
	fact.LeavesMinority:   {suffersFault, whenFault("crash pause restart", countsRunning, not(countIsMajority))},
	fact.LeavesSplit:      {suffersFault, whenFault("crash restart", countsRunning, countIsMajority, not(hasQuorum))},
	fact.LeavesNoServer:   {suffersFault, countsServers, func(c *evidence) bool { return len(c.afterFaults().running()) == 0 }},

	fact.LeaseClientFault: {suffersFault, not(isServer), whenFault("cut", isIsolated), whenFault("heal", endsPartition)},
	fact.KeyServerFault:   {suffersFault, isServer},
	fact.SentinelFault:    {suffersFault, was(onDuty(trace.Sentinel))},
	fact.MonitoredFault:   {suffersFault, whenFault("crash", was(moment.isMaster), isMonitored)},
	fact.LeavesMasters:    {suffersFault, whenFault("crash", countsRunning, countIsMajority)},
	fact.LeavesFewMasters: {suffersFault, whenFault("crash", countsRunning, not(countIsMajority))},
}

// variantOf returns the name by which facts refer to the fault of an event.
func variantOf(e *trace.Event) string {
	name := strings.ReplaceAll(e.Fault.String(), " ", "_")
	if name == "delay" && e.By == 0 {
		return "delay.off"
	}
	return name
}

func suffersFault(c *evidence) bool { return occurs(trace.Fault)(c) && variantOf(c.e) == c.Variant }

// whenFault applies checks only to the faults with the given names, which are separated by spaces.
func whenFault(names string, checks ...check) check {
	return func(c *evidence) bool {
		return !slices.Contains(strings.Fields(names), c.Variant) || both(checks...)(c)
	}
}

// afterFaults returns the moment that a fact about a fault describes. A kind that can name several subjects counts all
// the like faults of that instant, unless they end by restoring the quorum, which is then told as a fact of its own.
func (c *evidence) afterFaults() moment {
	if !c.Kind.Shared {
		return c.at
	}
	last := c.last(c.e.N, c.end.n, func(e *trace.Event) bool { return e.Kind == trace.Fault && e.Fault == c.e.Fault && e.At == c.e.At })
	end := c.after(last.N + 1)
	if c.Kind == fact.LeavesMinority && isMajority(len(end.running()), len(c.servers())) {
		return c.at
	}
	return end
}

// linksAfter returns the moment at which a fault has changed its links. The trace records a change after the messages
// that it causes to be lost.
func (c *evidence) linksAfter() moment {
	if next := c.first(c.at.n, never, func(e *trace.Event) bool { return e.Kind != trace.Lost }); next != nil {
		return c.after(next.N)
	}
	return c.after(never)
}

// namesLinks checks that the nodes include those whose links to the subject the fault changes, and that it applies
// to each of them.
func namesLinks(c *evidence) bool {
	changed := c.nodes(func(n trace.Node) bool { return c.before.link(c.who, n) != c.linksAfter().link(c.who, n) })
	isAsTold := func(n trace.Node) bool {
		link := c.linksAfter().link(c.who, n)
		return map[string]bool{"cut": link.Partitioned, "heal": !link.Partitioned, "delay": link.Delay > 0, "delay.off": link.Delay == 0}[c.Variant]
	}
	return len(c.Nodes) > 0 && every(c.Nodes, isAsTold) && every(changed, func(n trace.Node) bool { return slices.Contains(c.Nodes, n) })
}

func isIsolated(c *evidence) bool {
	return every(c.servers(), func(s trace.Node) bool { return s == c.who || c.linksAfter().link(c.who, s).Partitioned })
}

func endsPartition(c *evidence) bool {
	return c.nodes(func(n trace.Node) bool {
		return c.before.link(c.who, n).Partitioned && !c.linksAfter().link(c.who, n).Partitioned
	}) != nil
}

func hasClaim(m moment, n trace.Node) bool { return holdsAny(m, n) || m.hasEntry(n) }

func hasOpenSession(m moment, n trace.Node) bool { return m.openSessions(n) != nil }

func isServer(c *evidence) bool { return c.isServer(c.who) }
func countsRunning(c *evidence) bool {
	return countsServers(c) && c.Count == len(c.afterFaults().running())
}
func countIsMajority(c *evidence) bool { return isMajority(c.Count, c.Total) }
func hasQuorum(c *evidence) bool       { return c.afterFaults().hasQuorum() }

func (c *evidence) sentinels() []trace.Node {
	return c.nodes(func(n trace.Node) bool { return c.end.duty(n).Kind == trace.Sentinel })
}

func isMonitored(c *evidence) bool {
	return slices.ContainsFunc(c.sentinels(), func(s trace.Node) bool { return c.before.duty(s).Of == c.who })
}

func hasSentinels(c *evidence) bool { return c.sentinels() != nil }
