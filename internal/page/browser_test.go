package page_test

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/i18n"
	"lockstep/internal/page"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// waitTimeout limits a wait. It is far longer than a slow machine needs, so that it detects only hangs.
const waitTimeout = 3 * time.Minute

// A browser is a Chromium tab. Any console output fails the test.
type browser struct {
	testing.TB
	ctx context.Context
}

// newBrowser prepares a tab for a test.
func newBrowser(t testing.TB, ctx context.Context) *browser {
	t.Helper()
	b := &browser{t, ctx}
	b.do(chromedp.EmulateViewport(1280, 800))
	if _, err := chromedp.Call(ctx, css.Disable, cdp.Empty{}); err != nil { // it would inspect every style sheet
		t.Fatal(err)
	}
	console := chromedp.Console(ctx)
	const end = "the test is over"
	t.Cleanup(func() {
		run(b, chromedp.Evaluate[string](`console.log("`+end+`"), ""`))
		for m, err := range console {
			if err != nil {
				t.Fatalf("the console: %v", err)
			}
			if m.Text == end {
				return
			}
			t.Errorf("on the console: %s: %s", m.Type, m.Text)
		}
	})
	return b
}

// open opens the page of a run.
func (b *browser) open(rec *scenarios.Recording) {
	b.Helper()
	b.load(func(w io.Writer) error { return page.Write(b.ctx, w, rec, 1, false) })
}

// load writes content to a temporary file and opens it.
func (b *browser) load(content func(io.Writer) error) {
	b.Helper()
	file := filepath.Join(b.TempDir(), "page.html")
	out, err := os.Create(file)
	if err != nil {
		b.Fatal(err)
	}
	defer out.Close()
	if err := content(out); err != nil {
		b.Fatal(err)
	}
	b.navigate("file://" + file)
}

// navigate opens a URL and waits for its scripts. chromedp.Navigate can return early if the
// previous page rewrites its address at the same time.
func (b *browser) navigate(url string) {
	b.Helper()
	run(b, chromedp.Evaluate[bool](`typeof resting === "number" && clearTimeout(resting), true`))
	b.do(chromedp.Navigate(url))
	const hasStarted = `document.readyState === "complete" && !("starting" in document.documentElement.dataset)`
	b.await(fmt.Sprintf(`location.pathname === new URL(%q).pathname && %s`, url, hasStarted))
}

func (b *browser) do(steps ...chromedp.Action[chromedp.Void]) {
	b.Helper()
	if err := chromedp.Do(b.ctx, steps...); err != nil {
		b.Fatal(err)
	}
}

func run[T any](b *browser, a chromedp.Action[T]) T {
	b.Helper()
	v, err := chromedp.Run(b.ctx, a)
	if err != nil {
		b.Fatal(err)
	}
	return v
}

// press presses a key and waits until the page shows the given step.
func (b *browser) press(key string, step int) {
	b.Helper()
	b.do(chromedp.KeyEvent(key))
	b.awaitStep(step)
}

// passOpening goes on from a lesson's opening text, if it has one, to the question of step 1.
func (b *browser) passOpening() {
	b.Helper()
	if run(b, chromedp.Evaluate[bool](`showsOpening()`)) {
		b.hit(kb.ArrowRight)
	}
}

// awaitStep waits until the page shows the given step, counted from 0.
func (b *browser) awaitStep(step int) {
	b.Helper()
	b.await(fmt.Sprintf(`document.getElementById("place").value === "%d"`, step+1))
}

// pollExpr is a function that calls a condition until it is true, or until a second has passed. It then throws the condition's
// last error, if there is one. Polling inside the page saves a message through three processes for each call. The interval grows
// with the length of the wait, because each call takes CPU time from the work that the test waits for.
const pollExpr = `async (condition, waitedBefore) => {
	const start = performance.now();
	for (;;) {
		const waited = performance.now() - start;
		const isLastCall = waited > 1000;
		try {
			if (condition()) return true;
		} catch (error) {
			if (isLastCall) throw error;
		}
		if (isLastCall) return false;
		await new Promise(resolve => setTimeout(resolve, Math.min(4 + (waitedBefore + waited) / 8, 250)));
	}
}`

// await waits until a JavaScript condition is true. After waitTimeout, it fails with the page's text.
func (b *browser) await(condition string) {
	b.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, 2*waitTimeout) // in case the page never answers
	defer cancel()
	for start := time.Now(); ; time.Sleep(5 * time.Millisecond) {
		poll := fmt.Sprintf("(%s)(() => (%s), %d)", pollExpr, condition, time.Since(start).Milliseconds())
		met, err := chromedp.Run(ctx, chromedp.Evaluate[bool](poll, chromedp.EvalAwaitPromise)) // fails if the page navigates
		if met {
			return
		}
		if time.Since(start) > waitTimeout {
			b.Fatalf("timed out waiting for: %s (error: %v)\n%s", condition, err, b.text("body"))
		}
	}
}

// text returns the text of the element that matches selector.
func (b *browser) text(selector string) string {
	b.Helper()
	return normalizeSpace(run(b, chromedp.Evaluate[string](fmt.Sprintf(`document.querySelector(%q).innerText`, selector))))
}

func normalizeSpace(text string) string { return strings.Join(strings.Fields(text), " ") }

// momentAt returns the moment that the terminal player shows at a step.
func momentAt(rec *scenarios.Recording, step int) *pane.Moment {
	m, shown := uitest.At(rec, 0), rec.Steps()[step]
	m.Cursor.Seek(shown.End)
	m.From, m.NarrateFrom, m.Repeaters = shown.From, shown.NarrateFrom, shown.Repeaters
	return m
}

// TestLessonPageInBrowser steps through lessons to their summaries and back with the keyboard, answers their questions, and compares
// the page's text with the terminal's panes.
func TestLessonPageInBrowser(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	for _, c := range []struct{ lesson, n, key, verdict, score string }{
		{"herd", "5", "2", "✗ You answered “2”. Correct answer: “8”.", "0 of 1"},
		{"queue", "3", "2", "✓ Correct: “c2”.", "1 of 1"},
	} {
		rec := uitest.Record(t, c.lesson, "n", c.n)
		b.open(rec)
		question := ""
		for step, shown := range rec.Steps() {
			m := momentAt(rec, step)
			if question != "" {
				b.press(c.key+kb.Enter, step) // answer the question
			} else if step > 0 {
				b.passOpening()
				b.press(kb.ArrowRight, step)
			}
			question = b.compare(m)
			if verdict := b.text("#why"); len(shown.Answers) > 0 && !strings.Contains(verdict, c.verdict) {
				t.Errorf("%s: the verdict is %q, want %q", c.lesson, verdict, c.verdict)
			}
		}
		end := len(rec.Steps())
		b.press(kb.ArrowRight, end)
		for _, want := range []string{rec.Plan.Card.Term, rec.Plan.Card.Means, c.score} {
			if summary := b.text("#why"); !strings.Contains(summary, want) {
				t.Errorf("%s: summary = %q, want it to contain %q", c.lesson, summary, want)
			}
		}
		for step := end - 1; step > end-4; step-- {
			b.press(kb.ArrowLeft, step)
			b.compare(momentAt(rec, step))
		}
		b.press(kb.Home, 0)
		b.compare(momentAt(rec, 0))
	}
}

// compare reports any difference between the page and the terminal at m. It returns the question asked at m, if any.
func (b *browser) compare(m *pane.Moment) (question string) {
	b.Helper()
	why, asked := strings.CutPrefix(normalizeSpace(pane.NewWhy().Text(m)), "? ")
	why = i18n.JoinSentences(walkthrough.Primer(m.Rec, m.Cursor), why)
	if got := b.text("#why"); !strings.HasPrefix(got, why) {
		b.Errorf("after %d events: page shows %q, want the terminal's %q", m.N(), got, why)
	}
	queue := normalizeSpace(uitest.Text(pane.NewQueue().View(m, 200, 12)))
	if got := b.text("#panes table"); got != queue {
		b.Errorf("after %d events the queue is %q on the page, and %q on the terminal", m.N(), got, queue)
	}
	sequence := normalizeSpace(uitest.Text(pane.NewLanes().View(m, 200, 200)))
	run(b, chromedp.Evaluate[bool](`switchView(), switchView(), true`)) // the sequence diagram is built on demand
	rows := run(b, chromedp.Evaluate[[]string](`[...document.querySelectorAll(".new .row p > span")].map(p => p.textContent)`))
	for _, row := range rows {
		if !strings.Contains(sequence, normalizeSpace(row)) {
			b.Errorf("after %d events: page has row %q, which the terminal lacks", m.N(), row)
		}
	}
	if asked {
		return why
	}
	return ""
}

// TestIndexSearchAndEscaping searches the index, and checks that markup and scripts in a scenario's text are displayed
// as text.
func TestIndexSearchAndEscaping(t *testing.T) {
	site := writeSiteFiles(t, `^index\.html$`)
	t.Parallel() // not earlier, because writing the site changes the process's language
	b := startBrowser(t)
	b.navigate("file://" + filepath.Join(site, "index.html"))
	expect(b, `document.querySelector("[data-lesson=herd]").textContent.includes("naive lock")`, false) // a search term
	b.do(chromedp.SendKeys(chromedp.CSS("#search"), "fencing pause"))
	if got, want := b.text("#list"), "GC pauses and fencing tokens See"; !strings.HasPrefix(got, want) || strings.Contains(got, "herd") {
		t.Errorf("the search finds %q, want %q and no others", got, want)
	}
	b.checkSearchRanking()

	const markup = `</script><img src=x onerror="console.log(1)"><script>console.log(2)</script>`
	s, err := scenarios.Read("harm.yaml", strings.NewReader(strings.ReplaceAll(`
title: 'HARM'
chapter: 'HARM'
goal: 'HARM'
text: '[go](javascript:console.log(3)) HARM'
processes: 1
lock: herd
script:
  - say: 'HARM'
  - start: all
  - until: settled
card: {term: 'HARM', means: 'HARM'}
`, "HARM", markup)))
	if err != nil {
		t.Fatal(err)
	}
	rec := uitest.RecordScenario(t, s)
	b.open(rec)
	b.press("t", 0)
	for _, selector := range []string{"h1", "#why", "#rows"} {
		if got := b.text(selector); !strings.Contains(got, markup) {
			t.Errorf("%s has %q, want %q in it", selector, got, markup)
		}
	}
	b.press("i", 0)
	b.do(chromedp.KeyEvent(kb.Escape))
	b.press(kb.End, len(rec.Steps()))
	if n := run(b, chromedp.Evaluate[int](`document.querySelectorAll("img, a, script:not([type]) ~ *").length`)); n > 0 {
		t.Errorf("%d elements were created from the scenario's text", n)
	}
}
