package finale

import (
	"path/filepath"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// A Lock is the lock that the finale plays.
type Lock struct {
	plan     *scenarios.Plan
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

// ChooseLock returns the user's latest answer to any of [course.FinaleExercises] if it loads, and otherwise the bundled
// solution. dir is the directory of the user's answers, or "".
func ChooseLock(files *progress.CodeStore, dir string) (Lock, error) {
	bundled, err := bind(course.Finale)
	if err != nil {
		return Lock{}, err
	}
	fallback := Lock{plan: bundled, origin: noAnswer, exercise: course.FinaleExercise()}
	file, answered := latestAnswer(files, dir)
	if file == "" {
		return fallback, nil
	}
	var own *scenarios.Plan
	text, err := files.Read(file)
	if err == nil {
		own, err = bundled.WithScript(filepath.Base(file), text)
	}
	if err != nil {
		fallback.origin = invalidAnswer
		fallback.problem = err
		return fallback, nil
	}
	return Lock{plan: own, origin: ownAnswer, exercise: answered, file: file, code: text}, nil
}

func bind(lesson string) (*scenarios.Plan, error) {
	s, err := scenarios.Lesson(lesson)
	if err != nil {
		return nil, err
	}
	return s.Bind(nil)
}

// latestAnswer returns the answer that the user has run last and its exercise, or "" if there is none. Running an answer
// writes its file, and unsaved text is in a draft, which the pattern excludes.
func latestAnswer(files *progress.CodeStore, dir string) (file string, answered *course.Item) {
	if dir == "" {
		return "", nil
	}
	var latest time.Time
	for _, item := range course.FinaleExercises() {
		answer, savedAt := files.Newest(progress.AnswerDir(dir, item.Name), `.+\.star`)
		if savedAt.After(latest) {
			file = answer
			answered = item
			latest = savedAt
		}
	}
	return file, answered
}

// String says in the display language where the lock comes from.
func (l Lock) String() string {
	why := ""
	if l.problem != nil {
		why = story.FirstLine(i18n.Diagnostic(exercise.ErrorMessage(l.problem)))
	}
	return messages.T(string(l.origin), "exercise", l.exercise.Title(), "why", why)
}
