package walkthrough

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/caveat"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/parttable"
	"lockstep/scenarios"
	"lockstep/trace"
)

// End summarizes a finished run.
type End struct {
	*scenarios.Recording
	Look    *look.Look
	Tried   *scenarios.Result // result of the run with alternative parameters, or nil
	Changed bool              // the user changed the run, so the expectations do not apply

	tryErr error // why there is no Tried, or nil
}

func (e *End) format(key string, pairs ...string) string { return Format(e.Look, key, pairs...) }

// modified reports whether the run differs from the scenario's original run, because the user has changed it in this
// session or it was saved with changes.
func (e *End) modified() bool { return e.Changed || e.Result.Diverged() }

// Card returns the lesson's summary. It returns the zero value if the summary does not apply to the run.
func (e *End) Card() scenarios.Card {
	if e.Changed || !e.Plan.Card.Describes(e.Result) {
		return scenarios.Card{}
	}
	return e.Plan.Card
}

func (e *End) faultPart(text string) pane.Part {
	return pane.Part{Role: look.Bad, Text: e.Look.Signs.Fault + " " + text}
}

// Summary returns the lesson's conclusion, its key figures and any failed expectations. If the run has no
// conclusion that applies, it returns the outcome, the key facts and the counts instead. If short is true, failed
// expectations are counted instead of listed. A run that was played out leads with its ending. A real run ends with the version
// of its servers.
func (e *End) Summary(short bool) []pane.Part {
	all := e.resultParts(short)
	if servers := caveat.RealServers(e.Result); servers != "" {
		all = append(all, pane.Part{Role: look.Faint, Text: servers})
	}
	return all
}

func (e *End) resultParts(short bool) (all []pane.Part) {
	if e.Findings().Ending != nil {
		return e.finishSummary()
	}
	if e.IsGoTest() { // the goal holds the test's own statement of the failure
		return []pane.Part{e.faultPart(e.Plan.Scenario.Goal), {Text: e.keyFacts()}, e.counts()}
	}
	lesson := e.Card()
	if failure := AcquireFailure(e.Result); failure != "" && !e.modified() {
		all = append(all, e.faultPart(failure))
	}
	add := func(text string) {
		if text != "" {
			all = append(all, pane.Part{Text: text})
		}
	}
	if lesson.Means != "" { // without a label, a definition can be mistaken for the outcome of this run
		add(e.format("end.definition", "text", i18n.Text(lesson.Means)))
	}
	if e.Captured() {
		add(e.format("end.witnessed", "n", strconv.Itoa(len(e.Plan.Processes)), "requests", story.Thousands(e.Result.Requests["total"])))
	}
	runs := []*scenarios.Result{e.Result}
	if e.Tried != nil {
		runs = append(runs, e.Tried)
	}
	var observations []string
	if lesson.Term != "" {
		observations = lesson.Observations(runs...)
	}
	if len(observations) > 0 {
		add(caveat.UnseenDamage(e.Recording))
	}
	for _, text := range observations {
		all = append(all, pane.Part{Role: look.Fresh, Text: e.asSentence(i18n.Text(text))})
	}
	add(ServiceOrder(&e.FinishedRun))
	if e.tryErr != nil {
		add(caveat.FailedSuggestion(e.Plan.Card.Try, e.tryErr))
	}
	if lesson.Hint != "" {
		add(e.format("end.hint", "text", i18n.Text(lesson.Hint)))
	}
	if reason := e.StopReason(); reason != "" {
		all = append(all, e.faultPart(reason))
	}
	if e.modified() {
		all = append(all, e.outcomePart(""))
		add(e.keyFacts())
		add(i18n.Text(e.Plan.Card.Outcome(e.Result)))
		return append(all, e.counts())
	}
	if len(observations) == 0 && !e.Captured() && e.Result.AcquireError == "" {
		add(caveat.UnseenRest(e.Recording))
		if lesson.Term != e.Plan.Card.Term {
			all = append(all, e.Outcome("end.other"))
		} else {
			all = append(all, e.outcomePart(""))
		}
		add(e.keyFacts())
		all = append(all, e.counts())
	}
	return append(all, e.FailedExpectations(short)...)
}

// asSentence gives a lesson's observation a capital letter and a full stop, as the lines around it have. The name of a node keeps
// its case, and a user's text stays as written.
func (e *End) asSentence(phrase string) string {
	if !course.IsLesson(e.Plan.Scenario) {
		return phrase
	}
	text := strings.TrimLeft(phrase, " ")
	padding := strings.TrimSuffix(phrase, text) // aligns the values of several runs
	for _, node := range e.Trace.Nodes {
		if strings.HasPrefix(text, node.Name+" ") {
			return i18n.Sentence(phrase)
		}
	}
	first, size := utf8.DecodeRuneInString(text)
	return i18n.Sentence(padding + string(unicode.ToUpper(first)) + text[size:])
}

// keyFacts recounts the run. That quotes only the first error, so it names all failed clients unless the outcome does.
func (e *End) keyFacts() string {
	facts := i18n.JoinSentences(recap.Recount(e.Trace, e.Findings())...)
	state := e.runState()
	areNamed := state.Kind == findings.JobsFailed || state.Kind == findings.Lockless
	if areNamed || len(state.Failed) < 2 {
		return facts
	}
	return i18n.JoinSentences(e.format("outcome.errored", "who", i18n.List(state.Failed)), facts)
}

// counts returns the run's totals.
func (e *End) counts() pane.Part {
	key := "end.counts"
	if !e.Plan.UsesLock() {
		key = "end.counts.unlocked"
	}
	return pane.Part{Role: look.Fresh, Text: e.format(key, "acquired", story.Thousands(len(e.Result.Acquired)),
		"requests", story.Thousands(e.Result.Requests["total"]), "messages", story.Thousands(e.Result.Messages))}
}

// jobOutcome describes a run in which no job uses a lock, such as a barrier, by how each client's job ended.
func (e *End) jobOutcome() string {
	groups := map[string][]string{}
	clients := e.Findings().FinalStates(e.Trace)
	for n, node := range e.Trace.Nodes {
		if node.Role != trace.Process {
			continue
		}
		var key string
		switch c := clients[n]; {
		case c.Kind == status.Done:
			key = "outcome.jobs.done"
		case c.Kind == status.Crashed:
			key = "outcome.jobs.crashed"
		case c.Kind == status.Failed:
			key = "outcome.errored"
		case c.Condition == status.Paused:
			key = "outcome.jobs.paused"
		case c.IsWatching:
			key = "outcome.jobs.waiting"
		case c.Kind == status.Idle:
			key = "outcome.jobs.idle"
		default:
			key = "outcome.jobs.unfinished"
		}
		groups[key] = append(groups[key], node.Name)
	}
	var sentences []string
	for _, key := range slices.Sorted(maps.Keys(groups)) {
		sentences = append(sentences, e.format(key, "who", i18n.List(groups[key])))
	}
	return i18n.JoinSentences(sentences...)
}

// FailedExpectations describes the scenario's expectations that were not met. If short is true, it only counts them.
// It returns nil if the table of the script's parts explains them all.
func (e *End) FailedExpectations(short bool) []pane.Part {
	var failed []pane.Part
	explained := 0
	for _, x := range e.Result.Expectations {
		if x.OK {
			continue
		}
		if parttable.IsRow(e.Result, x) || parttable.IsStop(e.Plan, e.Result, x) {
			explained++
		}
		failed = append(failed, pane.Part{Role: look.Bad, Text: "  " + e.format("end.failed", "text", x.Text, "got", i18n.Observed(x.Got))})
	}
	if len(failed) == explained {
		return nil
	}
	expected := len(e.Result.Expectations)
	n, of := strconv.Itoa(expected-len(failed)), strconv.Itoa(expected)
	sign := e.Look.Signs.Fault + " "
	if short {
		return []pane.Part{{Role: look.Bad, Text: sign + e.format("end.some.w", "n", n, "of", of, "failed", strconv.Itoa(len(failed)))}}
	}
	return append([]pane.Part{{Role: look.Bad, Text: sign + e.format("end.some", "n", n, "of", of)}}, failed...)
}

// StopReason explains why the run stopped before the end of its script, for example because it had too many events. It
// returns "" if the run finished.
func (e *End) StopReason() string {
	if e.Stopped == nil {
		return ""
	}
	if e.Captured() {
		return e.format("end.full", "why", i18n.ErrorText(e.Stopped))
	}
	return e.format("end.stopped", "why", i18n.ErrorText(e.Stopped))
}

// finishSummary is the summary of a run that has an ending: that ending, any other problem, what led to them, and the counts.
func (e *End) finishSummary() []pane.Part {
	report := e.Findings()
	all := []pane.Part{e.endingPart("")}
	if reason := e.StopReason(); reason != "" {
		all = append(all, e.faultPart(reason))
	}
	for _, f := range report.BesideEnding() {
		all = append(all, pane.Part{Role: look.Bad, Text: recap.Finding(e.Trace, f)})
	}
	if background := recap.Background(e.Trace, report); len(background) > 0 {
		all = append(all, pane.Part{Text: i18n.JoinSentences(background...)})
	}
	return append(all, e.counts())
}

func (e *End) endingPart(introduction string) pane.Part {
	ending := e.Findings().Ending
	part := pane.Part{Role: look.Fresh, Text: i18n.JoinSentences(introduction, recap.Ending(e.Trace, ending))}
	if ending.IsBad() {
		part.Role = look.Bad
	}
	return part
}
