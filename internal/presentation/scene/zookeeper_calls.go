package scene

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/zk"
)

// The errors with which ZooKeeper reports that a znode is missing, or is there already.
const noNode, nodeExists = "NoNode", "NodeExists"

// transcriptText has the names of the modes of znodes.
var transcriptText = i18n.Area("story")

// describeRequests returns a call for each ZooKeeper request.
func (b *builder) describeRequests(current []*exchange, since int) (commands []Command) {
	for _, x := range winnersFirst(current) {
		c := b.newCommand([]*exchange{x}, since)
		c.subject = x.directory()
		c.Brief = withWatch(operationName(&x.request), &x.request)
		c.Text = b.describeRequest(&x.request)
		if progress := x.progressAt(b.cursor.N()); progress == answered {
			c.Outcome, c.isRoutine = b.describeReply(x, since)
		} else {
			c.Outcome = progress.String()
		}
		commands = append(commands, c)
	}
	return commands
}

// winnersFirst moves the create that has won a race ahead of those that it has beaten. Real servers do not reveal the order in which
// they ran the requests of different clients, but they give each write a zxid, even one that fails.
func winnersFirst(current []*exchange) []*exchange {
	for i, winner := range current {
		if winner.request.Op != trace.Create || winner.answered == never || winner.reply.Err != "" {
			continue
		}
		isBeaten := func(x *exchange) bool {
			return x.reply.Err == nodeExists && x.request.Path == winner.request.Path && x.reply.Zxid >= winner.reply.Zxid
		}
		isOwn := func(x *exchange) bool { return x.client == winner.client }
		if first := slices.IndexFunc(current[:i], isBeaten); first >= 0 && !slices.ContainsFunc(current[first:i], isOwn) {
			copy(current[first+1:], current[first:i])
			current[first] = winner
		}
	}
	return current
}

// directory returns the parent of the znodes that the request is about.
func (x *exchange) directory() string {
	if x.request.Op == trace.GetChildren || !strings.HasPrefix(x.request.Path, "/") {
		return x.request.Path
	}
	return zk.Parent(x.request.Path)
}

func withWatch(text string, request *trace.Msg) string {
	if request.Watch && request.Op != trace.AddWatch {
		return payloadText.T("calls.watch", "call", text)
	}
	return text
}

// describeRequest returns the operation of a request with its arguments.
func (b *builder) describeRequest(m *trace.Msg) string {
	name := operationName(m)
	znode := excerpt(story.ShortName(m.Path))
	switch m.Op {
	case trace.Create:
		return payloadText.T("calls.create", "znode", znode, "modes", createModes(m))
	case trace.GetChildren:
		if len(b.exchanges.listed) == 1 { // the picture shows that directory
			return withWatch(name, m)
		}
		znode = excerpt(m.Path)
	case trace.Set:
		znode += " " + excerpt(m.Text)
	case trace.Multi, trace.Other:
		znode = excerpt(m.Text)
	}
	text := strings.TrimSpace(name + " " + znode)
	if version, ok := m.Version(); ok {
		return payloadText.T("calls.version", "call", text, "version", version)
	}
	return withWatch(text, m)
}

func createModes(m *trace.Msg) string {
	modes := []string{transcriptText.T("mode." + cmp.Or(m.Mode, trace.PersistentZnode).String())}
	if m.Append {
		modes = append(modes, transcriptText.T("mode.append"))
	}
	return i18n.JoinItems(modes...)
}

// describeReply describes the result of a request, and reports whether that is routine. If the run is about the servers' copies,
// it names the server that has answered a read.
func (b *builder) describeReply(x *exchange, since int) (result string, isRoutine bool) {
	result, isRoutine = b.describeResult(x)
	switch server := b.trace.Name(x.server); {
	case x.isStale:
		return result + " (" + i18n.JoinClauses(server, payloadText.T("reply.stale")) + ")", false
	case x.isRead() && b.replication != nil:
		return result + " (" + server + ")", false
	case x.isLateIn(since):
		return payloadText.T("outcome.late", "reply", result), false
	}
	return result, isRoutine
}

func (b *builder) describeResult(x *exchange) (result string, isRoutine bool) {
	switch op, reply := x.request.Op, &x.reply; {
	case op == trace.Exists && reply.Err == "":
		return payloadText.T("reply.exists"), false
	case op == trace.Exists && reply.Err == noNode:
		return payloadText.T("reply.missing"), false
	case reply.Err != "":
		return excerpt(reply.Err), false
	case op == trace.Get: // without a text, the data is null or was not recorded
		return cmp.Or(excerpt(reply.Text), payloadText.T("outcome.done")), false
	case op == trace.GetChildren:
		return listChildren(reply), true
	case x == b.exchanges.firstSequential:
		return withAllDigits(reply.Text), true
	case op == trace.Create && x.request.Append:
		return excerpt(story.ShortName(reply.Text)), true
	}
	return payloadText.T("outcome.done"), true
}

// withAllDigits returns the short name of a sequential znode, but with its sequence number as the server has written it.
func withAllDigits(path string) string {
	number := zk.SequenceNumber(path)
	return excerpt(story.ShortName(strings.TrimSuffix(path, number))) + number
}
