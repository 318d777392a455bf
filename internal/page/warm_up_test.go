package page_test

import (
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// saveData turns the browser's data saver on or off. While it is on, a page does nothing in advance.
func (b *browser) saveData(isOn bool) {
	b.Helper()
	params := emulation.SetDataSaverOverrideParams{DataSaverEnabled: &isOn}
	if _, err := chromedp.Call(b.ctx, emulation.SetDataSaverOverride, params); err != nil {
		b.Fatal(err)
	}
}

// interceptDownloads counts a page's requests for the simulator in window.downloads, and fails the first window.failures of
// them. It lists the kinds of the requests to the worker in window.asked, and ignores the first window.hangs of them.
const interceptDownloads = `{
	Object.assign(window, { downloads: 0, failures: 0, hangs: 0, asked: [] });
	const append = Element.prototype.append;
	Element.prototype.append = function (...nodes) {
		const [script] = nodes;
		if (!script?.src?.endsWith("/simulator.js")) return append.apply(this, nodes);
		if (++downloads <= failures) return script.dispatchEvent(new Event("error"));
		script.addEventListener("load", () => {
			const post = Worker.prototype.postMessage;
			Worker.prototype.postMessage = function (message) {
				if (typeof message !== "string" || asked.push(JSON.parse(message).ask) > hangs) post.call(this, message);
			};
		});
		append.apply(this, nodes);
	};
}`

// passWarmUpDelay returns once the timer of a warm-up has fired, because a page's timers fire in order.
func (b *browser) passWarmUpDelay() {
	b.Helper()
	run(b, chromedp.Evaluate[bool](`setTimeout(() => { window.isLate = true; }, 600), true`))
	b.await(`window.isLate`)
}

func TestWarmUp(t *testing.T) {
	t.Parallel()
	lesson := serveSite(t, nil) + "queue.html"
	start := func(t *testing.T, settings string) *browser {
		b := startBrowser(t)
		b.saveData(false)
		b.beforeEachPage(interceptDownloads + settings)
		return b
	}
	crashWaiter := func(b *browser) {
		b.Helper()
		expect(b, `Boolean(document.querySelector("#busy")?.checkVisibility() || document.querySelector("#why .bad"))`, false)
		run(b, chromedp.Evaluate[string](`location.hash = "`+crashedWaiter+`"`))
		b.awaitMoves("crash c3")
	}

	t.Run("precedes the first request", func(t *testing.T) {
		b := start(t, "")
		b.navigate(lesson)
		b.await(`asked.length > 0`)
		crashWaiter(b)
		expect(b, `downloads + " " + asked.slice(0, 2)`, "1 ideas,open")
	})
	t.Run("gives way", func(t *testing.T) {
		b := start(t, "hangs = 1")
		b.navigate(lesson)
		b.await(`asked.length > 0`)
		crashWaiter(b)
	})
	t.Run("fails silently", func(t *testing.T) {
		b := start(t, "failures = 2")
		b.navigate(lesson)
		b.await(`downloads === 2`)
		crashWaiter(b)
	})
	t.Run("is needless after a request", func(t *testing.T) {
		b := start(t, "")
		b.navigate(lesson + crashedWaiter)
		b.awaitMoves("crash c3")
		b.passWarmUpDelay()
		expect(b, `asked.join()`, "open")
	})
	t.Run("waits until the page is visible", func(t *testing.T) {
		b := start(t, `Object.defineProperty(document, "hidden", { value: true, writable: true })`)
		b.navigate(lesson)
		b.passWarmUpDelay()
		expect(b, `downloads`, 0)
		run(b, chromedp.Evaluate[bool](`document.hidden = false, document.dispatchEvent(new Event("visibilitychange"))`))
		b.await(`asked.length > 0`)
	})
	t.Run("spares a phone", func(t *testing.T) {
		b := start(t, "")
		b.do(chromedp.EmulateViewport(390, 844, chromedp.EmulateMobile, chromedp.EmulateTouch))
		b.navigate(lesson)
		b.passWarmUpDelay()
		expect(b, `downloads`, 0)
	})
	t.Run("obeys the data saver", func(t *testing.T) {
		b := start(t, "")
		b.saveData(true)
		b.navigate(lesson)
		b.passWarmUpDelay()
		expect(b, `downloads`, 0)
	})
}
