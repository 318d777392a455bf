package page_test

import (
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
)

// expectBars checks the number of bars of the chart inside an element, and its total.
func (b *browser) expectBars(parent string, bars int, total string) {
	b.Helper()
	expect(b, `document.querySelector("`+parent+` .columns").getAttribute("d").match(/M/g).length`, bars)
	if got := b.pictureText(parent); !strings.Contains(got, " "+total+" in total") {
		b.Errorf("%s shows %q, want the total %s", parent, got, total)
	}
}

func TestComparisonEndsOnTheBars(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.navigate(serveSite(t, nil) + "#compare")
	expect(b, countExpr("#chart .herd circle"), 8) // every size, from the start
	b.click("#phases button", "Total")
	b.awaitText("#ratio", "With 5 clients, the herd lock needs 1.4× as many messages")
	b.click("#presets button", "100")
	b.awaitText("#ratio", "23.0×")
	b.awaitText("#conclusion", "4,851 unnecessary, 10,100 requests")
	b.expectBars("#herd", 100, "10,100")
	b.expectBars("#queue", 100, "498")
}

func TestSummaryOfACostHasTheBars(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	for lesson, total := range map[string]string{"herd": "30", "queue": "23"} {
		b.open(uitest.Record(t, lesson))
		expect(b, countExpr(".columns"), 0)
		b.await("go(card), " + inViewExpr("#why .scene"))
		b.expectBars("#why", 5, total)
	}
	b.open(uitest.Record(t, "crash-ephemeral"))
	expect(b, "go(card), "+countExpr(".columns"), 0)
}
