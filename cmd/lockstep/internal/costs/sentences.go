package costs

import (
	"strconv"
	"strings"

	"lockstep/internal/i18n"
)

var msg = i18n.Area("costs")

// countHeadings returns the headings of [Cost.counts].
func countHeadings() []string {
	return []string{msg.T("heading.requests"), msg.T("heading.events"), msg.T("heading.messages")}
}

// counts returns the numbers that every table shows.
func (c Cost) counts() []string {
	return []string{strconv.Itoa(c.Requests), strconv.Itoa(c.WatchEvents), strconv.Itoa(c.Messages)}
}

// conclusions compares each other scenario with the first, if the costs can be compared. It formats the name of the
// cheaper scenario with winner, and the other name with loser.
func (t *Table) conclusions(winner, loser func(name string) string) (sentences []string) {
	if t.incomparableRow() != nil {
		return nil
	}
	for _, x := range t.Crossovers {
		switch x.Cheaper {
		case "":
			sentences = append(sentences, msg.N("crossover", x.N, "lock", winner(x.To), "other", loser(x.From)))
		case x.From:
			sentences = append(sentences, msg.T("cheaper", "lock", winner(x.From), "other", loser(x.To)))
		default:
			sentences = append(sentences, msg.T("cheaper", "lock", winner(x.To), "other", loser(x.From)))
		}
	}
	return sentences
}

// SkippedNote names the sizes that have no row. It is empty if there are none.
func (t *Table) SkippedNote() string {
	if t.Skipped == nil {
		return ""
	}
	var sizes []string
	for _, n := range t.Skipped.Sizes {
		sizes = append(sizes, strconv.Itoa(n))
	}
	return msg.T("skipped", "sizes", strings.Join(sizes, ", "))
}

// NoChartNote says why [Table.WriteSVG] draws no chart. It is empty if there is a chart.
func (t *Table) NoChartNote() string {
	if r := t.incomparableRow(); r != nil {
		return i18n.JoinSentences(r.headline(), msg.T("no_chart"))
	}
	return ""
}
