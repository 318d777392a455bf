package i18n

import (
	"regexp"
	"strings"
)

// A slotType says what may stand in place of a placeholder in an error, and whether it is translated.
type slotType uint8

const (
	wordSlot     slotType = iota // one word, which is kept
	quotedSlot                   // a quotation, which is kept
	verbatimSlot                 // any text, which is kept
	textSlot                     // any text, which is translated unless it is a single word, such as a user's file name
	kindSlot                     // one of Lockstep's own nouns, which is translated even if it is a single word
	choicesSlot                  // like textSlot, or a list such as "a, b or c"
)

// isTranslated reports whether the text in a slot of this type may be matched with further patterns.
func (t slotType) isTranslated() bool { return t == textSlot || t == kindSlot || t == choicesSlot }

// slotTypes gives the type of a placeholder by its name, without any final digits. Any other name is a wordSlot.
var slotTypes = map[string]slotType{
	"quoted":      quotedSlot,
	"code":        verbatimSlot,
	"fault":       verbatimSlot,
	"path":        verbatimSlot,
	"value":       verbatimSlot,
	"values":      verbatimSlot,
	"allowed":     textSlot,
	"alternative": textSlot,
	"error":       textSlot,
	"feature":     textSlot,
	"reason":      textSlot,
	"service":     textSlot,
	"text":        textSlot,
	"type":        textSlot,
	"kind":        kindSlot,
	"choices":     choicesSlot,
	"sessions":    choicesSlot,
}

// A pattern recognizes the English text of a translation. That text is head, followed by each slot and its tail.
type pattern struct {
	translation
	head    string
	slots   []slot
	letters int // in the fixed text
	words   int // in the fixed text
}

// A slot is a placeholder and the fixed text that follows it.
type slot struct {
	name string
	typ  slotType
	tail string
}

var (
	placeholder = regexp.MustCompile(`\{[a-z][a-z0-9_]*\}`)
	englishWord = regexp.MustCompile(`[A-Za-z]+`)
)

func compilePattern(t translation) *pattern {
	fixed := placeholder.Split(t.english, -1)
	p := &pattern{translation: t, head: fixed[0]}
	for i, name := range placeholder.FindAllString(t.english, -1) {
		name = strings.Trim(name, "{}")
		p.slots = append(p.slots, slot{name, slotTypes[strings.TrimRight(name, "0123456789")], fixed[i+1]})
	}
	for _, word := range englishWord.FindAllString(strings.Join(fixed, " "), -1) {
		p.letters += len(word)
		p.words++
	}
	if t.text == t.english {
		p.letters = 0 // it removes no English, and counts only by what it holds
	}
	return p
}

// mayOccurIn reports whether a line has all of the pattern's fixed text.
func (p *pattern) mayOccurIn(line string) bool {
	for _, s := range p.slots {
		if !strings.Contains(line, s.tail) {
			return false
		}
	}
	return strings.Contains(line, p.head)
}

// isWeak reports whether the pattern has so little fixed text that a user's own sentence could match it by chance, as
// with "{text} or {text2}".
func (p *pattern) isWeak() bool { return p.words < 2 }

// startsWithSubject reports whether the pattern starts with a slot that is part of a sentence, as "{text} is missing" does.
func (p *pattern) startsWithSubject() bool { return p.head == "" && len(p.slots) > 0 && !p.isClause(0) }

// textBefore returns the fixed text before a slot.
func (p *pattern) textBefore(slot int) string {
	if slot == 0 {
		return p.head
	}
	return p.slots[slot-1].tail
}

// isClause reports whether a slot holds a whole clause, which punctuation sets off from the rest of the pattern. Both slots
// of "{text}; {text2}" do, but not that of "cannot open {text}".
func (p *pattern) isClause(slot int) bool {
	before, after := p.textBefore(slot), p.slots[slot].tail
	startsClause := slot == 0 && before == "" || clauseStart.MatchString(before)
	endsClause := p.endsWith(slot) || clauseEnd.MatchString(after)
	return startsClause && endsClause
}

// runsOn reports whether a slot for any text is directly followed by another slot, as in "{text}{text2}".
func (p *pattern) runsOn(slot int) bool {
	return slot < len(p.slots)-1 && p.slots[slot].tail == "" && p.slots[slot].typ.isTranslated()
}

// endsWith reports whether a slot ends both the English text and its translation.
func (p *pattern) endsWith(slot int) bool {
	isLast := slot == len(p.slots)-1 && p.slots[slot].tail == ""
	return isLast && strings.HasSuffix(p.text, "{"+p.slots[slot].name+"}")
}

var (
	clauseStart = regexp.MustCompile(`([:;.] | \()$`)
	clauseEnd   = regexp.MustCompile(`^([:;.] | \(|\))`)
)
