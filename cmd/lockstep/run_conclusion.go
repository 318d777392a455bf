package main

import (
	"context"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/caveat"
	"lockstep/scenarios"
)

// printConclusion prints the lesson's definition, its comparison with another run, and the commands to try next.
func (s *summary) printConclusion(ctx context.Context, p *scenarios.Plan, r *scenarios.Result) {
	if hasLesson(p, r) {
		s.paragraph(definition(p.Card))
		s.indented(comparisonLines(ctx, p, r)...)
	}
	s.paragraph(nextLines(p, r)...)
	s.printSources(p)
}

func definition(c scenarios.Card) string {
	return i18n.WithLabel(i18n.Text(c.Term), i18n.Text(c.Means))
}

// comparisonLines sets a run beside the one that its card suggests, if there is one.
func comparisonLines(ctx context.Context, p *scenarios.Plan, r *scenarios.Result) []string {
	suggested, err := p.RunSuggested(ctx, r)
	switch {
	case ctx.Err() != nil:
		return nil
	case err != nil:
		return []string{caveat.FailedSuggestion(p.Card.Try, err)}
	case suggested == nil:
		return nil
	}
	return translateAll(p.Card.Observations(r, suggested))
}

// nextLines returns what the card suggests doing after a run.
func nextLines(p *scenarios.Plan, r *scenarios.Result) (lines []string) {
	card, next := p.Card, p.Next()
	if card.Term == "" {
		return nil
	}
	switch {
	case card.Hint != "":
		if card.Describes(r) {
			lines = append(lines, i18n.Display.T("next", "text", i18n.Text(card.Hint)))
		}
	case next == nil:
	case next.Lesson != "":
		lines = append(lines, runText.T("next.lesson", "command", invocation()+" run "+next.Lesson))
	default:
		lines = append(lines, runText.T("next.flags", "flags", "--set "+strings.Join(next.Settings(), " --set ")))
	}
	if name, other := p.Scenario.Lesson(), card.Compare; other != nil && other.Lesson != "" && name != "" {
		lines = append(lines, runText.T("compare", "command", invocation()+" compare "+name+" "+other.Lesson))
	}
	return lines
}

func (s *summary) printSources(p *scenarios.Plan) {
	if !s.detail {
		return
	}
	var lines []string
	for _, url := range p.Scenario.Sources {
		lines = append(lines, runText.T("source", "url", url))
	}
	s.paragraph(lines...)
}
