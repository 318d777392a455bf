package page_test

import (
	"testing"

	"lockstep/internal/repotest/uitest"
)

const showsForecast = `[...document.querySelectorAll(".lifeline .forecast")].some(e => e.getBoundingClientRect().width > 0)`

// awaitLifelines waits until the strip has a text.
func (b *browser) awaitLifelines(text string) {
	b.Helper()
	b.await(`[...document.querySelectorAll(".lifeline text")].some(e => e.textContent.includes("` + text + `") && e.getBoundingClientRect().width > 0)`)
}

func TestLifelinesKeepAPredictionOpen(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.open(uitest.Record(t, "watchdog"))
	const forecastsBeforeAnswer = `steps.slice(0, steps.findLastIndex(s => s.asks.length) + 1).some((_, i) => (go(i), ` + showsForecast + `))`
	expect(b, forecastsBeforeAnswer, false)
	expect(b, `run.asks.forEach((ask, q) => answer(q, ask.answer)), `+forecastsBeforeAnswer, true)
}

func TestLifelinesOfALessonAndAWhatIf(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "crash-ephemeral.html#step=3")
	b.awaitLifelines("expired at 10 s")
	expect(b, `document.querySelector("#topology svg").ariaLabel.includes("expired at 10 s")`, true)

	b.navigate(site + "queue.html")
	expect(b, countExpr(".lifeline"), 0)
	expect(b, `clearTimeout(resting), location.hash = "lesson=queue,move=24+do+crash+c1", true`, true)
	b.awaitLifelines("timeout 6 s")
}
