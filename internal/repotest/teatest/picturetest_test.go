package teatest

import (
	"strings"
	"testing"
)

func TestFaults(t *testing.T) {
	for picture, want := range map[string]int{
		"╭─ 账户 ─╮ ╔══╗\n│  100   │ ║c1║\n╰────────╯ ╚══╝": 0,
		"╭┄┄▲┄┄╮\n┆     ┆":                            0,
		"╔═════╗╔════╗\n║ c1  ║║ c2 ║\n╚EARLY╝HOLDER": 2,
		"╭──╮\nwaiting\n╰──╯":                         1,
		"[lock-0][lock-1]":                            1,
	} {
		if got := PictureFlaws(strings.Split(picture, "\n")); len(got) != want {
			t.Errorf("got %q, want %d faults in\n%s", got, want, picture)
		}
	}
}
