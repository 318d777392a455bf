package cause

import "testing"

func TestWithRetries(t *testing.T) {
	for code, want := range map[string]string{
		"delete(my.node)":                "surely(delete, my.node)",
		"if not attempt(delete, name):":  "if not surely(delete, name):",
		"sync()":                         "retry(sync)",
		"for name in attempt(children):": "for name in retry(children):",
		`sorted(children("queue"))`:      `sorted(retry(children, "queue"))`,
		"try_delete(names.get(1))":       "try_delete(names.get(1))",
		"retry(delete, name)":            "retry(delete, name)",
	} {
		if got := withRetries(code); got != want {
			t.Errorf("%s: got %s, want %s", code, got, want)
		}
	}
}

// The player and the site show a line of the advice as code if it is indented.
func TestAdviceKeepsCodeOnItsOwnLines(t *testing.T) {
	d := Diagnosis{Kind: StaleRead, Lock: Queue, Source: Source{Line: 1}}
	want := messages.T("edit.sync") + "\n  retry(sync)\n" + messages.T("lesson", "name", "stale-read")
	if got := d.Advice(); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
