package page_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/systeminfo"
	"github.com/chromedp/chromedp"
)

// A firstWait is the wait for the first answer of a page's simulator.
type firstWait struct {
	name    string
	from    string        // the page that the learner is reading
	reading time.Duration // before the wait, while the page warms its simulator up
	action  string        // JavaScript that starts the wait
	arrived string        // the condition that ends it
}

var firstWaits = []firstWait{
	{"menu", "queue.html#" + queued, 5 * time.Second, `document.getElementById("whatif").click()`, menuReady},
	{"what-if", "queue.html", 5 * time.Second, fmt.Sprintf(`location.hash = %q`, crashedWaiter), `run.moves && !awaited`},
	{"editor", "crash-persistent.html", 5 * time.Second, `edit()`, `bench.editor`},
	{"editor-at-once", "crash-persistent.html", 0, `edit()`, `bench.editor`},
}

// A waitCost is measured in milliseconds. The CPU time is that of all of the browser's processes.
type waitCost struct{ elapsed, cpu float64 }

// cpuSeconds returns the CPU time of each process of the browser, by its ID.
func (b *browser) cpuSeconds() map[int64]float64 {
	b.Helper()
	result, err := chromedp.CallBrowser(b.ctx, systeminfo.GetProcessInfo, cdp.Empty{})
	if err != nil {
		b.Fatal(err)
	}
	seconds := map[int64]float64{}
	for _, process := range result.ProcessInfo {
		seconds[process.ID] = process.CPUTime
	}
	return seconds
}

// measure waits in a new browser, and adds the cost to total.
func (w firstWait) measure(t testing.TB, site string, total *waitCost) {
	c := launchChromium(t, fullBrowser)
	defer c.stop()
	b := &browser{TB: t, ctx: c.firstTab}
	b.do(chromedp.EmulateViewport(1280, 800))
	b.navigate(site + w.from)
	time.Sleep(w.reading)

	before := b.cpuSeconds()
	run(b, chromedp.Evaluate[bool](fmt.Sprintf(`{
		const start = performance.now();
		%s;
		const timer = setInterval(() => {
			if (!(%s)) return;
			window.waited = performance.now() - start;
			clearInterval(timer);
		}, 10);
	} true`, w.action, w.arrived)))
	b.await(`window.waited`)
	for id, seconds := range b.cpuSeconds() {
		total.cpu += 1000 * (seconds - before[id])
	}
	total.elapsed += run(b, chromedp.Evaluate[float64](`waited`))
}

// BenchmarkSimulatorStart compares two sites, served on loopback, by the first wait for the simulator on a page.
func BenchmarkSimulatorStart(t *testing.B) {
	if *baselineSite == "" || *candidateSite == "" {
		t.Skip("needs -baseline and -candidate")
	}
	oldSite, newSite := serveStatic(t, *baselineSite), serveStatic(t, *candidateSite)
	for _, w := range firstWaits {
		t.Run(w.name, func(t *testing.B) {
			var baseline, candidate waitCost
			for t.Loop() {
				w.measure(t, oldSite, &baseline)
				w.measure(t, newSite, &candidate)
			}
			n := float64(t.N)
			t.ReportMetric(0, "ns/op") // it includes the browsers' starts
			t.ReportMetric(baseline.elapsed/n, "baseline-ms")
			t.ReportMetric(candidate.elapsed/n, "candidate-ms")
			t.ReportMetric(baseline.cpu/n, "baseline-cpu-ms")
			t.ReportMetric(candidate.cpu/n, "candidate-cpu-ms")
			t.ReportMetric(candidate.elapsed/baseline.elapsed, "candidate/baseline")
		})
	}
}
