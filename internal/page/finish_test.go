package page_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

func TestFinishOnPage(t *testing.T) {
	t.Parallel()
	b := openDrivable(t, desktop)
	for _, w := range []window{desktop, phone} {
		b.resize(w)
		b.visitLink(queued)
		b.hit("f3c")
		b.awaitMoves("crash c3")
		b.watch(b.pressRight)
		b.tap("#finish")
		b.awaitMoves("crash c3", "finish")
		b.awaitText("#why", "The lock kept working.")

		// The last step leads to the summary, and Back returns to the idle run.
		summary := run(b, chromedp.Evaluate[int](`card`))
		b.press(kb.ArrowLeft, summary-1)
		b.press(kb.ArrowRight, summary)
		run(b, chromedp.Evaluate[bool](`history.back(), true`))
		b.awaitMoves("crash c3")
		b.await(`awaitsMove()`)
	}
}

func TestFinishCanBeCancelledOnPage(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startWasmBrowser(t) // Cancel stops the worker, and the next one reuses its compiled module
	b.navigate(site + "queue.html?answered")
	b.visitLink(queued)
	b.hit("f3c")
	b.awaitMoves("crash c3")

	// For one request, the worker only reports progress.
	run(b, chromedp.Evaluate[bool](`(post => Worker.prototype.postMessage = function () {
		Worker.prototype.postMessage = post;
		this.onmessage({data: 4096});
	})(Worker.prototype.postMessage), true`))
	b.hit("G")
	b.awaitText("#busy", "4096 events")
	b.tapText("#busy button", "Cancel")
	b.awaitMoves("crash c3")

	b.hit("G")
	b.awaitMoves("crash c3", "finish")
}

func TestMenuLeavesControlsUncovered(t *testing.T) {
	t.Parallel()
	b := openDrivable(t, desktop)
	b.visitLink(queued)
	b.hit("f")
	b.await(menuReady)
	expect(b, `$("about").getBoundingClientRect().bottom <= $("go").getBoundingClientRect().top + 1`, true)
	b.do(chromedp.Click(chromedp.CSS("#next")))
	b.awaitStep(6) // the step between only asks a question
}
