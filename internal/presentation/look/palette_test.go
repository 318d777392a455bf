package look

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/charmbracelet/colorprofile"

	"lockstep/internal/text/termtext"
)

// palettes lists the 16 base colors of common terminals, and their default light and dark backgrounds.
var palettes = []struct {
	name, white, black string
	colours            string
}{
	{"xterm", "ffffff", "000000", "000000 cd0000 00cd00 cdcd00 0000ee cd00cd 00cdcd e5e5e5 7f7f7f ff0000 00ff00 ffff00 5c5cff ff00ff 00ffff ffffff"},
	{"Linux console", "ffffff", "000000", "000000 aa0000 00aa00 aa5500 0000aa aa00aa 00aaaa aaaaaa 555555 ff5555 55ff55 ffff55 5555ff ff55ff 55ffff ffffff"},
	{"GNOME Terminal, Tango", "eeeeec", "2e3436", "2e3436 cc0000 4e9a06 c4a000 3465a4 75507b 06989a d3d7cf 555753 ef2929 8ae234 fce94f 729fcf ad7fa8 34e2e2 eeeeec"},
	{"Windows Terminal, Campbell", "ffffff", "0c0c0c", "0c0c0c c50f1f 13a10e c19c00 0037da 881798 3a96dd cccccc 767676 e74856 16c60c f9f1a5 3b78ff b4009e 61d6d6 f2f2f2"},
	{"Solarized", "fdf6e3", "002b36", "073642 dc322f 859900 b58900 268bd2 d33682 2aa198 eee8d5 002b36 cb4b16 586e75 657b83 839496 6c71c4 93a1a1 fdf6e3"},
}

// sgrState tracks the colors in which a terminal would show the next character.
type sgrState struct {
	palette    []string
	fore, back string
	baseIndex  int // index of the foreground among the first 8 colors, or -1
	bold       bool
	usesTheme  bool // the first 16 of the 256 colors are allowed
}

// apply interprets the escape sequences at the start of text.
func (s *sgrState) apply(t *testing.T, text string) {
	t.Helper()
	for strings.HasPrefix(text, "\x1b[") {
		codes, rest, _ := strings.Cut(text[2:], "m")
		text = rest
		for list := strings.Split(codes, ";"); len(list) > 0; list = list[1:] {
			switch n, err := strconv.Atoi(list[0]); {
			case err != nil:
				t.Fatalf("%q is not a number", list[0])
			case n == 1:
				s.bold = true
			case n == 7:
				// Reverse video does not change the contrast.
			case n >= 30 && n < 38:
				s.fore, s.baseIndex = s.palette[n-30], n-30
			case n >= 90 && n < 98:
				s.fore, s.baseIndex = s.palette[n-82], -1
			case n >= 40 && n < 48:
				s.back = s.palette[n-40]
			case (n == 38 || n == 48) && len(list) > 2 && list[1] == "5":
				i, _ := strconv.Atoi(list[2])
				list = list[2:]
				if n == 38 && i < 16 && s.usesTheme {
					s.fore, s.baseIndex = s.palette[i], -1
				} else if n == 38 {
					s.fore, s.baseIndex = fixedColour(t, i), -1
				} else {
					s.back = fixedColour(t, i)
				}
			default:
				t.Fatalf("unexpected SGR code %d", n)
			}
		}
	}
}

// contrasts returns the contrast ratio of the text. For bold text in a base color, it adds the ratio on terminals that
// also brighten bold.
func (s *sgrState) contrasts() []float64 {
	all := []float64{contrast(s.fore, s.back)}
	if s.bold && s.baseIndex >= 0 {
		all = append(all, contrast(s.palette[s.baseIndex+8], s.back))
	}
	return all
}

// fixedColour returns the RGB value of color i, which must be at least 16. These colors are the same in every
// terminal.
func fixedColour(t *testing.T, i int) string {
	t.Helper()
	if i < 16 {
		t.Fatalf("colour %d differs between terminals", i)
	}
	if i >= 232 {
		v := 8 + 10*(i-232)
		return fmt.Sprintf("%02x%02x%02x", v, v, v)
	}
	level := []int{0, 95, 135, 175, 215, 255}
	i -= 16
	return fmt.Sprintf("%02x%02x%02x", level[i/36], level[i/6%6], level[i%6])
}

// contrast returns the WCAG 2 contrast ratio, from 1 to 21. Readable text needs at least 4.5.
func contrast(a, b string) float64 {
	luminance := func(colour string) float64 {
		sum := 0.0
		for i, part := range []float64{0.2126, 0.7152, 0.0722} {
			v, _ := strconv.ParseUint(colour[2*i:2*i+2], 16, 8)
			c := float64(v) / 255
			if c <= 0.04045 {
				c /= 12.92
			} else {
				c = math.Pow((c+0.055)/1.055, 2.4)
			}
			sum += part * c
		}
		return sum
	}
	x, y := luminance(a), luminance(b)
	return (max(x, y) + 0.05) / (min(x, y) + 0.05)
}

// Every role is readable on full screens, in dark and light mode, whatever the terminal's palette and default
// background.
func TestScreenContrast(t *testing.T) {
	const minContrast = 4.5
	if got := contrast("000000", "ffffff"); math.Abs(got-21) > 0.01 {
		t.Fatalf("black and white have a contrast of %v, want 21", got)
	}
	for _, p := range palettes {
		for _, defaults := range []string{p.white, p.black} {
			for _, profile := range []colorprofile.Profile{colorprofile.ANSI, colorprofile.ANSI256, colorprofile.TrueColor} {
				for _, dark := range []bool{false, true} {
					l := New(profile, map[bool]Background{true: BlackBackground, false: WhiteBackground}[dark], false)
					for role := range numRoles {
						s := sgrState{palette: strings.Fields(p.colours), fore: defaults, back: defaults, baseIndex: -1}
						s.apply(t, l.Ground(termtext.Frame(l.Paint(role, "x"))))
						for _, got := range s.contrasts() {
							if got < minContrast {
								t.Errorf("%s on #%s, %v, dark %v: role %d has a contrast of %.1f, want %v", p.name, defaults, profile, dark, role, got, minContrast)
							}
						}
						if isDark := contrast(s.back, "000000") < contrast(s.back, "ffffff"); isDark != dark {
							t.Errorf("%s: dark %v draws on #%s", p.name, dark, s.back)
						}
					}
				}
			}
		}
	}
}

// Without a background of its own, every role is legible in common themes, even if their background is not detected.
func TestUnpaintedContrast(t *testing.T) {
	minContrasts := map[string]float64{"detected": 3, "16 colors": 3, "not detected": 2.5}
	for _, p := range palettes {
		for _, back := range []string{p.white, p.black} {
			dark := back == p.black
			fore := map[bool]string{true: p.white, false: p.black}[dark]
			detected := map[bool]Background{true: DarkBackground, false: LightBackground}[dark]
			looks := map[string]*Look{
				"detected":     New(colorprofile.ANSI256, detected, false),
				"not detected": New(colorprofile.ANSI256, UnknownBackground, false),
			}
			if p.name == "Linux console" {
				looks["16 colors"] = New(colorprofile.ANSI, detected, false)
			}
			for name, l := range looks {
				if l.Ground("x") != "x" {
					t.Errorf("%s: the background is painted", name)
				}
				for role := range numRoles {
					s := sgrState{palette: strings.Fields(p.colours), fore: fore, back: back, baseIndex: -1, usesTheme: true}
					s.apply(t, termtext.Frame(l.Paint(role, "x")))
					if got, minContrast := slices.Min(s.contrasts()), minContrasts[name]; got < minContrast {
						t.Errorf("%s on #%s, %s: %v has a contrast of %.1f, want %v", p.name, back, name, role, got, minContrast)
					}
				}
			}
		}
	}
}

func TestDarkTerminalKeepsItsTheme(t *testing.T) {
	for profile, want := range map[colorprofile.Profile]string{colorprofile.ANSI: "\x1b[33mx\x1b[0m", colorprofile.ANSI256: "\x1b[38;5;3mx\x1b[0m"} {
		if got := termtext.Frame(New(profile, DarkBackground, false).Paint(Waiter, "x")); got != want {
			t.Errorf("profile %v: got %q, want the theme's yellow, %q", profile, got, want)
		}
	}
}

// Line-by-line output is readable on both black and white backgrounds.
func TestLineOutputContrast(t *testing.T) {
	for _, profile := range []colorprofile.Profile{colorprofile.ANSI, colorprofile.ANSI256} {
		l := New(profile, LineBackground, false)
		for role := range numRoles {
			for _, defaults := range [][2]string{{"000000", "ffffff"}, {"ffffff", "000000"}} {
				s := sgrState{fore: defaults[0], back: defaults[1], baseIndex: -1}
				s.apply(t, termtext.Frame(l.Paint(role, "x")))
				if got := s.contrasts()[0]; got < 4.5 {
					t.Errorf("%v: on #%s role %d has a contrast of %.2f", profile, defaults[1], role, got)
				}
			}
		}
	}
}

// The screen's background is restored after each style and on each line.
func TestBackgroundIsRestored(t *testing.T) {
	l := New(colorprofile.ANSI, BlackBackground, false)
	got := l.Ground(termtext.Frame("a" + l.Paint(Title, "b") + "c\nd"))
	want := "\x1b[37;40ma\x1b[1mb\x1b[0m\x1b[37;40mc\x1b[0m\n\x1b[37;40md\x1b[0m"
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := New(colorprofile.ASCII, BlackBackground, false).Ground("a\nb"); got != "a\nb" {
		t.Errorf("without colours: got %q, want the input unchanged", got)
	}
}
