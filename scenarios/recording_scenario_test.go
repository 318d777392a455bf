package scenarios

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"lockstep/internal/text/textfile"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A saved branch of the queue lesson contains its faults and expectations.
func TestSaveQueueBranch(t *testing.T) {
	r := recordLesson(t, "queue", map[string]string{"n": "2"})
	b := mustBranch(t, r, FaultAt(eventAfter(t, r, trace.AcquiredMark), FaultMove, crashFault("c1")))
	b = mustBranch(t, b, FaultAt(b.Trace.Len()-30, FaultMove, fault.Fault{Kind: fault.Cut, Node: "c2", Peer: "zk"}))
	var file bytes.Buffer
	if err := b.Save(&file); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"title: The queue lock (branch)\n", "processes: 2\n", "  - start: c1\n", "  - crash: c1\n",
		"  - cut:\n      node: c2\n      from: zk\n", "expect:\n  - max_holders == ",
	} {
		if !strings.Contains(file.String(), want) {
			t.Errorf("missing %q in\n%s", want, &file)
		}
	}
}

// Save writes nothing for a run that is too long or incomplete.
func TestSaveRejectsOversizedOrIncompleteRun(t *testing.T) {
	s, err := Lesson("queue")
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(map[string]string{"n": "2000"})
	if err != nil {
		t.Fatal(err)
	}
	var file bytes.Buffer
	if err := mustRecord(t, p).Save(&file); err == nil || !strings.Contains(err.Error(), "cannot save this run as a scenario") || file.Len() > 0 {
		t.Errorf("got %v and %d bytes", err, file.Len())
	}
	stopped := &Recording{Stopped: errors.New("no holder")}
	if err := stopped.Save(&file); err == nil || file.Len() > 0 {
		t.Errorf("got %v and %d bytes", err, file.Len())
	}
}

// Any text that a scenario can contain survives saving.
func TestSaveAnyText(t *testing.T) {
	text := rapid.StringOf(rapid.OneOf(
		rapid.SampledFrom([]rune("{}=#:-?!&*%@`'\"\\|>[], \nab0~.")),
		rapid.Rune(),
	))
	herd := lessonPlan(t, "herd", nil)
	rapid.Check(t, func(rt *rapid.T) {
		p := *herd
		say := ScriptStep{Kind: Say, Text: strings.TrimRight(strings.Map(dropInvalidRune, text.Draw(rt, "said")), "\n")}
		p.Script = []ScriptStep{say}
		p.Expect = nil
		p.Text = strings.TrimRight(strings.Map(dropInvalidRune, text.Draw(rt, "text")), "\n")
		p.Card = Card{Term: "Herd effect", Means: p.Text, Hint: say.Text}
		r, err := Record(context.Background(), &p, 1, nil, nil)
		if err != nil {
			rt.Fatal(err)
		}
		var file bytes.Buffer
		if err := r.Save(&file); err != nil {
			rt.Fatalf("%v\n%+v", err, r.scenarioFile())
		}
		s, err := Parse("saved.yaml", file.Bytes())
		if err != nil {
			rt.Fatal(err)
		}
		saved, err := s.Bind(nil)
		if err != nil {
			rt.Fatal(err)
		}
		if got := saved.Script[0].Text; got != say.Text || saved.Text != p.Text ||
			saved.Card.Means != p.Text || saved.Card.Hint != say.Text {
			rt.Fatalf("want %q and %q, got %q and %q in\n%s", say.Text, p.Text, got, saved.Text, &file)
		}
	})
}

// dropInvalidRune is a mapping for strings.Map that drops the characters a scenario cannot contain.
func dropInvalidRune(r rune) rune {
	if textfile.Check(string(r)) != nil {
		return -1
	}
	return r
}
