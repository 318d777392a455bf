package fromtrace

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/record/label"
	"lockstep/internal/record/recipelog"
	"lockstep/trace"
)

// This file adds to the steps what only the asides show: lines, timers, errors, and the code between two steps.

func (r *reader) readAside(a *recipelog.Aside) {
	n := trace.Node(a.Node)
	c := &r.clients[n]
	line, event := int(a.Line), a.Before-1
	switch {
	case a.Kind == recipelog.Request:
		c.line = cmp.Or(int(a.CallerLine), line)
		c.outerLine = int(a.OuterLine)
		if !a.InTask {
			c.endWait(event)
		}
	case c.call == nil && a.Kind == recipelog.Call && a.Function == "release":
		r.beginUnwinding(n, a)
	case c.call == nil, a.InTask:
	case a.IsValue():
		c.readValue(a)
	case a.Kind == recipelog.Call:
		r.readCall(n, a)
	case a.Kind == recipelog.Return && a.Function != "background":
		c.endWait(event)
		c.call.returnLine = c.call.code().Last
		c.call.errorText = a.Text
		c.call.errorLine = line
		if line == c.call.line { // acquire has returned False
			c.call.errorLine = cmp.Or(c.call.returnLine, line)
		}
		if c.call.isUnwinding {
			c.call.end = event
			c.call = nil
		}
	case a.Kind == recipelog.DeadlinePassed:
		c.call.code().Deadline = line
	case a.Kind == recipelog.Wait, a.Kind == recipelog.TimedWait:
		r.startWait(n, cause.Step{Action: cause.Wait, Line: line}, event)
	case a.Kind == recipelog.Pause:
		r.startWait(n, cause.Step{Action: cause.Pause, Line: line}, event)
	case c.wait == nil:
	case a.Kind == recipelog.WaitTimeout, a.Kind == recipelog.PauseEnd:
		c.wait.Outcome = cause.TimedOut
		c.wait.end = event
		c.wait = nil
	case a.Kind == recipelog.AcquireTimeout:
		c.wait = nil // it never ends by itself
	}
}

// readCall notes the start of an entry point. A give_up runs in the phase of its acquire, so it begins only here.
func (r *reader) readCall(n trace.Node, a *recipelog.Aside) {
	c := &r.clients[n]
	switch a.Function {
	case "give_up":
		c.call.end = a.Before - 1
		r.begin(n, cause.InGiveUp, a.Before-1, c.call.session)
		fallthrough
	case "acquire", "release":
		c.call.line = int(a.Line)
		c.call.opening = cause.Code{} // forget the lines of the entry point "share", which runs just before
	}
}

// beginUnwinding notes the start of the release with which a failed job gives up its lock. The client's phase stays the
// same, so only the asides show when that call starts and ends.
func (r *reader) beginUnwinding(n trace.Node, a *recipelog.Aside) {
	event := a.Before - 1
	r.begin(n, cause.InRelease, event, r.StateAfter(event).Procs[n].Session)
	r.clients[n].call.isUnwinding = true
	r.readCall(n, a)
}

// code returns the description of the code that the call is running.
func (c *call) code() *cause.Code {
	if len(c.steps) == 0 {
		return &c.opening
	}
	return &c.steps[len(c.steps)-1].Then
}

func (c *client) readValue(a *recipelog.Aside) {
	code, line := c.call.code(), int(a.Line)
	switch {
	case a.Kind == recipelog.Ran:
		c.readLine(code, a)
	case a.Kind == recipelog.Stored:
		code.Stored = append(code.Stored, cause.Stored{Line: line, Field: a.Function, Text: a.Text, Shown: a.Remark})
	case a.Kind == recipelog.SortedByName, a.Kind == recipelog.SortedByKey:
		order := cause.Order{Line: line, ByName: a.Kind == recipelog.SortedByName, Prefix: a.Remark}
		for name := range strings.Lines(a.Text) {
			order.Names = append(order.Names, label.ZnodeName(strings.TrimSuffix(name, "\n")))
		}
		code.Orders = append(code.Orders, order)
	}
}

// readLine notes a line that has run. A line that calls a helper, as in "if try_lock(my):", ends after the helper's
// lines. The helper's own test says more about the decision, so it is kept.
func (c *client) readLine(code *cause.Code, a *recipelog.Aside) {
	line := int(a.Line)
	code.Last = line
	code.Ranks = code.Ranks || a.Test == recipelog.Ranking
	encloses := slices.Contains(c.unfinished, line)
	if a.IsLoop && code.Loop == 0 && !encloses {
		code.Loop = line
	}
	c.unfinished = slices.DeleteFunc(c.unfinished, func(n int) bool { return n == line })
	switch {
	case a.Test == recipelog.NoTest:
	case a.Text == "":
		c.unfinished = append(c.unfinished, line)
	case encloses && code.Test() != 0:
	case a.Test == recipelog.Comparison, a.Test == recipelog.Ranking:
		code.Comparison = line
	default:
		code.Condition = line
	}
}
