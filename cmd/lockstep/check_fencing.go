package main

import (
	"lockstep/internal/i18n"
	"lockstep/internal/service"
	"lockstep/scenarios"
)

// fencingLesson teaches how a resource checks a token.
const fencingLesson = "gc-pause"

// fencingAdvice says what to do about NEEDS FENCING, and returns the command for it. recheck is the command line of
// the check that gave the verdict.
func fencingAdvice(p *scenarios.Plan, recheck string) (advice, command string) {
	lesson := invocation() + " play " + fencingLesson
	isSemaphore := p.Recipe.Permits > 1 && p.Recipe.Modes() == nil
	switch {
	case isSemaphore:
		return surveyText.T("fencing.semaphore"), lesson
	case !p.Recipe.Mentions(".fence") && service.Of(p.Recipe.On).Topology == service.Replicated:
		return i18n.JoinSentences(surveyText.T("fencing.no-token", "lesson", fencingLesson), surveyText.T("fencing.counter")), lesson
	case !p.Recipe.Mentions(".fence"):
		return surveyText.T("fencing.no-token", "lesson", fencingLesson), lesson
	case p.UsesAccount():
		return "", lesson
	}
	return surveyText.T("fencing.untested"), recheck + " --writes"
}
