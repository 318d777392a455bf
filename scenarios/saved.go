package scenarios

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"strings"
	"time"

	"lockstep/scenarios/internal/steps"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/trace/tracefile"
	"lockstep/zk"
)

// A saved run is a file of package tracefile. Besides the trace it holds what the trace does not say:
// the scenario itself, so that the file is read wherever it is sent, and what was decided while the
// run went on. Counts and landmarks follow from the trace, and are not in it.

// Recorded is a run that has been performed somewhere, with all its events, as a recording.
func Recorded(p *Plan, r *Result, t *trace.Trace) *Recording {
	rec := &Recording{Plan: p, Seed: r.Seed, Trace: t, Result: r, Questions: r.questions, again: &again{}}
	rec.Beats, rec.retries = steps.Beats(t)
	return rec
}

// savedRun is what a file says besides its trace.
type savedRun struct {
	Scenario     savedSource       `json:"scenario,omitzero"` // none of what was witnessed
	Params       map[string]string `json:"params"`
	Recipe       string            `json:"recipe,omitempty"` // see recipeDigest
	Legacy       bool              `json:"legacy,omitempty"` // the trace came from a file of version 1 or 2
	Backend      string            `json:"backend"`
	Seed         uint64            `json:"seed"`
	Tick         string            `json:"tick"`
	Timeout      string            `json:"timeout"`
	Moves        []savedMove       `json:"moves,omitempty"`
	Stopped      string            `json:"stopped,omitempty"`
	LeftOut      []savedLeftOut    `json:"left_out,omitempty"`
	Questions    []savedQuestion   `json:"questions,omitempty"`
	Expectations []savedDone       `json:"expectations,omitempty"`
}

// savedSource is a scenario as it was written.
type savedSource struct {
	File   string `json:"file"`
	Lesson bool   `json:"lesson,omitempty"`
	YAML   string `json:"yaml"`

	Scripts map[string]string `json:"scripts,omitempty"` // those that it names, by file
}

type savedMove struct {
	At    int         `json:"at"`
	Fault *savedFault `json:"fault,omitempty"`
	Take  *savedPick  `json:"take,omitempty"`

	Complete bool `json:"complete,omitempty"`
}

type savedFault struct {
	Kind string `json:"kind"`
	Node string `json:"node"`
	From string `json:"from,omitempty"`
	By   string `json:"by,omitempty"`
}

type savedPick struct {
	At   string `json:"at"`
	From string `json:"from,omitempty"`
}

type savedLeftOut struct {
	Event int    `json:"event"`
	Text  string `json:"text"`
}

type savedQuestion struct {
	Event   int      `json:"event"`
	Ask     string   `json:"ask"`
	Choices []string `json:"choices,omitempty"`
	Values  []string `json:"values,omitempty"`
	Answer  any      `json:"answer"`
	Told    int      `json:"told,omitempty"`
	Because string   `json:"because,omitempty"`
}

type savedDone struct {
	Text string `json:"text"`
	OK   bool   `json:"ok"`
	Got  any    `json:"got"`
	Line int    `json:"line"`
}

// SaveTrace writes the whole run, which OpenTrace reads again.
func (r *Recording) SaveTrace(w io.Writer) error {
	return tracefile.Write(w, r.Trace, r.saved())
}

func (r *Recording) saved() *savedRun {
	about := &savedRun{
		Params: map[string]string{}, Backend: r.Result.Backend, Seed: r.Seed,
		Tick: show(r.Result.timing.Tick), Timeout: show(r.Result.timing.Timeout),
	}
	if s := r.Plan.Scenario; s.source != nil {
		about.Scenario = savedSource{s.File, s.lesson, strings.Join(s.source.lines, "\n"), s.scripts.all()}
	}
	about.Legacy = r.Trace.Legacy
	if !r.StaleLines {
		about.Recipe = r.Plan.recipeDigest()
	}
	for name, v := range r.Plan.Params {
		about.Params[name] = show(v)
	}
	for _, m := range r.Moves {
		about.Moves = append(about.Moves, saveMove(m))
	}
	if r.Stopped != nil {
		about.Stopped = r.Stopped.Error()
	}
	for _, l := range r.LeftOut {
		about.LeftOut = append(about.LeftOut, savedLeftOut(l))
	}
	for _, q := range r.Questions {
		about.Questions = append(about.Questions, savedQuestion{q.Event, q.Ask, q.Choices, q.Values, finite(q.Answer), q.Told, q.Because})
	}
	for _, e := range r.Result.Expectations {
		about.Expectations = append(about.Expectations, savedDone{e.Text, e.OK, finite(e.Got), e.Line})
	}
	return about
}

func saveMove(m Move) savedMove {
	switch {
	case m.silences():
		return savedMove{At: m.At, Complete: m.Complete}
	case m.Pick != nil:
		return savedMove{At: m.At, Take: &savedPick{m.Pick.Node, m.Pick.From}}
	}
	f := &savedFault{Kind: m.Fault.Kind.String(), Node: m.Fault.Node, From: m.Fault.Peer}
	if m.Fault.Kind.Timed() {
		f.By = show(m.Fault.By)
	}
	return savedMove{At: m.At, Fault: f}
}

// finite makes a text of what JSON has no number for.
func finite(v any) any {
	if f, ok := v.(float64); ok && (math.IsInf(f, 0) || math.IsNaN(f)) {
		return show(f)
	}
	return v
}

// OpenTrace reads a run that SaveTrace has written. The error says what is wrong with the file, and
// where.
func OpenTrace(in io.Reader) (*Recording, error) {
	t, raw, err := tracefile.Read(in)
	if err != nil {
		return nil, err
	}
	about := &savedRun{}
	d := json.NewDecoder(bytes.NewReader(raw))
	d.UseNumber() // an answer is shown as it was written
	if err := d.Decode(about); err != nil {
		return nil, unfit("about", err.Error(), "the metadata of a saved run")
	}
	t.Legacy = t.Legacy || about.Legacy
	r, err := about.open(t)
	if err == nil && about.Recipe != r.Plan.recipeDigest() {
		r.StaleLines = !r.refreshLines()
	}
	return r, err
}

// unfit is something wrong with what a file says besides its trace.
func unfit(field, found, expected string) error {
	return &tracefile.Error{Place: "line 2, " + field, Found: found, Expected: expected}
}

func (s *savedRun) open(t *trace.Trace) (*Recording, error) {
	p, err := s.plan(t)
	if err != nil {
		return nil, err
	}
	r := &Recording{Plan: p, Seed: s.Seed, Trace: t, again: &again{}}
	r.Beats, r.retries = steps.Beats(t)
	done := outcome{backend: s.Backend, trace: t}
	for _, c := range []struct {
		field, text string
		to          *time.Duration
	}{{"tick", s.Tick, &done.timing.Tick}, {"timeout", s.Timeout, &done.timing.Timeout}} {
		if *c.to, err = time.ParseDuration(c.text); err != nil || *c.to <= 0 {
			return nil, unfit(c.field, fmt.Sprintf("%q", c.text), "a duration such as 2s")
		}
	}
	if s.Stopped != "" {
		r.Stopped = errors.New(s.Stopped)
	}
	for i, m := range s.Moves {
		move, err := m.open(t)
		if err != nil {
			return nil, unfit(fmt.Sprintf("moves[%d]", i), err.Error(), "a valid action within the run")
		}
		r.Moves = append(r.Moves, move)
	}
	for _, l := range s.LeftOut {
		r.LeftOut = append(r.LeftOut, LeftOut(l))
	}
	r.Result = resultOf(p, done, s.Seed)
	for _, e := range s.Expectations {
		r.Result.Expectations = append(r.Result.Expectations, ExpectationDone(e))
	}
	for i, q := range s.Questions {
		if q.Event < 0 || q.Event >= t.Len() {
			return nil, unfit(fmt.Sprintf("questions[%d].event", i), fmt.Sprint(q.Event), fmt.Sprintf("an event number below %d", t.Len()))
		}
		r.Questions = append(r.Questions, Asked{&Question{Ask: q.Ask, Choices: q.Choices, Values: q.Values, Because: q.Because}, q.Event, q.Answer, q.Told})
		if r.Stopped == nil {
			r.Result.Predictions = append(r.Result.Predictions, r.Questions[i].prediction())
		}
	}
	r.Result.questions, r.Result.diverged = r.Questions, len(r.Moves) > 0
	if r.Stopped == nil {
		r.Result.see(p.Card, resultEnv(p, r.Result, t))
	}
	return r, nil
}

// plan binds the scenario again. The processes of the plan are the first nodes of the trace.
func (s *savedRun) plan(t *trace.Trace) (*Plan, error) {
	if s.Backend == witnessBackend {
		return witnessed(t), nil
	}
	scenario, err := parse(s.Scenario.File, []byte(s.Scenario.YAML), newScripts("", s.Scenario.Scripts))
	if err != nil {
		return nil, fmt.Errorf("cannot load the scenario stored in the trace: %w", err)
	}
	scenario.lesson = s.Scenario.Lesson
	p, err := scenario.Bind(s.Params)
	if err != nil {
		return nil, fmt.Errorf("invalid parameters stored in the trace: %w", err)
	}
	expected := fmt.Sprintf("the scenario's %d clients, followed by its servers", len(p.Processes))
	if len(t.Nodes) <= len(p.Processes) {
		return nil, unfit("nodes", fmt.Sprintf("%d nodes", len(t.Nodes)), expected)
	}
	for i, n := range t.Nodes {
		is, ok := n.Serves(), i >= len(p.Processes)
		if is != ok || !ok && n.Name != p.Processes[i] {
			return nil, unfit(fmt.Sprintf("nodes[%d]", i), fmt.Sprintf("the %v %q", n.Role, n.Name), expected)
		}
	}
	return p, nil
}

func (m savedMove) open(t *trace.Trace) (Move, error) {
	move := Move{At: m.At, Complete: m.Complete && m.Fault == nil && m.Take == nil}
	switch {
	case m.At < 0 || m.At > t.Len():
		return move, fmt.Errorf("an action at event %d of %d", m.At, t.Len())
	case m.Take != nil && m.Fault == nil:
		move.Pick = &Pick{currentName(t, m.Take.At), currentName(t, m.Take.From)}
		return move, nil
	case m.Fault == nil:
		return move, nil
	case m.Take != nil:
		return move, errors.New("both fault and take")
	}
	kind, ok := fault.Parse(m.Fault.Kind)
	if !ok {
		return move, fmt.Errorf("unknown fault %q", m.Fault.Kind)
	}
	move.Fault = &fault.Fault{Kind: kind, Node: m.Fault.Node, Peer: m.Fault.From}
	if m.Fault.By != "" {
		by, err := time.ParseDuration(m.Fault.By)
		if err != nil {
			return move, err
		}
		move.Fault.By = by
	}
	return move, nil
}

// outcome is a run of which the trace is there, and the world is not.
type outcome struct {
	backend string
	timing  zk.Timing
	trace   *trace.Trace
}

func (o outcome) Name() string        { return o.backend }
func (o outcome) Timing() zk.Timing   { return o.timing }
func (o outcome) Trace() *trace.Trace { return o.trace }
