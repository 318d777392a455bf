package boardview

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/course/board"
	"lockstep/internal/presentation/look"
)

var plain = &look.Look{Signs: look.Unicode}

func line(number int, code string) board.Line {
	return board.Line{Number: number, Spans: []board.Span{{Text: code}}}
}

func TestExcerptKeepsDistantMarks(t *testing.T) {
	var lines []board.Line
	for n := 1; n <= 60; n++ {
		lines = append(lines, line(n, fmt.Sprintf("step%d()", n)))
	}
	lines[2].Clients = []string{"c1"}
	lines[29].Clients = []string{"c2"}
	lines[57].Marked = true
	code := LayOut(plain, lines, 3, 40)
	for h := 1; h <= 61; h++ {
		rows := code.Excerpt(h)
		want := []string{"▸ step58()"}
		if h >= 5 { // three marks and two gaps
			want = append(want, "c1▸ step3()", "c2▸ step30()")
		}
		for _, text := range want {
			if shown := strings.Join(rows, "\n"); len(rows) > h || !strings.Contains(shown, text) {
				t.Errorf("want %q in %d rows, got:\n%s", text, h, shown)
			}
		}
	}
}

func TestLongLineIsWrappedWhole(t *testing.T) {
	long := line(1, `    sql("UPDATE locks SET owner = $1 WHERE name = $2 AND owner IS NULL", `+strings.Repeat("名", 40)+")")
	long.Comment = "# takes the row if no other client has it, and otherwise changes nothing"
	squeeze := func(s string) string { return strings.Join(strings.Fields(s), "") }
	for w := 30; w < 120; w++ {
		rows := LayOut(plain, []board.Line{long}, 6, w).Rows
		for _, row := range rows {
			if look.Width(row) > w {
				t.Errorf("%q is wider than %d cells", row, w)
			}
		}
		if got := squeeze(strings.Join(rows, "")); got != squeeze(long.String()) {
			t.Errorf("at %d cells, the line becomes %q", w, got)
		}
	}
}

func TestLogShowsTheSelectedEntryWhole(t *testing.T) {
	var entries []board.Entry
	for n := 1; n <= 120; n++ {
		entries = append(entries, board.Entry{Text: fmt.Sprintf("%send%d.", strings.Repeat("word ", n%15), n)})
	}
	for i := range entries {
		shown := strings.Join(Log(plain, entries, i, 40, 3), "\n")
		if !strings.Contains(shown, fmt.Sprintf("▸%3d. ", i+1)) || !strings.Contains(shown, fmt.Sprintf("end%d.", i+1)) {
			t.Errorf("entry %d is not whole:\n%s", i+1, shown)
		}
	}
}

func TestLocate(t *testing.T) {
	const source = "def acquire(my):\n    wait(w)  # first\n    pass\n    pass\n    wait(w)\n"
	for _, test := range []struct {
		line board.Line
		want int
	}{
		{line(1, "    wait(w)"), 2},
		{line(7, "    wait(w)"), 5},
		{line(3, "    removed()"), 3},
	} {
		if got := locate(test.line, source); got != test.want {
			t.Errorf("locate(%v) = %d, want %d", test.line, got, test.want)
		}
	}
}
