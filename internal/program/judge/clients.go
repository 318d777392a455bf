package judge

import "slices"

// namesOther lists the causes whose reasons have a second client.
var namesOther = []Cause{BothHold, FalseHolder, StillHolds, HoldsInPartition, DeletedHolders, DeletedForeign, DeletedAgain, Watched,
	CreatedFirst}

// namesNoClient lists the causes whose reasons concern the whole run.
var namesNoClient = []Cause{NoProgress, Stayed, Livelock, DeletePosition, CreatePosition, ContainerDeleted, SessionsSurvived}

// Clients returns the clients that the reasons of a violation name, in order.
func (v *Violation) Clients() (clients []int) {
	for _, r := range v.Reasons {
		if !slices.Contains(namesNoClient, r.Cause) {
			clients = append(clients, r.Who)
		}
		if slices.Contains(namesOther, r.Cause) {
			clients = append(clients, r.Other)
		}
	}
	slices.Sort(clients)
	return slices.Compact(clients)
}
