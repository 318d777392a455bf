package scenarios

import (
	"strings"
	"testing"
)

// TestErrorPositions checks that an error points at the right character in every style of YAML scalar.
func TestErrorPositions(t *testing.T) {
	for name, c := range map[string]struct{ steps, want string }{
		"plain":              {"  - say: an {{x}}\n", "10:15: undefined: x"},
		"in quotes":          {"  - say: \"an {{  x  }}\"\n", "10:18: undefined: x"},
		"after a letter":     {"  - say: x or {{n+x}}\n", "10:19: undefined: x"},
		"second":             {"  - say: '{{n}} {{x}}'\n", "10:19: undefined: x"},
		"wide characters":    {"  - say: 锁 é {{x}}\n", "10:16: undefined: x"},
		"literal block":      {"  - say: |\n      {{n}}\n\n      and {{x}}\n", "13:13: undefined: x"},
		"folded block":       {"  - say: >\n      {{n}}\n      and {{x}}\n", "12:13: undefined: x"},
		"braces first":       {"  - say: {{n}}\n", "10:10: double braces work only in quoted text"},
		"plain lines":        {"  - say: one\n      {{x}} two\n", "11:9: undefined: x"},
		"escaped":            {"  - wait: \"= \\x6e + x\"\n", "10:11: undefined: x"},
		"split across lines": {"  - wait: = n +\n      x\n  - wait: = n + x\n", "10:11: undefined: x"},
		"expression":         {"  - wait: =   n + x\n", "10:19: undefined: x"},
		"quoted":             {"  - wait: '= n + x'\n", "10:18: undefined: x"},
		"key":                {"  - {say: a, 'start': A}\n", "10:14: step has two actions"},
	} {
		src := minimalScenario("params: {n: 1}\n", c.steps)
		for ending, src := range map[string]string{"LF": src, "CRLF": strings.ReplaceAll(src, "\n", "\r\n"), "BOM": "\ufeff" + src} {
			_, err := Parse("f", []byte(src))
			if err == nil || !strings.HasPrefix(err.Error(), "f:"+c.want) {
				t.Errorf("%s with %s: got %v, want %s", name, ending, err, c.want)
			}
		}
	}
}

// TestScalarTypes checks the type inferred for a parameter's default, which does not follow YAML's implicit typing.
func TestScalarTypes(t *testing.T) {
	for text, want := range map[string]string{
		"5": "an integer", "-5": "an integer", "+5": "an integer", "007": "an integer",
		"true": "true or false", "false": "true or false",
		"6s": "a duration such as 6s or 50ms", "1m30s": "a duration such as 6s or 50ms",
		`"5"`: "a string", "'true'": "a string", "yes": "a string", "no": "a string", "True": "true or false", "0x10": "a string",
		"1e3": "", "1.5": "", ".inf": "a string", "null": "", "~": "", "": "", "1_000": "", "[1]": "", "2026-01-02": "a string",
	} {
		s, err := Parse("f", []byte(minimalScenario("params:\n  p: "+text+"\n", "")))
		switch {
		case err != nil && want != "":
			t.Errorf("%s: %v", text, err)
		case err == nil && s.Params[0].Type.String() != want:
			t.Errorf("%s: got %v, want %s", text, s.Params[0].Type, want)
		}
	}
}
