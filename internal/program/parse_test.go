package program

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

func TestParseLine(t *testing.T) {
	answers, output := parseLine("queued... @lockstep 1 okwoken@lockstep 2 error no node\r")
	if want := []answer{{"1", "ok", ""}, {"2", "error", "no node"}}; !slices.Equal(answers, want) || output != "queued... woken" {
		t.Errorf("got %q and the output %q", answers, output)
	}
}

func FuzzParseLine(f *testing.F) {
	f.Add("a\x1b[1m@lockstep 1 ok@lockstep \xff")
	f.Fuzz(func(t *testing.T, line string) {
		answers, output := parseLine(line)
		if len(answers) != strings.Count(line, marker) {
			t.Errorf("got %d answers", len(answers))
		}
		shown := displayLine(output)
		if utf8.RuneCountInString(output) <= maxLineLen && shown != output {
			t.Errorf("the short line %q is changed to %q", output, shown)
		}
		if n := utf8.RuneCountInString(strings.TrimSuffix(shown, "…")); n > maxLineLen {
			t.Errorf("the line has %d characters", n)
		}
	})
}

func TestParseScheduleErrors(t *testing.T) {
	for text, want := range map[string]string{"": "step 1: unknown step", "1o,2a": "step 2: at most", "1o,1o": "step 2: at most", "1o,1Rfly": `operation "fly"`,
		"1o,1Bcreate": "step 2: unknown step", "1o,1B100create": "step 2: unknown step"} {
		if _, err := ParseSchedule(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got the error %v, want %q", text, err, want)
		}
	}
}

func FuzzParseSchedule(f *testing.F) {
	f.Add("1o,2o,1a,1Rcreate,2t,2w,2a,1C")
	f.Add("1o,2o,1a,2a,2B12get_children")
	f.Add("1o,2o,1a,1r,1G,2a")
	f.Add("1o,1a,1Z2,1E1")
	f.Add("1O,2O,1s,1a,1Vcreate,2a,1u,2U,1Udelete,1P,1p,2K")
	f.Add("1o,1N,2o,1a,1E,1H,2D,2X")
	f.Fuzz(func(t *testing.T, text string) {
		s, err := ParseSchedule(text)
		if err != nil {
			return
		}
		if s.String() != text {
			t.Errorf("prints as %q", s)
		}
		for _, simpler := range s.simplifications() {
			if _, err := ParseSchedule(simpler.String()); err != nil {
				t.Errorf("the simplification %v is invalid: %v", simpler, err)
			}
		}
	})
}
