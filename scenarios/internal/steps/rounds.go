package steps

import "sort"

// A Round is the range of events, [From, To), of one repetition that a script wants to be shown as a step of its own.
type Round struct {
	From int `json:"from"`
	To   int `json:"to"`
}

// noRound is the index of the round of an event that is in none.
const noRound = -1

// roundOf returns the index of the round that contains an event, or noRound.
func (s Script) roundOf(event int) int {
	i := sort.Search(len(s.Rounds), func(i int) bool { return s.Rounds[i].To > event })
	if i == len(s.Rounds) || s.Rounds[i].From > event {
		return noRound
	}
	return i
}
