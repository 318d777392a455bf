package histories

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// TimedFault is a fault with its time, measured from the start of the processes.
type TimedFault struct {
	At time.Duration
	fault.Fault
}

func (p TimedFault) String() string {
	return fmt.Sprintf("%v %v", p.At.Round(time.Millisecond), p.Fault)
}

// Schedule lists the faults to inject and clear during a run, in order. A fault that is impossible at its time is
// skipped, so any subsequence of a schedule is also valid.
type Schedule []TimedFault

func (s Schedule) String() string {
	lines := make([]string, len(s))
	for i, p := range s {
		lines[i] = p.String()
	}
	return strings.Join(lines, "\n")
}

// Mix lists the kinds of episode from which a schedule is drawn, each with equal probability.
type Mix []Episode

// Episode is a kind of fault together with its recovery.
type Episode uint8

const (
	Crashes       Episode = iota // a process crashes and restarts
	Pauses                       // a process pauses, often for longer than the session timeout
	HolderPauses                 // the holder pauses for longer than the session timeout
	Cuts                         // a process is partitioned, often for longer than the session timeout
	Delays                       // a process's messages are delayed by up to a third of the session timeout
	ShortDelays                  // a process's messages are delayed by up to a tenth of the session timeout
	LostReplies                  // a request is applied but its reply is lost
	Expiries                     // a session is forced to expire
	LeaderCrashes                // the leader crashes and restarts
	LeaderPauses                 // the leader pauses
	LeaderCuts                   // the leader is partitioned from the other servers
)

var (
	// Harmless contains the faults that cannot create a stale holder, as long as clients reconnect within the session
	// timeout.
	Harmless = Mix{Crashes, LostReplies, ShortDelays}
	// GCPauses contains only long pauses of the holder, such as a garbage collector causes.
	GCPauses = Mix{HolderPauses}
	// ClientFaults contains all kinds of client fault.
	ClientFaults = Mix{Crashes, Pauses, HolderPauses, Cuts, Delays, LostReplies, Expiries}
	// AllFaults contains the client faults and the server faults.
	AllFaults = append(slices.Clip(ClientFaults), LeaderCrashes, LeaderPauses, LeaderCuts)
)

// scheduleSpan is the length of the period in which episodes start, in session timeouts.
const scheduleSpan = 6

// maxEpisodes limits the number of episodes in a schedule.
const maxEpisodes = 8

// Generate returns a random schedule for processes with the given session timeout.
func (m Mix) Generate(r *rand.Rand, processes []string, timeout time.Duration) Schedule {
	var s Schedule
	between := func(low, high float64) time.Duration { // in session timeouts
		return time.Duration((low + r.Float64()*(high-low)) * float64(timeout))
	}
	for range 2 + r.IntN(maxEpisodes-1) {
		at := between(0, scheduleSpan)
		node := processes[r.IntN(len(processes))]
		add := func(after time.Duration, f fault.Fault) { s = append(s, TimedFault{at + after, f}) }
		pair := func(inject, undo fault.Kind, node string, after time.Duration) {
			add(0, fault.Fault{Kind: inject, Node: node})
			add(after, fault.Fault{Kind: undo, Node: node})
		}
		delay := func(maxDelay float64) {
			add(0, fault.Fault{Kind: fault.Delay, Node: node, By: between(0, maxDelay)})
			add(between(0.1, 2), fault.Fault{Kind: fault.Delay, Node: node})
		}
		switch m[r.IntN(len(m))] {
		case Crashes:
			pair(fault.Crash, fault.Restart, node, between(0.1, 2))
		case Pauses:
			pair(fault.Pause, fault.Resume, node, between(0.1, 3))
		case HolderPauses:
			pair(fault.Pause, fault.Resume, scenarios.TheHolder, between(1.5, 3))
		case Cuts:
			pair(fault.Cut, fault.Heal, node, between(0.1, 3))
		case Delays:
			delay(1. / 3)
		case ShortDelays:
			delay(1. / 10)
		case LostReplies:
			add(0, fault.Fault{Kind: fault.DropReply, Node: node})
		case Expiries:
			add(0, fault.Fault{Kind: fault.Expire, Node: node})
		case LeaderCrashes:
			pair(fault.Crash, fault.Restart, scenarios.TheLeader, between(0.1, 2))
		case LeaderPauses:
			pair(fault.Pause, fault.Resume, scenarios.TheLeader, between(0.1, 2))
		case LeaderCuts:
			pair(fault.Cut, fault.Heal, scenarios.TheLeader, between(0.1, 3))
		}
	}
	slices.SortStableFunc(s, func(a, b TimedFault) int { return int(a.At - b.At) })
	return s
}

// Shrink removes faults one at a time, as long as the remaining schedule still fails.
func (s Schedule) Shrink(fails func(Schedule) bool) Schedule {
	for i := 0; i < len(s); {
		without := slices.Delete(slices.Clone(s), i, i+1)
		if fails(without) {
			s, i = without, 0
		} else {
			i++
		}
	}
	return s
}
