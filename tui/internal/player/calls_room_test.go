package player

import (
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

var (
	blankTextRow   = regexp.MustCompile(`(?m)^│ +│$`)
	omittedForRoom = regexp.MustCompile(`\d requests? not listed`)
)

// checkRoomOfCalls checks that the step's text lists each change of the lock, and that it omits no call or reply beside a blank row.
func (d *driver) checkRoomOfCalls() {
	d.t.Helper()
	const borders = 4
	n, w, h := d.m.narration(), d.m.geometry().textWidth(), d.m.explanationHeight()
	if n.picture == nil || len(n.calls(w-borders, 1)) == 0 {
		return
	}
	box := uitest.Text(d.m.drawExplanation(w, h))
	rows := h
	for rows > 0 && !strings.Contains(unwrap(box), unwrap(uitest.Text(n.picture.Calls(n.moment, w-borders, rows)))) {
		rows--
	}
	suffers := func(loss scene.Loss) bool { return n.picture.CallRows(n.moment, loss, w-borders, rows, rows+1) > rows }
	_, definesTerm := n.fitText(w-borders, h-2)
	switch {
	case rows == 0:
		d.t.Errorf("the step has no calls:\n%s", d.screen())
	case suffers(scene.LosesChange):
		d.t.Errorf("a call that changed the lock is not listed:\n%s", d.screen())
	case suffers(scene.LosesReply) && blankTextRow.MatchString(box):
		d.t.Errorf("a call or reply is omitted beside a blank row:\n%s", d.screen())
	case suffers(scene.LosesCall) && definesTerm && !n.putsDefinitionsFirst():
		d.t.Errorf("a call is omitted beside a definition:\n%s", d.screen())
	}
}

func TestCallsAreOmittedOnlyForLackOfRoom(t *testing.T) {
	tier.Slow(t)
	runs := [][]string{{"gc-pause", "fenced", "true"}}
	for _, lesson := range uitest.SampleLessons(t) {
		runs = append(runs, []string{lesson})
	}
	for _, view := range []struct {
		language string
		window   [2]int
	}{{"en", tier.SmallWindow}, {"zh", tier.SmallWindow}, {"en", tier.LargeWindow}} {
		for _, run := range runs {
			t.Run(view.language+" "+strings.Join(run, " "), func(t *testing.T) {
				defer i18n.Use(view.language)()
				d := openAsNewUser(t, uitest.Record(t, run[0], run[1:]...), Options{NoQuiz: true}).in(view.window)
				for ; !d.m.isSummaryOpen(); d.press("right") {
					d.checkRoomOfCalls()
				}
			})
		}
	}
}

func TestCallsUseBlankRows(t *testing.T) {
	for lesson, want := range map[string]string{
		"redlock":    `c2: EVAL "compare and delete"`,
		"children":   "c2, c3, c4: earlier getChildren (watch)",
		"watchdog":   "SUBSCRIBE",
		"second-try": "c1: getChildren → [",
	} {
		t.Run(lesson, func(t *testing.T) {
			d := openAsNewUser(t, uitest.Record(t, lesson), Options{NoQuiz: true})
			var seen string
			for ; !d.m.isSummaryOpen(); d.press("right") {
				d.checkRoomOfCalls()
				seen += d.screen()
			}
			if !strings.Contains(seen, want) || omittedForRoom.MatchString(seen) {
				t.Errorf("want %q, and no omitted call:\n%s", want, seen)
			}
		})
	}
}

func TestPollThatTakesLockAndLosesReplyIsListed(t *testing.T) {
	loseReply := func(lesson string, steps int) *driver {
		d := openAsNewUser(t, uitest.Record(t, lesson), Options{NoQuiz: true})
		for range steps {
			d.press("right")
		}
		return d.press("f", "2", "d", "f", "1", "g")
	}
	loseReply("redis-lock", 3).press("right").expect("step 7/7", "→ reply lost", "→ OK")

	d := loseReply("table", 2).press("G").expect("its own row", "shown: step 6", "c2#1").expectAbsent("no rows or locks")
	d.press("left", "left").expect("c2: INSERT → reply lost")
}
