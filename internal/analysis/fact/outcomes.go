package fact

import (
	"slices"
	"time"

	"lockstep/internal/analysis/view"
	"lockstep/internal/database/sqlclient"
	"lockstep/trace"
)

// A commandScanner determines the fact of one command.
type commandScanner struct {
	*keyScanner
	cmd  *command
	res  *result   // on the last server
	old  trace.Key // the key just before the server handled the command
	fact Fact
}

// addOutcome reports what became of a command.
func (k *keyScanner) addOutcome(cmd *command) {
	res := cmd.results[len(cmd.results)-1]
	if k.state.Procs[cmd.client].Health == trace.Crashed && !res.received {
		return // the outcome no longer affects the client
	}
	ttl := time.Duration(cmd.Number) * time.Millisecond
	cs := &commandScanner{keyScanner: k, cmd: cmd, res: res, fact: Fact{Path: cmd.Path, Peer: res.server, Timeout: ttl}}
	var kind *Kind
	if len(k.masters) > 1 {
		kind = cs.quorumKind()
	} else {
		kind = cs.statementKind()
	}
	if kind == nil {
		kind = cs.commandKind()
	}
	if kind == CommandRuns && k.isSuperseded(cmd) {
		return
	}
	if !kind.Shared { // the commands of different clients differ in their tokens
		cs.fact.Cause = max(cmd.request, res.sendEvent)
		cs.fact.Msg = cmd.Msg
	}
	if kind.General() != Released && len(k.masters) == 1 && cs.endsHold() {
		k.add(cmd.decisive, Released, cmd.client, Fact{})
	}
	k.add(cmd.decisive, kind, cmd.client, cs.fact)
	if len(k.masters) == 1 && isAcquire(cmd.Purpose) && res.received && !res.failed() {
		k.durability(cmd.decisive, cmd.client, res.server, cmd.Path)
	}
}

// isSuperseded reports whether the client of a command has gone on to another one.
func (k *keyScanner) isSuperseded(cmd *command) bool {
	r := k.retries[cmd.client]
	hasRetried := r != nil && r.last.N > cmd.decisive.N
	isLater := func(c *command) bool { return c.client == cmd.client && c.request > cmd.request }
	return hasRetried || slices.ContainsFunc(k.commands, isLater)
}

// commandKind classifies a command to one server.
func (cs *commandScanner) commandKind() *Kind {
	cmd := cs.cmd
	res := cs.res
	cs.old = cs.keyBefore(res.server, cmd.Path, res.handleEvent)
	cs.fact.Other = ownerOf(cs.old)
	if !isAcquire(cmd.Purpose) || res.reply.Err != trace.Taken {
		cs.fact.Reply = res.reply.Text
		cs.fact.Number = res.reply.Number
	}
	abandoned := !res.received && res.sendEvent > 0 && cs.hungUpAfter(cmd.client, res.server, res.sendEvent)
	unanswered := res.lost || abandoned
	switch {
	case unanswered && cmd.Purpose == trace.Renew:
		return RenewalUnanswered
	case res.lost && res.handleEvent >= 0:
		return ReplyLost
	case unanswered:
		return CommandUnanswered
	case res.handleEvent < 0:
		return CommandSent
	case res.failed() && cmd.Purpose.RefusalReason() == "":
		return CommandRejected
	case !res.received:
		return cs.pendingKind()
	}
	reply := cs.cursor.At(res.replyEvent)
	// The step in which the server sent its reply has told the effect.
	told := reply.Cause < cs.first
	late := told && cs.isLate(&reply)
	onlyConfirms := told && !cs.single
	switch {
	case late && res.reply.Text != "" && cs.isGeneric():
		return CommandResultLate
	case late:
		return CommandReplyLate
	case onlyConfirms && cs.deletesOthersKey():
		return CommandAnswered
	case onlyConfirms && isRelease(cmd.Purpose) && !res.failed() && cs.hadLock():
		return ReleaseConfirmed
	case cs.isGeneric():
		return cs.genericKind()
	}
	return cs.purposeKind()
}

// endsHold reports whether the command, in this step, removes the last of the client's entries while it is releasing.
func (cs *commandScanner) endsHold() bool {
	handled := cs.res.handleEvent
	client := cs.cmd.client
	hasEntry := func(v *view.View) bool { // on this server, which may be a replaced master
		return slices.ContainsFunc(ownedKeys(v.State(), cs.res.server), func(name string) bool {
			return slices.Contains(cs.trace.Owners(v.State().Keys[trace.KeyID{Server: cs.res.server, Name: name}]), client)
		})
	}
	return handled >= cs.first && cs.phase() == trace.Releasing && hasEntry(cs.before(handled)) && !hasEntry(cs.after(handled))
}

// deletesOthersKey reports whether the command deletes a key of another client.
func (cs *commandScanner) deletesOthersKey() bool {
	releases := isRelease(cs.cmd.Purpose) && !cs.res.failed()
	deletes := cs.cmd.Purpose == trace.ForceDelete || releases
	return deletes && ownerOf(cs.old) != trace.NoNode && !slices.Contains(cs.trace.Owners(cs.old), cs.cmd.client)
}

// foreignDeletionKind tells the cleanup after a crash from a deletion that takes the lock from a running client.
func (cs *commandScanner) foreignDeletionKind() *Kind {
	if cs.ownerHadCrashed() {
		return DeletesCrashedKey
	}
	return DeletesOthersKey
}

// ownerHadCrashed reports whether the command found the key of a crashed client.
func (cs *commandScanner) ownerHadCrashed() bool {
	owner := ownerOf(cs.old)
	return owner != trace.NoNode && cs.before(cs.res.handleEvent).State().Procs[owner].Health == trace.Crashed
}

// phase returns the client's phase when it sent the command.
func (cs *commandScanner) phase() trace.ProcPhase {
	return cs.before(cs.cmd.request).State().Procs[cs.cmd.client].Phase
}

// hadLock reports whether the client's latest attempt before the command acquired the lock. If not, a command that
// deletes the client's key cleans up that attempt and is not a release.
func (cs *commandScanner) hadLock() bool {
	if phase := cs.phase(); phase == trace.Releasing || phase == trace.Acquiring || phase == trace.Running {
		return phase == trace.Releasing
	}
	for n := cs.cmd.request; n >= max(0, cs.cmd.request-maxScanned); n-- {
		e := cs.cursor.At(n)
		if p, ok := LastProcChange(&e); ok && p.Node == cs.cmd.client && p.Old.Phase == trace.Acquiring {
			return p.Acquires()
		}
	}
	return true
}

// keyAfter returns the command's key just after the server handled it.
func (cs *commandScanner) keyAfter() trace.Key {
	return cs.after(max(cs.res.handleEvent, cs.replySent())).State().Keys[trace.KeyID{Server: cs.res.server, Name: cs.cmd.Path}]
}

// replySent returns the event in which the server sent its reply, or 0 if it has not.
func (cs *commandScanner) replySent() int {
	if cs.res.received {
		return cs.cursor.At(cs.res.replyEvent).Cause
	}
	return cs.res.replyEvent
}

// ifGone chooses a kind by whether the command found its key missing, or its row without an owner.
func (cs *commandScanner) ifGone(gone, otherwise *Kind) *Kind {
	isVacantRow := cs.old.Kind == trace.Row && cs.old.Owner == trace.NoNode
	if cs.old.Kind == trace.NoKey || isVacantRow {
		return gone
	}
	return otherwise
}

// purposeKind classifies an answered command by its purpose.
func (cs *commandScanner) purposeKind() *Kind {
	switch aim := cs.cmd.Purpose; {
	case isAcquire(aim) && cs.res.failed():
		return cs.refusalKind()
	case isAcquire(aim):
		return cs.grantKind()
	case cs.deletesOthersKey():
		return cs.foreignDeletionKind()
	case isRelease(aim) && !cs.hadLock() && cs.res.failed():
		return NothingToWithdraw
	case isRelease(aim) && !cs.hadLock():
		return WithdrawsAttempt
	case isRelease(aim):
		return cs.releaseKind()
	case aim == trace.SetTTL:
		return SetsTTL
	case aim == trace.Renew && cs.res.failed() && ownerOf(cs.old) == cs.cmd.client:
		return RefusedByOwnKey
	case aim == trace.Renew && cs.res.failed():
		return cs.ifGone(RenewalFindsNoKey, RenewalFindsOther)
	case aim == trace.Renew:
		return Renews
	case aim == trace.ForceDelete && !cs.hadLock():
		return cs.genericKind()
	case aim == trace.ForceDelete:
		return cs.ifGone(ReleaseFindsNoKey, ReleasesUnchecked)
	case aim == trace.Increment:
		return DrawsToken
	case aim == trace.WaitForReplicas && cs.res.reply.Number == 0:
		return NoReplicaConfirms
	case aim == trace.WaitForReplicas:
		cs.fact.Count = int(cs.res.reply.Number)
		return ReplicasConfirm
	case aim == trace.Subscribe:
		return SubscribesToChannel
	case cs.cmd.Op == trace.Command("BEGIN"):
		return Begins
	}
	return CommandAnswered
}

// releaseKind classifies an answered command that releases the lock.
func (cs *commandScanner) releaseKind() *Kind {
	remaining := cs.trace.Owners(cs.keyAfter())
	switch {
	case cs.res.failed():
		return cs.ifGone(ReleaseFindsNoKey, ReleaseFindsOther)
	case cs.old.Kind == trace.OpenRow:
		return ReleasesByRollback
	case slices.Contains(remaining, cs.cmd.client):
		return DecrementsHoldCount
	case len(remaining) > 0:
		return ReleasesShare
	case cs.notifiesSubscribers():
		return ReleasesAndNotifies
	case cs.cmd.Purpose != trace.FreeAndPublish:
		return ReleasesKey
	}
	return ReleasesAndPublishes
}

// notifiesSubscribers reports whether the command published a message to any client, and records these in the fact.
func (cs *commandScanner) notifiesSubscribers() bool {
	handled := cs.res.handleEvent
	for n := handled + 1; n < min(cs.cursor.N(), handled+maxLookback); n++ {
		if e := cs.cursor.At(n); isSent(&e, trace.Notice) && e.Cause == handled {
			cs.fact.Nodes = append(cs.fact.Nodes, e.Peer)
		} else if e.Kind != trace.Send && e.Kind != trace.Expired {
			break
		}
	}
	return len(cs.fact.Nodes) > 0
}

// pendingKind classifies a command that the server has executed, but whose reply the client has not received.
func (cs *commandScanner) pendingKind() *Kind {
	cmd := cs.cmd
	current := cs.keyAfter()
	deletes := isRelease(cmd.Purpose) || cmd.Purpose == trace.ForceDelete
	releases := deletes && cs.hadLock()
	switch {
	case cs.res.failed(): // refused, so the command did not cause the key's state
	case cs.deletesOthersKey():
		return cs.foreignDeletionKind()
	case releases && current.Kind == trace.NoKey && ownerOf(cs.old) == cmd.client:
		if cs.notifiesSubscribers() {
			return ReleasesAndNotifies
		}
		return ReleasesUnconfirmed
	case !isAcquire(cmd.Purpose) || ownerOf(current) != cmd.client:
	case current.Expires == trace.Forever:
		return SetsBareUnconfirmed
	default:
		return SetsKeyUnconfirmed
	}
	if cs.res.replyEvent == 0 {
		return CommandRuns
	}
	return CommandProcessed
}

// grantKind classifies a command that acquires the key.
func (cs *commandScanner) grantKind() *Kind {
	switch cmd := cs.cmd; {
	case cmd.Op == trace.Other && !cmd.Again: // for SETNX, the stored value may contain the expiry time
		return SetsKeyWithoutTTL
	case cmd.Again:
		return SetsKeyOnRetry
	case cs.keyAfter().Kind == trace.OpenRow:
		return WritesOpenRow
	case cs.old.Kind == trace.Row:
		return ClaimsRow
	case cs.old.Kind == trace.HashKey && cs.old.Owner != cmd.client:
		return JoinsReaders
	case cs.old.Kind != trace.NoKey && cmd.Purpose != trace.TakeReentrant:
		return cs.genericKind()
	case cmd.Number <= 0:
		return SetsKeyWithoutTTL
	case cmd.Purpose == trace.TakeReentrant:
		return cs.ifGone(CreatesHoldCount, IncrementsHoldCount)
	}
	return SetsKey
}

// refusalKind classifies a refused attempt to acquire the key by the key's owner.
func (cs *commandScanner) refusalKind() *Kind {
	client := cs.cmd.client
	owner := ownerOf(cs.old)
	ownerCrashed := cs.ownerHadCrashed()
	switch {
	case owner == client:
		return RefusedByOwnKey
	case ownerCrashed && cs.old.Expires == trace.Forever:
		return RefusedForever
	case ownerCrashed:
		return RefusedByCrashed
	case cs.service.Channels && cs.next(client, cs.res.replyEvent) == Waits:
		return RefusedAndWaits
	case DeclinesToWait(&cs.res.reply):
		return WouldBlock
	}
	return Refused
}

// DeclinesToWait reports whether a database has refused a statement only because it would have had to wait for a lock.
func DeclinesToWait(reply *trace.Msg) bool {
	return reply.Err == trace.Taken && reply.Text == sqlclient.BusyText
}

// quorumKind classifies a command that is sent to several masters.
func (cs *commandScanner) quorumKind() *Kind {
	cmd := cs.cmd
	f := &cs.fact
	p := cs.state.Procs[cs.cmd.client]
	inCall := p.Phase == trace.Acquiring || p.Phase == trace.Releasing
	pending := inCall && !cs.res.received && !cs.isSuperseded(cmd) && !cs.isRefusedConnection()
	answered := 0
	for _, res := range cmd.results {
		if res.received {
			answered++
		}
		if res.received && !res.failed() {
			f.Count++
		}
	}
	f.Total = len(cs.masters)
	f.Span = cmd.end.Sub(cmd.start)
	switch {
	case isRelease(cmd.Purpose):
		return cs.quorumReleaseKind(pending, answered)
	case isAcquire(cmd.Purpose):
		return cs.quorumAcquireKind(pending)
	}
	return CommandAnswered
}

// quorumReleaseKind classifies a release on several masters, given how many have answered and whether the client still
// awaits a reply. The fact counts those that have deleted its key.
func (cs *commandScanner) quorumReleaseKind(pending bool, answered int) *Kind {
	isExhausted := cs.res.lost && len(cs.cmd.results) >= cs.fact.Total // no reply will come, and no master is left to ask
	switch {
	case !cs.hadLock():
		return UndoesAttempt
	case pending && !isExhausted:
		return CommandSent
	case answered == 0:
		return ReleaseUnanswered
	case cs.fact.Count == 0:
		return ReleaseFindsNoKeys
	}
	return ReleasesOnMasters
}

// mastersAsked returns the number of masters to which the client has sent the command in this attempt. One whose reply it has
// stopped waiting for may have no result.
func (cs *commandScanner) mastersAsked() int {
	asked := map[trace.Node]bool{}
	last := cs.cmd.decisive.N
	for n := last; n >= max(0, last-maxLookback); n-- {
		e := cs.cursor.At(n)
		if !isSent(&e, trace.Request) || e.Node != cs.cmd.client {
			continue
		}
		if e.Msg.Text != cs.cmd.Text || asked[e.Peer] {
			break
		}
		asked[e.Peer] = true
	}
	return len(asked)
}

// quorumAcquireKind classifies an attempt on several masters, given whether the client still awaits a reply. The fact
// counts those that have set its key.
func (cs *commandScanner) quorumAcquireKind(pending bool) *Kind {
	f := &cs.fact
	f.Then = cs.failures(pending)
	phase := cs.state.Procs[cs.cmd.client].Phase
	unused := phase == trace.Acquiring || phase == trace.Failed
	switch {
	case f.Count == 0:
		f.Count = max(len(cs.cmd.results), cs.mastersAsked())
		return NoMasterGrants
	case pending:
		return AwaitsMasters
	case f.Count < Quorum(f.Total):
		return TooFewGrant
	case unused && cs.res.received && f.Span >= f.Timeout: // the duration is known only after the last reply
		return MajorityTooSlow
	case unused:
		return MajorityUnused
	case cs.remainingKeys() < Quorum(f.Total):
		return GrantsAreOutdated
	}
	return AsksMasters
}

// isRefusedConnection reports whether the last master has closed the connection instead of replying, and the client has gone on to wait.
func (cs *commandScanner) isRefusedConnection() bool {
	lost := cs.cmd.decisive.N
	return cs.res.lost && cs.hungUpAfter(cs.res.server, cs.cmd.client, lost) && cs.lastWait[cs.cmd.client] > lost
}

// remainingKeys returns the number of masters that still have the client's key when the last reply to its command arrives.
func (cs *commandScanner) remainingKeys() (n int) {
	then := cs.after(max(cs.res.replyEvent, cs.cmd.decisive.N)).State()
	for _, master := range cs.masters {
		key := then.Keys[trace.KeyID{Server: master, Name: cs.cmd.Path}]
		mayBeOwn := key.Owner == trace.NoNode || slices.Contains(cs.trace.Owners(key), cs.cmd.client)
		if key.Kind != trace.NoKey && mayBeOwn {
			n++
		}
	}
	return n
}

// failures describes the masters that refused the command, and then those that have not replied.
func (cs *commandScanner) failures(pending bool) (facts []Fact) {
	unanswered := Fact{Kind: MastersSilent}
	if pending {
		unanswered.Kind = MastersYetToReply
	}
	for _, res := range cs.cmd.results {
		if !res.received {
			unanswered.Nodes = append(unanswered.Nodes, res.server)
		}
		if !res.received || !res.failed() {
			continue
		}
		old := cs.keyBefore(res.server, cs.cmd.Path, res.handleEvent)
		f := Fact{Kind: MastersHaveOther, Other: ownerOf(old)}
		if old.Kind == trace.NoKey {
			continue
		}
		if f.Other == cs.cmd.client {
			f.Kind = MastersHaveOwn
		}
		i := slices.IndexFunc(facts, func(other Fact) bool { return other.Kind == f.Kind && other.Other == f.Other })
		if i < 0 {
			i = len(facts)
			facts = append(facts, f)
		}
		facts[i].Nodes = append(facts[i].Nodes, res.server)
		facts[i].Count++
	}
	if unanswered.Nodes != nil {
		facts = append(facts, unanswered)
	}
	return facts
}

// durability reports that a key which the server has just set for a client in e is not safe from a failover.
func (k *keyScanner) durability(e *trace.Event, client, server trace.Node, name string) {
	if masters := view.Masters(k.after(e.N).State()); !slices.Contains(masters, server) {
		k.add(e, UsesOldMaster, client, Fact{Peer: server, Other: masters[0]})
		return
	}
	for _, n := range k.serversWithRole(trace.Replica) {
		if valueOn(k.state, n, name) != valueOn(k.state, server, name) {
			k.add(e, ReplicaLags, n, Fact{Other: server})
		}
	}
}
