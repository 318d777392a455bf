package fact

import (
	"slices"
	"strings"

	"lockstep/trace"
)

// A command is one Redis command or SQL statement that a process issues in a step. It may be sent to several servers in
// turn.
type command struct {
	trace.Msg      // the request
	request    int // the event that sent it, or sent it to the first server in this step
	client     trace.Node
	decisive   *trace.Event // the latest event of the step that decides the outcome
	start, end trace.Time   // of the first request, and of the latest event that belongs to the command
	results    []*result
}

// A result is the outcome of a command on one server.
type result struct {
	server      trace.Node
	sendEvent   int  // the event in which the client sent the request, or 0 if that preceded the step
	handleEvent int  // the event in which the server handled the request, or -1
	replyEvent  int  // the reply's Recv event, or its Send event if it has not arrived; 0 if not sent
	received    bool // the client has received the reply
	lost        bool // the request or its reply was lost
	reply       trace.Msg
}

func (r *result) failed() bool { return r.reply.Err != "" }

// isAcquire reports whether a command with the given purpose tries to acquire a lock of any kind.
func isAcquire(purpose trace.Purpose) bool {
	return purpose == trace.Take || purpose == trace.TakeReentrant
}

// isRelease reports whether a command with the given purpose releases a lock. An unconditional deletion of a Redis key
// does not count.
func isRelease(purpose trace.Purpose) bool {
	return purpose == trace.Free || purpose == trace.FreeAndPublish
}

// endpoints returns the client and the server of a message.
func (k *keyScanner) endpoints(e *trace.Event) (client, server trace.Node) {
	if k.isServer(e.Node) {
		return e.Peer, e.Node
	}
	return e.Node, e.Peer
}

// recordCommand adds a message to the command that it belongs to, or records it as a repetition. Blocking pops, replies
// from sentinels, abandoned requests and most messages in single-event steps are facts of their own.
func (k *keyScanner) recordCommand(e *trace.Event) {
	client, server := k.endpoints(e)
	if e.Msg.Purpose == trace.Block {
		k.blockingPop(e, client, server)
		return
	}
	request := k.requestOf(e)
	k.markRenewal(e, request, client)
	replyLost := e.Kind == trace.Lost && e.Msg.Class == trace.Reply
	afterSend := e.Node == server || e.Kind == trace.Recv || replyLost
	if !k.single && afterSend && k.hungUpAfter(client, server, max(0, request.Cause)) {
		k.abandoned(e, client)
		return
	}
	reachesClient := e.Kind == trace.Recv && e.Node == client
	finished := e.Kind == trace.Lost || reachesClient
	finalReply := finished && len(k.masters) == 1 && e.Msg.Class == trace.Reply
	decides := finalReply && isDecisive(&e.Msg)
	startsStep := client == k.firstRepeater && e.N >= k.detailFrom
	repeated := e.Msg.Again && !startsStep && !decides && !k.single
	switch {
	case k.single && !finalReply:
		k.singleMessage(e, client, server)
	case e.Msg.Class == trace.UpkeepDone:
		if finished && !repeated {
			k.add(e, FindsMaster, client, Fact{Peer: server, Text: strings.Trim(e.Msg.Text, `"`)})
		}
	case e.Msg.Class == trace.Upkeep:
	case request.Msg.Purpose == trace.Renew && len(k.masters) > 1:
		if finished {
			k.recordRenewal(e, client, server)
		}
	case repeated:
		if finished {
			k.recordRepeat(e, request, client, server)
		}
	default:
		cmd := k.commandFor(client, request)
		cmd.record(e, server, request.N)
		if cmd.decisive == nil || !isReceived(e, trace.Reply) { // other clients can react before the reply arrives
			cmd.decisive = e
		}
		if cmd.Purpose == trace.Renew && finished && e.N >= k.detailFrom {
			k.firstRepeater = trace.NoNode // later renewals are repetitions of this one
		}
	}
}

// isDecisive reports whether a reply acquires or releases the lock, or refuses a renewal. A retry that gets such a reply
// is not a mere repetition.
func isDecisive(reply *trace.Msg) bool {
	if reply.Err != "" {
		return reply.Err == trace.TooLate
	}
	return isAcquire(reply.Purpose) || isRelease(reply.Purpose)
}

// abandoned reports e if it is the arrival of a request that changes a key, although the client has closed its connection.
func (k *keyScanner) abandoned(e *trace.Event, client trace.Node) {
	if !isReceived(e, trace.Request) || !ChangesData(e) {
		return
	}
	kind := AbandonedTakesEffect
	f := quoting(e)
	f.Peer = e.Node
	frees := hasChange(e, func(c *trace.KeyChange) bool { return ownerOf(c.Old) == client && ownerOf(c.New) != client })
	if frees && len(k.masters) == 1 && k.before(e.N).State().Procs[client].Phase == trace.Releasing {
		kind = ReleasesBelatedly
	}
	k.add(e, kind, client, f)
}

// recordRepeat records a repeated write or a failed retry. The event e is the arrival of the reply, or the loss of a message.
func (k *keyScanner) recordRepeat(e, request *trace.Event, client, server trace.Node) {
	switch replied := e.Kind == trace.Recv; {
	case request.Msg.Purpose == trace.Renew && replied && e.Msg.Err == "":
		k.add(e, KeepsRenewing, client, Fact{})
	case !isAcquire(request.Msg.Purpose):
		if replied && ChangesData(request) {
			k.add(e, KeepsChanging, client, Fact{Text: strings.SplitN(request.Msg.Text, " ", 2)[0], Path: request.Msg.Path})
		}
	default:
		// A lost request changes nothing, but a lost reply can hide from the client that it has the key.
		replyLost := !replied && e.Msg.Class == trace.Reply
		if replyLost && !k.isSilent(client) && !k.isSilent(server) { // during an outage, that is told instead
			k.add(e, lossKind(e), e.Node, quoting(e))
		}
		r := k.retries[client]
		if r == nil {
			r = &retries{}
			k.retries[client] = r
		}
		r.last = e
		mayBeOwn := replied && e.Msg.Err != "" && k.end.ClaimOf(client) != nil && !slices.Contains(r.ownKeys, server)
		if mayBeOwn && ownerOf(k.keyBefore(server, request.Msg.Path, request.N)) == client {
			r.ownKeys = append(r.ownKeys, server)
		}
	}
}

// commandFor returns the command that a request belongs to, creating it if necessary.
func (k *keyScanner) commandFor(client trace.Node, request *trace.Event) *command {
	sent := request.Cause
	if request.Kind == trace.Send {
		sent = request.N
	}
	for _, cmd := range slices.Backward(k.commands) {
		sameAttempt := len(k.masters) > 1 || cmd.request == sent // each of several masters gets a request of its own
		if cmd.client == client && cmd.Text == request.Msg.Text && sameAttempt {
			return cmd
		}
	}
	cmd := &command{Msg: request.Msg, request: max(0, sent), client: client, start: k.sentAt(request)}
	k.commands = append(k.commands, cmd)
	if len(k.masters) > 1 {
		k.addEarlierResults(cmd)
	}
	return cmd
}

// addEarlierResults adds to cmd the results that masters returned before the step began.
func (k *keyScanner) addEarlierResults(cmd *command) {
	var earlier []trace.Event
	for n := k.first - 1; n >= max(0, k.first-maxLookback); n-- {
		e := k.cursor.At(n)
		if e.Kind == trace.Phase && e.Node == cmd.client {
			break
		}
		answered := isReceived(&e, trace.Reply) && e.Node == cmd.client
		lost := e.Kind == trace.Lost && e.Peer == cmd.client
		if answered || lost {
			earlier = append(earlier, e)
		}
	}
	for _, e := range slices.Backward(earlier) {
		if request := k.requestOf(&e); request.Msg.Text == cmd.Text {
			_, server := k.endpoints(&e)
			cmd.record(&e, server, request.N)
			cmd.start = min(cmd.start, k.sentAt(request))
		}
	}
}

// recordHangup records e if it closes a connection.
func (k *keyScanner) recordHangup(e *trace.Event) {
	if isSent(e, trace.Hangup) {
		k.hangups[[2]trace.Node{e.Node, e.Peer}] = e.N
	}
}

// hungUpAfter reports whether the client has closed its connection to the server since the given event.
func (k *keyScanner) hungUpAfter(client, server trace.Node, event int) bool {
	return k.hangups[[2]trace.Node{client, server}] > event
}

// record updates the command's result for the given server from the message event e. If e carries a reply, request is
// the event in which the server handled the request.
func (cmd *command) record(e *trace.Event, server trace.Node, request int) {
	cmd.end = max(cmd.end, e.At)
	i := slices.IndexFunc(cmd.results, func(res *result) bool { return res.server == server })
	if i < 0 {
		i = len(cmd.results)
		cmd.results = append(cmd.results, &result{server: server, handleEvent: -1})
	}
	switch res := cmd.results[i]; {
	case e.Kind == trace.Lost:
		res.lost = true
	case e.Kind == trace.Send && e.Peer == server:
		*res = result{server: server, sendEvent: e.N, handleEvent: -1} // a retry replaces the earlier attempt
	case e.Kind == trace.Recv && e.Node == server:
		res.handleEvent = e.N
	case e.Msg.Class == trace.Reply:
		*res = result{
			server:      server,
			sendEvent:   res.sendEvent,
			handleEvent: request,
			replyEvent:  e.N,
			received:    e.Kind == trace.Recv,
			reply:       e.Msg,
		}
		hasTTL := isAcquire(cmd.Purpose) || cmd.Purpose == trace.Renew
		if hasTTL && cmd.Number == 0 { // for a script or SQL statement, only the reply contains the TTL
			cmd.Number = e.Msg.Number
		}
	}
}

// blockingPop reports the request or reply of BLPOP or a similar blocking command.
func (k *keyScanner) blockingPop(e *trace.Event, client, server trace.Node) {
	f := Fact{Path: e.Msg.Path, Text: e.Msg.Text}
	switch replied := e.Kind == trace.Recv && e.Node == client; {
	case k.single || e.Kind == trace.Lost || e.Msg.Err != "":
		k.singleMessage(e, client, server)
	case e.Msg.Again:
	case replied && e.Msg.Number == 0:
		k.add(e, PopTimesOut, client, f)
	case replied:
		k.add(e, PopReturns, client, f)
	case e.Kind == trace.Send && e.Node == client:
		k.add(e, Pops, client, f)
	}
}
