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
	Height  int      // of the picture
	Clients []string // from left to right

	columns string // of the clients on the first screen
}

// client matches the bar of a client, or the middle line of its box. Its group is the name.
var client = regexp.MustCompile(`[\[│║┆] *[●○◆▸·✗!] ?(\w+)[^]│║┆]*[]│║┆]`)

// Check fails the test if the screen lacks the picture, if that has a fault, or if a client has moved.
func (s *SteadyPicture) Check(t testing.TB, screen string) {
	t.Helper()
	screen = ansi.Strip(screen)
	picture := strings.Split(screen, "\n")[1:][:s.Height]
	itemHeight := s.Height/2 - 2
	isFramed := strings.HasPrefix(picture[0], "╭ ") && strings.HasPrefix(picture[1+itemHeight], "╰")
	if faults := PictureFlaws(picture); !isFramed || faults != nil {
		t.Fatalf("no whole picture of %d lines under the header %q:\n%s", s.Height, faults, screen)
	}
	var names []string
	columns, line := "", picture[len(picture)-2-itemHeight/2]
	for _, at := range client.FindAllStringSubmatchIndex(line, -1) {
		names = append(names, line[at[2]:at[3]])
		columns += fmt.Sprintf(" %d-%d", ansi.StringWidth(line[:at[0]]), ansi.StringWidth(line[:at[1]]))
	}
	if s.columns == "" {
		s.columns = columns
	}
	if !slices.Equal(names, s.Clients) || columns != s.columns {
		t.Fatalf("got %v in columns%s, want %v in%s:\n%s", names, columns, s.Clients, s.columns, screen)
	}
}
