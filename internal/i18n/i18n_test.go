package i18n

import (
	"maps"
	"strings"
	"testing"
)

const sample = `# comment
holds = {who} holds {lock}.
keys = {n} keys
keys[one] = one key
keys@database = {n} rows
keys[one]@database = one row
long = first
    second = third
exact = " a\nb "
braces = {crash: {who}} {} {
`

func TestFormat(t *testing.T) {
	for _, data := range []string{sample, "\ufeff" + strings.ReplaceAll(sample, "\n", "\r\n")} {
		m, err := Parse("x", data)
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range [][2]string{
			{m.T("holds", "who", "{lock}", "lock", 7), "{lock} holds 7."},
			{m.N("keys", 0), "0 keys"},
			{m.N("keys", 1), "one key"},
			{m.N("keys", 1000, "n", "1,000"), "1,000 keys"},
			{m.For("database").N("keys", 1), "one row"},
			{m.For("database").N("keys", 2), "2 rows"},
			{m.For("redis").N("keys", 2), "2 keys"},
			{m.T("long"), "first second = third"},
			{m.T("exact"), " a\nb "},
			{m.T("braces", "who", "c1"), "{crash: c1} {} {"},
			{List(strings.Fields("a b c")), "a, b and c"},
			{List(strings.Fields("a b c d e f g h i j")), "a, b, c, d, e, f, g, h and 2 more"},
		} {
			if c[0] != c[1] {
				t.Errorf("got %q, want %q", c[0], c[1])
			}
		}
	}
}

func TestMissingTextPanicsInTests(t *testing.T) {
	for _, key := range []string{"absent", "holds"} {
		t.Run(key, func(t *testing.T) {
			defer func() {
				if recover() == nil {
					t.Error("no panic")
				}
			}()
			Messages{"holds": "{who} holds the lock"}.T(key)
		})
	}
}

func TestParseErrors(t *testing.T) {
	for data, want := range map[string]string{
		"a = 1\na = 2":  "x:2: duplicate key a",
		"a":             "x:1: expected KEY = TEXT",
		"a = 1\n\n  b":  "x:3: indented line",
		`a = "b" and c`: "x:1: text that starts with a quote",
	} {
		if _, err := Parse("x", data); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", data, err, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add(sample)
	f.Fuzz(func(t *testing.T, data string) {
		m, _ := Parse("x", data)
		crlf, _ := Parse("x", strings.ReplaceAll(data, "\n", "\r\n"))
		if !maps.Equal(m, crlf) {
			t.Errorf("LF gives %q, CRLF gives %q", m, crlf)
		}
		for _, template := range m {
			if text, _ := Expand[string](template); text != template {
				t.Errorf("%q became %q without arguments", template, text)
			}
		}
	})
}
