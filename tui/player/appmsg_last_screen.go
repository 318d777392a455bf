// Package appmsg holds the messages between the app and its screens that are not part of their API.
package appmsg

// LastScreen tells a screen that there is none below it. Esc will not close it, so it need not ask whether to leave.
type LastScreen struct{}
