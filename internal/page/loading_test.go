package page_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/course"
)

const crashedWaiter = "#lesson=queue,edition=2,move=104+do+crash+c3,step=6"

// pressEverything presses the player's keys and buttons, and checks that the address and the copied link stay as they are.
func (b *browser) pressEverything(fragment string) {
	b.Helper()
	b.hit(kb.ArrowRight + kb.ArrowLeft + kb.End + "tpfV")
	run(b, chromedp.Evaluate[bool](`navigator.clipboard.writeText = async text => { window.copied = text; };
		for (const id of ["next", "back", "play", "view", "whatif", "link"]) $(id).click();
		setTimeout(() => { window.rested = true; }, 500); // after the delay of a write to the address
		true`))
	b.await(`window.rested && window.copied`)
	copied := run(b, chromedp.Evaluate[string](`new URL(window.copied).hash`))
	if address := run(b, chromedp.Evaluate[string](`location.hash`)); address != fragment || copied != fragment {
		b.Errorf("the address is %s and the copied link is %s, want %s", address, copied, fragment)
	}
	expect(b, `$("about").open || $("topology").checkVisibility({visibilityProperty: true})`, false)
}

// cancel waits for the notice of a long wait, and presses its button.
func (b *browser) cancel() {
	b.Helper()
	b.awaitText("#busy", "Working for")
	b.click("#busy button", "Cancel")
}

// holdDownload keeps each new page from loading the simulator until it calls resumeDownload.
func (b *browser) holdDownload() {
	b.Helper()
	b.beforeEachPage(`(append => {
		const resumed = new Promise(resolve => { window.resumeDownload = resolve; });
		Element.prototype.append = function (...nodes) {
			if (!nodes[0]?.src?.endsWith("/simulator.js")) return append.apply(this, nodes);
			resumed.then(() => append.apply(this, nodes));
		};
	})(Element.prototype.append)`)
}

func TestLoadingLinkIsNotOverwritten(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.holdDownload()
		b.navigate(site + "queue.html" + crashedWaiter)
		b.awaitText("#why", "Loading")
		b.pressEverything(crashedWaiter)

		b.cancel()
		b.awaitText("#why", "You canceled the request")
		run(b, chromedp.Evaluate[bool](`resumeDownload(), true`))
		b.click("#why button", "Try again")
		b.awaitMoves("crash c3")
		b.awaitStep(5)
	})
}

func TestStepsAreKeptWhileLinkLoads(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.holdDownload()
		b.navigate(site + "queue.html" + crashedWaiter)
		b.awaitText("#why", "Loading")
		for _, key := range []string{"ArrowLeft", "ArrowLeft", "ArrowRight", "ArrowLeft"} {
			b.key(key)
		}
		run(b, chromedp.Evaluate[bool](`resumeDownload(), true`))
		b.awaitMoves("crash c3")
		b.awaitStep(3)
	})
}

func TestFailedLinkIsNotOverwritten(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(withFile(t, site, "simulator.js", "") + "queue.html" + crashedWaiter)
		b.awaitText("#why", "simulator.js is damaged")
		b.pressEverything(crashedWaiter)
		b.click("#why a", "own run")
		b.await(`!awaited && run === own && location.hash === address()`)
	})
}

func TestFailedDownloadIsRepeated(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	b.beforeEachPage(`(append => Element.prototype.append = function (...nodes) {
		if (window.hasFailed || !nodes[0]?.src?.endsWith("/simulator.js")) return append.apply(this, nodes);
		window.hasFailed = true;
		nodes[0].dispatchEvent(new Event("error"));
	})(Element.prototype.append)`)
	b.navigate(site + "queue.html" + crashedWaiter)
	b.awaitMoves("crash c3")
	expect(b, `hasFailed`, true)
}

// hangNext makes the worker ignore the next request of a kind, as if it took forever. Only a restart then helps.
func (b *browser) hangNext(kind string) {
	b.Helper()
	run(b, chromedp.Evaluate[bool](`window.hung = false, (post => Worker.prototype.postMessage = function (message) {
		if (!String(message).includes('"ask":"`+kind+`"')) return post.call(this, message);
		Worker.prototype.postMessage = post;
		window.hung = true;
	})(Worker.prototype.postMessage), true`))
}

func TestNoRequestWaitsForAnUnneededOne(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	b.navigate(site + "crash-persistent.html?exercise")
	original, right := b.code(), solution(t, course.Find("fix.crash-persistent"))
	for _, kind := range []string{"lock", "open", "grade"} {
		b.hangNext(kind)
		b.edit(b.code(), "# "+kind+"\n"+original)
		b.await(`hung`)
		b.submit("# "+kind+"\n"+right, "passed")
	}

	b.hangNext("grade")
	b.edit(b.code(), "# canceled\n"+original)
	b.cancel()
	b.awaitText(".verdict", "You canceled the request")
	b.hangNext("grade")
	b.click("#actions button", "Run")
	b.await(`hung`)
	b.restore("# grade\n" + right)
	b.click("#actions button", "Run")
	b.awaitVerdict("passed")
	b.await(`!$("busy")`)
}

func TestPredictionsAreKept(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		expectScore := func() {
			b.Helper()
			b.await(`run === own && !awaited`)
			b.key("End")
			b.awaitText("#why", "1 of 1")
		}
		b.navigate(site + "queue.html")
		run(b, chromedp.Evaluate[bool](`forward(card), showsOpening() || open(place) !== undefined || forward(card), true`))
		b.click("#why .choices button", "c2")
		b.await(`!awaited && location.hash === address()`)
		b.reload()
		expectScore()

		b.visitLink(crashedWaiter[1:])
		b.back()
		expectScore()
	})
}

func TestDrivenRunEndsWithItsOffer(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "queue.html" + crashedWaiter)
		b.awaitMoves("crash c3")
		run(b, chromedp.Evaluate[bool](`$("place").value = $("place").max, $("place").dispatchEvent(new Event("input"))`))
		b.awaitText("#finish", "See how it ends")

		b.do(chromedp.EmulateViewport(390, 720))
		b.await(`$("rest").getBoundingClientRect().top >= document.querySelector(".narration").getBoundingClientRect().bottom`)
		expect(b, `$("why").scrollHeight <= $("why").clientHeight + 1`, true)
	})
}

func TestSearchSurvivesBack(t *testing.T) {
	inSetting(t, phoneOnDisk, func(b *browser, site string) {
		const results = `[...document.querySelectorAll("#list > *")].map(e => e.dataset.lesson).join()`
		b.navigate(site + "index.html#library")
		b.do(chromedp.SendKeys(chromedp.CSS("#search"), "A Redis server crashes"))
		found := run(b, chromedp.Evaluate[string](results))
		b.follow(`#list > [data-lesson="redis-failover"]`, "")
		b.back()
		b.await(`document.getElementById("search")?.value && ` + results + ` === "` + found + `"`)
	})
}

func TestStalledDownloadIsRequestedAgain(t *testing.T) {
	t.Parallel()
	address, err := url.Parse(serveSite(t, nil))
	if err != nil {
		t.Fatal(err)
	}
	site := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: address.Scheme, Host: address.Host})
	var isStalled atomic.Bool
	isStalled.Store(true)
	stalls := make(chan struct{}, 1)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if path.Base(r.URL.Path) != "simulator.js" || !isStalled.Load() {
			site.ServeHTTP(w, r)
			return
		}
		select {
		case stalls <- struct{}{}:
		default:
		}
		<-r.Context().Done()
	}))
	t.Cleanup(server.Close) // after the tab has closed, which ends the stalled request
	b := startBrowser(t)
	link := server.URL + address.Path + "queue.html" + crashedWaiter
	run(b, chromedp.Evaluate[bool](fmt.Sprintf(`setTimeout(() => location.assign(%q)), true`, link))) // the page never finishes loading
	<-stalls
	b.cancel()
	b.awaitText("#why", "You canceled the request")
	isStalled.Store(false)
	b.click("#why button", "Try again")
	b.awaitMoves("crash c3")
}

func TestFailedDownloadNamesTheConnection(t *testing.T) {
	t.Parallel()
	site, b := serveSite(t, nil), startBrowser(t)
	b.beforeEachPage(`(append => Element.prototype.append = function (...nodes) {
		if (!nodes[0]?.src?.endsWith("/simulator.js")) return append.apply(this, nodes);
		nodes[0].dispatchEvent(new Event("error"));
	})(Element.prototype.append)`)
	b.navigate(site + "queue.html" + crashedWaiter)
	b.awaitText("#why", "Check your connection")
}
