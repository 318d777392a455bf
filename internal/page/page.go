package page

import (
	"context"
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"html"
	"io"
	"maps"
	"regexp"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/page/pagedata"
	"lockstep/internal/page/simulator"
	"lockstep/internal/service"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
)

var msg = i18n.Area("page")

//go:embed page.html
var pageTemplate string

//go:embed base.css
var baseStyle string

//go:embed flight.css
var flightStyle string

//go:embed page.css
var pageStyle string

//go:embed overview.css
var overviewStyle string

//go:embed board.css
var boardStyle string

//go:embed page.js
var pageScript string

//go:embed playground.js
var playgroundScript string

//go:embed dist/lesson.min.js
var lessonBundle string

//go:embed dist/playground.min.js
var playgroundBundle string

// editorBundle is the script of the recipe editor. It is included only together with the simulator, because it is large
// and the editor cannot work without the simulator.
//
//go:embed dist/editor.min.js
var editorBundle string

// workerFiles holds the browser simulator. It is incomplete until "go generate" has been run.
//
//go:generate go run ./generate
//go:embed worker
var workerFiles embed.FS

// maxDataBytes limits the size of a page's JSON data, which the browser parses all at once.
const maxDataBytes = 16 << 20

// Write writes the HTML page for a run to w. The page opens at the given step, counting from 1. If playground is true, it
// embeds the simulator, so that the user can change the run and open others.
func Write(ctx context.Context, w io.Writer, rec *scenarios.Recording, step int, playground bool) error {
	run, err := pageData(ctx, rec)
	if err != nil {
		return err
	}
	if step > 1 {
		run.Start = step
	}
	simulator, code := noSimulator, lessonScript(playground)
	if playground {
		code = editorBundle + code
		if simulator, err = simulatorJSON(simulatorFor(rec.Plan)); err != nil {
			return err
		}
	}
	return writePage(ctx, w, run, simulator, code, placement{})
}

// lessonScript returns the JavaScript of a lesson page, excluding the editor.
func lessonScript(withPlayground bool) string {
	if withPlayground {
		return playgroundBundle + pageScript + playgroundScript
	}
	return lessonBundle + pageScript
}

// pageData returns the page data for rec, including the data of the runs that rec is compared with.
func pageData(ctx context.Context, rec *scenarios.Recording) (*pagedata.Run, error) {
	run, err := runData(ctx, rec)
	if err != nil {
		return nil, err
	}
	comparison, runs, err := pagedata.Compare(ctx, rec, nil)
	run.SetComparison(comparison, err)
	for i, r := range runs {
		if r == rec {
			continue
		}
		other, err := runData(ctx, r)
		if err != nil {
			return nil, err
		}
		c := *comparison
		c.Current = i
		c.Overview = nil // the script takes this and the messages from the first run
		other.Say = nil
		other.Comparison = &c
		run.Others = append(run.Others, other)
	}
	return run, ctx.Err()
}

func runData(ctx context.Context, rec *scenarios.Recording) (*pagedata.Run, error) {
	run, err := pagedata.NewRun(ctx, rec)
	if err != nil {
		return nil, err
	}
	run.Text = markdownElements(course.ExpandTitles(rec.Plan.Text) + "\n\n" + rec.Plan.Scenario.DisplayQuestions())
	maps.DeleteFunc(run.Say, func(key, _ string) bool { return siteMessage.MatchString(key) })
	return run, nil
}

// siteMessage matches the keys of the messages that a lesson's script does not use.
var siteMessage = regexp.MustCompile(`^(index|chart|course)\.`)

// noSimulator is the simulator data of a page without a playground.
const noSimulator = ""

// simulators lists the names of the simulator builds. A page with a playground either embeds one of them or loads it
// from a separate file.
var simulators = []string{"simulator", "database"}

// simulatorFor returns the simulator build needed for a plan and for its variants. The database build includes SQLite
// and is larger.
func simulatorFor(p *scenarios.Plan) string {
	for on, d := range service.All() {
		if d.Simulator != simulators[0] && p.MayUse(on) {
			return d.Simulator
		}
	}
	return simulators[0]
}

// ErrNoSimulator is returned when a playground is requested from a build without the browser simulator.
var ErrNoSimulator = errors.New(`this build of lockstep does not include the browser simulator; run "go generate ./internal/page" in its source, and build it again`)

// simulatorJSON returns the named simulator's worker script and WebAssembly binary as a JSON array.
func simulatorJSON(name string) (string, error) {
	var files [3][]byte
	for i, name := range []string{"wasm_exec.js", "worker.js", name + ".wasm.gz"} {
		var err error
		if files[i], err = workerFiles.ReadFile("worker/" + name); err != nil {
			return "", ErrNoSimulator
		}
	}
	data, err := json.Marshal([]any{string(files[0]) + string(files[1]), files[2]})
	return string(data), err
}

// writePage writes a lesson page. The run is embedded as JSON, so the browser never interprets it as markup or script.
// If the run's data is too large, writePage removes the topology and the comparison from r.
func writePage(ctx context.Context, w io.Writer, r *pagedata.Run, simulator, script string, at placement) error {
	data, err := json.Marshal(r) // escapes < as \u003c, so no text can close the script element
	if err != nil {
		return err
	}
	if len(data) > maxDataBytes && r.Topology != nil { // retry without the optional parts
		r.Topology, r.Comparison, r.Others = nil, nil, nil
		return writePage(ctx, w, r, simulator, script, at)
	}
	if len(data) > maxDataBytes {
		return fmt.Errorf("the page would be %d MB, but the limit is %d MB; use smaller parameter values", len(data)>>20, maxDataBytes>>20)
	}
	translation, extraPolicy, style, starter := "null", "", pageStyle, "null"
	if r.Comparison != nil || simulator != noSimulator { // a playground can open any scenario
		style += overviewStyle
	}
	screens := []*keys.Screen{keys.PagePlayer}
	if simulator != noSimulator {
		screens = append(screens, keys.PageMoves, keys.PageBoard, keys.PageEditor)
		if starter, err = starterJSON(ctx, r); err != nil {
			return err
		}
		style += boardStyle
		translation, extraPolicy = translationResource(at.inSite()), simulatorPolicy
	} else if at.inSite() {
		extraPolicy = " 'strict-dynamic'"
	}
	return fillTemplate(w, pageTemplate, style, script, extraPolicy, at, screens, "{{title}}", html.EscapeString(r.Title), "{{about}}", html.EscapeString(r.About),
		"{{facts}}", string(data), "{{starter}}", html.EscapeString(starter), "{{simulator}}", simulator, "{{translation}}", translation)
}

// fillTemplate writes tmpl with its placeholders replaced. The page's Content Security Policy allows the given style
// and script. extraPolicy is appended to its script-src directive, and may allow more. The page gets the keys of the given screens.
func fillTemplate(w io.Writer, tmpl, style, script, extraPolicy string, at placement, screens []*keys.Screen, pairs ...string) error {
	table, err := keyTableJSON(screens)
	if err != nil {
		return err
	}
	pairs = append(pairs, "{{key-table}}", table)
	shared := ""
	if at.script != "" {
		shared = scriptURL(at.script, script)
		script = loaderBundle
	}
	if at.inSite() {
		extraPolicy += "; connect-src 'self'" // to prefetch the next page and the simulator
		extraPolicy += storagePolicy
	}
	pairs = append(pairs, "{{shared}}", shared, "{{home}}", at.homeLink(), "{{next}}", at.next, "{{languages}}", at.languages, "{{course}}", at.course)
	style = styleSheet(style)
	pairs = append(pairs, "{{style}}", style, "{{script}}", script, "{{lang}}", i18n.Language(), "{{credit}}", html.EscapeString(i18n.Credit()),
		"{{policy}}", "default-src 'none'; base-uri 'none'; form-action 'none'; style-src "+cspHash(style)+"; script-src "+cspHash(script)+extraPolicy)
	pairs = append(pairs, messagePairs("say", msg)...)
	_, err = strings.NewReplacer(pairs...).WriteString(w, tmpl)
	return err
}

// scriptURL returns the address of a site's script. The checksum keeps a browser from using the cached script of an
// older site.
func scriptURL(file, script string) string {
	return fmt.Sprintf("%s?%x", file, crc32.ChecksumIEEE([]byte(script)))
}

// messagePairs returns the placeholder {{prefix:key}} of each message, followed by the message as HTML.
func messagePairs(prefix string, messages *i18n.Catalog) (pairs []string) {
	for key, text := range messages.All() {
		pairs = append(pairs, "{{"+prefix+":"+key+"}}", html.EscapeString(text))
	}
	return pairs
}

// cspHash returns the Content Security Policy source expression that allows exactly text.
func cspHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// A starter is the part of the simulator's response to an "editor" request that a page needs to find an exercise's code.
// The page embeds it, and shows that code while the simulator loads.
type starter struct {
	Name      string   `json:"name"`
	Former    []string `json:"former"`
	Original  string   `json:"original"`
	Continues string   `json:"continues,omitempty"`
}

// starterJSON returns the starter of a run's exercise, or null if it has none.
func starterJSON(ctx context.Context, r *pagedata.Run) (string, error) {
	if r.Exercise == nil {
		return "null", nil
	}
	request, err := json.Marshal(simulator.Request{Ask: "editor", Link: r.Link})
	if err != nil {
		return "", err
	}
	var s starter
	if err := json.Unmarshal(new(simulator.Simulator).Handle(ctx, request), &s); err != nil {
		return "", err
	}
	if s.Name == "" { // the request has failed, which the page reports when it repeats it
		return "null", nil
	}
	data, err := json.Marshal(s)
	return string(data), err
}
