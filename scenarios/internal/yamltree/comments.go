package yamltree

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"lockstep/internal/text/mistake"
)

// hashInText matches a plain value up to a "#" that looks like a part of it, as in "client #1". A comment that is meant as
// one has a space after its "#", or is set off by several.
var hashInText = regexp.MustCompile(`^(?:[^\s#]|[^\s]#| +[^\s#])* (#[^\s#].*)$`)

// CommentWarnings reports the text that YAML drops as a comment from the unquoted values of the given keys, and from the
// items of their lists.
func (s *Source) CommentWarnings(textKeys []string) (warnings []*mistake.Error) {
	key, isPlainText := "", false
	for i, kind := range classifyLines(s.Lines) {
		line := s.Lines[i]
		value := strings.TrimSpace(line)
		switch kind {
		case entryLine:
			parts := entryParts.FindStringSubmatch(line)
			if parts[2] != "" {
				key = strings.Trim(parts[2], `:"' `)
			}
			value = parts[3]
			isPlainText = slices.Contains(textKeys, key) && strings.IndexAny(value, `"'[{|>*`) != 0
		case blockLine, emptyLine:
			continue
		}
		if m := hashInText.FindStringSubmatch(value); m != nil && isPlainText {
			at := Pos{i + 1, 1 + utf8.RuneCountInString(line[:strings.LastIndex(line, m[1])])}
			found := fmt.Sprintf(`warning: YAML drops %s as a comment; to keep it, put the whole text in quotes`, Quote(m[1]))
			warnings = append(warnings, s.ErrorAt(at, found, ""))
		}
	}
	return warnings
}
