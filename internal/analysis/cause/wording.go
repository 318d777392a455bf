package cause

import (
	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
)

var messages = i18n.Area("cause")

// String states the cause in the display language. It returns "" for the zero value, and for a kind from a newer version.
func (c Cause) String() string { return c.format(messages.All(), story.ShortError(c.Value)) }

// English is like [Cause.String] for JSON and stored text.
func (c Cause) English() string { return c.format(messages.English(), story.ShortText(c.Value)) }

func (c Cause) format(catalog i18n.Messages, value string) string {
	key := "cause." + string(c.Kind)
	if variant := key + c.variant(); catalog.Has(variant) {
		key = variant
	}
	if !catalog.Has(key) {
		return ""
	}
	return catalog.T(key, "who", c.Client, "other", c.Other, "znode", story.ElidedName(c.Znode), "path", story.ShortText(c.Znode), "own", story.ElidedName(c.Own),
		"operation", story.Operation(c.Operation), "value", value, "token", story.Token(c.Token), "other_token", story.Token(c.OtherToken))
}

// variant returns the suffix of the messages that suit the cause better than those of its kind, if they exist.
func (c Cause) variant() string {
	switch {
	case c.watchesChildren():
		return ".children"
	case c.concernsLostZnode():
		return ".lost"
	}
	return ""
}

// concernsLostZnode reports whether the mistake is to rely on a znode that is gone. Otherwise these kinds name no znode.
func (c Cause) concernsLostZnode() bool {
	hasLostVariant := c.Kind == NoZnode || c.Kind == FallingToken
	return hasLostVariant && c.Znode != ""
}
