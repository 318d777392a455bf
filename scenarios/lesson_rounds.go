package scenarios

import (
	"fmt"
	"math"
	"slices"

	"lockstep/scenarios/internal/steps"
)

// Actions that only repeat earlier ones are folded into one step. A "repeat" with "unfold: true" instead makes one step of each
// round. No event marks a round, so the runner records them, and a trace file stores them.

// unfoldKey is the key with which a "repeat" step shows each of its rounds.
const unfoldKey = "unfold"

// unfinished is the end of the round that is in progress.
const unfinished = math.MaxInt

// beginRound notes that a round of a "repeat" step begins now.
func (r *scriptRunner) beginRound(repeat *ScriptStep) {
	if !repeat.unfolds {
		return
	}
	r.endRound() // of an enclosing "repeat"
	r.rounds = append(r.rounds, steps.Round{From: r.backend.Trace().Len(), To: unfinished})
	r.reportRounds()
}

// endRound ends the round that is in progress, if there is one.
func (r *scriptRunner) endRound() {
	last := len(r.rounds) - 1
	if last < 0 || r.rounds[last].To != unfinished {
		return
	}
	r.rounds[last].To = r.backend.Trace().Len()
	if r.rounds[last].To == r.rounds[last].From {
		r.rounds = r.rounds[:last]
	}
	r.reportRounds()
}

// roundsUpTo returns a copy of the rounds of a run that has so many events. A round that is in progress ends there.
func roundsUpTo(rounds []steps.Round, events int) []steps.Round {
	rounds = slices.Clone(rounds)
	if last := len(rounds) - 1; last >= 0 {
		rounds[last].To = min(rounds[last].To, events)
	}
	return rounds
}

func (r *scriptRunner) reportRounds() {
	if r.observer != nil {
		r.observer.setRounds(slices.Clone(r.rounds))
	}
}

// checkRounds returns an error unless the rounds of a trace file are in order, and lie within its events.
func checkRounds(rounds []steps.Round, events int) error {
	earliest := 0
	for i, round := range rounds {
		if round.From < earliest || round.To < round.From || round.To > events {
			found := fmt.Sprintf("[%d, %d)", round.From, round.To)
			return metadataError(fmt.Sprintf("rounds[%d]", i), found, fmt.Sprintf("a range of events from %d to %d", earliest, events))
		}
		earliest = round.To
	}
	return nil
}
