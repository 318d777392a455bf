package player

import (
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/tui/internal/lapse"
)

// speeds lists the playback speeds. Each has a name and the time to spend on a step, excluding the time to read its
// text.
var speeds = [...]struct {
	name string
	step time.Duration
}{
	{"¼", 4 * time.Second}, {"½", 2 * time.Second}, {"1", time.Second}, {"2", 500 * time.Millisecond},
	{"4", 250 * time.Millisecond}, {"8", 125 * time.Millisecond}, {"16", 62 * time.Millisecond},
}

const normalSpeed = 2

// livePollInterval is how often playback looks for the next step of a live run, once it has caught up.
const livePollInterval = 250 * time.Millisecond

// autoplay is the state of playback, which takes steps by itself.
type autoplay struct {
	isOn   bool
	speed  int // index into speeds
	tickID int // incremented to invalidate pending ticks
}

// playbackTick advances playback by one step.
type playbackTick struct{ id int }

// stillDuration returns the time for which playback stays on a step that has the given number of unread words. That is enough to
// skim them. A user who wants to read them pauses.
func (a *autoplay) stillDuration(words int) time.Duration {
	const wordsPerBeat, maxBeats = 8, 5
	beat := speeds[a.speed].step
	return min(beat+beat*time.Duration(words)/wordsPerBeat, maxBeats*beat)
}

// stepDurations returns how long the current step is animated, and how long playback then waits.
func (m *Model) stepDurations() (moving, still time.Duration) {
	words := i18n.WordCount(strings.Join(m.narration().allText(m.w), " "))
	if !m.inTimeLapse() {
		return 0, m.autoplay.stillDuration(words)
	}
	const halfway = 0.5 // what has appeared by then is read while the picture moves
	words -= i18n.WordCount(m.sentencesAt(halfway).String())
	return m.autoplay.timeLapseDuration(m.lapse.span), m.autoplay.stillDuration(max(0, words))
}

func (m *Model) scheduleTick() tea.Cmd {
	id := m.autoplay.tickID
	moving, still := m.stepDurations()
	return tea.Tick(moving+still, func(time.Time) tea.Msg { return playbackTick{id} })
}

// togglePlayback starts or pauses playback. At the end of the run, it restarts from the beginning, unless the script has
// more steps to come.
func togglePlayback(m *Model) tea.Cmd {
	if m.autoplay.isOn {
		m.autoplay.pause()
		return nil
	}
	m.autoplay.isOn = true
	m.autoplay.tickID++
	if m.currentBranch().atEnd() && !m.showsLiveScript() {
		m.currentBranch().seekStep(0)
		return m.scheduleTick()
	}
	return m.handleTick(playbackTick{m.autoplay.tickID}) // advance at once, because the user has read the current step
}

// showsLiveScript reports whether the current branch is a script that is still running on real servers.
func (m *Model) showsLiveScript() bool { return m.tree.showsLiveRun() && !m.Recording().Captured() }

// awaitsLiveStep reports whether the next step of a live script has yet to happen.
func (m *Model) awaitsLiveStep() bool {
	return m.showsLiveScript() && m.currentBranch().atEnd() && !m.predictions().questionIsDue()
}

func (a *autoplay) pause() {
	a.isOn = false
	a.tickID++
}

func (m *Model) handleTick(t playbackTick) tea.Cmd {
	if !m.autoplay.isOn || t.id != m.autoplay.tickID {
		return nil
	}
	if m.overlay != nil {
		m.autoplay.pause()
		return nil
	}
	if m.awaitsLiveStep() {
		return tea.Tick(livePollInterval, func(time.Time) tea.Msg { return t })
	}
	from := m.currentBranch().eventCount()
	before := m.narration().explanation()
	hasWatchedLive := m.currentBranch().present != nil
	cmd := nextStep(m)
	switch {
	case hasWatchedLive: // a time-lapse would turn the clock back
		from = m.currentBranch().eventCount()
	case m.isSummaryOpen(): // its bars grow from the first release
		from = m.currentBranch().steps.start()
	}
	cmd = tea.Batch(cmd, m.requestReleaseCosts(), m.startTimeLapse(from, before))
	if !m.autoplay.isOn {
		return cmd
	}
	return tea.Batch(cmd, m.scheduleTick())
}

func speedUp(m *Model) tea.Cmd  { return m.changeSpeed(1) }
func slowDown(m *Model) tea.Cmd { return m.changeSpeed(-1) }

func (m *Model) changeSpeed(delta int) tea.Cmd {
	m.autoplay.speed = max(0, min(m.autoplay.speed+delta, len(speeds)-1))
	m.notice = m.format("notice.speed", "speed", speeds[m.autoplay.speed].name)
	if !m.autoplay.isOn {
		return nil
	}
	m.autoplay.tickID++
	return m.scheduleTick()
}

// timeLapseDuration returns the time that a span takes at the selected speed.
func (a *autoplay) timeLapseDuration(span *lapse.Span) time.Duration {
	slowdown := float64(speeds[a.speed].step) / float64(speeds[normalSpeed].step)
	return time.Duration(float64(span.Duration()) * slowdown)
}
