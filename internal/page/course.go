package page

import (
	"context"
	_ "embed"
	"encoding/base64"
	"html/template"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/course/catalog"
	"lockstep/internal/i18n"
	"lockstep/internal/page/pagedata"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/scenarios"
)

//go:embed course.html
var courseSource string

var courseTemplate = template.Must(template.New("").Funcs(template.FuncMap{
	"say":            msg.T,
	"course":         i18n.Area("course").T,
	"added":          course.AdditionsNotice,
	"repairs":        course.RepairsNotice,
	"finale":         pagedata.FinaleExercises,
	"finaleScenario": finaleScenarioURL,
	"whole":          HasSimulator,
	"split":          strings.Split,
	"odd":            func(n int) bool { return n%2 == 1 },
}).Parse(courseSource))

// finaleScenarioURL returns a data URL with a copy of the finale that runs the lock in a file. The ending offers it for download
// because no command would do: "lockstep new" refuses to run beside the downloaded lock, and --lock drops the finale's verdicts.
func finaleScenarioURL(lockFile string) (template.URL, error) {
	_, scenario, err := scenarios.Scaffold(course.Finale, lockFile)
	return template.URL("data:application/octet-stream;base64," + base64.StdEncoding.EncodeToString(scenario)), err
}

// A siteChapter is a chapter of the course with the addresses of its pages. The index shows its opening and its ending.
type siteChapter struct {
	*course.Chapter
	Items []*siteItem
}

// A siteItem is an item of the course with its place in the site.
type siteItem struct {
	*course.Item
	Number, Of int    // position in the chapter, counting from 1
	Page       string // page name, without ".html"
	Query      string // tells the page that the course has led to it, and to which of its items
	URL        string
}

// A stop is an item, or a screen of the index between items.
type stop struct {
	ID  string `json:"id"`
	URL string `json:"url"`
	Key string `json:"key"` // the name under which the browser records that the stop is finished

	// The other fields serve the counterpart of course.Missed in js/route.js.
	Repair  bool `json:"repair,omitempty"`
	Moved   bool `json:"moved,omitempty"`
	Chapter int  `json:"chapter,omitempty"` // 0 for a screen
}

// StorageKey returns the name under which the browser records that the item is finished.
func (it *siteItem) StorageKey() string {
	if it.IsExercise() {
		return "solved:" + it.Key()
	}
	return it.Key()
}

// concealed reports whether the item is a challenge of the final chapter. Its name and its own title would give the bug
// away, so the course has a separate page for it.
func (it *siteItem) concealed() bool {
	return it.Kind == course.Break && it.Chapter.Number == len(course.Chapters())
}

func newSiteItem(item *course.Item, suffix string) *siteItem {
	it := &siteItem{Item: item, Page: item.Name, Query: "?course"}
	switch item.Kind {
	case course.Type:
		it.Page = "task-" + item.Name
	case course.Break:
		it.Page = "challenge-" + item.Name
		if it.concealed() {
			it.Page = "final-" + strconv.Itoa(slices.Index(item.Chapter.Items, item)+1)
		}
	case course.Fix, course.Write:
		it.Query = "?exercise"
	case course.Watch:
		if item.Set != nil {
			it.Page = "course-" + item.Name
		}
	case course.Compare:
		it.Page, it.Query = "index", "#compare"
	}
	it.URL = it.Page + suffix + it.Query
	return it
}

// A siteCourse is the course in one language. The script js/route.js reads its JSON.
type siteCourse struct {
	Chapters []*siteChapter `json:"-"`
	Items    []*siteItem    `json:"-"`
	Finale   string         `json:"-"` // the address of the finale
	Suffix   string         `json:"-"` // ends the file name of a page in this language

	Stops      []stop            `json:"stops"`
	Start      stop              `json:"start"`
	StartLabel string            `json:"startLabel"` // of the button that leads to an item's first action
	Successors map[string]string `json:"successors"`

	// The files that pages prefetch.
	Scripts   []string `json:"scripts"`
	Simulator []string `json:"simulator,omitempty"`
}

// newSiteCourse links the items of the course. A site without the simulator has only those that the user watches.
func newSiteCourse(suffix string) *siteCourse {
	s := &siteCourse{Successors: course.Successors, Finale: course.Finale + suffix + "?finale", Suffix: suffix}
	s.StartLabel = msg.T("course.start")
	s.Scripts = []string{scriptURL(sharedScript, lessonScript(HasSimulator()))}
	if HasSimulator() {
		s.Scripts = append(s.Scripts, scriptURL(shellScript, shellBundle), scriptURL(challengeScript, challengeBundle))
		s.Simulator = []string{simulators[0] + ".js"}
		if i18n.Language() != i18n.SourceLanguage {
			s.Simulator = append(s.Simulator, translationFile())
		}
	}
	addScreen := func(id string) {
		s.Stops = append(s.Stops, stop{ID: id, URL: "index" + suffix + "#" + id, Key: "course:" + id})
	}
	for _, chapter := range course.Chapters() {
		c := &siteChapter{Chapter: chapter}
		for _, item := range chapter.Items {
			if HasSimulator() || !item.IsInteractive() {
				c.Items = append(c.Items, newSiteItem(item, suffix))
			}
		}
		if c.Items == nil {
			continue
		}
		addScreen("chapter-" + strconv.Itoa(c.Number))
		for i, it := range c.Items {
			it.Number, it.Of = i+1, len(c.Items)
			s.Stops = append(s.Stops, stop{ID: it.ID(), URL: it.URL, Key: it.StorageKey(), Repair: it.Repair, Moved: it.Moved, Chapter: c.Number})
		}
		addScreen("learned-" + strconv.Itoa(c.Number))
		s.Chapters = append(s.Chapters, c)
		s.Items = append(s.Items, c.Items...)
	}
	addScreen(course.End)
	s.Start = s.Stops[0]
	if s.Items[0].Kind == course.Break { // the opening game needs no introduction
		s.Start = s.Stops[1]
	}
	return s
}

// barsHTML returns a bar for each item that the named page presents. The script js/course.js shows at most one of them.
// The recording is that of the page's lesson, or nil.
func (s *siteCourse) barsHTML(page string, rec *scenarios.Recording) (string, error) {
	items := slices.DeleteFunc(slices.Clone(s.Items), func(it *siteItem) bool { return it.Page != page })
	return courseHTML("bars", map[string]any{"Items": items, "Steps": definingSteps(rec), "Route": s})
}

// writeConcealed writes the course's own pages for the concealed challenges.
func (s site) writeConcealed(ctx context.Context, suffix string) error {
	for _, it := range s.course.Items {
		if !it.concealed() {
			continue
		}
		_, p, err := activityPageFor(ctx, catalog.Activity{Challenge: it.Name}, suffix)
		if err != nil {
			return err
		}
		p.title = it.Title()
		e := indexEntry{Name: it.Page, File: it.Page + suffix, activity: &p}
		if err := e.write(ctx, true, s); err != nil {
			return err
		}
	}
	return nil
}

// writeVariants writes the course's own pages for the lessons that it shows with other parameters.
func (s site) writeVariants(ctx context.Context, suffix string) error {
	for _, it := range s.course.Items {
		if it.Set == nil {
			continue
		}
		lesson, err := scenarios.Lesson(it.Name)
		if err != nil {
			return err
		}
		e := indexEntry{Name: it.Page, File: it.Page + suffix, Scenario: lesson, values: it.Set}
		if err := e.write(ctx, HasSimulator(), s); err != nil {
			return err
		}
	}
	return nil
}

// definingSteps returns the step that defines each of a lesson's terms, counting from 1. The lesson's own term is left to
// its opening and its summary.
func definingSteps(rec *scenarios.Recording) map[string]int {
	steps := map[string]int{}
	if rec == nil {
		return steps
	}
	for _, term := range walkthrough.Terms(rec) {
		if term.First != walkthrough.Never && term.Name != i18n.Text(rec.Plan.Card.Term) {
			steps[term.Name] = rec.StepOf(term.First) + 1
		}
	}
	return steps
}

// courseHTML executes a template of course.html.
func courseHTML(name string, data any) (string, error) {
	var b strings.Builder
	err := courseTemplate.ExecuteTemplate(&b, name, data)
	return b.String(), err
}
