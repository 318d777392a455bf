package cause

import (
	"lockstep/internal/brief"
	"lockstep/internal/i18n"
	"lockstep/trace/story"
)

var messages = i18n.Area("cause")

// String states the cause in the display language. It returns "" for the zero value, and for a kind from a newer version.
func (c Cause) String() string { return c.format(messages.All(), brief.Error(c.Value)) }

// English is like [Cause.String] for JSON and stored text.
func (c Cause) English() string { return c.format(messages.English(), brief.Text(c.Value)) }

func (c Cause) format(catalog i18n.Messages, value string) string {
	key := "cause." + string(c.Kind)
	if variant := key + ".children"; c.watchesChildren() && catalog.Has(variant) {
		key = variant
	}
	if !catalog.Has(key) {
		return ""
	}
	return catalog.T(key, "who", c.Client, "other", c.Other, "znode", brief.Name(c.Znode), "path", brief.Text(c.Znode), "own", brief.Name(c.Own),
		"operation", story.Operation(c.Operation), "value", value, "token", story.Token(c.Token), "other_token", story.Token(c.OtherToken))
}
