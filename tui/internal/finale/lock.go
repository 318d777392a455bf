package finale

import (
	"path/filepath"

	"lockstep/internal/course"
	"lockstep/scenarios"
	"lockstep/tui/internal/workfile"
)

// A Lock is the lock that the finale plays.
type Lock struct {
	plan   *scenarios.Plan
	origin string // the key of the message that says where it comes from
}

// ChooseLock returns the user's latest answer to the last exercise if it loads, and otherwise the bundled solution. dir is
// the directory of the user's answers, or "".
func ChooseLock(files *workfile.Store, dir string) (Lock, error) {
	lesson, err := scenarios.Lesson(course.Finale)
	if err != nil {
		return Lock{}, err
	}
	bundled, err := lesson.Bind(nil)
	if err != nil {
		return Lock{}, err
	}
	file := answerFile(files, dir)
	if file == "" {
		return Lock{bundled, "lock.bundled"}, nil
	}
	text, err := files.Read(file)
	if err != nil {
		return Lock{bundled, "lock.invalid"}, nil
	}
	own, err := bundled.WithScript(filepath.Base(file), text)
	if err != nil {
		return Lock{bundled, "lock.invalid"}, nil
	}
	return Lock{own, "lock.own"}, nil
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
	return messages.T(l.origin, "exercise", course.FinaleExercise().Title())
}
