package reflow

import (
	"strings"
	"testing"
)

func TestTable(t *testing.T) {
	table := Table{AlignRight: []int{2}, Rows: [][]string{
		{"server", "state", "sessions"},
		{"zk1", "waits for a quorum", "12"},
		{"zk2", "运行中"},
	}}
	for w, want := range map[int]string{
		0: `
server  state               sessions
zk1     waits for a quorum        12
zk2     运行中`,
		30: `
server  state         sessions
zk1     waits for a         12
        quorum
zk2     运行中`,
	} {
		if got := "\n" + strings.Join(table.Lines(w), "\n"); got != want {
			t.Errorf("%d cells: got%s\nwant%s", w, got, want)
		}
	}
}

func TestTableSplitsIntoBlocks(t *testing.T) {
	table := Table{Indent: " ", Rows: [][]string{{"server", "address", "zxid"}, {"zk1", "127.0.0.1:2181", "0x100000000"}}}
	const want = `
 server  address
 zk1     127.0.0.1:2181

 server  zxid
 zk1     0x100000000`
	if got := "\n" + strings.Join(table.Lines(30), "\n"); got != want {
		t.Errorf("got%s\nwant%s", got, want)
	}
}
