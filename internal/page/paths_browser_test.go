package page_test

import (
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
)

// A lesson that was opened from a learning path leads to the next lesson on that path.
func TestNextFollowsLearningPath(t *testing.T) {
	site := writeSiteFiles(t, `^(index\.html|lesson\.js|second-try\.html)$`)
	t.Parallel() // not earlier, because writing the site changes the process's language
	b := startBrowser(t)
	for _, c := range []struct {
		link   string
		onPath bool
	}{{`[data-path="2"] [data-item="second-try"] a`, true}, {`[data-lesson="second-try"]`, false}} {
		b.navigate("file://" + filepath.Join(site, "index.html"))
		// Follow the link separately, because an evaluation fails if the page navigates meanwhile.
		b.navigate(run(b, chromedp.Evaluate[string](`(link => {
			link.addEventListener("click", e => e.preventDefault());
			link.click();
			return link.href;
		})(document.querySelector('`+c.link+`'))`)))
		b.await(`location.pathname.endsWith("/second-try.html") && document.querySelector("#why")?.textContent.length > 0`)
		run(b, chromedp.Evaluate[bool](`location.hash = own.link + ",step=999", true`))
		b.await(`document.querySelector("#why a[href$='.html']") !== null`)
		next := run(b, chromedp.Evaluate[string](`document.querySelector("#why a[href$='.html']").getAttribute("href")`))
		if (next == "leader-failover.html") != c.onPath {
			t.Errorf("after a click on %s, the next lesson is %s", c.link, next)
		}
	}
}
