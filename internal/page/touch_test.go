package page_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/accessibility"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"

	"lockstep/internal/repotest/uitest"
)

// swipe performs a touch gesture from one point to another.
func (b *browser) swipe(fromX, fromY, toX, toY float64) {
	b.Helper()
	touch := func(kind input.DispatchTouchEventType, points ...*input.TouchPoint) {
		_, err := chromedp.Call(b.ctx, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: kind, TouchPoints: append([]*input.TouchPoint{}, points...)})
		if err != nil {
			b.Fatal(err)
		}
	}
	touch(input.DispatchTouchEventTypeTouchStart, &input.TouchPoint{X: fromX, Y: fromY})
	touch(input.DispatchTouchEventTypeTouchMove, &input.TouchPoint{X: toX, Y: toY})
	touch(input.DispatchTouchEventTypeTouchEnd)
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
