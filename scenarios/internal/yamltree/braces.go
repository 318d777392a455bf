package yamltree

import (
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"lockstep/internal/text/mistake"
)

// bracedValue matches an unquoted {{expression}} at the start of a value, and the character that follows it.
var bracedValue = regexp.MustCompile(`(?:[:,-] |\[) *(\{\{([^{}]+)\}\}) *(.?)`)

// bracesError explains a syntax error at a value that starts with "{{", which YAML reads as nested mappings. It returns nil
// for any other error.
func (s *Source) bracesError(at Pos) *mistake.Error {
	if at.Line < 1 || at.Line > len(s.Lines) {
		return nil
	}
	line := s.Lines[at.Line-1]
	for _, m := range bracedValue.FindAllStringSubmatchIndex(line, -1) {
		group := func(i int) string { return line[m[2*i]:m[2*i+1]] }
		braced, inside, next := group(1), strings.TrimSpace(group(2)), group(3)
		start := Pos{at.Line, 1 + utf8.RuneCountInString(line[:m[2]])}
		if at.before(start) || at.Column >= start.Column+utf8.RuneCountInString(braced) {
			continue
		}
		if !strings.Contains(",]}#", next) { // more text follows the braces
			return s.ErrorAt(start, `text that starts with "{{" must be in quotes`, "")
		}
		return s.ErrorAt(start, fmt.Sprintf(`double braces work only in quoted text; add quotes, or write %q if the value is not text`, "= "+inside), "")
	}
	return nil
}
