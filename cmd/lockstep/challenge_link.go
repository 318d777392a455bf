package main

import (
	"bytes"
	"context"
	"fmt"
	"regexp"
	"slices"

	"lockstep/internal/check"
	"lockstep/internal/course/catalog"
	"lockstep/scenarios"
)

// challengeLink matches the address of a challenge's page, in any language, with or without moves. Some web servers drop the
// suffix ".html", and a pasted address can end in punctuation.
var challengeLink = regexp.MustCompile(`^([^#]*/)?challenge-[\w-]+((\.[\w-]+)?\.html(#.*|\W*)|(\.[\w-]+)?#(c\d.*)?)$`)

// openChallengeWin plays the moves in a challenge link and returns the run. It returns an error if they do not win.
func openChallengeWin(ctx context.Context, link string) (*scenarios.Recording, error) {
	c, moves, err := catalog.OpenChallenge(link)
	if err != nil {
		return nil, err
	}
	game, err := check.NewGame(ctx, c)
	if err != nil {
		return nil, err
	}
	position, err := game.Play(ctx, moves)
	if err != nil {
		return nil, err
	}
	if position.Outlook != check.Won {
		return nil, fmt.Errorf("the link does not win the challenge %s, so it has no run; to continue the challenge, use: %s %s",
			c.Name, invocation(), shellJoin(slices.Concat([]string{"challenge", c.Name}, moves)))
	}
	return recordAsScenario(ctx, c, position.Run)
}

// recordAsScenario converts a winning run to a scenario with the challenge's name and title, and records that scenario. The
// game's plan has no source text, so a trace file of the original run could not be replayed.
func recordAsScenario(ctx context.Context, c *catalog.Challenge, win *scenarios.Recording) (*scenarios.Recording, error) {
	win.Plan.Scenario.Title = c.Title
	var source bytes.Buffer
	if err := win.Save(&source); err != nil {
		return nil, err
	}
	s, err := scenarios.Parse(c.Page()+".yaml", source.Bytes())
	if err != nil {
		return nil, err
	}
	plan, err := s.Bind(nil)
	if err != nil {
		return nil, err
	}
	return record(ctx, plan, 0)
}
