package compare

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/repotest/sample"
	"lockstep/trace"
	"lockstep/tui/uitest"
)

// eachFailoverStep steps through the three runs of the failover lesson, and visits each screen before the results.
func eachFailoverStep(t *testing.T, w, h int, visit func(d *driver)) {
	t.Helper()
	opts := Options{Look: uitest.TruncationLook(), Names: [2]string{"redis", "zookeeper"},
		Third: uitest.Record(t, "failover", "service", "database"), ThirdName: "database"}
	d := &driver{t: t, Model: New(uitest.Record(t, "failover"), uitest.Record(t, "failover", "service", "zookeeper"), opts)}
	d.SetSize(w, h)
	for !d.atLastStep() {
		visit(d)
		if d.prompt != nil {
			d.press("1", "enter")
		} else {
			d.press("right")
		}
	}
}

// words returns the screen as one line without frames, so that a sentence can be found wherever it wraps.
func (d *driver) words() string {
	return strings.Join(strings.Fields(strings.ReplaceAll(d.screen(), "│", " ")), " ")
}

func TestThreeRunsReachMilestonesTogether(t *testing.T) {
	unseen := [][]string{
		{"In all three: c1 holds the lock.", "c1 sets the key", "c1 creates the sequential znode lock-0.", "c1 inserts the row"},
		{"c2 and c3 cannot set the key", "c2 watches its predecessor", "c2 and c3 cannot claim the row"},
		{"The master, r1, crashes.", "The leader, zk3, crashes.", "db crashes."},
		{"c1 cannot release the lock", "c1 releases the lock by deleting lock-0.", "c1 starts to release the lock."},
		{"it was not a committed write.", "This is a committed write.", "The row was a committed write"},
	}
	eachFailoverStep(t, 80, 24, func(d *driver) {
		isAbsent := func(text string) bool { return !strings.Contains(d.words(), text) }
		unseen = slices.DeleteFunc(unseen, func(texts []string) bool { return !slices.ContainsFunc(texts, isAbsent) })
		if d.prompt != nil {
			d.wantNoText("✗") // a crash in one run would answer the question about another
		}
	})
	if len(unseen) > 0 {
		t.Errorf("no screen has all the texts of a group in %q", unseen)
	}
}

func TestNoColumnLagsBehindTheClock(t *testing.T) {
	eachFailoverStep(t, 80, 24, func(d *driver) {
		for _, s := range d.sides {
			for _, l := range s.rec.Trace.Summary().Landmarks {
				matters := l.Mark == trace.AcquiredMark || l.Mark == trace.ReleasedMark || l.Mark == trace.FaultMark
				if matters && l.At+simultaneous < d.now() && l.Event >= s.cursor.N() {
					t.Errorf("%s has yet to show its event at %v s:\n%s", s.paramValue(), l.At, d.screen())
				}
			}
		}
	})
}

func TestNarrationCoversWhatThePictureGains(t *testing.T) {
	var told position
	eachFailoverStep(t, 80, 24, func(d *driver) {
		for i, s := range d.sides {
			skips := func(l trace.Landmark) bool { return told[i] <= l.Event && l.Event < s.shown.From }
			if s.shown.N != s.cursor.N() || slices.ContainsFunc(s.rec.Trace.Summary().Landmarks, skips) {
				t.Errorf("%s tells the events %d to %d, after %d:\n%s", s.paramValue(), s.shown.From, s.shown.N, told[i], d.screen())
			}
			told[i] = s.cursor.N()
		}
	})
}

func TestThreeColumnsOrderClientsAlike(t *testing.T) {
	client := regexp.MustCompile(`c\d`)
	eachFailoverStep(t, 80, 24, func(d *driver) {
		const clientsLine = 6
		got := strings.Join(client.FindAllString(strings.Split(d.screen(), "\n")[clientsLine], -1), " ")
		if got != "c1 c3 c2 c1 c3 c2 c1 c3 c2" {
			t.Fatalf("the clients are %s:\n%s", got, d.screen())
		}
	})
}

func TestThreeRunsSayNothingTwice(t *testing.T) {
	explanations := 0
	eachFailoverStep(t, 80, 24, func(d *driver) {
		for _, text := range []string{"c1 holds the lock.", "c2 holds the lock.", "c3 holds the lock.", "No client holds", "┃ owns",
			"Three clients need the lock.", "c1 now holds the lock.", "is about to crash."} {
			if strings.Count(d.words(), text) > 1 {
				t.Errorf("%q is repeated:\n%s", text, d.screen())
			}
		}
		explanations += strings.Count(d.words(), "It depends on whether")
	})
	if explanations != 1 {
		t.Errorf("the answer is explained %d times, want once", explanations)
	}
}

func TestThreePicturesWasteNoLines(t *testing.T) {
	sample.SkipIfShort(t)
	for _, language := range i18n.Languages() {
		restore := i18n.Use(language)
		for _, size := range [][2]int{{60, 18}, {80, 24}, {120, 36}} {
			eachFailoverStep(t, size[0], size[1], func(d *driver) {
				below := strings.Split(d.screen(), "\n")[1+titleHeight+int(d.pictureSize()):]
				if slices.ContainsFunc(below, func(line string) bool { return strings.TrimSpace(line) == "" }) {
					t.Errorf("%s, %v: a line is blank:\n%s", language, size, d.screen())
				}
				if strings.Contains(strings.Join(below, ""), uitest.TruncationMark) {
					t.Errorf("%s, %v: a text is clipped:\n%s", language, size, d.screen())
				}
			})
		}
		restore()
	}
}
