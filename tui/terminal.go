package tui

import (
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"
	"time"

	"github.com/atotto/clipboard"
	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/lipgloss"
	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/term"
	"github.com/muesli/termenv"

	"lockstep/tui/player"
)

// Run runs the app in the terminal until the user quits or the context is canceled. It restores the terminal before
// returning, even after a panic.
func (a *App) Run() error {
	// Bubble Tea's signal handler is disabled below, because signals arrive through the context.
	defer a.realRun.close()
	screen := &display{App: a, out: os.Stdout}
	p := tea.NewProgram(screen, tea.WithContext(a.ctx), tea.WithAltScreen(), tea.WithMouseCellMotion(),
		tea.WithoutSignalHandler(), tea.WithFPS(1))
	_, err := p.Run()
	a.closeScreens()
	for _, notice := range append(a.exitNotices, a.progress.Notice()) {
		if notice != "" {
			fmt.Fprintln(os.Stderr, notice)
		}
	}
	if err != nil {
		return err
	}
	if screen.copiedLink != "" { // print the link too, in case the terminal did not set the clipboard
		fmt.Println(screen.copiedLink)
	}
	return a.err
}

// display wraps an App and writes its view to the terminal as soon as it changes. This allows Bubble Tea's own renderer
// to run only once a second. Its default of 60 times a second would keep the CPU busy while the app is idle.
type display struct {
	*App
	out   io.Writer
	lines []string // current contents of the terminal

	copiedLink  player.Link
	consoleKeys consoleKeys // used only on Windows
}

func (d *display) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if runtime.GOOS == "windows" {
		_, inPlayer := d.top().(*player.Model) // other screens ignore a paste, and so would lose a repeated Enter
		msg = d.consoleKeys.convert(msg, time.Now(), inPlayer)
		if msg == nil {
			return d, nil
		}
	}
	switch msg := msg.(type) {
	case tea.WindowSizeMsg, tea.ResumeMsg: // force a full redraw
		d.lines = nil
	case player.Link:
		io.WriteString(d.out, ansi.SetSystemClipboard(string(msg)))
		if runtime.GOOS == "windows" { // its classic console ignores that sequence
			clipboard.WriteAll(string(msg)) // if this fails, the link is still printed at the end
		}
		d.copiedLink = msg
	}
	_, cmd := d.App.Update(d.translateClick(msg))
	return d, cmd
}

// View writes the changed lines to the terminal and returns the whole view.
func (d *display) View() string {
	view := d.look.Ground(d.App.View())
	lines := strings.Split(view, "\n")
	var changed strings.Builder
	for i, line := range lines {
		if i >= len(d.lines) || line != d.lines[i] {
			changed.WriteString(ansi.CursorPosition(1, i+1) + line)
		}
	}
	d.lines = lines
	io.WriteString(d.out, changed.String())
	d.consoleKeys.drawn(time.Now())
	return view
}

// Terminal returns the renderer for standard output. It reuses the default renderer, which has already detected the
// colour profile and the background, because querying the terminal again is slow. A terminal without known color
// support, such as GNU screen, gets the basic ANSI profile unless the user has disabled colors.
func Terminal() *lipgloss.Renderer {
	r := lipgloss.DefaultRenderer()
	if r.ColorProfile() == termenv.Ascii && !r.Output().EnvNoColor() {
		r.SetColorProfile(termenv.ANSI)
	}
	return r
}

// CheckTerminal returns an error if standard input or standard output cannot be used for a full-screen UI.
func CheckTerminal() error {
	switch {
	case !term.IsTerminal(os.Stdin.Fd()) || !term.IsTerminal(os.Stdout.Fd()):
		return errors.New("needs a terminal; standard input or output is redirected")
	case os.Getenv("TERM") == "dumb":
		return errors.New("needs a full-screen terminal, but TERM is dumb")
	}
	return nil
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
