package board

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/trace"
)

// The logs are tested in package check, which can produce failing runs.

func TestCodeKeepsEveryLineAndItsIndentation(t *testing.T) {
	source := []string{"def acquire(my):", "    # take it", `    exists("a")  # now`, "", "def release(my):", `    delete("a")`}
	recipe, err := recipe.Read("a.star", func(string) (string, error) { return strings.Join(source, "\n"), nil })
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, line := range (&Run{Trace: trace.New(true), recipe: recipe}).Code(0) {
		text := ""
		for _, span := range line.Spans {
			text += span.Text
		}
		got = append(got, text+line.Comment)
	}
	source[2] = `    exists("a")# now` // a view chooses the gap
	if !slices.Equal(got, source) {
		t.Errorf("got %q, want %q", got, source)
	}
}

func TestHighlight(t *testing.T) {
	got := slices.DeleteFunc(highlight(`load('a "if"', lambda: get(LOST, 1, __))`), func(s Span) bool { return s.Kind == "" })
	want := []Span{{"load", "keyword"}, {`'a "if"'`, "string"}, {"lambda", "keyword"}, {"get", "call"}, {"LOST", "constant"}, {"1", "constant"}}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// A lesson's page colors its recipe without the simulator, so it has a copy of the expression.
func TestPagesHighlightAlike(t *testing.T) {
	script, err := os.ReadFile("../../page/js/syntax.js")
	if err != nil {
		t.Fatal(err)
	}
	if want := "/" + tokenPattern.String() + "/g"; !strings.Contains(string(script), want) {
		t.Errorf("set recipeTokens in internal/page/js/syntax.js to %s, and run make generate", want)
	}
}

func TestCondenseIgnoresWordingAndNumbers(t *testing.T) {
	var log []Entry
	add := func(text string, s sentence) {
		log = append(log, Entry{Text: text, sentences: []sentence{s}, index: len(log)})
	}
	for i := range maxEntries {
		add("wording "+strings.Repeat("x", i), sentence{key: "a"}.about(fmt.Sprint("lock-", i)))
	}
	add("same", sentence{key: "b"}.about("lock-1"))
	add("same", sentence{key: "b"}.about("gate-1"))
	short, _ := condense(log, 0)
	var omitted []int
	for _, e := range short {
		omitted = append(omitted, e.Omitted)
	}
	if want := []int{0, maxEntries - 1, 0, 0}; !slices.Equal(omitted, want) {
		t.Errorf("the entries omit %v moves, want %v", omitted, want)
	}
}

func TestReasonGivesAnErrorOnce(t *testing.T) {
	for _, test := range []struct {
		headlineIsError, moveHasError bool
		want                          string
	}{
		{true, true, "Headline."},
		{true, false, "Headline. Move 1: Text."},
		{false, true, "Headline. Move 1: Text."},
	} {
		move := Entry{Text: "Text.", sentences: []sentence{{reportsError: test.moveHasError}}}
		r := Run{Headline: "Headline.", HeadlineIsError: test.headlineIsError, Log: []Entry{move}}
		if got := r.Reason(); got != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}
