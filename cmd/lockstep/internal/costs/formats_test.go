package costs

import (
	"encoding/csv"
	"encoding/xml"
	"html"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	mdhtml "github.com/yuin/goldmark/v2/renderer/html"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/comparability"
	"lockstep/internal/text/cells"
	"lockstep/internal/text/termtext"
	"lockstep/scenarios"
)

// measure returns a table in which the first scenario has quadratic costs, and the given outcome from 10 clients on.
func measure(t *testing.T, first *comparability.RunOutcome, names ...string) *Table {
	t.Helper()
	table, err := Measure(names, []int{2, 10, 2000}, func(name string, n int) (Cost, error) {
		cost := Cost{Requests: 5 * n, WatchEvents: n, Messages: 11 * n, Outcome: comparability.RunOutcome{Acquisitions: n, Finished: n}}
		if name == names[0] {
			cost = Cost{Requests: n * n, WatchEvents: n * n, Messages: 3 * n * n, Outcome: cost.Outcome}
			if first != nil && n >= 10 {
				cost.Outcome = *first
			}
		}
		return cost, nil
	}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return table
}

// once is like measure for one run of each scenario.
func once(t *testing.T, first *comparability.RunOutcome, names ...string) *Table {
	results := slices.Repeat([]*scenarios.Result{{Backend: "sim"}}, len(names))
	return Once(names, measure(t, first, names...).Rows[1].Costs, scenarios.Figures(results...))
}

func written(t *testing.T, write func(io.Writer) error) string {
	t.Helper()
	var b strings.Builder
	if err := write(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func textOf(t *testing.T, table *Table, width int) string {
	plain := func(_ story.Category, text string) string { return text }
	return written(t, func(w io.Writer) error { return table.WriteText(w, Terminal{width, plain}) })
}

// slideOf parses a table's SVG, and returns its visible lines of text and the names of its series.
func slideOf(t *testing.T, table *Table) (texts, series []string) {
	t.Helper()
	var slide struct {
		Texts  []string `xml:"text"`
		Series []string `xml:"g>title"`
	}
	if err := xml.Unmarshal([]byte(written(t, table.WriteSVG)), &slide); err != nil {
		t.Fatal(err)
	}
	return slide.Texts, slide.Series
}

func TestTablesFitTheTerminal(t *testing.T) {
	long := strings.Repeat("some/long-directory/", 7) + "lock.yaml"
	for _, language := range i18n.Languages() {
		t.Cleanup(i18n.Use(language))
		for _, names := range [][]string{{"a", "b"}, {long, "我的锁/" + strings.Repeat("队列", 20), "c\nd"}, strings.Fields(strings.Repeat("crash-persistent ", 9))} {
			flawed := &comparability.RunOutcome{Violations: 2, Stuck: 1000, FailedExpectations: 1}
			for _, table := range []*Table{measure(t, nil, names...), measure(t, flawed, names...), once(t, nil, names...), once(t, flawed, names...)} {
				for _, width := range []int{60, 80, 120} {
					text := textOf(t, table, width)
					for line := range strings.SplitSeq(text, "\n") {
						isInTable := strings.HasPrefix(line, gap)
						if isInTable && cells.Width(line) > width {
							t.Errorf("%s: %q is wider than %d cells", language, line, width)
						}
					}
					if wantsBars := table.isSized() && table.incomparableRow() == nil; wantsBars != strings.Contains(text, "███████") {
						t.Errorf("%s, %d cells: want bars: %v, got\n%s", language, width, wantsBars, text)
					}
				}
			}
		}
	}
}

func TestDifferentOutcomesComeFirst(t *testing.T) {
	const differ, work = "the outcomes differ.", "the runs do different amounts of work."
	for _, c := range []struct {
		outcome                  comparability.RunOutcome
		headline, code, sentence string
	}{
		{comparability.RunOutcome{Stuck: 9}, differ, "stuck", "9 clients are stuck"},
		{comparability.RunOutcome{Violations: 1, Finished: 2}, differ, "violation", "Mutual exclusion is violated once."},
		{comparability.RunOutcome{Violations: 2, LateWrites: 1, Finished: 2}, differ, "violation late_write", "Mutual exclusion is violated 2 times."},
		{comparability.RunOutcome{Lost: 20, Finished: 2}, differ, "loss", "The account loses 20."},
		{comparability.RunOutcome{Errors: 1, FailedAcquires: 1}, differ, "error acquire_failed", "1 job ends with an error."},
		{comparability.RunOutcome{FailedExpectations: 1, Finished: 2}, differ, "expectation_failed", "1 expectation fails."},
		{comparability.RunOutcome{Waiting: 9}, work, "waiting", "9 clients are still waiting"},
		{comparability.RunOutcome{Acquisitions: 4, Finished: 4}, work, "completed", "The lock is acquired 4 times"},
		{comparability.RunOutcome{Finished: 4}, work, "completed", "4 clients finish their jobs."},
		{comparability.RunOutcome{}, work, "none_finished", "No client acquires a lock."},
	} {
		for headline, table := range map[string]*Table{
			"With 2000 clients, " + c.headline: measure(t, &c.outcome, "a", "b"),
			"T" + c.headline[1:]:               once(t, &c.outcome, "a", "b"),
		} {
			texts, series := slideOf(t, table)
			if series != nil {
				t.Errorf("%s: the slide has a chart of %v", c.code, series)
			}
			for _, output := range []string{textOf(t, table, 120), written(t, table.WriteMarkdown), strings.Join(texts, " ")} {
				lead, _, _ := strings.Cut(output, "requests")
				if !strings.HasPrefix(lead, headline) || !strings.Contains(lead, c.sentence) {
					t.Errorf("want %q and %q first, got\n%s", headline, c.sentence, output)
				}
				if strings.ContainsAny(output, "█▏") || strings.Contains(output, "needs") {
					t.Errorf("%s: the costs are compared:\n%s", c.code, output)
				}
			}
			if output := written(t, table.WriteCSV); !strings.Contains(output, ","+c.code+"\n") {
				t.Errorf("want the outcome %q, got\n%s", c.code, output)
			}
		}
	}
}

func TestEquallyFlawedRunsAreNotSaidToDiffer(t *testing.T) {
	text := textOf(t, measure(t, &comparability.RunOutcome{Stuck: 1}, "a", "a"), 80)
	if !strings.HasPrefix(text, "With 2000 clients, no run completes correctly.") {
		t.Errorf("got\n%s", text)
	}
}

func TestRanking(t *testing.T) {
	for want, second := range map[string][]int{ // the first scenario always has 5
		"a needs no more messages than b at any size compared.":                   {5, 6, 5},
		"b needs no more messages than a at any size compared.":                   {5, 4, 4},
		"With 3 or more clients, b needs fewer messages than a.":                  {6, 4, 4},
		"With 10 or more clients, a needs fewer messages than b, but not with 3.": {4, 5, 6},
		"With 10 clients, b needs as many messages as a.":                         {6, 4, 5},
	} {
		var rows []Row
		for i, n := range []int{2, 3, 10} {
			rows = append(rows, Row{n, []Cost{{Messages: 5}, {Messages: second[i]}}})
		}
		names := []string{"a", "b"}
		k := rank(rows, 1, func(c Cost) int { return c.Messages })
		if got := k.describe("messages", names[k.winner], names[k.loser]); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestNamesStayTextInMarkdownAndSVG(t *testing.T) {
	markdown := parser.New(parser.WithExtensions(extension.NewGFMParser()))
	renderer := mdhtml.New(mdhtml.WithExtensions(extension.NewGFMHTMLRenderer()))
	for _, name := range []string{"a|b", `a\|b`, "`a``", " a ", "[a](b)", "![a](b)", "www.example.com", "<b>&amp;</b>", "]]><!--", "*a*_b_~~c~~",
		"# a", "a\n\n- b\r\x1b[31m\x00\xff\u202e", `a\`} {
		shown := termtext.EscapeLine(name)
		flawed := &comparability.RunOutcome{Waiting: 1}
		for table, want := range map[*Table]int{measure(t, nil, name, "x"): 6, measure(t, flawed, name, "x"): 4, once(t, flawed, name, "x"): 2} {
			source := []byte(written(t, table.WriteMarkdown))
			page := written(t, func(w io.Writer) error { return renderer.Render(w, source, markdown.Parse(source)) })
			if got := strings.Count(page, "<code>"+html.EscapeString(shown)+"</code>"); got != want {
				t.Errorf("%q appears %d times, want %d:\n%s", name, got, want, page)
			}
			slideOf(t, table)
		}
		if _, series := slideOf(t, measure(t, nil, name, "x")); !slices.Equal(series, []string{shown, "x"}) {
			t.Errorf("the slide of %q has the series %q", name, series)
		}
	}
}

func TestNamesStayTextInASpreadsheet(t *testing.T) {
	for name, want := range map[string]string{
		"crash-persistent": "crash-persistent",
		"1.yaml":           "1.yaml",
		`a,"b"`:            `a,"b"`,
		"a\nb":             "a b",
		"=1+1":             "'=1+1",
		"+a":               "'+a",
		"-":                "'-",
		"@SUM(A1)":         "'@SUM(A1)",
		"＝a":               "'＝a",
		"\t=a":             "' =a",
		"\r=a":             `\r=a`,
		"a;=b":             "a;'=b",
		"007":              "'007",
		"3-4":              "'3-4",
		"true":             "'true",
	} {
		records, err := csv.NewReader(strings.NewReader(written(t, measure(t, nil, name, "x").WriteCSV))).ReadAll()
		if err != nil {
			t.Fatal(err)
		}
		if got := records[1][1]; got != want {
			t.Errorf("%q is written as %q, want %q", name, got, want)
		}
	}
}

func TestSkippedSizesAreNamed(t *testing.T) {
	table := measure(t, nil, "a", "b")
	table.Skipped = &Skipped{Sizes: []int{3000, 4000}}
	for _, output := range []string{textOf(t, table, 80), written(t, table.WriteMarkdown), written(t, table.WriteSVG)} {
		if !strings.Contains(output, "Skipped n = 3000, 4000") {
			t.Errorf("got\n%s", output)
		}
	}
}

func TestSlideTitleNamesTheServices(t *testing.T) {
	for want, services := range map[string][]string{
		"ZooKeeper locks: Messages by number of clients":              {"zookeeper", "zookeeper"},
		"Redis and SQL database locks: Messages by number of clients": {"redis", "database"},
		"Messages by number of clients":                               {"zookeeper", ""},
	} {
		table := measure(t, nil, "a", "b")
		for i, service := range services {
			table.Rows[0].Costs[i].service = service
		}
		var b strings.Builder
		if err := table.WriteSVG(&b); err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(b.String(), "<title>"+want+"</title>") {
			t.Errorf("the slide for %q lacks the title %q", services, want)
		}
	}
}

func TestSlideHasRequestsBesideMessages(t *testing.T) {
	wantParts(t, written(t, measure(t, nil, "a", "b").WriteSVG), "12,000,000", "Requests with 2,000 clients: 4,000,000 for a, 10,000 for b.")
}
