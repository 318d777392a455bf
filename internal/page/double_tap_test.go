package page_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"lockstep/internal/course"
)

// countClicks makes each page count its clicks, even those that it then drops or that open another page.
const countClicks = `addEventListener("click", () => { sessionStorage.clicks = Number(sessionStorage.clicks ?? 0) + 1; }, true)`

// tapAgain taps a point, with a finger or as the second half of a double click. The event carries the given
// time, so the speed of the machine does not matter.
func (b *browser) tapAgain(w window, point [2]float64, at time.Time) {
	b.Helper()
	before := run(b, chromedp.Evaluate[string](`sessionStorage.clicks`))
	stamp := input.TimeSinceEpoch(float64(at.UnixMilli()) / 1000)
	if w.touch {
		b.touch(input.DispatchTouchEventTypeTouchStart, stamp, &input.TouchPoint{X: point[0], Y: point[1]})
		b.touch(input.DispatchTouchEventTypeTouchEnd, stamp)
	} else {
		for _, kind := range []input.DispatchMouseEventType{input.DispatchMouseEventTypeMousePressed, input.DispatchMouseEventTypeMouseReleased} {
			params := input.DispatchMouseEventParams{Type: kind, X: point[0], Y: point[1], Button: input.MouseButtonLeft, ClickCount: 2, Timestamp: stamp}
			if _, err := chromedp.Call(b.ctx, input.DispatchMouseEvent, params); err != nil {
				b.Fatal(err)
			}
		}
	}
	b.await(fmt.Sprintf(`sessionStorage.clicks !== %q`, before))
}

// doubleTap taps an element, waits until a condition shows that the next screen has opened, and taps the same place again. It
// returns that place.
func (b *browser) doubleTap(w window, selector, hasOpened string) [2]float64 {
	b.Helper()
	b.await(inViewExpr(selector))
	point := run(b, chromedp.Evaluate[[2]float64](inViewExpr(selector)))
	first := time.Now()
	b.tap(selector)
	b.await(hasOpened)
	b.awaitLayout()
	b.tapAgain(w, point, first.Add(150*time.Millisecond))
	return point
}

func TestDoubleTapPassesNothing(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	items := course.Chapters()[0].Items
	for _, w := range []window{smallPhone, desktop} {
		t.Run(w.String(), func(t *testing.T) {
			b := startBrowser(t)
			b.resize(w)
			b.beforeEachPage(countClicks)
			b.navigate(site + "#learned-1")
			b.doubleTap(w, "#learned-1 .onward", `location.hash === "#chapter-2"`)
			expect(b, storedPosition, "learned-1")

			b.navigate(site + "#chapter-1")
			point := b.doubleTap(w, "#chapter-1 .onward", inViewExpr(".course .onward[href]"))
			expect(b, storedPosition, items[0].ID())
			expect(b, `document.activeElement.matches(".onward")`, false)
			b.tapAgain(w, point, time.Now().Add(time.Second)) // this one is meant for Skip
			expect(b, storedPosition, items[1].ID())
			b.awaitItem(items[1])

			b.navigate(site + "session-expiry.html")
			question := run(b, chromedp.Evaluate[int](`steps.findIndex(step => step.asks.length > 0)`))
			expect(b, fmt.Sprintf(`go(neighbor(-1, %d)), true`, question), true)
			b.doubleTap(w, "#next", `document.querySelector("#why div.choices")`)
			expect(b, `place`, question)

			// A quick tap at another place is meant for what is there.
			expect(b, `$("back").scrollIntoView(), true`, true)
			b.tapAgain(w, run(b, chromedp.Evaluate[[2]float64](inViewExpr("#back"))), time.Now().Add(-time.Second))
			expect(b, fmt.Sprintf(`place < %d`, question), true)

			// Chromium's renderer can crash if the tab closes right after that tap, and the next test would share it.
			b.awaitLayout()
			b.navigate("about:blank")
		})
	}
}

// On a phone that lies sideways, the menu's close button is over Skip.
func TestDoubleTapOnDialogSkipsNothing(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.resize(phoneSideways)
	b.beforeEachPage(countClicks)
	b.navigate(serveSite(t, nil) + "session-expiry.html?course")
	expect(b, `scrollTo(0, 0), true`, true)
	b.hit("f")
	b.await(`document.querySelector(".targets")`)
	b.doubleTap(phoneSideways, "#about > form button", `!$("about").open`)
	expect(b, storedPosition, "watch.session-expiry")
}
