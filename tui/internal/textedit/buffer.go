// Package textedit implements the text fields of the terminal UI: a [Line] for prompts, and an [Area] for code. Both
// have the same Emacs-style editing keys.
//
// It replaces the textarea and textinput packages of bubbles v1, which hang or panic on some word motions and on lines
// that exactly fill a row, and take quadratic time on long lines. Here, editing never depends on the layout, and every
// motion is a search in the text, so none can loop.
package textedit

import (
	"strings"
	"unicode"

	"github.com/rivo/uniseg"

	"lockstep/internal/text/textfile"
)

// A buffer is a text and a cursor.
type buffer struct {
	text   string
	cursor int // byte offset
}

// A motion returns the offset to which a key moves the cursor, or up to which it deletes.
type motion func(*buffer) int

// motions holds the keys that move the cursor, by their Bubble Tea names.
var motions = map[string]motion{
	"left":       (*buffer).previousCharacter,
	"ctrl+b":     (*buffer).previousCharacter,
	"right":      (*buffer).nextCharacter,
	"ctrl+f":     (*buffer).nextCharacter,
	"alt+left":   (*buffer).wordStart,
	"ctrl+left":  (*buffer).wordStart,
	"alt+b":      (*buffer).wordStart,
	"alt+right":  (*buffer).wordEnd,
	"ctrl+right": (*buffer).wordEnd,
	"alt+f":      (*buffer).wordEnd,
	"home":       (*buffer).lineStart,
	"ctrl+a":     (*buffer).lineStart,
	"end":        (*buffer).lineEnd,
	"ctrl+e":     (*buffer).lineEnd,
	"ctrl+home":  (*buffer).textStart,
	"alt+<":      (*buffer).textStart,
	"ctrl+end":   (*buffer).textEnd,
	"alt+>":      (*buffer).textEnd,
}

// deletions holds the keys that delete text.
var deletions = map[string]motion{
	"backspace":     (*buffer).previousCharacter,
	"ctrl+h":        (*buffer).previousCharacter,
	"delete":        (*buffer).nextCharacter,
	"ctrl+d":        (*buffer).nextCharacter,
	"alt+backspace": backInLine((*buffer).wordStart),
	"ctrl+w":        backInLine((*buffer).wordStart),
	"alt+delete":    forwardInLine((*buffer).wordEnd),
	"alt+d":         forwardInLine((*buffer).wordEnd),
	"ctrl+u":        backInLine((*buffer).lineStart),
	"ctrl+k":        forwardInLine((*buffer).lineEnd),
}

// caseChanges holds the keys that change the case of the next word.
var caseChanges = map[string]func(string) string{
	"alt+u": strings.ToUpper,
	"alt+l": strings.ToLower,
	"alt+c": capitalize,
}

// edit handles a key that moves the cursor or changes existing text. It ignores any other key.
func (b *buffer) edit(name string) {
	switch {
	case motions[name] != nil:
		b.cursor = motions[name](b)
	case deletions[name] != nil:
		b.replaceTo(deletions[name](b), "")
	case caseChanges[name] != nil:
		end := b.wordEnd()
		b.replaceTo(end, caseChanges[name](b.text[b.cursor:end]))
	case name == "ctrl+t":
		b.transpose()
	}
}

// replaceTo replaces the text between the cursor and an offset, and puts the cursor after the replacement.
func (b *buffer) replaceTo(offset int, text string) {
	from, to := min(offset, b.cursor), max(offset, b.cursor)
	b.text = b.text[:from] + text + b.text[to:]
	b.cursor = from + len(text)
}

func (b *buffer) insert(text string) { b.replaceTo(b.cursor, text) }

// transpose swaps the characters on each side of the cursor or, at the end of a line, its last two.
func (b *buffer) transpose() {
	at := *b
	if at.cursor == at.lineEnd() {
		at.cursor = max(at.lineStart(), at.previousCharacter())
	}
	if at.cursor == at.lineStart() {
		return
	}
	from, to := at.previousCharacter(), at.nextCharacter()
	b.cursor = from
	b.replaceTo(to, at.text[at.cursor:to]+at.text[from:at.cursor])
}

func (*buffer) textStart() int   { return 0 }
func (b *buffer) textEnd() int   { return len(b.text) }
func (b *buffer) lineStart() int { return strings.LastIndexByte(b.text[:b.cursor], '\n') + 1 }

func (b *buffer) lineEnd() int {
	rest, _, _ := strings.Cut(b.text[b.cursor:], "\n")
	return b.cursor + len(rest)
}

// beforeCursor returns the current line up to the cursor.
func (b *buffer) beforeCursor() string { return b.text[b.lineStart():b.cursor] }

// nextCharacter returns the end of the grapheme cluster at the cursor, so that an accent stays with its letter.
func (b *buffer) nextCharacter() int { return b.cursor + len(firstCharacter(b.text[b.cursor:])) }

// previousCharacter returns the start of the grapheme cluster before the cursor. Clusters can only be found forward, so it
// scans the line.
func (b *buffer) previousCharacter() int {
	start := max(0, b.cursor-1) // the line break, if the cursor starts a line
	for at := b.lineStart(); at < b.cursor; at += len(firstCharacter(b.text[at:])) {
		start = at
	}
	return start
}

func firstCharacter(text string) string {
	cluster, _, _, _ := uniseg.FirstGraphemeClusterInString(text, -1)
	return cluster
}

func isWord(r rune) bool { return !unicode.IsSpace(r) }

func (b *buffer) wordStart() int {
	upToWord := strings.TrimRightFunc(b.text[:b.cursor], unicode.IsSpace)
	return len(strings.TrimRightFunc(upToWord, isWord))
}

func (b *buffer) wordEnd() int {
	fromWord := strings.TrimLeftFunc(b.text[b.cursor:], unicode.IsSpace)
	return len(b.text) - len(strings.TrimLeftFunc(fromWord, isWord))
}

// backInLine stops a deletion at the start of the line. If the cursor is already there, it deletes only the line break.
func backInLine(m motion) motion {
	return func(b *buffer) int {
		if b.cursor == b.lineStart() {
			return b.previousCharacter()
		}
		return max(m(b), b.lineStart())
	}
}

// forwardInLine is like [backInLine] for the end of the line.
func forwardInLine(m motion) motion {
	return func(b *buffer) int {
		if b.cursor == b.lineEnd() {
			return b.nextCharacter()
		}
		return min(m(b), b.lineEnd())
	}
}

// capitalize makes the first letter of a word upper case. Spaces may precede the word.
func capitalize(text string) string {
	start := len(text) - len(strings.TrimLeftFunc(text, unicode.IsSpace))
	end := start + len(firstCharacter(text[start:]))
	return strings.ToUpper(text[:end]) + text[end:]
}

// insertable returns typed or pasted text as a field holds it. Line breaks become LF, and other control characters except
// tabs are dropped.
func insertable(text string) string { return strings.Map(dropControl, textfile.Decode(text)) }

func dropControl(r rune) rune {
	if unicode.IsControl(r) && r != '\n' && r != '\t' {
		return -1
	}
	return r
}
