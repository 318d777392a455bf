package page_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/course"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// expect compares the value of a JavaScript expression with want.
func expect[T comparable](b *browser, expression string, want T) {
	b.Helper()
	if got := run(b, chromedp.Evaluate[T](expression)); got != want {
		b.Errorf("%s = %v, want %v", expression, got, want)
	}
}

func countExpr(selector string) string {
	return fmt.Sprintf(`document.querySelectorAll(%q).length`, selector)
}

func TestTopologyPlayback(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	rec := uitest.Record(t, "herd")
	b.open(rec)
	question := rec.StepOf(rec.Questions[0].Event)

	b.do(chromedp.SendKeys(chromedp.CSS("#speed"), "4"))
	b.tap("#play")
	expect(b, `playback.speed`, 4)
	b.awaitStep(question)
	b.awaitText("#play", "Play") // playback pauses at the question
	expect(b, countExpr(".watches:not(.legend)"), 4)
	m := momentAt(rec, question)
	asked := scene.NewLayout(rec.Trace).WithCost().At(m.Cursor, m.From)
	asked.Outlook = "" // it could give away the answer
	expect(b, `document.querySelector(".scene").ariaLabel`, asked.Text())
	expect(b, `go(0), [1, 2].map(() => ($("play").click(), $("play").textContent)).join()`, "Pause,Play")

	notified := run(b, chromedp.Evaluate[int](`run.topology.wide.frames.findIndex(f => f.text.includes("Notifying"))`))
	scrub := fmt.Sprintf(`go(0), $("place").value = %d, $("place").dispatchEvent(new Event("input")), `, notified+1)
	expect(b, scrub+`document.getAnimations().length`, 0)
	expect(b, countExpr(".client.notified"), 4)

	// In the sequence diagram, each arrow in flight ends in its recipient's column.
	b.press("t", notified)
	heads := run(b, chromedp.Evaluate[[]string](`[...document.querySelectorAll(".new .flying u")].map(u =>
		run.columns.find(c => c.x + "%" === u.style.left)?.name ?? "none")`))
	slices.Sort(heads)
	if slices.Contains(heads, "none") || !slices.Contains(heads, "c4") {
		t.Errorf("arrows in flight reach %v", heads)
	}

	b.checkFailoverComparison()
}

func TestSummaryShowsItsStep(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.open(uitest.Record(t, "session-expiry"))
	expect(b, `go(card), document.querySelector(".pictured").innerText`, "The picture shows step 6: too many holders.")
	expect(b, `document.querySelector(".scene").ariaLabel.includes("2 HOLDERS")`, true)
	expect(b, `switchView(), document.querySelector(".pictured").offsetHeight`, 0)
	expect(b, `switchView(), back(), document.querySelector(".scene").ariaLabel.includes("c2 holds the lock")`, true)
	expect(b, countExpr(".pictured"), 0)
}

// checkFailoverComparison steps through the failover lesson for every service, on a page that has no simulator.
func (b *browser) checkFailoverComparison() {
	b.open(uitest.Record(b, "failover"))
	b.do(chromedp.KeyEvent("1")) // leave the overview for its first run
	var results []*scenarios.Result
	for _, service := range []string{"redis", "zookeeper", "database"} {
		rec := uitest.Record(b, "failover", "service", service)
		results = append(results, rec.Result)
		b.awaitText("#variants [aria-current=true]", service)
		b.compare(momentAt(rec, 0))
		b.press(kb.End, len(rec.Steps()))
		b.do(chromedp.KeyEvent(kb.ArrowRight))
	}
	table := b.text(".comparison")
	for _, f := range scenarios.Figures(results...) {
		if row := normalizeSpace(f.Label + " " + strings.Join(f.Values, " ")); !strings.Contains(table, row) {
			b.Errorf("the table lacks %q: %s", row, table)
		}
	}
}

// checkIndex completes a lesson on a phone, returns to the index and uses its comparison.
func (b *browser) checkIndex(open func(string)) {
	b.do(chromedp.EmulateViewport(390, 844))
	defer b.do(chromedp.EmulateViewport(1280, 800))
	open("herd.html")
	b.finish(course.Find("watch.herd"))
	expect(b, `document.querySelector("a[href='index.html']").checkVisibility()`, true)
	open("index.html")
	b.awaitText("#progress", fmt.Sprintf("1 of %d", len(scenarios.Names())))
	b.awaitText("[data-lesson=herd]", "Completed")
	expect(b, `document.documentElement.scrollWidth <= innerWidth`, true)

	b.click("#more", "Compare")
	b.await(`document.getElementById("clients").checkVisibility()`)
	b.do(chromedp.SendKeys(chromedp.CSS("#clients"), kb.End))
	b.awaitText("#chart", "The herd effect: 25,150 messages")
	b.awaitText("#chart", "including 10,100 requests")
	b.awaitText("#chart", "The queue lock: 1,095 messages")
	b.click("#phases button", "Release")
	expect(b, countExpr("#herd .notified"), 99)
	expect(b, countExpr("#queue .notified"), 1)
	b.click("#play", "Play")
	b.await(`document.querySelector("#queue .holding[data-node=c2]")`)
}

// checkEditor types an error into the recipe, corrects it, and runs the edit.
func (b *browser) checkEditor() {
	const height = `$("editor").offsetHeight`
	b.do(chromedp.KeyEvent("E"))
	b.await(`$("editor") && bench.editor.dom.querySelector(".cm-lineNumbers") && bench.editor.dom.querySelector(".cm-line span")`)
	before := run(b, chromedp.Evaluate[int](height))
	b.do(chromedp.KeyEvent("x = missing\r")) // includes keys that are shortcuts outside the editor
	b.await(`bench.editor.dom.querySelector(".cm-lintRange-error")?.textContent === "missing"`)
	b.awaitText("#actions", "Line 1:")
	expect(b, height, before)
	b.edit("x = missing", "x = 1")
	b.awaitText(".verdict", "✓ ")
	expect(b, height, before)
	b.do(chromedp.KeyEvent(kb.Escape))
}

// BenchmarkKeyToFrame measures a key press in the browser, including style and layout but not painting.
// It also reports the CPU time of the page's main thread, which depends less on the machine's load.
func BenchmarkKeyToFrame(t *testing.B) {
	b := startLearnersBrowser(t)
	b.prefer("prefers-reduced-motion", "no-preference")
	b.open(uitest.Record(t, "herd", "n", "100"))
	if _, err := chromedp.Call(b.ctx, performance.Enable, performance.EnableParams{}); err != nil {
		t.Fatal(err)
	}
	total, before := 0.0, b.threadSeconds()
	for t.Loop() {
		total += run(b, chromedp.Evaluate[float64](`{
			const start = performance.now();
			document.body.dispatchEvent(new KeyboardEvent("keydown", { key: place < card ? "ArrowRight" : "Home", bubbles: true }));
			document.querySelector(".scene").getBBox();
			performance.now() - start;
		}`))
	}
	t.ReportMetric(total/float64(t.N), "ms/key")
	t.ReportMetric((b.threadSeconds()-before)*1000/float64(t.N), "cpu-ms/key")
}

func (b *browser) threadSeconds() float64 {
	result, err := chromedp.Call(b.ctx, performance.GetMetrics, cdp.Empty{})
	if err != nil {
		b.Fatal(err)
	}
	for _, m := range result.Metrics {
		if m.Name == "ThreadTime" {
			return m.Value
		}
	}
	b.Fatal("Chromium does not report ThreadTime")
	return 0
}
