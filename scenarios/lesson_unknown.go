package scenarios

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	"lockstep/mistake"
)

// An unknownLessonError reports a name that no lesson has. It looks for suggestions only when it is printed, because that reads
// every lesson.
type unknownLessonError struct{ name string }

// Error suggests an existing file, or else the lessons with that tag, a lesson with a similar name, or those whose tags have
// that word.
func (e unknownLessonError) Error() string {
	const maxSuggested = 8
	file, similar := fileNamedLike(e.name), mistake.Nearest(e.name, lessonOrder)
	tagged := lessonsTagged(e.name, isSameTag)
	if len(tagged) == 0 && similar == "" {
		tagged = lessonsTagged(e.name, strings.Contains)
	}
	if file == "" && len(tagged) > 0 {
		return fmt.Sprintf("unknown lesson %q; for that topic, try %s", e.name, mistake.Either(tagged[:min(len(tagged), maxSuggested)]))
	}
	if suggestion := cmp.Or(file, similar); suggestion != "" {
		return fmt.Sprintf("unknown lesson %q%s", e.name, mistake.DidYouMean(suggestion))
	}
	return fmt.Sprintf(`unknown lesson %q; run "lockstep list" to see the lessons, or give a path such as ./mine.yaml`, e.name)
}

// fileNamedLike returns an existing file that name may stand for, or "".
func fileNamedLike(name string) string {
	for _, file := range []string{"./" + name, name + ".yaml", name + ".yml", name + ".star"} {
		if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() {
			return file
		}
	}
	return ""
}

// lessonsTagged returns the lessons with a tag that matches a topic, once both are normalized.
func lessonsTagged(topic string, matches func(tag, topic string) bool) (names []string) {
	isMatch := func(tag string) bool { return matches(normalizeTag(tag), normalizeTag(topic)) }
	for _, name := range lessonOrder {
		if s, err := Lesson(name); err == nil && slices.ContainsFunc(s.Tags, isMatch) {
			names = append(names, name)
		}
	}
	return names
}

// isTopic reports whether some lesson has the name as a tag.
func isTopic(name string) bool { return len(lessonsTagged(name, isSameTag)) > 0 }

// isSameTag reports whether a topic is a tag or its plural.
func isSameTag(tag, topic string) bool {
	return topic == tag || topic == strings.TrimSuffix(tag, " ")+"s "
}

var tagSeparators = strings.NewReplacer("-", " ", "_", " ")

// normalizeTag returns a tag in lower case, with a space on both sides of each word.
func normalizeTag(tag string) string {
	return " " + tagSeparators.Replace(strings.ToLower(tag)) + " "
}
