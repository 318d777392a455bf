package page_test

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/page"
	"lockstep/internal/presentation/scene/svg"
	"lockstep/internal/repotest/tier"
)

// awaitGame waits until a challenge takes input.
func (b *browser) awaitGame() {
	b.Helper()
	b.await(`document.querySelector(".scene[viewBox]") && document.getElementById("loading").hidden`)
}

// TestChallengePages reaches a dead end, undoes it, wins by hints in the other language, and replays the win.
func TestChallengePages(t *testing.T) {
	if !page.HasSimulator() {
		tier.Need(t, "A challenge page", page.ErrNoSimulator)
	}
	site := writeSiteFiles(t, `^(simulator|challenge|challenge-persistent|challenge-queue-unseen|challenge-go-zookeeper)\.|^(index\.html|lesson\.js|playground\.zh\.html)`)
	t.Parallel() // not earlier, because writing the site changes the process's language
	b := startBrowser(t)
	open := func(name string) { b.navigate("file://" + filepath.Join(site, name)) }

	open("challenge-persistent.html#c9.crash")
	b.awaitText("#status", `move 1, "c9.crash", is not possible`)
	b.click("#reset", "")
	b.awaitText("#lines .current", "c1 c2    while not create(")
	crashNumber := b.text(`[data-move="c2.crash"] kbd`)
	b.click("#choices button", "crash c2")
	b.awaitText("#log", "c2 crashes.")
	b.await(`!document.body.innerText.match(/Dead end|bug/)`)
	b.click("#hint", "")
	b.awaitText("#status", "Dead end")
	b.do(chromedp.KeyEvent("u"))
	b.awaitText("#score", "moves: 0")
	b.do(chromedp.KeyEvent("2"))
	b.awaitText("#log", "c2 acquires the lock")
	b.awaitText(`[data-move="c2.crash"] kbd`, crashNumber)

	b.navigate(run(b, chromedp.Evaluate[string](`document.querySelector("a[hreflang=zh]").href`)))
	b.awaitGame()
	for _, moves := range []string{"1", "2", "3"} {
		b.awaitText("#score", "步数："+moves+" ")
		b.click("#hint", "")
		expect(b, countExpr("#choices .best"), 0) // the first hint does not give the move away
		b.click("#hint", "")
		b.click("#choices .best", "")
	}
	b.awaitText(".verdict", "你用 4 步攻破了这把锁")
	expect(b, countExpr(".log li"), 4)
	b.awaitText(".board .at-fault .constant", "PERSISTENT")
	b.do(chromedp.KeyEvent(kb.Home))
	b.awaitText(".board .marked", "create(")
	b.do(chromedp.KeyEvent("u"))
	b.await(`document.querySelector("#choices button").checkVisibility()`)
	run(b, chromedp.Evaluate[bool](`history.back(), true`))
	b.await(`document.body.matches(".won")`)
	b.await(`document.querySelector("#lesson").href.endsWith("/crash-persistent.zh.html")`)
	for move := 1; move <= 4; move++ {
		b.click("#replay", "")
		b.await(fmt.Sprintf(`document.querySelector(".log [aria-current] b").textContent === "%d"`, move))
	}
	b.awaitText("#replay", "回看你的运行")

	open("challenge-go-zookeeper.html#c1.lost-reply") // not listed, but released
	b.awaitText("#log", "The reply to c1 is lost")

	open("challenge-queue-unseen.html")
	b.awaitGame()
	b.do(chromedp.KeyEvent("1"))
	b.awaitText("#log", "c1 creates lock-0.")
	b.await(`[...document.querySelectorAll("#picture text")].some(text => text.textContent === "lock-0")`)

	open("index.html")
	b.await(`document.querySelector("[data-activity='challenge:persistent'] .completed")`)
	b.await(`document.querySelector("[data-item='challenge:persistent'].done")`)
}

// At a win, the picture and its clients keep their places, and no text in it is larger than the damage.
func TestWinKeepsLayout(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	const picture = `[...document.querySelectorAll(".scene")].find(e => e.checkVisibility())`
	const places = `JSON.stringify([` + picture + `, ...` + picture + `.querySelectorAll("[data-node] .body")].map(e => e.getBoundingClientRect())
		.map(r => [r.x + r.width / 2, r.y + r.height / 2].map(Math.round)))`
	const largest = `[...` + picture + `.querySelectorAll("text")].sort((a, b) => b.getAttribute("font-size") - a.getAttribute("font-size"))[0].textContent`
	b.navigate(site + "challenge-last-check.html")
	b.awaitGame()
	for moves := 1; moves <= 11; moves++ {
		b.click("#hint", "")
		b.click("#hint", "")
		b.click("#choices .best", "")
		b.awaitText("#score", fmt.Sprint("moves: ", moves, " "))
	}
	for _, size := range [][2]int64{{1280, 800}, {390, 844}} {
		b.do(chromedp.EmulateViewport(size[0], size[1]))
		layout := fmt.Sprint(picture, "?.viewBox.baseVal.width === ", map[int64]int{1280: svg.Half, 390: svg.Narrow}[size[0]])
		b.await(`document.body.matches(".won") && ` + layout)
		won := run(b, chromedp.Evaluate[string](places))
		expect(b, largest, "✗\u00a050 lost")
		expect(b, picture+`.querySelector(".store").getBoundingClientRect().width > 260`, true)
		b.do(chromedp.KeyEvent("u"))
		b.await(`!document.body.matches(".won") && ` + layout)
		expect(b, places, won)
		run(b, chromedp.Evaluate[bool](`history.back(), true`))
	}
}
