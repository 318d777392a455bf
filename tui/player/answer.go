package player

import (
	"lockstep/internal/text/cmdline"
	"lockstep/tui/internal/workfile"
)

// AnswerPath returns the path, quoted for a shell, of the latest answer to a lesson's exercise, or "" if there is none.
//
// Deprecated: Lockstep no longer uses it.
func AnswerPath(locks, lesson string) string {
	file, _ := new(workfile.Store).Newest(workfile.AnswerDir(locks, lesson), `.+\.star`)
	if file == "" {
		return ""
	}
	return cmdline.Current().PathArgument(file)
}
