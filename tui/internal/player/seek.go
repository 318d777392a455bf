package player

import (
	"sort"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/trace"
)

// promptSeek asks for a step number or a time to jump to.
func promptSeek(m *Model) tea.Cmd {
	m.autoplay.pause()
	m.overlay = newPrompt(phraseOf(m.look, "title.seek"), phraseOf(m.look, "seek.about"), "", m.seekTo)
	return nil
}

// seekTo jumps to a step number such as "31", or to a time such as "0.212s", "0.212", "8s" or "212ms". A value that is
// out of range jumps to the nearest end and shows a notice.
func (m *Model) seekTo(text string) tea.Cmd {
	b := m.currentBranch()
	text = strings.TrimSpace(text)
	if step, err := strconv.Atoi(text); err == nil {
		total := b.steps.count()
		if step < 1 || step > total {
			m.notice = m.format("notice.seek.step", "step", text, "of", strconv.Itoa(total))
		}
		b.seekStep(step - 1)
		return nil
	}
	unit := 1e9
	number := strings.TrimSuffix(text, "s")
	if ms, ok := strings.CutSuffix(number, "m"); ok {
		number, unit = ms, 1e6
	}
	at, err := strconv.ParseFloat(strings.TrimSpace(number), 64)
	if err != nil || at != at {
		if text != "" {
			m.notice = m.format("notice.seek", "text", text)
		}
		return nil
	}
	when, last := trace.Time(min(max(at*unit, -1), 1e18)), b.timeAt(b.playedEvents())
	if when < 0 || when > last {
		m.notice = m.format("notice.seek.time", "text", text, "last", last.String())
	}
	m.currentBranch().seekTime(when)
	return nil
}

// seekTime jumps to the step that was in progress at the given time. It finds the last event at or before that time,
// and normally chooses the step that contains the event. If that step ends after the given time, it prefers the
// previous step, provided that the previous step ends at the time of the event.
func (b *branch) seekTime(at trace.Time) {
	n := sort.Search(b.playedEvents(), func(n int) bool { return b.cursor.At(n).At > at })
	i := b.rec.StepOf(n - 1)
	if i > 0 && b.timeAt(b.steps.at(i).End) > at && b.timeAt(b.steps.at(i-1).End) == b.timeAt(n) {
		i--
	}
	b.seekStep(i)
}
