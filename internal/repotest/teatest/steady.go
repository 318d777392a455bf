package teatest

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
)

// A SteadyPicture checks that the successive states of a screen have the same picture directly under the header. The screen must
// have Unicode signs and no colors.
type SteadyPicture struct {
	Height  int      // of the picture, or 0 for any, as on a screen with spare rows
	Clients []string // from left to right

	places string // of the frame and the clients on the first screen
}

// client matches the bar of a client, or the middle line of its box. Its group is the name.
var client = regexp.MustCompile(`[\[│║┆] *[●○◆▸·✗!] ?(\w+)[^]│║┆]*[]│║┆]`)

// Check fails the test if the screen lacks the picture, if that has a fault, or if a client has moved.
func (s *SteadyPicture) Check(t testing.TB, screen string) {
	t.Helper()
	screen = ansi.Strip(screen)
	picture := strings.Split(screen, "\n")[1:]
	bottom := slices.IndexFunc(picture, func(line string) bool { return strings.HasPrefix(line, "╰") })
	clients := bottom + slices.IndexFunc(picture[max(0, bottom):], client.MatchString)
	const rowsBelow = 2 // the line of the clients, and the bottoms of their boxes
	if bottom < 0 || clients < bottom || !strings.HasPrefix(picture[0], "╭ ") {
		t.Fatalf("no picture under the header:\n%s", screen)
	}
	if itemHeight := s.Height/2 - 2; s.Height > 0 && clients != s.Height-2-itemHeight/2 {
		t.Fatalf("the picture does not have %d lines:\n%s", s.Height, screen)
	}
	if faults := PictureFlaws(picture[:clients+rowsBelow]); faults != nil {
		t.Fatalf("the picture has the faults %q:\n%s", faults, screen)
	}
	var names []string
	columns, line := fmt.Sprintf(" lines %d and %d, columns", bottom, clients), picture[clients]
	for _, at := range client.FindAllStringSubmatchIndex(line, -1) {
		names = append(names, line[at[2]:at[3]])
		columns += fmt.Sprintf(" %d-%d", ansi.StringWidth(line[:at[0]]), ansi.StringWidth(line[:at[1]]))
	}
	if s.places == "" {
		s.places = columns
	}
	if !slices.Equal(names, s.Clients) || columns != s.places {
		t.Fatalf("got %v at%s, want %v at%s:\n%s", names, columns, s.Clients, s.places, screen)
	}
}
