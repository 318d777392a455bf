package story

import (
	"slices"

	"lockstep/internal/i18n"
)

// Reasons are sentences in the order in which they are told.
type Reasons []sentence

type sentence struct {
	text   string
	weight int
}

// mostWords is how much somebody reads at a step.
const mostWords = 45

// String returns as much of the explanation as is shown for one step.
func (r Reasons) String() string { return r.Text(mostSentences) }

// Text tells the sentences that say most, at most so many, and no more than is read at a glance. What need not be told is
// told only if there is nothing else.
func (r Reasons) Text(most int) string {
	byWeight := make([]int, len(r))
	for i := range byWeight {
		byWeight[i] = i
	}
	slices.SortStableFunc(byWeight, func(a, b int) int { return r[b].weight - r[a].weight })
	var kept []int
	words := 0
	for _, i := range byWeight {
		if len(kept) > 0 && (len(kept) >= most || r[i].weight <= small && r[kept[0]].weight > r[i].weight) {
			break
		}
		if n := i18n.Words(r[i].text); len(kept) == 0 || words+n <= mostWords {
			kept, words = append(kept, i), words+n
		}
	}
	slices.Sort(kept)
	texts := make([]string, len(kept))
	for i, at := range kept {
		texts[i] = r[at].text
	}
	return i18n.Sentences(texts...)
}

// small is the weight of what need not be told.
const small = 1

// causes is the weight of what led to a violation, and begun that of the violation itself.
const causes, begun = 10, 11
