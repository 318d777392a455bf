// Package livemode holds a message between the app and its player that is not part of their API.
package livemode

// Continues tells the player of a run on real servers that the next run will use them too.
type Continues struct{}
