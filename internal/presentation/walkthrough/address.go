package walkthrough

import (
	"cmp"
	"strings"

	"lockstep/internal/service"
	"lockstep/scenarios"
)

// Playground is the file name of the site's page for runs that are not lessons. A service, such as the database, may
// specify a different page.
const Playground = "playground.html"

// Address returns the URL of the page that shows rec, with link as its fragment. site is the base URL of a site that
// has all the lessons. If site is empty, Address returns only the fragment.
func Address(site string, rec *scenarios.Recording, link string) string {
	if site == "" {
		return "#" + link
	}
	page := cmp.Or(service.Of(rec.Plan.Recipe.On).Playground, Playground)
	if lesson := rec.Plan.Scenario.Lesson(); lesson != "" {
		page = lesson + ".html"
	}
	return strings.TrimSuffix(site, "/") + "/" + page + "#" + link
}
