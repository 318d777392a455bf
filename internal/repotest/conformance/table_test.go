package conformance

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// formatTable returns a table of all steps and both servers' responses. An "=" marks an identical response, an arrow
// marks the first mismatch, and "~" stands for rootPath.
//
// A reply is shown as its zxid, error code and body. In a Stat, c, m and p are czxid, mzxid and pzxid, and other fields
// appear only if they are not 0.
func (s *sequence) formatTable() string {
	t := table{{"", "client", "request", "real server", "fake"}}
	for _, r := range s.history {
		t = append(t, r.cells())
	}
	return t.String()
}

func (r row) cells() [5]string {
	cells := [5]string{3: r.responseText(0), 4: "="}
	if r.client != noClient {
		cells[1] = string(rune('A' + r.client))
	}
	if r.step != nil {
		cells[2] = r.step.String()
	}
	switch {
	case r.err != nil:
		cells[0], cells[3], cells[4] = "→", r.err.Error(), ""
	case r.mismatch:
		cells[0], cells[4] = "→", r.responseText(1)
	}
	return cells
}

// responseText returns the responses of side i as text.
func (r row) responseText(i int) string {
	var lines []string
	for _, a := range r.responses[i] {
		if isBarrier(a) && !r.mismatch {
			continue
		}
		lines = append(lines, a.String())
	}
	if r.connClosed[i] {
		lines = append(lines, "closed")
	}
	return strings.Join(lines, "\n")
}

// A table holds rows of multi-line cells. Each column is as wide as its contents, which are wrapped at maxCellWidth.
type table [][5]string

const maxCellWidth = 56

func (t table) String() string {
	var widths [5]int
	wrapped := make([][5][]string, len(t))
	for i, cells := range t {
		for j, text := range cells {
			wrapped[i][j] = wrapCell(escapeUnprintable(strings.ReplaceAll(text, rootPath, "~")))
			for _, line := range wrapped[i][j] {
				widths[j] = max(widths[j], utf8.RuneCountInString(line))
			}
		}
	}
	var b strings.Builder
	for _, cells := range wrapped {
		for n := 0; ; n++ {
			line, more := "", false
			for j, lines := range cells {
				text := ""
				if n < len(lines) {
					text = lines[n]
				}
				more = more || n+1 < len(lines)
				line += fmt.Sprintf("%-*s  ", widths[j], text)
			}
			b.WriteString(strings.TrimRight(line, " ") + "\n")
			if !more {
				break
			}
		}
	}
	return b.String()
}

// escapeUnprintable escapes all unprintable characters except newlines.
func escapeUnprintable(text string) string {
	var b strings.Builder
	for _, r := range text {
		if r == '\n' || unicode.IsPrint(r) {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, "\\u%04x", r)
		}
	}
	return b.String()
}

// wrapCell splits text into lines that fit a cell, at spaces where possible.
func wrapCell(text string) []string {
	var lines []string
	for line := range strings.SplitSeq(text, "\n") {
		for utf8.RuneCountInString(line) > maxCellWidth {
			at := len(string([]rune(line)[:maxCellWidth]))
			if space := strings.LastIndexByte(line[:at], ' '); space > maxCellWidth/2 {
				at = space
			}
			lines = append(lines, line[:at])
			line = "    " + strings.TrimLeft(line[at:], " ")
		}
		lines = append(lines, line)
	}
	return lines
}
