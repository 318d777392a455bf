package tui

import (
	"image/color"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"lockstep/internal/course"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/tui/internal/terminal"
)

// After the terminal's answers, a screen is as if the program had known them from the start.
func TestLateAnswersOnEveryScreen(t *testing.T) {
	tier.Slow(t)
	for _, c := range screensByKeys {
		t.Run(c.name, func(t *testing.T) {
			open := func(l *look.Look) *driver {
				opts := freshHome(t)
				opts.Look = l
				d := startCourse(t, opts)
				d.expectAfter("", keysToOpen(d.App, course.Find(c.item))...)
				d.expectAfter("", strings.Fields(c.keys+" f1 f1")...) // the help clears any notice
				return d
			}
			informed := open(look.New(colorprofile.ANSI256, look.LightBackground, true))
			d := open(uitest.ColourLook(look.UnknownBackground))
			d.send(tea.BackgroundColorMsg{Color: color.White})
			d.send(terminal.WideLines{})
			got, want := strings.Split(d.View(), "\n"), strings.Split(informed.View(), "\n")
			for i := range got {
				if isPath := strings.Contains(got[i], ".star") || strings.Contains(got[i], " /"); got[i] != want[i] && !isPath {
					t.Fatalf("line %d is\n%q, want\n%q", i+1, got[i], want[i])
				}
			}
		})
	}
}
