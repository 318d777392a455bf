package sweep

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// statusWords maps the words of any view to what a learner would take them to mean. The first match applies.
var statusWords = []struct {
	meaning string
	words   *regexp.Regexp
}{
	{"crashed", regexp.MustCompile(`crashed`)},
	{"failed", regexp.MustCompile(`failed`)},
	{"mistaken", regexp.MustCompile(`(?i)stale|early|thinks`)},
	{"holding", regexp.MustCompile(`(?i)holder|holds`)},
	{"lost", regexp.MustCompile(`lost the lock`)},
	{"sessionless", regexp.MustCompile(`no session`)},
	{"waking", regexp.MustCompile(`waking`)},
	{"releasing", regexp.MustCompile(`releasing`)},
	{"acquiring", regexp.MustCompile(`acquiring|requesting`)},
	{"waiting", regexp.MustCompile(`wait|watches|retrying|subscribed|blocked|not notified`)},
}

func meaningOf(text string) string {
	for _, s := range statusWords {
		if s.words.MatchString(text) {
			return s.meaning
		}
	}
	return "idle"
}

// headlineMeanings gives the status that a message of the headline attributes to the clients in its argument "who".
var headlineMeanings = map[string]string{
	"headline.held": "holding", "headline.split": "holding", "headline.stale": "mistaken", "headline.expiring": "crashed",
	"headline.orphan": "crashed", "headline.lingering": "crashed", "outlook.notified": "waking",
	"headline.session": "crashed", "headline.session.due": "crashed",
}

// TestViewsAgree compares what the picture, the queue pane, the fault menu and the headline say about each client at
// every step that follows a fault.
func TestViewsAgree(t *testing.T) {
	tier.Slow(t)
	seen := map[string]bool{}
	for _, test := range []struct {
		lesson string
		step   int
	}{{"queue", 6}, {"herd", 5}, {"crash-persistent", 1}, {"session-expiry", 3}, {"redis-failover", 2}, {"watchdog", 7}, {"table-connection", 6}} {
		for _, x := range faultsAt(t, recordFirstEdition(t, test.lesson), test.step-1) {
			if !slices.Contains([]string{"c1", "c2", "A", "r1"}, x.fault.Move.Fault.Node) {
				continue
			}
			rec, err := x.base.Branch(t.Context(), x.fault.Move, nil)
			if err != nil {
				t.Fatal(err)
			}
			for _, s := range show(rec, "").steps {
				for _, problem := range disagreements(t, rec, s, seen) {
					t.Errorf("step %d of %v: %s", s.number, x, problem)
				}
			}
		}
	}
	for _, s := range statusWords {
		if !seen[s.meaning] {
			t.Errorf("no client was ever %s", s.meaning)
		}
	}
}

// disagreements compares the other views of a step with its picture, and adds the meanings that it meets to seen.
func disagreements(t *testing.T, rec *scenarios.Recording, s step, seen map[string]bool) (problems []string) {
	views := map[string]map[string]string{"queue pane": queueTexts(s), "fault menu": menuTexts(t, rec, s)}
	statements := headlines.parse(s.picture.Headline + " " + s.picture.Outlook)
	for _, c := range s.picture.Clients {
		meaning := meaningOf(c.Label)
		seen[meaning] = true
		differs := func(view, text string) {
			problems = append(problems, fmt.Sprintf("%s is %q (%s) in the picture, but the %s says %q", c.Name, c.Label, c.Note, view, text))
		}
		for view, texts := range views {
			text, listed := texts[c.Name]
			if listed && (meaningOf(text) != meaning || strings.Contains(text, "paused") != c.Paused) {
				differs(view, text)
			}
		}
		if _, listed := views["queue pane"][c.Name]; !listed && meaning != "idle" {
			differs("queue pane", "")
		}
		for _, readings := range statements {
			st := readings[0]
			names, _ := claim{statement: st, trial: &trial{}}.list("who")
			said, ok := headlineMeanings[st.key]
			isNotifiedWhileRunning := said == "waking" && c.Notified && c.State == scene.Active
			if ok && slices.Contains(names, c.Name) && said != meaning && !isNotifiedWhileRunning {
				differs("headline", st.text)
			}
		}
		if c.Notified && (c.State == scene.Crashed || c.State == scene.Waiting && meaning != "waking") {
			differs("symbol", "notified")
		}
	}
	return problems
}

// queueTexts returns the status of each client in the queue pane. It skips the rows of previous sessions.
func queueTexts(s step) map[string]string {
	texts := map[string]string{}
	for _, line := range s.queue {
		if len(line) == 4 && !strings.HasPrefix(line[3].Text, "previous session") {
			texts[line[1].Text] = line[3].Text
		}
	}
	return texts
}

// menuTexts returns the status of each node in the fault menu. It returns nil if a fault would take effect after the
// step's end, because the menu then describes that later moment.
func menuTexts(t *testing.T, rec *scenarios.Recording, s step) map[string]string {
	if rec.Boundary(s.End) != s.End {
		return nil
	}
	options, err := rec.OptionsAt(t.Context(), s.End)
	if err != nil {
		t.Fatal(err)
	}
	texts := map[string]string{}
	for _, g := range options.Groups {
		texts[g.Node] = g.About
	}
	return texts
}
