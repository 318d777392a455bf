//go:build unix

package main

import (
	"slices"
	"testing"
)

func TestInterruptGrading(t *testing.T) {
	t.Parallel()
	const answer = "../../lock/recipes/queue.star"
	term := startTerminal(t, nil, append([]string{"check", "--exercise", "given-up"}, slices.Repeat([]string{answer}, 2000)...)...)
	term.wait("RIGHT")
	term.press(ctrlC)
	term.wait("interrupted")
	term.expectExit(130)
}
