package main

import (
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/repotest/tier"
)

// forEachChineseText calls visit with every Chinese translation, except those that list what users might type.
func forEachChineseText(t *testing.T, visit func(name, english, chinese string)) {
	t.Helper()
	files, err := load(repoRoot, "zh")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		for _, e := range f.entries {
			chinese, ok := f.translations[e.key]
			if ok && !isSearchText(f, e) {
				visit("zh/"+f.name+": "+e.key, e.english, chinese)
			}
		}
	}
}

func TestChineseAvoidsLiteralTranslations(t *testing.T) {
	literal := []struct {
		pattern *regexp.Regexp
		better  string
	}{
		{regexp.MustCompile(`运行静止`), "运行暂停"},
		{regexp.MustCompile(`自行发生任何事`), "不操作就不会有新事件"},
		{regexp.MustCompile(`经受住[^，。]*崩溃`), "应对崩溃"},
		{regexp.MustCompile(`检查周期`), "tick"},
		{regexp.MustCompile(`分区恢复`), "网络恢复"},
		{regexp.MustCompile(`第 \S+/\S+ 个`), "第 1 个（共 3 个）"},
		{regexp.MustCompile(`标准(（即目标）|步数)`), "目标"},
	}
	forEachChineseText(t, func(name, _, chinese string) {
		for _, l := range literal {
			if found := l.pattern.FindString(chinese); found != "" {
				t.Errorf("%s has %s, want wording such as %s", name, found, l.better)
			}
		}
	})
}

// The term table rejects only the names that it lists. These terms must have no other name at all.
func TestChineseHasOneNameForTickAndTraceFile(t *testing.T) {
	tier.Slow(t)
	for name, term := range map[string]*regexp.Regexp{
		"tick": regexp.MustCompile(`\bticks?\b`),
		"轨迹文件": regexp.MustCompile(`(^|[^.])\btrace files?\b`), // ".trace file" names the extension
	} {
		uses := 0
		forEachChineseText(t, func(entry, english, chinese string) {
			if !term.MatchString(english) {
				return
			}
			uses++
			if !strings.Contains(chinese, name) {
				t.Errorf("%s is %s, want it to contain %s", entry, chinese, name)
			}
		})
		if uses == 0 {
			t.Errorf("no English text matches %s", term)
		}
	}
}

// The title of the menu of moves is followed by a client's status. After 假如 ("suppose"), the status would read as a
// supposition, and after a colon, as the move.
func TestChineseMenuTitleIsSeparateFromStatus(t *testing.T) {
	player := i18n.Area("player").In("zh")
	title := player.T("title.faults", "t", "0.038")
	got := player.T("faults.title", "title", title, "about", "c1 持有锁")
	if want := "0.038 s 时的操作 · c1 持有锁"; got != want {
		t.Errorf("the menu's title is %q, want %q", got, want)
	}
}
