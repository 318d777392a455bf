package quiz

import (
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/look"
)

// Deprecated: Use [Format].
func Say(l *look.Look, key string, pairs ...string) string { return Format(l, key, pairs...) }

// Deprecated: Use [NewQuestion].
func Put(l *look.Look, question scenarios.AskedQuestion) *Question { return NewQuestion(l, question) }

// Deprecated: Use [Sheet.Inherit].
func (s *Sheet) Keep(from *Sheet, n int) { s.Inherit(from, n) }

// Deprecated: Use [Sheet.LatestPending].
func (s *Sheet) Open(n int) (int, bool) { return s.LatestPending(n) }

// Deprecated: Use [Sheet.Pending].
func (s *Sheet) Waits(i int, n int) bool { return s.Pending(i, n) }

// Deprecated: Use [Sheet.ChangesBetween].
func (s *Sheet) Turns(from int, to int) bool { return s.ChangesBetween(from, to) }

// Deprecated: Use [Sheet.Prediction].
func (s *Sheet) Said(l *look.Look, n int) string { return s.Prediction(l, n) }

// Prediction returns a message that quotes the user's answer to the last open question that the user has answered, or
// "" if there is none. A question is open if it is asked within the first n events and they do not reveal its answer.
//
// Deprecated: Lockstep no longer uses it.
func (s *Sheet) Prediction(l *look.Look, n int) string {
	for i := len(s.Questions) - 1; i >= 0; i-- {
		if given := s.Replies[i].Given; given != "" && s.Questions[i].Event < n && n < s.revealAt[i] {
			return Format(l, "said", "given", i18n.Choice(s.Questions[i].Ask, given))
		}
	}
	return ""
}
