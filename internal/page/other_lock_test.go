package page_test

import (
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
