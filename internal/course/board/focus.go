package board

import (
	"slices"
	"strings"
)

// A Part is a move, a line or the fields of "my", which helps to explain a run.
type Part struct {
	Move  int   `json:"move"`            // index in the log, or -1
	Lines []int `json:"lines,omitempty"` // indexes in the listing: the line, and the first of its function if that differs

	Fields bool `json:"fields,omitempty"` // the part is the subject's fields instead
}

// Focus returns the parts of the board in the order in which they explain the selected move and the verdict. A front end
// that lacks room shows the first ones. lines is the result of [Run.Code] for that move.
func (r *Run) Focus(selected int, lines []Line) []Part {
	if len(r.Log) == 0 {
		return nil
	}
	f := &focus{run: r, lines: lines, client: r.entry(selected).Client}
	if subject := r.Subject(selected); subject != nil {
		f.client = subject.Client
	}
	for i := max(selected, r.Breaking); i >= 0; i-- {
		f.past = append(f.past, i)
	}
	f.addCauses(selected)
	f.addLines(func(l Line) bool { return l.followsFault })
	f.addLines(func(l Line) bool { return l.setsField && !l.Unused })
	f.addLines(func(l Line) bool { return l.isOrphan })
	f.parts = append(f.parts, Part{Move: -1, Fields: true})
	f.addHistory(selected)
	f.addLines(func(l Line) bool { return l.Clients != nil })
	return f.parts
}

type focus struct {
	run    *Run
	lines  []Line
	client string // whose values the board shows
	past   []int  // the moves up to the selected or the breaking one, the latest first
	parts  []Part
}

// addCauses adds the failure, the lines with marks or notes, every fault, and the moves of other clients that the client
// ran into.
func (f *focus) addCauses(selected int) {
	log := f.run.Log
	f.addMove(selected)
	f.addMove(f.run.Breaking)
	if selected == f.run.Opening { // the verdict refers to that line
		f.addLines(func(l Line) bool { return l.IsCause })
	}
	f.addLines(func(l Line) bool { return l.Marked })
	f.addLines(func(l Line) bool { return l.IsCause || l.AtFault || l.Notes != nil || l.Remark != "" })
	for _, i := range f.past {
		if log[i].Fault {
			f.addMove(i)
		}
	}
	f.addLatestRelated(func(e *Entry) bool { return !e.isBy(f.client) })
	f.addRivalAcquisition()
}

// addRivalAcquisition adds the latest move in which another client acquires the lock. Without it, that client would seem
// to act without the lock.
func (f *focus) addRivalAcquisition() {
	isRival := func(client string) bool { return client != f.client }
	for _, i := range f.past {
		if slices.ContainsFunc(f.run.Log[i].acquirers, isRival) {
			f.addMove(i)
			return
		}
	}
}

// addLatestRelated adds the latest move not yet added that satisfies both matches and [focus.isRelatedToFailure].
func (f *focus) addLatestRelated(matches func(*Entry) bool) {
	for _, i := range f.past {
		if e := &f.run.Log[i]; !f.hasMove(i) && matches(e) && f.isRelatedToFailure(e) {
			f.addMove(i)
			return
		}
	}
}

// addHistory adds the client's moves with their lines, and the moves related to the failure, the latest first.
func (f *focus) addHistory(selected int) {
	f.addLatestRelated(func(e *Entry) bool { return e.isBy(f.client) })
	for _, i := range f.past {
		e := &f.run.Log[i]
		isOwn := e.isBy(f.client) && !e.isRoutine()
		if isOwn || f.isRelatedToFailure(e) {
			f.addMove(i)
		}
		if i > selected { // its lines have no values yet
			continue
		}
		for _, step := range slices.Backward(e.Ran) {
			if step.Client == f.client {
				f.addLines(func(l Line) bool { return l.Number == step.Line })
			}
		}
	}
}

// isRelatedToFailure reports whether a move uses the account, if the breaking move does. Otherwise it reports whether the
// move changes a znode that the verdict or the breaking move names.
func (f *focus) isRelatedToFailure(e *Entry) bool {
	breaking := &f.run.Log[f.run.Breaking]
	if breaking.usesAccount {
		return e.usesAccount
	}
	return slices.ContainsFunc(e.changed, func(path string) bool {
		return slices.Contains(f.run.znodes, path) || slices.Contains(breaking.znodes, path)
	})
}

func (f *focus) hasMove(i int) bool {
	return slices.ContainsFunc(f.parts, func(p Part) bool { return p.Move == i })
}

func (f *focus) addMove(i int) {
	if !f.hasMove(i) {
		f.parts = append(f.parts, Part{Move: i})
	}
}

func (f *focus) addLines(wanted func(Line) bool) {
	for i, line := range f.lines {
		isKnown := func(p Part) bool { return p.Lines != nil && p.Lines[0] == i }
		if wanted(line) && !slices.ContainsFunc(f.parts, isKnown) {
			f.parts = append(f.parts, LinePart(f.lines, i))
		}
	}
}

// LinePart returns the part for the line with index i.
func LinePart(lines []Line, i int) Part {
	start := i
	for start > 0 && !startsBlock(lines[start]) {
		start--
	}
	return Part{Move: -1, Lines: slices.Compact([]int{i, start})}
}

// startsBlock reports whether a line has code that is not indented.
func startsBlock(l Line) bool {
	text := l.String()
	return text != "" && !strings.ContainsAny(text[:1], " \t#")
}

// LineOf returns the one line that best explains a move: the one that it ran or, for a request to the account, the one
// that set the client's token.
func (r *Run) LineOf(move int) (Line, bool) {
	lines := r.Code(move)
	i := slices.IndexFunc(lines, func(l Line) bool { return l.Marked && !startsBlock(l) })
	if i < 0 && r.entry(move).usesAccount && r.marks != nil {
		i = slices.IndexFunc(lines, func(l Line) bool { return l.Value != "" && slices.Contains(r.marks.fields[l.Number], "fence") })
	}
	if i < 0 {
		return Line{}, false
	}
	return lines[i], true
}
