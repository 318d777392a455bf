// Package playback holds what the terminal and the pages share to step through a run and to drive it.
package playback

import (
	"slices"
	"sort"

	"lockstep/internal/analysis/recap"
	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/record/usermove"
	"lockstep/internal/redis/fakeredis"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// Fault returns the move with which the user injects f after the first at events of rec. It ends the script, except in a shell
// session, which has none.
func Fault(rec *scenarios.Recording, at int, f fault.Fault) scenarios.Move {
	if rec.IsShell() {
		return scenarios.FaultAt(at, scenarios.SettlingFaultMove, f)
	}
	return scenarios.FaultAt(at, scenarios.DrivingFaultMove, f)
}

// Name describes the fault or act of a move in the display language. It returns "" for any other move.
func Name(m scenarios.Move) string {
	if m.IsFault() {
		return story.FaultName(m.Fault)
	}
	if a, err := usermove.Parse(m.Act); err == nil {
		return a.Name()
	}
	return ""
}

// Label is like [Name], but also describes the choice of a message or timer.
func Label(m scenarios.Move) string {
	switch {
	case m.Kind != scenarios.PickMove:
		return Name(m)
	case m.Pick.From != "":
		return usermove.Messages.T("name.pick", "from", m.Pick.From, "to", m.Pick.Node)
	}
	return usermove.Messages.T("name.timer", "node", m.Pick.Node)
}

// Arrivals returns the clients that the script still starts after the last move of a driven run, in that order.
func Arrivals(rec *scenarios.Recording) (clients []string) {
	move := rec.Moves[len(rec.Moves)-1]
	a, _ := usermove.Parse(move.Act)
	for c, n := rec.Trace.Cursor(), move.At; n < rec.Trace.Len(); n++ {
		e := c.At(n)
		if !usermove.IsArrival(&e) {
			continue
		}
		if name := rec.Trace.Name(e.Node); name != a.Client && slices.Contains(rec.Plan.Processes, name) {
			clients = append(clients, name)
		}
	}
	return clients
}

// CanFinish reports whether rec has yet to be played out. Only the simulator can do that.
func CanFinish(rec *scenarios.Recording) bool {
	awaitsMove := rec.Driven() && rec.Stopped == nil && !rec.PlayedOut()
	return awaitsMove && !rec.Real()
}

// FinishIndex returns the place of "finish" among the acts that can happen next. It comes last, unless no client can continue
// its job. Choosing the first entry again and again therefore reaches the summary.
func FinishIndex(acts []scenarios.MoveOption) int {
	if len(acts) == 0 {
		return 0
	}
	if first, err := usermove.Parse(acts[0].Move.Act); err == nil && (first.Kind == usermove.Release || first.Kind == usermove.GoOn) {
		return len(acts)
	}
	return 0
}

// AwaitFailover returns the move that lets enough time pass for a failover, and reports whether one is due at the end of rec.
func AwaitFailover(rec *scenarios.Recording) (scenarios.Move, bool) {
	if _, isDue := usermove.DueFailover(rec.Trace); !isDue {
		return scenarios.Move{}, false
	}
	wait := usermove.Act{Kind: usermove.Wait, For: min(rec.Plan.World.Redis.DownAfter+fakeredis.Failover, usermove.MaxWait)}
	return scenarios.ActAt(rec.Trace.Len(), wait.String()), true
}

// CountedBefore returns the number of events that earlier steps have shown, if a screen starts at the event numbered from. The
// screen is the first to count the later ones. Those include the events before the first step, and the retries between two steps.
func CountedBefore(rec *scenarios.Recording, from int) int {
	steps := rec.Steps()
	earlier := sort.Search(len(steps), func(i int) bool { return steps[i].End > from })
	if earlier == 0 {
		return 0
	}
	return steps[earlier-1].End
}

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
