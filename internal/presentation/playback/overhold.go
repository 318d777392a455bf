package playback

import (
	"lockstep/internal/analysis/recap"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// OverholdNote explains why a client still holds the lock, if its lease ends among the events in [from, to) only because
// nothing ordered it to release. It also returns that event. The note is "" for any other events.
func OverholdNote(rec *scenarios.Recording, from, to int) (note string, event int) {
	if !rec.Driven() {
		return "", 0
	}
	for _, o := range rec.Findings().Overholds {
		if o.Event < from || o.Event >= to {
			continue
		}
		note = recap.Overhold(&o)
		if CanFinish(rec) && rec.FinishMove().At <= o.Event {
			note = i18n.JoinSentences(note, recap.RewindNote())
		}
		return note, o.Event
	}
	return "", 0
}
