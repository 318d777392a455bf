package compare

import (
	"slices"
	"strings"

	"lockstep/internal/cells"
	"lockstep/internal/i18n"
	"lockstep/trace/story"
	"lockstep/tui/look"
)

// A passage is the narration of one of three runs, or the sentences that all of them share.
type passage struct {
	name      string
	sentences []string
	verdict   []string // the rendered answer to a question, if the step reveals one
}

// narrateTogether tells the current step of each run that has advanced, in at most h lines. If space is short, the longest
// narration becomes briefer first. It also reports whether that was enough, so that nothing is elided.
func (m *Model) narrateTogether(h int) (lines []string, fits bool) {
	nameWidth := max(m.nameWidth(), look.Width(m.format("narration.all"))+2)
	w := m.w - 4 - nameWidth
	var runs []*side
	var reasons []story.Reasons
	var inFull []int // the number of facts that each run tells in full
	for i, s := range m.sides {
		if m.hasAdvanced(i) {
			r := m.moment(s).Reasons()
			runs = append(runs, s)
			reasons = append(reasons, r)
			inFull = append(inFull, len(r))
		}
	}
	verdicts := m.distinctVerdicts(runs, w)
	for {
		var passages []passage
		longest := -1
		for i, s := range runs {
			text := reasons[i].Text(inFull[i])
			passages = append(passages, passage{s.paramValue(), splitSentences(text), verdicts[i]})
			if inFull[i] > 1 && (longest < 0 || passages[i].height(w) > passages[longest].height(w)) {
				longest = i
			}
		}
		if len(runs) == len(m.sides) {
			passages = shareSentences(passages, m.format("narration.all"))
		}
		fits = totalHeight(passages, w) <= h
		if fits || longest < 0 {
			return m.drawPassages(passages, nameWidth, w, h), fits
		}
		inFull[longest]--
	}
}

// distinctVerdicts renders the answers that each run reveals in this step. A run that would repeat an explanation gives only
// the result, if the user has made a prediction.
func (m *Model) distinctVerdicts(runs []*side, w int) (verdicts [][]string) {
	isExplained := m.earlierExplanations()
	for _, s := range runs {
		lines := m.verdicts(s, w)
		isRepeated := lines != nil
		for _, q := range s.steps[s.index].Answers {
			because := s.rec.Questions[q].Because
			isRepeated = isRepeated && isExplained[because]
			isExplained[because] = true
		}
		if results := s.quiz.Results(m.look, w); isRepeated && results != nil {
			lines = results
		}
		verdicts = append(verdicts, lines)
	}
	return verdicts
}

// earlierExplanations returns the set of explanations of the answers that earlier positions reveal.
func (m *Model) earlierExplanations() map[string]bool {
	explanations := map[string]bool{}
	if m.index == 0 {
		return explanations
	}
	for i, s := range m.sides {
		for _, step := range s.steps[:m.positions[m.index-1][i]+1] {
			for _, q := range step.Answers {
				explanations[s.rec.Questions[q].Because] = true
			}
		}
	}
	return explanations
}

func splitSentences(text string) (sentences []string) {
	start := 0
	for _, end := range append(cells.SentenceEnds(text), len(text)) {
		if sentence := strings.TrimSpace(text[start:end]); sentence != "" {
			sentences = append(sentences, sentence)
		}
		start = end
	}
	return sentences
}

// shareSentences moves the sentences with which all passages begin, and those with which all end, to passages of their own
// that have the given name.
func shareSentences(passages []passage, name string) []passage {
	// cut removes the sentence at an index from every passage, if it is the same in all.
	cut := func(index func(passage) int) (sentence string, ok bool) {
		for _, p := range passages {
			if len(p.sentences) == 0 || p.sentences[index(p)] != passages[0].sentences[index(passages[0])] {
				return "", false
			}
		}
		for i, p := range passages {
			sentence = p.sentences[index(p)]
			passages[i].sentences = slices.Delete(p.sentences, index(p), index(p)+1)
		}
		return sentence, true
	}
	first := func(passage) int { return 0 }
	last := func(p passage) int { return len(p.sentences) - 1 }
	opening, closing := passage{name: name}, passage{name: name}
	for sentence, ok := cut(first); ok; sentence, ok = cut(first) {
		opening.sentences = append(opening.sentences, sentence)
	}
	for sentence, ok := cut(last); ok; sentence, ok = cut(last) {
		closing.sentences = slices.Insert(closing.sentences, 0, sentence)
	}
	return slices.Concat([]passage{opening}, passages, []passage{closing})
}

func (p passage) text() string { return i18n.JoinSentences(p.sentences...) }

// height returns the number of lines that the passage needs at width w.
func (p passage) height(w int) int {
	if len(p.sentences) == 0 {
		return len(p.verdict)
	}
	return len(look.Wrap(p.text(), w)) + len(p.verdict)
}

func totalHeight(passages []passage, w int) (h int) {
	for _, p := range passages {
		h += p.height(w)
	}
	return h
}

// drawPassages renders each passage beside its name, in at most h lines. If they do not fit, it elides the longest.
func (m *Model) drawPassages(passages []passage, nameWidth, w, h int) (lines []string) {
	heights := make([]int, len(passages))
	for i, p := range passages {
		heights[i] = p.height(w)
	}
	for excess := totalHeight(passages, w) - h; excess > 0; excess-- {
		longest := 0
		for i := range heights {
			if heights[i] >= heights[longest] {
				longest = i
			}
		}
		heights[longest]--
	}
	for i, p := range passages {
		name := p.name
		for _, line := range m.passageLines(p, w, heights[i]) {
			lines = append(lines, " "+m.look.Fit(m.look.Paint(look.Title, name), nameWidth)+line)
			name = ""
		}
	}
	return lines
}

// passageLines renders a passage in at most h lines of w cells. The verdict takes precedence over the narration.
func (m *Model) passageLines(p passage, w, h int) []string {
	switch {
	case h <= len(p.verdict):
		return m.look.FitAll(p.verdict, w, h)
	case len(p.sentences) == 0:
		return p.verdict
	}
	return append(cells.WrapWithin(p.text(), w, h-len(p.verdict), m.look.Signs.Ellipsis), p.verdict...)
}
