package tui

import (
	"context"
	"iter"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/check"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/text/termtext"
	"lockstep/scenarios"
	"lockstep/tui/internal/boardview"
	"lockstep/tui/internal/player"
)

// Show returns an app that plays an existing recording, such as one read from a file, and exits when the player closes.
// The player opens at the given step, counting from 1, or at the beginning if step is 0.
func Show(ctx context.Context, rec *scenarios.Recording, step int, opts Options) *App {
	a := newApp(ctx, opts)
	p := a.newPlayer(rec)
	if step > 0 {
		p.GoToStep(step)
	}
	a.screens = []screen{p}
	return a
}

// Frames yields the player's screen at each step that → stops at without the quiz, with the number of that step, counting from 1.
func Frames(rec *scenarios.Recording, l *look.Look, w, h int) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		p := player.New(rec, player.Options{Look: l, NoQuiz: true})
		p.SetSize(w, h)
		for i := range rec.Steps() {
			if playback.IsPassedOverWithoutQuiz(rec, i) {
				continue
			}
			if !yield(i+1, l.Ground(termtext.Frame(p.View()))) {
				return
			}
			p.Update(tea.KeyPressMsg{Code: tea.KeyRight})
		}
	}
}

// ShowCheck returns an app that opens on the board of a check's finding. Behind the board, the player shows rec.
//
// After a plain check, rec is the finding's run, and file is "". After an exercise has been graded, rec is the exercise's
// run, and file names the answer, which the user can then edit.
func ShowCheck(ctx context.Context, rec *scenarios.Recording, file string, out *check.LockVerdict, opts Options) *App {
	a := Show(ctx, rec, 0, opts)
	a.top().Update(boardview.Open{Outcome: out, File: file})
	return a
}
