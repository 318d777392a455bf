package scenarios

import (
	"context"
	"slices"
	"unicode/utf8"

	"lockstep/internal/i18n"
)

// Card says at the end what a lesson has taught, and what to do next. It is empty if the scenario has none.
type Card struct {
	Term  string // what people in the field call it
	Means string // the term in a sentence or two
	Hint  string // what to look at next, in words; may be empty

	Next    *Ahead // the run that comes next; nil: the next lesson
	Compare *Ahead // the run to see beside this one; nil: whatever suits it
	Try     *Ahead // the same scenario with values that tell more; nil: none
	saw     template
}

// Ahead is a run to go on with: that of a lesson, or of the same scenario with other values.
type Ahead struct {
	Lesson string            // "" for the same scenario
	Values map[string]string // of the parameters that differ
}

// Settings are the values as people write them, such as "n=100".
func (a *Ahead) Settings() []string {
	var all []string
	for _, name := range sortedKeys(a.Values) {
		all = append(all, name+"="+a.Values[name])
	}
	return all
}

func (b *binder) card(n *node) Card {
	fields, ok := b.fields(n, "a card", []string{"term", "means", "saw", "next", "compare", "try"}, "term", "means")
	if !ok {
		return Card{}
	}
	c := Card{Term: b.line(fields["term"]), Means: b.text(fields["means"]), saw: b.template(fields["saw"]),
		Compare: b.ahead(fields["compare"])}
	if next := fields["next"]; next != nil && next.kind == scalar && !slices.Contains(order, next.text) {
		c.Hint = b.text(next)
	} else {
		c.Next = b.ahead(next)
	}
	if try := fields["try"]; try != nil && try.kind != mapping {
		b.wrong(try, try.String(), "parameter values, such as {n: 100}")
	} else {
		c.Try = b.ahead(try)
	}
	return c
}

// ahead reads a run to go on with. It gives none if its values are those that the plan has already.
func (b *binder) ahead(n *node) *Ahead {
	if n == nil {
		return nil
	}
	if n.kind != mapping {
		word, ok := b.word(n)
		if ok && !slices.Contains(order, word) {
			b.unknown(n, "lesson", word, order)
		}
		return &Ahead{Lesson: word}
	}
	a := &Ahead{Values: map[string]string{}}
	for _, f := range n.fields {
		i := slices.IndexFunc(b.Params, func(p Param) bool { return p.Name == f.key })
		if i < 0 {
			if !b.missing[f.key] {
				b.unknown(&node{pos: f.pos}, "parameter", f.key, sortedKeys(b.plan.Params))
			}
			continue
		}
		p := b.Params[i]
		given, described, ok := b.value(f.value, p.Allowed())
		if !ok {
			continue
		}
		v, err := p.Type.parse(show(given))
		if err != nil || !p.accepts(v) {
			b.unfit(f.value, described, p.Allowed())
		} else if v != b.plan.Params[p.Name] {
			a.Values[p.Name] = show(v)
		}
	}
	if len(a.Values) == 0 {
		return nil
	}
	return a
}

// Next is the run that comes after this one: what the card says, or the next lesson; nil if there is none.
func (p *Plan) Next() *Ahead {
	if p.Card.Next != nil || !p.Scenario.lesson {
		return p.Card.Next
	}
	if i := slices.Index(order, p.Scenario.Name()) + 1; i < len(order) {
		return &Ahead{Lesson: order[i]}
	}
	return nil
}

// To is the plan of a run to go on with.
func (p *Plan) To(a *Ahead) (*Plan, error) {
	if a.Lesson == "" {
		return p.with(a.Values)
	}
	s, err := Lesson(a.Lesson)
	if err != nil {
		return nil, err
	}
	return s.Bind(nil)
}

// Tried is what the script comes to with the values that the card has for it to be tried with. It is nil if there are
// none, or the run was not simulated.
func (p *Plan) Tried(ctx context.Context, r *Result) (*Result, error) {
	if p.Card.Try == nil || r.Backend != simBackend {
		return nil, nil
	}
	other, err := p.To(p.Card.Try)
	if err != nil {
		return nil, err
	}
	return Count(ctx, other, r.Seed)
}

// Tell is the card with what it says of some runs, a text a line; nothing if there is none.
func (c Card) Tell(runs ...*Result) []string {
	if c.Term == "" {
		return nil
	}
	texts := []string{i18n.Labelled(i18n.Text(c.Term), i18n.Text(c.Means))}
	for _, line := range c.Saw(runs...) {
		texts = append(texts, i18n.Text(line))
	}
	if c.Hint != "" {
		texts = append(texts, i18n.Display.T("next", "text", i18n.Text(c.Hint)))
	}
	return texts
}

// Saw is what the card says of some runs, a line each, with their figures below each other.
func (c Card) Saw(runs ...*Result) []string {
	widths := make([]int, len(c.saw.pieces))
	for _, r := range runs {
		for i, v := range r.saw {
			widths[i] = max(widths[i], utf8.RuneCountInString(v))
		}
	}
	var lines []string
	for _, r := range runs {
		if line := c.saw.join(r.saw, widths); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

// Diverged reports whether a fault, a reordering or an edit has made this a different run from the one that the
// scenario's card describes.
func (r *Result) Diverged() bool { return r.diverged }
