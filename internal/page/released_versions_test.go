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

// The releases saved these positions in the main lessons. A link without an edition refers to the first.
func TestReleasedBrowserPositions(t *testing.T) {
	t.Parallel()
	site := serveSite(t, nil)
	b := startBrowser(t)
	for _, c := range []struct{ release, profile, link string }{
		{"25099271", "queue", "lesson=queue"},
		{"25099271", "herd", "lesson=herd"},
		{"25099271", "crash-ephemeral", "lesson=crash-ephemeral"},
		{"25099271", "session-expiry", "lesson=session-expiry"},
		{"9eaece53", "queue", "lesson=queue,edition=2"},
		{"9eaece53", "herd", "lesson=herd,edition=2"},
		{"9eaece53", "crash-ephemeral", "lesson=crash-ephemeral,edition=2"},
		{"9eaece53", "session-expiry", "lesson=session-expiry,edition=2"},
		{"9eaece53", "crash-persistent", "lesson=crash-persistent"},
		{"bb7d26f0", "crash-ephemeral", "lesson=crash-ephemeral,edition=3"},
		{"bb7d26f0", "session-expiry", "lesson=session-expiry,edition=3"},
	} {
		p := readProfile(t, c.release, c.profile)
		b.navigate(site)
		b.setStorage(p.Storage)
		expect(b, continueExpr, p.Continue)
		b.follow("#start", "Continue")
		b.awaitPlace(c.link, p.Step+1)
	}
}
