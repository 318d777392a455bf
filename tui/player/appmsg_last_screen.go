package player

// LastScreen tells a screen that there is none below it. Esc will not close it, so it need not ask whether to leave.
type LastScreen struct{}
