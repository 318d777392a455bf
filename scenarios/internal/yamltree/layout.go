package yamltree

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"lockstep/internal/text/mistake"
	"lockstep/internal/text/textfile"
)

// The YAML parser treats lookalike characters, such as a no-break space or a full-width colon, as text, and then
// reports an error somewhere else. It also mishandles tabs. This file classifies the lines of a scenario in order to
// handle both problems.

// A lineKind classifies a line by its role in the YAML syntax.
type lineKind uint8

const (
	entryLine        lineKind = iota // starts a key or a list item
	continuationLine                 // continues the value on an earlier line
	blockLine                        // belongs to a block scalar (| or >)
	emptyLine                        // a blank line or a comment
)

var (
	// entryParts splits a line into its indentation and dashes, its key, and its value.
	entryParts = regexp.MustCompile(`^( *(?:-(?:\s+|$))*)((?:"[^"]*"|'[^']*'|[^"'\[{#][^#]*?)\s*:(?:\s+|$))?(?:&\S+\s*)?(.*)$`)
	// entrySyntax matches the indentation, dash, key and colon of an entry, lookalikes included.
	entrySyntax = regexp.MustCompile(`^[\pZ\p{Cf}]*(?:[-‐‑–—−－]\pZ+)*(?:\w[\w -]*[\pZ\p{Cf}]*[:：][\pZ\p{Cf}]*)?`)
)

func classifyLines(lines []string) []lineKind {
	kinds := make([]lineKind, len(lines))
	inner, indent := entryLine, 0 // lines indented by more than indent are of kind inner
	for i, line := range lines {
		switch content := strings.TrimLeft(line, " \t"); {
		case inner != entryLine && indentation(line) > indent:
			kinds[i] = inner
		case content == "" || content[0] == '#':
			kinds[i] = emptyLine
		default:
			m := entryParts.FindStringSubmatch(line)
			lead, key, value := m[1], m[2], m[3]
			indent = len(lead)
			if key == "" {
				indent = max(strings.LastIndexByte(lead, '-'), indentation(line)-1, 0)
			}
			switch {
			case value == "" || value[0] == '#' || strings.HasPrefix(line, "---"):
				inner = entryLine
			case value[0] == '|' || value[0] == '>':
				inner = blockLine
			default:
				inner = continuationLine
			}
		}
	}
	return kinds
}

// withoutTabs returns the text with each tab outside a block scalar replaced by a space. It returns an error if a line
// that starts a key or a list item is indented with a tab, unless the file is written as JSON.
func (s *Source) withoutTabs() (string, *mistake.Error) {
	text := strings.Join(s.Lines, "\n")
	if !strings.Contains(text, "\t") {
		return text, nil
	}
	lines := make([]string, len(s.Lines))
	// A file written as JSON has no significant indentation.
	flow := strings.HasPrefix(strings.TrimSpace(text), "{")
	for i, kind := range classifyLines(s.Lines) {
		line := s.Lines[i]
		if at := indentation(line); kind == entryLine && line[at] == '\t' && !flow {
			return "", s.ErrorAt(Pos{i + 1, at + 1}, "YAML does not allow tabs in indentation; indent with spaces", "")
		}
		lines[i] = line
		if kind != blockLine {
			lines[i] = strings.ReplaceAll(line, "\t", " ")
		}
	}
	return strings.Join(lines, "\n"), nil
}

// ExplainLookalikes rewrites the errors caused by lookalike characters, such as a full-width colon, so that each
// message names the character. If errs is empty, it reports nothing, because prose may contain any character.
// itemKeys lists the keys that can start a list item.
func (s *Source) ExplainLookalikes(errs []*mistake.Error, itemKeys []string) []*mistake.Error {
	if len(errs) == 0 {
		return nil
	}
	kinds := classifyLines(s.Lines)
	var inSyntax []*mistake.Error
	for i, kind := range kinds {
		if l, at := textfile.FindLookalike(entrySyntax.FindString(s.Lines[i])); kind == entryLine && at >= 0 && !isProseItem(s.Lines[i], itemKeys) {
			message := l.Message()
			if l.ASCII == ":" {
				message += " followed by a space"
			}
			inSyntax = append(inSyntax, s.ErrorAt(Pos{i + 1, at + 1}, message, ""))
		}
	}
	if inSyntax != nil {
		return inSyntax // the errors in errs are probably consequences of these
	}
	for i, e := range errs {
		errs[i] = s.explainBullet(e, kinds)
	}
	explained := map[lookalikeOnLine]bool{}
	for i, e := range errs {
		if e.File != s.File || e.Line < 1 || e.Line > len(kinds) || kinds[e.Line-1] == blockLine {
			continue
		}
		code, _, _ := strings.Cut(e.Source, " #")
		for at, r := range []rune(code) {
			l, ok := textfile.LookalikeOf(r)
			if !ok {
				continue
			}
			quoted := strings.ContainsRune(e.Found, r) || strings.Contains(e.Found, strings.Trim(strconv.QuoteRune(r), "'"))
			inFaultyValue := quoted && at+1 >= e.Column
			breaksSyntax := e == s.parserError && strings.ContainsAny(l.ASCII, `"'[]{}`)
			if inFaultyValue || breaksSyntax {
				// The character may be intended, so keep the original message too.
				errs[i] = s.ErrorAt(Pos{e.Line, at + 1}, e.Found+": "+l.Message(), "")
				explained[lookalikeOnLine{e.Line, r}] = true
				break
			}
		}
	}
	return s.explainCommas(errs, kinds, explained)
}

type lookalikeOnLine struct {
	line int
	char rune
}

// wideComma matches quoted text and comments, in order to skip them, or else captures a full-width comma that is next to
// YAML syntax or lies between ASCII words.
var wideComma = regexp.MustCompile(`(?:"(?:[^"\\]|\\.)*"|'[^']*'|[\]}])(?: *([，、]))?| #.*|([，、]) *(?:[\[{"']|\w+:)|\w([，、]) *\w`)

// explainCommas reports the full-width commas that separate the items of a list or mapping in brackets. YAML joins such
// items into one, which causes an error only where that value is used. The report replaces the other errors of its line,
// unless one of them has already explained the comma.
func (s *Source) explainCommas(errs []*mistake.Error, kinds []lineKind, explained map[lookalikeOnLine]bool) []*mistake.Error {
	inBrackets := false
	for i, line := range s.Lines {
		if kinds[i] == entryLine {
			inBrackets = strings.IndexAny(entryParts.FindStringSubmatch(line)[3], "[{") == 0
		}
		if !inBrackets || kinds[i] == emptyLine {
			continue
		}
		for _, m := range wideComma.FindAllStringSubmatchIndex(line, -1) {
			at := max(m[2], m[4], m[6])
			if at < 0 {
				continue
			}
			l, _ := textfile.FindLookalike(line[at:])
			onLine := func(e *mistake.Error) bool { return e.File == s.File && e.Line == i+1 }
			if !explained[lookalikeOnLine{i + 1, l.Rune}] {
				errs = append(slices.DeleteFunc(errs, onLine), s.ErrorAt(Pos{i + 1, 1 + utf8.RuneCountInString(line[:at])}, l.Message(), ""))
			}
			break
		}
	}
	return errs
}

var commaBeforeKey = regexp.MustCompile(`^[，、] *\w+:`)

// Warnings reports the full-width commas that precede a key in braces. The key becomes a part of the previous value,
// which causes no error if that value may be any text.
func (s *Source) Warnings() (warnings []*mistake.Error) {
	for _, e := range s.explainCommas(nil, classifyLines(s.Lines), nil) {
		rest := string([]rune(s.Lines[e.Line-1])[e.Column-1:])
		if commaBeforeKey.MatchString(rest) {
			e.Found = "warning: " + e.Found
			warnings = append(warnings, e)
		}
	}
	return warnings
}

// isProseItem reports whether a line is a list item whose text before the first colon is not one of itemKeys, as
// in "- Redis：…".
func isProseItem(line string, itemKeys []string) bool {
	item, isItem := strings.CutPrefix(strings.TrimLeft(line, " "), "- ")
	word, _, _ := strings.Cut(strings.ReplaceAll(item, "：", ":"), ":")
	return isItem && !slices.Contains(itemKeys, word)
}
