package page_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/page/pagedata"
	"lockstep/internal/presentation/scene/overview"
	"lockstep/internal/repotest/uitest"
)

func TestFailoverOpensOnItsOverview(t *testing.T) {
	t.Parallel()
	rec := uitest.Record(t, "failover")
	_, runs, err := pagedata.Compare(t.Context(), rec, nil)
	if err != nil {
		t.Fatal(err)
	}
	b := startBrowser(t)
	b.do(chromedp.EmulateViewport(390, 844))
	b.open(rec)
	for i, screen := range overview.New(runs).Screens {
		b.awaitText("#all output", fmt.Sprintf("%d / 9 · %s s", i+1, screen.At))
		for _, note := range screen.Notes {
			b.awaitText(".remarks", note.Text)
		}
		expect(b, `document.documentElement.scrollHeight <= innerHeight && document.documentElement.scrollWidth <= innerWidth`, true)
		if screen.Asks {
			expect(b, countExpr(".has-lock"), 5)
			b.hit("213")
			b.awaitText(".remarks", "Your prediction is recorded.")
		} else {
			b.hit(kb.ArrowRight)
		}
	}
	b.awaitText("#all output", "9 / 9")
	for _, row := range []string{"the lock survived NO yes yes", "waiter polls is notified polls", "your prediction ✓ 2 ✓ 1 ✗ 3 (was 1)"} {
		if table := b.text("#all table"); !strings.Contains(table, row) {
			t.Errorf("the table lacks %q: %s", row, table)
		}
	}
	b.awaitText(".remarks", "Which to choose")

	// A link names a step of the Redis run.
	expect(b, `clearTimeout(resting), location.hash = "lesson=failover,edition=2,step=9", true`, true)
	b.awaitStep(8)
	expect(b, countExpr("#all"), 0)
	expect(b, `clearTimeout(resting), document.querySelector("#variants a").click(), true`, true)
	b.awaitText("#all output", "1 / 9")
}

func TestOverviewSummaryOpensAtItsColumnNames(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.open(uitest.Record(t, "failover"))
	// The default action of End scrolls the page some frames later, which the position alone would seldom show.
	expect(b, `addEventListener("keydown", event => { window.browserScrolls = !event.defaultPrevented; }), true`, true)
	for _, w := range []window{shortPhone, smallPhone, phoneSideways} {
		b.resize(w)
		b.hit(kb.Home)
		b.awaitLayout()
		b.hit(kb.End)
		b.awaitText("#all output", "9 / 9")
		expect(b, `browserScrolls`, false)
		if top := run(b, chromedp.Evaluate[float64](`document.querySelector("#all tr").getBoundingClientRect().top`)); top < 0 {
			t.Errorf("at %v, the column names start %.0f px above the screen", w, -top)
		}
	}
}

func TestOverviewNamesItsSettings(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.open(uitest.Record(t, "failover", "lag", "0s"))
	b.awaitText("#all output", "lag=0s")
}

func TestComparisonHeaderFitsAPhone(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.do(chromedp.EmulateViewport(390, 844))
	b.navigate(serveSite(t, nil) + "index.html#compare")
	b.await(`document.querySelector("#compare.open")`)
	const gap = `document.querySelector("#languages").getBoundingClientRect().left - document.querySelector(".home").getBoundingClientRect().right`
	expect(b, gap+" >= 8", true)
}
