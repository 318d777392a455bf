// Package page renders a run as a self-contained HTML file that works without a server. A page shows the same steps and
// explanations as the terminal player, and can embed the simulator so that users can modify the run.
package page

import (
	"context"
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/scene/svg"
	"lockstep/internal/service"
	"lockstep/page/facts"
	"lockstep/scenarios"
)

var msg = i18n.Area("page")

//go:embed page.html
var frame string

//go:embed page.css
var style string

//go:embed page.js
var script string

//go:embed playground.js
var playground string

//go:embed dist/lesson.min.js
var lessonBundle string

// editorBundle is delivered with the simulator, because it is large and useless without it.
//
//go:embed dist/editor.min.js
var editorBundle string

// worker has what a page needs to perform runs itself. Without "make simulator", a part of it is missing.
//
//go:embed worker
var worker embed.FS

// mostBytes bounds the facts of a page: a browser has to read them at once.
const mostBytes = 16 << 20

// Write writes the page of a run. With a playground, its reader can change the run, and whatever else there is.
func Write(ctx context.Context, w io.Writer, rec *scenarios.Recording, playground bool) error {
	run, err := tell(ctx, rec)
	if err != nil {
		return err
	}
	with, code := nothing, lessonScript(playground)
	if playground {
		code = editorBundle + code
		if with, err = program(needs(rec.Plan)); err != nil {
			return err
		}
	}
	return write(w, run, with, code, "", "")
}

// lessonScript returns the code of a lesson page, without the editor.
func lessonScript(withPlayground bool) string {
	if withPlayground {
		return lessonBundle + script + playground
	}
	return lessonBundle + script
}

// tell returns the facts of a run and of the runs that it is compared with.
func tell(ctx context.Context, rec *scenarios.Recording) (*facts.Run, error) {
	run, err := tellOne(ctx, rec)
	if err != nil {
		return nil, err
	}
	comparison, runs, err := facts.Compare(ctx, rec, nil)
	run.SetComparison(comparison, err)
	for i, r := range runs {
		if r == rec {
			continue
		}
		other, err := tellOne(ctx, r)
		if err != nil {
			return nil, err
		}
		c := *comparison
		c.Current = i
		other.Comparison = &c
		run.Others = append(run.Others, other)
	}
	return run, ctx.Err()
}

func tellOne(ctx context.Context, rec *scenarios.Recording) (*facts.Run, error) {
	run, err := facts.Tell(ctx, rec)
	if err == nil {
		run.Text = prose(scenarios.Titled(rec.Plan.Text))
	}
	return run, err
}

// nothing is what a page has of a simulator that is no playground.
const nothing = ""

// simulators are those that there are. A page has one in it, or names a file beside it.
var simulators = []string{"simulator", "database"}

// needs is the simulator for a run and what its reader can make of it: that for databases has an SQLite, and is larger.
func needs(p *scenarios.Plan) string {
	for on, d := range service.All() {
		if d.Simulator != simulators[0] && p.MayUse(on) {
			return d.Simulator
		}
	}
	return simulators[0]
}

// ErrNoSimulator says that the program cannot write a playground.
var ErrNoSimulator = errors.New("this build of lockstep does not include the browser simulator; rebuild it with make install")

// program is a simulator for a page, in JSON.
func program(name string) (string, error) {
	var files [3][]byte
	for i, name := range []string{"wasm_exec.js", "worker.js", name + ".wasm.gz"} {
		var err error
		if files[i], err = worker.ReadFile("worker/" + name); err != nil {
			return "", ErrNoSimulator
		}
	}
	data, err := json.Marshal([]any{string(files[0]) + string(files[1]), files[2]})
	return string(data), err
}

// write writes the page. What it shows of a run is data: a browser takes none of it for markup or for a script.
// If shared is set, it is the URL of a script that the inline script loads. languages is the markup of the language switch.
func write(w io.Writer, r *facts.Run, simulator, script, shared, languages string) error {
	data, err := json.Marshal(r) // < is written as \u003c, so no text can end its element
	if err != nil {
		return err
	}
	if len(data) > mostBytes && r.Topology != nil { // the sequence diagram alone may fit
		r.Topology, r.Comparison, r.Others = nil, nil, nil
		return write(w, r, simulator, script, shared, languages)
	}
	if len(data) > mostBytes {
		return fmt.Errorf("the page would be %d MB, but the limit is %d MB; use smaller parameter values", len(data)>>20, mostBytes>>20)
	}
	translation := "null"
	if simulator != nothing && i18n.Language() != i18n.Source {
		if translation = `"` + translationScript() + `"`; shared == "" {
			translation = translationJSON()
		}
	}
	may := ""
	if simulator != nothing {
		may = " 'strict-dynamic' 'wasm-unsafe-eval'; worker-src blob:"
	} else if shared != "" {
		may = " 'strict-dynamic'"
	}
	return fill(w, frame, style, script, may, "{{title}}", html.EscapeString(r.Title), "{{about}}", html.EscapeString(r.About), "{{facts}}", string(data),
		"{{simulator}}", simulator, "{{shared}}", shared, "{{languages}}", languages, "{{translation}}", translation)
}

// fill completes a page. Its policy lets nothing run but the script that belongs here, and may let that do more.
func fill(w io.Writer, frame, style, script, may string, pairs ...string) error {
	style = svg.PageStyle() + style
	pairs = append(pairs, "{{style}}", style, "{{script}}", script, "{{lang}}", i18n.Language(), "{{credit}}", html.EscapeString(i18n.Credit()),
		"{{policy}}", "default-src 'none'; base-uri 'none'; form-action 'none'; style-src "+hash(style)+"; script-src "+hash(script)+may)
	for key, text := range msg.All() {
		pairs = append(pairs, "{{say:"+key+"}}", html.EscapeString(text))
	}
	_, err := strings.NewReplacer(pairs...).WriteString(w, frame)
	return err
}

// hash is how a policy names the only text that it allows.
func hash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}
