package scenarios

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/internal/repotest/tier"
)

// Narration does not depend on a client's name, even if the name is a word used in messages, commands or server
// traffic.
func TestNarrationIgnoresClientNames(t *testing.T) {
	tier.Slow(t)
	words := []string{"cause", "forward", "is", "lock", "master", "reply", "vote", "zxid"} // sorted, because some locks order clients by name
	for _, lesson := range sampleLessons(t) {
		plain := make([]string, len(words))
		for i := range plain {
			plain[i] = fmt.Sprintf("process%d", i+1)
		}
		got, want := transcriptWithNames(t, lesson, words), transcriptWithNames(t, lesson, plain)
		for i, name := range plain {
			want = strings.ReplaceAll(want, name, words[i])
		}
		if got, want = normalizeTranscript(got), normalizeTranscript(want); got != want {
			t.Errorf("%s in line %s", lesson, firstDifference(got, want))
		}
	}
}

// transcriptWithNames runs a lesson with its clients renamed, and returns the transcript and the explanation of each
// beat.
func transcriptWithNames(t *testing.T, lesson string, names []string) string {
	t.Helper()
	s, err := Lesson(lesson)
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	text := strings.Join(s.source.Lines, "\n")
	for i, name := range p.Processes {
		text = regexp.MustCompile(`\b`+name+`\b`).ReplaceAllLiteralString(text, names[i])
	}
	// A lesson that gives each client its own job has already named them all.
	text = regexp.MustCompile(`(?m)^processes: +[^ #].*$`).ReplaceAllLiteralString(text, "processes: ["+strings.Join(names[:len(p.Processes)], ", ")+"]")
	if s, err = Parse(lesson+".yaml", []byte(text)); err != nil {
		t.Fatal(err)
	}
	if p, err = s.Bind(nil); err != nil {
		t.Fatal(err)
	}
	r := mustRecord(t, p)
	var b strings.Builder
	narrator := story.Narrator{}
	b.WriteString(transcriptOf(r.Trace, narrator))
	c := r.Trace.Cursor()
	for i, from := range r.Beats {
		to := r.Trace.Len()
		if i+1 < len(r.Beats) {
			to = r.Beats[i+1]
		}
		c.Seek(to)
		b.WriteString(narrator.Explain(c, from) + "\n")
	}
	return b.String()
}

// normalizeTranscript removes the effects of names on a transcript: column padding and the order of lists.
func normalizeTranscript(text string) string {
	text = regexp.MustCompile(` +`).ReplaceAllString(text, " ")
	return regexp.MustCompile(`\[[^\]]*\]`).ReplaceAllStringFunc(text, func(list string) string {
		names := strings.Fields(strings.Trim(list, "[]"))
		slices.Sort(names)
		return fmt.Sprint(names)
	})
}
