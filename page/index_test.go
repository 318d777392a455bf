package page_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// prefer sets a media feature, such as prefers-color-scheme.
func (b *browser) prefer(feature, value string) {
	b.Helper()
	params := emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: feature, Value: value}}}
	if _, err := chromedp.Call(b.ctx, emulation.SetEmulatedMedia, params); err != nil {
		b.Fatal(err)
	}
}

// expectCosts checks the figures under both pictures for a release among n clients.
func (b *browser) expectCosts(n int) {
	b.Helper()
	for lock, cost := range map[string][2]int{"#herd": {n - 1, 2*n - 2}, "#queue": {1, 2}} {
		want := fmt.Sprintf("Cost of one release Wakeups %d Requests %d", cost[0], cost[1])
		if got := b.text(lock + " .cost"); got != want {
			b.Errorf("%s shows %q, want %q", lock, got, want)
		}
	}
}

func TestIndexPlaysOneRelease(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.prefer("prefers-reduced-motion", "no-preference")
	b.navigate(site)
	for _, phase := range []string{"Release", "Next holder", "Wait"} {
		b.awaitText("#phases [aria-pressed=true]", phase)
		expect(b, countExpr("#comparison [aria-live=polite]"), 0)
	}
	b.do(chromedp.EmulateViewport(390, 300)) // the pictures are below the first screen
	b.awaitText("#play", "Play")
	b.do(chromedp.EmulateViewport(1280, 800))
	b.awaitText("#play", "Pause")
	b.click("#play", "Pause")
	b.awaitText("#play", "Play")

	for _, size := range [][2]int64{{390, 844}, {1366, 650}, {1280, 800}} {
		b.do(chromedp.EmulateViewport(size[0], size[1]))
		for phase := range 3 {
			expect(b, fmt.Sprintf(`document.getElementById("phases").children[%d].click(), scrollTo(0, 0), true`, phase), true)
			b.expectCosts(100)
			if n := len(strings.Fields(b.text("body"))); n >= 300 {
				t.Errorf("at %v, phase %d has %d words, want fewer than 300", size, phase, n)
			}
			expect(b, `document.getElementById("start").getBoundingClientRect().bottom <= innerHeight`, true)
			if size[0] > 800 {
				expect(b, `document.querySelector(".cost").getBoundingClientRect().bottom <= innerHeight`, true)
			}
		}
	}

	b.prefer("prefers-reduced-motion", "reduce")
	b.navigate(site + "index.html")
	b.awaitText("#phases [aria-pressed=true]", "Release")
	b.awaitText("#play", "Play")
}

func TestComparisonNeverFavorsTheHerd(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "#compare")
	const showcase = `JSON.parse(document.getElementById("showcase").textContent)`
	for i, n := range run(b, chromedp.Evaluate[[]int](showcase+".sizes")) {
		expect(b, fmt.Sprintf(`(slider => (slider.value = %d, slider.dispatchEvent(new Event("input"))))(document.getElementById("clients"))`, i), true)
		b.expectCosts(n)
		expect(b, fmt.Sprintf(`(([herd, queue]) => herd.requests[%d] > queue.requests[%[1]d])(%s.locks)`, i, showcase), true)
	}
}
