package yamltree

import (
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"lockstep/internal/text/mistake"
)

var (
	crampedItem  = regexp.MustCompile(`^ *-\pL[\w ]*:`)       // as in "-wait: 1s"
	keyWithValue = regexp.MustCompile(`^ *\w+: +[\w=][^:]*$`) // a plain value, which cannot contain a key
	keyLine      = regexp.MustCompile(`^ *\w+:( |$)`)

	startsWithLetter = regexp.MustCompile(`^ *\pL`)
	bulletItem       = regexp.MustCompile(`^ *([*+•·]|\d+[.)]) +\S`)
)

// layoutError names the cause if the YAML parser has rejected the given line because of a misplaced space or a missing dash,
// which the parser's own message does not mention. It returns nil otherwise.
func (s *Source) layoutError(line int) *mistake.Error {
	if line < 1 || line > len(s.Lines) {
		return nil
	}
	if e := s.missingDash(line); e != nil {
		return e
	}
	switch text := s.Lines[line-1]; {
	case isItem(text):
		return s.misalignedItem(line)
	case crampedItem.MatchString(text):
		return s.ErrorAt(Pos{line, indentation(text) + 2}, `missing space after "-"`, "")
	case keyWithValue.MatchString(text):
		return s.overindentedKey(line + 1) // the parser read the next line as part of this line's value
	}
	return nil
}

// missingDash returns an error if the given line and the previous entry in its column are a list item and a line that lacks
// the dash of one, or else nil.
func (s *Source) missingDash(line int) *mistake.Error {
	kinds := classifyLines(s.Lines)
	indent := indentation(s.Lines[line-1])
	previous := line - 1
	for previous > 0 && (kinds[previous-1] != entryLine || indentation(s.Lines[previous-1]) > indent) {
		previous--
	}
	if previous == 0 || indentation(s.Lines[previous-1]) != indent || isItem(s.Lines[previous-1]) == isItem(s.Lines[line-1]) {
		return nil
	}
	bare, item := line, previous
	if isItem(s.Lines[line-1]) {
		bare, item = previous, line
	}
	text := s.Lines[bare-1]
	value := entryParts.FindStringSubmatch(text)[3]
	mayOwnList := bare < item && (value == "" || value[0] == '#') // a list need not be indented below its key
	mayFollowList := bare > item && indent == 0 && keyLine.MatchString(text)
	if mayOwnList || mayFollowList || !startsWithLetter.MatchString(text) {
		return nil
	}
	return s.ErrorAt(Pos{bare, indent + 1}, fmt.Sprintf(`this line is aligned with the list item on line %d, but has no dash; start it with "- ", or change its indentation`, item), "")
}

// explainBullet rewrites an error at the start of a list item that has another bullet than a dash, as in Markdown.
func (s *Source) explainBullet(e *mistake.Error, kinds []lineKind) *mistake.Error {
	if e.File != s.File || e.Line < 1 || e.Line > len(kinds) || kinds[e.Line-1] != entryLine {
		return e
	}
	m := bulletItem.FindStringSubmatch(s.Lines[e.Line-1])
	if m == nil || e.Column > utf8.RuneCountInString(m[0]) {
		return e
	}
	return s.ErrorAt(Pos{e.Line, indentation(m[0]) + 1}, fmt.Sprintf(`a list item starts with "- ", not with %s`, Quote(m[1])), "")
}

// overindentedKey returns an error if the given line has a key that is indented further than the previous line, or else nil.
func (s *Source) overindentedKey(line int) *mistake.Error {
	if line > len(s.Lines) || !keyLine.MatchString(s.Lines[line-1]) {
		return nil
	}
	indent := indentation(s.Lines[line-1])
	if indent <= indentation(s.Lines[line-2]) {
		return nil
	}
	return s.ErrorAt(Pos{line, indent + 1}, fmt.Sprintf("this key is indented further than the one on line %d, which already has a value; align them", line-1), "")
}

// misalignedItem returns an error if the dash on the given line is not below that of an earlier item, or else nil.
func (s *Source) misalignedItem(line int) *mistake.Error {
	indent := indentation(s.Lines[line-1])
	nearest := 0 // the line of the open item whose indentation is closest
	distanceTo := func(other int) int {
		difference := indentation(s.Lines[other-1]) - indent
		return max(difference, -difference)
	}
	for _, open := range s.openItems(line) {
		if nearest == 0 || distanceTo(open) <= distanceTo(nearest) {
			nearest = open
		}
	}
	if nearest == 0 || distanceTo(nearest) == 0 {
		return nil
	}
	return s.ErrorAt(Pos{line, indent + 1}, fmt.Sprintf(`this "-" is in column %d, but the one on line %d is in column %d; align the items of a list`,
		indent+1, nearest, indentation(s.Lines[nearest-1])+1), "")
}

// openItems returns the lines of the list items that have not ended before the given line, the innermost first.
func (s *Source) openItems(line int) (open []int) {
	kinds := classifyLines(s.Lines)
	limit := MaxFileBytes // an item is open if every later entry is indented further
	for i := line - 2; i >= 0; i-- {
		if indent := indentation(s.Lines[i]); kinds[i] == entryLine && indent < limit {
			limit = indent
			if isItem(s.Lines[i]) {
				open = append(open, i+1)
			}
		}
	}
	return open
}

func isItem(line string) bool { return strings.HasPrefix(strings.TrimLeft(line, " "), "- ") }
