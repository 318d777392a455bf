package i18n

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// useSample selects a sample language, "xx", whose files exist only in memory.
func useSample(t testing.TB) {
	folder := fstest.MapFS{}
	for name, data := range map[string]string{
		"en/sample.txt":         "keys = {n} keys\nkeys[one] = one key\nkeys@database = {n} rows\nchanged = new\nmissing = missing\nbad = {who}\nunrecorded = text",
		"xx/sample.txt":         "keys = {n} 个键\nchanged = 旧\nbad = {whom}\nunrecorded = 文",
		"xx/sources/sample.txt": "keys = 0 {n} keys\nchanged = 0 old\nbad = 0 {who}",
		"xx/lessons/a.txt":      "say1 = 需要 {lock} 的有 {n} 个。\nask1 = 能吗？\nchoice1 = 能\nwhy = 原因是 {why}。\nx = 它崩溃\ny = 它崩溃",
		"xx/sources/lessons/a.txt": "say1 = 0 {n} clients need {lock}.\nask1 = 0 Can it?\nchoice1 = 0 yes\nwhy = 0 Because {why}.\n" +
			"x = 0 it crashes\ny = 0 it dies",
		"xx/lessons/b.txt":         "ask1 = 会吗？\nchoice1 = 会",
		"xx/sources/lessons/b.txt": "ask1 = 0 Will it?\nchoice1 = 0 yes",
	} {
		folder["messages/"+name] = &fstest.MapFile{Data: []byte(data)}
	}
	files = folder
	t.Cleanup(Use("xx"))
	t.Cleanup(func() { files = embedded })
}

func TestTranslation(t *testing.T) {
	useSample(t)
	if got := Languages(); !slices.Equal(got, []string{"en", "xx"}) {
		t.Errorf("languages: %v", got)
	}
	m := Area("sample")
	for _, c := range [][2]string{
		{m.N("keys", 1), "1 个键"},
		{m.English().N("keys", 1), "one key"},
		{m.For("database").N("keys", 2), "2 rows"},
		{m.T("changed"), "new"},
		{m.T("missing"), "missing"},
		{m.T("bad", "who", "c1"), "c1"},
		{m.T("unrecorded"), "text"},
		{Text("5 clients need left."), "需要 left 的有 5 个。"},
		{Text("  5 clients need left."), "需要 left 的有   5 个。"},
		{Text("Because it crashes."), "原因是它崩溃。"},
		{Text("  it   crashes"), "它崩溃"},
		{Choice("Can it?", "yes"), "能"},
		{Choice("Will it?", "yes"), "会"},
		{Choice("Should it?", "yes"), "yes"},
		{Markdown("Can\nit?\n\n- Will\n  it?\n- My\n  own\n\n    Can it?"), "能吗？\n\n- 会吗？\n- My\n  own\n\n    Can it?"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
	for _, edited := range []string{"Not all 5 clients need left.", "5 clients need left. Or not.", "5 clients want left.", "Because it waits.", "Can it? No."} {
		if got := Text(edited); got != edited {
			t.Errorf("%q became %q", edited, got)
		}
	}
}

const sampleRecipe = `"""Can it?"""
x = "# it crashes"  # it crashes
y = """
    return #KEYS -- Will it?
"""  # it dies
fail("Because it dies.")
`

func TestTranslateRecipe(t *testing.T) {
	useSample(t)
	got, restore := TranslateRecipe(sampleRecipe)
	if want := strings.NewReplacer("Because it dies.", "原因是它崩溃。", "Can it?", "能吗？", "Will it?", "会吗？", " # it crashes", " # 它崩溃").Replace(sampleRecipe); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
	if got := restore("# 我的\n" + got); got != "# 我的\n"+sampleRecipe {
		t.Errorf("restored:\n%s", got)
	}
	const edited = "pass # it   crashes"
	if got, _ := TranslateRecipe(edited); got != edited {
		t.Errorf("an edited comment became %q", got)
	}
}

func FuzzStoredText(f *testing.F) {
	useSample(f)
	f.Add(sampleRecipe)
	f.Add("# it crashes\n# it dies\n# 会吗？\n# Will it?")
	f.Add("-  \n  1.   5 clients need x.\n```\n")
	f.Fuzz(func(t *testing.T, text string) {
		if translated, restore := TranslateRecipe(text); restore(translated) != text {
			t.Errorf("restored %q", restore(translated))
		}
		if got := MapParagraphs(text, func(p string) string { Text(p); return p }); got != text {
			t.Errorf("got %q", got)
		}
	})
}

func TestWordCount(t *testing.T) {
	for text, want := range map[string]int{"": 0, "c1 holds the lock.": 4, "c1 持有锁，c2 正在等待。": 6} {
		if got := WordCount(text); got != want {
			t.Errorf("WordCount(%q) = %d, want %d", text, got, want)
		}
	}
}
