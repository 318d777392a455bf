package page_test

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/page"
	"lockstep/internal/repotest/uitest"
)

// A link opens the step that it names, or the page explains why it cannot.
func TestDamagedLinks(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	rec := uitest.RecordEdition(t, "queue", 1, "n", "3") // these links name no edition
	b.open(rec)
	for _, c := range []struct {
		fragment string
		step     int
		warning  string
	}{
		{"lesson=queue,set=n=3,step=5.", 5, ""},
		{"lesson=queue,set=n=3,step=5),", 5, ""},
		{"lesson=queue,set=n=3,step=5>。", 5, ""},
		{"lesson=queue,set=n=3。", 1, ""},
		{"lesson%3Dqueue%2Cset%3Dn%3D3%2Cstep%3D5", 5, ""},
		{"lesson%253Dqueue%252Cset%253Dn%253D3%252Cstep%253D5", 5, ""},
		{"lesson=queue%2cset=n%3D3%2cstep=5%22", 5, ""},
		{"step=5,lesson=queue,set=n=3", 5, ""},
		{"step=5", 5, ""},
		{"step=999", len(rec.Steps()) + 1, "step 999"},
		{"step=0", 1, "invalid step"},
		{"step=5x", 1, "invalid step"},
		{"step=5%", 1, "invalid step"},
		{"step=", 1, "invalid step"},
		{"lesson=herd,step=5", 1, "one run"},
	} {
		step := run(b, chromedp.Evaluate[int](fmt.Sprintf(`go(2); history.replaceState(null, "", %q);
			dispatchEvent(new PopStateEvent("popstate")); place + 1`, "#"+c.fragment)))
		warning := run(b, chromedp.Evaluate[string](`document.querySelector("#why > p.bad")?.textContent ?? ""`))
		if step != c.step || !strings.Contains(warning, c.warning) || c.warning == "" && warning != "" {
			t.Errorf("#%s opens step %d with warning %q; want step %d and %q", c.fragment, step, warning, c.step, c.warning)
		}
	}
}

func TestSourcesAreLinked(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	rec := uitest.Record(t, "queue", "n", "3")
	s := *rec.Plan.Scenario
	s.Sources, rec.Plan.Scenario = []string{"https://example.org/one", "javascript:void(0)"}, &s
	b.open(rec)
	b.press("i", 0)
	links := run(b, chromedp.Evaluate[string](`[...document.querySelectorAll(".sources a")].map(a => a.href).join()`))
	if text := b.text(".sources"); text != strings.Join(s.Sources, " ") || links != s.Sources[0] {
		t.Errorf("the sources are %q, with links to %q", text, links)
	}
}

// The delayed update of the address bar must not undo a navigation.
func TestPendingAddressUpdate(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.open(uitest.Record(t, "queue", "n", "3"))
	got := run(b, chromedp.Evaluate[string](`setTimeout = f => { self.pending = f; };
		go(2); self.delayed = pending; location.hash = own.link + ",step=5"; delayed(); location.hash`))
	if !strings.HasSuffix(got, ",step=5") {
		t.Errorf("the address is %q, want step 5", got)
	}
}

func TestEscapeReturnsToTheBranch(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "queue.html?answered")
		for _, link := range []string{"lesson=queue,step=5", "lesson=queue,edition=2,step=7", "lesson=queue,set=n=3,step=5"} {
			b.visitLink(link)
			b.hit("f3c")
			b.awaitMoves("crash c3")
			b.hit("fn")
			b.awaitMoves("crash c3", run(b, chromedp.Evaluate[string](`run.link.includes("n=3") ? "c4 arrives" : "c6 arrives"`)))
			b.escape()
			b.await(`!run.moves && !awaited`)
			expect(b, `address()`, "#"+link)
		}
	})
}

func TestExportedPageOpensAtItsStep(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	for _, lesson := range []string{"queue", "failover"} {
		b.load(func(w io.Writer) error { return page.Write(b.ctx, w, uitest.Record(t, lesson), 7, false) })
		expect(b, `!overview && place + 1`, 7)
		b.press(kb.Home, 0)
		b.await(`location.hash === address()`)
		b.reload()
		expect(b, `place`, 0)
	}
}

func TestEveryKindOfLinkSurvivesPunctuation(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	for _, c := range []struct{ link, selector, text string }{
		{"challenge-persistent.html#c1.request.", "#score", "moves: 1"},
		{"challenge-queue.html#c1.request)>。", "#score", "moves: 1"},
		{"shell.html#shell=4jI0ULBTSC5KTSxJVdBP5AIEAAD__w>。", "#output", "Created /a"},
		{"index.html#chapter-3).", ".screen.open", "Chapter 3"},
		{"session-expiry.html?course.", courseBar, "Chapter 5"},
	} {
		b.navigate(site + c.link)
		b.awaitText(c.selector, c.text)
	}
}

func TestForeignParametersChangeNothing(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	const hasBar = `document.querySelector("` + courseBar + `") !== null`
	for _, c := range []struct{ link, condition string }{
		{"herd.html?course&utm_source=x", hasBar},
		{"herd.html?utm_source=x&course=", hasBar},
		{"herd.html?course?utm_source=x", hasBar},
		{"herd.html?utm_campaign=course&course=cs101", "!(" + hasBar + `) && location.search.includes("cs101")`},
		{"herd.html?answered&utm_source=x", `skipsQuiz()`},
		{"queue.html?course#edition=2,step=3&utm_source=x", `place === 2`},
		{"queue.html?course#edition=2,step=2&utm_source=x", `place === 1`}, // only the fragment changes
		{"finale.html?fbclid=x&finale", `isFinale()`},
		{"given-up.html?exercise&utm_source=x", hasBar},
		{"task-tree.html?course&utm_source=x", hasBar},
		{"challenge-no-lock.html?course&utm_source=x", hasBar},
		{"index.html#chapter-3?utm_source=x", `document.querySelector("#chapter-3.open") !== null`},
	} {
		b.navigate(site + c.link)
		b.awaitLayout()
		if !run(b, chromedp.Evaluate[bool](c.condition)) {
			t.Errorf("at %s, this is false: %s", c.link, c.condition)
		}
	}
}

func TestRefusedChallengeLinkLeavesAGame(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	b.navigate(site + "challenge-persistent.html#c1.request")
	b.awaitText("#score", "moves: 1")
	run(b, chromedp.Evaluate[bool](`location.hash = "c9.crash", true`))
	b.awaitText("#status", "is not possible")
	b.awaitText("#score", "moves: 0")
	b.click("#choices button", "c2")
	b.awaitText("#log", "c2 acquires the lock")
}
