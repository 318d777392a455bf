package main

import (
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/i18n/helptext"
)

func TestHelpIsTranslated(t *testing.T) {
	chinese := regexp.MustCompile(`\p{Han}`)
	for _, command := range []string{"", "list", "play", "run", "shell", "challenge", "compare", "claims", "page", "new", "check"} {
		var help strings.Builder
		root := newRootCmd(&help)
		root.SetArgs(append(strings.Fields(command), "--lang", "zh", "--help"))
		if err := root.Execute(); err != nil || !strings.Contains(help.String(), "用法：\n  lockstep") {
			t.Fatalf("%s: %v\n%s", command, err, &help)
		}
		helptext.Map(help.String(), func(text string) string {
			if !chinese.MatchString(text) {
				t.Errorf("the help of %q has the English text %q", command, text)
			}
			return text
		})
	}
}
