package page_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/accessibility"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/repotest/uitest"
)

// touch sends a touch event. A time of 0 stands for the present.
func (b *browser) touch(kind input.DispatchTouchEventType, at input.TimeSinceEpoch, points ...*input.TouchPoint) {
	b.Helper()
	params := input.DispatchTouchEventParams{Type: kind, Timestamp: at, TouchPoints: append([]*input.TouchPoint{}, points...)}
	if _, err := chromedp.Call(b.ctx, input.DispatchTouchEvent, params); err != nil {
		b.Fatal(err)
	}
}

// swipe performs a touch gesture from one point to another.
func (b *browser) swipe(fromX, fromY, toX, toY float64) {
	b.Helper()
	b.touch(input.DispatchTouchEventTypeTouchStart, 0, &input.TouchPoint{X: fromX, Y: fromY})
	b.touch(input.DispatchTouchEventTypeTouchMove, 0, &input.TouchPoint{X: toX, Y: toY})
	b.touch(input.DispatchTouchEventTypeTouchEnd, 0)
}

// swipeLeftOver swipes to the left across the middle of an element.
func (b *browser) swipeLeftOver(selector string) {
	b.Helper()
	y := run(b, chromedp.Evaluate[float64](fmt.Sprintf(`(({ top, bottom }) => (Math.max(top, 0) + Math.min(bottom, innerHeight)) / 2)
		(document.querySelector(%q).getBoundingClientRect())`, selector)))
	run(b, chromedp.Evaluate[bool](`window.swiped = false, addEventListener("touchend", () => { swiped = true; }, { once: true }), true`))
	b.swipe(280, y, 80, y)
	b.await(`swiped`)
}

func TestSwipeStepsOnlyWhereItHasNoOtherJob(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.resize(shortPhone)
	b.navigate(serveSite(t, nil) + "queue.html#lesson=queue,edition=2,step=5")
	expectNoStep := func(selector string) {
		t.Helper()
		before := run(b, chromedp.Evaluate[int](`place`))
		b.swipeLeftOver(selector)
		if after := run(b, chromedp.Evaluate[int](`place`)); after != before {
			t.Errorf("a swipe over %s went from step %d to %d", selector, before+1, after+1)
		}
	}

	b.tapText("#whatif", "")
	b.await(`document.querySelector(".targets")`)
	visit{b, nil, shortPhone.String()}.inspect("moves")
	expectNoStep(".targets")
	expectNoStep(".ideas")
	expectNoStep("#topology") // in view above the menu
	b.hit(kb.Escape)

	b.hit("?")
	b.await(`$("about").open`)
	expectNoStep("#about")
	b.hit(kb.Escape)

	expect(b, `Object.assign($("topology").querySelector("svg").style, { flex: "none", width: "200vw" }), true`, true)
	expectNoStep("#topology") // it now scrolls sideways

	b.hit("E")
	b.await(`bench.editor`)
	expectNoStep("#editor")
	expectNoStep("h1")
}

// TestTouchAndAccessibility steps through a run with swipes on a phone-sized screen, and checks the accessibility tree.
func TestTouchAndAccessibility(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.do(chromedp.EmulateViewport(390, 844, chromedp.EmulateMobile, chromedp.EmulateTouch))
	rec := uitest.Record(t, "queue")
	b.open(rec)
	b.swipe(300, 300, 100, 310)
	b.awaitStep(1)
	b.swipe(300, 300, 100, 310)
	b.awaitStep(2)
	b.swipe(200, 500, 205, 300) // a vertical swipe only scrolls
	b.swipe(100, 300, 300, 310)
	b.awaitStep(1)
	b.click("#view", "Sequence")

	tree, err := chromedp.Call(b.ctx, accessibility.GetFullAXTree, accessibility.GetFullAXTreeParams{})
	if err != nil {
		t.Fatal(err)
	}
	exposed := map[string]bool{}
	for _, n := range tree.Nodes {
		if !n.Ignored && n.Role != nil && n.Name != nil {
			exposed[fmt.Sprintf("%s %s", n.Role.Value, n.Name.Value)] = true
		}
	}
	for _, want := range []string{`"heading" "The queue lock"`, `"button" "Next"`, `"button" "Back"`, `"slider" "Step"`, `"region" "Sequence diagram"`,
		`"StaticText" "create lock- (ephemeral, sequential)"`, `"StaticText" "first in line, still acquiring"`} {
		if !exposed[want] {
			t.Errorf("the accessibility tree lacks %s", want)
		}
	}
}
