package tui

import (
	"os"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"
	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/colorprofile"

	"lockstep/internal/presentation/look"
)

// This file chooses the colors and signs: first from the environment, and then from the terminal's answers.

// StdoutProfile returns the color profile of standard output. Lip Gloss infers it from the environment, without a query.
func StdoutProfile() colorprofile.Profile {
	if os.Getenv("NO_COLOR") != "" { // Lip Gloss honors only values such as 1 and true
		return colorprofile.ASCII
	}
	return lipgloss.Writer.Profile
}

// ColorProfile returns the color profile for a full screen on standard output.
func ColorProfile() colorprofile.Profile {
	switch profile := StdoutProfile(); {
	case profile == colorprofile.NoTTY: // TERM is unset; this profile would also hide the selection
		return colorprofile.ANSI
	case profile == colorprofile.ANSI && os.Getenv("TERM") == "xterm": // Docker and PuTTY set this, whatever the terminal
		return colorprofile.ANSI256
	default:
		return profile
	}
}

// AssumedBackground returns the terminal's background, as far as the environment describes it.
func AssumedBackground(getenv func(string) string) look.Background {
	_, last, _ := strings.CutLast(getenv("COLORFGBG"), ";") // rxvt and Konsole name their colors there
	if index, err := strconv.ParseUint(last, 10, 8); err == nil {
		return backgroundOf(tea.BackgroundColorMsg{Color: lipgloss.ANSIColor(index)})
	}
	if getenv("TERM") == "linux" { // the console is black, and has no query for that
		return look.DarkBackground
	}
	return look.UnknownBackground
}

func backgroundOf(answer tea.BackgroundColorMsg) look.Background {
	if answer.IsDark() {
		return look.DarkBackground
	}
	return look.LightBackground
}

// NeedsASCII reports whether the locale restricts the terminal to ASCII. If no locale is set, as is common in
// containers, it assumes UTF-8.
func NeedsASCII(getenv func(string) string) bool {
	for _, name := range []string{"LC_ALL", "LC_CTYPE", "LANG"} {
		if locale := getenv(name); locale != "" {
			locale = strings.ToLower(locale)
			return !strings.Contains(locale, "utf-8") && !strings.Contains(locale, "utf8")
		}
	}
	return false
}

// erasesWithoutColor reports whether the terminal is GNU Screen, which by default erases to its own background.
func erasesWithoutColor(getenv func(string) string) bool {
	return strings.HasPrefix(getenv("TERM"), "screen") && getenv("TMUX") == ""
}

// paint applies the app's own background to a frame, if it has one.
func (a *App) paint(frame string) string {
	// Bubble Tea draws a run of spaces by erasing, but not one of no-break spaces, which ASCII lacks.
	if a.avoidsErasing && a.look.Background().IsPainted() && a.look.Signs != look.ASCII {
		frame = strings.ReplaceAll(frame, " ", "\u00a0")
	}
	return a.look.Ground(frame)
}

// suitBackground chooses the colors for the background that the terminal has reported, unless the app paints its own.
func (a *App) suitBackground(answer tea.BackgroundColorMsg) {
	if !a.look.Background().IsPainted() {
		a.look.SetBackground(backgroundOf(answer))
	}
}

// avoidWideLines switches to the ASCII signs.
func (a *App) avoidWideLines() tea.Cmd {
	a.look.Signs = look.ASCII
	// Cached text has the former signs, and a frame that was drawn with them has spilled over its lines.
	return tea.Batch(a.announceLanguage(), tea.ClearScreen)
}
