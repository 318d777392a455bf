// Package caveat says where a run differs from what its scenario and parameters ask for, or from what a real client would do,
// and which steps of its script come too early. It also warns of a large run, and of a former edition of a lesson. Every front end
// shows these sentences with the run.
package caveat

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/story"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/service"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios"
)

var messages = i18n.Area("caveat")

// OfRecording returns the caveats of [OfRun], after those about a lock that has replaced the scenario's.
func OfRecording(ctx context.Context, rec *scenarios.Recording) []string {
	return append(describeOtherLock(rec), OfRun(ctx, &rec.FinishedRun)...)
}

// OfRun returns the caveats of [Of], and those that only the run's events show.
func OfRun(ctx context.Context, run *scenarios.FinishedRun) []string {
	all := append(realTimeout(run), Of(ctx, run.Plan, run.Result)...)
	all = append(all, describeLostClose(run), describeQueuedRequest(run), describeUnobservedDisks(run))
	return slices.DeleteFunc(all, func(text string) bool { return text == "" })
}

// Notice returns the warnings of a run's plan and its caveats as one text, for a front end that has no standard error.
func Notice(ctx context.Context, rec *scenarios.Recording) string {
	var all []string
	for _, w := range rec.Plan.Warnings() {
		text := story.FirstLine(w.Error())
		all = append(all, messages.T("warning", "text", i18n.Diagnostic(text)))
	}
	all = append(all, SimulatedEnsemble(rec))
	return i18n.JoinSentences(append(all, OfRecording(ctx, rec)...)...)
}

// describeLostClose says where the simulated client library departs from real ones. It returns "" if it does not, and for a run on
// real servers, which either uses a real library or has a verdict that says so.
func describeLostClose(run *scenarios.FinishedRun) string {
	if run.Real() || !hasSessions(run.Plan) {
		return ""
	}
	point := history.FindLostClose(run.Trace, run.Trace.Len())
	if point == nil {
		return ""
	}
	return messages.T("lost-close", "client", point.Client, "time", point.At.String())
}

// hasSessions reports whether the plan runs a lock on a service that has sessions.
func hasSessions(p *scenarios.Plan) bool { return p.Recipe != nil && service.Of(p.Recipe.On).Sessions }

// Of returns the caveats about a run of p that its result shows, in the display language.
// Some need further runs, which ctx cancels.
func Of(ctx context.Context, p *scenarios.Plan, r *scenarios.Result) (all []string) {
	isReal := r.Real() // such servers may have other limits than the plan's
	if !isReal {
		all = simulatedTimeout(p)
	}
	// A lesson omits questions on purpose, and so does a run that the user has changed.
	if !course.IsLesson(p.Scenario) && !r.Diverged() {
		all = append(all, omittedQuestions(p, r)...)
		for _, step := range r.EarlySteps() {
			all = append(all, describeEarlyStep(p.Scenario, step))
		}
		if !isReal { // a trial in the simulator would not confirm advice for real servers
			all = append(all, describePrematureSteps(ctx, p, r)...)
		}
	}
	return all
}

func describeEarlyStep(s *scenarios.Scenario, step scenarios.ScriptStep) string {
	return messages.T("early", "action", actionOf(step), "file", s.Location(), "line", step.Pos.Line, "client", step.Targets[0])
}

// actionOf returns the key with which a script writes a step.
func actionOf(step scenarios.ScriptStep) string {
	if step.Kind == scenarios.Inject {
		return step.Fault.Kind.String()
	}
	return step.Kind.String()
}

// FailedSuggestion says why a run that a summary suggests is not available.
func FailedSuggestion(run *scenarios.RunRef, err error) string {
	why := story.FirstLine(i18n.ErrorText(err))
	return messages.T("suggestion", "what", cmp.Or(run.Lesson, strings.Join(run.Settings(), " ")), "why", why)
}

// omittedQuestions returns a sentence for each question that is not asked because no choice is its answer.
func omittedQuestions(p *scenarios.Plan, r *scenarios.Result) (all []string) {
	questions := questionsIn(p.Script)
	for _, prediction := range r.Predictions {
		i := slices.IndexFunc(questions, func(q *scenarios.Question) bool { return q.Ask == prediction.Ask })
		if !prediction.Withdrawn || i < 0 {
			continue
		}
		q := scenarios.AskedQuestion{Question: questions[i], Answer: prediction.Answer}
		if len(q.Choices) == 0 || slices.ContainsFunc(q.Choices, q.IsCorrect) { // its premise has withdrawn it
			continue
		}
		if text := describeOmission(p.Scenario, q); !slices.Contains(all, text) { // a script can repeat a question
			all = append(all, text)
		}
	}
	return all
}

func describeOmission(s *scenarios.Scenario, q scenarios.AskedQuestion) string {
	var choices []string
	for _, choice := range q.Choices {
		choices = append(choices, strconv.Quote(choice))
	}
	text := messages.T("question", "file", s.Location(), "line", q.Pos.Line, "answer", strconv.Quote(q.AnswerText()),
		"choices", i18n.JoinItems(choices...))
	for _, char := range strings.Join(q.Choices, "") {
		if l, ok := textfile.LookalikeOf(char); ok && l.ASCII == "," {
			return i18n.JoinSentences(text, messages.T("question.comma", "comma", string(char)))
		}
	}
	return text
}

func questionsIn(script []scenarios.ScriptStep) (all []*scenarios.Question) {
	for _, step := range script {
		if step.Predict != nil {
			all = append(all, step.Predict)
		}
		all = append(all, questionsIn(step.Do)...)
	}
	return all
}
