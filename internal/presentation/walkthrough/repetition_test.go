package walkthrough_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/repotest/uitest"
	"lockstep/internal/text/cells"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// faultVerbs matches the verbs with which a script might announce a fault.
var faultVerbs = map[fault.Kind]string{
	fault.Crash:   "crashes|fails",
	fault.Restart: "restarts",
	fault.Pause:   "pauses",
	fault.Resume:  "resumes",
	fault.Heal:    "heals|ends|recovers",
	fault.Close:   "closes",
	fault.Delay:   "recovers",
}

// The terminal and the pages show the same explanation, in which a script's sentence is followed by the narration of the
// fault that it introduces.
func TestNoStepSaysAnythingTwice(t *testing.T) {
	for _, name := range scenarios.Names() {
		checkRepetitions(t, name)
		lesson, err := scenarios.Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, p := range lesson.Params {
			if p.Type == scenarios.Bool {
				checkRepetitions(t, name, p.Name, "true")
			}
		}
	}
}

func checkRepetitions(t *testing.T, name string, params ...string) {
	for i, step := range walkthrough.New(uitest.Record(t, name, params...), nil).All() {
		if sentence := repeatedSentence(step.Why); sentence != "" {
			t.Errorf("%s %v, step %d says %q twice: %s", name, params, i+1, sentence, step.Why)
		}
		if sentence := announcedFault(step); sentence != "" {
			t.Errorf("%s %v, step %d: %q only announces the fault: %s", name, params, i+1, sentence, step.Why)
		}
	}
}

// repeatedSentence returns a sentence of text with which another one begins, or "".
func repeatedSentence(text string) string {
	var sentences []string
	start := 0
	for _, end := range append(cells.SentenceEnds(text), len(text)) {
		if sentence := strings.Trim(text[start:end], " ."); sentence != "" {
			sentences = append(sentences, strings.ReplaceAll(sentence, ",", "")+" ")
		}
		start = end
	}
	slices.Sort(sentences)
	for i := 1; i < len(sentences); i++ {
		if strings.HasPrefix(sentences[i], sentences[i-1]) {
			return sentences[i-1]
		}
	}
	return ""
}

// announcedFault returns a sentence of the script that reports the fault which follows it in the same step, or "". A
// general statement, such as "A member that crashes leaves the list", is no report.
func announcedFault(step walkthrough.Step) string {
	c := step.Moment.Cursor
	for n := step.From + 1; n < step.End; n++ {
		say, e := c.At(n-1), c.At(n)
		if say.Kind != trace.Say || e.Kind != trace.Fault || faultVerbs[e.Fault] == "" {
			continue
		}
		report := regexp.MustCompile(`^(The|` + c.Trace().Name(e.Node) + `) [^.]*\b(` + faultVerbs[e.Fault] + `)\b`)
		if report.MatchString(say.Text) {
			return say.Text
		}
	}
	return ""
}
