package finale

import (
	"path/filepath"
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// A Lock is the lock that the finale plays.
type Lock struct {
	plan     *scenarios.Plan // unset if the answer does not load
	origin   origin
	exercise *course.Item // that the lock answers or solves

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

// ChooseLock returns the user's work in the first of [course.FinaleExercises] that has any, and otherwise the bundled
// solution. dir is the directory of the user's answers, or "".
func ChooseLock(files *progress.CodeStore, dir string) (Lock, error) {
	bundled, err := bind(course.Finale)
	if err != nil {
		return Lock{}, err
	}
	own := Lock{plan: bundled, origin: noAnswer, exercise: course.FinaleExercise()}
	if dir == "" {
		return own, nil
	}
	for _, item := range slices.Backward(course.FinaleExercises()) {
		task, err := bind(item.Name)
		if err != nil {
			return Lock{}, err
		}
		file, code, err := lastShown(files, progress.AnswerDir(dir, item.Name))
		// An exercise starts with its own code, or with a copy of the work in the one before it.
		isStarter := strings.TrimSpace(code) == "" || code == task.Starter() || code == own.code
		if err != nil || !isStarter {
			own = Lock{origin: ownAnswer, exercise: item, file: file, code: code, problem: err}
		}
	}
	if own.origin == ownAnswer && own.problem == nil {
		own.plan, own.problem = bundled.WithScript(filepath.Base(own.file), own.code)
	}
	if own.problem != nil {
		own.origin = invalidAnswer
	}
	return own, nil
}

func bind(lesson string) (*scenarios.Plan, error) {
	s, err := scenarios.Lesson(lesson)
	if err != nil {
		return nil, err
	}
	return s.Bind(nil)
}

// lastShown returns the file of the answer in an exercise's directory, and the code that its editor last showed. That is the
// code in a draft, unless an answer was saved after it. Both are "" if there is no answer.
func lastShown(files *progress.CodeStore, dir string) (file, code string, err error) {
	const answerPattern = `.+\.star`
	file, savedAt := files.Newest(dir, answerPattern)
	draft, draftedAt := files.Newest(dir, answerPattern+progress.DraftPattern)
	if draft != "" && !savedAt.After(draftedAt) {
		code, err = files.Read(draft)
		if code != "" || err != nil { // a kill can leave a new draft empty
			return progress.FileOf(draft), code, err
		}
	}
	if file == "" {
		return "", "", nil
	}
	code, err = files.Read(file)
	return file, code, err
}

// String says in the display language where the lock comes from.
func (l Lock) String() string {
	why := ""
	if l.problem != nil {
		why = story.FirstLine(i18n.Diagnostic(exercise.ErrorMessage(l.problem)))
	}
	return messages.T(string(l.origin), "exercise", l.exercise.Title(), "why", why)
}
