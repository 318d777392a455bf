package compare

import (
	"lockstep/internal/i18n"
	"lockstep/trace/story"
)

var msg, topologyMessages = i18n.Area("comparison"), i18n.Area("topology")

// English holds the messages of the comparison, by key.
var English = story.Catalogue(msg.English())
