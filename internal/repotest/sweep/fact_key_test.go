package sweep

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/record/recipelog"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// commandRules cover Redis commands and SQL statements.
var commandRules = factRules{
	fact.SetsKey:              {takesKey, foundNoKey, grantsTTL},
	fact.SetsKeyWithoutTTL:    {takesKey, foundNoKey, leavesNoTTL},
	fact.SetsKeyOnRetry:       {takesKey, isRetry},
	fact.SetsKeyUnconfirmed:   {takesKey, askedPeer, not(isReceived)},
	fact.SetsBareUnconfirmed:  {takesKey, askedPeer, not(isReceived), leavesNoTTL},
	fact.WritesOpenRow:        {takesKey, leavesKind(trace.OpenRow)},
	fact.ClaimsRow:            {takesKey, foundNoLease, grantsTTL},
	fact.JoinsReaders:         {takesKey, not(foundNoKey), keepsOthers},
	fact.CreatesHoldCount:     {takesKey, foundNoKey, leavesKind(trace.HashKey), grantsTTL},
	fact.IncrementsHoldCount:  {takesKey, foundOwnKey, grantsTTL},
	fact.Refused:              {isRefusedKey, foundOthersKey},
	fact.WouldBlock:           {isRefusedKey, foundOthersKey},
	fact.RefusedByOwnKey:      {isRefusedKey, foundOwnKey},
	fact.RefusedByCrashed:     {isRefusedKey, foundOthersKey, ofOther(hasCrashed), not(leavesNoTTL)},
	fact.RefusedForever:       {isRefusedKey, foundOthersKey, ofOther(hasCrashed), leavesNoTTL},
	fact.RefusedAndWaits:      {isRefusedKey, foundOthersKey},
	fact.RetriesFail:          {inStep(isRetry, not(both(takesKey, isReceived)))},
	fact.RetriesHitOwnKey:     {inStep(isRefusedKey, foundOwnKey)},
	fact.SetsTTL:              {answered(""), grantsTTL},
	fact.Renews:               {renews, grantsTTL},
	fact.KeepsRenewing:        {inStep(renews)},
	fact.RenewalFailsOnSome:   {failsToRenewOnNodes},
	fact.RenewalLacksMajority: {failsToRenewOnNodes, countsServers, func(c *evidence) bool { return 2*len(c.Nodes) >= c.Total }},
	fact.TaskFails:            {quotesTaskError},
	fact.KeepsChanging:        {inStep(answered(""), askedForPath, writesKeyWithCommand)},
	fact.RenewalFindsOther:    {answered(trace.TooLate), foundOthersKey},
	fact.RenewalFindsNoKey:    {answered(trace.TooLate), foundNoLease},

	fact.DeletesCrashedKey:    {asked(), foundOthersKey, leavesKind(trace.NoKey), ofOther(hasCrashed)},
	fact.DeletesOthersKey:     {asked(), foundOthersKey, leavesKind(trace.NoKey)},
	fact.ReleaseFindsOther:    {isReleasing, asked(), foundOthersKey, keepsOthers},
	fact.ReleaseFindsNoKey:    {isReleasing, asked(), foundNoLease},
	fact.DecrementsHoldCount:  {isReleasing, foundOwnKey, changesKey, leavesOwnKey},
	fact.ReleasesKey:          {isReleasing, removesOwnKey, not(leavesOwner), publishesToNodes},
	fact.ReleasesUnchecked:    {isReleasing, asked(), not(foundNoKey), leavesKind(trace.NoKey), publishesToNodes},
	fact.ReleasesUnconfirmed:  {isReleasing, removesOwnKey, not(leavesOwner), replyInFlight},
	fact.ReleasesAndNotifies:  {isReleasing, removesOwnKey, not(leavesOwner), publishesToNodes},
	fact.ReleasesAndPublishes: {isReleasing, removesOwnKey, not(leavesOwner), publishesToNodes, aims(trace.FreeAndPublish)},
	fact.ReleasesShare:        {isReleasing, removesOwnKey, not(leavesKind(trace.NoKey))},
	fact.ReleasesByRollback:   {isReleasing, removesOwnKey, sends("ROLLBACK")},
	fact.ReleasesBelatedly:    {hasDone(releases, stepsBack), askedPeer, removesOwnKey, wasAbandoned},
	fact.ReleasesDatabaseLock: {changesLocks(false)},
	fact.ReleaseConfirmed:     {isReleasing, answered(""), isReceived, aims(trace.Free, trace.FreeAndPublish, trace.ForceDelete)},
	fact.WithdrawsAttempt:     {removesOwnKey, not(isNow(inPhase(trace.Releasing)))},
	fact.NothingToWithdraw:    {asked(), isReplied, not(changesKey), not(isNow(inPhase(trace.Releasing)))},

	fact.AsksMasters:        {countsGrants, countIsMajority, inRound(aims(trace.Take))},
	fact.GrantsAreOutdated:  {countsGrants, countIsMajority, inRound(aims(trace.Take)), lacksMajorityOfKeys},
	fact.AwaitsMasters:      {countsServers, func(c *evidence) bool { return c.Count == c.countRound(takesKey, isReceived) }},
	fact.NoMasterGrants:     {countsServers, func(c *evidence) bool { return c.Count == c.countRound() && c.countRound(takesKey, isReceived) == 0 }},
	fact.TooFewGrant:        {countsGrants, not(countIsMajority)},
	fact.MajorityTooSlow:    {countsGrants, countIsMajority, roundTookTooLong},
	fact.MajorityUnused:     {countsGrants, countIsMajority, not(acquiresNext)},
	fact.UndoesAttempt:      {inRound(aims(trace.Free)), not(isNow(holdsAny))},
	fact.ReleasesOnMasters:  {isReleasing, inRound(aims(trace.Free))},
	fact.ReleaseUnanswered:  {isReleasing, inRound(aims(trace.Free), not(isReceived))},
	fact.ReleaseFindsNoKeys: {isReleasing, inRound(aims(trace.Free), not(both(isReceived, foundOwnKey)))},
	fact.MastersHaveOther:   {onMasters(foundOthersKey)},
	fact.MastersHaveOwn:     {onMasters(foundOwnKey, isRejected)},
	fact.MastersSilent:      {onMasters(not(isReceived))},
	fact.MastersYetToReply:  {onMasters(not(isReceived))},

	fact.CommandSent:          {asked(), askedPeer, quotesRequest, not(isReceived)},
	fact.CommandRuns:          {asked(), askedPeer, quotesRequest, isServed, not(isReplied)},
	fact.AbandonedTakesEffect: {asked(), askedPeer, quotesRequest, wasAbandoned, anyKeyChange(func(k *trace.KeyChange) bool { return k.Old != k.New })},
	fact.CommandProcessed:     {asked(), askedPeer, quotesRequest, replyInFlight},
	fact.CommandAnswered:      {asked(), quotesRequest, isReceived},
	fact.RenewalUnanswered:    {asked(), func(c *evidence) bool { return c.x.request.Purpose == trace.Renew }, askedPeer, not(isReceived)},
	fact.CommandUnanswered:    {asked(), askedPeer, not(isReceived)},
	fact.ReplyLost:            {asked(), askedPeer, isReplied, not(isReceived), not(replyInFlight)},
	fact.CommandRejected:      {asked(), askedPeer, quotesRequest, isRejected},
	fact.CommandReplyLate:     {asked(), quotesRequest, isReceived, askedEarlier},
	fact.CommandResultLate:    {quotesExchange, isReceived, askedEarlier},
	fact.RunsCommand:          {quotesExchange},
	fact.CommandWrites:        {quotesExchange, changesKey, func(c *evidence) bool { return c.keyAfter().Text == c.Text }},
	fact.CommandDeletes:       {quotesExchange, changesKey, leavesKind(trace.NoKey)},
	fact.CommandCounts:        {quotesExchange, changesKey, func(c *evidence) bool { return strings.HasSuffix(c.Reply, " "+c.keyAfter().Text) }},
	fact.TransactionAborted:   {asked(), aims(trace.Transact), isReplied, not(changesKey)},
	fact.DrawsToken:           {answered(""), changesKey, func(c *evidence) bool { return c.keyAfter().Text == strconv.FormatInt(c.Number, 10) }},
	fact.ReplicasConfirm:      {asked(), aims(trace.WaitForReplicas), func(c *evidence) bool { return c.Count > 0 && int64(c.Count) == c.x.reply.Number }},
	fact.NoReplicaConfirms:    {asked(), aims(trace.WaitForReplicas), isReplied, func(c *evidence) bool { return c.x.reply.Number == 0 }},
	fact.SubscribesToChannel:  {answered(""), aims(trace.Subscribe), askedForPath},
	fact.WakesOnMessage:       {does(wakes), was(moment.waits)},
	fact.IgnoresMessage:       {does(wakes), either(not(awaitedNotification), isRetrying)},
	fact.Pops:                 {asked(), aims(trace.Block)},
	fact.PopReturns:           {answered(""), aims(trace.Block), not(repliesNil)},
	fact.PopTimesOut:          {asked(), aims(trace.Block), repliesNil},
	fact.FindsMaster:          {asked(), askedPeer, aims(trace.FindMaster), namesMonitoredMaster},

	fact.Begins:              {answered(""), sends("BEGIN", "START")},
	fact.Commits:             {answered(""), sends("COMMIT", "END"), not(isNow(hasOpenRow))},
	fact.CommitRollsBack:     {asked(), sends("COMMIT", "END"), followsError},
	fact.EndsTransaction:     {asked(), sends("COMMIT", "END", "ROLLBACK")},
	fact.StatementReturns:    {quotesExchange},
	fact.LocksOnlyBriefly:    {quotesExchange, sends("SELECT"), not(isInTransaction)},
	fact.StatementHasNoRows:  {asked(), quotesRequest, isReplied, not(changesRow)},
	fact.StatementFails:      {asked(), isRejected},
	fact.GetsDatabaseLock:    {changesLocks(true)},
	fact.FreesDatabaseLock:   {changesLocks(false)},
	fact.StatementBlocked:    {isBlocked, not(otherIsSelf), ofOther(isNow(moment.hasEntry))},
	fact.BlockedByUnknown:    {isBlocked},
	fact.StatementResumes:    {work(trace.Resumes), func(c *evidence) bool { return c.e.Work.About == c.who }},
	fact.CancelsStatement:    {occurs(trace.Send), cancels},
	fact.CancellationPending: {cancels},
	fact.HangupFreesLocks:    {does(losesKey), followsHangup, not(isNow(moment.hasEntry))},
	fact.HangupRollsBack:     {does(losesKey), followsHangup, was(hasOpenRow), not(isNow(hasOpenRow))},

	fact.NodeStarts:    {either(work(trace.Starts), work(trace.SetUp)), bySubject},
	fact.WaitsForKey:   {stays(moment.waits)},
	fact.ServesCommand: {message(trace.Recv), toSubject, atPeer},
	fact.LockUnchanged: {func(c *evidence) bool { return sameSet(c.nodes(c.start.believes), c.nodes(c.end.believes)) }},
}

// keyAround returns the fact's key just before the server ran the command, and when it replied. A key that expires
// because the command accesses it is already gone before.
func (c *evidence) keyAround() (before, after trace.Key) {
	if c.x.served == never {
		return before, after
	}
	name := c.Path
	if name == "" {
		name = c.x.request.Path
	}
	at, done := trace.KeyID{Server: c.x.server, Name: name}, c.x.replied
	if done == never {
		done = c.x.served
	}
	versions := c.keys.upTo(at, done+1)
	after = c.keys.at(at, done+1)
	last := len(versions) - 1
	if last < 0 || versions[last].event < c.x.served {
		return after, after
	}
	event := versions[last].event
	if c.events[event].Kind == trace.Expired { // its first change is the expiry, and the others are the command's
		return versions[len(c.keys.upTo(at, event))].value, after
	}
	return c.keys.at(at, event), after
}

func (c *evidence) keyBefore() trace.Key { before, _ := c.keyAround(); return before }
func (c *evidence) keyAfter() trace.Key  { _, after := c.keyAround(); return after }

func changesKey(c *evidence) bool   { return c.keyBefore() != c.keyAfter() }
func foundNoKey(c *evidence) bool   { return c.keyBefore().Kind == trace.NoKey }
func foundOwnKey(c *evidence) bool  { return c.owns(c.who, c.keyBefore()) }
func leavesOwnKey(c *evidence) bool { return c.owns(c.who, c.keyAfter()) }
func leavesOwner(c *evidence) bool {
	return c.keyAfter().Kind != trace.NoKey && c.keyAfter().Owner != trace.NoNode
}
func leavesNoTTL(c *evidence) bool { return c.keyAfter().Expires == trace.Forever }
func takesKey(c *evidence) bool {
	return c.x.client == c.who && isServed(c) && changesKey(c) && leavesOwnKey(c)
}

// removesOwnKey checks that the command removed the subject's token, which a row keeps after its lease has expired.
func removesOwnKey(c *evidence) bool {
	hasToken := func(k trace.Key) bool { return c.owns(c.who, k) || strings.Contains(k.Text, c.trace.Name(c.who)+"#") }
	return c.x.client == c.who && isServed(c) && hasToken(c.keyBefore()) && !hasToken(c.keyAfter())
}
func isRefusedKey(c *evidence) bool { return c.x.client == c.who && isRejected(c) }
func renews(c *evidence) bool       { return takesKey(c) && c.x.request.Purpose == trace.Renew }
func keepsOthers(c *evidence) bool  { return c.owns(c.keyBefore().Owner, c.keyAfter()) }
func repliesNil(c *evidence) bool   { return isReplied(c) && strings.Contains(c.x.reply.Text, "nil") }
func cancels(c *evidence) bool      { return c.e.Msg.Purpose == trace.Cancel }
func hasCrashed(c *evidence) bool   { return c.at.crashed(c.who) || c.end.crashed(c.who) }

func foundNoLease(c *evidence) bool { return foundNoKey(c) || c.keyBefore().Owner == trace.NoNode }

// foundOthersKey checks that the key belonged to the other node, which the message calls "another client" if it is unknown.
func foundOthersKey(c *evidence) bool {
	if otherIsUnknown(c) {
		return !foundNoKey(c) && !foundOwnKey(c)
	}
	return c.Other != c.who && c.owns(c.Other, c.keyBefore())
}

func leavesKind(k trace.KeyKind) check {
	return func(c *evidence) bool { return c.keyAfter().Kind == k }
}

func aims(aims ...trace.Purpose) check {
	return func(c *evidence) bool { return slices.Contains(aims, c.x.request.Purpose) }
}

func sends(commands ...string) check {
	return func(c *evidence) bool {
		return slices.ContainsFunc(commands, func(name string) bool { return strings.HasPrefix(strings.ToUpper(c.x.request.Text), name) })
	}
}

// writesKeyWithCommand checks that the request is the fact's command, and that serving it has changed a key.
func writesKeyWithCommand(c *evidence) bool {
	return strings.HasPrefix(c.x.request.Text, c.Text) &&
		slices.ContainsFunc(c.events[c.x.served].Changes, func(change trace.Change) bool { _, ok := change.(*trace.KeyChange); return ok })
}

// isInTransaction checks that the subject has begun a transaction before the request, and has not ended it.
func isInTransaction(c *evidence) (open bool) {
	for _, x := range c.requests[c.who] {
		if x.sent < c.x.sent {
			open = c.with(x, []check{sends("BEGIN", "START")}) || open && !c.with(x, []check{sends("COMMIT", "ROLLBACK")})
		}
	}
	return open
}

func quotesExchange(c *evidence) bool {
	return asked()(c) && quotesRequest(c) && isReplied(c) && c.Reply == c.x.reply.Text
}

// grantsTTL checks the TTL against the request or, if that does not state one, against the key.
func grantsTTL(c *evidence) bool {
	return !leavesNoTTL(c) && (c.Timeout == time.Duration(c.x.request.Number)*time.Millisecond ||
		near(c.keyAfter().Expires.Sub(c.after(c.x.replied).now()), c.Timeout))
}

// isRetry checks that the subject has already sent such a request in this call of acquire.
func isRetry(c *evidence) bool {
	called, sent := c.latest(c.who, requests), c.x.sent
	if own := c.exchanges[c.e.N]; own != nil { // a fact about several attempts cites the first
		sent = max(sent, own.sent)
	}
	return c.x.request.Again || slices.ContainsFunc(c.requests[c.who], func(x *exchange) bool {
		return called < x.sent && x.sent < sent && x.request.Purpose == c.x.request.Purpose
	})
}

// isRetrying checks that the subject has sent a request since it last began to wait. Its state does not show that,
// because a client counts as waiting throughout its retries.
func isRetrying(c *evidence) bool {
	e := c.last(0, c.e.N, func(e *trace.Event) bool {
		return e.Node == c.who && (e.Kind == trace.Wait || e.Kind == trace.Send && e.Msg.Class == trace.Request)
	})
	return e != nil && e.Kind == trace.Send && c.exchanges[e.N].received > c.e.N
}

// wasAbandoned checks that the subject had hung up or crashed by the time the server replied.
func wasAbandoned(c *evidence) bool {
	return c.x.received == never && c.first(c.x.sent, c.end.n, func(e *trace.Event) bool {
		return e.Node == c.who && (e.Kind == trace.Send && e.Msg.Class == trace.Hangup || e.Kind == trace.Fault && e.Fault == fault.Crash)
	}) != nil
}

func failsToRenewOnNodes(c *evidence) bool {
	return len(c.Nodes) > 0 && every(c.Nodes, func(master trace.Node) bool {
		asksMaster := func(c *evidence) bool { return c.x.server == master }
		return inStep(asksMaster, not(both(takesKey, isReceived)))(c)
	})
}

func quotesTaskError(c *evidence) bool {
	return slices.ContainsFunc(c.trace.Asides, func(a recipelog.Aside) bool {
		return a.Kind == recipelog.Return && trace.Node(a.Node) == c.who && a.Before == c.e.N+1 && a.Text == c.Text
	})
}

// lacksMajorityOfKeys checks the subject's keys when the round's last reply arrives, or else at the end of the step.
func lacksMajorityOfKeys(c *evidence) bool {
	round := c.round()
	event := min(round[len(round)-1].received, c.end.n)
	hasKey := func(c *evidence) bool {
		return c.owns(c.who, c.keys.at(trace.KeyID{Server: c.x.server, Name: c.Path}, event))
	}
	return 2*c.countRound(hasKey) <= c.Total
}

func acquiresNext(c *evidence) bool {
	next := c.first(c.e.N, never, func(e *trace.Event) bool {
		return e.Node == c.who && (e.Kind == trace.Phase || e.Kind == trace.Send && e.Msg.Purpose == trace.Free)
	})
	return next != nil && c.did(c.who, next.N, next.N+1, acquires)
}

func publishesToNodes(c *evidence) bool {
	return sameSet(c.Nodes, c.nodes(func(n trace.Node) bool {
		return slices.ContainsFunc(c.between(c.x.served, never), func(i incident) bool {
			e := &c.events[i.event]
			return i.verb == isNotified && e.Peer == n && e.Cause == c.x.served
		})
	}))
}

func namesMonitoredMaster(c *evidence) bool {
	return c.trace.Name(c.after(c.x.replied).duty(c.Peer).Of) == c.Text
}

// with applies checks to another request.
func (c *evidence) with(x *exchange, checks []check) bool {
	other := *c
	other.x = x
	return both(checks...)(&other)
}

// inStep checks that some request of the subject that overlaps the step passes the checks.
func inStep(checks ...check) check {
	return func(c *evidence) bool {
		return slices.ContainsFunc(c.requests[c.who], func(x *exchange) bool {
			return x.received >= c.start.n && x.sent < c.end.n && c.with(x, checks)
		})
	}
}

// round returns the subject's latest series of like requests to one master after another.
func (c *evidence) round() []*exchange {
	sent := c.requests[c.who]
	last := slices.Index(sent, c.exchanges[c.e.N])
	if last < 0 {
		last = len(sent) - 1
		for last >= 0 && sent[last].sent > c.e.N {
			last--
		}
	}
	first := max(last, 0)
	for first > 0 && sent[first-1].request.Purpose == sent[last].request.Purpose && sent[first-1].server < sent[first].server {
		first--
	}
	return sent[first : last+1]
}

func (c *evidence) countRound(checks ...check) (n int) {
	for _, x := range c.round() {
		if c.with(x, checks) {
			n++
		}
	}
	return n
}

func inRound(checks ...check) check {
	return func(c *evidence) bool { return len(c.round()) > 0 && c.countRound(checks...) == len(c.round()) }
}

// onMasters checks the requests of the round to each of the fact's nodes. A request that was never sent has no reply.
func onMasters(checks ...check) check {
	return ofNodes(func(master *evidence) bool {
		c, x := *master, noExchange
		c.who = c.Who[0]
		for _, sent := range c.round() {
			if sent.server == master.who {
				x = sent
			}
		}
		return c.with(x, checks)
	})
}

// countsGrants checks the number of masters that set the key. A client cannot count those whose reply it did not get.
func countsGrants(c *evidence) bool {
	return countsServers(c) && c.countRound(takesKey, isReceived) <= c.Count && c.Count <= c.countRound(takesKey)
}

// roundTookTooLong checks the duration of the attempt, and that it used up the TTL, less Redlock's allowance for drift.
func roundTookTooLong(c *evidence) bool {
	return c.Span <= c.end.now().Sub(c.events[c.latest(c.who, requests)].At)+time.Millisecond && c.Span >= c.Timeout*9/10
}

func (c *evidence) keyChanges() (changes []*trace.KeyChange) {
	for _, change := range c.e.Changes {
		if k, ok := change.(*trace.KeyChange); ok {
			changes = append(changes, k)
		}
	}
	return changes
}

func anyKeyChange(match func(*trace.KeyChange) bool) check {
	return func(c *evidence) bool { return slices.ContainsFunc(c.keyChanges(), match) }
}

func hasOpenRow(m moment, client trace.Node) bool {
	return slices.ContainsFunc(m.keysOf(client, m.isServer), func(k trace.Key) bool { return k.Kind == trace.OpenRow })
}

func changesRow(c *evidence) bool { return changesKey(c) && c.keyAfter().Kind != trace.HeldLock }

// changesLocks checks that the subject's statement got or gave up each of the database locks.
func changesLocks(granted bool) check {
	return func(c *evidence) bool {
		return asked()(c) && len(c.Paths) > 0 && every(c.Paths, func(name string) bool {
			return c.owns(c.who, c.after(c.x.served).key(c.x.server, name)) != granted && c.owns(c.who, c.at.key(c.x.server, name)) == granted
		})
	}
}

func followsError(c *evidence) bool {
	for _, x := range slices.Backward(c.requests[c.who]) {
		if x.sent < c.x.sent && (x.reply.Err != "" || x.request.Op == trace.Command("BEGIN")) {
			return x.reply.Err != ""
		}
	}
	return false
}

// isBlocked checks that the database has told the subject that its statement waits for a lock.
func isBlocked(c *evidence) bool {
	return c.e.Msg.Purpose == trace.Defer && (toSubject(c) || bySubject(c))
}

func followsHangup(c *evidence) bool { return message(trace.Recv, trace.Hangup)(c) && toSubject(c) }

// leaseRules cover the expiry of keys, replication and failover.
var leaseRules = factRules{
	fact.LeaseEnded:         {does(losesLease)},
	fact.KeyExpires:         {expiresKey, lastsTTL},
	fact.CopiedKeyExpires:   {expiresKey},
	fact.KeyExpiresEarly:    {expiresKey, statesLeaseSpan, endsEarly},
	fact.KeyExpiresLate:     {expiresKey, statesLeaseSpan, not(endsEarly), hasDone(suffers), not(lastsTTL)},
	fact.ExpiresOnFastClock: {expiresKey, statesLeaseSpan, endsEarly},
	fact.ExpiresOnSlowClock: {expiresKey, statesLeaseSpan, not(endsEarly)},
	fact.LeaseEndUnnoticed:  {ofOther(does(losesLease), stays(moment.believes))},

	fact.UnownedKeyExpires: {work(trace.KeyExpires), bySubject, func(c *evidence) bool { return c.e.Work.Path == c.Path }},
	fact.KeyWasSetBy:       {work(trace.KeyExpires), otherSetKey},
	fact.LeaseRemains:      {statesLeaseLeft},
	fact.KeyNeverExpires:   {keepsKey(func(_ *evidence, k trace.Key) bool { return k.Expires == trace.Forever && !k.Kind.Transient() })},
	fact.LockFollowsSocket: {keepsKey(func(_ *evidence, k trace.Key) bool { return k.Kind.Transient() })},

	fact.KeyServerReady: {nobodyHasRequested, nobodyHasKey},
	fact.MastersReady:   {countsServers, nobodyHasKey, not(hasSentinels)},
	fact.SentinelsReady: {func(c *evidence) bool {
		return every(c.Nodes, func(n trace.Node) bool { return c.isServer(n) && !slices.Contains(c.Who, n) }) && len(c.Who)+len(c.Nodes)+1 == len(c.servers())
	}, ofOther(stays(moment.isMaster))},

	fact.ReplicaLags:      {isNow(onDuty(trace.Replica)), ofOther(isNow(moment.isMaster)), func(c *evidence) bool { return !c.end.hasSameKeys(c.who, c.Other, true) }},
	fact.KeyNotReplicated: {isNow(onDuty(trace.Replica)), func(c *evidence) bool { return c.before.hasKeyOn(c.Other, c.e.Node) }, not(hasOthersKey)},
	fact.CopyErasesKey:    {func(c *evidence) bool { return c.e.Msg.Op == trace.CopyAll && c.e.Peer == c.Peer }, ofOther(does(losesKey)), not(hasOthersKey)},
	fact.CrashKeepsRow:    {crashesDatabase, hadKey(isCommitted), not(losesRowsOnRestart)},
	fact.CrashFreesLocks:  {crashesDatabase, hadKey(func(k trace.Key) bool { return k.Kind.Transient() })},
	fact.RestartLosesKey:  {restarts, func(c *evidence) bool { return c.beforeCrash().hasKeyOn(c.Other, c.who) }, not(hasOthersKey)},
	fact.RestartsAsMaster: {restarts, isNow(moment.isMaster), not(otherIsSelf), ofOther(wasPromoted)},
	fact.Demoted:          {occurs(trace.Recv), withPeer, func(c *evidence) bool { return c.at.duty(c.who) == trace.ServerRole{Kind: trace.Replica, Of: c.Other} }},

	fact.Suspects:         {work(trace.Suspects), bySubject, aboutOther},
	fact.SentinelsAgree:   {work(trace.Agrees), aboutOther, func(c *evidence) bool { return c.Count == int(c.e.Work.Count) && c.Total == len(c.sentinels()) }},
	fact.Campaigns:        {work(trace.Campaigns), bySubject},
	fact.ChoosesReplica:   {work(trace.Chooses), bySubject, aboutOther},
	fact.FindsNoReplica:   {work(trace.FindsNoReplica), bySubject, aboutOther},
	fact.AcceptsPromotion: {wasPromoted},
	fact.Promoted:         {does(replacesMaster), wasPromoted},

	fact.FailoverLosesKey: {wasPromoted, not(hasOthersKey), ofOther(hasDone(setsKey))},
	fact.FailoverKeepsKey: {wasPromoted, hasOthersKey},
	fact.UsesOldMaster:    {usesPeer, ofOther(wasPromoted), func(c *evidence) bool { return c.Peer != c.Other }},
}

func isCommitted(k trace.Key) bool { return k.Kind == trace.Row }

func crashesDatabase(c *evidence) bool {
	return c.e.Kind == trace.Fault && c.e.Fault == fault.Crash && c.before.duty(c.e.Node).Kind == trace.Database
}

// hadKey checks that the subject had a key or row that matches just before the event.
func hadKey(match func(trace.Key) bool) check {
	return func(c *evidence) bool { return slices.ContainsFunc(c.before.keysOf(c.who, c.isServer), match) }
}

// losesRowsOnRestart checks that the database that crashes in the event restarts without any committed row of the subject.
func losesRowsOnRestart(c *evidence) bool {
	restart := c.first(c.e.N, never, func(e *trace.Event) bool {
		return e.Kind == trace.Fault && e.Fault == fault.Restart && e.Node == c.e.Node
	})
	return restart != nil && !slices.ContainsFunc(c.after(restart.N+1).keysOf(c.who, c.isServer), isCommitted)
}

// otherSetKey checks that the other node had sent the expiring server a command that names the key.
func otherSetKey(c *evidence) bool {
	return slices.ContainsFunc(c.requests[c.Other], func(x *exchange) bool {
		return x.server == c.e.Node && x.served < c.e.N && x.reply.Err == "" && strings.Contains(x.request.Text+" "+x.request.Path, c.Path)
	})
}

// wasPromoted checks that a sentinel has told the subject to become the master, which it may already think that it is.
func wasPromoted(c *evidence) bool {
	return c.last(0, c.at.n, func(e *trace.Event) bool { return e.Kind == trace.Recv && e.Node == c.who && e.Msg.Op == trace.Promote }) != nil
}

func expiresKey(c *evidence) bool {
	return occurs(trace.Expired)(c) && c.e.Peer == c.Other && c.e.Key == c.Path
}

// leaseStart returns the event that last set the expiry time of the key that expires.
func (c *evidence) leaseStart() *trace.Event {
	versions := c.keys.upTo(trace.KeyID{Server: c.e.Node, Name: c.e.Key}, c.e.N)
	i := len(versions) - 1
	for ; i > 0; i-- {
		e := &c.events[versions[i].event]
		if e.Kind == trace.Fault && e.Fault == fault.Restart { // only the server knows which write its disk had
			return &c.events[c.e.Cause]
		}
		if e.Kind != trace.Fault && versions[i].value.Expires != versions[i-1].value.Expires {
			break
		}
	}
	return &c.events[versions[i].event]
}

// leaseLasted reports whether the lease ended d after it started. A server looks for expired keys ten times a second.
func (c *evidence) leaseLasted(d time.Duration) bool {
	late := c.e.At.Sub(c.leaseStart().At) - d
	return late >= -time.Millisecond && late <= 101*time.Millisecond
}

func lastsTTL(c *evidence) bool        { return c.leaseLasted(c.Timeout) }
func statesLeaseSpan(c *evidence) bool { return c.leaseLasted(c.Span) }
func endsEarly(c *evidence) bool       { return c.Span < c.Timeout }
func restarts(c *evidence) bool        { return occurs(trace.Fault)(c) && c.e.Fault == fault.Restart }
func hasOthersKey(c *evidence) bool    { return c.at.hasKeyOn(c.Other, c.who) }
func nobodyHasKey(c *evidence) bool    { return c.nodes(c.end.hasEntry) == nil }

func (c *evidence) beforeCrash() moment { return c.after(c.lastFault(c.who, fault.Crash).N) }

// keepsKey checks that the subject has a key on a master at the end of the step that matches.
func keepsKey(match func(*evidence, trace.Key) bool) check {
	return func(c *evidence) bool {
		return slices.ContainsFunc(c.end.keysOf(c.who, c.end.isMaster), func(k trace.Key) bool { return match(c, k) })
	}
}

var statesLeaseLeft = keepsKey(func(c *evidence, k trace.Key) bool { return near(k.Expires.Sub(c.end.now()), c.Span) })

// hasSameKeys reports whether a replica has the values of its master and, if expiry is set, about the same expiry times.
func (m moment) hasSameKeys(replica, master trace.Node, expiry bool) bool {
	for at := range m.keys {
		a, b := m.key(replica, at.Name), m.key(master, at.Name)
		if a.Text != b.Text || expiry && a.Expires.Sub(b.Expires).Abs() > 100*time.Millisecond {
			return false
		}
	}
	return true
}

// usesPeer checks that the subject's latest request went to the fact's server.
func usesPeer(c *evidence) bool {
	e := c.last(0, c.at.n, func(e *trace.Event) bool {
		return e.Kind == trace.Send && e.Node == c.who && e.Msg.Class == trace.Request
	})
	return e != nil && e.Peer == c.Peer
}
