package exercise

import (
	"slices"
	"strconv"

	"lockstep/internal/check"
	"lockstep/internal/record/recipelog"
	"lockstep/scenarios"
	"lockstep/trace"
)

// An exercise's hints on a lost reply are about the create that joins the queue. The grader also loses the replies to
// the requests that leave it, and those hints would then send the learner to code that is right.

// cleanupFunctions lists the entry points that leave the queue.
var cleanupFunctions = []string{"release", "give_up"}

// cleanupHintCount is the number of messages "hint.cleanup.N".
const cleanupHintCount = 3

// cleanupHints returns the hints for an answer that fails when a reply is lost while a client leaves the queue. It
// returns nil for any other grade, and for an exercise that is not about a queue. grade may be nil.
func cleanupHints(p *scenarios.Plan, grade *check.LockVerdict) (hints []string) {
	isQueue := p.Exercise.Solution != nil && p.Exercise.Solution.Mentions("EPHEMERAL_SEQUENTIAL")
	if !isQueue || grade == nil || grade.Mistake == nil {
		return nil
	}
	function := functionOfLastLostReply(grade.Mistake.Run.Trace)
	if !slices.Contains(cleanupFunctions, function) {
		return nil
	}
	for i := range cleanupHintCount {
		hints = append(hints, helpText.T("hint.cleanup."+strconv.Itoa(i+1), "function", function))
	}
	return hints
}

// functionOfLastLostReply returns the entry point that awaited the last reply that a live client lost, or "".
func functionOfLastLostReply(t *trace.Trace) (function string) {
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		isLostReply := e.Kind == trace.Lost && e.Msg.Class == trace.Reply
		if isLostReply && c.State().Procs[e.Node].Health != trace.Crashed {
			function = lastCall(t, e.Node, e.N)
		}
	}
	return function
}

// lastCall returns the entry point that a client called last before an event, or "".
func lastCall(t *trace.Trace, client trace.Node, event int) string {
	for _, a := range slices.Backward(t.Asides) {
		if a.Kind == recipelog.Call && trace.Node(a.Node) == client && a.Before <= event {
			return a.Function
		}
	}
	return ""
}
