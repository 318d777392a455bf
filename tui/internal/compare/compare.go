// Package compare shows recorded runs side by side, as a short story or step by step. A chart shows how the
// cost of each lock grows with the number of clients.
//
// [New] returns the screen for two recordings. A [chart.Entrant], such as one from [Simulated], adds a lock to its chart.
//
// If two locks do the same work in the same setting, the story shows only their first release. Any other comparison starts where its runs diverge, or
// at an earlier question. Its sides are named by what differs: a lesson, a parameter, a lock or the user's move. It ends on the
// decisive picture of each run, with the results of the whole runs.
//
// On real servers, both runs, the chart and each repetition use those servers, one run at a time. Once they have refused a
// number of connections, a repetition no longer offers that many clients.
package compare

import (
	"cmp"
	"context"
	"slices"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/chart"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/quiz"
	"lockstep/scenarios"
	"lockstep/tui/internal/help"
	"lockstep/tui/internal/lapse"
	"lockstep/tui/internal/player"
	"lockstep/tui/internal/topology"
)

var msg, topologyMessages = i18n.Area("comparison"), i18n.Area("topology")

// Options configures a comparison.
type Options struct {
	Context  context.Context // cancels background work; may be nil
	Look     *look.Look
	Names    [2]string       // names of the two runs; empty names default to the scenario names
	Entrants []chart.Entrant // locks to chart; the chart needs at least two
	Sizes    []int           // client counts to chart; nil means DefaultSizes
	NoQuiz   bool            // show neither the quiz's questions nor its answers
	Quiz     [2]*quiz.Sheet  // answers already given for each run; may be nil

	Third     *scenarios.Recording // an optional third run
	ThirdName string

	// RecordReal records a plan on the real servers that the runs and the entrants use. It is nil if the entrants are
	// simulated. It may be called while an entrant or a canceled call is still running.
	RecordReal func(context.Context, *scenarios.Plan) (*scenarios.Recording, error)

	// Open shows one run by itself at the given step, counting from 1. It may be nil.
	Open func(rec *scenarios.Recording, step int) tea.Cmd
	// Item is the item of the course that the comparison stands for, or nil.
	Item *course.Item
}

// DefaultSizes lists the client counts that the chart shows by default.
var DefaultSizes = []int{2, 3, 4, 10, 100}

// Quit is the message sent when the user leaves the comparison.
type Quit struct{}

// Model is the state of the comparison screen. It is not a tea.Model: the owner of the screen forwards the relevant
// messages to it.
type Model struct {
	opts   Options
	look   *look.Look
	ctx    context.Context
	cancel context.CancelFunc
	w, h   int

	isLastScreen bool // see [player.LastScreen]

	sides           []*side
	left, right     *side // the first two sides
	topologyVisible bool  // the topology is shown instead of the sequence diagrams
	expanded        bool  // the user has asked for more panes; see [Model.isCalm]

	order             order
	alignment         // the one that order selects
	keyEventAlignment alignment
	timeAlignment     alignment
	storyAlignment    alignment // empty unless the runs can be told as a story

	index     int          // index of the current step in positions
	page      int          // index of the current page of the step
	seen      map[int]bool // the indexes that the user has visited
	start     position     // where the comparison has opened, if it has left out shared steps
	firstDiff int          // index in keyEventAlignment.positions, or diffPending or diffNone
	prompt    *prompt      // the question on screen, or nil

	chart       *chart.Chart // nil if there is no chart
	progress    string       // progress text for the running measurement, or ""
	logScale    bool         // use a logarithmic scale for the chart
	chartHidden bool
	swapped     bool // show the chart where the explanation is the default, and the reverse
	chartOffset int  // lines by which the chart is scrolled

	repetition *repetition // nil unless one is running
	refused    []int       // numbers of clients that the servers have refused
	clock      lapse.Clock

	help         help.Sheet
	notice       string // shown above the key bar until the next key press
	atDifference bool   // the user has just asked for the first difference, and is there; cleared with the notice
}

// New returns a comparison of two runs, positioned at the beginning of their story, or else where they part.
func New(left, right *scenarios.Recording, opts Options) *Model {
	m := &Model{opts: opts, seen: map[int]bool{}}
	m.look = cmp.Or(opts.Look, &look.Look{Signs: look.Unicode})
	m.opts.Context = cmp.Or(opts.Context, context.Background())
	if m.opts.Sizes == nil {
		m.opts.Sizes = DefaultSizes
	}
	m.ctx, m.cancel = context.WithCancel(m.opts.Context)
	sides := []*side{
		newSide(left, cmp.Or(opts.Names[0], left.Plan.Scenario.Name())),
		newSide(right, cmp.Or(opts.Names[1], right.Plan.Scenario.Name())),
	}
	if opts.Third != nil {
		sides = append(sides, newSide(opts.Third, opts.ThirdName))
	}
	m.topologyVisible = topology.IsDefault(left)
	if left.Plan.Scenario.Beside != "" { // the parameter variants of one scenario share a clock
		m.order = byTime
	}
	if len(m.opts.Entrants) > 1 {
		var locks []string
		for _, e := range m.opts.Entrants {
			locks = append(locks, e.Name)
		}
		sizes := m.opts.Sizes
		if n := clientsOf(sides); n > 0 {
			sizes = append(slices.Clone(sizes), n)
		}
		m.chart = chart.New(locks, sizes)
	}
	m.setSides(sides)
	m.initQuizzes()
	if m.order != asStory {
		m.goToParting()
	}
	m.askUnlessTelling()
	return m
}

// setSides aligns the runs to compare, and goes to their first step.
func (m *Model) setSides(sides []*side) {
	m.sides = sides
	m.left, m.right = sides[0], sides[1]
	for _, s := range sides {
		for _, other := range sides {
			if other != s {
				s.topology.Beside = append(s.topology.Beside, other.rec.Trace)
			}
		}
	}
	m.labelBranches()
	m.firstDiff = diffPending
	m.keyEventAlignment, m.timeAlignment = alignByKeyEvents(sides...), alignByTime(sides...)
	m.storyAlignment = alignment{}
	if m.comparesCosts() && len(sides) == 2 {
		m.storyAlignment = alignAsStory(sides)
	}
	m.start = position{}
	if m.order != byTime {
		m.order = m.usualOrder()
	}
	m.setOrder(m.order)
}

// Init starts the background work: the chart, the summary and the search for the first difference.
func (m *Model) Init() tea.Cmd { return tea.Batch(m.measure(), m.tallyRuns(), m.findDifference(m.ctx)) }

// AtEnd reports whether the user has reached the end of the runs and has seen at least half of the screens.
func (m *Model) AtEnd() bool { return m.atLastStep() && 2*len(m.seen) >= len(m.positions) }

// Step returns the current step, counting from 1, and the number of steps. These include the steps that a story leaves out, so that a
// saved step always means the same moment.
func (m *Model) Step() (step, steps int) {
	if m.order != asStory {
		return m.index + 1, len(m.positions)
	}
	all := m.keyEventAlignment.positions
	return lastNotAfter(all, m.position()) + 1, len(all)
}

// GoToStep moves to the given step, counting from 1. In a story, it moves to the last screen that does not follow that step.
func (m *Model) GoToStep(step int) {
	if m.order != asStory {
		m.seek(step - 1)
		return
	}
	all := m.keyEventAlignment.positions
	m.seek(lastNotAfter(m.positions, all[max(0, min(step, len(all))-1)]))
}

// SetSize sets the size of the screen in cells.
func (m *Model) SetSize(w, h int) { m.w, m.h = max(0, w), max(0, h) }

// Update handles a Bubble Tea message.
func (m *Model) Update(msg tea.Msg) tea.Cmd {
	nextFrame := m.clock.Update(msg)
	return tea.Batch(nextFrame, m.update(msg))
}

func (m *Model) update(msg tea.Msg) tea.Cmd {
	if _, isKey := msg.(tea.KeyPressMsg); isKey {
		m.clearNotice()
	}
	if m.help.Update(msg, m.screen()) {
		return nil
	}
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		m.SetSize(msg.Width, msg.Height)
	case tea.KeyPressMsg:
		return m.handleKey(msg)
	case tea.PasteMsg:
		if m.prompt != nil {
			m.prompt.Paste(msg.Content)
		}
	case tea.MouseClickMsg:
		m.handleMouse(msg.Mouse())
	case tea.MouseWheelMsg:
		m.handleMouse(msg.Mouse())
	case i18n.LanguageChanged:
		m.retranslate()
		if !m.comparesCosts() { // an outcome may quote a finding
			return m.tallyRuns()
		}
	case player.LastScreen:
		m.isLastScreen = true
	case tallyMsg:
		m.recordTallies(msg)
	case repeatedMsg:
		if msg.of == m.repetition {
			return m.showRepetition(msg)
		}
	case diffMsg:
		if msg.left == m.left {
			if m.firstDiff = msg.index; m.firstDiff == diffNone {
				m.notice = m.format("difference.none")
			}
		}
	case measurementMsg:
		if msg.model == m {
			return m.recordMeasurement(msg)
		}
	}
	return nil
}

func (m *Model) clearNotice() {
	m.notice = ""
	m.atDifference = false
}

// retranslate replaces the text that was cached in the previous language.
func (m *Model) retranslate() {
	m.clearNotice()
	m.labelBranches()
	for _, s := range m.sides {
		s.summary = cachedSummary{}
		s.told = nil
		s.retold = ""
		s.atKeyStep = nil
	}
	if m.hasStory() && len(m.left.quiz.Questions) > 0 {
		q, _ := m.storyQuestion()
		*m.left.quiz.Questions[0].Question = q.Question
	}
	if m.prompt != nil {
		m.prompt.About = m.describeQuestion(m.prompt.pending[0])
	}
}

// format formats a message from the comparison's catalogue.
func (m *Model) format(key string, pairs ...string) string {
	return m.look.Transliterate(i18n.Format(msg.All(), key, pairs...))
}
