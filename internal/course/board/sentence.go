package board

import (
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/record/recipelog"
	"lockstep/trace"
)

// A sentence is a part of an entry. Its text is only for display; decisions use the other fields.
type sentence struct {
	text string
	key  string   // of the message
	data []string // the names, paths and values from the run that distinguish it from other sentences with this key

	awaitsReply  bool // it reports a request, and the outcome may replace it
	reportsError bool // it gives the error with which a function fails or a client stops
	isRoutine    bool // it reports nothing on which a lock depends
}

func newSentence(key string, args ...any) sentence {
	return sentence{text: logText.T(key, args...), key: key}
}

// about returns s with additional data.
func (s sentence) about(data ...string) sentence {
	s.data = slices.Concat(s.data, data)
	return s
}

// routine returns s as a sentence that reports nothing on which a lock depends.
func (s sentence) routine() sentence {
	s.isRoutine = true
	return s
}

// say returns a sentence about a node.
func (l *logger) say(key string, n trace.Node, args ...any) sentence {
	who := l.Trace().Name(n)
	return newSentence(key, append(args, "who", who)...).about(who)
}

// sayRequest returns a sentence about a client's request to a server.
func (l *logger) sayRequest(key string, client, server trace.Node, m *trace.Msg, args ...any) sentence {
	s := l.say(key, client, append(args, "request", l.describeRequest(server, m))...)
	s = s.about(l.Trace().Name(server), m.Op.String(), story.ElidedName(m.Path))
	if isQuoted(m) {
		return s.about(m.Text)
	}
	return s
}

// sayError returns a sentence about the error with which a client's function fails, or with which the client stops.
func (l *logger) sayError(key string, n trace.Node, end recipelog.Aside) sentence {
	s := l.say(key, n, "function", end.Function, "error", story.ReturnedError(end)).about(end.Function, end.Text)
	s.reportsError = true
	return s
}

func joinSentences(sentences []sentence) string {
	texts := make([]string, len(sentences))
	for i, s := range sentences {
		texts[i] = s.text
	}
	return i18n.JoinSentences(texts...)
}

func (e *Entry) lastSentence() *sentence { return &e.sentences[len(e.sentences)-1] }

func (e *Entry) reportsError() bool {
	return slices.ContainsFunc(e.sentences, func(s sentence) bool { return s.reportsError })
}
