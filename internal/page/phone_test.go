package page_test

import (
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

func startPhone(t *testing.T) *browser {
	b := startBrowser(t)
	b.do(chromedp.EmulateViewport(390, 844))
	return b
}

// wholeInEditor returns a condition that holds if all of a line is in the visible part of the editor.
func wholeInEditor(selector string) string {
	return `((line, box) => line && line.top >= box.top - 1 && line.bottom <= box.bottom + 1)` +
		`(bench.editor.dom.querySelector("` + selector + `")?.getBoundingClientRect(), bench.editor.scrollDOM.getBoundingClientRect())`
}

func TestFailedAnswerShowsItsCodeOnPhone(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startPhone(t)
	unfenced, err := os.ReadFile("../check/testdata/exercises/last-check.wrong-checks-more.star")
	if err != nil {
		t.Fatal(err)
	}
	const distantNote = "def unused(my):\n    my.place\n"
	for _, c := range []struct{ page, code string }{
		{"own-lock.html?exercise", distantNote + strings.Repeat("\n", 30) + unsortedLock},
		{"last-check.html?exercise", string(unfenced)},
	} {
		b.navigate(site + c.page)
		b.submit(c.code, "failed")
		b.await(wholeInEditor(".cm-cause") + " && " + uncovered(selectedEntry))
		expect(b, `bench.editor.scrollDOM.clientHeight >= 7 * bench.editor.defaultLineHeight`, true)
		b.do(chromedp.KeyEvent(kb.Home))
		b.await(wholeInEditor(".cm-marked"))
	}

	b.click(".log .breaking", "") // a write to the account, which runs no line
	b.key("e")
	expect(b, `bench.editor.state.doc.lineAt(bench.editor.state.selection.main.head).text.trim()`, "return")
}

func TestFailedStageNamesItsItemOnPhone(t *testing.T) {
	t.Parallel()
	b := startPhone(t)
	b.navigate(serveSite(t, nil) + "harden.html?exercise")
	fair := strings.Replace(unsortedLock, "children()", `by_number(children(), "lock-")`, 1)
	b.submit(fair+"\ndef give_up(my):\n    delete(my.place)\n", "failed")
	b.awaitText(".headline", "c1 cannot clean up after a lost reply.")
	b.awaitText(".preparation", "“Leave no orphan behind” (chapter 6, item 7)")
}

func TestPlaygroundShowsItsWholeExplanationOnPhone(t *testing.T) {
	t.Parallel()
	b := startPhone(t)
	b.navigate(serveSite(t, nil) + "playground.html")
	const clippedSteps = `Array.from({ length: card + 1 }, (_, step) => step).filter(step => {
		go(step);
		return $("why").scrollHeight > $("why").clientHeight + 1;
	}).join()`
	expect(b, clippedSteps, "")
}

func TestTimelineMarksDoNotOverlap(t *testing.T) {
	t.Parallel()
	b := startPhone(t)
	b.navigate(serveSite(t, nil) + "finale.html")
	const shown = `[...$("marks").children].filter(mark => !mark.hidden)`
	const overlaps = shown + `.map(mark => mark.getBoundingClientRect()).some((box, i, all) => i > 0 && box.left < all[i - 1].right)`
	const faults = `.filter(mark => mark.textContent === "✗").length`
	b.await(`$("marks").children.length > 0 && !` + overlaps)
	expect(b, shown+faults+` === [...$("marks").children]`+faults, true)

	b.do(chromedp.EmulateViewport(1280, 800))
	b.await(`[...$("marks").children].every(mark => !mark.hidden || mark.textContent === "!")`)
	expect(b, overlaps, false)
}

func TestOutputLeavesTheIntroductionOfATaskInView(t *testing.T) {
	t.Parallel()
	b := startPhone(t)
	b.navigate(serveSite(t, nil) + "task-tree.html")
	b.awaitShell()
	b.paste("create /app\ncreate /app/host\nstat /app\nstat /app\nget /host\n")
	b.awaitText("#output", "but /app/host does")
	b.await(uncovered(`document.querySelector("#output p")`) + " && " + uncovered(`document.querySelector("#output > :last-child > :last-child")`))
}

func TestQuestionLeavesNextInViewOnPhone(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startPhone(t)
	for _, lesson := range []string{"herd", "queue", "crash-persistent", "crash-ephemeral", "session-expiry", "redis-failover"} {
		for _, query := range []string{"", "?course"} {
			b.navigate(site + lesson + ".html" + query)
			b.await(`document.querySelector("#why div.choices") || (next(), false)`)
			if hidden := run(b, chromedp.Evaluate[float64](`$("next").getBoundingClientRect().bottom + scrollY - innerHeight`)); hidden > 0 {
				t.Errorf("%s%s: Next ends %.0f px below the screen", lesson, query, hidden)
			}
			b.await(inViewExpr("#why .choices > :last-child"))
		}
	}
}
