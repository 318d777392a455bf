package page

import (
	"context"
	_ "embed"
	"encoding/json"
	"html/template"
	"io"
	"io/fs"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
)

//go:embed index.html
var indexTemplate string

//go:embed index.css
var indexStyle string

//go:embed dist/home.min.js
var homeBundle string

//go:embed dist/loader.min.js
var loaderBundle string

// The files from which a site's pages load their code.
const (
	sharedScript    = "lesson.js"
	shellScript     = "shell.js"
	challengeScript = "challenge.js"
)

// A placement describes a page's position in a site. The zero value describes a page that stands alone.
type placement struct {
	home      string // URL of the index
	next      string // URL of the page to continue with outside the course, or ""
	script    string // the file from which the page loads its code, or "" if it embeds the code
	languages string // HTML for the links to the page's translations
	course    string // HTML for the page's place in the course
}

func (at placement) inSite() bool { return at.home != "" }

// homeLink returns the HTML for the link to the index, if there is one.
func (at placement) homeLink() string {
	if !at.inSite() {
		return ""
	}
	return `<a class="home" href="` + at.home + `">Lockstep</a>`
}

// An indexEntry describes a page that the site's index links to: a lesson, the playground or an activity.
type indexEntry struct {
	Name                string // page name, without ".html"
	File                string
	*scenarios.Scenario      // for an activity, only a description
	First               bool // first entry of its chapter

	Key      string            // identifies an activity in learning paths and in the saved progress
	Unlisted bool              // the index shows the activity only if it is completed
	activity *activityPage     // nil unless the entry is an activity
	next     string            // file of the activity that follows this one, or ""
	values   map[string]string // the parameters of a lesson
}

var entriesTemplate = template.Must(template.New("").Funcs(template.FuncMap{"text": i18n.Text}).Parse(`{{range .}}{{if .First}}<h2>{{text .Chapter}}</h2>
{{end}}<a href="{{.File}}" {{if .Unlisted}}class="unlisted" {{end}}{{if .Key}}data-activity="{{.Key}}"{{else}}data-lesson="{{.Name}}"{{end}}><b>{{text .Title}}</b> <span>{{text .Goal}}</span>{{range .Questions}} <i>{{text .}}</i>{{end}}</a>
{{end}}`))

// HasSimulator reports whether this build includes the browser simulators, which the playground needs.
func HasSimulator() bool {
	for _, name := range simulators {
		if _, err := fs.Stat(workerFiles, "worker/"+name+".wasm.gz"); err != nil {
			return false
		}
	}
	return true
}

// Site writes a static website: a page for each lesson, an index, and the files that they share. If the build includes
// the simulator, the site also has a playground, the shell and its tasks, and the pages let users change the runs. Site
// calls write to create each file.
func Site(ctx context.Context, write func(name string, content func(io.Writer) error) error) error {
	s := site{write: write, primary: i18n.Language()}
	if err := s.writeScripts(); err != nil {
		return err
	}
	return s.writePages(ctx)
}

// site holds the settings for generating a static website.
type site struct {
	write     func(name string, content func(io.Writer) error) error
	primary   string   // the language whose pages have no language tag in their file names
	languages []string // the languages that each page links to; nil for a single-language site

	course *siteCourse // in the language of the pages that are being written
}

// writeScripts writes the files that all pages share.
func (s site) writeScripts() error {
	if err := s.writeStorage(); err != nil {
		return err
	}
	if !HasSimulator() {
		return s.writeText(sharedScript, lessonScript(false))
	}
	for _, name := range simulators {
		code, err := simulatorJSON(name)
		if err != nil {
			return err
		}
		if err := s.writeText(name+".js", editorBundle+"loaded("+code+");\n"); err != nil {
			return err
		}
	}
	if err := s.writeText(shellScript, shellBundle); err != nil {
		return err
	}
	if err := s.writeText(challengeScript, challengeBundle); err != nil {
		return err
	}
	return s.writeText(sharedScript, lessonScript(true))
}

func (s site) writeText(name, text string) error {
	return s.write(name, func(w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	})
}

// writePages writes the index, the lessons and, if the build includes the simulator, the playground and the
// activities, all in the display language.
func (s site) writePages(ctx context.Context) error {
	playground, invitation, suffix := HasSimulator(), "", s.suffix(i18n.Language())
	s.course = newSiteCourse(suffix)
	var all []indexEntry
	chapter := ""
	for _, name := range scenarios.Names() {
		lesson, err := scenarios.Lesson(name)
		if err != nil {
			return err
		}
		all = append(all, indexEntry{Name: name, File: name + suffix, Scenario: lesson, First: lesson.Chapter != chapter})
		chapter = lesson.Chapter
	}
	if err := s.writeVariants(ctx, suffix); err != nil {
		return err
	}
	if playground {
		if err := s.writeTranslation(); err != nil {
			return err
		}
		scenario, err := scenarios.ForLock("queue")
		if err != nil {
			return err
		}
		name := strings.TrimSuffix(walkthrough.Playground, ".html")
		e := indexEntry{Name: name, File: name + suffix, Scenario: scenario}
		if err := e.write(ctx, playground, s); err != nil {
			return err
		}
		activities, err := activityEntries(ctx, suffix)
		if err != nil {
			return err
		}
		if err := s.writeConcealed(ctx, suffix); err != nil {
			return err
		}
		all = append(all, activities...)
		invitation = activities[0].link(shellText.T("invitation")) + " " + e.link(msg.T("index.playground"))
	}
	err := s.write("index"+suffix, func(w io.Writer) error { return s.renderIndex(ctx, w, all, invitation) })
	for _, e := range all {
		if err != nil {
			return err
		}
		err = e.write(ctx, playground, s)
	}
	return err
}

// renderIndex writes the index: the course, and the library with the given entries. The invitation is HTML.
func (s site) renderIndex(ctx context.Context, w io.Writer, entries []indexEntry, invitation string) error {
	at, err := s.place("index", nil)
	if err != nil {
		return err
	}
	var list strings.Builder
	if err := entriesTemplate.Execute(&list, entries); err != nil {
		return err
	}
	showcase, err := newShowcase(ctx, s.suffix(i18n.Language()))
	if err != nil {
		return err
	}
	data, err := json.Marshal(showcase)
	if err != nil {
		return err
	}
	index, err := json.Marshal(scenarios.SearchIndex())
	if err != nil {
		return err
	}
	pairs := []string{"{{showcase}}", string(data), "{{index}}", string(index), "{{list}}", list.String(),
		"{{paths}}", pathsHTML(entries), "{{invitation}}", invitation}
	for _, name := range []string{"welcome", "map", "screens"} {
		part, err := courseHTML(name, s.course)
		if err != nil {
			return err
		}
		pairs = append(pairs, "{{"+name+"}}", part)
	}
	return fillTemplate(w, indexTemplate, indexStyle, homeBundle, " 'strict-dynamic'", at, []*keys.Screen{keys.PageHome}, pairs...)
}

// place returns the placement of the named page, which shows rec if it is a lesson.
func (s site) place(name string, rec *scenarios.Recording) (placement, error) {
	bars, err := s.course.barsHTML(name, rec)
	return placement{home: "index" + s.suffix(i18n.Language()), languages: s.languageLinks(name), course: bars}, err
}

// link returns the HTML for a link to the entry's page.
func (e *indexEntry) link(text string) string {
	return `<a href="` + template.HTMLEscapeString(e.File) + `">` + template.HTMLEscapeString(text) + `</a>`
}

// write renders the entry's page and writes it to the site.
func (e *indexEntry) write(ctx context.Context, playground bool, s site) error {
	return s.write(e.File, func(w io.Writer) error { return e.render(ctx, w, playground, s) })
}

func (e *indexEntry) render(ctx context.Context, w io.Writer, playground bool, s site) error {
	if e.activity != nil {
		at, err := s.place(e.Name, nil)
		if err != nil {
			return err
		}
		at.next = e.next
		return e.activity.write(ctx, w, at)
	}
	plan, err := e.Bind(e.values)
	if err != nil {
		return err
	}
	rec, err := scenarios.Record(ctx, plan, 0, nil, nil)
	if err != nil {
		return err
	}
	run, err := pageData(ctx, rec)
	if err != nil {
		return err
	}
	at, err := s.place(e.Name, rec)
	if err != nil {
		return err
	}
	run.Home = at.home
	if run.NextOnPath, err = nextOnPaths(e.Lesson()); err != nil {
		return err
	}
	simulator := noSimulator
	if playground {
		simulator = `"` + simulatorFor(plan) + `.js"`
	}
	at.script = sharedScript
	return writePage(ctx, w, run, simulator, lessonScript(playground), at)
}
