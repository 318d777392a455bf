package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"lockstep/internal/i18n"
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
