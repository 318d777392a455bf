package pane_test

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course/matrix"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// TestExplanationTranscripts compares the explanation of every beat of every lesson with golden files.
func TestExplanationTranscripts(t *testing.T) {
	cases := [][]string{{"predecessor-died", "fixed", "true"}, {"former-session", "fixed", "true"}, {"stale-read", "fixed", "true"}, {"redlock-slow", "fixed", "true"}, {"silent-partition", "fixed", "true"}}
	for _, lesson := range scenarios.Names() {
		cases = append(cases, []string{lesson})
	}
	for _, c := range cases {
		name := strings.Join(c, "-")
		t.Run(name, func(t *testing.T) {
			r := uitest.Record(t, c[0], c[1:]...)
			var got bytes.Buffer
			for beat := 0; beat <= len(r.Beats); beat++ {
				m := uitest.At(r, beat)
				fmt.Fprintf(&got, "%2d  %7s  %s\n", beat, m.Now(), m.Narrator.Explain(m.Cursor, m.From))
			}
			if strings.ContainsAny(got.String(), "{}") || strings.Contains(got.String(), "why.") {
				t.Errorf("a sentence has an unfilled placeholder:\n%s", got.String())
			}
			file := filepath.Join("testdata", "why", name+".txt")
			if *update {
				if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
					t.Fatal(err)
				}
				if err := os.WriteFile(file, got.Bytes(), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			want, err := os.ReadFile(file)
			if err != nil {
				t.Fatalf("%v; run make generate", err)
			}
			if !bytes.Equal(got.Bytes(), want) {
				t.Errorf("differs from %s (run make generate if that is intended):\n%s", file, got.String())
			}
		})
	}
}

// When stepping by single events, every step has an explanation with no unfilled placeholders.
func TestEveryEventHasExplanation(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range scenarios.Names() {
		r := uitest.Record(t, lesson)
		m := uitest.At(r, 0)
		for {
			m.From = m.Cursor.N()
			if _, ok := m.Cursor.Next(); !ok {
				break
			}
			text := m.Narrator.Explain(m.Cursor, m.From)
			if text == "" || strings.ContainsAny(text, "{}") || strings.Contains(text, "why.") {
				t.Errorf("%s, event %d: %q", lesson, m.From, text)
			}
		}
	}
}

// Explanations are complete for every value of a lesson's boolean and enumerated parameters.
func TestExplanationForEveryParameterValue(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range scenarios.Names() {
		s, err := scenarios.Lesson(lesson)
		if err != nil {
			t.Fatal(err)
		}
		for _, p := range s.Params {
			choices := p.OneOf
			if p.Type == scenarios.Bool {
				choices = []any{true, false}
			}
			for _, value := range choices {
				r := uitest.Record(t, lesson, p.Name, fmt.Sprint(value))
				for beat := 0; beat <= len(r.Beats); beat++ {
					m := uitest.At(r, beat)
					text := pane.NewWhy().Text(m)
					if text == "" || strings.ContainsAny(text, "{}") || strings.Contains(text, "why.") {
						t.Errorf("%s, %s=%v, beat %d: %q", lesson, p.Name, value, beat, text)
					}
				}
			}
		}
	}
}

// The lock and fault matrix covers explanations that no lesson reaches.
func TestExplanationForFaultMatrix(t *testing.T) {
	s, err := matrix.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		lock, fault string
		want        []string
		unwanted    string
	}{
		{"queue", "restart", []string{"With zk3 down, none of the 3 servers is running."}, "only 0"},
		{"redlock", "restart", []string{"Losing r5 leaves 0 of 5 masters",
			"c1 tries to release the lock, but no master replies in time.",
			"c1's key on r1, r2, r3, r4 and r5 expires after its TTL of 6 s."}, "its key no longer exists on any master"},
		{"redis", "restart", []string{"r2 crashes"}, "The master keeps serving"},
		{"redis", "leader-crash", []string{"r2 is promoted to master. The new master has a copy of c1's key."}, "never received"},
		{"redisson", "lost-reply", []string{"c1 acquired the lock more than once, so this release only decrements its hold count.",
			"c1 releases the lock, and the server publishes a message to c2 and c3."}, "leave or free"},
		{"redisson", "holder-cut", []string{"c1's lease expires in 4.74 s."}, "has not changed"},
		{"redisson", "clock-jump", []string{"c2 now holds the lock."}, "blocked by its own keys"},
	} {
		p, err := s.Bind(map[string]string{"lock": c.lock, "fault": c.fault})
		if err != nil {
			t.Fatal(err)
		}
		r, err := scenarios.Record(t.Context(), p, 1, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for beat := 2; beat <= len(r.Beats); beat++ {
			m := uitest.At(r, beat)
			got += m.Narrator.Explain(m.Cursor, m.From) + "\n"
		}
		for _, sentence := range c.want {
			if !strings.Contains(got, sentence) {
				t.Errorf("%s, %s: missing %q:\n%s", c.lock, c.fault, sentence, got)
			}
		}
		if strings.Contains(got, c.unwanted) {
			t.Errorf("%s, %s: unexpected %q:\n%s", c.lock, c.fault, c.unwanted, got)
		}
	}
}

// An explanation that does not fit is cut at a sentence boundary and ends with an ellipsis.
func TestExplanationTruncatesAtSentence(t *testing.T) {
	r := uitest.Record(t, "queue")
	m := firstBeat(t, r, func(m *pane.Moment) bool { return strings.Contains(m.Reasons().String(), "c1 creates") })
	got := uitest.Text(pane.NewWhy().View(m, 60, 1))
	if want := "c1 creates the sequential znode lock-0. …"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// After any fault injected halfway through a run, every event has an explanation. After a sample of them, every pane
// still renders.
func TestPanesAfterEveryFault(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range []string{"queue", "herd", "crash-persistent", "redis-lock"} {
		r := uitest.Record(t, lesson)
		options, err := r.OptionsAt(context.Background(), r.Trace.Len()/2)
		if err != nil {
			t.Fatal(err)
		}
		kinds := map[string]bool{}
		faults := options.Faults()
		drawn := tier.Sample(t, 3, tier.Range(0, len(faults)-1), lesson)
		for i, o := range faults {
			branch, err := r.Branch(context.Background(), o.Move, nil)
			if err != nil {
				t.Fatalf("%s: %s: %v", lesson, o.Text, err)
			}
			kinds[strings.Fields(o.Text)[0]] = true
			isDrawn := slices.Contains(drawn, i)
			m := uitest.At(branch, 0)
			m.Cursor.Seek(options.At)
			for {
				m.From = m.Cursor.N()
				if _, ok := m.Cursor.Next(); !ok {
					break
				}
				text := m.Narrator.Explain(m.Cursor, m.From)
				if text == "" || strings.ContainsAny(text, "{}") || strings.Contains(text, "why.") {
					t.Errorf("%s: %s, event %d: %q", lesson, o.Text, m.From, text)
				}
				if !isDrawn {
					continue
				}
				for _, p := range newPanes() {
					uitest.CheckSize(t, strings.Join(p.View(m, 50, 7), "\n"), 50, 7)
				}
			}
		}
		if len(kinds) < 3 {
			t.Errorf("%s: too few kinds of fault: %v", lesson, kinds)
		}
	}
}
