package look

import (
	"strconv"
	"strings"

	"github.com/charmbracelet/lipgloss"
	"github.com/muesli/termenv"

	"lockstep/internal/text/termtext"
)

// background identifies the color of the screen behind the text.
type background uint8

const (
	lineBackground    background = iota // the terminal's own, for line-by-line output
	unknownBackground                   // the terminal's own, for a full screen
	darkBackground                      // the terminal's own, which is known to be dark
	lightBackground                     // the terminal's own, which is known to be light
	blackBackground                     // black, set by Look.Ground
	whiteBackground                     // white, set by Look.Ground
	numBackgrounds
)

// A palette holds the color of each role, as an index of the terminal's 256. Zero means the color of normal text.
// Themes define the first 16 colors, and rarely change the others.
type palette [numRoles]uint8

// The colors of a theme.
const (
	themeGreen         = 2
	themeYellow        = 3
	themeCyan          = 6
	themeBrightRed     = 9
	themeBrightMagenta = 13
)

// themeOnly is the palette of a dark terminal that has only 16 colors.
var themeOnly = palette{Holder: themeGreen, Waiter: themeYellow, Note: themeBrightMagenta, Bad: themeBrightRed,
	Recovery: themeCyan, Voice: themeCyan, Focus: themeCyan}

var darkInks = palette{Faint: 241, Holder: 28, Waiter: 94, Note: 127, Bad: 160, Recovery: 24, Voice: 26, Focus: 26}

var rolePalettes = [numBackgrounds]palette{
	// These have a contrast ratio of at least 4.5 with their background or, for lines, with both black and white.
	lineBackground:  {Faint: 243, Holder: 29, Note: 98, Bad: 163, Recovery: 29, Voice: 63, Focus: 63},
	blackBackground: {Faint: 248, Holder: 120, Waiter: 221, Note: 213, Bad: 210, Recovery: 87, Voice: 117, Focus: 117},
	whiteBackground: darkInks,

	// Mid-tones, which have a ratio of about 3 with the usual backgrounds.
	unknownBackground: {Faint: 244, Holder: 28, Waiter: 136, Note: 133, Bad: 167, Recovery: 31, Voice: 32, Focus: 32},
	// A light theme often keeps a yellow and a green that were made for black.
	lightBackground: darkInks,
	// Three of a theme's colors are unreliable here. The red and magenta of xterm and GNOME Terminal are too dark, and
	// Solarized's grey is its background.
	darkBackground: {Faint: 245, Holder: themeGreen, Waiter: themeYellow, Note: 176, Bad: 203, Recovery: themeCyan, Voice: themeCyan, Focus: themeCyan},
}

const (
	bold    = "1"
	reverse = "7"
)

// roleAttributes holds the SGR attribute of each role, or "".
var roleAttributes = [numRoles]string{Holder: bold, Bad: bold, Fresh: bold, Title: bold, Focus: bold, Key: bold, Select: reverse}

// baseColours holds the SGR codes for normal text and its background, for 256-color and 16-color terminals. The
// 16-colour codes use only black and white, because users can redefine the palette and no other pair is readable in all
// common themes.
var baseColours = [numBackgrounds]struct{ ansi256, ansi16 string }{
	blackBackground: {"38;5;254;48;5;16", "37;40"},
	whiteBackground: {"38;5;234;48;5;231", "30;47"},
}

// initStyles computes the escape sequences for a color profile and background.
func (l *Look) initStyles(profile termenv.Profile, bg background) {
	if profile == termenv.Ascii {
		return
	}
	l.styled, l.has256Colours, l.background = true, profile != termenv.ANSI, bg
	boldIsGrey := bg == whiteBackground && !l.has256Colours // some terminals brighten bold black to grey
	for role := range numRoles {
		var codes []string
		if attr := roleAttributes[role]; attr != "" && !(attr == bold && boldIsGrey) {
			codes = append(codes, attr)
		}
		if code := l.colourCode(role); code != "" {
			codes = append(codes, code)
		}
		if len(codes) > 0 {
			l.styles[role] = termtext.Style(strings.Join(codes, ";"))
		}
	}
	if bg == blackBackground || bg == whiteBackground {
		codes := baseColours[bg].ansi16
		if l.has256Colours {
			codes = baseColours[bg].ansi256
		}
		l.baseStyle = "\x1b[" + codes + "m"
	}
}

// colourCode returns the SGR code of a role's color, or "" if it has none. It avoids the codes for 16 colors where it
// can, because bold brightens those, and Solarized's bright colors are greys.
func (l *Look) colourCode(role Role) string {
	const firstNormal, firstBright, brightOffset = 30, 90, 8
	if c := l.Colour(role); c != "" {
		return "38;5;" + c
	}
	switch c := int(themeOnly[role]); {
	case c == 0 || l.background != darkBackground:
		return ""
	case c < brightOffset:
		return strconv.Itoa(firstNormal + c)
	default:
		return strconv.Itoa(firstBright + c - brightOffset)
	}
}

// Styled reports whether the terminal supports colors and text attributes.
func (l *Look) Styled() bool { return l.styled }

// Colour returns the palette index of a role's color, or "" if it uses the color of normal text.
func (l *Look) Colour(role Role) string {
	if c := rolePalettes[l.background][role]; c != 0 && l.has256Colours {
		return strconv.Itoa(int(c))
	}
	return ""
}

// Lines returns a Look for line-by-line output, which cannot set the terminal's background.
func Lines(r *lipgloss.Renderer) *Look {
	l := &Look{Signs: Unicode}
	l.initStyles(r.ColorProfile(), lineBackground)
	return l
}

// Ground applies the Look's text and background colors to a whole screen, if it is from [New]. The screen must have
// passed through [termtext.Frame].
func (l *Look) Ground(screen string) string {
	if l.baseStyle == "" {
		return screen
	}
	const reset = "\x1b[0m"
	replacer := strings.NewReplacer(reset, reset+l.baseStyle, "\n", reset+"\n"+l.baseStyle)
	return l.baseStyle + replacer.Replace(screen) + reset
}
