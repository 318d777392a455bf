package main

import (
	"strings"
	"testing"
)

func TestLessonLinesKeepCommandsAndCode(t *testing.T) {
	const markdown = "To see the cost, try `lockstep compare herd queue`.\n\n" +
		"- An item of a list has a hanging indent.\n\nCode:\n\n" +
		"    create(\"worker-\" + my.name, EPHEMERAL)  # ends here\n"
	const want = "To see the cost, try\n`lockstep compare herd queue`.\n\n" +
		"• An item of a list has a hanging\n  indent.\n\nCode:\n\n" +
		"  create(\"worker-\" + my.name, EPHEMERAL)  # ends here"
	if got := strings.Join(lessonLines(markdown, 34), "\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
