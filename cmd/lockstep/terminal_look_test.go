//go:build unix

package main

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/i18n"
	"lockstep/internal/repotest/tier"
	"lockstep/realzk/ensemble"
)

// colors returns the indexes of the colors of the screen's text, and of its background.
func (t *terminal) colors() (text, background []ansi.Color) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for y := range t.screen.Height() {
		for x := range t.screen.Width() {
			cell := t.screen.CellAt(x, y)
			if cell.Style.Fg != nil {
				text = append(text, cell.Style.Fg)
			}
			if cell.Style.Bg != nil {
				background = append(background, cell.Style.Bg)
			}
		}
	}
	return text, background
}

// The colors of the home screen suit what the terminal says about itself, even if it says so after the first frame.
func TestTerminalColours(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const (
		themeCyan, midToneBlue, darkBlue, lightBlue = ansi.IndexedColor(6), ansi.IndexedColor(32), ansi.IndexedColor(26), ansi.IndexedColor(117)
		black, white                                = ansi.IndexedColor(16), ansi.IndexedColor(231)
		isBlack, isWhite                            = "\x1b]11;rgb:0000/0000/0000\a", "\x1b]11;rgb:ffff/ffff/ffff\x1b\\"
	)
	for _, c := range []struct {
		name, env, flag, answer string
		text, background        ansi.Color // nil if there is none
	}{
		{name: "silent terminal", text: midToneBlue},
		{name: "dark terminal", answer: isBlack, text: themeCyan},
		{name: "light terminal", answer: isWhite, text: darkBlue},
		{name: "multiplexer with a plain name", env: "TERM=screen", text: midToneBlue},
		{name: "container", env: "TERM=xterm", text: midToneBlue},
		{name: "16 colors", env: "TERM=xterm-16color", answer: isBlack, text: ansi.Cyan},
		{name: "no name", env: "TERM=", answer: isBlack, text: ansi.Cyan},
		{name: "Linux console", env: "TERM=linux", text: ansi.Cyan},
		{name: "dark background in the environment", env: "COLORFGBG=15;0", text: themeCyan},
		{name: "light background in the environment", env: "COLORFGBG=0;default;15", text: darkBlue},
		{name: "any value of NO_COLOR", env: "NO_COLOR=yes", answer: isBlack},
		{name: "--dark", flag: "--dark", answer: isWhite, text: lightBlue, background: black},
		{name: "--light", flag: "--light", answer: isBlack, text: darkBlue, background: white},
	} {
		t.Run(c.name, func(t *testing.T) {
			env := []string{"NO_COLOR=", "COLORFGBG=", "COLORTERM=", "TMUX=", "TERM=xterm-256color", cmp.Or(c.env, "CI=")}
			term := startTerminal(t, env, strings.Fields(c.flag)...)
			term.wait("Start the course")
			term.press(c.answer + "?")
			term.wait("╭ help")
			text, background := term.colors()
			if !includes(text, c.text) || !includes(background, c.background) {
				t.Errorf("got the colors %v on %v, want %v on %v", slices.Compact(text), slices.Compact(background), c.text, c.background)
			}
			term.press(ctrlC)
			term.expectExit(0)
		})
	}
}

// includes reports whether the colors include want or, if that is nil, whether there are none.
func includes(colors []ansi.Color, want ansi.Color) bool {
	if want == nil {
		return len(colors) == 0
	}
	return slices.Contains(colors, want)
}

// A terminal that draws lines two cells wide gets the ASCII signs, unless the user has chosen.
func TestWideLines(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ flag, position, want string }{
		{"", "\x1b[7;3R", "+ help"},
		{"", "\x1b[7;2R", "╭ help"},
		{"", "\x1b[1;3R", "+ help"},
		{"", "\x1b[1;2R\x1b[1;3R", "╭ help"}, // the second is Alt-F3
		{"--ascii=false", "\x1b[7;3R", "╭ help"},
	} {
		term := startTerminal(t, nil, strings.Fields(c.flag)...)
		term.wait("Start the course")
		term.press(c.position + "?")
		term.wait(c.want)
	}

	// Bubble Tea decodes a sequence that arrives alone in another way.
	term := startTerminal(t, nil, "play", "queue")
	term.wait("╭ why")
	term.press("\x1b[1;3R")
	term.wait("+ why")
}

// GNU Screen would give an erased cell its own background.
func TestPaintedBackgroundInScreen(t *testing.T) {
	t.Parallel()
	term := startTerminal(t, []string{"TERM=screen", "TMUX=", "NO_COLOR="}, "--light")
	term.wait("quit") // on the last line
	term.mu.Lock()
	defer term.mu.Unlock()
	if screen := term.screen.String(); strings.Contains(screen, " ") || !strings.Contains(screen, "Start\u00a0the") {
		t.Errorf("the screen has ordinary spaces, which Bubble Tea may have erased: %q", screen)
	}
}

func TestMissingZooKeeperIsExplainedInChinese(t *testing.T) {
	defer i18n.Use("zh")()
	t.Setenv("JAVA_HOME", "")
	t.Setenv("ZOOKEEPER_HOME", t.TempDir()) // which rules out Homebrew's Java
	t.Setenv("PATH", t.TempDir())
	_, err := ensemble.Find()
	if err == nil {
		t.Fatal("found Java on an empty PATH")
	}
	if got := i18n.Diagnostic(err.Error()); !strings.Contains(got, "没有找到 java") || !strings.Contains(got, "apt install") {
		t.Errorf("got %q, want the advice in Chinese", got)
	}
}
