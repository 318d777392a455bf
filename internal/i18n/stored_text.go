package i18n

import (
	"cmp"
	"slices"
	"strings"
)

// storedMessages lists, by file, the key prefixes of messages that end up in traces, results or
// exported values. They are formatted in English, and [Text] translates them later.
var storedMessages = map[string][]string{
	"acts.txt":    {"finish.", "ordered.", "passed"},
	"branch.txt":  {"cutoff", "scripted"},
	"browser.txt": {"claims", "own"},
	"check.txt":   {"run.", "violation."},
	"display.txt": {"stored."},
	"faults.txt":  {"answer.", "witness."},
	"grade.txt":   {"starter"},
	"matrix.txt":  {"fault."},
	"program.txt": {"because.", "run.", "symptom.", "trigger.", "violation."},
	"recipe.txt":  {"entry."},
	"server.txt":  {"client."},
	"shell.txt":   {"plan."},
}

// Text translates stored English text, such as a lesson's title or the narration in a trace. It
// looks the text up by its content, so any text that a user has written or changed is returned as it is.
func Text(english string) string { return TextIn(Language(), english) }

// TextIn is like [Text] for a given language.
func TextIn(tag, english string) string {
	if tag == SourceLanguage {
		return english
	}
	if text, p := phrasebookOf(tag).translate(english); p != nil {
		return text
	}
	return english
}

// Choice translates an answer to a quiz question. Both arguments are in English.
func Choice(question, label string) string {
	if Language() == SourceLanguage {
		return label
	}
	book := phrasebookOf(Language())
	if _, questionPhrase := book.translate(question); questionPhrase != nil {
		// Several lessons may ask the same question. Look first in the file that translated the question, then in the
		// others.
		for _, sameFile := range []bool{true, false} {
			for _, p := range book.choices {
				if text, ok := book.apply(p, label); ok && sameFile == (p.file == questionPhrase.file) {
					return text
				}
			}
		}
	}
	return Text(label)
}

// A phrasebook finds translations by their English text.
type phrasebook struct {
	exact     map[string]*phrase
	templates []*phrase // phrases with placeholders, longest first
	choices   []*phrase
}

type phrase struct {
	translation
	file  string
	names []string // the placeholders of the English text, in order
}

var phrasebooks cache[string, *phrasebook]

func phrasebookOf(tag string) *phrasebook {
	return phrasebooks.get(tag, func() *phrasebook {
		book := &phrasebook{exact: map[string]*phrase{}}
		var all []*phrase
		load := func(file string, prefixes ...string) {
			for key, t := range translations(tag, file) {
				p := &phrase{translation: t, file: file}
				_, p.names = Expand[string](t.english)
				if strings.TrimRight(key, "0123456789.") == "choice" {
					book.choices = append(book.choices, p)
				} else if hasAnyPrefix(key, prefixes) {
					all = append(all, p)
				}
			}
		}
		for _, file := range filesIn(tag, "lessons") {
			load(file, "")
		}
		for file, prefixes := range storedMessages {
			load(file, prefixes...)
		}
		longestFirst := func(a, b *phrase) int {
			return cmp.Or(len(b.english)-len(a.english), strings.Compare(a.text, b.text), strings.Compare(a.file, b.file))
		}
		slices.SortFunc(all, longestFirst)
		slices.SortFunc(book.choices, longestFirst)
		for _, p := range all {
			if p.names == nil {
				book.exact[p.english] = p
			} else {
				book.templates = append(book.templates, p)
			}
		}
		return book
	})
}

// maxPhraseLen bounds the work spent on text from untrusted files. No translated paragraph is longer.
const maxPhraseLen = 2000

// translate returns the translation of a text and the phrase that matched. The phrase is nil if there is no
// translation.
func (b *phrasebook) translate(english string) (string, *phrase) {
	if english == "" || len(english) > maxPhraseLen {
		return "", nil
	}
	english = strings.ReplaceAll(strings.TrimRight(english, "\n "), "\n", " ")
	if p := b.exact[english]; p != nil {
		return p.text, p
	}
	if p := b.exact[english+"."]; p != nil { // a recipe's title is its docstring without the full stop
		return strings.TrimRight(p.text, ".。"), p
	}
	for _, p := range b.templates {
		if text, ok := b.apply(p, english); ok {
			return text, p
		}
	}
	if unpadded := strings.Join(strings.Fields(english), " "); unpadded != english {
		return b.translate(unpadded)
	}
	return "", nil
}

// apply translates a text that was made by filling in the phrase's English template, and reports whether the text
// matches. Each placeholder value must be a single word, a quotation or another known phrase, so that it cannot absorb
// text that a user has added.
func (b *phrasebook) apply(p *phrase, text string) (string, bool) {
	if p.names == nil {
		return p.text, text == p.english
	}
	before, template, _ := strings.Cut(p.english, "{"+p.names[0]+"}")
	text, ok := strings.CutPrefix(text, before)
	var args []string
	for i := 0; ok && i < len(p.names); i++ {
		quoted := strings.HasSuffix(before, `"`) || strings.HasSuffix(before, "“")
		rest := strings.TrimLeft(text, " ")
		padding, value := text[:len(text)-len(rest)], "" // keep the spaces that align the numbers in a summary
		if i+1 < len(p.names) {
			before, template, _ = strings.Cut(template, "{"+p.names[i+1]+"}")
			value, text, ok = strings.Cut(rest, before)
		} else {
			value, ok = strings.CutSuffix(rest, template)
		}
		if ok && !quoted && strings.Contains(value, " ") {
			value, _ = b.translate(value)
		}
		earlier, repeated := lookupArg(p.names[i], args)
		ok = ok && value != "" && (!repeated || earlier == padding+value)
		args = append(args, p.names[i], padding+value)
	}
	if !ok {
		return "", false
	}
	text, _ = Expand(p.text, args...)
	return text, true
}
