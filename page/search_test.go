package page_test

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"

	"github.com/chromedp/chromedp"

	"lockstep/scenarios"
)

// checkSearchRanking checks that the open index lists the same lessons as [scenarios.Search], in the same order.
func (b *browser) checkSearchRanking() {
	data, err := os.ReadFile("../scenarios/testdata/queries.tsv")
	if err != nil {
		b.Fatal(err)
	}
	queries := append(scenarios.Names(), "xyzzy", "constructor", "ÉPHÉMÈRE locks", "why is the", "w", "锁？watchi")
	for line := range strings.Lines(string(data)) {
		query, _, _ := strings.Cut(line, "\t")
		queries = append(queries, query)
	}
	var want []string
	for _, query := range queries {
		names := []string{query}
		for _, match := range scenarios.Search(query) {
			names = append(names, match.Lesson)
		}
		want = append(want, strings.Join(names, " "))
	}
	list, _ := json.Marshal(queries)
	got := run(b, chromedp.Evaluate[[]string](fmt.Sprintf(`%s.map(query => {
		const box = document.getElementById("search");
		box.value = query;
		box.dispatchEvent(new Event("input"));
		return [query, ...[...document.querySelectorAll("main [data-lesson]")].map(a => a.dataset.lesson)].join(" ");
	})`, list)))
	for i := range want {
		if got[i] != want[i] {
			b.Errorf("the site finds %q, want %q", got[i], want[i])
		}
	}
}
