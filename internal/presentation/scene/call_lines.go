package scene

import (
	"math"
	"slices"
	"strconv"

	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/story"
)

// A brevity says how much a call omits to fit in a line.
type brevity int

const (
	inFull brevity = iota
	withoutArguments
	withoutRoutine // nor a routine outcome
)

// continuation starts a line that continues the calls of the same clients.
const continuation = "    "

// shortened returns the call without what a brevity omits.
func (c Command) shortened(b brevity) Command {
	if b >= withoutArguments {
		c.Text = c.Brief
	}
	if b >= withoutRoutine && c.isRoutine && !c.isEarlier {
		c.Outcome = ""
	}
	return c
}

// format returns the call without its senders.
func (c Command) format() string {
	text := c.Text
	if c.isEarlier {
		text = payloadText.T("calls.earlier", "call", text)
	}
	if c.times > 1 {
		text += " ×" + strconv.Itoa(c.times)
	}
	if c.Outcome == "" {
		return text
	}
	return text + " → " + c.Outcome
}

// IsEmpty reports whether there is nothing to show.
func (cs Calls) IsEmpty() bool { return len(cs.Listed) == 0 && cs.Unlisted == 0 }

// Lines returns the calls in at most the given number of lines, each of which satisfies fits. If it can, it starts a line for each
// change of clients. To save room, the calls lose their arguments and routine outcomes one by one. After that, the earliest are
// left unlisted.
func (cs Calls) Lines(rows int, fits func(line string) bool) []string {
	if cs.IsEmpty() || rows <= 0 {
		return nil
	}
	if lines, ok := cs.lineByLine(rows, fits); ok && len(lines) <= rows {
		return lines
	}
	for ; len(cs.Listed) > 0; cs = cs.withoutEarliest() {
		if lines, ok := cs.leastShortened(rows, fits); ok {
			return lines
		}
	}
	return slices.Concat(cs.notes())
}

// Text returns the calls in full, on one line.
func (cs Calls) Text() string {
	lines, _ := cs.wrap(0, func(string) bool { return true })
	if len(lines) == 0 {
		return ""
	}
	return lines[0]
}

// lineByLine starts a line for each series of calls by the same clients. A series that would have to shorten more than its first
// call takes a second line, if there is one to spare. It reports whether every series fits.
func (cs Calls) lineByLine(rows int, fits func(string) bool) (lines []string, ok bool) {
	before, after := cs.notes()
	all := cs.series()
	spare := rows - len(before) - len(all) - len(after)
	for _, series := range all {
		own := 1
		if mild, _ := series.wrap(int(withoutRoutine), fits); len(mild) > 1 && spare > 0 {
			own = 2
		}
		wrapped, ok := series.leastShortened(own, fits)
		if !ok {
			return nil, false
		}
		spare -= len(wrapped) - 1
		lines = append(lines, wrapped...)
	}
	return slices.Concat(before, lines, after), true
}

// series divides the listed calls wherever their senders change.
func (cs Calls) series() (all []Calls) {
	for i, c := range cs.Listed {
		if i == 0 || c.Client != cs.Listed[i-1].Client {
			all = append(all, Calls{})
		}
		last := &all[len(all)-1]
		last.Listed = append(last.Listed, c)
	}
	return all
}

// leastShortened returns the most complete form of the calls that can be wrapped in the given number of lines, if there is one.
func (cs Calls) leastShortened(rows int, fits func(string) bool) (lines []string, ok bool) {
	if shortest, ok := cs.wrap(math.MaxInt, fits); !ok || len(shortest) > rows {
		return nil, false
	}
	for cuts := 0; ; cuts++ {
		if lines, ok := cs.wrap(cuts, fits); ok && len(lines) <= rows {
			return lines, true
		}
	}
}

// afterCuts returns the listed calls after a number of cuts. Each cut makes the earliest call that can still be shortened briefer.
func (cs Calls) afterCuts(cuts int) (commands []Command) {
	for _, c := range cs.Listed {
		b := min(cuts, int(withoutRoutine))
		cuts -= b
		commands = append(commands, c.shortened(brevity(b)))
	}
	return mergeRepetitions(commands)
}

// wrap fills lines with whole calls, after a number of cuts. It reports whether every line fits.
func (cs Calls) wrap(cuts int, fits func(string) bool) (lines []string, ok bool) {
	ok = true
	add := func(text, indent string) {
		if last := len(lines) - 1; last >= 0 && fits(lines[last]+"; "+text) {
			lines[last] += "; " + text
			return
		}
		lines = append(lines, indent+text)
		ok = ok && fits(indent+text)
	}
	before, after := cs.notes()
	for _, note := range before {
		add(note, "")
	}
	sender := trace.NoNode
	for _, c := range cs.afterCuts(cuts) {
		if c.Client == sender {
			add(c.format(), continuation)
		} else {
			add(i18n.WithLabel(c.label, c.format()), "")
		}
		sender = c.Client
	}
	for _, note := range after {
		add(note, "")
	}
	return lines, ok
}

// withoutEarliest returns the calls with the first of them unlisted.
func (cs Calls) withoutEarliest() Calls {
	requests := len(cs.Listed[0].sent)
	return Calls{Listed: cs.Listed[1:], Unlisted: cs.Unlisted + requests, omitsOnlyRepeats: cs.omitsOnlyRepeats && requests == 0}
}

// notes returns the note on unlisted requests, if there are any. It goes before the listed calls, as those requests do. Mere
// repeats are of less interest, and go after them.
func (cs Calls) notes() (before, after []string) {
	count := story.Thousands(cs.Unlisted)
	switch {
	case cs.Unlisted == 0:
		return nil, nil
	case cs.omitsOnlyRepeats:
		return nil, []string{payloadText.N("calls.repeated", cs.Unlisted, "count", count)}
	}
	return []string{payloadText.N("calls.unlisted", cs.Unlisted, "count", count)}, nil
}

// CommandForms returns the line that shows the scene's calls in full, or nil if it has none.
//
// Deprecated: A picture fits the calls to its own room.
func (s *Scene) CommandForms() []string {
	if s.calls.IsEmpty() {
		return nil
	}
	return []string{s.calls.Text()}
}
