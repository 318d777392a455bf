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
		switch fits := limit > 0 && s.importance >= floor && total <= room; {
		case s.text == s.brief:
		case fits || others == 0:
			texts[i], words = s.text, total
			limit--
		default:
			floor = max(floor, min(s.importance, fact.Critical))
		}
	}
	return i18n.JoinSentences(texts...)
}

// byImportance returns the indexes of the sentences, the most important first. Among essential facts, the later ones
// come first, because they are the outcome of the step.
func (r Reasons) byImportance() []int {
	order := make([]int, len(r))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int {
		if min(r[a].importance, r[b].importance) == fact.Essential {
			return b - a
		}
		return cmp.Compare(r[b].importance, r[a].importance)
	})
	return order
}
