package story

import (
	"slices"
	"strings"

	"lockstep/trace"
)

// A command is one Redis command or SQL statement that a process issues in a step. It may be sent to several servers in
// turn.
type command struct {
	trace.Msg      // the request
	client         trace.Node
	sentenceIndex  int        // index reserved for its sentence in explainer.sentences, or -1
	startedEarlier bool       // some servers replied before the step began
	start          trace.Time // time at which the client sent the first request
	end            trace.Time // time of the latest event that belongs to the command
	results        []*result
}

// A result is the outcome of a command on one server.
type result struct {
	server      trace.Node
	sendEvent   int  // index of the event in which the client sent the request, or 0 if that preceded the step
	handleEvent int  // index of the event in which the server handled the request, or -1
	replyEvent  int  // index of the reply's Recv event, or of its Send event if it has not arrived; 0 if not sent
	received    bool // the client has received the reply
	lost        bool // the request or its reply was lost
	err         string
	text        string
	number      int64
}

// isAcquire reports whether a command with the given purpose tries to acquire a lock of any kind.
func isAcquire(purpose trace.Aim) bool {
	return purpose == trace.Take || purpose == trace.TakeReentrant
}

// isRelease reports whether a command with the given purpose releases a lock. An unconditional deletion of a Redis key
// does not count.
func isRelease(purpose trace.Aim) bool {
	return purpose == trace.Free || purpose == trace.FreeAndPublish
}

// recordCommand adds a message to the command that it belongs to, or records it as a repetition. It ignores messages on
// a connection that the client has abandoned. Blocking pops, replies from sentinels and most messages in single-event
// steps are explained immediately instead.
func (k *keyExplainer) recordCommand(e *trace.Event) {
	client, server := e.Node, e.Peer
	if k.isServer(client) {
		client, server = server, client
	}
	if e.Msg.Aim == trace.Block {
		k.explainBlockingPop(e, client, server)
		return
	}
	request := *e
	if e.Msg.Class == trace.Reply {
		request = origin(k.cursor, *e)
	}
	afterSend := e.Node == server || e.Kind == trace.Recv || e.Kind == trace.Lost && e.Msg.Class == trace.Reply
	if !k.singleEvent && afterSend && k.wasAbandoned(&request, client, server) {
		return
	}
	finished := e.Kind == trace.Lost || e.Kind == trace.Recv && e.Node == client
	finalReply := finished && len(k.masters) == 1 && e.Msg.Class == trace.Reply
	// A retry that acquires or releases the lock is not a mere repetition.
	succeeded := finalReply && e.Msg.Err == "" && (isAcquire(e.Msg.Aim) || isRelease(e.Msg.Aim))
	switch repeated := e.Msg.Again && client != k.firstRepeater && !succeeded; {
	case k.singleEvent && !finalReply:
		k.explainSingleMessage(e, client, server)
	case e.Msg.Class == trace.UpkeepDone:
		if finished && (!repeated || k.singleEvent) {
			k.add(minorWeight, "redis.master", "who", k.name(client), "server", k.name(server), "master", strings.Trim(e.Msg.Text, `"`))
		}
	case e.Msg.Class == trace.Upkeep:
	case repeated && !k.singleEvent:
		if finished {
			k.recordRepeat(e, &request, client, server)
		}
	default:
		k.recordResult(e, &request, client, server, finished)
	}
}

// recordResult records e as part of the command that contains the given request. If finished is true, e ends the
// exchange with the server, because the reply arrived or a message was lost.
func (k *keyExplainer) recordResult(e, request *trace.Event, client, server trace.Node, finished bool) {
	cmd := k.commandFor(client, request)
	cmd.record(e, server, request.N)
	if cmd.sentenceIndex < 0 && (e.Msg.Class == trace.Reply || e.Kind == trace.Lost) {
		k.reserveSentence(cmd)
	}
	if cmd.Aim == trace.Renew && finished {
		k.firstRepeater = trace.NoNode // later renewals are repetitions of this one
	}
}

// reserveSentence reserves a position for a command's sentence, which is written once the outcome is known.
func (k *keyExplainer) reserveSentence(cmd *command) {
	cmd.sentenceIndex = len(k.sentences)
	k.sentences = append(k.sentences, sentence{})
}

// recordRepeat records a repeated lease renewal or a failed retry. The event e is the arrival of the reply, or the loss
// of a message.
func (k *keyExplainer) recordRepeat(e, request *trace.Event, client, server trace.Node) {
	switch replied := e.Kind == trace.Recv; {
	case request.Msg.Aim == trace.Renew && replied && e.Msg.Err == "":
		k.renewals[client] = true
	case isAcquire(request.Msg.Aim) && !slices.Contains(k.failedRetries[client], server):
		servers, old := k.failedRetries[client], k.keyBefore(server, request.Msg.Path, request.N)
		if replied && e.Msg.Err != "" && old.Kind != trace.NoKey && old.Owner == client {
			servers = append(servers, server)
		}
		k.failedRetries[client] = servers
	}
}

// commandFor returns the command that a request belongs to, creating it if necessary.
func (k *keyExplainer) commandFor(client trace.Node, request *trace.Event) *command {
	for _, cmd := range k.commands {
		if cmd.client == client && cmd.Text == request.Msg.Text {
			return cmd
		}
	}
	cmd := &command{Msg: request.Msg, client: client, sentenceIndex: -1, start: k.sentAt(request)}
	k.commands = append(k.commands, cmd)
	if len(k.masters) > 1 {
		k.addEarlierResults(cmd)
	}
	return cmd
}

// addEarlierResults adds to cmd the results that masters returned before the step began.
func (k *keyExplainer) addEarlierResults(cmd *command) {
	var earlier []trace.Event
	for n := k.firstEvent - 1; n >= max(0, k.firstEvent-maxEvents); n-- {
		e := k.cursor.At(n)
		if e.Kind == trace.Phase && e.Node == cmd.client {
			break
		}
		if isReply := e.Kind == trace.Recv && e.Node == cmd.client && e.Msg.Class == trace.Reply; isReply || e.Kind == trace.Lost && e.Peer == cmd.client {
			earlier = append(earlier, e)
		}
	}
	for _, e := range slices.Backward(earlier) {
		request := e
		if e.Msg.Class == trace.Reply {
			request = origin(k.cursor, e)
		}
		if server := e.Node + e.Peer - cmd.client; request.Msg.Text == cmd.Text {
			cmd.record(&e, server, request.N)
			cmd.startedEarlier, cmd.start = true, min(cmd.start, k.sentAt(&request))
		}
	}
}

// recordHangup records e if it closes a connection.
func (k *keyExplainer) recordHangup(e *trace.Event) {
	if e.Kind == trace.Send && e.Msg.Class == trace.Hangup {
		k.hangups[[2]trace.Node{e.Node, e.Peer}] = e.N
	}
}

// wasAbandoned reports whether the client closed its connection to server after sending request.
func (k *keyExplainer) wasAbandoned(request *trace.Event, client, server trace.Node) bool {
	at, ok := k.hangups[[2]trace.Node{client, server}]
	return ok && at > request.Cause
}

// record updates the command's result for the given server from the message event e. If e carries a reply, request is
// the index of the event in which the server handled the request.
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
		res.replyEvent, res.lost = e.N, false
		res.handleEvent, res.err, res.text, res.number, res.received = request, e.Msg.Err, e.Msg.Text, e.Msg.Number, e.Kind == trace.Recv
		if cmd.Number == 0 && (isAcquire(cmd.Aim) || cmd.Aim == trace.Renew) { // for a script or SQL statement, only the reply contains the TTL
			cmd.Number = res.number
		}
	}
}

// partition splits the results into those that succeeded, those that failed and those without a reply.
func (cmd *command) partition() (granted, refused, unanswered []*result) {
	for _, res := range cmd.results {
		switch {
		case res.received && res.err == "":
			granted = append(granted, res)
		case res.received:
			refused = append(refused, res)
		default:
			unanswered = append(unanswered, res)
		}
	}
	return granted, refused, unanswered
}

// keyBefore returns the value of a key on a server just before the event with the given index, and leaves k.history at
// that position. It returns the zero Key if the index is negative.
func (k *keyExplainer) keyBefore(server trace.Node, key string, event int) trace.Key {
	if event < 0 {
		return trace.Key{}
	}
	if k.history == nil {
		k.history = k.cursor.Trace().Cursor()
	}
	k.history.Seek(event)
	// Redis deletes an expired key when a command accesses it, so the command finds no key.
	for n := event + 1; n < k.cursor.N() && k.cursor.At(n).Kind == trace.Expired; n++ {
		if e, request := k.cursor.At(n), k.cursor.At(event); request.Kind == trace.Recv && e.Node == server && e.Key == key && e.At == request.At {
			return trace.Key{}
		}
	}
	return k.history.State().Keys[trace.KeyKey{Server: server, Name: key}]
}

// ownerName returns the name of a key's owner, or a generic term if the owner is unknown.
func (k *keyExplainer) ownerName(key trace.Key) string {
	if key.Kind == trace.NoKey || key.Owner == trace.NoNode {
		return k.format("somebody")
	}
	return k.name(key.Owner)
}
