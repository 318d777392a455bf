package browser

import (
	"lockstep/internal/i18n"
	"lockstep/trace/story"
)

var messages = i18n.Area("browser")

// English holds the messages of the lesson browser, by key.
var English = story.Catalogue(messages.English())
