package page_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

func TestSetUpFormChangesLock(t *testing.T) {
	t.Parallel()
	b := openDrivable(t, desktop)
	b.visitLink("lesson=queue,move=57+do+crash+c1,step=5")
	b.hit("f")
	b.await(menuReady)
	b.hit("S")
	b.await(`document.querySelector("select[name=lock]")`)
	run(b, chromedp.Evaluate[bool](`{
		const field = document.querySelector("select[name=lock]");
		field.value = "persistent";
		field.form.requestSubmit();
	} true`))
	b.await(`$("changed").innerText.includes("lock=persistent") && $("changed").innerText.includes("crash c1")`)
	b.hit(kb.End)
	b.await(`document.body.innerText.includes("Blocked forever")`)
}

func TestEveryChangeLeadsBackToLesson(t *testing.T) {
	t.Parallel()
	b := openDrivable(t, desktop)
	chooseLock := func() {
		b.hit("S")
		b.await(`document.querySelector("select[name=lock]")`)
		run(b, chromedp.Evaluate[bool](`(field => (field.value = "herd", field.form.requestSubmit(), true))(document.querySelector("select[name=lock]"))`))
	}
	chooseEvent := func() {
		b.click(".targets button", "Event order")
		b.click(".picker .move a", "")
	}
	for _, c := range []struct {
		name, link string
		choose     func()
		header     string
	}{
		{"lock", queued, chooseLock, `^lock=herd.* back to the lesson$`},
		{"event", "lesson=queue,edition=2,step=2", chooseEvent, `^\w+ → \w+ first back to the lesson$`},
	} {
		b.visitLink(c.link)
		b.hit("f")
		b.await(menuReady)
		c.choose()
		b.await(fmt.Sprintf(`new RegExp(%q).test($("changed").textContent) && !document.body.matches(".deferring-keys")`, c.header))
		b.capture(c.name, "#changed")
		b.escape()
		b.await(`run === own && !awaited`)
	}
}
