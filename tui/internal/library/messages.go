package library

import "lockstep/internal/i18n"

var messages = i18n.Area("browser")
