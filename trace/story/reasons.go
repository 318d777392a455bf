package story

import (
	"cmp"
	"slices"

	"lockstep/internal/fact"
	"lockstep/internal/i18n"
)

// Reasons holds the sentences that explain a step, in event order.
type Reasons []sentence

// A sentence is the wording of one fact with its consequences.
type sentence struct {
	text       string
	brief      string // what remains if there is no room for text; "" unless the fact is essential
	importance fact.Importance
	event      int
}

// These limit the length of a step's explanation, so that it can be read at a glance.
const (
	maxSentences     = 4
	maxWords         = 45
	maxCriticalWords = 60 // to make room for critical and essential facts
)

// String returns the explanation, shortened to the length that is shown for one step.
func (r Reasons) String() string { return r.Text(maxSentences) }

// Text joins the sentences in event order. It tells every essential fact at least in brief. It then adds or expands up to
// limit of the most important facts, as long as the text stays short.
func (r Reasons) Text(limit int) string {
	texts, words := make([]string, len(r)), 0
	for i, s := range r {
		texts[i] = s.brief
		words += i18n.WordCount(s.brief)
	}
	var floor fact.Importance // a lesser fact must not take the room that a greater one needed
	for _, i := range r.byImportance() {
		s, room := &r[i], maxWords
		if s.importance >= fact.Critical {
			room = maxCriticalWords
		}
		others := words - i18n.WordCount(s.brief)
		total := others + i18n.WordCount(s.text)
		fits := limit > 0 && s.importance >= floor && total <= room
		if fits || others == 0 {
			texts[i], words = s.text, total
			limit--
		} else {
			floor = max(floor, min(s.importance, fact.Critical))
		}
	}
	return i18n.JoinSentences(texts...)
}

// byImportance returns the indexes of the sentences in the order in which they get room. Critical facts come before the
// details of essential ones, except those of an essential fact that none of them follows, and so is the step's outcome.
func (r Reasons) byImportance() []int {
	var outcome, critical, essential, lesser []int
	for i, s := range r {
		switch {
		case s.text == s.brief:
		case s.importance == fact.Essential:
			outcome, essential = []int{i}, append(outcome, essential...)
		case s.importance == fact.Critical:
			if outcome != nil && s.event > r[outcome[0]].event {
				outcome, essential = nil, append(outcome, essential...)
			}
			critical = append(critical, i)
		default:
			lesser = append(lesser, i)
		}
	}
	slices.SortStableFunc(lesser, func(a, b int) int { return cmp.Compare(r[b].importance, r[a].importance) })
	return slices.Concat(outcome, critical, essential, lesser)
}
