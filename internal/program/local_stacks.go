package program

import (
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// This file reads the stacks of this process's goroutines.

// labelKey is the key of the profiler label that names the local process of a goroutine.
const labelKey = "lockstep"

// A Goroutine is an entry of a dump of stacks.
type Goroutine struct {
	ID     int
	State  string // such as "running", "sync.Mutex.Lock" or "select (durable)"
	Bubble string // the number of its synctest bubble, or ""

	label  string // of its local process, or ""
	frames []Frame
}

var (
	goroutineID     = regexp.MustCompile(`^goroutine (\d+)`)
	goroutineState  = regexp.MustCompile(`\[([^,\]]+)`)
	goroutineBubble = regexp.MustCompile(`synctest bubble (\d+)`)
	goroutineLabel  = regexp.MustCompile(`[{ ]` + labelKey + `: "?(\d+)`)
)

// Goroutines returns all goroutines. The calling one comes first.
func Goroutines() (all []Goroutine) {
	for size := 1 << 18; ; size *= 4 {
		dump := make([]byte, size)
		n := runtime.Stack(dump, true)
		if n == size {
			continue
		}
		for entry := range strings.SplitSeq(string(dump[:n]), "\n\n") {
			all = append(all, ParseGoroutine(entry))
		}
		return all
	}
}

// ParseGoroutine parses the stack of one goroutine, in the format of [runtime.Stack].
func ParseGoroutine(entry string) Goroutine {
	header, body, _ := strings.Cut(entry, "\n")
	field := func(pattern *regexp.Regexp) string {
		if m := pattern.FindStringSubmatch(header); m != nil {
			return m[1]
		}
		return ""
	}
	g := Goroutine{State: field(goroutineState), Bubble: field(goroutineBubble), label: field(goroutineLabel)}
	g.ID, _ = strconv.Atoi(field(goroutineID)) // an empty entry has none
	function := ""
	for line := range strings.SplitSeq(body, "\n") {
		position, isPosition := strings.CutPrefix(line, "\t")
		creator, isCreator := strings.CutPrefix(line, "created by ")
		switch {
		case isCreator: // the go statement may be the only line of the user's
			function, _, _ = strings.Cut(creator, " in goroutine ")
		case !isPosition:
			function, _, _ = strings.CutLast(line, "(")
		default:
			position, _, _ = strings.Cut(position, " +0x")
			file, number, _ := strings.CutLast(position, ":")
			n, _ := strconv.Atoi(number) // a frame without a line is not shown
			g.frames = append(g.frames, Frame{Function: function, File: file, Line: n})
		}
	}
	return g
}

// IsIn reports whether the goroutine is in a function whose name has a prefix.
func (g Goroutine) IsIn(prefix string) bool {
	return slices.ContainsFunc(g.frames, func(f Frame) bool { return strings.HasPrefix(f.Function, prefix) })
}

// Listing returns a line of text for each call of the user's code, innermost first.
func (g Goroutine) Listing() []string { return listFrames(userFrames(g.frames)) }

// Position returns the file and line of the innermost call of the user's code, or "".
func (g Goroutine) Position() string {
	if frames := userFrames(g.frames); frames != nil {
		return frames[0].String()
	}
	return ""
}
