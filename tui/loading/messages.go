package loading

import (
	"lockstep/internal/i18n"
	"lockstep/trace/story"
)

var msg = i18n.Area("tui")

// English holds the messages of the loading screen, by key.
var English = story.Catalogue(msg.English())
