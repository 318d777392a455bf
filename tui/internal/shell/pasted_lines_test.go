package shell

import (
	"strings"
	"testing"
)

func TestPastedLines(t *testing.T) {
	for text, want := range map[string]string{
		"create /a\r\nset /a >\rget /":                                 "create /a|set /a >|get /",
		"    > create -e /lock\n    > c2: stat -w /lock\n":             "create -e /lock|c2: stat -w /lock|",
		"[zkshell: 8] ls /\n[zk_test, zookeeper]\n[zkshell: 9] get /a": "ls /||get /a",
		"[zk: [::1]:2181(CONNECTED) 0] get /a\ndelete /a\ncZxid = 0x2": "get /a||",
		"c1> ls /\n[zookeeper]\n":                                      "ls /||",
	} {
		if got := strings.Join(pastedLines(text), "|"); got != want {
			t.Errorf("PastedLines(%q) = %q, want %q", text, got, want)
		}
	}
}
