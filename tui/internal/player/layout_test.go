package player

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// If an explanation mentions the subject of a pane, that pane is open, even on a small screen.
func TestMentionedPanesAreVisible(t *testing.T) {
	tier.Slow(t)
	subjects := map[string]*regexp.Regexp{ // keyed by pane title
		"znodes":   regexp.MustCompile(`(?i)\bznodes?\b|\bwatch(es)?\b|\block-(\S*\d|node)|/lock\b`),
		"sessions": regexp.MustCompile(`(?i)\bsessions?\b`),
		"keys":     regexp.MustCompile(`(?i)\bkeys?\b`),
		"leases":   regexp.MustCompile(`(?i)\bleases?\b|time to live`),
		"counts":   regexp.MustCompile(`(?i)\b(many|\d+) requests\b`),
		"account":  regexp.MustCompile(`\baccount\b`),
		"servers":  regexp.MustCompile(`(?i)\b(leads|leader|masters?|majority|sentinels?)\b|\b(zk|r|s)\d\b`),
	}
	mentions := map[string]int{}
	runs := map[string]*scenarios.Recording{"gc-pause fenced": uitest.Record(t, "gc-pause", "fenced", "true")}
	for _, lesson := range uitest.SampleLessons(t, "herd", "session-expiry", "redis-lock") {
		runs[lesson] = uitest.Record(t, lesson)
	}
	for lesson, rec := range runs {
		for _, size := range [][2]int{{80, 24}, {120, 40}} {
			d := openRecording(t, rec, Options{NoQuiz: true})
			d.m.SetSize(size[0], size[1])
			titles := map[string]bool{}
			for _, p := range d.m.panes.all {
				titles[p.pane.Name()] = true
			}
			titles["servers"] = len(rec.Plan.Servers) > 1 // otherwise the leader is a client
			for step := range d.m.currentBranch().steps {
				d.m.currentBranch().seekStep(step)
				// An introduction may mention znodes and leases before there are any to show.
				empty := step == 0 && len(d.m.moment().View().Claims()) == 0
				text, screen := d.m.explanation.Text(d.m.moment()), d.screen()
				for title, subject := range subjects {
					if word := subject.FindString(text); titles[title] && word != "" && !(empty && (title == "znodes" || title == "leases")) {
						mentions[title]++
						if !strings.Contains(screen, "╭ "+title+" ─") && !hasFullSidebar(d.m) {
							t.Errorf("%s at %v, step %d: the text says %q, and there is no pane %q:\n%s", lesson, size, step+1, word, title, screen)
						}
					}
				}
				screen = strings.ReplaceAll(screen, "lock-0000000000 to lock-0", "") // a definition explains the short names
				if strings.Contains(screen, "lock-0000") {
					t.Errorf("%s at %v, step %d: a znode's name is not abbreviated:\n%s", lesson, size, step+1, screen)
				}
			}
		}
	}
	for _, subject := range []string{"znodes", "sessions", "keys", "leases", "counts", "servers"} {
		if mentions[subject] == 0 {
			t.Errorf("no lesson mentions the %s", subject)
		}
	}
}

// Even at 80x24, the header shows changed parameters, real servers and the branch.
func TestHeaderIdentifiesRun(t *testing.T) {
	rec := uitest.Record(t, "leader-failover", "n", "3")
	title := func(d *driver) string {
		d.m.SetSize(80, 24)
		return strings.Split(d.screen(), "\n")[0]
	}
	for _, c := range []struct{ title, want string }{
		{title(openRecording(t, rec, Options{NoQuiz: true})), " n=3 "},
		{title(openLesson(t, "gc-pause", Options{NoQuiz: true}, "fenced", "true")), " fenced=true "},
		{title(atFirstHolder(t).crashHolder()), " ├ crash c1 "},
		{title(openLesson(t, "queue", Options{NoQuiz: true})), "The queue lock  "},
	} {
		if !strings.Contains(c.title, c.want) {
			t.Errorf("header %q does not contain %q", c.title, c.want)
		}
	}
	rec.Result.Backend = "zk"
	if got := title(openRecording(t, rec, Options{NoQuiz: true})); !strings.Contains(got, " 3 real servers ") || !strings.Contains(got, " n=3 ") {
		t.Errorf("on real servers the title bar is %q", got)
	}
}

// When a column of the sequence diagram switches to another client, the new name has a marker that the help explains.
func TestReassignedColumnIsMarked(t *testing.T) {
	name := regexp.MustCompile(`([a-z]\d+)(◀?)`)
	columns := func(d *driver) map[int][]string {
		at := map[int][]string{}
		head, _, _ := strings.Cut(strings.Split(d.screen(), "\n")[2], "││") // ignore the neighboring pane
		for _, found := range name.FindAllStringSubmatchIndex(head, -1) {
			at[len([]rune(head[:found[0]]))] = []string{head[found[2]:found[3]], head[found[4]:found[5]]}
		}
		return at
	}
	changed := 0
	for _, lesson := range []string{"leader-failover", "herd"} {
		d := openLesson(t, lesson, Options{NoQuiz: true}, "n", "12")
		d.m.SetSize(80, 24)
		for before := columns(d); !d.m.currentBranch().atEnd(); before = columns(d) {
			d.press("right")
			for x, now := range columns(d) {
				if was := before[x]; was != nil && was[0] != now[0] {
					changed++
					if now[1] == "" {
						t.Errorf("%s: a column changed from %s to %s without a marker:\n%s", lesson, was[0], now[0], d.screen())
					}
				}
			}
		}
		d.press("g").expectInHelp("◀ column previously showed another client")
	}
	if changed == 0 {
		t.Error("no column changes")
	}
}

// hasFullSidebar reports whether the step needs more panes than the three that fit in 24 lines.
func hasFullSidebar(m *Model) bool {
	const capacity = 3
	beside := m.layout()[1:]
	isSpare := func(r rect) bool { return m.geometry().sidebar().priority(r.pane) < priorityNeeded }
	return m.h == 24 && len(beside) == capacity && !slices.ContainsFunc(beside, isSpare)
}
