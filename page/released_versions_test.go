package page_test

import "testing"

// Release a9cd0619 also stores each version of a draft or a shell session, and marks the lessons that show a repair.
func TestReleasedBrowserStorageWithVersions(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	p := readProfile(t, "a9cd0619", "versions")
	b.navigate(site)
	b.setStorage(p.Storage)
	b.navigate(site + "index.html")
	b.expectWork(site, p)
}

// Release 9dae4ee3 stores the edition of a lesson with the step.
func TestReleasedBrowserStorageWithEdition(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	p := readProfile(t, "9dae4ee3", "edition")
	b.navigate(site)
	b.setStorage(p.Storage)
	expect(b, continueExpr, p.Continue)
	b.follow("#start", "Continue")
	b.awaitPlace("lesson=last-check,edition=2,set=fenced=true", p.Step+1)
}

// Release 25099271 saved these positions in the first editions of the main lessons.
func TestReleasedBrowserPositions(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	for _, lesson := range []string{"queue", "herd", "crash-ephemeral", "session-expiry"} {
		p := readProfile(t, "25099271", lesson)
		b.navigate(site)
		b.setStorage(p.Storage)
		expect(b, continueExpr, p.Continue)
		b.follow("#start", "Continue")
		b.awaitPlace("lesson="+lesson, p.Step+1)
	}
}
