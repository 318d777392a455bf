// Package facts converts a recorded run into the JSON data that a page displays at each step.
package facts

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/scene"
	"lockstep/internal/scene/svg"
	"lockstep/scenarios"
	"lockstep/tui/look"
	"lockstep/tui/pane"
	"lockstep/tui/told"
)

var msg, summary = i18n.Area("page"), i18n.Area("summary")

// Run is what a page knows of a run. What a step leaves out is as it was in the one before.
type Run struct {
	Title   string            `json:"title"`
	Chapter string            `json:"chapter,omitempty"`
	Text    []any             `json:"text,omitempty"` // of the lesson: texts, and lists that begin with the name of an element
	Link    string            `json:"link,omitempty"` // to this run; "" if that would be too long
	Columns []column          `json:"columns"`
	Panes   []string          `json:"panes"` // their names, in their order
	Steps   []step            `json:"steps"`
	Asks    []question        `json:"asks,omitempty"`
	Term    string            `json:"term,omitempty"`
	End     []part            `json:"end,omitempty"`
	Mend    []string          `json:"mend,omitempty"` // what its lock should do, and hints
	Words   [][2]string       `json:"words,omitempty"`
	Code    [][3]any          `json:"code,omitempty"` // number, code and comment of each line
	Say     map[string]string `json:"say"`
	Home    string            `json:"home,omitempty"` // the list of all lessons
	Next    [][2]string       `json:"next,omitempty"` // what one can go on with: where it is, and what it is called

	Sources []string `json:"sources,omitempty"`
	Edited  bool     `json:"edited,omitempty"`  // the lock code is the user's, so the page checks it
	Warning string   `json:"warning,omitempty"` // shown at every step

	Lesson     string      `json:"lesson,omitempty"` // the name of a bundled lesson
	Topology   *topology   `json:"topology,omitempty"`
	Comparison *Comparison `json:"comparison,omitempty"`
	Others     []*Run      `json:"others,omitempty"` // the other runs of the comparison, if the page embeds them

	About string `json:"-"` // in a sentence
}

// topology has a frame for each step, in two layouts.
type topology struct {
	Wide   *svg.Film `json:"wide"`
	Narrow *svg.Film `json:"narrow"`
}

type column struct {
	Name string `json:"name"`
	X    int    `json:"x"` // in percent
}

type step struct {
	At       string            `json:"at"`
	Why      string            `json:"why"`
	Length   int               `json:"length"`         // of Why, in words
	Mark     *part             `json:"mark,omitempty"` // its landmark
	Signs    []part            `json:"signs,omitempty"`
	Rows     []row             `json:"rows,omitempty"`
	Panes    map[string][]Line `json:"panes,omitempty"`
	Standing *standing         `json:"code,omitempty"`
	Words    []int             `json:"words,omitempty"`
	Asks     []int             `json:"asks,omitempty"`
	Answers  []int             `json:"answers,omitempty"`
}

// row is a row of the diagram.
type row struct {
	At    string   `json:"at,omitempty"` // if that is another time than before
	Way   pane.Way `json:"way,omitempty"`
	From  []int    `json:"from,omitempty"`
	To    []int    `json:"to,omitempty"`
	Sign  string   `json:"sign,omitempty"`
	Role  string   `json:"role,omitempty"`
	Text  string   `json:"text"`
	Lives string   `json:"lives,omitempty"` // a digit a column: a pane.Life, and cutOff more if that is so
}

const cutOff = 5

// standing is where processes are in the recipe.
type standing struct {
	Names  map[int]string `json:"names"`          // by line
	Acting int            `json:"line"`           // of whoever acted last; −1: none
	Back   string         `json:"back,omitempty"` // from acquire
}

type question struct {
	Ask     string   `json:"ask"`
	Choices []string `json:"choices,omitempty"`
	Answer  string   `json:"answer"`
	Because string   `json:"because,omitempty"`
}

// part is a text in its role: a text alone, if that is the normal one.
type part pane.Part

func (p part) MarshalJSON() ([]byte, error) {
	if role := p.Role.String(); role != "" {
		return json.Marshal([]string{p.Text, role})
	}
	return json.Marshal(p.Text)
}

// Line is a text in parts, each in its role.
type Line []part

// Parts are those of a line.
func Parts(from []pane.Part) (all Line) {
	for _, p := range from {
		all = append(all, part(p))
	}
	return all
}

// Look is how texts of pages look.
var Look = func() *look.Look {
	signs := *look.Unicode
	signs.Expiry = "◷" // more fonts have it
	return &look.Look{Signs: &signs}
}()

// mostLink bounds a link that stands in every address of a page.
const mostLink = 100_000

// mostSteps is more than anybody goes through.
const mostSteps = 5000

// Tell puts a run into facts.
func Tell(ctx context.Context, rec *scenarios.Recording) (*Run, error) {
	stops, plan := rec.Stops(), rec.Plan
	if len(stops) > mostSteps {
		return nil, fmt.Errorf("the run has %d steps, but a page is limited to %d; use smaller parameter values", len(stops), mostSteps)
	}
	t := told.Tell(rec, Look)
	if plan.Scenario.Beside == "" { // otherwise the comparison shows the other runs
		t.Try(ctx)
	}
	r := &Run{Title: i18n.Text(plan.Scenario.Title), Chapter: i18n.Text(plan.Scenario.Chapter), Term: i18n.Text(t.Card().Term),
		End: Parts(t.Says(false)), Say: maps.Clone(msg.All()), Sources: plan.Scenario.Sources, About: i18n.Text(plan.Scenario.Goal)}
	if r.Link, _ = rec.Link(0); len(r.Link) > mostLink {
		r.Link = ""
	}
	r.Edited, r.Warning = rec.Edited(), told.AcquireFailure(rec.Result)
	if t.ToMend() {
		r.Mend = []string{i18n.Text(plan.Mend.Ask)}
		for _, hint := range plan.Mend.Hints {
			r.Mend = append(r.Mend, i18n.Text(hint))
		}
	}
	var err error
	if r.Next, err = onward(plan); err != nil {
		return nil, err
	}
	for _, w := range t.Words {
		r.Words = append(r.Words, [2]string{w.Name, w.Means})
	}
	for _, key := range []string{"right", "wrong", "unanswered", "verify.running"} {
		r.Say[key] = summary.All()[key]
	}
	r.Say["score"] = summary.T("end.score", "score", summary.All()["score"])
	for _, l := range pane.Listing(plan.Recipe) {
		r.Code = append(r.Code, [3]any{l.Number, l.Code, l.Comment})
	}
	for _, c := range t.Columns() {
		r.Columns = append(r.Columns, column(c))
	}
	r.Lesson, r.Topology = plan.Scenario.Lesson(), &topology{svg.NewFilm(svg.Wide), svg.NewFilm(svg.Narrow)}
	layout := scene.NewLayout(rec.Trace)
	g := guide{panes: map[string][]Line{}}
	for i, at := range t.Steps() {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		r.Steps = append(r.Steps, g.step(at))
		s := layout.At(at.Moment.Cursor, at.From)
		r.Topology.Wide.Add(s)
		r.Topology.Narrow.Add(s)
		if i == len(stops)-1 {
			for _, p := range at.Panes {
				r.Panes = append(r.Panes, p.Name())
			}
			r.mark(at.Moment, stops)
		}
	}
	for i, q := range rec.Questions {
		shown := question{Ask: i18n.Text(q.Ask), Answer: i18n.Choice(q.Ask, q.Words()), Because: i18n.Text(q.Because)}
		for _, choice := range q.Choices {
			shown.Choices = append(shown.Choices, i18n.Choice(q.Ask, choice))
		}
		r.Asks = append(r.Asks, shown)
		at := &r.Steps[rec.StopOf(q.Event)]
		at.Asks = append(at.Asks, i)
	}
	return r, nil
}

// onward is what one can go on with: the same with other values, by a link, which only a playground opens, and the page of the next
// lesson, which is there in a site.
func onward(plan *scenarios.Plan) (all [][2]string, err error) {
	next := plan.Next()
	if next != nil && next.Lesson == "" {
		other, err := plan.To(next)
		if err != nil {
			return nil, nil // a value that does not go with this run's others
		}
		if link, err := other.Link(); err == nil { // else it is too long
			all = append(all, [2]string{"#" + link, summary.T("end.same", "values", strings.Join(next.Settings(), " "))})
		}
		next = other.Next()
	}
	if next != nil && next.Lesson != "" {
		lesson, err := scenarios.Lesson(next.Lesson)
		if err != nil {
			return nil, err
		}
		all = append(all, [2]string{next.Lesson + ".html", i18n.Text(lesson.Title)})
	}
	return all, nil
}

// mark gives steps their landmarks.
func (r *Run) mark(m *pane.Moment, stops []scenarios.Stop) {
	ends := make([]int, len(stops))
	for i, stop := range stops {
		ends[i] = stop.N
	}
	for i, mark := range (pane.Timeline{}).Marks(m, ends) {
		if mark.Text != "" {
			r.Steps[i].Mark = (*part)(&mark)
		}
	}
}

// guide goes through a run, and knows what was there in the step before.
type guide struct {
	at       string
	signs    Line
	panes    map[string][]Line
	standing *standing
}

// step is what is new in a step.
func (g *guide) step(s told.Step) step {
	out := step{At: s.Moment.Now().String(), Why: s.Why, Length: i18n.Words(s.Why), Words: s.Words, Answers: s.Answers, Panes: map[string][]Line{}}
	for _, p := range s.Panes {
		var lines []Line
		for _, l := range p.Says(s.Moment) {
			lines = append(lines, Parts(l))
		}
		if !reflect.DeepEqual(lines, g.panes[p.Name()]) {
			g.panes[p.Name()], out.Panes[p.Name()] = lines, lines
		}
	}
	if signs := Parts(s.Signs); !reflect.DeepEqual(signs, g.signs) {
		g.signs, out.Signs = signs, signs
	}
	var stand standing
	if stand.Names, stand.Acting, stand.Back = pane.NewSource().Standing(s.Moment); !reflect.DeepEqual(&stand, g.standing) {
		g.standing, out.Standing = &stand, &stand
	}
	for _, r := range s.Rows {
		out.Rows = append(out.Rows, g.row(r))
	}
	return out
}

func (g *guide) row(r pane.Row) row {
	out := row{Way: r.Way, From: r.From, To: r.To, Sign: r.Sign, Role: r.Role.String(), Text: r.Text}
	if at := r.At.String(); at != g.at && r.Way != pane.Flying {
		g.at, out.At = at, at
	}
	for _, life := range r.Lives {
		digit := '0' + rune(life.Life)
		if life.Cut {
			digit += cutOff
		}
		out.Lives += string(digit)
	}
	return out
}
