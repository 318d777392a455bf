package told

import (
	"fmt"
	"strconv"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace/story"
	"lockstep/tui/look"
	"lockstep/tui/pane"
)

// End is what there is to say at the end of a run.
type End struct {
	*scenarios.Recording
	Look    *look.Look
	Tried   *scenarios.Result // the run with other values that it is compared with; nil: none
	Changed bool              // somebody has changed it: what its scenario expects is about another run
}

func (e *End) say(key string, pairs ...string) string { return Say(e.Look, key, pairs...) }

// modified reports whether the user has changed the run, in this session or before saving it.
func (e *End) modified() bool { return e.Changed || e.Result.Diverged() }

// Card returns the lesson's summary, or an empty one if that does not describe this run.
func (e *End) Card() scenarios.Card {
	if e.modified() || e.Result.AcquireError != "" {
		return scenarios.Card{}
	}
	return e.Plan.Card
}

func (e *End) bad(text string) pane.Part {
	return pane.Part{Role: look.Bad, Text: e.Look.Signs.Fault + " " + text}
}

// Says is what the lesson has taught, in figures of the run, and what of it did not go as the lesson expects. What fails has a
// remark each, unless they are to be short.
func (e *End) Says(short bool) (all []pane.Part) {
	card := e.Card()
	if failure := AcquireFailure(e.Result); failure != "" && !e.modified() {
		all = append(all, e.bad(failure))
	}
	say := func(text string) {
		if text != "" {
			all = append(all, pane.Part{Text: text})
		}
	}
	say(i18n.Text(card.Means))
	if e.Witnessed() {
		say(e.say("end.witnessed", "n", strconv.Itoa(len(e.Plan.Processes)), "requests", story.Thousands(e.Result.Requests["total"])))
	}
	runs := []*scenarios.Result{e.Result}
	if e.Tried != nil {
		runs = append(runs, e.Tried)
	}
	if card.Term != "" {
		for _, text := range card.Saw(runs...) {
			all = append(all, pane.Part{Role: look.Fresh, Text: i18n.Text(text)})
		}
	}
	if card.Hint != "" {
		say(e.say("end.hint", "text", i18n.Text(card.Hint)))
	}
	if why := e.Why(); why != "" {
		all = append(all, e.bad(why))
	}
	if e.modified() {
		return append(all, e.Outcome("end.changed"), pane.Part{Role: look.Fresh, Text: e.say("end.counts",
			"acquired", story.Thousands(len(e.Result.Acquired)), "requests", story.Thousands(e.Result.Requests["total"]),
			"messages", story.Thousands(e.Result.Messages))})
	}
	return append(all, e.Disappointed(short)...)
}

// Disappointed says which of the scenario's expectations do not hold.
func (e *End) Disappointed(short bool) []pane.Part {
	var failed []pane.Part
	for _, x := range e.Result.Expectations {
		if !x.OK {
			failed = append(failed, pane.Part{Role: look.Bad, Text: "  " + e.say("end.failed", "text", x.Text, "got", fmt.Sprint(x.Got))})
		}
	}
	if len(failed) == 0 {
		return nil
	}
	expected := len(e.Result.Expectations)
	n, of := strconv.Itoa(expected-len(failed)), strconv.Itoa(expected)
	sign := e.Look.Signs.Fault + " "
	if short {
		return []pane.Part{{Role: look.Bad, Text: sign + e.say("end.some.w", "n", n, "of", of, "failed", strconv.Itoa(len(failed)))}}
	}
	return append([]pane.Part{{Role: look.Bad, Text: sign + e.say("end.some", "n", n, "of", of)}}, failed...)
}

// Why says why the run ends before its script does, as one with too many events; "" if it does not.
func (e *End) Why() string {
	if e.Stopped == nil {
		return ""
	}
	if e.Witnessed() {
		return e.say("end.full", "why", e.Stopped.Error())
	}
	return e.say("end.stopped", "why", e.Stopped.Error())
}
