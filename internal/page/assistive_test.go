package page_test

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/chromedp/cdproto/accessibility"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/course"
)

// exposed returns the nodes with a role that a screen reader finds on the page.
func (b *browser) exposed(role string) (nodes []*accessibility.Node) {
	b.Helper()
	tree, err := chromedp.Call(b.ctx, accessibility.GetFullAXTree, accessibility.GetFullAXTreeParams{})
	if err != nil {
		b.Fatal(err)
	}
	for _, n := range tree.Nodes {
		if !n.Ignored && n.Role != nil && string(n.Role.Value) == `"`+role+`"` {
			nodes = append(nodes, n)
		}
	}
	if len(nodes) == 0 {
		b.Fatalf("the page exposes no %s", role)
	}
	return nodes
}

// activate presses Enter on the first element that matches selector.
func (b *browser) activate(selector string) {
	b.Helper()
	b.await(fmt.Sprintf(`(e => (e?.focus(), e === document.activeElement))(document.querySelector(%q))`, selector))
	b.hit(kb.Enter)
}

func TestFocusSurvivesItsControl(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	const focused, ask = `document.activeElement.id`, `go(steps.findIndex(step => step.asks.length)), true`
	b.navigate(site + "queue.html")
	run(b, chromedp.Evaluate[bool](ask))
	b.activate("#why .choices button")
	expect(b, focused, "why")

	b.navigate(site + "herd.html")
	run(b, chromedp.Evaluate[bool](ask))
	b.hit("2" + kb.ArrowRight)
	expect(b, focused, "why")

	b.activate("#recipe")
	run(b, chromedp.Evaluate[bool](`document.querySelector("#code button").focus(), true`))
	b.hit(kb.ArrowRight)
	expect(b, focused, "code")

	b.navigate(site + "queue.html#lesson=queue,edition=2,set=n=2")
	b.activate("#changed a")
	b.await(`run === own`)
	expect(b, focused, "why")
}

func TestSlidersExposeWhatTheyShow(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	for address, want := range map[string]string{"queue.html#edition=2,step=6": "6", "index.html#compare": "5"} {
		b.navigate(site + address)
		if got := string(b.exposed("slider")[0].Value.Value); got != want {
			t.Errorf("%s: the slider's value is %s, want %s", address, got, want)
		}
	}
}

func TestNamesDoNotRunTogether(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	numbered := regexp.MustCompile(`^"\d+ \S`)
	for _, address := range []string{"challenge-no-lock.html", "queue.html"} {
		b.navigate(site + address)
		run(b, chromedp.Evaluate[bool](`typeof go === "function" && go(steps.findIndex(step => step.asks.length)), true`))
		want, got := run(b, chromedp.Evaluate[int](countExpr("button > kbd:first-child"))), 0
		for _, n := range b.exposed("button") {
			if numbered.Match(n.Name.Value) {
				got++
			}
		}
		if got != want || want == 0 {
			t.Errorf("%s: %d of %d choices have a space after their number", address, got, want)
		}
	}
}

// outlined returns a condition that holds if an element has an outline. Unlike a background, it survives forced colors.
func outlined(element string) string {
	return `getComputedStyle(` + element + `).outlineStyle !== "none"`
}

func TestBoardIsAnnouncedAndSurvivesForcedColors(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.prefer("forced-colors", "active")
	checkBoard := func(marked string) {
		b.Helper()
		b.hit(kb.Home + kb.ArrowRight)
		move := b.text(".log [aria-current] span")
		b.awaitText(".moves [role=status]", fmt.Sprintf("Move 2 of %d: %s", run(b, chromedp.Evaluate[int](countExpr(".log li"))), move))
		b.hit(kb.Home)
		b.await(outlined(marked) + "&&" + outlined(selectedEntry))
		expect(b, outlined(`document.querySelector(".log li:not([aria-current])")`), false)
	}

	b.navigate(site + "challenge-persistent.html")
	expect(b, outlined(`document.querySelector("#lines .current")`), true)
	b.finish(course.Find("break.persistent"))
	checkBoard(`document.querySelector(".board .marked")`)

	b.navigate(site + "own-lock.html?exercise")
	b.submit(unsortedLock, "failed")
	checkBoard(markedLine)
	expect(b, outlined(`document.querySelector(".tools [aria-pressed=true]")`), true)

	b.navigate(site + "queue.html#edition=2,step=6")
	b.click("#recipe", "")
	b.await(outlined(`document.querySelector("#code .here")`))
}
