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
