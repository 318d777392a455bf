package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// forEachEnglishMessage calls visit with every message in the English files, including the singular forms.
func forEachEnglishMessage(t *testing.T, visit func(name, english string)) {
	t.Helper()
	files, err := filepath.Glob("../messages/en/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("no message files: %v", err)
	}
	message := regexp.MustCompile(`(?m)^([^#\s]+) = (.*(?:\n[ \t]+.*)*)`)
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range message.FindAllStringSubmatch(string(text), -1) {
			visit(filepath.Base(file)+": "+m[1], strings.Join(strings.Fields(m[2]), " "))
		}
	}
}

// One thing has one name, so that a reader can match a count with the picture and the narration.
func TestEnglishHasOneLabelForEachThing(t *testing.T) {
	oldLabels := map[string]*regexp.Regexp{
		"notification": regexp.MustCompile(`(?i)\b(watch[ -]events?|wake-?ups?)\b`),
		"code":         regexp.MustCompile(`(?i)^(source|recipe):?$`),
	}
	// Placeholders are not displayed, and these bugs have standard names.
	exempt := regexp.MustCompile(`(?i)\{[^}]*\}|(lost|missed|miss the|spurious) wakeup`)
	forEachEnglishMessage(t, func(name, english string) {
		isSearchText := strings.HasPrefix(name, "synonyms.txt") || strings.HasSuffix(name, ".when")
		if isSearchText {
			return
		}
		for want, old := range oldLabels {
			if found := old.FindString(exempt.ReplaceAllString(english, "")); found != "" {
				t.Errorf("%s says %q, want %q", name, found, want)
			}
		}
	})
}
