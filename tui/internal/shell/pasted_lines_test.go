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
		var commands []string
		for _, line := range pastedLines(text) {
			commands = append(commands, line.command)
		}
		if got := strings.Join(commands, "|"); got != want {
			t.Errorf("PastedLines(%q) = %q, want %q", text, got, want)
		}
	}
}

// twoTerminals is a transcript in which the second terminal's lines start with the given text.
func twoTerminals(second string) string {
	return strings.ReplaceAll(`# first window
[zk: 127.0.0.1:2181(CONNECTED) 4] create -e /turn
Created /turn
# second window
SECOND[zk: 127.0.0.1:2181(CONNECTED) 0] create -e /turn
Node already exists: /turn
SECOND[zk: 127.0.0.1:2181(CONNECTED) 1] stat -w /turn
# first window
[zk: 127.0.0.1:2181(CONNECTED) 5] quit
# second window
SECOND[zk: 127.0.0.1:2181(CONNECTED) 2] create -e /turn
Created /turn
`, "SECOND", second)
}

func TestPasteOfTwoTerminals(t *testing.T) {
	d := open(t, "").paste(twoTerminals("")).expect("Created /turn", "c2:")
	followed := open(t, "").paste(twoTerminals("c2: ")).expect("c2 created /turn", "-another terminal")
	if d.sent != nil || followed.sent != nil {
		t.Errorf("the pastes sent %v and %v, want the shell to stay open", d.sent, followed.sent)
	}
}

func TestOnlyTypedQuitLeaves(t *testing.T) {
	d := open(t, "").paste("create -e /a\nquit\n").expect("closed")
	if d.sent != nil {
		t.Fatalf("a pasted quit sent %v", d.sent)
	}
	if d.press("quit", "enter"); len(d.sent) != 1 || d.sent[0] != (Quit{}) {
		t.Errorf("a typed quit sent %v", d.sent)
	}
}
