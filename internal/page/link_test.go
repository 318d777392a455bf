package page_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/internal/repotest/uitest"
)

// A link opens the step that it names, or the page explains why it cannot.
func TestDamagedLinks(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	rec := uitest.RecordEdition(t, "queue", 1, "n", "3") // these links name no edition
	b.open(rec)
	for _, c := range []struct {
		fragment string
		step     int
		warning  string
	}{
		{"lesson=queue,set=n=3,step=5.", 5, ""},
		{"lesson=queue,set=n=3,step=5),", 5, ""},
		{"lesson=queue,set=n=3,step=5>。", 5, ""},
		{"lesson=queue,set=n=3。", 1, ""},
		{"lesson%3Dqueue%2Cset%3Dn%3D3%2Cstep%3D5", 5, ""},
		{"lesson%253Dqueue%252Cset%253Dn%253D3%252Cstep%253D5", 5, ""},
		{"lesson=queue%2cset=n%3D3%2cstep=5%22", 5, ""},
		{"step=5,lesson=queue,set=n=3", 5, ""},
		{"step=5", 5, ""},
		{"step=999", len(rec.Steps()) + 1, "step 999"},
		{"step=0", 1, "invalid step"},
		{"step=5x", 1, "invalid step"},
		{"step=5%", 1, "invalid step"},
		{"step=", 1, "invalid step"},
		{"lesson=herd,step=5", 1, "one run"},
	} {
		step := run(b, chromedp.Evaluate[int](fmt.Sprintf(`go(2); history.replaceState(null, "", %q);
			dispatchEvent(new PopStateEvent("popstate")); place + 1`, "#"+c.fragment)))
		warning := run(b, chromedp.Evaluate[string](`document.querySelector("#why > p.bad")?.textContent ?? ""`))
		if step != c.step || !strings.Contains(warning, c.warning) || c.warning == "" && warning != "" {
			t.Errorf("#%s opens step %d with warning %q; want step %d and %q", c.fragment, step, warning, c.step, c.warning)
		}
	}
}

func TestSourcesAreLinked(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	rec := uitest.Record(t, "queue", "n", "3")
	s := *rec.Plan.Scenario
	s.Sources, rec.Plan.Scenario = []string{"https://example.org/one", "javascript:void(0)"}, &s
	b.open(rec)
	b.press("i", 0)
	links := run(b, chromedp.Evaluate[string](`[...document.querySelectorAll(".sources a")].map(a => a.href).join()`))
	if text := b.text(".sources"); text != strings.Join(s.Sources, " ") || links != s.Sources[0] {
		t.Errorf("the sources are %q, with links to %q", text, links)
	}
}

// The delayed update of the address bar must not undo a navigation.
func TestPendingAddressUpdate(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	b.open(uitest.Record(t, "queue", "n", "3"))
	got := run(b, chromedp.Evaluate[string](`setTimeout = f => { self.pending = f; };
		go(2); self.delayed = pending; location.hash = own.link + ",step=5"; delayed(); location.hash`))
	if !strings.HasSuffix(got, ",step=5") {
		t.Errorf("the address is %q, want step 5", got)
	}
}
