package pane

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// maxLabelBytes limits how much of a message's text is used in a label. Longer text would not fit on an arrow.
const maxLabelBytes = 400

// createModeText names the mode of a create request, such as "(ephemeral, sequential)". It returns "" for a persistent znode that
// is not sequential.
func (m *Moment) createModeText(msg *trace.Msg) string {
	switch {
	case msg.Append:
		return m.label("lane.mode.sequential", "kind", m.kindName(msg.Mode))
	case msg.Mode == trace.PersistentZnode, msg.Mode == trace.NoZnode:
		return ""
	}
	return m.label("lane.mode", "kind", m.kindName(msg.Mode))
}

// labelKey returns the catalogue key of a message's label.
func labelKey(msg *trace.Msg) string {
	var key string
	switch auth := msg.Op == trace.Auth; {
	case msg.Class == trace.Notice && msg.Op == trace.NoOp:
		key = "lane.news"
	case msg.Class == trace.Request, auth && msg.Class == trace.Upkeep:
		key = "lane.request." + msg.Op.String()
		if !paneText.Has(key) {
			key = "lane.request.other"
		}
		if paneText.Has(key+".watch") && msg.Watch {
			key += ".watch"
		}
		if _, conditional := msg.Version(); conditional {
			key += ".version"
		}
	case msg.Class == trace.Reply, auth && msg.Class == trace.UpkeepDone:
		key = "lane.reply." + msg.Op.String()
		switch {
		case msg.Op == trace.Exists && msg.Err == "NoNode":
			key += ".no"
		case msg.Op == trace.Create && msg.Err == "NodeExists":
			key = "lane.reply.taken"
		case msg.Err != "":
			key = "lane.reply.error"
		case msg.Op == trace.GetChildren:
			key = paneText.All().Plural(key, int(msg.Number))
		case !paneText.Has(key):
			key = "lane.reply.other"
		}
	case msg.Class == trace.Opened && msg.Err != "":
		key = "lane.opened.refused"
	case !msg.New && (msg.Class == trace.Open || msg.Class == trace.Opened):
		key = "lane." + msg.Class.String() + ".again"
	default:
		if key = "lane." + msg.Class.String(); !paneText.Has(key) && msg.Class != trace.Access {
			key = "lane.message"
		}
		if msg.Class == trace.Access {
			key += "." + msg.Op.String()
			if msg.HasToken() {
				key += ".token"
			}
		}
		switch {
		case msg.Class != trace.Accessed:
		case msg.Err != "":
			key += ".refused"
		case msg.Op == trace.Get && msg.Number != 0:
			key += ".holds"
		}
	}
	return key
}

// messageLabel returns the label of a message. The result has at least one preferred form.
func (m *Moment) messageLabel(msg *trace.Msg) textForms {
	switch {
	case msg.Class == trace.Peer:
		return m.peerLabel(msg)
	case msg.Class.Heartbeat():
		return m.forms("lane.heartbeat")
	case msg.IsCommand():
		return m.commandLabel(msg)
	}
	pairs := []string{"path", msg.Path, "name", story.ShortName(msg.Path), "made", story.ShortName(msg.Text),
		"op", story.Operation(msg.Op.String()), "err", msg.Err, "class", msg.Class.String()}
	pairs = append(pairs, "list", m.childList(msg), "len", strconv.FormatInt(msg.Number, 10), "mode", m.createModeText(msg),
		"text", msg.Text[:min(len(msg.Text), maxLabelBytes)])
	if msg.Class == trace.Notice && msg.Op != trace.NoOp { // a Redis notification has no event type
		pairs = append(pairs, "event", m.label("event."+msg.Op.String()))
	}
	if version, conditional := msg.Version(); conditional {
		pairs = append(pairs, "version", strconv.FormatInt(version, 10))
	}
	forms := m.forms(labelKey(msg), pairs...)
	forms.preferred = slices.DeleteFunc(forms.preferred, func(s string) bool { return s == "" })
	if len(forms.preferred) == 0 {
		forms.preferred = []string{msg.Class.String()}
	}
	return forms
}

// MessageLabeler returns a function that labels the messages of t as the sequence diagram does. It gives the longest
// label that fits in w cells, or else the shortest one that is not an abbreviation.
func MessageLabeler(t *trace.Trace) func(msg *trace.Msg, w int) string {
	m := &Moment{Cursor: t.Cursor(), Look: &look.Look{Signs: look.Unicode}, Narrator: story.Of(t)}
	labels := map[trace.Msg][]string{}
	return func(msg *trace.Msg, w int) string {
		if labels[*msg] == nil {
			labels[*msg] = m.messageLabel(msg).preferred
		}
		return firstFit(w, labels[*msg])
	}
}

// childList formats the children in the order of a getChildren reply. It returns "" if the trace kept only some names.
func (m *Moment) childList(msg *trace.Msg) string {
	names := msg.Children()
	if len(names) < int(msg.Number) {
		return ""
	}
	for i, n := range names {
		names[i] = story.ShortName(n)
	}
	return "[" + strings.Join(names, ", ") + "]"
}

// fitOrTruncate returns the longest form that fits in w cells. If none fits, it truncates the shortest form, or returns
// "" if w is less than 3.
func (m *Moment) fitOrTruncate(forms textForms, w int) string {
	if w <= 0 {
		return ""
	}
	last := forms.fit(w)
	if look.Width(last) <= w {
		return last
	}
	if w < 3 {
		return ""
	}
	return m.Look.Cut(last, w)
}

// withNodeName prefixes each form with name. The shortest form without the prefix is kept as a last resort.
func (m *Moment) withNodeName(name string, forms textForms) textForms {
	return forms.transform(func(f string) string { return m.label("lane.who", "who", name, "what", f) }).withFallback(forms.fit(0))
}
