package structure

import (
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/i18n"
)

func TestPrimerMatchesGlossary(t *testing.T) {
	primer, err := os.ReadFile("../../../docs/primer.md")
	if err != nil {
		t.Fatal(err)
	}
	glossary := i18n.Area("glossary").English()
	var rows []string
	for key := range i18n.Area("glossary").In(i18n.SourceLanguage) {
		if term, ok := strings.CutSuffix(key, ".means"); ok {
			rows = append(rows, "| "+glossary.T(term)+" | "+glossary.T(key)+" |\n")
		}
	}
	slices.SortFunc(rows, func(a, b string) int { return strings.Compare(sortKey(a), sortKey(b)) })
	want := "| Term | Meaning |\n| --- | --- |\n" + strings.Join(rows, "")
	if !strings.HasSuffix(string(primer), want) {
		t.Errorf("docs/primer.md must end with this table:\n%s", want)
	}
}

// sortKey returns the term of a table row in lower case.
func sortKey(row string) string {
	term, _, _ := strings.Cut(row, " | ")
	return strings.ToLower(term)
}
