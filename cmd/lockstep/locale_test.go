package main

import "testing"

func TestSystemLanguage(t *testing.T) {
	for _, c := range []struct{ all, messages, lang, want string }{
		{"", "", "", "en"},
		{"", "", "zh_CN.UTF-8", "zh"},
		{"", "", "zh_SG.utf8@pinyin", "zh"},
		{"", "", "zh-Hans-CN", "zh"},
		{"", "zh_CN", "en_US.UTF-8", "zh"},
		{"C.UTF-8", "zh_CN", "zh_CN", "en"},
		{"POSIX", "", "zh_CN", "en"},
		{"tlh", "", "zh_CN", "en"},
		{"", "", "zh_TW.UTF-8", "en"},
		{"", "", "zh_CN.GBK", "en"},
		{"", "", "../zh", "en"},
	} {
		env := map[string]string{"LC_ALL": c.all, "LC_MESSAGES": c.messages, "LANG": c.lang}
		if got := SystemLanguage(func(name string) string { return env[name] }); got != c.want {
			t.Errorf("%v: got %s, want %s", env, got, c.want)
		}
	}
}

func TestWindowsDisplayLanguage(t *testing.T) {
	for _, c := range []struct{ lang, display, want string }{
		{"", "zh-CN", "zh"},
		{"", "zh-SG", "zh"},
		{"", "zh-Hans", "zh"},
		{"", "zh-TW", "en"},
		{"", "zh-HK", "en"},
		{"", "de-DE", "en"},
		{"en_US.UTF-8", "zh-CN", "en"},
		{"zh_CN.UTF-8", "en-US", "zh"},
	} {
		env := map[string]string{"LANG": c.lang}
		if got := choose(func(name string) string { return env[name] }, c.display); got != c.want {
			t.Errorf("LANG=%s with the display language %s: got %s, want %s", c.lang, c.display, got, c.want)
		}
	}
}
