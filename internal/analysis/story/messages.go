package story

import (
	"maps"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

var storyText = i18n.Area("story")

// english contains the transcript lines and step explanations in English.
var english = messagesIn(i18n.SourceLanguage)

func messagesIn(tag string) i18n.Messages {
	all := maps.Clone(i18n.Area("narration").In(tag))
	maps.Copy(all, storyText.In(tag))
	return all
}

func displayMessages() i18n.Messages {
	if tag := i18n.Language(); tag != i18n.SourceLanguage {
		return messagesIn(tag)
	}
	return english
}

// serviceMessages maps each service to a function that returns its messages in the display language. They are built on
// first use.
var serviceMessages = func() map[*servicetraits.Traits]func() i18n.Messages {
	all := map[*servicetraits.Traits]func() i18n.Messages{}
	for _, service := range servicetraits.All {
		all[service] = i18n.Cached(func() i18n.Messages { return displayMessages().For(service.Messages) })
	}
	return all
}()

// electionMessages describe a ZooKeeper run in which the holder of the lock is a leader.
var electionMessages = i18n.Cached(func() i18n.Messages {
	return serviceMessages[servicetraits.ZooKeeper]().For("election")
})

// Of returns a Narrator that uses the display language and the terms of the trace's service.
func Of(t *trace.Trace) Narrator {
	service := servicetraits.Of(t)
	if t.Election && service.Tree {
		return Narrator{Messages: electionMessages()}
	}
	return Narrator{Messages: serviceMessages[service](), Rows: service.Rows}
}

func (nr Narrator) messages() i18n.Messages {
	if nr.Messages == nil {
		return english
	}
	return nr.Messages
}

// Say formats a message from alternating placeholder names and values. A placeholder without a value stays in the text.
func (nr Narrator) Say(key string, pairs ...string) string {
	text, _ := i18n.FormatPartial(nr.messages(), key, pairs...)
	return text
}
