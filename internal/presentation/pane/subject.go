package pane

import (
	"slices"
	"strings"
	"unicode"

	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// Subject is a pane that recognizes text about its content, so that it can be shown when the narrator mentions it.
type Subject interface {
	Pane
	// Told reports whether text, which describes the current step, mentions what the pane shows.
	Told(m *Moment, text string) bool
}

// The keywords that open a pane when the narrator uses them in a user-written scenario. They are part of the scenario
// format, so they are not translated.
const (
	znodeKeywords   = "znode znodes watch watches watched list"
	keyKeywords     = "key keys row rows token tokens"
	sessionKeywords = "session sessions heartbeat heartbeats connection disconnected"
	leaseKeywords   = "lease leases live lives ttl"
	countKeywords   = "requests events"
	serverKeywords  = "servers leader leads led follower followers majority quorum master masters replica replicas sentinel sentinels"
)

// Told implements [Subject].
func (*Znodes) Told(m *Moment, text string) bool {
	return m.mentions(text, znodeKeywords, m.stepZnodeNames()...)
}

// Told implements [Subject].
func (*Keys) Told(m *Moment, text string) bool { return m.mentions(text, keyKeywords) }

// Told implements [Subject].
func (*Sessions) Told(m *Moment, text string) bool { return m.mentions(text, sessionKeywords) }

// Told implements [Subject].
func (*Leases) Told(m *Moment, text string) bool { return m.mentions(text, leaseKeywords) }

// Told implements [Subject].
func (*Counts) Told(m *Moment, text string) bool { return m.mentions(text, countKeywords) }

// Told implements [Subject]. It always reports false for a single server, whose column already shows its whole state.
func (*Servers) Told(m *Moment, text string) bool {
	servers := m.Servers().Nodes
	return len(servers) > 1 && m.mentions(text, serverKeywords, m.Trace().Names(servers)...)
}

// mentions reports whether text contains one of the space-separated keywords or one of names as a whole word. Keywords
// are matched regardless of case.
func (m *Moment) mentions(text, keywords string, names ...string) bool {
	textWords := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(".,:;?!()'’“”[]", r) })
	words := strings.Fields(keywords)
	return slices.ContainsFunc(textWords, func(word string) bool {
		return slices.Contains(words, strings.ToLower(word)) || slices.Contains(names, word)
	})
}

// stepZnodeNames returns the znode names that a text about the current step may mention: those that are claimed or
// waited on, and those that the step's events refer to.
func (m *Moment) stepZnodeNames() []string {
	var names []string
	add := func(path string) {
		if view.IsZnode(path) {
			names = append(names, story.ShortName(path))
		}
	}
	for _, c := range m.View().Claims() {
		add(c.Name)
	}
	for _, p := range m.State().Procs {
		add(p.WaitOn)
	}
	for i := max(m.From, m.N()-maxStepEvents); i < m.N(); i++ {
		e := m.Cursor.At(i)
		add(e.Msg.Path)
		for z := range trace.ChangesOf[*trace.ZnodeChange](e.Changes) {
			add(z.Key.Path)
		}
	}
	return names
}
