package histories

import "testing"

func TestParseNote(t *testing.T) {
	for text, want := range map[string]note{
		"register: read":                             {kind: readCall},
		"register: read with token 0x1f":             {kind: readCall, token: 31},
		"register: is 7":                             {kind: readReturn, value: 7},
		"register: write 8":                          {kind: writeCall, value: 8},
		"register: write 8 with token 0x100000005":   {kind: writeCall, value: 8, token: 1<<32 + 5},
		"register: wrote 8":                          {kind: writeReturn, value: 8},
		"register: refused token 0x1f, has seen 0x2": {kind: rejection, token: 31, newest: 2},
	} {
		if got, ok := parseNote(text); !ok || got != want || want.String() != text {
			t.Errorf("parseNote(%q) = %+v, %v; want %+v, which formats as %q", text, got, ok, want, want)
		}
	}
	for _, text := range []string{"", "register: ", "register: read ", "register: wrote", "register: wrote 8 ", "register: wrote 08",
		"register: read with token 31", "its number is the lowest"} {
		if got, ok := parseNote(text); ok {
			t.Errorf("parseNote(%q) = %+v, want failure", text, got)
		}
	}
}

func FuzzParseNote(f *testing.F) {
	f.Add("register: write 8 with token 0x100000005")
	f.Add("register: refused token 0x1f, has seen 0x2")
	f.Fuzz(func(t *testing.T, text string) {
		if n, ok := parseNote(text); ok && n.String() != text {
			t.Errorf("parseNote(%q) formats as %q", text, n)
		}
	})
}
