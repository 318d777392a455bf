package page_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/repotest/uitest"
)

// Expressions that read the board.
const (
	editorText    = `bench.editor.state.doc.toString()`
	selectedEntry = `document.querySelector(".log [aria-current]")`
	selectedMove  = `Number(` + selectedEntry + `.querySelector("b").textContent)`
	markedLine    = `bench.editor.dom.querySelector(".cm-marked")`
	clientMarks   = `[...bench.editor.dom.querySelectorAll(".cm-clients .cm-gutterElement")].map(e => e.textContent).join(" ").trim()`
	stageSigns    = `[...document.querySelectorAll(".stages li")].map(e => e.textContent[0]).join("")`
	boardPicture  = `document.querySelector(".board .picture svg").ariaLabel`
)

// unsortedLock takes the server's order of the children for the order of the queue.
const unsortedLock = `def acquire(my):
    my.place = create("lock-", EPHEMERAL_SEQUENTIAL)
    while True:
        queue = children()
        at = queue.index(my.place)
        if at == 0:
            return
        w = watch(queue[at - 1])
        if w:
            wait(w)

def release(my):
    delete(my.place)
`

// awaitVerdict waits for a verdict on the code that the board shows.
func (b *browser) awaitVerdict(want string) {
	b.Helper()
	b.await(`document.querySelector(".board.judged:not(.outdated):not([hidden])")`)
	expect(b, `document.querySelector(".verdict").dataset.result`, want)
}

// submit replaces the editor's text, runs it, and waits for the verdict and for the run's address.
func (b *browser) submit(code, want string) {
	b.Helper()
	b.await(`bench.editor`)
	b.edit(run(b, chromedp.Evaluate[string](editorText)), code)
	b.awaitVerdict(want)
	b.await(`!awaited && run.edited && location.hash === address()`)
}

// holdReplays keeps the replays of a pass off the board until show is called. They arrive soon after the verdict and
// replace its stages and warnings, so a test that reads those would otherwise depend on the machine's speed.
func (b *browser) holdReplays() (show func()) {
	b.Helper()
	b.await(`bench.board`)
	run(b, chromedp.Evaluate[bool](`bench.board.showReplays = (...held) => { window.heldReplays = held; }, true`))
	return func() {
		b.Helper()
		b.await(`window.heldReplays`)
		run(b, chromedp.Evaluate[bool](`delete bench.board.showReplays, bench.board.showReplays(...heldReplays), true`))
		b.await(`document.querySelector(".verdict .replay")`)
	}
}

// key presses a key without the character event that chromedp.KeyEvent adds, which could end up in the editor.
func (b *browser) key(key string) {
	b.Helper()
	run(b, chromedp.Evaluate[bool](fmt.Sprintf(`document.activeElement.dispatchEvent(new KeyboardEvent("keydown", {key: %q, bubbles: true}))`, key)))
}

// reloadPage reloads the page, and waits for the new one.
func (b *browser) reloadPage() {
	b.Helper()
	run(b, chromedp.Evaluate[bool](`window.old = true, setTimeout(() => location.reload()), true`))
	b.await(`!window.old`)
}

// reload reloads the page of a run, and waits for its script.
func (b *browser) reload() {
	b.Helper()
	b.reloadPage()
	b.await(`typeof run === "object"`)
}

// uncovered returns a condition that holds if the start of an element is on the screen, and neither clipped nor covered.
func uncovered(element string) string {
	return `(e => (r => e.contains(e.getRootNode().elementFromPoint(r.left + 5, r.top + 5)))(e.getBoundingClientRect()))(` + element + `)`
}

func TestBoardNamesTheCause(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "own-lock.html?exercise")
	b.submit(unsortedLock, "failed")
	b.awaitText(".verdict", "entered because the server listed lock-1 first, but c1's lock-0 has a lower sequence number. See line 4.")
	expect(b, `bench.editor.dom.querySelector(".cm-cause").textContent.includes("queue = children()")`, true)
	expect(b, fmt.Sprintf(`document.body.textContent.includes(%q)`, cause.Unsorted.Fix()), false)
}

func TestBoardOfFailedAnswer(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "own-lock.html?exercise")
	padding := strings.Repeat("# <img src=x onerror=console.log(1)>\n", 40) // the marked line is not on the editor's first screen
	b.submit(padding+unsortedLock, "failed")
	b.awaitText(".headline", "✗ c1 and c2 both hold the lock")
	expect(b, stageSigns, "✗○○○○")
	expect(b, markedLine+".textContent.trim()", `queue = children()→ [lock-1, lock-0]`)
	expect(b, `$("topology").checkVisibility() || $("why").checkVisibility()`, false)
	b.awaitText(".holders", "c1 c2")
	for _, size := range [][2]int64{{390, 844}, {1280, 800}, {1366, 650}} {
		b.do(chromedp.EmulateViewport(size[0], size[1]))
		b.reload()
		b.awaitVerdict("failed")
		b.await(uncovered(`document.querySelector(".headline")`) + "&&" + uncovered(markedLine) + "&&" + uncovered(selectedEntry))
		expect(b, `scrollY === 0 && document.querySelector(".board .picture").getBoundingClientRect().bottom <= innerHeight`, true)
	}
	expect(b, `$("editor").offsetHeight > 0.7 * innerHeight`, true)

	breaking, picture := run(b, chromedp.Evaluate[int](selectedMove)), run(b, chromedp.Evaluate[string](boardPicture))
	b.do(chromedp.KeyEvent(kb.ArrowLeft))
	expect(b, selectedMove, breaking-1)
	expect(b, fmt.Sprintf("%s === %q", boardPicture, picture), false)
	b.click(".log li", "creates lock-0")
	b.await(markedLine + `?.textContent.includes("create(") && ` + clientMarks + `.includes("c1")`)
	b.do(chromedp.KeyEvent(kb.End))
	b.click(".controls button", "←")
	b.click(".controls button", "→")
	b.click(".log .breaking", "")

	b.key("d")
	b.awaitText("#about[open]", "mutual exclusion")
	b.do(chromedp.KeyEvent(kb.Escape))
	b.key("p")
	b.await(`run.origin && $("topology").checkVisibility() && place > 0`)
	if text := b.text("body"); strings.Contains(text, "Your turn") || strings.Contains(text, "modified run") {
		t.Errorf("the player shows: %s", text)
	}
	run(b, chromedp.Evaluate[bool](`history.back(), true`))
	b.awaitVerdict("failed")
	b.await(markedLine)

	b.key("e")
	expect(b, `bench.editor.hasFocus && bench.editor.state.doc.lineAt(bench.editor.state.selection.main.head).number`, 44)
	b.do(chromedp.KeyEvent(kb.ArrowLeft), chromedp.KeyEvent(kb.ArrowRight))
	expect(b, selectedMove, breaking)
	b.do(chromedp.KeyEvent("\r"))
	for range 2 {
		b.awaitText(".stale", "Outdated")
		b.click(".log li", "creates lock-0")
		expect(b, markedLine+" === null && "+clientMarks+` === ""`, true)
		expect(b, stageSigns, "✗○○○○")
		b.reload()
	}
	b.awaitText(".stale", "Outdated")
	b.edit(run(b, chromedp.Evaluate[string](editorText)), padding+unsortedLock)
	b.awaitVerdict("failed")
	b.await(markedLine)
	expect(b, countExpr("img"), 0)
}

// The verdict and the stages return when the learner comes back to an exercise, even without its link.
func TestVerdictSurvivesLeaving(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "own-lock.html?exercise")
	herd := strings.Replace(uitest.Record(t, "own-lock").Plan.Exercise.Solution.Inlined(), "queue[at - 1]", "queue[0]", 1)
	b.submit(herd, "failed")
	expect(b, stageSigns, "✓✓✗○○")

	b.click("#actions button", "Close")
	b.press(kb.Home, 0)
	b.press(kb.ArrowRight, 1)
	b.click("#changed button", "✗ Show the verdict")
	b.awaitVerdict("failed")

	b.navigate(site)
	b.navigate(site + "own-lock.html?exercise")
	b.await(`bench.editor`)
	expect(b, stageSigns, "✓✓✗○○")
	b.awaitVerdict("failed")
	expect(b, editorText, herd)
}

// V checks a lock that has not been edited, so the board has a listing in the editor's place.
func TestBoardOfCheck(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	for _, lesson := range []string{"predecessor-died", "redis-stale-lock"} {
		b.navigate(site + lesson + ".html")
		b.await(`typeof run === "object" && location.hash`)
		b.key("V")
		b.awaitVerdict("failed")
		b.await(`document.querySelector(".listing .marked") || (document.querySelector(".controls button").click(), false)`)
		code := run(b, chromedp.Evaluate[string](`[...document.querySelectorAll(".listing .marked span:not(.line-value, .line-note)")].map(e => e.textContent).join("").trim()`))
		b.key("e")
		b.await(fmt.Sprintf(`bench.editor?.state.doc.lineAt(bench.editor.state.selection.main.head).text.includes(%q)`, code))
	}
}

// An answer that halts the lesson's own run has no link, but gets a board like any other.
func TestBoardOfRuntimeError(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "own-lock.html?exercise")
	b.await(`bench.editor`)
	b.edit(run(b, chromedp.Evaluate[string](editorText)), strings.Replace(unsortedLock, "queue.index(my.place)", "queue[7]", 1))
	for range 2 {
		b.awaitVerdict("failed")
		b.awaitText(".verdict", "out of range")
		b.awaitText(".log", "lists the children")
		b.reload()
	}
}

func TestBoardOfNote(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.navigate(site + "gone-before-watch.html?exercise")
	timer := strings.NewReplacer("children()", `by_number(children(), "lock-")`, "if w:\n            wait(w)", "wait(w, timeout = 60000)")
	b.submit(timer.Replace(unsortedLock), "passed")
	b.awaitText(".verdict .note", "timer")
	expect(b, `document.querySelector(".board .picture").checkVisibility()`, false)
	b.click(".verdict button", "Show that run")
	b.await(uncovered(selectedEntry) + "&&" + uncovered(markedLine))
	b.awaitText(".headline", "✓")
}
