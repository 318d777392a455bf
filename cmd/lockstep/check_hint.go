package main

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/internal/service"
	"lockstep/scenarios"
)

// adapterLanguages maps the extension of a program's file to the language of the adapter that can call it.
var adapterLanguages = map[string]string{".py": "python", ".go": "go", ".java": "java", ".class": "java", ".jar": "java", ".kt": "java", ".scala": "java"}

// importStatement tells a Python program from a recipe that has the wrong extension.
var importStatement = regexp.MustCompile(`(?m)^(from \S+ )?import `)

// hintAtProgram explains how to check a program, if the arguments of check that caused err look like a source file or a
// command. Otherwise it returns err, which may be nil.
func hintAtProgram(err error, args ...string) error {
	if err == nil || len(args) == 0 {
		return err
	}
	name := args[0]
	if language := adapterLanguages[strings.ToLower(filepath.Ext(name))]; language != "" {
		if text, _ := os.ReadFile(name); language != "python" || importStatement.Match(text) {
			err = fmt.Errorf("%s is not a recipe, a scenario or a command", name)
		}
		return fmt.Errorf("%w\nTo check a program, use \"check -- COMMAND\". \"%s new --for %s\" writes the adapter that it needs, and prints that command",
			err, invocation(), language)
	}
	_, notCommand := exec.LookPath(name)
	if _, notLock := scenarios.ForLock(name); notCommand != nil || notLock == nil {
		return err
	}
	return fmt.Errorf("%w\nTo check a program, put -- before its command: \"%s check -- %s ...\". The program needs the adapter that \"%[2]s new --for LANGUAGE\" writes",
		err, invocation(), shellQuote(name))
}

// fencingLesson teaches how a resource checks a token.
const fencingLesson = "gc-pause"

// fencingAdvice says what to do about NEEDS FENCING, apart from what [printFencingFix] prints, and returns the command for
// it. recheck is the command line of the check that gave the verdict.
func fencingAdvice(p *scenarios.Plan, recheck string) (advice, command string) {
	lesson := fencedLessonCommand(p.Recipe)
	switch {
	case p.Recipe.IsSemaphore():
		return surveyText.T("fencing.semaphore"), lesson
	case !p.Recipe.Mentions(".fence"), p.UsesAccount():
		return "", lesson
	}
	return surveyText.T("fencing.untested"), recheck + " --writes"
}

// fencedLessonCommand returns the command that opens the lesson on a lock with a token, on the recipe's kind of service.
func fencedLessonCommand(r *recipe.Recipe) string {
	command := invocation() + " play " + fencingLesson + " --set fenced=true"
	switch service.Of(r.On).Topology {
	case service.Replicated, service.Independent:
		return command + " --set service=redis"
	case service.Standalone:
		return command + " --set service=database"
	}
	return command
}

// printFencingFix says how to give a lock a fencing token. It prints nothing if the lock has one, or cannot have one.
func printFencingFix(w io.Writer, p *scenarios.Plan) {
	if !p.Recipe.IsSemaphore() && !p.Recipe.Mentions(".fence") {
		printCauseRows(w, cause.LabelFix(fencingFix(p.Recipe)...))
	}
}

func fencingFix(r *recipe.Recipe) []cause.Row {
	var advice string
	switch service.Of(r.On).Topology {
	case service.Quorum:
		if rows := cause.Claim(r.Claim()).TokenFix(); rows != nil {
			return rows
		}
		advice = cause.NoToken.Fix()
	case service.Replicated:
		advice = i18n.JoinSentences(surveyText.T("fencing.redis"), surveyText.T("fencing.counter"))
	case service.Standalone:
		advice = surveyText.T("fencing.database")
	default:
		advice = surveyText.T("fencing.no-token")
	}
	return []cause.Row{{Text: advice}}
}
