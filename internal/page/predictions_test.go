package page_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

// pressedChoices lists the answers that the question of an overview shows.
const pressedChoices = `[...document.querySelectorAll(".remark [aria-pressed=true]")].map(choice => choice.textContent).join("")`

// openOverviewQuestion goes to the screen of an overview that asks for the predictions.
func (b *browser) openOverviewQuestion() {
	b.Helper()
	b.await(`typeof overview === "object"`)
	run(b, chromedp.Evaluate[bool](`overview.go(overview.screens.findIndex(screen => screen.asks)), true`))
	b.await(`location.hash === address()`)
}

func TestOverviewKeepsPredictions(t *testing.T) {
	tier.Slow(t)
	site := "file://" + writeSiteFiles(t, `^(lesson|failover)\.`) + "/"
	t.Parallel() // not earlier, because writing the site changes the process's language
	b := startBrowser(t)
	b.navigate(site + "failover.html")
	b.openOverviewQuestion()
	b.hit("213")
	b.openOverviewQuestion()
	b.reload()
	b.await(pressedChoices + ` === "213"`)

	b.click("a[hreflang=zh]", "")
	b.await(`document.documentElement.lang === "zh" && ` + pressedChoices + ` === "213"`)
	run(b, chromedp.Evaluate[bool](`document.querySelectorAll("#variants a")[3].click(), true`))
	b.await(`!overview && given[0] === "3"`)

	// A second attempt starts without any of the answers.
	run(b, chromedp.Evaluate[bool](`lessonUI.markSeen(own.lesson, 0, 0, true), true`))
	b.navigate(site + "failover.html")
	b.openOverviewQuestion()
	expect(b, pressedChoices, "")
}

func TestSecondAttemptForgetsTheFirst(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		const toQuestion = `go(steps.findIndex(step => step.asks.length > 0)), hasReadOpening = true, go(place), true`
		b.navigate(site + "queue.html")
		run(b, chromedp.Evaluate[bool](toQuestion))
		b.click("#why .choices button", "c2")
		b.await(`steps.forEach((_, i) => go(i)), go(card), lessonUI.isCompleted("queue")`)

		b.navigate(site + "queue.html?answered") // asks nothing, so it is no attempt
		expect(b, `given[0]`, "c2")
		b.navigate(site + "queue.html")
		run(b, chromedp.Evaluate[bool](toQuestion))
		b.await(`location.hash === address()`)
		b.reload()
		b.await(`open(place) === 0`)
	})
}

func TestOverviewQuestionByKeys(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.open(uitest.Record(t, "failover"))
	b.openOverviewQuestion()
	b.hit(kb.ArrowDown + kb.ArrowDown + kb.Enter)
	expect(b, pressedChoices, "2")
	b.hit(kb.ArrowDown + kb.ArrowRight)
	expect(b, pressedChoices, "21")
	b.hit(kb.ArrowDown + kb.Enter)
	b.awaitText(".remarks", "Your prediction is recorded.")

	b.hit(kb.ArrowLeft + "32")
	expect(b, pressedChoices, "321")
	b.hit(kb.ArrowUp + kb.ArrowUp + "1") // the selection moves to the second run
	expect(b, pressedChoices, "311")
	b.hit("3")
	b.awaitText(".remarks", "Your prediction is recorded.")
}

// While a question is open or ahead, the picture's text has none of the facts that the picture hides.
func TestPictureTextGivesNoAnswerAway(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	const label = `document.querySelector("#topology .scene").ariaLabel`
	hidden := 0
	for _, lesson := range sampledLessons(t, 5, "outlooks") {
		rec := uitest.Record(t, lesson)
		if len(rec.Questions) == 0 {
			continue
		}
		b.navigate(site + lesson + ".html")
		layout := scene.NewLayout(rec.Trace)
		for step := range rec.StepOf(rec.Questions[len(rec.Questions)-1].Event) + 1 {
			m := momentAt(rec, step)
			outlook := layout.At(m.Cursor, m.From).Outlook
			if outlook == "" {
				continue
			}
			hidden++
			if text := run(b, chromedp.Evaluate[string](fmt.Sprintf(`given = {}, go(%d), %s`, step, label))); strings.Contains(text, outlook) {
				t.Errorf("%s, step %d: before the answer, the picture's text has %q", lesson, step+1, outlook)
			}
			answered := fmt.Sprintf(`run.asks.forEach((_, q) => { given[q] = "?"; }), go(%d), %s`, step, label)
			if text := run(b, chromedp.Evaluate[string](answered)); !strings.Contains(text, outlook) {
				t.Errorf("%s, step %d: after the answer, the picture's text lacks %q", lesson, step+1, outlook)
			}
		}
	}
	if hidden == 0 {
		t.Error("no lesson has an outlook before its question")
	}
}

// After a challenge, a lesson shows no question or answer, and passes over the step that only asks.
func TestAnsweredLessonOmitsItsQuiz(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "session-expiry.html?answered")
		const mentionsQuiz = `steps.some((_, i) => (go(i), /how many clients|The answer is/.test(document.querySelector("#why").textContent)))`
		expect(b, mentionsQuiz, false)
		expect(b, `go(2), next(), place`, 4)
	})
}
