package player

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/tui/look"
)

// header says which run this is, and where in it the reader is. Where there is no room for all of it,
// what is said aside goes first, then the chapter, then the step, which the timeline shows too, and the lesson's title
// if there is something else to tell the run by: see [Model.differs].
func (m *Model) header() string {
	s := m.at().rec.Plan.Scenario
	name := i18n.Text(s.Title)
	title := [][]string{{m.say("app"), i18n.Text(s.Chapter), name}, {m.say("app"), name}, {name}}
	on := m.differs(m.w)
	for _, c := range []struct {
		left  [][]string
		right string
	}{
		{title, on + m.playingSign() + m.aside() + m.when("header.place")},
		{title, on + m.playingSign() + m.when("header.place")},
		{title, on + m.when("header.time")},
		{[][]string{nil}, on + m.when("header.time")},
	} {
		for _, parts := range c.left {
			left := " " + strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), m.look.Spell(" › "))
			if look.Width(left)+1+look.Width(c.right) <= m.w && (parts != nil || on != "") {
				return m.look.Fit(m.look.Paint(look.Title, left), m.w-look.Width(c.right)) + c.right
			}
		}
	}
	right := m.differs(m.w/2) + m.when("header.time")
	room := max(0, m.w-look.Width(right))
	return m.look.Fit(m.look.Paint(look.Title, m.look.Cut(" "+name, room-1)), room) + m.look.Cut(right, m.w)
}

// differs says, in about w cells, what makes this run another than the lesson's own: other values, real servers, a branch.
func (m *Model) differs(w int) string {
	rec := m.at().rec
	var signs []string
	if chosen := rec.Plan.Chosen(); len(chosen) > 0 {
		signs = append(signs, strings.Join(chosen, " "))
	}
	if rec.Real() && !rec.Witnessed() { // the title says what that is
		key, n := "header.real", len(m.moment().Servers().Nodes)
		if n > 1 {
			key = "header.real.many"
		}
		signs = append(signs, m.say(key, "n", strconv.Itoa(n)))
	}
	if m.current > 0 {
		signs = append(signs, m.look.Signs.Branch+" "+m.branchName(m.current))
	}
	text := ""
	for _, sign := range signs {
		text += m.look.Paint(look.Bad, m.look.Cut(sign, w/len(signs))) + "  "
	}
	return text
}

func (m *Model) playingSign() string {
	if m.live {
		return m.look.Paint(look.Mend, m.say("header.live")) + "  "
	}
	if !m.playing {
		return ""
	}
	return m.look.Paint(look.Mend, m.say("header.playing", "speed", m.look.Spell(speeds[m.speed].name))) + "  "
}

// aside is what a wide screen says besides.
func (m *Model) aside() string {
	if m.w < 80 {
		return ""
	}
	key, score := "header.seed", ""
	if m.w >= asideWidth {
		if !m.at().rec.Real() {
			key = "header.simulated"
		}
		if score = m.score(); score != "" {
			score = m.say("header.score", "score", score) + "  "
		}
	}
	if m.at().rec.Witnessed() {
		return "" // nothing was drawn by lot
	}
	return m.look.Paint(look.Faint, m.say(key, "seed", strconv.FormatUint(m.at().rec.Seed, 10))) + "  " + score
}

// when says at what time it is in the run, or at which step too.
func (m *Model) when(key string) string {
	b := m.at()
	return m.say(key, "t", m.moment().Now().String(), "step", strconv.Itoa(b.place()+1), "of", strconv.Itoa(b.places.count())) + " "
}

// noticed puts what the player has to say in place of the keys, and of as many lines above them as it
// needs, but not of the whole screen.
func (m *Model) noticed(lines []string) []string {
	if m.notice == "" {
		return lines
	}
	said := m.look.Wrap(look.Fresh, m.notice, m.w-2)
	said = said[:min(len(said), len(lines)/2)]
	lines = lines[:len(lines)-len(said)]
	for _, l := range said {
		lines = append(lines, m.look.Fit(" "+l, m.w))
	}
	return lines
}
