package scene

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/text/cells"
	"lockstep/trace"
)

// A brevity says how much a call omits to fit in a line.
type brevity int

const (
	inFull brevity = iota
	withoutArguments
	withoutRoutine // nor a routine outcome
)

// A Loss is the most that some lines of calls omit for lack of room.
type Loss int

// The losses, from the mildest to the worst.
const (
	LosesArguments Loss = iota // or nothing
	LosesReply
	LosesCall
	LosesChange // a call that has changed the lock
)

const (
	continuation = "    "   // starts a line that continues the calls of the same clients
	overflow     = "      " // starts a line that continues one call
	arrow        = "→ "     // precedes an outcome
)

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
	return text + " " + arrow + c.Outcome
}

// IsEmpty reports whether there is nothing to show.
func (cs Calls) IsEmpty() bool { return len(cs.Listed) == 0 && cs.Unlisted == 0 }

// Lines returns the calls in at most the given number of lines, each of which satisfies fits. If it can, it starts a line for each
// change of clients. To save room, the calls lose their arguments and routine outcomes one by one. After that, they are left
// unlisted in the order of [Calls.withoutLeastNeeded].
func (cs Calls) Lines(rows int, fits func(line string) bool) []string {
	lines, _ := cs.fit(rows, fits)
	return lines
}

// RowsToAvoid returns the fewest rows, from least to most, in which [Calls.Lines] loses less than a given loss. If there are none,
// it returns most.
func (cs Calls) RowsToAvoid(loss Loss, least, most int, fits func(line string) bool) int {
	for rows := least; rows < most; rows++ {
		if _, lost := cs.fit(rows, fits); lost < loss {
			return rows
		}
	}
	return most
}

// fit returns the result of [Calls.Lines], and what it loses. It folds the calls rather than omit a change of the lock.
func (cs Calls) fit(rows int, fits func(string) bool) ([]string, Loss) {
	lines, loss := cs.fitInOrder(rows, fits)
	if loss == LosesChange {
		if folded := cs.folded(); len(folded.Listed) < len(cs.Listed) {
			return folded.fitInOrder(rows, fits)
		}
	}
	return lines, loss
}

func (cs Calls) fitInOrder(rows int, fits func(string) bool) ([]string, Loss) {
	if cs.IsEmpty() || rows <= 0 {
		return nil, LosesArguments
	}
	if lines, loss, ok := cs.lineByLine(rows, fits); ok {
		return lines, max(loss, cs.loss)
	}
	for ; len(cs.Listed) > 0; cs = cs.withoutLeastNeeded() {
		if lines, cuts, ok := cs.leastShortened(rows, fits); ok {
			return lines, max(cs.lossOfCuts(cuts), cs.loss)
		}
	}
	return slices.Concat(cs.notes()), cs.loss
}

// Text returns the calls in full, on one line.
func (cs Calls) Text() string {
	lines, _ := cs.wrap(0, func(string) bool { return true })
	if len(lines) == 0 {
		return ""
	}
	return lines[0]
}

// lineByLine starts a line for each series of calls by the same clients. While there are lines to spare, a series takes another
// rather than lose a reply or shorten more than its first call. It reports whether every series fits.
func (cs Calls) lineByLine(rows int, fits func(string) bool) (lines []string, loss Loss, ok bool) {
	before, after := cs.notes()
	all := cs.series()
	spare := rows - len(before) - len(all) - len(after)
	if spare < 0 {
		return nil, loss, false
	}
	for _, series := range all {
		wrapped, cuts, ok := series.leastShortened(1, fits)
		for own := 2; own <= 1+spare && (!ok || cuts > int(withoutRoutine) || series.lossOfCuts(cuts) == LosesReply); own++ {
			wrapped, cuts, ok = series.leastShortened(own, fits)
		}
		if !ok {
			return nil, loss, false
		}
		spare -= len(wrapped) - 1
		lines = append(lines, wrapped...)
		loss = max(loss, series.lossOfCuts(cuts))
	}
	return slices.Concat(before, lines, after), loss, true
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
// It also returns the number of cuts that lead to that form.
func (cs Calls) leastShortened(rows int, fits func(string) bool) (lines []string, cuts int, ok bool) {
	if shortest, ok := cs.wrap(math.MaxInt, fits); !ok || len(shortest) > rows {
		return nil, 0, false
	}
	for cuts := 0; ; cuts++ {
		if lines, ok := cs.wrap(cuts, fits); ok && len(lines) <= rows {
			return lines, cuts, true
		}
	}
}

// lossOfCuts returns what the listed calls lose in [Calls.afterCuts].
func (cs Calls) lossOfCuts(cuts int) Loss {
	losesReply := func(c Command) bool { return c.shortened(withoutRoutine).Outcome != c.Outcome }
	if slices.ContainsFunc(cs.Listed[:min(len(cs.Listed), cuts/int(withoutRoutine))], losesReply) {
		return LosesReply
	}
	return LosesArguments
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

// wrap fills lines with calls, after a number of cuts. It breaks only a call that is wider than a line, and reports whether every
// line fits.
func (cs Calls) wrap(cuts int, fits func(string) bool) (lines []string, ok bool) {
	ok = true
	add := func(text, indent string) {
		if last := len(lines) - 1; last >= 0 && fits(lines[last]+"; "+text) {
			lines[last] += "; " + text
			return
		}
		for _, line := range breakCall(indent, text, fits) {
			lines = append(lines, line)
			ok = ok && fits(line)
		}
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

// breakCall returns the lines of one call. If it needs several, it prefers to break before its outcome.
func breakCall(indent, text string, fits func(string) bool) (lines []string) {
	if fits(indent + text) {
		return []string{indent + text}
	}
	if call, outcome, ok := strings.Cut(text, " "+arrow); ok && fits(indent+call) && fits(overflow+arrow+outcome) {
		return []string{indent + call, overflow + arrow + outcome}
	}
	line := indent
	for i, segment := range cells.Segments(text) {
		if i > 0 && !fits(strings.TrimRight(line+segment, " ")) {
			lines = append(lines, strings.TrimRight(line, " "))
			line = overflow
		}
		line += segment
	}
	return append(lines, line)
}

// withoutLeastNeeded returns the calls with one more of them unlisted: the earliest that has not changed the lock, or else the
// earliest of all.
func (cs Calls) withoutLeastNeeded() Calls {
	i := max(0, slices.IndexFunc(cs.Listed, func(c Command) bool { return !c.changesLock }))
	return cs.keeping(slices.Concat(cs.Listed[:i], cs.Listed[i+1:]), cs.Listed[i:i+1])
}

// keeping returns calls that list some of those of cs, and only count the others.
func (cs Calls) keeping(listed, omitted []Command) Calls {
	cs.Listed = listed
	for _, c := range omitted {
		cs.Unlisted += len(c.sent)
		cs.omitsOnlyRoutine = cs.omitsOnlyRoutine && len(c.sent) == 0
		cs.loss = max(cs.loss, LosesCall)
		if c.changesLock {
			cs.loss = LosesChange
		}
	}
	return cs
}

// folded merges each call into the last one of the same clients that differs only in its arguments, so that a loop takes no more
// room than one of its rounds.
func (cs Calls) folded() Calls {
	type likeness struct {
		label, subject, brief, outcome string
		isEarlier                      bool
	}
	var kept []Command
	index := map[likeness]int{} // in kept
	for _, c := range slices.Backward(cs.Listed) {
		key := likeness{c.label, c.subject, c.Brief, c.Outcome, c.isEarlier}
		i, ok := index[key]
		if !ok {
			index[key] = len(kept)
			kept = append(kept, c)
			continue
		}
		last := &kept[i]
		last.times += c.times
		last.sent = slices.Concat(c.sent, last.sent)
		last.changesLock = last.changesLock || c.changesLock
		if last.Text != c.Text {
			last.Text = last.Brief
		}
	}
	slices.Reverse(kept)
	cs.Listed = kept
	return cs
}

// limitedTo returns at most n calls. If there are more, it folds them, and then omits the same ones as [Calls.withoutLeastNeeded].
func (cs Calls) limitedTo(n int) Calls {
	if len(cs.Listed) > n {
		cs = cs.folded()
	}
	var listed, omitted []Command
	excess := len(cs.Listed) - n
	for _, c := range cs.Listed {
		if len(omitted) < excess && !c.changesLock {
			omitted = append(omitted, c)
		} else {
			listed = append(listed, c)
		}
	}
	first := max(0, len(listed)-n)
	return cs.keeping(listed[first:], append(omitted, listed[:first]...))
}

// notes returns the note on unlisted requests, if there are any. It goes before the listed calls. Routine requests are of
// less interest, and go after them.
func (cs Calls) notes() (before, after []string) {
	count := story.Thousands(cs.Unlisted)
	switch {
	case cs.Unlisted == 0:
		return nil, nil
	case cs.omitsOnlyRoutine:
		return nil, []string{payloadText.N("calls.routine", cs.Unlisted, "count", count)}
	}
	return []string{payloadText.N("calls.unlisted", cs.Unlisted, "count", count)}, nil
}
