package board

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/internal/record/recipelog"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A Run is a finished run that breaks a lock, or that a note describes. Its texts are in the display language.
type Run struct {
	Headline  string // one plain sentence: "c1 and c2 both hold the lock."
	Cause     string // a second sentence if a typed fact proves the cause, or ""
	Log       []Entry
	Breaking  int    // index of the move that breaks the lock
	Opening   int    // index of the move on which the board opens
	Suspect   string // the client whose code is most likely at fault, or ""
	Trace     *trace.Trace
	Asides    []recipelog.Aside // those of the trace, with the values of the recipe's lines if they are known
	Diagnosis *cause.Diagnosis  // the mistake that Cause states, or nil; see [Run.Explain]

	HeadlineIsError bool   // the headline quotes the error that ended a client or the run
	ErrorAt         string // file and line of that error, unless they are unknown or the headline has them
	StageNote       string // explains why the run fails a stage that has passed on its own, or is ""

	recipe    *recipe.Recipe
	znodes    []string        // the paths that the verdict names
	challenge *scenarios.Plan // nil unless the run has won a challenge
	values    *history        // nil unless the run has values
	marks     *marks          // nil if the run has won a challenge
}

// NewRun returns the board of a recording, without a headline. It opens on the move that contains the event
// with the index breaking. A livelock's cycle starts at the event with the index cycle. Either may be t.Len().
func NewRun(rec *scenarios.Recording, breaking, cycle int) *Run {
	l := newLogger(rec.Trace)
	asides, hasValues := ReplayWithValues(rec)
	if hasValues {
		l.values = newHistory()
	}
	r := &Run{Log: l.read(asides), Trace: rec.Trace, Asides: asides, recipe: rec.Plan.Recipe, values: l.values}
	r.marks = newMarks(rec.Plan, r.values)
	for i, e := range r.Log {
		r.Log[i].Repeats = e.From > cycle
		if e.From <= breaking {
			r.Breaking = i
		}
	}
	r.Log, r.Breaking = condense(r.Log, r.Breaking)
	r.Opening = r.Breaking
	return r
}

// Reason summarizes the run for a reader who does not see the board, and so needs to be told the faulty line, or
// that of an error.
func (r *Run) Reason() string {
	if d := r.Diagnosis; d != nil && d.Line > 0 {
		return i18n.JoinSentences(r.Headline, d.Cause.String(), d.Citation())
	}
	if r.ErrorAt == "" {
		return r.summary()
	}
	return i18n.JoinSentences(r.summary(), logText.T("reason.position", "at", r.ErrorAt))
}

// summary returns the headline and, as far as 40 words allow, the cause or else the breaking move.
func (r *Run) summary() string {
	const maxWords = 40
	if r.Diagnosis != nil { // its names are already short
		return i18n.JoinSentences(r.Headline, r.Cause)
	}
	detail := r.Cause
	move := r.entry(r.Breaking)
	repeatsHeadline := r.HeadlineIsError && move.reportsError()
	if detail == "" && move.Text != "" && !repeatsHeadline {
		detail = logText.T("reason.move", "n", r.Breaking+1, "move", move.Text)
	}
	if reason := i18n.JoinSentences(r.Headline, detail); i18n.WordCount(reason) <= maxWords {
		return reason
	}
	return story.Truncate(r.Headline, maxWords, len(r.Headline))
}

// NewWin is like [NewRun] for a run that has won a challenge. Its code reveals the bug, as [Listing] does after a win.
func NewWin(p *scenarios.Plan, t *trace.Trace) *Run {
	log := newChallengeLogger(t).read(t.Asides)
	return &Run{Log: log, Breaking: len(log) - 1, Opening: len(log) - 1, Trace: t, recipe: p.Recipe, challenge: p}
}

// entry returns the entry of a move, or one for the whole run if there is no such move.
func (r *Run) entry(move int) Entry {
	if move < 0 || move >= len(r.Log) {
		return Entry{To: r.Trace.Len(), index: math.MaxInt}
	}
	return r.Log[move]
}

func (r *Run) cursorAfter(move int) *trace.Cursor {
	c := r.Trace.Cursor()
	c.Seek(r.entry(move).To)
	return c
}

// Code returns the listing after a move: every line of the main file, followed by the definitions that it loads. The
// deposit of a challenge comes before release.
func (r *Run) Code(move int) (lines []Line) {
	var deposit []Line
	if p := r.challenge; p != nil && p.UsesAccount() {
		deposit = accountLines(p, r.cursorAfter(move))
		if !p.UsesLock() {
			return deposit
		}
	}
	clientsAt, _ := positions(r.cursorAfter(move))
	for _, source := range r.recipe.Listing() {
		pos := trace.SourcePos{File: source.File, Line: int32(source.Number)}
		isMain := source.File == r.recipe.Sources[0].File
		line := Line{Spans: highlight(source.Code), Comment: translate(source.Comment), Clients: clientsAt[pos]}
		if r.challenge != nil {
			line.judge(source, r.Trace, true)
		}
		switch {
		case source.Number == 0 && isMain:
			continue
		case source.Number == 0:
			line.Comment = "# " + source.File
		case isMain:
			line.Number = source.Number
			line.Marked = source.Number == r.entry(move).Line
			line.Comment = cmp.Or(line.Comment, explainSetting(source.Code))
			r.marks.apply(&line)
			line.IsCause = r.Diagnosis != nil && r.Diagnosis.Line == source.Number
		}
		lines = append(lines, line)
	}
	release, _ := function(lines, "release")
	lines = slices.Insert(lines, release, deposit...)
	placeRunner(lines, r.entry(move).runner)
	r.addValues(lines, move)
	return lines
}

// placeRunner shows the client that ran the marked line at that line if it is at no other, as when its call has returned.
func placeRunner(lines []Line, runner string) {
	marked := slices.IndexFunc(lines, func(l Line) bool { return l.Marked })
	isPlaced := slices.ContainsFunc(lines, func(l Line) bool { return slices.Contains(l.Clients, runner) })
	if marked >= 0 && !isPlaced {
		lines[marked].Clients = append(lines[marked].Clients, runner)
	}
}

// explainSetting returns a comment for a top-level setting whose name does not explain it, and "" for any other line.
func explainSetting(code string) string {
	if strings.ReplaceAll(code, " ", "") == "in_order=True" {
		return "# " + valueText.T("in-order")
	}
	return ""
}

// Holders returns the clients that think they hold the lock after a move.
func (r *Run) Holders(move int) []string { return r.Trace.Names(r.cursorAfter(move).State().Holders()) }
