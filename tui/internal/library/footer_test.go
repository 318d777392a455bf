package library

import (
	"strings"
	"testing"
)

// While a dialog is open, the footer shows its keys.
func TestFooterShowsDialogKeys(t *testing.T) {
	for key, want := range map[string]string{
		"R": "y yes  esc no", "e": "enter start", "o": "enter open  tab complete  esc back", "?": "↑/↓ scroll  esc back",
	} {
		d := newDriver(t, 80, 24)
		d.press(key)
		lines := strings.Split(d.screen(), "\n")
		if last := lines[len(lines)-1]; !strings.HasPrefix(last, " "+want) {
			t.Errorf("%s: the last line is %q, want %q", key, last, want)
		}
	}
}

// If the filter matches a lesson by a tag, the list shows that tag, even in a small window.
func TestFilterShowsMatchingTag(t *testing.T) {
	for _, size := range [][2]int{{60, 18}, {80, 24}, {120, 40}} {
		d := newDriver(t, size[0], size[1])
		list := func() string {
			return strings.Join(d.listView(d.areas().list), "\n")
		}
		if size[0] == 60 && strings.Contains(list(), "sequential znodes") {
			t.Fatalf("%v: the list shows tags without a filter:\n%s", size, list())
		}
		d.press("/")
		for _, c := range "sequential" {
			d.press(string(c))
		}
		if got := strings.Count(list(), "sequential znodes"); got < 2 {
			t.Errorf("%v: the tag is not in the list:\n%s", size, list())
		}
		for range "sequential" {
			d.press("backspace")
		}
		for _, c := range "queue" { // matched by its title
			d.press(string(c))
		}
		if size[0] == 60 && strings.Contains(list(), "predecessor watch") {
			t.Errorf("%v: the list shows a tag that does not match the filter:\n%s", size, list())
		}
	}
}
