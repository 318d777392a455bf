package scenarios

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	"lockstep/internal/i18n/search"
	"lockstep/internal/recipe"
	"lockstep/internal/text/mistake"
)

// An unknownLessonError reports a name that no lesson has. It looks for suggestions only when it is printed, because that reads
// every lesson.
type unknownLessonError struct{ name string }

// maxSuggestedLessons is the number of lessons that are suggested for a topic.
const maxSuggestedLessons = 3

// Error suggests an existing file, a similar name, or else the lessons that a search for the name finds.
func (e unknownLessonError) Error() string {
	if meant := e.meant(); meant != "" {
		return fmt.Sprintf("unknown lesson %q%s", e.name, mistake.DidYouMean(meant))
	}
	if _, lessons := e.Topic(); len(lessons) > 0 {
		return fmt.Sprintf("unknown lesson %q; for that topic, try %s", e.name, mistake.Either(lessons))
	}
	return fmt.Sprintf(`unknown lesson %q; run "lockstep list" to see the lessons, or give a path such as ./mine.yaml`, e.name)
}

// meant returns the file, lesson or lock that the name may be a misspelling of, or "".
func (e unknownLessonError) meant() string {
	return cmp.Or(fileNamedLike(e.name), spelledLike(e.name, slices.Concat(lessonOrder, recipe.Names())))
}

// Topic returns the name, and the first lessons that a search for it finds. There are none for a misspelling.
func (e unknownLessonError) Topic() (name string, lessons []string) {
	if e.meant() != "" {
		return e.name, nil
	}
	for _, match := range SearchIndex().Lessons(e.name) {
		lessons = append(lessons, match.Name)
	}
	return e.name, lessons[:min(len(lessons), maxSuggestedLessons)]
}

// spelledLike returns the one of some names that a word may be a misspelling of, or "". The topic of a lesson is spelled rightly,
// and so stands only for another form of itself: "fence" for "fenced", but not "deadlock" for "redlock".
func spelledLike(word string, names []string) string {
	similar := mistake.Nearest(word, names)
	if similar == word { // the lock "redis", where a lesson is expected
		return ""
	}
	isOtherForm := strings.HasPrefix(similar, strings.ToLower(word)) || strings.HasPrefix(strings.ToLower(word), similar)
	if similar != "" && !isOtherForm && isTopic(word) {
		return ""
	}
	return similar
}

// isTopic reports whether a lesson has a word in its name, its title or its tags.
func isTopic(word string) bool { return len(search.LessonsAbout(SearchIndex(), word)) > 0 }

// fileNamedLike returns an existing file that name may stand for, or "".
func fileNamedLike(name string) string {
	for _, file := range []string{"./" + name, name + ".yaml", name + ".yml", name + ".star"} {
		if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() {
			return file
		}
	}
	return ""
}
