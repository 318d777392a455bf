package story

import (
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/record/label"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// FaultName describes a fault in the display language. The English form matches the fault's syntax in a script.
func FaultName(f fault.Fault) string {
	key := "fault"
	if f.Kind.OnLink() && f.Peer != "" {
		key += ".link"
	}
	if f.Kind.Timed() {
		key += ".timed"
	}
	name := i18n.Display.T(key, "kind", FaultKind(f.Kind), "node", f.Node, "peer", f.Peer, "by", fault.Duration(f.By))
	if f.Operation != "" {
		return i18n.Display.T("fault.operation", "fault", name, "operation", f.Operation)
	}
	return name
}

// FaultKind names a kind of fault in the display language.
func FaultKind(k fault.Kind) string {
	return i18n.Display.T("fault." + strings.ReplaceAll(k.String(), " ", "_"))
}

// Narration translates the text of a Say event. The mark of a quiz question is preserved.
func Narration(text string) string {
	if question, ok := label.Question.Cut(text); ok {
		return label.Question.Add(i18n.Text(question))
	}
	return i18n.Text(text)
}

// commandText returns the text of a Redis or SQL message with its prose translated. Only the title of a script and
// replies such as "2 rows" count as prose.
func commandText(m *trace.Msg) string {
	if m.Class == trace.Reply {
		return replyText(m.Text)
	}
	verb, rest, _ := strings.Cut(m.Text, " ")
	if rest, ok := strings.CutPrefix(rest, `"`); ok {
		if title, args, ok := strings.Cut(rest, `"`); ok {
			return verb + ` "` + i18n.Text(title) + `"` + args
		}
	}
	return m.Text
}

// replyText translates the prose in a reply. A single word other than "done" is left unchanged, because it is probably
// a selected value.
func replyText(text string) string {
	if text == "done" || strings.Contains(text, " ") {
		return i18n.Text(text)
	}
	return text
}
