package main

import (
	"slices"
	"testing"
)

// Every way to write an error yields a phrase, so that TestTranslationsAreComplete fails until it is translated.
func TestPhrases(t *testing.T) {
	for _, c := range []struct {
		code string
		want []string
	}{
		{`return errors.New("stopped")`, []string{"stopped"}},
		{`return fmt.Errorf("cannot read %q at line %d: %w", name, n, err)`, []string{"cannot read {quoted} at line {word}: {text}"}},
		{`return fmt.Errorf("%s is 100%% full; " + "empty %[1]s", name)`, []string{"{text} is 100% full; empty {text2}"}},
		{`b.report(n, "duplicate tag "+quote(tag), mistake.Either(all))`, []string{"duplicate tag {quoted}"}},
		{`return fmt.Errorf("no lock; expected %s", names)`, []string{"no lock; expected {choices}"}},
		{`found += " (quote the text)"`, []string{"{text} (quote the text)"}},
		{`return errors.New("first line\nsecond line")`, []string{"first line", "second line"}},
		{`unknown("step", "keyword")`, []string{"step"}},
		{`what := "key"; _ = fmt.Sprintf("too many %s", what)`, []string{"key", "too many {kind}"}},
		{`if text == "give up" || strings.HasPrefix(text, "go on") { panic("a bug") }`, nil},
		{`flags.IntVar(&n, "n", 0, "number of clients")`, nil},
		{"//i18n:ignore a command\nrun(\"git status\")\nfail(\"no status\")", []string{"no status"}},
	} {
		file, err := parseGoFile("a.go", []byte("package p\nfunc unknown(what, word string) {}\nfunc f() error {\n"+c.code+"\n}"))
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, e := range (&goPackage{files: []goFile{file}}).phrases() {
			got = append(got, e.english)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s:\ngot  %q\nwant %q", c.code, got, c.want)
		}
	}
}
