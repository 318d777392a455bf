package page_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/chromedp/chromedp"

	"lockstep/scenarios"
)

// checkSearchRanking checks that the open index finds the same entries as the terminal, in the same order.
func (b *browser) checkSearchRanking() {
	data, err := os.ReadFile("../../internal/course/catalog/testdata/queries.tsv")
	answered, err2 := os.ReadFile("../../internal/course/catalog/testdata/answers.tsv")
	if err := errors.Join(err, err2); err != nil {
		b.Fatal(err)
	}
	queries := append(scenarios.Names(), "xyzzy", "constructor", "ÉPHÉMÈRE locks", "why is the", "w", "锁？watchi",
		"ephemeralOwner", "dataVersion", "zxid", "为什么要部署奇数个节点", "odd number of servers", "沙盒",
		"JVM pauses", "how are sequence numbers generated", "一个真正的写数据流程是怎么样的")
	for line := range strings.Lines(string(data) + string(answered)) {
		query, _, _ := strings.Cut(line, "\t")
		queries = append(queries, query)
	}
	var want []string
	for _, query := range queries {
		names := []string{query}
		results := scenarios.SearchIndex().Search(query)
		if closest := scenarios.SearchIndex().Closest(query); len(results) == 0 && len(closest) > 0 {
			names = append(names, "closest")
			results = closest
		}
		for _, r := range results {
			names = append(names, r.Name)
		}
		want = append(want, strings.Join(names, " "))
	}
	list, _ := json.Marshal(queries)
	got := run(b, chromedp.Evaluate[[]string](fmt.Sprintf(`%s.map(query => {
		const box = document.getElementById("search");
		box.value = query;
		box.dispatchEvent(new Event("input"));
		const label = document.getElementById("closest").hidden ? [] : ["closest"];
		return [query, ...label, ...[...document.querySelectorAll("#list > *")].map(({dataset: d}) => d.lesson ?? d.activity ?? d.note)].join(" ");
	})`, list)))
	for i := range want {
		if got[i] != want[i] {
			b.Errorf("the site finds %q, want %q", got[i], want[i])
		}
	}
}
