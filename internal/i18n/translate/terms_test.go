package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/i18n"
)

// A term is a row of the table of Chinese terms in docs/translating.md.
type term struct {
	english, chinese string
	rejected         []string // other translations, which must not be used
}

func chineseTerms(t *testing.T) (terms []term) {
	t.Helper()
	page, err := os.ReadFile(filepath.Join(repoRoot, "docs/translating.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, table, found := strings.Cut(string(page), "| English | Chinese | Not |\n| --- | --- | --- |\n")
	if !found {
		t.Fatal("docs/translating.md has no table of Chinese terms")
	}
	table, _, _ = strings.Cut(table, "\n\n")
	for row := range strings.Lines(table) {
		cells := strings.Split(row, "|")
		chinese, _, _ := strings.Cut(strings.TrimSpace(cells[2]), " ") // a remark may follow
		terms = append(terms, term{
			english:  strings.TrimSpace(cells[1]),
			chinese:  chinese,
			rejected: strings.Fields(strings.ReplaceAll(cells[3], ",", " ")),
		})
	}
	return terms
}

// pattern matches the term in English text, including its inflections, such as "crashed" and "replies".
func (t term) pattern() *regexp.Regexp {
	word := regexp.QuoteMeta(t.english)
	if stem, ok := strings.CutSuffix(word, "y"); ok {
		word = stem + "(y|ie)"
	}
	return regexp.MustCompile(`(?i)\b` + word)
}

// uses reports whether a translation has word, other than as a gloss in parentheses after the term.
func (t term) uses(translation, word string) bool {
	gloss := t.chinese + "（" + word + "）"
	return strings.Contains(strings.ReplaceAll(translation, gloss, ""), word)
}

// isSearchText reports whether an entry lists what users might type, which includes other translations on purpose.
func isSearchText(f *file, e entry) bool {
	return f.name == "synonyms.txt" || e.key == "tags" || strings.HasPrefix(e.key, "question")
}

func TestChineseUsesOneTranslationPerTerm(t *testing.T) {
	files, err := load(repoRoot, "zh")
	if err != nil {
		t.Fatal(err)
	}
	for _, term := range chineseTerms(t) {
		pattern := term.pattern()
		for _, word := range term.rejected {
			for _, f := range files {
				for _, e := range f.entries {
					if isSearchText(f, e) {
						continue
					}
					if term.uses(f.translations[e.key], word) && pattern.MatchString(e.english) {
						t.Errorf("zh/%s: %s translates %q as %s, want %s", f.name, e.key, term.english, word, term.chinese)
					}
				}
			}
		}
	}
}

func TestChineseGlossaryMatchesTermTable(t *testing.T) {
	glossary := i18n.Area("glossary")
	for _, term := range chineseTerms(t) {
		for key, english := range glossary.English() {
			name, _, _ := strings.Cut(english, " (")
			if got := glossary.In("zh").T(key); name == term.english && !strings.HasPrefix(got, term.chinese) {
				t.Errorf("the glossary translates %q as %s, want %s", name, got, term.chinese)
			}
		}
	}
}
