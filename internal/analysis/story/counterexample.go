package story

import (
	"iter"
	"regexp"

	"lockstep/trace"
)

var digitRun = regexp.MustCompile(`[0-9]+`)

// Counterexample returns the narration of a run that violates a property. Unlike a lesson's narration, it includes retries
// and renewals, because any of them may cause the violation. It omits a retry or renewal only if it repeats an earlier one
// and nothing else has happened in between.
func Counterexample(t *trace.Trace) iter.Seq[Line] {
	type message struct {
		node      trace.Node
		kind      trace.EventKind
		text, err string
	}
	return func(yield func(Line) bool) {
		narrator := Of(t)
		shown := map[message]bool{}
		c := t.Cursor()
		for e, ok := c.Next(); ok; e, ok = c.Next() {
			event := *e
			event.Msg.Purpose = trace.NoPurpose // show the raw reply, not its meaning in a correct lock
			if e.Msg.Purpose.AboutWait() {
				event.Msg.Purpose = e.Msg.Purpose
			} else if e.Msg.IsCommand() && !event.Msg.IsCommand() {
				event.Msg.Purpose = trace.Plain
			}
			if event.Msg.Err == e.Msg.Purpose.RefusalReason() {
				event.Msg.Err = ""
			}
			event.Msg.Again = false
			if e.Msg.Again {
				m := message{e.Node, e.Kind, digitRun.ReplaceAllString(e.Msg.Text, ""), e.Msg.Err}
				if shown[m] && !leadsToProgress(t, e.Node, e.N+1) {
					continue
				}
				shown[m] = true
			}
			line, narrated := narrator.Line(c, &event)
			if narrated && !e.Msg.Again {
				clear(shown)
			}
			if narrated && !yield(line) {
				return
			}
		}
	}
}

// leadsToProgress reports whether a client is about to change its phase. It scans about 200 events, beginning at index
// start, and returns false if the client first sleeps and then sends another message.
func leadsToProgress(t *trace.Trace, node trace.Node, start int) bool {
	c := t.Cursor()
	last := c.At(start - 1).At
	for i := start; i < t.Len(); i++ {
		e := c.At(i)
		sendsAfterSleep := e.Kind == trace.Send && e.At > last
		switch {
		case e.Node != node:
		case e.Kind == trace.Phase:
			return true
		case sendsAfterSleep || i > start+200:
			return false
		default:
			last = e.At
		}
	}
	return false
}
