package i18n

import (
	"slices"
	"strings"
	"unicode"
)

// JoinSentences joins sentences, skipping empty ones.
func JoinSentences(texts ...string) string { return join(texts, commonText.T("sentence.separator")) }

// JoinClauses joins the parts of a sentence, skipping empty ones.
func JoinClauses(texts ...string) string { return join(texts, commonText.T("clause.separator")) }

// JoinItems joins the items of a list without a conjunction, skipping empty ones.
func JoinItems(texts ...string) string { return join(texts, commonText.T("list.separator")) }

func join(texts []string, separator string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(texts), func(s string) bool { return s == "" }), separator)
}

// WithLabel puts a label before a text, as in "Watch: a one-time notification".
func WithLabel(label, text string) string {
	return commonText.T("labelled", "label", label, "text", text)
}

// Quote puts text in the quotation marks of the display language.
func Quote(text string) string { return commonText.T("quoted", "text", text) }

// QuoteWord marks a name that has only letters, such as "here", because it would read as a word of the sentence.
func QuoteWord(name string) string {
	if name == "" || strings.ContainsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) }) {
		return name
	}
	return commonText.T("word", "name", name)
}

// WordCount estimates the reading length of a text, in English words. In scripts that are written without spaces, two
// characters count as a word.
func WordCount(text string) int {
	words, characters, inWord := 0, 0, false
	for _, r := range text {
		spaced := !isUnspaced(r) && !unicode.IsSpace(r)
		if spaced && !inWord {
			words++
		} else if !spaced && unicode.IsLetter(r) {
			characters++
		}
		inWord = spaced
	}
	return words + (characters+1)/2
}

// fullWidth contains CJK punctuation and the full-width forms.
var fullWidth = &unicode.RangeTable{R16: []unicode.Range16{{Lo: 0x3000, Hi: 0x303f, Stride: 1}, {Lo: 0xff00, Hi: 0xff60, Stride: 1}}}

// isUnspaced reports whether r belongs to a script that puts no spaces between words.
func isUnspaced(r rune) bool {
	return r > unicode.MaxLatin1 && unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, fullWidth)
}

// Sentence ends a phrase with a full stop.
func Sentence(phrase string) string { return Display.T("sentence", "text", phrase) }
