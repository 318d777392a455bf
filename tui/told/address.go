package told

import (
	"cmp"
	"strings"

	"lockstep/internal/service"
	"lockstep/scenarios"
)

// Playground is the page of the site that shows whatever is no lesson. It has no database.
const Playground = "playground.html"

// Address is a link as an address: of the page, in a site with all lessons, that shows the run. Without a site it is what stands
// behind that.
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
