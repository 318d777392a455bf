package pane

import (
	"strings"
	"testing"

	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/tui/look"
)

func TestLineCanvasKeepsWidth(t *testing.T) {
	for _, text := range []string{"e\u0301", "👩‍👩‍👧", "1\ufe0f\u20e3", "\x1b[31mred", "a\tb\nc", "\xff\xfe"} {
		c := newLineCanvas(&look.Look{Signs: look.Unicode}, 6)
		c.put(1, text, look.Normal)
		if got := c.render(); look.Width(got) != 6 {
			t.Errorf("%q renders as %q, which is %d cells wide, want 6", text, got, look.Width(got))
		}
	}
}

func TestFitOrTruncate(t *testing.T) {
	m := &Moment{Look: &look.Look{Signs: look.Unicode}}
	for _, c := range []struct {
		forms []string
		w     int
		want  string
	}{
		{[]string{"exists lock-7, watch", "watch lock-7", "watch"}, 14, "watch lock-7"},
		{[]string{"c17: create fails"}, 10, "c17: crea…"},
		{[]string{"create"}, 2, ""},
	} {
		if got := m.fitOrTruncate(textForms{preferred: c.forms}, c.w); got != c.want {
			t.Errorf("fitOrTruncate(%q, %d) = %q, want %q", c.forms, c.w, got, c.want)
		}
	}
}

// TestEveryMessageHasLabel checks that every combination of message class and operation has a complete label.
func TestEveryMessageHasLabel(t *testing.T) {
	m := &Moment{Look: &look.Look{Signs: look.Unicode}, Teller: story.Teller{Catalogue: story.English}}
	for class := trace.Request; class <= trace.Hangup; class++ {
		for _, op := range append(trace.Ops(), trace.NoOp) {
			if class == trace.Notice && op != trace.NoOp && story.English["event."+op.String()] == "" {
				continue // no watch event has this type
			}
			for _, msg := range []trace.Msg{{}, {Watch: true}, {Err: "NoNode"}, {Err: "NodeExists"}, {Path: "/lock/lock-0000000001", Text: "[a b]"}} {
				msg.Class, msg.Op = class, op
				forms := m.messageLabel(&msg)
				if len(forms.preferred) == 0 {
					t.Errorf("%v %v: no label", class, op)
				}
				for i, f := range forms.all() {
					if strings.HasPrefix(f, "lane.") || strings.Contains(f, "{") {
						t.Errorf("%v %v: form %d is %q", class, op, i, f)
					}
				}
			}
		}
	}
}
