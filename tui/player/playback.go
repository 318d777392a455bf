package player

import (
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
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

// playbackTick advances playback by one step.
type playbackTick struct{ id int }

// stepDuration returns the time for which playback shows the current step. It includes the time to read the text, at
// four words per second at normal speed.
func (m *Model) stepDuration() time.Duration {
	const wordsPerSecond = 4
	text := strings.Join(m.stepText(m.w), " ")
	return speeds[m.speed].step * time.Duration(wordsPerSecond+i18n.WordCount(text)) / wordsPerSecond
}

func (m *Model) scheduleTick() tea.Cmd {
	id, wait := m.tickID, m.stepDuration()
	if m.inTimeLapse() { // the user watches first, and then reads
		wait += m.timeLapseDuration()
	}
	return tea.Tick(wait, func(time.Time) tea.Msg { return playbackTick{id} })
}

// togglePlayback starts or pauses playback. At the end of the run, it restarts from the beginning.
func togglePlayback(m *Model) tea.Cmd {
	if m.playing {
		m.pause()
		return nil
	}
	m.playing = true
	m.tickID++
	if m.currentBranch().atEnd() {
		m.currentBranch().seekStep(0)
		return m.scheduleTick()
	}
	return m.handleTick(playbackTick{m.tickID}) // advance at once, because the user has read the current step
}

func (m *Model) pause() {
	m.playing = false
	m.tickID++
}

func (m *Model) handleTick(t playbackTick) tea.Cmd {
	if !m.playing || t.id != m.tickID {
		return nil
	}
	if m.overlay != nil {
		m.pause()
		return nil
	}
	from := m.currentBranch().eventCount()
	cmd := nextStep(m)
	cmd = tea.Batch(cmd, m.requestReleaseCosts(), m.startTimeLapse(from))
	if !m.playing {
		return cmd
	}
	return tea.Batch(cmd, m.scheduleTick())
}

func speedUp(m *Model) tea.Cmd  { return m.changeSpeed(1) }
func slowDown(m *Model) tea.Cmd { return m.changeSpeed(-1) }

func (m *Model) changeSpeed(delta int) tea.Cmd {
	m.speed = max(0, min(m.speed+delta, len(speeds)-1))
	m.notice = m.format("notice.speed", "speed", speeds[m.speed].name)
	if !m.playing {
		return nil
	}
	m.tickID++
	return m.scheduleTick()
}
