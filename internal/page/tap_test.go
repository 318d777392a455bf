package page_test

import (
	"fmt"
	"io"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

// This file clicks an element at its place on the screen, as a pointer does.

// centerExpr is a function that returns the center of the first element that matches a selector and lies within the
// window, neither clipped nor covered. It returns null if there is none.
const centerExpr = `selector => [...document.querySelectorAll(selector)].flatMap(element => {
	const { left, right, top, bottom } = element.getBoundingClientRect();
	const x = (left + right) / 2, y = (top + bottom) / 2;
	const probes = [[x, y], [left + 2, y], [right - 2, y], [x, top + 2], [x, bottom - 2]];
	return probes.every(point => element.contains(document.elementFromPoint(...point))) ? [[x, y]] : [];
})[0] ?? null`

func inViewExpr(selector string) string { return fmt.Sprintf("(%s)(%q)", centerExpr, selector) }

// revealExpr is a function that scrolls to the first visible element that matches a selector and contains a text. It gives
// that element, and no other, the attribute data-tap.
const revealExpr = `(selector, text) => {
	document.querySelector("[data-tap]")?.removeAttribute("data-tap");
	const element = [...document.querySelectorAll(selector)].find(e => e.checkVisibility() && e.innerText.includes(text));
	element?.setAttribute("data-tap", "");
	element?.scrollIntoView({ block: "center", inline: "center" });
}`

// guardExpr is a function that hides the next click from the page, unless it hits an element that matches a selector.
// The variable tapPending is true until a click does.
const guardExpr = `selector => {
	window.tapPending = true;
	addEventListener("click", event => {
		window.tapPending = !event.target.closest(selector);
		if (window.tapPending) {
			event.preventDefault();
			event.stopPropagation();
		}
	}, { capture: true, once: true });
}`

// tap waits until an element is in view, and clicks its place on the screen. It never scrolls.
func (b *browser) tap(selector string) {
	b.Helper()
	b.tapAt(selector, inViewExpr(selector))
}

// tapText scrolls to the first element that matches selector and contains text, and clicks its place on the screen.
func (b *browser) tapText(selector, text string) {
	b.Helper()
	const revealed = "[data-tap]"
	b.tapAt(revealed, fmt.Sprintf("((%s)(%q, %q), %s)", revealExpr, selector, text, inViewExpr(revealed)))
}

// tapAt waits until a JavaScript expression gives a point, and clicks there. A page can scroll or change its layout at any
// time, even between the press and the release of the button, so tapAt tries again until it hits an element that matches
// selector.
func (b *browser) tapAt(selector, pointExpr string) {
	b.Helper()
	for start := time.Now(); time.Since(start) < waitTimeout; {
		b.await("window.tapPoint = " + pointExpr)
		point := run(b, chromedp.Evaluate[[2]float64](fmt.Sprintf("(%s)(%q), tapPoint", guardExpr, selector)))
		b.do(chromedp.MouseClickXY(point[0], point[1]))
		missed, err := chromedp.Run(b.ctx, chromedp.Evaluate[bool](`window.tapPending === true`))
		isNavigating := err != nil // only a click that hits can cause that
		if isNavigating || !missed {
			return
		}
	}
	b.Fatalf("every click missed: %s\n%s", pointExpr, b.text("body"))
}

func TestTapHitsMovingElementOnce(t *testing.T) {
	t.Parallel()
	const content = `<!doctype html>
		<style>button:not([hidden]) { display: block; width: 200px; height: 50px }</style>
		<body onclick="clicked.push(event.target.id)">
		<button id="other" hidden>Other</button>
		<button id="wanted" onmousedown="%s">Wanted</button>
		<script>var clicked = []</script>`
	b := startBrowser(t)
	for _, onPress := range []string{
		"",
		"other.hidden = false", // another button takes its place
		"this.outerHTML = '<button id=wanted>Wanted</button>'", // the page draws it again
	} {
		for _, tap := range []func(){
			func() { b.tap("#wanted") },
			func() { b.tapText("button", "Wanted") },
		} {
			b.load(func(w io.Writer) error {
				_, err := fmt.Fprintf(w, content, onPress)
				return err
			})
			tap()
			if got := run(b, chromedp.Evaluate[string](`clicked.join()`)); got != "wanted" {
				t.Errorf("with %q on the press, the page got clicks on %q, want one on the button", onPress, got)
			}
		}
	}
}
