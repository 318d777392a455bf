package look

import (
	"os"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/colorprofile"
)

// StdoutProfile returns the color profile of standard output. Lip Gloss infers it from the environment, without a query.
func StdoutProfile() colorprofile.Profile {
	if os.Getenv("NO_COLOR") != "" { // Lip Gloss honors only values such as 1 and true
		return colorprofile.ASCII
	}
	return lipgloss.Writer.Profile
}

// Lines returns the Look for line-by-line output, which neither sets nor queries the terminal's background.
func Lines() *Look { return New(StdoutProfile(), LineBackground, false) }
