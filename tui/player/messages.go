package player

import (
	"lockstep/internal/i18n"
	"lockstep/trace/story"
)

var msg = i18n.Area("player")

// English holds the messages of the player, by key.
var English = story.Catalogue(msg.English())
