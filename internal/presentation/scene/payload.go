package scene

import (
	"cmp"
	"strings"
	"time"
	"unicode"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

var payloadText = i18n.Area("payload")

// maxPayload is the number of characters to which a value or a reply is truncated.
const maxPayload = 40

// lateAfter is the age from which a reply counts as late. It is far above the latency of a healthy network.
const lateAfter = 250 * time.Millisecond

// LongLabel returns the label of the message with its contents, if the picture shows them.
func (m Message) LongLabel() string { return cmp.Or(m.Detail, m.Label) }

// withPayload returns a label followed by what m carries, or "" if there is nothing to add.
func withPayload(label string, m *trace.Msg) string {
	if text := payload(m); text != "" {
		return i18n.WithLabel(label, text)
	}
	return ""
}

// payload describes what a request asks for or what a reply says, or returns "".
func payload(m *trace.Msg) string {
	switch {
	case m.Purpose.AboutWait():
		return ""
	case m.Class == trace.Request:
		return operationName(m)
	case m.Class != trace.Reply:
		return ""
	case m.IsCommand():
		return commandResult(m)
	case m.Err != "":
		return m.Err
	case m.Op == trace.Create && m.Text != "":
		return payloadText.T("reply.created", "name", excerpt(story.ShortName(m.Text)))
	case m.Op == trace.Get:
		return excerpt(m.Text)
	case m.Op == trace.GetChildren:
		return excerpt(listChildren(m))
	}
	return ""
}

// operationName names the operation of a request. Most Redis commands have no [trace.Op] of their own.
func operationName(request *trace.Msg) string {
	if name, _, _ := strings.Cut(request.Text, " "); request.IsCommand() && request.Op == trace.Other && name != "" {
		return excerpt(name)
	}
	return story.Operation(request.Op.String())
}

func listChildren(reply *trace.Msg) string {
	names := reply.Children()
	for i, name := range names {
		names[i] = story.ShortName(name)
	}
	if int64(len(names)) < reply.Number {
		names = append(names, "…")
	}
	return "[" + strings.Join(names, " ") + "]"
}

// commandResult describes the reply to a Redis command or SQL statement.
func commandResult(reply *trace.Msg) string {
	isLockScript := reply.Op == trace.Command("EVAL") && reply.Purpose != trace.NoPurpose // its return value is a private convention
	changesSubscription := reply.Purpose == trace.Subscribe || reply.Purpose == trace.Unsubscribe
	switch {
	case fact.DeclinesToWait(reply):
		return payloadText.T("outcome.would-block")
	case reply.Err == trace.Taken:
		return payloadText.T("outcome.refused")
	case reply.Err == trace.NotOwned, reply.Err == trace.TooLate:
		return payloadText.T("outcome.not-owner")
	case reply.Err != "":
		return payloadText.T("outcome.error", "error", excerpt(strings.TrimPrefix(reply.Text, "(error) ")))
	case isLockScript, changesSubscription:
		return payloadText.T("outcome.done")
	}
	return excerpt(strings.TrimPrefix(reply.Text, "(integer) "))
}

// excerpt returns the start of a text, in readable form.
func excerpt(text string) string {
	runes := []rune(readable(text))
	if len(runes) > maxPayload {
		return string(runes[:maxPayload-1]) + "…"
	}
	return string(runes)
}

// readable replaces the unprintable characters of a text, and writes its timestamps as times of the run.
func readable(text string) string {
	printable := func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return ' '
	}
	return view.RelativeTimestamps(strings.Map(printable, text))
}
