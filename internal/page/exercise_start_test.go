package page_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/internal/repotest/uitest"
)

func TestHardenStartsFromTheEarlierAnswer(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	open := func(code, note string) {
		b.navigate("about:blank")
		b.navigate(site + "harden.html")
		b.await(`bench.editor`)
		expect(b, editorText, code)
		b.awaitText("#actions", note)
	}
	store := func(key, text string) {
		run(b, chromedp.Evaluate[bool](fmt.Sprintf(`localStorage.setItem(%q, %q), true`, key, text)))
	}
	starter := uitest.Record(t, "harden").Plan.Starter()
	open(starter, "no earlier lock")

	const releasedKey, own = "lockstep.draft.own-lock.88ec0a1a", "def acquire(my):\n    pass\n\ndef release(my):\n    pass\n"
	store(releasedKey, "")
	open(starter, "no earlier lock")
	store(releasedKey, own)
	open(own, "a copy of your own lock")

	b.navigate(site + "own-lock.html")
	b.submit("# newer\n"+own, "failed")
	open("# newer\n"+own, "a copy of your own lock")
	writeComment(b, "typed")
	b.click("#actions button", "Reset")
	expect(b, editorText, "# newer\n"+own)
	open("# newer\n"+own, "a copy of your own lock")
}

func TestPassShowsTheRejectedWrite(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	b.navigate(site + "last-check.html?exercise")
	b.await(`bench.editor`)
	b.edit("    while True:", "    my.fence = exists(my.place).czxid\n    while True:")
	b.awaitVerdict("passed")
	b.awaitText(".verdict", "the account rejects c1's late write")
	b.awaitText(".log [aria-current]", "rejects c1's write of 150")
}

func TestExerciseOpensAtItsBug(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	for lesson, function := range map[string]string{"downgrade": "release", "crash-persistent": "acquire"} {
		b.navigate(site + lesson + ".html?exercise")
		b.await(`bench.editor`)
		expect(b, `bench.editor.state.doc.lineAt(bench.editor.state.selection.main.head).text.split("(")[0]`, "def "+function)
	}
}

// A stricter grader takes no finished exercise back, but shows why the stored answer fails.
func TestFinishedExerciseSurvivesStricterGrade(t *testing.T) {
	t.Parallel()
	formerlyRight, err := os.ReadFile("../check/testdata/exercises/given-up.wrong-persistent-znode.star")
	if err != nil {
		t.Fatal(err)
	}
	site, b := serveSite(t, nil), startBrowser(t)
	b.navigate(site + "given-up.html?exercise")
	b.submit(uitest.Record(t, "given-up").Plan.Exercise.Solution.Inlined(), "passed")
	b.navigate(site + "index.html")
	earned := run(b, chromedp.Evaluate[string](marksExpr+".join()"))
	if !strings.Contains(earned, "given-up") {
		t.Fatalf("the index marks %q as finished, want the exercise", earned)
	}

	b.navigate(site + "given-up.html?exercise")
	b.submit(string(formerlyRight), "failed")
	b.awaitText(".verdict", "lock-0 is persistent")
	b.navigate(site + "index.html")
	expect(b, marksExpr+".join()", earned)
}
