// Package lastscreen holds a message between the app and its screens that is not part of their API.
package lastscreen

// Notice tells a screen that there is none below it. Esc will not close it, so it need not ask whether to leave.
type Notice struct{}
