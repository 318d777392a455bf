//go:build platforms

package platforms

import (
	"fmt"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

const (
	// continueExpr is the visible Continue button. Until an item is finished, it has a Skip button instead.
	continueExpr = `[...document.querySelectorAll(".onward.primary[href], #start")].find(a => a.getClientRects().length > 0)`

	editorExpr = `document.getElementById("editor")?.shadowRoot`
)

// openIndex opens the index, and waits until it shows the progress.
func (b *browser) openIndex(site string) {
	b.Helper()
	b.open("about:blank")
	b.open(site + "index.html")
	b.awaitText("#map small", "/")
}

// openItem opens an item from the index.
func (b *browser) openItem(site string, item *course.Item) {
	b.Helper()
	b.openIndex(site)
	b.evaluate(fmt.Sprintf(`setTimeout(() => document.querySelector('a[data-stop=%q]').click())`, item.ID()))
	b.awaitItem(item)
}

// awaitItem waits until the page presents an item, and its script has run.
func (b *browser) awaitItem(item *course.Item) {
	b.Helper()
	b.await(fmt.Sprintf(`document.querySelector('.course[data-stop=%q] .onward[href]')?.getClientRects().length`, item.ID()))
	b.await(`document.querySelector(".scene[viewBox]")`)
}

func (b *browser) pressContinue() {
	b.Helper()
	b.await(continueExpr)
	b.press(enter)
}

// finish does what the open item asks for, with the keyboard.
func (b *browser) finish(item *course.Item) {
	b.Helper()
	switch item.Kind {
	case course.Watch:
		b.watch()
	case course.Compare:
		b.press(right + right)
	case course.Type:
		b.solveTask(item.Name)
	case course.Break:
		b.winChallenge()
	case course.Fix, course.Write:
		b.submit(b.solution(item))
	}
	b.await(continueExpr)
}

// termsAreDottedExpr checks the buttons that explain a step's new terms. WebKit ignores a style in text-decoration's shorthand.
const termsAreDottedExpr = `[...document.querySelectorAll("#why small button")].map(e => getComputedStyle(e))
	.every(style => style.textDecorationLine === "underline" && style.textDecorationStyle === "dotted")`

func (b *browser) watch() {
	b.Helper()
	if !tier.Poll(func() bool {
		b.press(right)
		if b.evaluate(termsAreDottedExpr) != true {
			b.Error("a new term lacks its dotted underline")
		}
		return b.evaluate("!!"+continueExpr) == true
	}) {
		b.Fatal("the lesson does not end")
	}
}

func (b *browser) solveTask(name string) {
	b.Helper()
	task, err := scenarios.FindTask(b.Context(), name)
	if err != nil {
		b.Fatal(err)
	}
	b.await(`document.activeElement.id === "prompt"`)
	b.press(strings.Join(task.Solution, enter) + enter)
	b.await(`document.querySelector("#summary.solved") && !document.body.matches(".busy")`)
}

// winChallenge follows the hints. The second hint selects the best move.
func (b *browser) winChallenge() {
	b.Helper()
	b.await(`!document.body.matches(".loading")`)
	for !b.has("body.won") {
		b.press("hh")
		b.await(`document.activeElement.matches("#choices .best")`)
		b.press(enter)
		b.await(`document.body.matches(".won") || !document.querySelector("#choices .best")`)
	}
}

func (b *browser) solution(exercise *course.Item) string {
	return uitest.Record(b.T, exercise.Name).Plan.Exercise.Solution.Inlined()
}

// submit replaces the editor's text with a right answer, and runs it.
func (b *browser) submit(code string) {
	b.Helper()
	b.await(editorExpr + `?.activeElement`)
	b.press("a", control)
	b.press(backspace)
	// Paste the code, because the editor would indent typed lines. Firefox takes it from dataType and data.
	b.evaluate(fmt.Sprintf(`(data => {
		const clipboardData = new DataTransfer();
		clipboardData.setData("text/plain", data);
		%s.activeElement.dispatchEvent(new ClipboardEvent("paste", {bubbles: true, clipboardData, dataType: "text/plain", data}));
	})(%q)`, editorExpr, code))
	b.press(enter, control)
	b.await(`document.querySelector(".board.judged:not(.outdated):not([hidden])")`)
	if !b.has(`.verdict[data-result="passed"]`) {
		b.Fatalf("the answer has not passed: %v", b.evaluate(`document.querySelector(".verdict").innerText`))
	}
}

func (b *browser) awaitEditorText(text string) {
	b.Helper()
	b.await(fmt.Sprintf(`%s?.querySelector(".cm-content")?.textContent.includes(%q)`, editorExpr, text))
}
