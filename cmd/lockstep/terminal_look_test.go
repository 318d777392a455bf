//go:build unix

package main

import (
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/realzk/ensemble"
)

const (
	paintedBlack, paintedWhite = "48;5;16m", "48;5;231m"
	themeCyan, midToneBlue     = "38;5;6m", "38;5;32m"
)

// The colors of the home screen suit what the terminal says about itself.
func TestTerminalColours(t *testing.T) {
	for _, c := range []struct {
		name, env, flag string
		want            string
	}{
		{"multiplexer", "TERM=tmux-256color", "", midToneBlue},
		{"multiplexer with a plain name", "TERM=screen", "", midToneBlue},
		{"background in the environment", "COLORFGBG=15;0", "", themeCyan},
		{"--dark", "TERM=screen-256color", "--dark", paintedBlack},
		{"--light", "TERM=screen-256color", "--light", paintedWhite},
	} {
		t.Run(c.name, func(t *testing.T) {
			env := []string{"CI=", "NO_COLOR=", "COLORFGBG=", "COLORTERM=", c.env}
			term := startTerminal(t, env, strings.Fields(c.flag)...)
			term.wait("Start the course")
			term.press("q")
			term.expectExit(0)
			all := term.written.String()
			if !strings.Contains(all, c.want) {
				t.Errorf("the screen lacks the color %q", c.want)
			}
			if isPainted := strings.Contains(all, "48;5;"); isPainted != (c.flag != "") {
				t.Errorf("the background is painted: %v", isPainted)
			}
		})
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
