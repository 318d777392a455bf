package export

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/charmbracelet/colorprofile"

	"lockstep/internal/presentation/caveat"
	"lockstep/internal/presentation/look"
	"lockstep/scenarios"
	"lockstep/tui"
)

// MaxFrames is the number of steps above which an asciicast is too large to be useful.
const MaxFrames = 5_000

const (
	castWidth, castHeight = 100, 30
	frameTime             = 800 * time.Millisecond
)

// castEncoder encodes screens in asciicast version 2. It reads no clock, so the output is reproducible.
type castEncoder struct {
	out     *json.Encoder
	elapsed time.Duration
	screen  []string // the previous frame
}

// Cast writes an asciicast of the player, with one frame per step.
func Cast(w io.Writer, rec *scenarios.Recording) error {
	b := bufio.NewWriterSize(w, 1<<16)
	c := &castEncoder{out: json.NewEncoder(b)}
	c.out.SetEscapeHTML(false)
	header := struct {
		Version int    `json:"version"`
		Width   int    `json:"width"`
		Height  int    `json:"height"`
		Title   string `json:"title"`
	}{2, castWidth, castHeight, caveat.Title(rec.Plan)}
	if err := c.out.Encode(header); err != nil {
		return err
	}
	l := look.New(colorprofile.ANSI256, look.BlackBackground, false)
	for step, frame := range tui.Frames(rec, l, castWidth, castHeight) {
		if err := c.emit("m", fmt.Sprintf("step %d", step)); err != nil {
			return err
		}
		if err := c.draw(frame); err != nil {
			return err
		}
	}
	if err := c.emit("o", ""); err != nil { // keeps the last frame visible
		return err
	}
	return b.Flush()
}

// draw writes the lines of view that differ from the previous frame, and advances the recording's clock by one frame.
func (c *castEncoder) draw(view string) error {
	lines := strings.Split(view, "\n")
	var b strings.Builder
	if c.screen == nil {
		b.WriteString("\x1b[?25l\x1b[2J")
	}
	for i, line := range lines {
		if i >= len(c.screen) || c.screen[i] != line {
			fmt.Fprintf(&b, "\x1b[%d;1H%s", i+1, line)
		}
	}
	c.screen = lines
	err := c.emit("o", b.String())
	c.elapsed += frameTime
	return err
}

// emit writes terminal output ("o") or a marker ("m").
func (c *castEncoder) emit(kind, text string) error {
	return c.out.Encode([]any{json.Number(fmt.Sprintf("%d.%d", c.elapsed/time.Second, c.elapsed%time.Second/(100*time.Millisecond))), kind, text})
}
