package player

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// A question is something that a learner may ask about a lesson, with the keys that ask it.
type question struct {
	name, lesson string
	start        int    // the step at which the queue is complete
	keys         string // separated by spaces; "right" only watches, and so does not count
	// shown lists texts that the keys and the following steps must show, in this order. The texts of final must be on the
	// last step, and those of never on none after the keys.
	shown, final, never []string
}

const idleText = "Nothing more happens by itself."

var questions = []question{
	{name: "the middle waiter crashes", lesson: "queue", start: 5, keys: "f 3 c",
		shown: []string{"Its ephemeral znode remains", "next check, c3's session expires", "c4 wakes up", "c4 finds 2 znodes ahead", "c4 watches its predecessor, c2's lock-1"},
		final: []string{"c1 holds the lock.", idleText}, never: []string{"releases the lock", "now holds"}},
	{name: "the middle waiter is partitioned", lesson: "queue", start: 5, keys: "f 3 x",
		shown: []string{"t=4.0", "disconnected", "next check, c3's session expires", "c4 watches its predecessor, c2's lock-1"},
		final: []string{"c1 holds the lock.", idleText}, never: []string{"releases the lock", "now holds"}},
	{name: "the middle waiter gives up", lesson: "queue", start: 5, keys: "f 3 v",
		shown: []string{"c3 is giving up, so it deletes its lock-2", "c4 watches", "lock-1"},
		final: []string{"c1 holds the lock.", "t=0.0", idleText}, never: []string{"expires", "closes its session"}},
	{name: "two neighbours crash", lesson: "queue", start: 5, keys: "f 3 c f 2 c",
		shown: []string{"next check, c2's session expires", "deletes c3's lock-2 and notifies c4", "c4 watches", "lock-0"},
		final: []string{"c1 holds the lock.", "notifications 1", idleText}, never: []string{"now holds"}},
	{name: "the holder pauses briefly", lesson: "queue", start: 5, keys: "f p f w f u",
		shown: []string{"c1 pauses", "You have waited 2 s.", "c1 resumes"},
		final: []string{"c1 holds the lock.", "notifications 0", idleText}, never: []string{"wakes up"}},
	{name: "the holder pauses for too long", lesson: "session-expiry", start: 1, keys: "f p right right f u",
		shown: []string{"next check, c1's session expires", "c2 now holds the lock", "c1 and c2 now think they hold the lock", "c1 resumes", "session has expired"},
		final: []string{"c2 holds the lock.", idleText}},
	{name: "the holder returns in time", lesson: "session-expiry", start: 1, keys: "f x right f h",
		shown: []string{"disconnected", "reconnects"},
		final: []string{"c1 holds the lock.", idleText}, never: []string{"now holds"}},
	{name: "the crashed holder restarts", lesson: "queue", start: 5, keys: "f c f r",
		shown: []string{"c1 restarts", "lock-5", "c1 watches its predecessor, c5's lock-4", "lock-0 and notifies c2", "c2 now holds the lock"},
		final: []string{"c2 holds the lock.", idleText}},
	{name: "a latecomer arrives during a handover", lesson: "queue", start: 5, keys: "f g f n",
		shown: []string{"c6 requests the lock", "c2 now holds the lock", "lock-5", "c6 watches its predecessor, c5's lock-4"},
		final: []string{"c2 holds the lock.", idleText}},
	{name: "the leader crashes", lesson: "queue", start: 5, keys: "f S f s c",
		shown: []string{"★zk3 leader", "zk3 crashed", "zk2 wins the election", "reconnect, and their sessions have not expired"},
		final: []string{"c1 holds the lock. Next to wake: c2.", "notifications 0", idleText}},
	{name: "a majority crashes", lesson: "queue", start: 5, keys: "f S f s c f s c",
		final: []string{"zk3 crashed", "zk1 crashed", "c1", "HOLDER", "notifications 0", idleText}, never: []string{"timeout has run out", "now holds"}},
	{name: "the timeout is 4 s", lesson: "crash-ephemeral", start: 1, keys: "f T f c",
		shown: []string{"timeout=4s", "session times out in 3.31 s", "c2 now holds the lock"}},
	{name: "there are 50 clients", lesson: "herd", start: 4, keys: "f N",
		shown: []string{"n=50", "notifies 49 watchers", "get NodeExists"}},
	{name: "an operator deletes the holder's znode", lesson: "session-expiry", start: 1, keys: "f z",
		shown: []string{"admin deletes c1's lock-0, but c1 is not notified", "c1 and c2 now think they hold the lock"},
		final: []string{idleText}},
}

// variations holds the second halves of the questions that have two.
var variations = []question{
	{name: "the timeout is 30 s", lesson: "crash-ephemeral", start: 1, keys: "f U f c",
		shown: []string{"timeout=30s", "session times out in 2", "c2 now holds the lock"}},
	{name: "an operator ends a deadlock", lesson: "crash-persistent", start: 1, keys: "right f z",
		shown: []string{"c1 has crashed", "admin deletes", "c2 now holds the lock"}, final: []string{"c2 holds the lock.", idleText}},
}

func (q question) keyCount() int {
	return len(slices.DeleteFunc(strings.Fields(q.keys), func(key string) bool { return key == "right" }))
}

// openPicture opens a lesson as the command does in a window of 80 by 24.
func openPicture(t *testing.T, lesson string, step int, params ...string) *driver {
	return openPictureOf(t, uitest.Record(t, lesson, params...), step)
}

func openPictureOf(t *testing.T, rec *scenarios.Recording, step int) *driver {
	d := openRecording(t, rec, Options{NoQuiz: true})
	d.m.panes.setTopologyVisible(true)
	d.m.SetSize(80, 24)
	d.m.GoToStep(step)
	return d
}

// text returns the screen as one line, so that a sentence can be found wherever it wraps.
func (d *driver) text() string {
	return strings.Join(strings.Fields(strings.ReplaceAll(d.screen(), "│", " ")), " ")
}

func TestQuestions(t *testing.T) {
	for _, q := range slices.Concat(questions, variations) {
		t.Run(q.name, func(t *testing.T) {
			d := openPicture(t, q.lesson, q.start)
			var asking, watching []string
			for key := range strings.FieldsSeq(q.keys) {
				if d.press(key); d.m.overlay == nil {
					asking = append(asking, d.text())
				}
			}
			for watching = append(watching, d.text()); !d.m.currentBranch().atEnd(); {
				watching = append(watching, d.press("right").text())
			}
			all := strings.Join(slices.Concat(asking, watching[1:]), "\n")
			remaining := all
			for _, text := range q.shown {
				_, after, found := strings.Cut(remaining, text)
				if !found {
					t.Fatalf("not shown, or out of order: %q\n%s", text, all)
				}
				remaining = after
			}
			for _, text := range q.final {
				if !strings.Contains(d.text(), text) {
					t.Errorf("not on the last step: %q\n%s", text, d.screen())
				}
			}
			for _, text := range q.never {
				if i := slices.IndexFunc(watching, func(screen string) bool { return strings.Contains(screen, text) }); i >= 0 {
					t.Errorf("shown: %q\n%s", text, watching[i])
				}
			}
		})
	}
}

func TestQuestionsTakeFewKeys(t *testing.T) {
	short := 0
	for _, q := range questions {
		if q.keyCount() > 8 {
			t.Errorf("%s: %d keys", q.name, q.keyCount())
		}
		if q.keyCount() <= 5 {
			short++
		}
	}
	if len(questions) != 14 || short < 11 {
		t.Errorf("%d of %d questions take at most five keys, want 11 of 14", short, len(questions))
	}
}
