package finale

import (
	"path/filepath"

	"lockstep/internal/analysis/shorten"
	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/internal/workfile"
)

// A Lock is the lock that the finale plays.
type Lock struct {
	plan   *scenarios.Plan
	origin origin

	file, code string // of the user's answer
	problem    error  // why that does not load, or nil
}

// An origin says where a lock comes from. Its values are message keys.
type origin string

const (
	ownAnswer     origin = "lock.own"
	noAnswer      origin = "lock.bundled"
	invalidAnswer origin = "lock.invalid"
)

// ChooseLock returns the user's latest answer to the last exercise if it loads, and otherwise the bundled solution. dir is
// the directory of the user's answers, or "".
func ChooseLock(files *workfile.Store, dir string) (Lock, error) {
	bundled, err := bind(course.Finale)
	if err != nil {
		return Lock{}, err
	}
	file := answerFile(files, dir)
	if file == "" {
		return Lock{plan: bundled, origin: noAnswer}, nil
	}
	text, err := files.Read(file)
	if err != nil {
		return Lock{plan: bundled, origin: invalidAnswer, problem: err}, nil
	}
	own, err := bundled.WithScript(filepath.Base(file), text)
	if err != nil {
		return Lock{plan: bundled, origin: invalidAnswer, problem: err}, nil
	}
	return Lock{plan: own, origin: ownAnswer, file: file, code: text}, nil
}

func bind(lesson string) (*scenarios.Plan, error) {
	s, err := scenarios.Lesson(lesson)
	if err != nil {
		return nil, err
	}
	return s.Bind(nil)
}

func answerFile(files *workfile.Store, dir string) string {
	if dir == "" {
		return ""
	}
	file, _ := files.Newest(workfile.AnswerDir(dir, course.FinaleExercise().Name), `.+\.star`)
	return file
}

// String says in the display language where the lock comes from.
func (l Lock) String() string {
	why := ""
	if l.problem != nil {
		why = shorten.FirstLine(i18n.Diagnostic(exercise.ErrorMessage(l.problem)))
	}
	return messages.T(string(l.origin), "exercise", course.FinaleExercise().Title(), "why", why)
}
