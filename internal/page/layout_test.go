package page_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/internal/course"
	"lockstep/internal/repotest/tier"
)

// The picture's frame keeps its place and size through a lesson, and the narration is next to it.
func TestFrameStaysInPlace(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	const problems = `(() => {
		const box = selector => document.querySelector(selector).getBoundingClientRect();
		const placeInPage = ({ left, top, width, height }) => [left, top + scrollY, width, height]; // a phone's page scrolls
		const introduction = document.querySelector(".course details");
		const frames = new Set(), problems = [];
		for (let step = 0; step <= card; step++) {
			go(step);
			for (const open of [true, false]) {
				introduction.open = open;
				frames.add(JSON.stringify([box("#topology"), box("#topology svg")].map(placeInPage)));
			}
			const picture = box("#topology"), why = box("#why");
			const gap = Math.max(why.left - picture.right, why.top - picture.bottom);
			if (gap > 60 || why.height < 150 || why.bottom > innerHeight) problems.push("step " + step + ": narration at " + JSON.stringify(why));
		}
		return [...problems, ...(frames.size > 1 ? frames : [])];
	})()`
	for _, item := range course.Items() {
		if item.Kind != course.Watch {
			continue
		}
		b.openItem(site, item)
		for _, size := range tier.FirstAndSample(t, 1, [][2]int64{{390, 844}, {1280, 800}, {1920, 1080}}, item.Name) {
			b.do(chromedp.EmulateViewport(size[0], size[1]))
			b.awaitLayout()
			for _, problem := range run(b, chromedp.Evaluate[[]string](problems)) {
				t.Errorf("%s at %v: %s", item.Name, size, problem)
			}
		}
	}
}

func TestCourseHidesWhatItHasNotIntroduced(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	visible := func(selector string) string {
		return fmt.Sprintf(`[...document.querySelectorAll(%q)].some(e => e.checkVisibility())`, selector)
	}
	for _, id := range []string{"type.watch", "type.ephemeral"} {
		item := course.Find(id)
		b.navigate(site + "task-" + item.Name + ".html?course")
		b.awaitItem(item)
		b.paste("c2: create -e /mine\ncrash c2\n")
		b.await(`document.querySelector(".timed")`)
		expect(b, visible(".timed:not(g)"), id == "type.ephemeral") // a hidden group still has a box
	}
	for _, c := range []struct {
		page          string
		panes, faults bool
	}{
		{"herd.html", true, true},
		{"session-expiry.html?course", true, true},
		{"queue.html?course", true, false},
		{"herd.html?course", false, false},
	} {
		b.navigate(site + c.page)
		b.awaitText("#count", "1 /")
		expect(b, visible("#panes"), c.panes)
		expect(b, visible("#state"), !c.panes)
		expect(b, visible("#whatif, #topology > small"), c.faults)
	}
	b.click("#state", "State")
	expect(b, visible("#panes"), true)
	b.hit("f")
	b.await(`$("about").open`)
}

func TestTitlesKeepTheirWordsOnPhone(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	b.do(chromedp.EmulateViewport(390, 844))
	const brokenWords = `(title => [...title.data.matchAll(/[A-Za-z]+/g)].filter(word => {
		const range = new Range();
		range.setStart(title, word.index);
		range.setEnd(title, word.index + word[0].length);
		return range.getClientRects().length > 1;
	}).join(" "))(document.querySelector("header h1").firstChild)`
	for _, address := range []string{"leader-failover.html?course", "challenge-go-zookeeper.html", "task-ephemeral.html?course"} {
		b.navigate(site + address)
		expect(b, brokenWords, "")
		expect(b, `document.documentElement.scrollWidth <= innerWidth`, true)
	}
}

// TestPagesHaveUniqueIDs checks the markup of every page. layoutProblems checks the elements that scripts add.
func TestPagesHaveUniqueIDs(t *testing.T) {
	t.Parallel()
	scripts := regexp.MustCompile(`(?s)(<script[^>]*>).*?</script>`)
	ids := regexp.MustCompile(`<[^<>]* id="([^"]*)"`)
	for name, content := range needSite(t) {
		if !strings.HasSuffix(name, ".html") {
			continue
		}
		body, err := content()
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		seen := map[string]bool{"busy": true} // js/busy.js adds its notice to any page
		for _, match := range ids.FindAllStringSubmatch(scripts.ReplaceAllString(body, "$1"), -1) {
			id := match[1]
			if seen[id] {
				t.Errorf("%s: two elements have the id %q", name, id)
			}
			seen[id] = true
		}
	}
}
