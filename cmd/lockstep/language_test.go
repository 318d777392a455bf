package main

import (
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"lockstep/internal/i18n/helptext"
)

func TestHelpIsTranslated(t *testing.T) {
	chinese := regexp.MustCompile(`\p{Han}`)
	var commands []string
	for queue := []*cobra.Command{newRootCmd(io.Discard)}; len(queue) > 0; queue = append(queue[1:], queue[0].Commands()...) {
		if queue[0].IsAvailableCommand() {
			commands = append(commands, strings.TrimPrefix(queue[0].CommandPath(), "lockstep"))
		}
	}
	for _, command := range commands {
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
		}, helpWidth)
	}
}
