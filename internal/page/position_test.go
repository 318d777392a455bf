package page_test

import (
	"testing"

	"lockstep/internal/course"
)

const storedPosition = `localStorage.getItem("lockstep.position") ?? ""`

// A reader who comes from the library gets nothing of the course: neither its buttons nor its introductions.
func TestOnlyTheCourseMovesItsPosition(t *testing.T) {
	inSetting(t, servedDesktop, func(b *browser, site string) {
		b.navigate(site + "#library")
		b.follow(`#list [data-lesson="redis-failover"]`, "Redis failover")
		b.finish(&course.Item{Kind: course.Watch})
		b.awaitText("#why", "Next")
		expect(b, onwardExpr+".length", 0)
		for _, name := range []string{"redis-failover.html", "task-lock.html", "challenge-persistent.html", "own-lock.html", "index.html#compare"} {
			b.navigate(site + name)
			b.await(`document.querySelector(".scene[viewBox]")`)
			expect(b, countExpr(courseBar), 0)
			expect(b, storedPosition, "")
		}

		comparison := firstOf(course.Compare)
		b.openItem(site, comparison)
		b.follow(courseBar+" .onward", "Skip")
		b.back()
		b.awaitItem(comparison)
	})
}
