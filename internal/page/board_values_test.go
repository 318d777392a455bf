package page_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/recipe"
	"lockstep/internal/repotest/uitest"
)

// inEditor returns an expression for the texts of the matching elements in the editor.
func inEditor(selector string) string {
	return fmt.Sprintf(`[...bench.editor.dom.querySelectorAll(%q)].map(e => e.textContent).join("|")`, selector)
}

func TestBoardShowsValues(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "own-lock.html?exercise")
	code := strings.Replace(unsortedLock, "    while", "    my.text = '<img src=x>'\n    my.text\n    while", 1)
	b.submit(code, "failed")
	b.await(inEditor(".line-value.fresh") + `.includes("→ 0 == 0 is True")`)
	expect(b, inEditor(".line-note"), "! note: this line discards its value, so it has no effect")
	expect(b, inEditor(".cm-unused .line-value"), "(lines 10 to 12 never ran)")
	b.awaitText(".fields", `c2:my.place = lock-1my.text = "<img src=x>"`)
	expect(b, inEditor(".line-value")+`.includes("<img src=x>") && !bench.editor.dom.querySelector("img[src]") && !document.querySelector("img")`, true)

	b.do(chromedp.KeyEvent(kb.Home))
	b.awaitText(".fields", `c1:my.place = lock-0`)
	expect(b, inEditor(".line-value")+`.includes("0 == 0")`, false)

	const isPressed = `document.querySelector(".tools [aria-keyshortcuts=v]").ariaPressed`
	b.key("v")
	expect(b, inEditor(".line-value, .cm-unused")+` + document.querySelector(".fields").textContent + `+isPressed, "false")
	expect(b, inEditor(".line-note")+` !== ""`, true)
	b.click(".tools button", "Values")
	expect(b, isPressed, "true")
	b.awaitText(".fields", "c1:")
	expect(b, `bench.board.code.dataset.subject`, "→ c1's values")
	expect(b, `document.body.textContent.includes("→ c1's values")`, false) // only the code's heading says so
}

func TestErrorAppearsUnderItsLine(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.navigate(serveSite(t, nil) + "own-lock.html?exercise")
	b.await(`bench.editor`)
	b.edit(run(b, chromedp.Evaluate[string](editorText)), strings.Replace(unsortedLock, "children()", "childs()", 1))
	b.await(inEditor(".cm-problem") + `.startsWith("✗ undefined: childs")`)
	expect(b, `bench.editor.dom.querySelector(".cm-problem").previousElementSibling.textContent.includes("childs()")`, true)
	expect(b, `bench.editor.hasFocus && bench.editor.state.doc.lineAt(bench.editor.state.selection.main.head).text.includes("childs()")`, true)
	b.submit(unsortedLock, "failed")
	expect(b, inEditor(".cm-problem"), "")
	expect(b, `bench.board.code.dataset.subject`, "→ c2's values")
}

func TestPassPlaysTheAnswer(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.navigate(serveSite(t, nil) + "own-lock.html?exercise")
	b.submit(inlined(t, "queue-fair.star"), "passed")
	b.awaitText(".verdict .replay", "A crash: c1's session expires after its crash")
	b.awaitText(".log [aria-current]", "c2 acquires the lock")
	b.click(".verdict button", "Next fault")
	b.awaitText(".verdict .replay", "A timeout: c2 deletes")
	b.click(".verdict button", "Next fault")
	b.awaitText(".verdict .replay", "A lost reply: c1 loses the reply to create")

	b.prefer("prefers-reduced-motion", "no-preference") // the replays now play by themselves
	b.click(".verdict button", "Next fault")
	b.await(`document.querySelector(".verdict .replay").textContent.includes("A lost reply") && bench.board.move.text.includes("c1 acquires")`)
}

func TestPassReportsAFailedReplay(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.navigate(serveSite(t, nil) + "crash-persistent.html?exercise")
	b.submit(inlined(t, "herd-short.star"), "passed")
	b.awaitText(".verdict .replay", "c1's session expires after its crash")
	// A right answer hardly ever fails, so ask for the replays of other code.
	b.await(`Boolean(bench.replay(verdictOfRun(),
		{ ask: "replays", link: run.link, text: "def release(my): pass\ndef acquire(my): my.name.nope()\n" }))`)
	b.awaitText(".verdict", "A replay with your lock stopped")
}

func TestRightAnswerShowsItsNotes(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "predecessor-died.html?exercise")
	showReplays := b.holdReplays()
	b.submit(strings.Replace(unsortedLock, "children()", "by_number(children(), 'lock-')\n        sorted(queue)", 1), "passed")
	b.awaitText(".verdict", "line 5: note: sorted returns a new value")

	showReplays() // the note moves beside its line
	b.await(inEditor(".line-note") + `.includes("note: sorted returns a new value")`)
}

// The observer types as soon as it sees a stage ticked, so that the test does not depend on how long the check takes.
func TestStagesTickWhileTheEditorWorks(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startWasmBrowser(t) // the stand-in reports progress only together with its response
	b.navigate(site + "own-lock.html?exercise")
	b.await(`bench.editor`)
	run(b, chromedp.Evaluate[bool](`window.ticks = new Set(), new MutationObserver(() => {
		const signs = `+stageSigns+`;
		if (!bench.board.verdict.dataset.result) ticks.add(signs);
		if (signs === "✓✓✓✓○") bench.editor.dispatch({changes: {from: 0, insert: "# typed\n"}}), bench.editor.focus();
	}).observe(bench.board.verdict, {childList: true}), true`))
	b.edit(run(b, chromedp.Evaluate[string](editorText)), inlined(t, "queue.star"))
	b.await(`bench.board.verdict.dataset.result === "failed"`)
	expect(b, `[...ticks].join(" ")`, "○○○○○ ✓○○○○ ✓✓○○○ ✓✓✓○○ ✓✓✓✓○") // it does not survive a lost reply
	expect(b, `bench.editor.hasFocus && `+editorText+`.startsWith("# typed")`, true)
}

func inlined(t testing.TB, file string) string {
	r, err := recipe.Read(file, recipe.Library)
	if err != nil {
		t.Fatal(err)
	}
	return r.Inlined()
}

// BenchmarkSecondGrading compares two sites by the time that the simulator takes to grade a right answer to own-lock,
// after it has graded one before.
func BenchmarkSecondGrading(t *testing.B) {
	if *baselineSite == "" || *candidateSite == "" {
		t.Skip("needs -baseline and -candidate")
	}
	measure := func(dir string) (second time.Duration) {
		b := startLearnersBrowser(t)
		b.navigate(serveStatic(t, dir) + "own-lock.html?exercise")
		b.await(`bench.editor`)
		for i := range 2 {
			start := time.Now()
			code := fmt.Sprintf("%s# answer %d\n", inlined(t, "queue-hardened.star"), i)
			run(b, chromedp.Evaluate[bool](fmt.Sprintf(`window.result = "", ask({ask: "grade", text: %q}).then(v => result = v.result), true`, code)))
			b.await(`result === "passed"`)
			second = time.Since(start)
		}
		b.navigate("about:blank")
		return second
	}
	var baseline, candidate time.Duration
	for t.Loop() {
		baseline += measure(*baselineSite)
		candidate += measure(*candidateSite)
	}
	t.ReportMetric(float64(baseline.Milliseconds())/float64(t.N), "baseline-ms")
	t.ReportMetric(float64(candidate.Milliseconds())/float64(t.N), "candidate-ms")
	t.ReportMetric(float64(candidate)/float64(baseline), "candidate/baseline")
}

// BenchmarkVerdict compares two sites by the time from running a solution to its verdict, on a newly opened page.
func BenchmarkVerdict(t *testing.B) {
	if *baselineSite == "" || *candidateSite == "" {
		t.Skip("needs -baseline and -candidate")
	}
	for _, lesson := range []string{"own-lock", "harden"} {
		t.Run(lesson, func(t *testing.B) {
			solution := uitest.Record(t, lesson).Plan.Exercise.Solution.Inlined()
			measure := func(dir string) time.Duration {
				b := startLearnersBrowser(t)
				defer b.navigate("about:blank")
				b.navigate(serveStatic(t, dir) + lesson + ".html?exercise")
				b.await(`bench.editor && run?.link`)
				start := time.Now()
				b.edit(run(b, chromedp.Evaluate[string](editorText)), solution)
				b.awaitVerdict("passed")
				return time.Since(start)
			}
			var baseline, candidate time.Duration
			for t.Loop() {
				baseline += measure(*baselineSite)
				candidate += measure(*candidateSite)
			}
			t.ReportMetric(float64(baseline.Milliseconds())/float64(t.N), "baseline-ms")
			t.ReportMetric(float64(candidate)/float64(baseline), "candidate/baseline")
		})
	}
}
