package pane

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/tui/look"
)

// longestText is how many bytes of a text are looked at: no arrow is longer.
const longestText = 400

// modeLetters abbreviates a create's mode: ephemeral, with a number, is (E,S).
func modeLetters(msg *trace.Msg) string {
	var letters []string
	if msg.Mode != trace.PersistentZnode && msg.Mode != trace.NoZnode {
		letters = append(letters, kind(trace.Znode{Mode: msg.Mode}))
	}
	if msg.Append {
		letters = append(letters, "S")
	}
	if len(letters) == 0 {
		return ""
	}
	return "(" + strings.Join(letters, ",") + ")"
}

// messageKey finds the text of a message.
func messageKey(msg *trace.Msg) string {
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
		ok := paneText.Has(key)
		switch {
		case msg.Op == trace.Exists && msg.Err == "NoNode":
			key += ".no"
		case msg.Op == trace.Create && msg.Err == "NodeExists":
			key = "lane.reply.taken"
		case msg.Err != "":
			key = "lane.reply.error"
		case msg.Op == trace.GetChildren:
			key = paneText.All().Plural(key, int(msg.Number))
		case !ok:
			key = "lane.reply.other"
		}
	default:
		if key = "lane." + msg.Class.String(); !paneText.Has(key) && msg.Class != trace.Access {
			key = "lane.message"
		}
		if msg.Class == trace.Access {
			key += "." + msg.Op.String()
			if msg.Number != 0 {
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

// message says a message in few words; there is at least one form, and a usual one.
func (m *Moment) message(msg *trace.Msg) wording {
	switch {
	case msg.Class == trace.Peer:
		return m.peerMessage(msg)
	case msg.IsCommand():
		return m.commandMessage(msg)
	}
	pairs := []string{"path", plain(msg.Path), "name", znode(msg.Path), "made", znode(msg.Text),
		"op", story.Operation(msg.Op.String()), "err", plain(msg.Err), "class", msg.Class.String()}
	pairs = append(pairs, "list", m.children(msg), "len", strconv.FormatInt(msg.Number, 10), "mode", modeLetters(msg),
		"event", m.label("event."+msg.Op.String()), "text", plain(msg.Text[:min(len(msg.Text), longestText)]))
	if version, conditional := msg.Version(); conditional {
		pairs = append(pairs, "version", strconv.FormatInt(version, 10))
	}
	forms := m.forms(messageKey(msg), pairs...)
	forms.usual = slices.DeleteFunc(forms.usual, func(s string) bool { return s == "" })
	if len(forms.usual) == 0 {
		forms.usual = []string{msg.Class.String()}
	}
	return forms
}

// children writes a list of children in few characters, in the order of their names. Of many the trace has only some:
// then there is no list.
func (m *Moment) children(msg *trace.Msg) string {
	names := msg.Names()
	if len(names) < int(msg.Number) {
		return ""
	}
	slices.Sort(names)
	for i, n := range names {
		names[i] = znode(n)
	}
	return "[" + strings.Join(names, ", ") + "]"
}

// choose takes the longest form that fits into w cells, or cuts the shortest.
func (m *Moment) choose(forms wording, w int) string {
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

// prefixed puts who it was before each form. Where not even the shortest has room then, what it was is
// left.
func (m *Moment) prefixed(who string, forms wording) wording {
	return forms.each(func(f string) string { return m.label("lane.who", "who", who, "what", f) }).or(forms.fit(0))
}
