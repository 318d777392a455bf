package pane

import (
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/trace"
)

// matchesFilter reports whether r passes the user's filters. If the user follows a client, r must concern that client
// or be narration. If m.Filter is set, r must contain that text, ignoring case.
func (m *Moment) matchesFilter(r *row) bool {
	if m.Follow != trace.NoNode && r.shape != shapeNarration && r.client != m.Follow && r.from != m.Follow {
		return false
	}
	return m.Filter == "" || strings.Contains(strings.ToLower(m.searchText(r)), strings.ToLower(m.Filter))
}

// searchText returns the text that the filter is matched against. It is more detailed than the row's label and
// resembles the transcript.
func (m *Moment) searchText(r *row) string {
	if r.shape == shapeNarration {
		return r.args[1]
	}
	var b strings.Builder
	write := func(words ...string) {
		for _, w := range words {
			if w != "" {
				b.WriteString(w)
				b.WriteByte(' ')
			}
		}
	}
	write(m.Trace().Name(r.from))
	if r.key != "" {
		write(r.sign, m.Trace().Name(r.to), m.forms(r.key, r.args...).preferred[0])
		return b.String()
	}
	write("→", m.Trace().Name(r.to))
	if r.msg.Class == trace.Notice {
		write(m.messageLabel(&r.msg).preferred[0], r.msg.Text, r.msg.Path, story.ShortName(r.msg.Path))
	} else {
		text := r.msg.Text[:min(len(r.msg.Text), maxLabelBytes)]
		write(r.msg.Op.String(), r.msg.Path, story.ShortName(r.msg.Path), text, r.msg.Err)
		write(story.Operation(r.msg.Op.String()))
		for name := range strings.SplitSeq(text, "/") { // components of the reply, such as the created path
			write(story.ShortName(name))
		}
	}
	if !r.msg.Class.IsLockTraffic() {
		write(r.msg.Class.String())
	}
	if r.msg.Watch {
		write("watch")
	}
	return b.String()
}
