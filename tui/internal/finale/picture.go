package finale

import (
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/trace"
	"lockstep/tui/internal/topology"
)

// maxFormSteps limits the steps of the simulated run that decide whether znodes are boxes or bars.
const maxFormSteps = 200

// A form keeps the picture the same in the simulator and on real servers.
type form struct {
	simulated *scene.Layout
	scenes    []*scene.Scene // of the first steps of the simulated run
}

func (m *Model) newForm() form {
	f := form{simulated: scene.NewLayout(m.simulated.Trace)}
	cursor, steps := m.simulated.Trace.Cursor(), m.simulated.Steps()
	for _, step := range steps[:min(len(steps), maxFormSteps)] {
		cursor.Seek(step.End)
		f.scenes = append(f.scenes, f.simulated.At(cursor, step.From))
	}
	return f
}

// picture renders the run on the screen in at most h lines of w cells, or returns nil if they are too few.
func (m *Model) picture(w, h int) []string {
	if h < int(topology.Compact) {
		return nil
	}
	lock := topology.Lock{Scene: m.scene(), Run: m.form.scenes}
	return lock.Draw(m.look, w, topology.SizeFor(h)).Lines()
}

// scene returns the moment on the screen. Until a real client runs, that is the moment before any run.
func (m *Model) scene() *scene.Scene {
	cursor := m.simulated.Trace.Cursor()
	switch m.stage {
	case replaying:
		cursor.Seek(m.shownStop().End)
		return m.form.simulated.At(cursor, m.shownStop().From)
	case live:
		if s := m.form.simulated.Next(m.real.Trace).End(m.real.Trace.Len()).AsRow(); !s.Tree {
			return s
		}
	}
	return m.form.simulated.At(cursor, 0)
}

// eventLine renders the latest event of the run on the screen, or the progress of the servers that are starting.
func (m *Model) eventLine() string {
	status, _ := m.status.Load().(string)
	role, text := look.Voice, status
	switch m.stage {
	case replaying:
		role, text = look.Title, latestEvent(m.simulated.Trace, m.shownStop().End)
	case live:
		role, text = look.Title, latestEvent(m.real.Trace, m.real.Trace.Len())
	}
	return m.look.Paint(role, m.look.Transliterate(text))
}

// latestEvent returns the last line of the transcript of the first n events, or "" if there is none nearby.
func latestEvent(t *trace.Trace, n int) (text string) {
	const window = 200 // heartbeats have no lines
	c, narrator := t.Cursor(), story.Of(t)
	c.Seek(max(0, n-window))
	for c.N() < n {
		e, _ := c.Next()
		if line, isTold := narrator.Line(c, e); isTold {
			text = strings.Join(strings.Fields(line.Format(0)), " ")
		}
	}
	return text
}
