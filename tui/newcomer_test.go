package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/repotest/uitest"
)

// firstLessons gives what each of the lessons that a user may see first must say outside the course, in that order.
var firstLessons = map[string][]string{
	"herd": {"ZooKeeper is a", "│ znode: ", "│ ephemeral znode: ", "│ watch: ", "what do you think?"},
	"queue": {"ZooKeeper is a", "│ znode: ", "│ sequential znode: ", "│ ephemeral znode: ", "│ watch: ", "what do you think?",
		"│ rechecking the queue: ", "Curator"},
	"crash-ephemeral": {"Each client has a session", "ephemeral: it lasts", "what do you think?"},
	"session-expiry":  {"Each client has a session", "ephemeral: it lasts", "what do you think?"},
}

func TestFirstLessonsDefineTheirWordsAtEveryRun(t *testing.T) {
	for lesson, texts := range firstLessons {
		home := freshHome(t)
		play := func() string {
			return startSmall(t, Play(t.Context(), lessonPlan(t, lesson), lesson, home)).storyboard()
		}
		first := play()
		if second := play(); second != first {
			t.Errorf("the second run of %s differs from the first:\n%s", lesson, second)
		}
		rest := first
		for _, text := range texts {
			_, after, found := strings.Cut(rest, text)
			if !found {
				t.Fatalf("%s lacks %q, or says it too early:\n%s", lesson, text, first)
			}
			rest = after
		}
	}
}

func TestCourseDoesNotRepeatWhatItHasDefined(t *testing.T) {
	for lesson := range firstLessons {
		seen := startAt(t, freshHome(t), "watch."+lesson).finish()
		for _, text := range []string{"ZooKeeper is a", "Each client has a session", "│ znode: ", "│ ephemeral znode: ", "│ watch: "} {
			if strings.Contains(seen, text) {
				t.Errorf("in the course, %s says %q", lesson, text)
			}
		}
	}
}

func TestLaterReleaseTakesOneSentence(t *testing.T) {
	for lesson, sentence := range map[string]string{
		"queue": "c2 releases the lock, and c3 gets it.",
		"herd":  "c2 releases the lock, 3 clients are notified, and c3 gets it.",
	} {
		screens := playAsNewUser(t, lesson).storyboard()
		if !strings.Contains(screens, "c1 releases the lock by deleting") || !strings.Contains(screens, "│ "+sentence+"  ") {
			t.Errorf("%s must explain its first release, and then say only %q:\n%s", lesson, sentence, screens)
		}
	}
}

func TestOpenOneRunOfComparison(t *testing.T) {
	d := startPlayer(t, "failover")
	d.press("right", "1-3 open")
	d.press("f", "Press 1-3 to open it")
	for range 3 {
		d.press("right")
	}
	d.press("1", "sentinel", "f what if")
	if strings.Contains(uitest.Plain(d.View()), "step 1/") {
		t.Error("the run did not open at the comparison's step")
	}
	d.press("f", "what if …")
	d.press("esc")
	d.press("q", "1-3 open")
	d.expectAfter("what if …", "f", "2")
	d.expectAfter("def ", "esc", "q", "s", "3")
}

func TestComparisonNarratesSteps(t *testing.T) {
	d := startPlayer(t, "herd")
	d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	d.press("c", "5 clients")
	d.press("right", "releases the lock")
	d.press("w", "messages (and requests) for n clients")
}
