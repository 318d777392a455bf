package compare

import (
	"lockstep/internal/i18n"
	"lockstep/trace/story"
)

var msg = i18n.Area("comparison")

// English holds the messages of the comparison, by key.
var English = story.Catalogue(msg.English())
