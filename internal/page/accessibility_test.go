package page_test

import (
	"os"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/course"
	"lockstep/internal/repotest/tier"
)

// colorRules are the default rules of axe-core whose result depends on the color scheme.
const colorRules = `["color-contrast", "link-in-text-block"]`

// TestAccessibility runs the default rules of axe-core on each kind of page, in both color schemes.
func TestAccessibility(t *testing.T) {
	t.Parallel()
	axe, err := os.ReadFile("node_modules/axe-core/axe.min.js")
	tier.Need(t, "axe-core", err)
	site := serveSite(t, nil)
	b := startBrowser(t)
	audit := func(name string) {
		run(b, chromedp.Evaluate[bool](string(axe)+";true"))
		for _, c := range []struct{ scheme, rules string }{{"light", "undefined"}, {"dark", colorRules}} {
			b.prefer("prefers-color-scheme", c.scheme)
			b.await(`document.getAnimations().length === 0`)
			run(b, chromedp.Evaluate[bool](`window.violations = undefined;
				axe.run({preload: false, resultTypes: ["violations"], runOnly: `+c.rules+`}).then(
					result => result.violations.flatMap(v => v.nodes.map(node => v.id + " at " + node.target + ": " + node.failureSummary)),
					error => [String(error)],
				).then(found => { window.violations = found; }); true`))
			b.await(`window.violations`)
			for _, violation := range run(b, chromedp.Evaluate[[]string](`violations`)) {
				t.Errorf("%s, %s: %s", name, c.scheme, violation)
			}
		}
	}

	b.navigate(site)
	b.click("#phases button", "Wait") // stops the playback
	audit("the index")

	b.navigate(site + "queue.html?course#step=3")
	b.awaitStep(2)
	audit("a lesson")
	b.hit("f1c")
	b.awaitMoves("crash c1")
	b.watch(b.pressRight)
	b.await(`awaitsMove()`)
	audit("an idle run")
	b.hit(kb.Enter)
	b.await(menuReady)
	audit("the menu of moves")

	b.navigate(site + "task-lock.html?course")
	b.paste("create /lock\n")
	audit("a task")

	b.navigate(site + "challenge-persistent.html?course")
	b.finish(course.Find("break.persistent"))
	audit("the board of a challenge")

	b.navigate(site + "crash-persistent.html?exercise")
	b.await(`bench.editor?.root.activeElement`)
	b.hit(kb.Enter, kb.ModifierCtrl)
	b.await(`document.querySelector(".board.has-run")`)
	audit("the board of an exercise")
}
