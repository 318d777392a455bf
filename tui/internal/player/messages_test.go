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
	for _, m := range regexp.MustCompile(`(?:format|phraseOf)\((?:l, |\w+\.look, )?"([a-z.]+)"`).FindAllStringSubmatch(src, -1) {
		if msg.English()[m[1]] == "" {
			t.Errorf("the catalogue has no %q", m[1])
		}
	}
	for key := range msg.English() {
		if !strings.Contains(src, `"`+key+`"`) {
			t.Errorf("message %q is unused", key)
		}
	}
}
