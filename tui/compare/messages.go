package compare

import "lockstep/internal/i18n"

var msg, topologyMessages = i18n.Area("comparison"), i18n.Area("topology")
