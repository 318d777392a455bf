package loading

import "lockstep/internal/i18n"

var msg = i18n.Area("tui")
