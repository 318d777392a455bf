// Package quiz asks the user to predict what happens in a run, and scores the answers against the outcome.
package quiz

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/look"
	"lockstep/tui/told"
)

// Sheet are the questions of a run, and what the reader has made of them.
type Sheet struct {
	Questions []scenarios.Asked
	Replies   []Reply // by question
	shown     []int   // by question: after how many events the run has shown the answer
}

// Reply is what the reader has made of a question.
type Reply struct {
	Asked bool   // the question has been put
	Given string // the answer; "" for none
}

// New is the sheet of a run in which one halts at these stops. Nothing has been asked yet.
func New(questions []scenarios.Asked, stops []scenarios.Stop) *Sheet {
	s := &Sheet{questions, make([]Reply, len(questions)), make([]int, len(questions))}
	for i := range questions {
		answers := slices.IndexFunc(stops, func(stop scenarios.Stop) bool { return slices.Contains(stop.Answers, i) })
		if answers < 0 {
			answers = len(stops) - 1
		}
		s.shown[i] = stops[answers].N
	}
	return s
}

// Keep takes over what was made of the questions of another run that begins with the same n events. An answer that it had not
// shown by then was about what came next there, and may be given anew.
func (s *Sheet) Keep(from *Sheet, n int) {
	for i := range min(len(s.Questions), len(from.Questions)) {
		if s.Questions[i].Event >= n {
			continue
		}
		if s.Replies[i] = from.Replies[i]; from.shown[i] > n {
			s.Replies[i].Given = ""
		}
	}
}

// Next is the first question not asked yet that lies between two points of the run.
func (s *Sheet) Next(from, to int) (int, bool) {
	for i, q := range s.Questions {
		if !s.Replies[i].Asked && q.Event >= from && q.Event < to {
			return i, true
		}
	}
	return 0, false
}

// Open is the newest question that the run has come to after n events, and that neither the reader has answered nor the
// run.
func (s *Sheet) Open(n int) (int, bool) {
	for i := len(s.Questions) - 1; i >= 0; i-- {
		if s.Questions[i].Event < n && s.Waits(i, n) {
			return i, true
		}
	}
	return 0, false
}

// Waits reports whether after n events neither the reader has answered a question nor the run.
func (s *Sheet) Waits(i, n int) bool { return s.Replies[i].Given == "" && n < s.shown[i] }

// Shares reports whether another run has a question, too: in the same words, and with the same choices.
func (s *Sheet) Shares(other *Sheet, i int) bool {
	return i < min(len(s.Questions), len(other.Questions)) && s.Questions[i].Ask == other.Questions[i].Ask &&
		slices.Equal(s.Questions[i].Choices, other.Questions[i].Choices)
}

// Turns reports whether a question is asked or answered between two points of the run.
func (s *Sheet) Turns(from, to int) bool {
	for i, q := range s.Questions {
		if q.Event >= from && q.Event < to || s.shown[i] > from && s.shown[i] <= to {
			return true
		}
	}
	return false
}

// Said is the newest answer of the reader's that the run has not shown yet after n events; "" if there is none.
func (s *Sheet) Said(l *look.Look, n int) string {
	for i := len(s.Questions) - 1; i >= 0; i-- {
		if given := s.Replies[i].Given; given != "" && s.Questions[i].Event < n && n < s.shown[i] {
			return Say(l, "said", "given", i18n.Choice(s.Questions[i].Ask, given))
		}
	}
	return ""
}

// Verdicts are the answers that the run shows with its n-th event, beside those of the reader, and why they are right.
func (s *Sheet) Verdicts(l *look.Look, n, w int) []string {
	var lines []string
	for i, q := range s.Questions {
		if s.shown[i] == n {
			lines = append(lines, s.verdict(l, i, q.Because, w)...)
		}
	}
	return lines
}

// Results are all that the reader has answered, beside the answers of the run: for when that is over.
func (s *Sheet) Results(l *look.Look, w int) []string {
	var lines []string
	for i := range s.Questions {
		if s.Replies[i].Given != "" {
			lines = append(lines, s.verdict(l, i, "", w)...)
		}
	}
	return lines
}

func (s *Sheet) verdict(l *look.Look, i int, why string, w int) []string {
	q, given := s.Questions[i], s.Replies[i].Given
	role, sign, key := look.Faint, "?", "unanswered"
	switch {
	case given == "":
	case q.Right(given):
		role, sign, key = look.Holder, l.Signs.Mend, "right"
	default:
		role, sign, key = look.Bad, l.Signs.Fault, "wrong"
	}
	result := told.Say(l, key, "answer", i18n.Choice(q.Ask, q.Words()), "given", i18n.Choice(q.Ask, given))
	text := sign + " " + i18n.Sentences(result, i18n.Text(why))
	return l.Wrap(role, strings.TrimSpace(text), w)
}

// Score is how many answers were right, of those that the run has shown after n events.
func (s *Sheet) Score(n int) (right, of int) {
	for i, reply := range s.Replies {
		if reply.Given == "" || n < s.shown[i] {
			continue
		}
		of++
		if s.Questions[i].Right(reply.Given) {
			right++
		}
	}
	return right, of
}
