package appmsg

// ContinuesLive tells the player of a run on real servers that the next run will use them too.
type ContinuesLive struct{}
