package look

import (
	"strconv"
	"strings"

	"github.com/charmbracelet/colorprofile"

	"lockstep/internal/text/termtext"
)

// A Background identifies the color of the screen behind the text.
type Background uint8

const (
	LineBackground    Background = iota // the terminal's own, for line-by-line output
	UnknownBackground                   // the terminal's own, for a full screen
	DarkBackground                      // the terminal's own, which is known to be dark
	LightBackground                     // the terminal's own, which is known to be light
	BlackBackground                     // black, set by Look.Ground
	WhiteBackground                     // white, set by Look.Ground
	numBackgrounds
)

// IsPainted reports whether [Look.Ground] paints the background, which guarantees the contrast of the text.
func (bg Background) IsPainted() bool { return bg == BlackBackground || bg == WhiteBackground }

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
	LineBackground:  {Faint: 243, Holder: 29, Note: 98, Bad: 163, Recovery: 29, Voice: 63, Focus: 63},
	BlackBackground: {Faint: 248, Holder: 120, Waiter: 221, Note: 213, Bad: 210, Recovery: 87, Voice: 117, Focus: 117},
	WhiteBackground: darkInks,

	// Mid-tones, which have a ratio of about 3 with the usual backgrounds.
	UnknownBackground: {Faint: 244, Holder: 28, Waiter: 136, Note: 133, Bad: 167, Recovery: 31, Voice: 32, Focus: 32},
	// A light theme often keeps a yellow and a green that were made for black.
	LightBackground: darkInks,
	// Three of a theme's colors are unreliable here. The red and magenta of xterm and GNOME Terminal are too dark, and
	// Solarized's grey is its background.
	DarkBackground: {Faint: 245, Holder: themeGreen, Waiter: themeYellow, Note: 176, Bad: 203, Recovery: themeCyan, Voice: themeCyan, Focus: themeCyan},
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
	BlackBackground: {"38;5;254;48;5;16", "37;40"},
	WhiteBackground: {"38;5;234;48;5;231", "30;47"},
}

// Background returns the background that the colors suit.
func (l *Look) Background() Background { return l.background }

// SetBackground chooses the colors that suit a background.
func (l *Look) SetBackground(bg Background) {
	l.background = bg
	l.styles = [numRoles]string{}
	l.baseStyle = ""
	if !l.Styled() {
		return
	}
	boldIsGrey := bg == WhiteBackground && !l.has256Colours() // some terminals brighten bold black to grey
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
	if bg.IsPainted() {
		codes := baseColours[bg].ansi16
		if l.has256Colours() {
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
	case c == 0 || l.background != DarkBackground:
		return ""
	case c < brightOffset:
		return strconv.Itoa(firstNormal + c)
	default:
		return strconv.Itoa(firstBright + c - brightOffset)
	}
}

// Styled reports whether the terminal supports colors and text attributes.
func (l *Look) Styled() bool { return l.profile >= colorprofile.ANSI }

func (l *Look) has256Colours() bool { return l.profile >= colorprofile.ANSI256 }

// Colour returns the palette index of a role's color, or "" if it uses the color of normal text.
func (l *Look) Colour(role Role) string {
	if c := rolePalettes[l.background][role]; c != 0 && l.has256Colours() {
		return strconv.Itoa(int(c))
	}
	return ""
}

// Ground applies the Look's text and background colors to a whole screen, if its background is painted. The screen
// must have passed through [termtext.Frame].
func (l *Look) Ground(screen string) string {
	if l.baseStyle == "" {
		return screen
	}
	const reset = "\x1b[0m"
	replacer := strings.NewReplacer(reset, reset+l.baseStyle, "\n", reset+"\n"+l.baseStyle)
	return l.baseStyle + replacer.Replace(screen) + reset
}
