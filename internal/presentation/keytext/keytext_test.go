package keytext

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/text/keys"
)

// A missing message panics in tests.
func TestEveryBindingHasWords(t *testing.T) {
	for _, language := range i18n.Languages() {
		restore := i18n.Use(language)
		for _, s := range keys.Screens() {
			for _, r := range append(CoreRows(), Rows(s)...) {
				if r.Text == "" {
					t.Errorf("%s: %v has no description in %s", s.Name, r.Keys, language)
				}
			}
			for _, a := range s.Bar {
				if hint := HintFor(s, a); hint.Key == "" || hint.Label == "" {
					t.Errorf("%s: %s has the hint %q in %s", s.Name, a, hint, language)
				}
			}
		}
		restore()
	}
}

func TestEveryMessageBelongsToTheTable(t *testing.T) {
	for key := range messages.English() {
		base, screen, isVariant := strings.Cut(key, "@")
		if strings.HasPrefix(base, "label.") || strings.HasPrefix(base, "heading.") {
			continue
		}
		uses := func(s *keys.Screen) bool {
			_, hasVariant := variantOf(s, base)
			isMeant := !isVariant || hasVariant && (s.Name == screen || s.Base != nil && s.Base.Name == screen)
			return isMeant && s.Key(keys.Action(strings.TrimSuffix(base, ".short"))) != ""
		}
		if !slices.ContainsFunc(keys.Screens(), uses) {
			t.Errorf("no screen has the action of %s", key)
		}
	}
}

var (
	reference = regexp.MustCompile(`\{key\.[^}]*\}`)
	// spelledKey matches the name of a key, or a letter where a sentence says to press one.
	spelledKey = regexp.MustCompile(`\b(Esc|esc|[Cc]trl[-+]\w|[Ff][12]|PgUp|PgDn)\b|\b[Pp]ress (Enter|Tab|Space|[^a{ ]\b|[^\w{ ])|` +
		`\bEnter (to|skips|steps|opens)\b|按 ?(Enter|Tab|[A-Za-z][^A-Za-z]|[←→↑↓]|空格|回车)`)
)

// readMessages returns the messages of a file as they are written, with their references.
func readMessages(t *testing.T, path string) i18n.Messages {
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	m, err := i18n.Parse(path, string(data))
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestMessagesSpellNoKey(t *testing.T) {
	const dir = "../../i18n/messages"
	files, _ := filepath.Glob(dir + "/*/*.txt")
	references := 0
	for _, path := range files {
		english := readMessages(t, filepath.Join(dir, i18n.SourceLanguage, filepath.Base(path)))
		for key, text := range readMessages(t, path) {
			if name := spelledKey.FindString(text); name != "" {
				t.Errorf("%s: %s spells %q; use a reference", path, key, name)
			}
			if left := reference.FindString(keys.ExpandReferences(text)); left != "" {
				t.Errorf("%s: %s has %s, which is not in the table", path, key, left)
			}
			got, want := reference.FindAllString(text, -1), reference.FindAllString(english[key], -1)
			slices.Sort(got)
			slices.Sort(want)
			if !slices.Equal(got, want) {
				t.Errorf("%s: %s has %v, but the English has %v", path, key, got, want)
			}
			references += len(got)
		}
	}
	if references == 0 {
		t.Error("found no references")
	}
}
