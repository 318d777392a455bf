package i18n

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// A line of an error can often be matched in several ways. The best match has:
//
//  1. the most letters in the fixed text of its patterns, so that the least English remains;
//  2. then the fewest subjects with a colon, so that in "a: b is missing", the sentence starts after the colon;
//  3. then the fewest unrecognized clauses, so that "line: a; b" is not split inside a user's code;
//  4. then the least text inside sentences, so that in "cannot open a; try b", the advice is not part of the name.

// A match is a translation of a part of a line.
type match struct {
	text         string
	letters      int
	colons       int
	unrecognized int
	embedded     int
}

func (m match) isRecognized() bool { return m.letters > 0 }

func (m match) isBetterThan(other match) bool {
	return cmp.Or(
		m.letters-other.letters,
		other.colons-m.colons,
		other.unrecognized-m.unrecognized,
		other.embedded-m.embedded,
	) > 0
}

func (m *match) add(part match) {
	m.letters += part.letters
	m.colons += part.colons
	m.unrecognized += part.unrecognized
	m.embedded += part.embedded
}

// A span is the part of a line from start up to end, in bytes.
type span struct{ start, end int }

// maxSplits bounds the work on one line, which may quote any text. Once it is used up, the best match so far counts.
const maxSplits = 200_000

// A matcher translates one line.
type matcher struct {
	line     string
	patterns []*pattern // those that may occur in the line
	nesting  nesting
	best     map[span]match
	splits   int // the ends of slots that have been tried
}

func translateLine(patterns []*pattern, line string) string {
	m := matcher{line: line, nesting: nestingOf(line), best: map[span]match{}}
	for _, p := range patterns {
		if p.mayOccurIn(line) {
			m.patterns = append(m.patterns, p)
		}
	}
	return m.translate(span{0, len(line)}).text
}

func (m *matcher) text(s span) string { return m.line[s.start:s.end] }

// translate returns the best match for a span, or its own text if no pattern matches.
func (m *matcher) translate(s span) match {
	if best, ok := m.best[s]; ok {
		return best
	}
	best := match{text: m.text(s)}
	for _, p := range m.patterns {
		if !strings.HasPrefix(m.text(s), p.head) {
			continue
		}
		m.fill(p, span{s.start + len(p.head), s.end}, nil, func(values []span) {
			if candidate, ok := m.apply(p, values); ok && candidate.isBetterThan(best) {
				best = candidate
			}
		})
	}
	m.best[s] = best
	return best
}

// fill calls yield for each way to divide rest among the slots of p that have no value yet.
func (m *matcher) fill(p *pattern, rest span, values []span, yield func(values []span)) {
	if len(values) == len(p.slots) {
		if rest.start == rest.end {
			yield(values)
		}
		return
	}
	s := p.slots[len(values)]
	end := rest.start
	if isLast := len(values) == len(p.slots)-1; isLast {
		end = max(end, rest.end-len(s.tail))
	}
	for ; end <= rest.end && m.splits < maxSplits; end++ {
		distance := strings.Index(m.line[end:rest.end], s.tail)
		if distance < 0 {
			return
		}
		m.splits++
		end += distance
		if p.runsOn(len(values)) && !startsRemark(m.line[end:rest.end]) {
			continue
		}
		if value := (span{rest.start, end}); m.fits(s.typ, value) {
			m.fill(p, span{end + len(s.tail), rest.end}, append(slices.Clip(values), value), yield)
		}
	}
}

// startsRemark reports whether a text is empty, or is one that the source attaches to another without a separator of its own.
func startsRemark(text string) bool {
	return text == "" || strings.HasPrefix(text, " (") || strings.HasPrefix(text, "; ")
}

// fits reports whether a span may be the value of a slot.
func (m *matcher) fits(typ slotType, value span) bool {
	text := m.text(value)
	switch {
	case !m.nesting.isBalanced(value):
		return false
	case typ == wordSlot:
		return text != "" && !strings.Contains(text, " ")
	case typ == quotedSlot:
		return m.nesting.isQuotation(value)
	case typ.isTranslated() && strings.HasSuffix(text, " "):
		// A library's error may end in a space. Any other space joins the value to what follows, as in "a ? b : c".
		rest := m.line[value.end:]
		return rest == "" || strings.HasPrefix(rest, "; ")
	}
	return true
}

// prose matches two English words in a row.
var prose = regexp.MustCompile(`\b[A-Za-z][a-z]* [a-z]{2,}($|[ ,.])`)

// apply translates a pattern with the values of its slots. It reports false if the pattern has probably matched by chance.
func (m *matcher) apply(p *pattern, values []span) (match, bool) {
	whole := match{letters: p.letters}
	if p.startsWithSubject() {
		subject := m.text(values[0])
		if strings.HasSuffix(subject, ":") {
			return match{}, false // it is a prefix, such as a position
		}
		whole.colons = strings.Count(subject, ": ")
	}
	var args []string
	var clues evidence
	for i, s := range p.slots {
		value := m.valueOf(s.typ, values[i])
		isKnown := value.isRecognized() || m.nesting.isQuotation(values[i])
		isOpen, isClause := s.typ.isTranslated(), p.isClause(i)
		switch {
		case s.typ == choicesSlot && p.endsWith(i): // all the rest belongs to it, as in "expected a number from 1 to 9"
		case isOpen && !isClause:
			whole.embedded += len(m.text(values[i]))
		case isOpen && !isKnown:
			whole.unrecognized++
		}
		if isKnown {
			clues.hasKnownValue = true
		} else if !isClause {
			clues.noteUnknown(isOpen, value.text)
		}
		whole.add(value)
		args = append(args, s.name, value.text)
	}
	whole.text, _ = Expand(p.text, args...)
	return whole, !p.isWeak() || clues.confirms(p)
}

// evidence sums up what the values of a weak pattern say about its match. An unknown clause says nothing, because it may be
// a server's words.
type evidence struct {
	hasKnownValue  bool // a value is recognized or quoted
	hasUnknownText bool // a value that could be translated is not
	hasProse       bool // an unknown value reads as English, so the whole may be the user's own sentence
	hasProseAsText bool // both of the above hold for one value
}

func (e *evidence) noteUnknown(isOpen bool, text string) {
	isProse := prose.MatchString(text)
	e.hasUnknownText = e.hasUnknownText || isOpen
	e.hasProse = e.hasProse || isProse
	e.hasProseAsText = e.hasProseAsText || isProse && isOpen
}

// confirms reports whether a weak pattern has really matched. One that starts with any text, such as "{text} or {text2}",
// needs more evidence than one that starts with a word, such as "creating {text}".
func (e evidence) confirms(p *pattern) bool {
	if p.head == "" && p.slots[0].typ.isTranslated() {
		return e.hasKnownValue && !e.hasUnknownText
	}
	isPlausible := e.hasKnownValue || !e.hasProse
	return isPlausible && !e.hasProseAsText
}

// valueOf translates the value of a slot as far as its type allows.
func (m *matcher) valueOf(typ slotType, value span) match {
	kept := match{text: m.text(value)}
	isOneWord := !strings.Contains(kept.text, " ")
	switch {
	case !typ.isTranslated(), m.nesting.isInsideQuotation(value), isOneWord && typ != kindSlot:
		return kept
	case typ == choicesSlot:
		return m.translateChoices(value)
	}
	return m.translate(value)
}

// translateChoices translates a span as a whole or as a list such as "a, b or c", whichever matches better.
func (m *matcher) translateChoices(s span) match {
	best := m.translate(s)
	items, hasOr := m.splitList(s)
	if len(items) < 2 {
		return best
	}
	var list match
	var texts []string
	for _, item := range items {
		value := m.valueOf(textSlot, item)
		list.add(value)
		texts = append(texts, value.text)
	}
	list.text = JoinItems(texts...)
	if last := len(texts) - 1; hasOr {
		list.text = commonText.T("list.or", "first", JoinItems(texts[:last]...), "last", texts[last])
	}
	switch {
	case hasOr && len(items) > 2 && !slices.ContainsFunc(items, m.isPhrase):
		list.letters = letterCount(m.text(s)) // no pattern that covers only some of the names can do better
	case hasOr || !best.isRecognized():
		list.letters++ // even a list of unknown phrases has been recognized
	case list.letters <= best.letters:
		return best // the commas belong to a phrase, as in "one of a, b"
	}
	if list.isBetterThan(best) {
		return list
	}
	return best
}

// isPhrase reports whether a span is more than one word or quotation.
func (m *matcher) isPhrase(s span) bool {
	return strings.Contains(m.text(s), " ") && !m.nesting.isQuotation(s)
}

func letterCount(text string) int { return len(strings.Join(englishWord.FindAllString(text, -1), "")) }

var listSeparator = regexp.MustCompile(`,? or |, `)

// splitList divides a span at the commas and the "or" of a list, and reports whether "or" precedes the last item.
func (m *matcher) splitList(s span) (items []span, hasOr bool) {
	start := s.start
	for _, at := range listSeparator.FindAllStringIndex(m.text(s), -1) {
		item := span{start, s.start + at[0]}
		if !m.nesting.isBalanced(item) {
			continue
		}
		if hasOr {
			return nil, false // the list goes on after "or", so it is a sentence
		}
		items = append(items, item)
		start = s.start + at[1]
		hasOr = strings.Contains(m.line[item.end:start], "or")
	}
	return append(items, span{start, s.end}), hasOr
}
