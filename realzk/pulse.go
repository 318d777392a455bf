package realzk

import (
	"time"

	"lockstep/zk"
)

// A busy machine wakes servers, library and processes late, and moves all times of a run by as much. How much
// that is, the world finds out beside the run: it sends a sync every now and then, which the server has to ask
// its leader about, and sees how long the answer takes.

const (
	pulseEvery = 100 * time.Millisecond
	// UsualSlack is what a machine that is not busy may need to wake a thread, and to tell of an event.
	UsualSlack = 250 * time.Millisecond
)

// pulse measures until the world is closed, or one of its servers is broken: then they are late for a reason.
func (w *World) pulse() {
	own, err := w.dialAny(w.rt.Ctx, "measuring", nil)
	if err != nil {
		return // there is nobody to measure
	}
	defer own.Close()
	for {
		begun := time.Now()
		select {
		case <-w.rt.Ctx.Done():
			return
		case <-time.After(pulseEvery):
		}
		_, _, err := own.Ask(&zk.SyncRequest{Path: "/"})
		w.rt.Mu.Lock()
		over := err != nil || w.broken
		if !w.broken && w.rt.Ctx.Err() == nil { // no answer in time is the latest of all
			w.late = max(w.late, time.Since(begun)-pulseEvery)
		}
		w.rt.Mu.Unlock()
		if over {
			return
		}
	}
}
