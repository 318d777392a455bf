package player

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/caveat"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/playback"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A headerLine is the first line of the screen.
type headerLine struct {
	look     *look.Look
	item     *course.Item // may be nil
	tree     *branchTree
	branch   *branch
	moment   *pane.Moment
	stops    stepFilter
	autoplay autoplay
	width    int

	isSummary     bool   // the summary is open, and its own title names the step in the picture
	clock         string // the time in the picture if that lies between steps, or ""
	shownEvents   int    // the events that have happened on the screen; the score does not run ahead of them
	hidesPosition bool   // the run is out of sight, so its time and step would only distract
	offer         string // takes the place of a hidden position
}

// view renders the run's title and the current position. It chooses their forms for the widest position of the run, so that they do not
// change from step to step. It always has the title and the step, and at last truncates [headerLine.variantLabel] and the title.
func (h headerLine) view() string {
	titles := h.titles()
	if h.hidesPosition {
		return h.beside(titles, h.offer)
	}
	name := titles[len(titles)-1][0]
	now := h.withPlayback(h.position(), !h.branch.atEnd())
	widest := h.withPlayback(h.widestPosition(), true)
	statuses := h.statuses(now)
	for i, longest := range h.statuses(widest) {
		if look.Width(" "+name+" "+longest) <= h.width {
			return h.beside(titles, " "+alignRight(statuses[i], longest))
		}
		if h.item == nil { // the program's name and the chapter matter less than any part of the status
			titles = [][]string{{name}}
		}
	}
	status := h.backendLabel(true) + now.shortLag + now.number // without padding, because the title needs every cell
	room := h.width - look.Width("  "+status)
	right := h.variantLabel(max(room-look.Width(name), room/2)) + status
	room = max(0, h.width-look.Width(right))
	return h.look.Fit(h.look.Paint(look.Title, h.look.Cut(" "+name, room-1)), room) + h.look.Cut(right, h.width)
}

// alignRight pads a text to the width of another.
func alignRight(text, widest string) string {
	return strings.Repeat(" ", max(0, look.Width(widest)-look.Width(text))) + text
}

// titles returns the parts of each form of the title, longest first. The last form is only the run's name.
func (h headerLine) titles() [][]string {
	if it := h.item; it != nil {
		name := it.Title()
		return [][]string{{h.look.Transliterate(it.Place()), name}, {it.PlaceInChapter(), name}, {name}}
	}
	rec := h.branch.rec
	app, name := format(h.look, "app"), caveat.Title(rec.Plan)
	if rec.Result.Verdict.EndsAtDifference() {
		return [][]string{{app, name}, {name}}
	}
	return [][]string{{app, i18n.Text(rec.Plan.Scenario.Chapter), name}, {app, name}, {name}}
}

// statuses returns the forms of the text beside the title, longest first. They drop the seed and the quiz score, and then the time. Each
// says whether a live run is ahead.
func (h headerLine) statuses(p headerPosition) []string {
	variant := h.variantLabel(h.width)
	backend, shortBackend := h.backendLabel(false), h.backendLabel(true)
	return []string{
		variant + backend + p.playback + h.details(p.score) + p.timed,
		variant + backend + p.playback + p.timed,
		variant + shortBackend + p.playback + p.timed,
		variant + shortBackend + p.playback + p.untimed,
		variant + shortBackend + p.shortLag + p.untimed,
		variant + shortBackend + p.shortLag + p.number,
	}
}

// beside renders the first of the titles that fits to the left of a text, or else the beginning of the last.
func (h headerLine) beside(titles [][]string, right string) string {
	room, left := h.width-look.Width(right), ""
	for _, parts := range titles {
		left = " " + strings.Join(slices.DeleteFunc(parts, isEmpty), h.look.Transliterate(" › "))
		if look.Width(left) <= room {
			break
		}
	}
	return h.look.Fit(h.look.Paint(look.Title, left), room) + right
}

func isEmpty(s string) bool { return s == "" }

// variantLabel lists the ways in which the run differs from the scenario's default run: changed parameter values and
// the name of the branch. The result is at most w cells wide, including the gap after it.
func (h headerLine) variantLabel(w int) string {
	rec := h.branch.rec
	var labels []string
	if chosen := rec.Plan.Overrides(); len(chosen) > 0 && !h.hasItemsValues() {
		labels = append(labels, strings.Join(chosen, " "))
	}
	isBranch := h.tree.current > 0 && !h.tree.changesSetup(h.tree.current)
	if isBranch && (!isExerciseItem(h.item) || h.branch.isCounterexample) { // an exercise is always about edited code
		labels = append(labels, h.look.Signs.Branch+" "+h.tree.name(h.look, h.tree.current))
	}
	if len(labels) == 0 {
		return ""
	}
	const gap = "  "
	return h.look.Paint(look.Voice, h.look.Cut(strings.Join(labels, gap), w-len(gap))) + gap
}

// backendLabel says whether the run is simulated or real. The header has it at every width.
func (h headerLine) backendLabel(short bool) string {
	rec := h.branch.rec
	key, role, n := "header.simulated", look.Faint, len(h.moment.Servers().Nodes)
	switch {
	case rec.Captured(): // the title already identifies a captured run
		return ""
	case caveat.HasSimulatedEnsemble(rec.Result) && short:
		key, role = "header.real.mixed", look.Voice
	case caveat.HasSimulatedEnsemble(rec.Result):
		return h.look.Paint(look.Voice, h.look.Transliterate(caveat.EnsembleLabel())) + "  "
	case rec.Real() && n > 1:
		key, role = "header.real.many", look.Voice
	case rec.Real():
		key, role = "header.real", look.Voice
	case short:
		key = "header.simulated.short"
	}
	return h.look.Paint(role, format(h.look, key, "n", strconv.Itoa(n))) + "  "
}

func (h headerLine) playbackLabel() string {
	if h.tree.showsLiveRun() {
		return h.look.Paint(look.Recovery, format(h.look, "header.live")) + "  "
	}
	if !h.autoplay.isOn {
		return ""
	}
	return h.look.Paint(look.Recovery, format(h.look, "header.playing", "speed", h.look.Transliterate(speeds[h.autoplay.speed].name))) + "  "
}

// details returns the seed, if the user has chosen one. On a wide screen, it also gives the quiz score.
// It returns "" on a narrow screen and for a captured run.
func (h headerLine) details(score string) string {
	rec := h.branch.rec
	if h.width < 80 || rec.Captured() {
		return ""
	}
	details := ""
	if rec.Seed != defaultSeed {
		details += h.look.Paint(look.Faint, format(h.look, "header.seed", "seed", strconv.FormatUint(rec.Seed, 10))) + "  "
	}
	if score != "" && h.width >= wideHeaderWidth {
		details += format(h.look, "header.score", "score", score) + "  "
	}
	return details
}

const defaultSeed = 1

// A headerPosition holds the texts of the header that change from step to step.
type headerPosition struct {
	timed, untimed, number string // the step with its time, without it, and as a bare number
	score                  string // of the quiz, or ""
	playback               string // says that the run is live, is ahead of the screen or is being played, or ""
	shortLag               string // says that a live run is ahead of the screen, or ""
}

// withPlayback adds the state of playback to a position. isBehind reports whether later steps exist.
func (h headerLine) withPlayback(p headerPosition, isBehind bool) headerPosition {
	p.playback = h.playbackLabel()
	if isBehind && h.tree.showsLiveRun() {
		p.playback = h.look.Paint(look.Recovery, format(h.look, "header.live.ahead")) + "  "
		p.shortLag = h.look.Paint(look.Recovery, format(h.look, "header.live.ahead.short")) + "  "
	}
	return p
}

// position describes the current step.
func (h headerLine) position() headerPosition {
	b := h.branch
	score := b.score(h.look, h.shownEvents)
	if h.isSummary {
		label := format(h.look, "title.end") + " "
		return headerPosition{timed: label, untimed: label, number: label, score: score}
	}
	times := cmp.Or(h.clock, playback.StepTime(h.moment.Cursor, h.moment.From, h.moment.N()))
	return h.formatPosition(times, h.stops.firstCovered()+1, b.stepIndex()+1, b.steps.count(), score)
}

// The end of a live run is unknown, so the header leaves room for at least this time and this number of steps.
const (
	liveTime  = trace.Time(10 * time.Second)
	liveSteps = 10
)

// widestPosition returns a position that is at least as wide as that of any step.
func (h headerLine) widestPosition() headerPosition {
	rec := h.branch.rec
	end, steps := rec.Trace.End(), h.branch.steps.count()
	if h.tree.showsLiveRun() {
		end = max(end, liveTime)
		steps = max(steps, liveSteps)
	}
	score := ""
	if n := len(rec.Questions); n > 0 {
		score = formatScore(h.look, n, n)
	}
	first := steps
	if h.stops.mayCoverSeveral() {
		first = steps - 1 // makes a range
	}
	return h.formatPosition(end.String()+"–"+end.String(), first, steps, steps, score)
}

// formatPosition describes a screen that covers the steps from first to last.
func (h headerLine) formatPosition(times string, first, last, steps int, score string) headerPosition {
	key, n, of := "header.step", strconv.Itoa(last), strconv.Itoa(steps)
	if first < last {
		key = "header.steps"
		n = h.look.Transliterate(strconv.Itoa(first) + "–" + n)
	}
	step := format(h.look, key, "step", n, "of", of)
	timed := format(h.look, "header.place", "t", h.look.Transliterate(times), "step", step)
	return headerPosition{timed: timed + " ", untimed: step + " ", number: n + "/" + of + " ", score: score}
}

// hasItemsValues reports whether the run has the parameters that the course has chosen, which the user need not know.
func (h headerLine) hasItemsValues() bool {
	return h.item != nil && slices.Equal(h.branch.rec.Plan.Overrides(), (&scenarios.RunRef{Values: h.item.Set}).Settings())
}
