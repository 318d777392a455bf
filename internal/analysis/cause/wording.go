package cause

import (
	"lockstep/internal/analysis/shorten"
	"lockstep/internal/i18n"
	"lockstep/trace/story"
)

var messages = i18n.Area("cause")

// String states the cause in the display language. It returns "" for the zero value, and for a kind from a newer version.
func (c Cause) String() string { return c.format(messages.All(), shorten.Error(c.Value)) }

// English is like [Cause.String] for JSON and stored text.
func (c Cause) English() string { return c.format(messages.English(), shorten.Text(c.Value)) }

func (c Cause) format(catalog i18n.Messages, value string) string {
	key := "cause." + string(c.Kind)
	if variant := key + ".children"; c.watchesChildren() && catalog.Has(variant) {
		key = variant
	}
	if !catalog.Has(key) {
		return ""
	}
	return catalog.T(key, "who", c.Client, "other", c.Other, "znode", shorten.Name(c.Znode), "path", shorten.Text(c.Znode), "own", shorten.Name(c.Own),
		"operation", story.Operation(c.Operation), "value", value, "token", story.Token(c.Token), "other_token", story.Token(c.OtherToken))
}
