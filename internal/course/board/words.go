package board

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

var logText = i18n.Area("board")

func seconds(d time.Duration) string { return story.Narrator{}.Seconds(d) }

// describeRequest returns a phrase for a request to the given server.
func (l *logger) describeRequest(server trace.Node, m *trace.Msg) string {
	if m.Class == trace.Access {
		return logText.T("account.request." + m.Op.String())
	}
	text := story.Operation(m.Op.String()) + " " + story.ElidedName(m.Path)
	if isQuoted(m) {
		text = l.literal(m)
	}
	if l.hasSeveralServers() {
		return logText.T("request.to", "request", text, "server", l.Trace().Name(server))
	}
	return strings.TrimSpace(text)
}

// isQuoted reports whether the log shows a request's text, rather than its operation and znode.
func isQuoted(m *trace.Msg) bool { return m.IsCommand() || m.Op == trace.Multi }

func (l *logger) hasSeveralServers() bool {
	t := l.Trace()
	return slices.ContainsFunc(t.Nodes[t.Server()+1:], func(n trace.NodeInfo) bool { return n.Role == trace.Server })
}

// literal returns a command or its reply as it was sent, rather than what it would mean in a correct lock.
func (l *logger) literal(m *trace.Msg) string {
	raw := trace.Msg{Class: m.Class, Op: trace.Other, Purpose: trace.Plain, Text: m.Text}
	if m.Class == trace.Reply && m.Text == "done" && slices.Contains([]string{"INSERT", "UPDATE", "DELETE"}, m.Op.String()) {
		raw.Text = "0 rows" // traces store no count for a write that changed nothing
	}
	return story.Truncate(story.Of(l.Trace()).Command(&raw), 60, 300)
}

// describeOutcome returns a sentence for a request and its reply. If late is true, an earlier entry has the request.
func (l *logger) describeOutcome(client, server trace.Node, request, reply *trace.Msg, late bool) sentence {
	key := reply.Op.String()
	switch {
	case reply.Class == trace.Accessed:
		return l.describeAccess(client, request, reply)
	case reply.IsCommand() && late:
		return l.sayRequest("command.late", client, server, request, "reply", l.literal(reply)).about(reply.Text)
	case reply.IsCommand():
		return l.sayRequest("command", client, server, request, "reply", l.literal(reply)).about(reply.Text)
	case request.Watch:
		key += ".watch"
	}
	znode, value := story.ElidedName(reply.Path), story.ShortText(cmp.Or(reply.Text, request.Text))
	var data []string // of the znode or its children, if the sentence shows it
	switch {
	case reply.Err != "":
		key += "." + reply.Err
	case value == "" && (reply.Op == trace.Get || reply.Op == trace.Set):
		key += ".empty"
	case reply.Op == trace.Get, reply.Op == trace.Set:
		data = []string{value}
	case reply.Op == trace.Create:
		znode = story.ElidedName(fact.CreatedPath(reply))
	case reply.Op == trace.GetChildren:
		data = shortNames(reply.Children())
		value = describeChildren(reply)
		if reply.Path != l.Trace().Root() {
			key += ".of"
		}
	}
	switch {
	case logText.Has("reply." + key):
	case reply.Err != "":
		key = "error"
	default:
		key = "other"
	}
	s := l.sayRequest("reply."+key, client, server, request, "znode", znode, "value", value, "error", reply.Err)
	return s.about(reply.Err).about(data...)
}

func shortNames(paths []string) (names []string) {
	for _, path := range paths {
		names = append(names, story.ElidedName(path))
	}
	return names
}

// describeChildren lists the children in the order of the reply.
func describeChildren(reply *trace.Msg) string {
	names := shortNames(reply.Children())
	if more := int(reply.Number) - len(names); more > 0 {
		names = append(names, logText.T("children.more", "n", more))
	}
	return cmp.Or(i18n.JoinItems(names...), logText.T("children.none"))
}

func (l *logger) describeAccess(client trace.Node, request, reply *trace.Msg) sentence {
	key := "account." + reply.Op.String()
	if reply.Err != "" {
		key += ".refused"
	} else if l.isChallenge {
		key += ".plain"
	}
	token := logText.T("account.no-token")
	if request.HasToken() {
		token = logText.T("account.token", "token", story.Token(request.Number))
	}
	return l.say(key, client, "balance", reply.Number, "sum", request.Text, "token", token).about(strconv.FormatBool(request.HasToken()))
}

// describeDeletions returns a sentence about the znodes that end with a session, or nil if there are none.
func (l *logger) describeDeletions(e *trace.Event) []sentence {
	names := shortNames(fact.DeletedZnodes(l.Cursor, e))
	if names == nil {
		return nil
	}
	return []sentence{newSentence("deleted", "znode", i18n.List(names)).about(names...)}
}

// Request describes the latest request that a client has sent, as a move that the player of a challenge can choose.
func Request(t *trace.Trace, who string) string {
	c := t.Cursor()
	for n := t.Len() - 1; n >= 0; n-- {
		e := c.At(n)
		if e.Kind != trace.Send || !traceindex.IsRequest(&e.Msg) || t.Name(e.Node) != who {
			continue
		}
		key := "request." + e.Msg.Op.String()
		switch {
		case e.Msg.Class == trace.Access:
			key += ".account"
		case e.Msg.Op == trace.Exists && !e.Msg.Watch:
			key = "request.check"
		case !messages.Has(key):
			key = "request.other"
		}
		return messages.T(key, "sum", e.Msg.Text, "znode", story.ElidedName(e.Msg.Path), "op", story.Operation(e.Msg.Op.String()))
	}
	return ""
}
