package page_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"lockstep/internal/course"
)

// prefer sets a media feature, such as prefers-color-scheme.
func (b *browser) prefer(feature, value string) {
	b.Helper()
	params := emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: feature, Value: value}}}
	if _, err := chromedp.Call(b.ctx, emulation.SetEmulatedMedia, params); err != nil {
		b.Fatal(err)
	}
}

// expectCosts checks the figures under both pictures for a release among n clients, as far as a phase has paid them.
func (b *browser) expectCosts(n, phase int) {
	b.Helper()
	b.await(`!document.querySelector(".flight")`)
	for lock, costs := range map[string][3][2]int{"#herd": {{0, 0}, {n - 1, 1}, {n - 1, 2*n - 2}}, "#queue": {{0, 0}, {1, 1}, {1, 2}}} {
		cost := costs[phase]
		want := fmt.Sprintf("Notifications %d Requests %d", cost[0], cost[1])
		if phase == 0 { // there is no release to count yet
			want = ""
		}
		if got := b.pictureText(lock + " .bar"); got != want {
			b.Errorf("%s shows %q, want %q", lock, got, want)
		}
	}
}

// pictureText returns the texts inside the shapes that match selector.
func (b *browser) pictureText(selector string) string {
	b.Helper()
	return run(b, chromedp.Evaluate[string](fmt.Sprintf(`[...document.querySelectorAll(%q)].map(e => e.textContent).join(" ")`, selector+" text")))
}

// recordPhases makes the index collect each phase that it turns to, with the state of its live regions.
const recordPhases = `window.played = [];
new MutationObserver(() => {
	const pressed = document.querySelector("#phases [aria-pressed=true]").textContent;
	played.push(pressed + " " + document.querySelector(".narration").ariaLive);
}).observe(document.getElementById("phases"), { attributes: true, subtree: true }), true`

func TestIndexPlaysOneRelease(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.prefer("prefers-reduced-motion", "no-preference")
	b.do(chromedp.EmulateViewport(390, 300)) // the pictures are below the first screen
	b.navigate(site)
	b.awaitText("#play", "Play")
	b.awaitText("#phases [aria-pressed=true]", "Wait")
	expect(b, recordPhases, true)
	b.do(chromedp.EmulateViewport(1280, 800))
	b.await(`played.length === 2 && document.getElementById("play").textContent === "Play"`)
	expect(b, `played.join()`, "2. Release off,3. Next holder off") // the result stays, and is not announced on the way
	b.await(`!document.querySelector(".flight")`)
	for lock, woken := range map[string]string{"#herd": "99 clients", "#queue": "1 client"} {
		if got := b.pictureText(lock + " [data-key=headline]"); got != "One release wakes "+woken {
			t.Errorf("%s ends with %q", lock, got)
		}
	}
	expect(b, countExpr("#herd .client.notified"), 98)
	expect(b, countExpr("#queue .client.notified"), 0)
	expect(b, countExpr(".client.holding"), 2)
	expect(b, `(play => [1, 2].map(() => (play.click(), play.textContent)).join())(document.getElementById("play"))`, "Pause,Play")

	for _, size := range [][2]int64{{390, 844}, {1366, 650}, {1280, 800}} {
		b.do(chromedp.EmulateViewport(size[0], size[1]))
		b.awaitLayout()
		for phase := range 3 {
			expect(b, fmt.Sprintf(`document.getElementById("phases").children[%d].click(), scrollTo(0, 0), true`, phase), true)
			b.expectCosts(100, phase)
			if n := len(strings.Fields(b.text("body"))); n >= 300 {
				t.Errorf("at %v, phase %d has %d words, want fewer than 300", size, phase, n)
			}
			expect(b, `document.getElementById("start").getBoundingClientRect().bottom <= innerHeight`, true)
			if size[0] > 800 && phase > 0 {
				expect(b, `document.querySelector("[data-key=requests]").getBoundingClientRect().bottom <= innerHeight`, true)
			}
		}
	}

	b.prefer("prefers-reduced-motion", "reduce")
	b.navigate(site + "index.html")
	b.awaitText("#phases [aria-pressed=true]", "Next holder")
	b.awaitText("#play", "Play")
}

func TestComparisonNeverFavorsTheHerd(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "#compare")
	b.click("#phases button", "Next holder")
	const showcase = `JSON.parse(document.getElementById("showcase").textContent)`
	for i, n := range run(b, chromedp.Evaluate[[]int](showcase+".sizes")) {
		expect(b, fmt.Sprintf(`(slider => (slider.value = %d, slider.dispatchEvent(new Event("input"))))(document.getElementById("clients"))`, i), true)
		b.expectCosts(n, 2)
		expect(b, countExpr("#herd .notifies:not(.legend)"), n-1)
		expect(b, countExpr("#queue .notifies:not(.legend)"), 1)
		expect(b, fmt.Sprintf(`(([herd, queue]) => herd.requests[%d] > queue.requests[%[1]d])(%s.locks)`, i, showcase), true)
	}
}

func TestComparisonSurvivesReload(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	b.openItem(site, firstOf(course.Compare))
	b.click("#phases button", "Release")
	b.click("#phases button", "Total")
	b.click("#presets button", "100")
	b.reloadPage()
	b.await(`document.querySelector("#phases [aria-pressed=true]")`)
	expect(b, `document.getElementById("size").textContent`, "100")
	expect(b, `document.getElementById("total").ariaPressed`, "true")
	expect(b, onwardExpr+`.map(a => a.textContent).join()`, "Skip")
	b.click("#phases button", "Next holder") // the only phase that is left to see
	expect(b, onwardExpr+`.map(a => a.textContent).join()`, "Continue Enter")

	b.navigate(site + "index.html#compare,clients=7,step=9")
	b.await(`location.hash === "#compare,clients=5,step=4"`)
}
