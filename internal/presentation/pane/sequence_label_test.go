package pane

import (
	"strings"
	"testing"
	"unicode/utf8"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/trace"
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
		{[]string{"exists lock-7, watch", "exists, watch", "exists"}, 14, "exists, watch"},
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
	m := &Moment{Look: &look.Look{Signs: look.Unicode}, Narrator: story.Narrator{}}
	for class := trace.Request; class <= trace.Hangup; class++ {
		for _, op := range append(trace.Ops(), trace.NoOp) {
			if class == trace.Notice && op != trace.NoOp && !i18n.Area("story").Has("event."+op.String()) {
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

// A short label may leave out a request's arguments, or the end of its name. It may not call the request something else.
func TestShortLabelsKeepTheNameOfTheRequest(t *testing.T) {
	var requests []trace.Msg
	var keys []string // of the requests that are named after their purpose
	for _, op := range trace.Ops() {
		for _, watch := range []bool{false, true} {
			requests = append(requests, trace.Msg{Class: trace.Request, Op: op, Path: "/lock", Text: op.String() + " lock", Watch: watch})
		}
	}
	for _, key := range []string{"take", "enter", "free", "leave", "renew"} {
		keys = append(keys, "lane.command."+key)
	}
	keys = append(keys, "lane.upkeep", "lane.open.again")
	nameIn := func(label string) string { return label[:strings.IndexAny(label+" ", " ,.:：")] }
	keepsName := func(long, short string) bool {
		if name := nameIn(short); look.Width(name) > utf8.RuneCountInString(name) { // Chinese has no spaces between its words
			return strings.Contains(nameIn(long), name)
		}
		return strings.HasPrefix(long, nameIn(short))
	}
	for _, language := range i18n.Languages() {
		restore := i18n.Use(language)
		m := &Moment{Look: &look.Look{Signs: look.Unicode}, Narrator: story.Narrator{Messages: story.Of(trace.New(false)).Messages}}
		var labels [][]string
		for _, request := range requests {
			labels = append(labels, m.messageLabel(&request).all())
		}
		for _, key := range keys {
			labels = append(labels, m.forms(key, "key", "lock").all())
		}
		for _, forms := range labels {
			for _, form := range forms {
				if !keepsName(forms[0], form) {
					t.Errorf("%s: %q is shortened to %q", language, forms[0], form)
				}
			}
		}
		restore()
	}
}
