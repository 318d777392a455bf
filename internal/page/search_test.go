package page_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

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
		"JVM pauses", "how are sequence numbers generated", "一个真正的写数据流程是怎么样的",
		"redis f", "redis fail", "Redis 故", "Redis 故障", "the", "a", "a lock", "锁", "zookeeper")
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

// Package catalog tests that the index has every title.
func TestEveryPrefixOfTitleFindsEntryOnSite(t *testing.T) {
	t.Parallel()
	b := startBrowser(t)
	source, err := os.ReadFile("js/search.js")
	index, err2 := json.Marshal(scenarios.SearchIndex())
	if err := errors.Join(err, err2); err != nil {
		t.Fatal(err)
	}
	// Without passages nothing has a score, so no prefix is found by luck, and thousands of searches are quick.
	script := fmt.Sprintf(`import(%q).then(({search}) => {
		const index = %s;
		index.words = [];
		index.documents.fill([]);
		return index.entries.flatMap(({kind, name}, i) => index.titles[i]
			.map(title => title.map(part => part.spelling).join(" "))
			.flatMap(title => [...title].map((_, n) => title.slice(0, n + 1)))
			.filter(prefix => !prefix.endsWith(" "))
			.filter(prefix => !search(index, prefix).some(found => found.kind === kind && found.name === name)));
	})`, "data:text/javascript;charset=utf-8,"+url.PathEscape(string(source)), index)
	if missed := run(b, chromedp.Evaluate[[]string](script, chromedp.EvalAwaitPromise)); len(missed) > 0 {
		t.Errorf("these prefixes do not find their entries: %q", missed)
	}
}

func TestEnterOpensFirstResult(t *testing.T) {
	site := writeSiteFiles(t, `^(index\.html|redis-failover\.html|lesson\.js)$`)
	t.Parallel() // not earlier, because writing the site changes the process's language
	b := startBrowser(t)
	b.navigate("file://" + filepath.Join(site, "index.html"))
	opens := func(query, key string) bool {
		return run(b, chromedp.Evaluate[bool](fmt.Sprintf(`{
			const box = document.getElementById("search");
			let isOpened = false;
			onclick = () => ((isOpened = true), false);
			box.value = %q;
			box.dispatchEvent(new Event("input"));
			box.dispatchEvent(new KeyboardEvent("keydown", %s));
			onclick = null;
			box.value = "";
			isOpened;
		}`, query, key)))
	}
	for _, c := range []struct {
		query, key string
		want       bool
	}{
		{"Redis 故障", `{key: "Enter"}`, true},
		{"Redis 故障", `{key: "Enter", isComposing: true}`, false},
		{"Redis 故障", `{key: "Enter", keyCode: 229}`, false}, // Safari's Enter that ends a composition
		{"", `{key: "Enter"}`, false},
		{"xyzzy", `{key: "Enter"}`, false},
		{"czxid", `{key: "Enter"}`, false}, // a definition
	} {
		if got := opens(c.query, c.key); got != c.want {
			t.Errorf("%s after %q opens a page: %t, want %t", c.key, c.query, got, c.want)
		}
	}
	b.do(chromedp.SendKeys(chromedp.CSS("#search"), "redis fail"+kb.Enter))
	b.await(`location.pathname.endsWith("/redis-failover.html") && typeof run === "object"`)
}
