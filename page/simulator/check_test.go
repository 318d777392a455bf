package simulator

import (
	"os"
	"strings"
	"testing"
)

// The answer survives the lesson's own run, but halts at a runtime error in one of the grader's.
func TestCheckReportsRuntimeError(t *testing.T) {
	answer, err := os.ReadFile("../../check/testdata/exercises/foreign-child.wrong-needs-only-dash.star")
	if err != nil {
		t.Fatal(err)
	}
	var s Simulator
	a := send(t, &s, Request{Ask: "lock", Link: "lesson=foreign-child", Text: string(answer)})
	a = send(t, &s, Request{Ask: "check", Link: a.Link})
	if a.Error != "" || !strings.Contains(a.message(), "Not fixed") || !strings.Contains(a.message(), "invalid literal") {
		t.Errorf("error = %q, message = %s; want a verdict that shows the runtime error", a.Error, a.message())
	}
}
