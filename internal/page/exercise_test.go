package page_test

import (
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/course"
	"lockstep/internal/page"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

func TestHelpInExercise(t *testing.T) {
	t.Parallel()
	if !page.HasSimulator() {
		tier.Need(t, "A playground", errors.New("the simulator is not built: make simulator"))
	}
	b := startWasmBrowser(t) // the page embeds its simulator
	write := func(w io.Writer) error { return page.Write(b.ctx, w, uitest.Record(t, "predecessor-died"), 1, true) }
	b.load(write)
	const code = `bench.editor.state.doc.toString()`
	b.do(chromedp.KeyEvent(kb.End))
	b.click(".task button", "Hint")
	b.click(".task button", "Fix this lock")
	b.await(`bench.editor`) // until then, the guide has only the task
	if text := b.awaitText("#guide", "Fix the lock so that a client"); !strings.Contains(text, "Hint 1 of 3") || strings.Contains(text, "Hint 2") || !strings.Contains(text, "by_number(names, prefix)") {
		t.Errorf("guide = %q", text)
	}
	b.click("#guide button", "Hint")
	b.click("#guide button", "Hint")
	expect(b, `document.activeElement.querySelector("code").textContent`, "children()")

	b.click("#guide button", "Show solution")
	b.awaitText(".diff", "+     while True:")
	run(b, chromedp.Evaluate[bool](`$("about").close(), bench.editor.focus(), true`))

	original := run(b, chromedp.Evaluate[string](code))
	const typed = "x = b'1'" // a bytes literal, which gets a warning
	edited := strings.Replace(original, "def acquire", typed+"\ndef acquire", 1)
	run(b, chromedp.Evaluate[bool](`bench.editor.dispatch({ changes: { from: bench.editor.state.selection.main.head, insert: "\n" } }), true`))
	b.do(chromedp.KeyEvent(typed))
	b.await(`bench.editor.dom.querySelector(".cm-lintRange-warning") && !bench.editor.dom.querySelector(".cm-lintRange-error")`)
	b.escape()
	expect(b, `document.activeElement.id`, "why")

	b.navigate("about:blank")
	b.load(write)
	b.openEditor()
	expect(b, code, edited)
	b.click("#actions button", "Reset")
	expect(b, code, original)
	b.click("#actions button", "Undo")
	expect(b, code, edited)

	b.click("#actions button", "Run")
	b.awaitVerdict("failed")
	b.await(`!awaited && run.edited && location.hash === address()`)
	run(b, chromedp.Evaluate[bool](`bench.editor.dispatch({ changes: { from: 0, insert: "# unrun\n" } }), true`))
	b.reload()
	b.awaitCode("# unrun\n" + edited)
	b.click("#actions button", "Reset")
	expect(b, code, original)
}

func TestOwnLockStages(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b, rec := startBrowser(t), uitest.Record(t, "own-lock")
	b.navigate(site + "own-lock.html")
	b.awaitText("#guide", "attempt(function")
	b.await(`bench.editor?.root.activeElement`)
	expect(b, `bench.editor.state.doc.toString()`, rec.Plan.Starter())
	run(b, chromedp.Evaluate[bool](`bench.editor.dispatch({ changes: { from: 0, insert: "x" } }), true`))
	b.awaitText("#actions", "Line 1:")
	b.click("#actions button", "Undo")
	b.await(`!bench.editor.dom.querySelector(".cm-lintRange-error, .cm-lintPoint-error")`) // an empty answer is not an error yet
	expect(b, `document.querySelector("#actions pre")`+" === null", true)
	const isSolved = `lessonUI.isCompleted("solved:own-lock")`

	b.edit(rec.Plan.Starter(), strings.Replace(rec.Plan.Exercise.Solution.Inlined(), "queue[at - 1]", "queue[0]", 1))
	b.awaitText(".stages .bad", "✗ 3 No herd or missed wakeup")
	b.click("#guide button", "Hint")
	b.awaitText("#guide", "Hint 1 of 3: A release should wake")
	b.awaitText(".headline", "wakes")
	expect(b, isSolved, false)

	showReplays := b.holdReplays()
	b.edit("queue[0]", "queue[at - 1]")
	b.awaitVerdict("passed")
	expect(b, stageSigns, "✓✓✓✓✓")
	expect(b, isSolved, true)

	showReplays() // a replay takes the place of the stages
	expect(b, stageSigns, "")
}

// On a phone, the editor has most of a screen, Run is always in reach, and a counterexample has its picture.
func TestExerciseOnPhone(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.do(chromedp.EmulateViewport(390, 844))
	inView := func(selector string) string {
		return `(r => r.height > 0 && r.top >= -1 && r.bottom <= innerHeight + 1)(document.querySelector("` + selector + `").getBoundingClientRect())`
	}
	b.navigate(site + "crash-persistent.html?exercise")
	b.await(`bench.editor`)
	expect(b, `$("editor").offsetHeight > innerHeight / 2 && $("editor").offsetWidth > 0.95 * innerWidth`, true)
	expect(b, inView("#guide p")+" && "+inView("#actions button"), true)

	b.edit("def acquire", "# mine\ndef acquire")
	b.awaitVerdict("failed")
	b.await(inView(".verdict") + " && " + inView(".picture svg") + " && " + inView("#actions button"))
	b.awaitText("#changed", "your lock show original")
	b.click(".controls button", "Player")
	b.await(`!awaited && run.origin && location.hash === address()`)
	expect(b, inView("#topology svg")+" && "+inView("#next"), true)

	address := run(b, chromedp.Evaluate[string](`location.href`))
	b.navigate("about:blank")
	b.navigate(address)
	b.await(`run.origin`)
	b.click("#changed a", "back to the verdict")
	b.await(`bench.editor?.state.doc.toString().includes("# mine")`)
	b.edit("PERSISTENT", "EPHEMERAL")
	b.follow(courseBar+" .onward", "Continue")
	b.awaitItem(course.Find("fix.crash-persistent").Next())
}
