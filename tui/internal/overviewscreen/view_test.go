package overviewscreen

import (
	"strings"
	"testing"
	"unicode"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/tui/internal/chrome"
)

func failoverRuns(t *testing.T, params ...string) (runs []*scenarios.Recording) {
	for _, service := range []string{"redis", "zookeeper", "database"} {
		runs = append(runs, uitest.Record(t, "failover", append([]string{"service", service}, params...)...))
	}
	return runs
}

func open(runs []*scenarios.Recording, signs *look.Signs, w, h int) *Model {
	m := New(runs, Options{Look: &look.Look{Signs: signs}})
	m.SetSize(w, h)
	return m
}

// press presses keys, and returns the resulting screen.
func (m *Model) press(names string) string {
	for name := range strings.FieldsSeq(names) {
		m.Update(uitest.Key(name))
	}
	return uitest.Plain(m.View())
}

// allScreens presses Enter up to the summary.
func (m *Model) allScreens() []string {
	screens := []string{m.press("")}
	for !m.atSummary() {
		screens = append(screens, m.press("enter"))
	}
	return screens
}

func TestNothingIsCut(t *testing.T) {
	for _, params := range [][]string{nil, {"lag", "0s"}, {"lag", "10s", "down_after", "1s"}} {
		runs := failoverRuns(t, params...)
		for _, language := range []string{"en", "zh"} {
			restore := i18n.Use(language)
			for _, size := range [][2]int{{60, 18}, {60, 24}, {80, 24}, {120, 36}, {140, 40}, {120, 12}, {180, 14}} {
				for _, screen := range open(runs, look.Unicode, size[0], size[1]).allScreens() {
					lines := strings.Split(screen, "\n")
					isFullSize := size[0] >= 80 && size[1] > chrome.MinHeight
					scrollsAtFullSize := isFullSize && strings.Contains(lines[len(lines)-2], "↑/↓")
					if strings.Contains(screen, "…") || scrollsAtFullSize || len(lines) != size[1] || widest(lines) > size[0] {
						t.Errorf("%v does not fit %v:\n%s", params, size, screen)
					}
				}
			}
			restore()
		}
	}
}

func TestFiveServersFit(t *testing.T) {
	s, err := scenarios.Parse("five.yaml", []byte(`
params: {kind: {default: herd, oneof: [herd, queue, redlock]}}
beside: kind
processes: 2
world: {servers: 5}
lock: = kind
job: {hold: 1s}
script: [{start: all}, {until: ended}]
`))
	if err != nil {
		t.Fatal(err)
	}
	var runs []*scenarios.Recording
	for _, kind := range []string{"herd", "queue", "redlock"} {
		runs = append(runs, uitest.RecordScenario(t, s, "kind", kind))
	}
	screens := strings.Join(open(runs, look.Unicode, 80, 24).allScreens(), "\n")
	if strings.Contains(screens, "…") || !strings.Contains(screens, "zk5[█ c1 ██]") {
		t.Errorf("the servers do not fit:\n%s", screens)
	}
}

func TestASCII(t *testing.T) {
	for _, screen := range open(failoverRuns(t), look.ASCII, 80, 24).allScreens() {
		if strings.ContainsFunc(screen, func(r rune) bool { return r > unicode.MaxASCII }) {
			t.Errorf("not ASCII:\n%s", screen)
		}
	}
}

func TestPredictions(t *testing.T) {
	runs := failoverRuns(t)
	for _, c := range []struct{ keys, want, unwanted string }{
		{"right", "to submit your answer", "crashed"},
		{"9 enter right right right", "You answered “1”. Correct answer: “2”.", "✓"},
		{"2 right right right right", "✓ Correct: “2”.", "You answered"},
		{"2 down 3 enter end", "your prediction ✓ 2 ✓ 1 ✗ 3 (was 1)", "what do you think?"},
		{"2 enter", "Your prediction is recorded.", "Correct"},
		{"2 enter right right right", "✓ Correct", "is recorded"},
		{"esc", "why", "is recorded"},
		{"esc end", "the lock survived NO yes yes", "your prediction"},
		{"esc left", "what do you think?", "crashed"},
	} {
		screen := open(runs, look.Unicode, 80, 24).press("right right " + c.keys)
		if text := strings.Join(strings.Fields(screen), " "); !strings.Contains(text, c.want) || strings.Contains(text, c.unwanted) {
			t.Errorf("after %s, want %q and no %q:\n%s", c.keys, c.want, c.unwanted, screen)
		}
	}
}

func TestHeaderNamesTheSettings(t *testing.T) {
	runs := failoverRuns(t, "lag", "0s", "down_after", "10s")
	for _, w := range []int{60, 80, 140} {
		for _, screen := range open(runs, look.Unicode, w, 24).allScreens() {
			if header, _, _ := strings.Cut(screen, "\n"); !strings.Contains(header, "lag=0s down_after=10s") || strings.Contains(header, "service=") {
				t.Errorf("at %d columns, the header is %q", w, header)
			}
		}
	}
}

// A summary of real runs has one more row, as if the window were a line shorter.
func TestRuleGivesWayToConclusions(t *testing.T) {
	screens := open(failoverRuns(t), look.Unicode, 80, 23).allScreens()
	if summary := screens[len(screens)-1]; !strings.Contains(summary, "your prediction") || !strings.Contains(summary, "╭ WHICH TO CHOOSE") {
		t.Errorf("the table and the conclusions do not fit:\n%s", summary)
	}
}

func TestLessonTextOpensOverTheSummary(t *testing.T) {
	m := open(failoverRuns(t), look.Unicode, 80, 24)
	summary := m.press("end")
	text := m.press("i") + m.press("pgdown") + m.press("pgdown") + m.press("pgdown") + m.press("end")
	for _, want := range []string{"Three clients take turns", "How a waiter learns of a release", "What frees a crashed holder", "Redlock", "Redisson", "Curator", "Sources"} {
		if !strings.Contains(text, want) {
			t.Errorf("want %q:\n%s", want, text)
		}
	}
	for _, keys := range []string{"i", "i esc", "i q"} {
		if screen := m.press(keys); screen != summary {
			t.Errorf("after %q, want the summary:\n%s", keys, screen)
		}
	}
}

func TestSmallSummaryScrollsToItsEnd(t *testing.T) {
	if screen := open(failoverRuns(t), look.Unicode, 60, 18).press("end" + strings.Repeat(" down", 30)); !strings.Contains(screen, "low.") {
		t.Errorf("the end of the advice is missing:\n%s", screen)
	}
}
