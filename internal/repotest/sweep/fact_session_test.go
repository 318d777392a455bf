package sweep

import (
	"slices"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// sessionRules cover ZooKeeper's sessions, connections and ensembles.
var sessionRules = factRules{
	fact.SessionEnded:         {does(losesSession)},
	fact.SessionTimesOut:      {expiresCurrent, statesTimeout, lastHeardThen, timerRanOut},
	fact.TimesOutAtLeader:     {expiresCurrent, statesTimeout, isEnsemble, timedOut, ofOther(isNow(onDuty(trace.Leading)))},
	fact.TimesOutAfterRestart: {expiresCurrent, statesTimeout, timerRanOut, restartedThen},
	fact.TimesOutAfterVote:    {expiresCurrent, statesTimeout, timerRanOut, electedThen},
	fact.TimesOutAfterPause:   {expiresCurrent, statesTimeout, serverResumedNow},
	fact.HeartbeatTooLate:     {expiresCurrent, statesTimeout, not(wasForced), heardWithinTimeout},
	fact.ExpiryForced:         {does(losesSession), wasForced},
	fact.FormerSessionExpires: {does(losesSession), expiresFormer, statesTimeout, timedOut},
	fact.FormerExpiryForced:   {does(losesSession), expiresFormer, wasForced},
	fact.UnusedSessionExpires: {does(losesSession), not(sessionWasUsed)},
	fact.ConnectsTooSlowly:    {does(losesSession), not(sessionWasUsed), roundTripIsTooLong},

	fact.ExpiryDeletes:        {does(losesSession), namesDeletedZnodes},
	fact.ExpiryNotifies:       {does(losesSession), namesDeletedZnodes, notifies},
	fact.ZnodeOutlivesSession: {does(losesSession), stays(hasZnode(trace.PersistentZnode))},
	fact.ExpiryUnnoticed:      {does(losesSession), stays(moment.believes), either(expiresCurrent, not(isNow(moment.hasEntry)))},

	fact.LearnedOfExpiry:     {does(learnsOfExpiry)},
	fact.LearnsOfLostLock:    {does(learnsOfExpiry), hasExpired, hasDone(acquires), hasDone(losesZnode), not(isNow(moment.hasEntry))},
	fact.LearnsButKeepsZnode: {does(learnsOfExpiry), isNow(hasZnode(trace.PersistentZnode))},
	fact.LearnsOfClosing:     {does(learnsOfExpiry), was(inSession(trace.SessionEnded))},
	fact.LearnsBeforeCommit:  {does(learnsOfExpiry), was(inSession(trace.SessionOpen)), heardFromPeer(trace.Opened)},

	fact.OpensSession:        {occurs(trace.SessionUpdate), isNow(sees(trace.Connected)), func(c *evidence) bool { return timeoutOf(c.at.session(c.who)) == c.Timeout }},
	fact.OpensNewSession:     {does(replacesSession)},
	fact.HoldsAfterExpiry:    {does(learnsOfExpiry), was(moment.believes), stays(moment.believes)},
	fact.WakesOnExpiry:       {does(learnsOfExpiry), waitedForWatch},
	fact.Reconnects:          {does(reconnects), keepsSession},
	fact.ReconnectsNoQuorum:  {does(reconnects), heardFromPeer(trace.Opened), func(c *evidence) bool { return !isMajority(len(c.at.reach(c.Peer)), len(c.servers())) }},
	fact.ConnectionTimesOut:  {does(disconnects), heardNothing},
	fact.ConnectionBreaks:    {does(disconnects)},
	fact.DropsConnection:     {does(disconnects), isNow(inSession(trace.SessionOpen))},
	fact.DroppedWithNoLeader: {does(disconnects), heardFromPeer(trace.Hangup), hungUpWithoutLeader},
	fact.HoldsDisconnected:   {stays(moment.believes), stays(sees(trace.Disconnected))},

	fact.SessionDeadline:    {hasTimeout, stays(inSession(trace.SessionOpen)), not(isEnsemble)},
	fact.QuorumDeadline:     {hasTimeout, isEnsemble},
	fact.EphemeralsRemain:   {countsSessionZnodes},
	fact.PersistentRemains:  {stays(hasZnode(trace.PersistentZnode))},
	fact.SessionSurvives:    {stays(inSession(trace.SessionOpen))},
	fact.SessionAlreadyOver: {stays(inSession(trace.SessionTimeout, trace.SessionEnded)), not(stays(sees(trace.SessionExpired)))},

	fact.ServerReady:    {nobodyHasRequested, not(isEnsemble)},
	fact.EnsembleReady:  {nobodyHasRequested, isEnsemble, countsServers, func(c *evidence) bool { return c.end.leaders() != nil }},
	fact.OnlyHeartbeats: {onlyHeartbeats},
	fact.NoZnodeChanges: {not(changesInStep[*trace.ZnodeChange])},
	fact.AppliesChange:  {changesInStep[*trace.ZnodeChange]},

	fact.BecameLeader:    {does(leads), isNow(onDuty(trace.Leading)), isNow(moment.runs)},
	fact.WinsElection:    {does(leads), isNow(onDuty(trace.Leading)), isNow(moment.runs), statesEpoch},
	fact.Follows:         {followsOther, statesEpoch},
	fact.ElectionStarts:  {countsServers, ofNodes(looksInStep)},
	fact.TooFewToElect:   {countsServers, not(countIsMajority), func(c *evidence) bool { return c.Count == len(c.end.running()) }},
	fact.TooSplitToElect: {countsServers, countIsMajority, func(c *evidence) bool { return c.Count == len(c.end.running()) && !c.end.hasQuorum() }},
	fact.ServesStaleData: {stays(moment.runs), stays(onDuty(trace.Leading, trace.Following)), func(c *evidence) bool { return len(c.end.reach(c.who)) == 1 }},
}

func timeoutOf(s trace.Session) time.Duration { return time.Duration(s.Timeout) * time.Millisecond }

func isSent(e *trace.Event, op trace.Op) bool { return e.Kind == trace.Send && e.Msg.Op == op }

func (m moment) leaders() []trace.Node {
	return m.nodes(func(n trace.Node) bool { return m.duty(n).Kind == trace.Leading })
}

var hasExpired = was(inSession(trace.SessionTimeout))

// expiresCurrent checks that the event expires the session of the subject's latest process, if that has one.
func expiresCurrent(c *evidence) bool {
	current := c.before.proc(c.who).Session
	return does(losesSession)(c) && (current == 0 || current == expiredSession(c.e).ID)
}

func expiresFormer(c *evidence) bool  { return c.before.proc(c.who).Session != expiredSession(c.e).ID }
func statesTimeout(c *evidence) bool  { return c.Timeout == timeoutOf(expiredSession(c.e).New) }
func sessionWasUsed(c *evidence) bool { return c.wasUsed(c.e) }

// timerRanOut checks that the timeout, counted from the fact's time, explains the expiry. A server rounds a deadline up
// to its next tick, which is at most half of the timeout.
func timerRanOut(c *evidence) bool {
	elapsed := c.e.At.Sub(c.Time)
	return elapsed >= c.Timeout && elapsed <= c.Timeout*3/2+time.Second
}

func (c *evidence) lastHeard() *trace.Event {
	return c.last(0, c.e.N, func(e *trace.Event) bool {
		return e.Kind == trace.Recv && e.Peer == c.who && c.isServer(e.Node) && e.Msg.Class != trace.Hangup
	})
}

func lastHeardThen(c *evidence) bool {
	e := c.lastHeard()
	return e != nil && near(e.At.Sub(c.Time), 0)
}

func heardWithinTimeout(c *evidence) bool {
	e := c.lastHeard()
	return e != nil && c.e.At.Sub(e.At) < c.Timeout
}

func (c *evidence) lastFault(node trace.Node, k fault.Kind) *trace.Event {
	return c.last(0, c.at.n, func(e *trace.Event) bool { return e.Kind == trace.Fault && e.Node == node && e.Fault == k })
}

func restartedThen(c *evidence) bool {
	e := c.lastFault(c.e.Node, fault.Restart)
	return e != nil && e.At == c.Time
}

func electedThen(c *evidence) bool {
	n := c.latest(c.e.Node, leads)
	return n >= 0 && near(c.events[n].At.Sub(c.Time), 0)
}

func serverResumedNow(c *evidence) bool {
	e := c.lastFault(c.e.Node, fault.Resume)
	return e != nil && expiredSession(c.e).Old.Deadline <= e.At
}

// wasForced checks that a fault asked for the expiry of the session that the event expires.
func wasForced(c *evidence) bool {
	e := c.lastFault(c.who, fault.Expire)
	return e != nil && (c.e.Cause == e.N || c.isTargetOf(e))
}

// isTargetOf checks that an order to expire applies to the session that the event expires. That is the session of the process.
// If the process has no open one, it is the next of the client's open sessions to expire.
func (c *evidence) isTargetOf(order *trace.Event) bool {
	then, id := c.after(order.N), expiredSession(c.e).ID
	if then.proc(c.who).Session == id {
		return true
	}
	expiresAnother := func(e *trace.Event) bool { return e.Kind == trace.Expired && e.Peer == c.who }
	wasOpen := then.sessions.at(id, then.n).State == trace.SessionOpen
	return wasOpen && then.session(c.who).State != trace.SessionOpen && c.last(order.N, c.e.N, expiresAnother) == nil
}

// timedOut checks that no fault has ended the session. A forced expiry is lost if the leader cannot commit it. The session then
// stays open until the timer of the next leader runs out.
func timedOut(c *evidence) bool {
	if !wasForced(c) {
		return true
	}
	election := c.latest(c.e.Node, leads)
	return election > c.lastFault(c.who, fault.Expire).N && c.e.At.Sub(c.events[election].At) >= c.Timeout
}

// roundTripIsTooLong checks that the subject hung up after the stated time, and that its link was slower than that.
func roundTripIsTooLong(c *evidence) bool {
	gaveUp := c.last(0, c.e.N, func(e *trace.Event) bool {
		if e.Kind != trace.Send || e.Node != c.who || e.Msg.Class != trace.Hangup {
			return false
		}
		open := c.last(0, e.N, func(e *trace.Event) bool { return e.Kind == trace.Send && e.Node == c.who && e.Msg.Class == trace.Open })
		return open != nil && near(e.At.Sub(open.At), c.Timeout)
	})
	return gaveUp != nil && c.Span >= c.Timeout
}

// countsSessionZnodes checks the number of znodes in the subject's current session. Those of a former one expire apart.
func countsSessionZnodes(c *evidence) bool {
	znodes := slices.DeleteFunc(c.end.znodesOf(c.who, trace.EphemeralZnode), func(z *znodeLife) bool { return z.Owner != c.end.proc(c.who).Session })
	return c.Count > 0 && c.Count == len(znodes)
}

// deletedZnodes returns the znodes that the event deletes. The trace may record some of them with its notifications.
func (c *evidence) deletedZnodes() []*znodeLife {
	return c.before.findZnodes(func(z *znodeLife) bool {
		return z.deleted == c.e.N || z.deleted != never && c.events[z.deleted].Cause == c.e.N && c.events[z.deleted].Kind == trace.Send
	})
}

// namesDeletedZnodes checks that the paths are the subject's znodes that the event deletes.
func namesDeletedZnodes(c *evidence) bool {
	deleted := c.deletedZnodes()
	return len(deleted) > 0 && len(deleted) == len(c.Paths) && every(deleted, func(z *znodeLife) bool {
		return z.Creator == c.who && z.Mode == trace.EphemeralZnode && slices.Contains(c.Paths, z.path)
	})
}

func waitedForWatch(c *evidence) bool {
	p := c.before.proc(c.who)
	return p.Waiting && p.WaitOn != ""
}

// keepsSession checks that the session was still open when the server accepted the reconnection.
func keepsSession(c *evidence) bool {
	e := c.lastReceived()
	return e != nil && c.sessions.at(c.at.proc(c.who).Session, e.Cause).State == trace.SessionOpen
}

func (c *evidence) lastReceived() *trace.Event {
	return c.last(0, c.at.n, func(e *trace.Event) bool { return e.Kind == trace.Recv && e.Node == c.who && c.isServer(e.Peer) })
}

func heardFromPeer(class trace.Class) check {
	return func(c *evidence) bool {
		e := c.lastReceived()
		return e != nil && e.Msg.Class == class && e.Peer == c.Peer
	}
}

// hungUpWithoutLeader checks that the server was running and had no leader at the instant of its hangup.
func hungUpWithoutLeader(c *evidence) bool {
	sent := &c.events[c.lastReceived().Cause]
	m := c.after(len(c.events))
	if next := c.first(sent.N, never, func(e *trace.Event) bool { return e.At > sent.At }); next != nil {
		m = c.after(next.N)
	}
	return c.after(sent.N).runs(c.Peer) && (m.duty(c.Peer).Kind == trace.Looking || c.after(sent.N).duty(c.Peer).Kind == trace.Looking)
}

func heardNothing(c *evidence) bool {
	e := c.last(0, c.at.n, func(e *trace.Event) bool {
		return e.Kind == trace.Recv && e.Node == c.who && c.isServer(e.Peer) && e.At < c.e.At && e.Msg.Class != trace.Hangup
	})
	return e != nil && c.e.At.Sub(e.At)+time.Millisecond >= timeoutOf(c.before.session(c.who))*2/3
}

// anySession checks that the subject has an open session at the end of the step that matches.
func anySession(match func(*evidence, trace.Session) bool) check {
	return func(c *evidence) bool {
		return slices.ContainsFunc(c.end.openSessions(c.who), func(s trace.Session) bool { return match(c, s) })
	}
}

var hasTimeout = anySession(func(c *evidence, s trace.Session) bool { return timeoutOf(s) == c.Timeout })

func onlyHeartbeats(c *evidence) bool {
	return c.first(c.start.n, c.end.n, func(e *trace.Event) bool { return e.Kind.HasMsg() && !e.Msg.Class.Heartbeat() }) == nil
}

// statesEpoch checks the epoch against the latest that the leader has proposed.
func statesEpoch(c *evidence) bool {
	leader := c.who
	if c.Kind == fact.Follows {
		leader = c.Other
	}
	e := c.last(0, c.at.n, func(e *trace.Event) bool { return isSent(e, trace.NewEpoch) && e.Node == leader })
	return e != nil && e.Msg.Number == c.Number
}

func followsOther(c *evidence) bool {
	return occurs(trace.Recv)(c) && c.e.Msg.Op == trace.UpToDate && c.at.duty(c.who) == trace.ServerRole{Kind: trace.Following, Of: c.Other}
}

func looksInStep(c *evidence) bool {
	return c.first(c.start.n, c.end.n, func(e *trace.Event) bool { return c.after(e.N+1).duty(c.who).Kind == trace.Looking }) != nil
}

// messageRules cover single messages.
var messageRules = factRules{
	fact.Sends:            {occurs(trace.Send), withPeer},
	fact.Receives:         {occurs(trace.Recv), withPeer},
	fact.MessageLost:      {occurs(trace.Lost)},
	fact.LosesReply:       {occurs(trace.Lost), func(c *evidence) bool { return c.e.Msg.Class == trace.Reply }},
	fact.SendsBalance:     {occurs(trace.Send), withPeer, func(c *evidence) bool { return c.e.Msg.Op == trace.Set }},
	fact.SendsRequest:     {occurs(trace.Send), asked()},
	fact.CallsSyncAlone:   {occurs(trace.Send), asked(trace.Sync)},
	fact.CallsSync:        {occurs(trace.Send), asked(trace.Sync)},
	fact.Syncs:            {message(trace.Recv), asked(trace.Sync), atPeer},
	fact.ServesRequest:    {message(trace.Recv), asked(), isServed, not(isReceived)},
	fact.ServesLocally:    {message(trace.Recv), asked(trace.Exists, trace.Get, trace.GetChildren, trace.GetACL, trace.AddWatch, trace.RemoveWatches), atPeer},
	fact.WriteNeedsQuorum: {message(trace.Recv), asked(trace.Create, trace.Delete, trace.Set, trace.SetACL, trace.Multi, trace.NoOp), atPeer, isEnsemble},
	fact.ReplyInFlight:    {message(trace.Send), asked(), replyInFlight},
	fact.WatchFires:       {does(isNotified)},
	fact.PeerSends:        {occurs(trace.Send), withPeer, namesOperation, countsServers, namesNodeConcerned},
	fact.VotesForItself:   {occurs(trace.Send), withPeer, func(c *evidence) bool { return c.e.Msg.Op == trace.Vote && c.e.Msg.About == c.who }},
}

func namesOperation(c *evidence) bool { return c.Variant == c.e.Msg.Op.String() }

func namesNodeConcerned(c *evidence) bool {
	named := []trace.Op{trace.Vote, trace.AskSession, trace.AskDown, trace.IsDown, trace.AskVote, trace.Follow, trace.NewMaster}
	return !slices.Contains(named, c.e.Msg.Op) || c.Other == c.e.Msg.About
}
