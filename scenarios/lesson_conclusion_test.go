package scenarios

import (
	"strings"
	"testing"
)

func TestCardShowsConclusion(t *testing.T) {
	for _, c := range []struct{ step, show, wantError string }{
		{"conclude: Done.", "conclusion", ""},
		{"{if: false, do: [conclude: Done.]}", "conclusion", ""},
		{"conclude: Done.", "6", `"conclusion"`},
		{"conclude: Done.", "conclude", `"conclusion"`},
		{"say: Done.", "conclusion", `no "conclude" step`},
	} {
		file := "lock: queue\nprocesses: 1\nscript: [" + c.step + "]\ncard: {term: T, means: M, show: " + c.show + "}\n"
		s, err := Parse("mine.yaml", []byte(file))
		var p *Plan
		if err == nil {
			p, err = s.Bind(nil)
		}
		switch {
		case c.wantError == "":
			if err != nil || !p.Card.ShowsConclusion {
				t.Errorf("%v: the key has no effect; error %v", c, err)
			}
		case err == nil, !strings.Contains(err.Error(), c.wantError), !strings.Contains(err.Error(), "mine.yaml:4:"):
			t.Errorf("%v: got error %v", c, err)
		}
	}
}
