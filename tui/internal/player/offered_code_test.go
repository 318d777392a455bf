package player

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// closeOfferedCode closes the code if the lesson has opened with it.
func (d *driver) closeOfferedCode() *driver {
	if d.m.showsOfferedCode() {
		d.press("s")
	}
	return d
}

func openQueueIn(t *testing.T, window [2]int) *driver {
	return openInWindow(t, uitest.Record(t, "queue"), window, Options{NoQuiz: true})
}

func TestLessonOpensWithItsCodeWhereThatFits(t *testing.T) {
	for _, window := range [][2]int{tier.MediumWindow, tier.LargeWindow, {200, 50}} {
		openQueueIn(t, window).expect("╭ code", "def acquire(my):", "s hide code").expectAbsent("╭ sequence diagram", "╭ queue")
	}
	for _, window := range [][2]int{tier.SmallWindow, {100, 30}, {200, 24}, {160, 14}} {
		openQueueIn(t, window).expect("s code").expectAbsent("╭ code")
	}
	openInWindow(t, uitest.Record(t, "crash-ephemeral"), tier.LargeWindow, Options{NoQuiz: true}).expect("╭ lifelines", "╭ code")
	openInWindow(t, uitest.Record(t, "discovery"), tier.LargeWindow, Options{NoQuiz: true}).expectAbsent("╭ code") // it has no lock
	inCourse := Options{NoQuiz: true, Item: course.ItemOfLesson("queue")}
	openInWindow(t, uitest.Record(t, "queue"), tier.LargeWindow, inCourse).expect("s code").expectAbsent("╭ code")
}

func TestCodeTakesNothingFromThePictureOrTheText(t *testing.T) {
	tier.Slow(t)
	inLargeWindows(t, func(t *testing.T, rec *scenarios.Recording, window [2]int) {
		with, without := openInWindow(t, rec, window, Options{NoQuiz: true}), openInWindow(t, rec, window, Options{NoQuiz: true})
		if !with.m.showsOfferedCode() {
			with.expectAbsent("╭ code")
			return
		}
		without.closeOfferedCode()
		words := func(d *driver) []string {
			above := strings.Split(d.screen(), "\n")[:d.m.bodyHeight()+d.m.explanationHeight()]
			return slices.DeleteFunc(above, func(line string) bool { return strings.Trim(line, "│ ") == "" })
		}
		with.atEveryStep(func() {
			without.m.GoToStep(with.m.currentBranch().stepIndex() + 1)
			if !slices.Equal(words(with), words(without)) {
				t.Fatalf("with the code:\n%s\nwithout:\n%s", with.screen(), without.screen())
			}
		})
	})
}

func TestKeysCloseTheOfferedCode(t *testing.T) {
	for _, key := range []string{"s", "esc"} {
		d := openQueueIn(t, tier.LargeWindow).press(key).expectAbsent("╭ code")
		d.press("right").expect("s code").expectAbsent("╭ code")
		d.press("s").expect("╭ code")
	}
	d := openQueueIn(t, [2]int{200, 50}).press("right", "right", "right", "right", "f", "3", "c").expect("├ crash c3", "╭ code")
	d.press("esc").expect("╭ code").expectAbsent("├ crash c3") // the move is the innermost thing
}

func TestKeyShowsTheCodeThatASummaryHides(t *testing.T) {
	openQueueIn(t, tier.LargeWindow).press("G").expectAbsent("╭ code").press("s").expect("╭ code")
}

func TestOfferedCodeGivesNothingAway(t *testing.T) {
	tall := [2]int{200, 70}
	for _, lesson := range []string{"article", "gone-before-watch", "predecessor-died"} {
		d := openInWindow(t, uitest.Record(t, lesson), tall, Options{NoQuiz: true}).press("d")
		d.atEveryStep(func() { d.expect("╭ code", "def acquire").expectAbsent("# ", `"""`, "\n│+ ") })
		d.press("s", "s").expect("# bug")
	}
	const answer = "deleted when the session expires"
	d := openInWindow(t, uitest.Record(t, "crash-ephemeral"), tall, Options{}).press("right").expect("what do you think?", "╭ code")
	d.expectAbsent(answer).press("enter").expect(answer)
}

func TestMenuOfMovesTakesThePlaceOfTheOfferedCode(t *testing.T) {
	openQueueIn(t, tier.LargeWindow).press("right", "f").expect("what if").expectAbsent("╭ code").press("esc").expect("╭ code")
}

func TestOfferedCodeScrollsButLeavesThePageKeys(t *testing.T) {
	d := openQueueIn(t, tier.MediumWindow).expect(" ↓").expectAbsent("def release")
	d.press(slices.Repeat([]string{"down"}, 9)...).expect("def release", "step 1/")
	d.press("pgdown").expect("step 2/")
}

func TestCodeStaysInItsColumn(t *testing.T) {
	d := openQueueIn(t, [2]int{200, 50})
	d.atEveryStep(func() { d.expect("\n│            def acquire(my):") })
}

func TestCodeHasTheColorsOfTheEditor(t *testing.T) {
	l := uitest.ColourLook(look.DarkBackground)
	view := openInWindow(t, uitest.Record(t, "queue"), tier.LargeWindow, Options{NoQuiz: true, Look: l}).m.View()
	line := "while children()"
	for _, piece := range colorLine(l, line) {
		word := strings.Trim(line[:piece.Size], " ()")
		line = line[piece.Size:]
		if word != "" && (piece.Paint(word) == word || !strings.Contains(view, piece.Paint(word))) {
			t.Errorf("the code has no colored %q:\n%s", word, view)
		}
	}
}
