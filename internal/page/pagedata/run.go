// Package pagedata converts a recorded run into the JSON data that a page displays at each step.
package pagedata

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/course/locklimits"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/caveat"
	"lockstep/internal/presentation/lifeline"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/parttable"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/releasecost"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/presentation/scene/svg"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/record/usermove"
	"lockstep/scenarios"
)

var msg, summary = i18n.Area("page"), i18n.Area("summary")

// Run is the data that a page needs to display a run. Steps are delta-encoded: panes, symbols and code positions that a
// step omits are unchanged from the previous step.
type Run struct {
	Title   string            `json:"title"`
	Chapter string            `json:"chapter,omitempty"`
	Text    []any             `json:"text,omitempty"` // lesson text, as strings and [tag, children...] lists
	Link    string            `json:"link,omitempty"` // link to this run, or "" if it cannot be encoded or is too long
	Columns []column          `json:"columns"`
	Panes   []string          `json:"panes"` // pane names, in display order
	Steps   []step            `json:"steps"`
	Asks    []question        `json:"asks,omitempty"` // quiz questions
	Term    string            `json:"term,omitempty"` // the term that the lesson teaches
	End     []part            `json:"end,omitempty"`  // summary shown after the last step
	Parts   *parttable.Table  `json:"parts,omitempty"`
	Finale  []FinaleExercise  `json:"finale,omitempty"`
	Primer  string            `json:"primer,omitempty"` // opens the first step outside the course
	Words   [][2]string       `json:"words,omitempty"`  // glossary terms and their definitions
	Code    [][3]any          `json:"code,omitempty"`   // line number, code and comment of each line
	Say     map[string]string `json:"say"`              // interface messages, by key
	Home    string            `json:"home,omitempty"`   // URL of the lesson index
	Next    [][2]string       `json:"next,omitempty"`   // URL and title of each suggested next run

	// NextOnPath holds the URL and title of the next lesson on each learning path, by the path's number.
	NextOnPath map[int][2]string `json:"nextOnPath,omitempty"`

	Exercise *Exercise `json:"exercise,omitempty"`

	Sources []string           `json:"sources,omitempty"`
	Limits  *locklimits.Report `json:"limits,omitempty"`  // which faults break the lock
	Edited  bool               `json:"edited,omitempty"`  // the user has edited the recipe, so the page model-checks it
	Warning string             `json:"warning,omitempty"` // warning that is shown at every step

	Changes []string `json:"changes,omitempty"` // names of all the user's moves, including choices of the next event
	Moves   []string `json:"moves,omitempty"`   // names of those with which the user drives the run
	Rest    string   `json:"rest,omitempty"`    // says that a driven run waits for a move after its last step

	Branch int `json:"branch,omitempty"` // the step of the first of Changes, counting from 1
	Start  int `json:"start,omitempty"`  // the step that an address without a fragment opens, unless it is the first

	Confirm *ConfirmOffer `json:"confirm,omitempty"`

	Lesson     string      `json:"lesson,omitempty"` // name of the bundled lesson that the run belongs to, or ""
	Newer      string      `json:"newer,omitempty"`  // link to the lesson's latest edition, if the run is of a former one
	Topology   *topology   `json:"topology,omitempty"`
	Comparison *Comparison `json:"comparison,omitempty"`
	Others     []*Run      `json:"others,omitempty"` // the other runs of the comparison, if the page embeds them

	About string `json:"-"` // one-sentence description
}

// topology holds the topology diagram in two layouts, each with one frame per step.
type topology struct {
	Wide   *svg.Film `json:"wide"`
	Narrow *svg.Film `json:"narrow"`
	Lines  *[]Line   `json:"lines"` // the distinct lines of the panes of all moments
	Key    *keyStep  `json:"key,omitempty"`
	Bars   *svg.Film `json:"bars,omitempty"` // the cost of each release, for the summary
}

type column struct {
	Name string `json:"name"`
	X    int    `json:"x"` // horizontal position, in percent
}

type step struct {
	At       string            `json:"at"`
	Why      string            `json:"why"`            // explanation of the step
	Length   int               `json:"length"`         // number of words in Why
	Mark     *part             `json:"mark,omitempty"` // symbol of the step's most important key event or question
	Signs    []part            `json:"signs,omitempty"`
	Rows     []row             `json:"rows,omitempty"`
	Panes    map[string][]Line `json:"panes,omitempty"`
	Standing *codePositions    `json:"code,omitempty"`    // the clients' positions in the recipe, or nil if unchanged
	Words    []int             `json:"words,omitempty"`   // indexes in Run.Words of the new terms
	Asks     []int             `json:"asks,omitempty"`    // indexes in Run.Asks of the questions asked
	Answers  []int             `json:"answers,omitempty"` // indexes in Run.Asks of the questions answered
	Passed   bool              `json:"passed,omitempty"`  // stepping skips it, because the next step tells it too
	Moments  map[int]moment    `json:"moments,omitempty"` // by svg.Beat.Event

	NoQuiz *stepWithoutQuiz `json:"noQuiz,omitempty"` // nil unless the step asks a question
}

// A stepWithoutQuiz holds the fields of a step that differ for a reader who skips the quiz.
type stepWithoutQuiz struct {
	Why    string `json:"why"`
	Passed bool   `json:"passed"`
}

// withoutQuiz describes the step with an index, which asks a question, without that question.
func withoutQuiz(index int, at *pane.Moment) *stepWithoutQuiz {
	why := playback.Statements(at.Rec, at.Reasons(), at.Cursor).String()
	if index == 0 && playback.OnlyAsks(at.Rec, index) {
		why = cmp.Or(walkthrough.Opening(at.Rec), why)
	}
	return &stepWithoutQuiz{Why: why, Passed: playback.IsPassedOverWithoutQuiz(at.Rec, index)}
}

// A row is a row of the sequence diagram.
type row struct {
	At    string       `json:"at,omitempty"`  // time; omitted if unchanged or for a message in flight
	Way   pane.RowKind `json:"way,omitempty"` // kind of row
	From  []int        `json:"from,omitempty"`
	To    []int        `json:"to,omitempty"`
	Sign  string       `json:"sign,omitempty"`
	Role  string       `json:"role,omitempty"`
	Text  string       `json:"text"`
	Lives string       `json:"lives,omitempty"` // one digit per column: its pane.Life, plus partitionOffset if partitioned
}

// partitionOffset is added to a node's digit in row.Lives if the node is partitioned.
const partitionOffset = 5

// codePositions records where the clients are in the recipe.
type codePositions struct {
	Names  map[int]string `json:"names"`          // client names, by index in Run.Code
	Acting int            `json:"line"`           // index in Run.Code of the last active client's line, or -1
	Back   string         `json:"back,omitempty"` // sentence naming the clients whose acquire has returned
}

func positionsAt(m *pane.Moment) *codePositions {
	var pos codePositions
	pos.Names, pos.Acting, pos.Back = pane.NewSource().Positions(m)
	return &pos
}

type question struct {
	Ask     string   `json:"ask"` // text of the question
	Choices []string `json:"choices,omitempty"`
	Answer  string   `json:"answer"`
	Because string   `json:"because,omitempty"` // explanation of the answer
}

// A part is a span of text with a display style (its role). It is encoded as [text, role], or as a plain string if it
// has the normal style.
type part pane.Part

func (p part) MarshalJSON() ([]byte, error) {
	if role := p.Role.String(); role != "" {
		return json.Marshal([]string{p.Text, role})
	}
	return json.Marshal(p.Text)
}

// A Line is a line of text, made up of styled spans.
type Line []part

// Parts converts parts to a Line.
func Parts(parts []pane.Part) (all Line) {
	for _, p := range parts {
		all = append(all, part(p))
	}
	return all
}

// Look supplies the symbols used in the text of pages.
var Look = &look.Look{Signs: look.Unicode}

// maxLinkLength limits the length of a run's link, which is part of every URL of its page.
const maxLinkLength = 100_000

// maxSteps is the maximum number of steps that a page can show.
const maxSteps = 5000

// NewRun converts a recording into page data. It returns an error if the run has too many steps.
func NewRun(ctx context.Context, rec *scenarios.Recording) (*Run, error) {
	steps, plan := rec.Steps(), rec.Plan
	if len(steps) > maxSteps {
		return nil, fmt.Errorf("the run has %d steps, but a page is limited to %d; use smaller parameter values", len(steps), maxSteps)
	}
	t := walkthrough.New(rec, Look)
	if plan.Scenario.Beside == "" { // a scenario with a comparison already shows its alternative runs
		t.Try(ctx)
	}
	r := &Run{Title: caveat.Title(plan), Chapter: i18n.Text(plan.Scenario.Chapter), Term: i18n.Text(t.Card().Term),
		End: Parts(t.Summary(false)), Say: maps.Clone(msg.All()), Sources: plan.Scenario.Sources, About: i18n.Text(cmp.Or(plan.Scenario.Goal, plan.Scenario.Title))}
	if r.Link, _ = rec.Link(0); len(r.Link) > maxLinkLength {
		r.Link = ""
	}
	if rec.Result.Parts != nil {
		r.Parts = parttable.NewTable(parttable.ColumnOf(&rec.FinishedRun)).Advise(plan, "lockstep")
	}
	if plan.Scenario.Lesson() == course.Finale && plan.OtherLock() == "" {
		var err error
		r.Finale, err = FinaleExercises()
		if err != nil {
			return nil, err
		}
	}
	if l := locklimits.OfRun(rec); l != nil {
		r.Limits = l.Report()
	}
	r.Edited = rec.Edited()
	r.Confirm = ConfirmOfferFor(rec)
	for _, m := range rec.Moves {
		if name := playback.Label(m); name != "" {
			r.Changes = append(r.Changes, name)
			r.Branch = cmp.Or(r.Branch, rec.StepOf(m.At-1)+1)
		}
		if m.Drives() {
			r.Moves = append(r.Moves, playback.Name(m))
		}
	}
	if playback.CanFinish(rec) && t.StopReason() == "" {
		r.Rest = usermove.IdleText(rec.Trace)
	}
	r.Warning = cmp.Or(walkthrough.AcquireFailure(rec.Result), caveat.Notice(ctx, rec))
	r.Exercise = NewExercise(&t.End)
	var err error
	if r.Next, err = nextRuns(plan); err != nil {
		return nil, err
	}
	if r.Newer, err = newerLink(rec); err != nil {
		return nil, err
	}
	r.Primer = primerOf(rec)
	for _, w := range t.Words {
		r.Words = append(r.Words, [2]string{w.Name, w.Means})
	}
	for _, key := range []string{"right", "wrong", "unanswered", "verify.running"} {
		r.Say[key] = summary.All()[key]
	}
	maps.Copy(r.Say, i18n.Area("boardpage").All())
	for _, key := range []string{"said", "recorded"} {
		r.Say[key] = i18n.Area("quiz").All()[key]
	}
	r.Say["score"] = summary.T("end.score", "score", summary.All()["score"])
	for _, l := range pane.Listing(plan.Recipe) {
		r.Code = append(r.Code, [3]any{l.Number, l.Code, l.Comment})
	}
	for _, c := range t.Columns() {
		r.Columns = append(r.Columns, column(c))
	}
	moving := NewPicture(rec.Trace, svg.Wide)
	moving.Lifelines.Run = lifeline.Of(rec)
	within := newMomentEncoder(rec)
	r.Lesson = plan.Scenario.Lesson()
	r.Topology = &topology{Wide: moving.Wide, Narrow: moving.Narrow, Lines: &within.lines}
	if r.Topology.Bars, err = releaseBars(ctx, rec); err != nil {
		return nil, err
	}
	key := keyStepOf(rec)
	r.Topology.Key = key
	layout := scene.NewLayout(rec.Trace).WithCost()
	enc, shown := stepEncoder{panes: map[string][]Line{}}, 0
	for i, at := range t.All() {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		r.Steps = append(r.Steps, enc.encodeStep(at))
		r.Steps[i].Passed = playback.IsPassedOver(rec, i)
		if playback.Asks(rec, i) {
			r.Steps[i].NoQuiz = withoutQuiz(i, at.Moment)
		}
		moving.Lifelines.MayBeAsking = asksFrom(rec, i)
		moving.Add(layout.WithCalls(at.Moment.Cursor, at.From, playback.CountedBefore(rec, at.From)), shown, at.End, lead(at.Moment))
		r.Steps[i].Moments = within.encode(at, &moving.Wide.Frames[i])
		if key.Step == i && key.to < at.End {
			key.Moment = new(within.encodeEvents(at, key.to)[key.to])
		}
		if !r.Steps[i].Passed { // the next frame plays the messages of this one too
			shown = at.End
		}
		if i == len(steps)-1 {
			for _, p := range at.Panes {
				r.Panes = append(r.Panes, p.Name())
			}
			r.markKeyEvents(at.Moment, steps)
		}
	}
	if key.Moment != nil {
		key.addFrame(moving, layout, rec)
	}
	for i, q := range rec.Questions {
		if q.Withdrawn {
			r.Asks = append(r.Asks, question{}) // no step refers to it
			continue
		}
		shown := question{Ask: i18n.Text(q.Ask), Answer: i18n.Choice(q.Ask, q.AnswerText()), Because: i18n.Text(q.Because)}
		for _, choice := range q.Choices {
			shown.Choices = append(shown.Choices, i18n.Choice(q.Ask, choice))
		}
		r.Asks = append(r.Asks, shown)
		at := &r.Steps[rec.StepOf(q.Event)]
		at.Asks = append(at.Asks, i)
	}
	return r, nil
}

// asksFrom reports whether a question is asked at the given step or later.
func asksFrom(rec *scenarios.Recording, step int) bool {
	return slices.ContainsFunc(rec.Questions, func(q scenarios.AskedQuestion) bool { return !q.Withdrawn && rec.StepOf(q.Event) >= step })
}

// nextRuns returns the URLs and titles of the runs to suggest after plan: the same lesson with other parameter values,
// if any, followed by the next lesson, if any. The former needs a page with a playground, and the latter works only
// within a site.
func nextRuns(plan *scenarios.Plan) (all [][2]string, err error) {
	next := plan.Next()
	if next != nil && next.Lesson == "" {
		other, err := plan.Resolve(next)
		if err != nil {
			return nil, nil // the suggested values conflict with this run's
		}
		if link, err := other.Link(); err == nil { // omit a link that is too long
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

// markKeyEvents sets the Mark of each step that contains a key event.
func (r *Run) markKeyEvents(m *pane.Moment, steps []scenarios.Step) {
	ends := make([]int, len(steps))
	for i, s := range steps {
		ends[i] = s.End
	}
	for i, mark := range (pane.Timeline{}).Marks(m, ends) {
		if mark.Text != "" {
			r.Steps[i].Mark = (*part)(&mark)
		}
	}
}

func primerOf(rec *scenarios.Recording) string {
	c := rec.Trace.Cursor()
	c.Seek(rec.Steps()[0].End)
	return walkthrough.Primer(rec, c)
}

// A stepEncoder delta-encodes steps. It holds the most recently emitted values.
type stepEncoder struct {
	lastTime  string
	signs     Line
	panes     map[string][]Line
	positions *codePositions
}

// encodeStep converts s, omitting the parts that are unchanged from the previous step.
func (enc *stepEncoder) encodeStep(s walkthrough.Step) step {
	out := step{At: playback.StepTime(s.Moment.Cursor, s.Moment.From, s.Moment.N()), Why: s.Why, Length: i18n.WordCount(s.Why), Words: s.Words, Answers: s.Answers, Panes: map[string][]Line{}}
	for i, lines := range paneLines(s.Panes, s.Moment) {
		if name := s.Panes[i].Name(); !reflect.DeepEqual(lines, enc.panes[name]) {
			enc.panes[name], out.Panes[name] = lines, lines
		}
	}
	if signs := Parts(s.Signs); !reflect.DeepEqual(signs, enc.signs) {
		enc.signs, out.Signs = signs, signs
	}
	if pos := positionsAt(s.Moment); !reflect.DeepEqual(pos, enc.positions) {
		enc.positions, out.Standing = pos, pos
	}
	for _, r := range s.Rows {
		out.Rows = append(out.Rows, enc.encodeRow(r))
	}
	return out
}

func (enc *stepEncoder) encodeRow(r pane.Row) row {
	out := row{Way: r.Way, From: r.From, To: r.To, Sign: r.Sign, Role: r.Role.String(), Text: r.Text}
	if at := r.At.String(); at != enc.lastTime && r.Way != pane.InFlight {
		enc.lastTime, out.At = at, at
	}
	for _, life := range r.Lives {
		digit := '0' + rune(life.Life)
		if life.Cut {
			digit += partitionOffset
		}
		out.Lives += string(digit)
	}
	return out
}

// newerLink returns the link to the latest edition of a simulated run's lesson, or "" if the run is not of a former edition.
func newerLink(rec *scenarios.Recording) (string, error) {
	if rec.Real() || !caveat.HasNewerEdition(rec.Plan.Scenario) {
		return "", nil
	}
	latest, err := caveat.NewerEdition(rec.Plan)
	if err != nil {
		return "", err
	}
	return latest.Link()
}

// releaseBars returns the chart for the summary of a run, or nil if the run is not about its cost.
func releaseBars(ctx context.Context, rec *scenarios.Recording) (*svg.Film, error) {
	const height = 190
	if !releasecost.Summarizes(rec) {
		return nil, nil
	}
	costs, err := releasecost.Of(ctx, rec.Trace)
	if err != nil {
		return nil, err
	}
	bars := svg.ReleaseBars{Run: costs, Scale: releasecost.Scale(costs, costs.Reference())}
	return svg.FilmOf(bars.Draw(svg.Narrow, height)), nil
}
