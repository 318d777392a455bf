package pane

import (
	"fmt"
	"slices"
	"testing"
)

// For every choice of important rows, the lines fit, and account for each row in its place.
func TestHiddenRowsAreCountedInTheirPlace(t *testing.T) {
	type span struct{ from, to int }
	for n := range 8 {
		for h := 1; h <= n+1; h++ {
			for important := range 1 << n {
				visible := selectRows(n, h, func(i int) bool { return important&(1<<i) != 0 })
				var rows []span
				for _, i := range visible {
					rows = append(rows, span{i, i + 1})
				}
				lines := markGaps(rows, visible, n, func(from, to int) span { return span{from, to} })
				where := fmt.Sprintf("%d rows in %d lines, of which %b are important", n, h, important)
				next := 0
				for _, line := range lines {
					if line.from != next {
						t.Fatalf("%s: the lines %v skip row %d", where, lines, next)
					}
					next = line.to
				}
				if next != n || len(lines) != min(n, h) {
					t.Fatalf("%s: got the lines %v", where, lines)
				}
			}
		}
	}
}

func TestImportantRowsComeFirst(t *testing.T) {
	is := func(rows ...int) func(int) bool { return func(i int) bool { return slices.Contains(rows, i) } }
	for _, c := range []struct{ got, want []int }{
		{selectRows(100, 6, is(0, 50, 99)), []int{0, 1, 50, 99}},
		{selectRows(100, 3, is(50), is(0)), []int{50}},
		{selectRows(5, 4, is(0, 2, 3, 4)), []int{0, 1, 2}},
	} {
		if !slices.Equal(c.got, c.want) {
			t.Errorf("got the rows %v, want %v", c.got, c.want)
		}
	}
}
