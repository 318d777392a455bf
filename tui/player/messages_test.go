package player

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// Every message that the player uses is in the catalogue, and every message in the catalogue is used.
func TestCatalogueMatchesUsage(t *testing.T) {
	files, err := os.ReadDir(".")
	if err != nil {
		t.Fatal(err)
	}
	var all strings.Builder
	for _, f := range files {
		if strings.HasSuffix(f.Name(), ".go") && !strings.HasSuffix(f.Name(), "_test.go") {
			src, err := os.ReadFile(f.Name())
			if err != nil {
				t.Fatal(err)
			}
			all.Write(src)
		}
	}
	src := all.String()
	for _, m := range regexp.MustCompile(`format\("([a-z.]+)"`).FindAllStringSubmatch(src, -1) {
		if English[m[1]] == "" {
			t.Errorf("the catalogue has no %q", m[1])
		}
	}
	for _, b := range defaultBindings() {
		if English[b.description] == "" || b.hint != hintInHelp && English[b.description+".short"] == "" {
			t.Errorf("the catalogue has no description of key %s", b.label)
		}
	}
	for key := range English {
		binding := strings.TrimSuffix(strings.TrimSuffix(key, ".short"), ".undo")
		if !strings.Contains(src, `"`+key+`"`) && !strings.Contains(src, `"`+binding+`"`) {
			t.Errorf("message %q is unused", key)
		}
	}
}
