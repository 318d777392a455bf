package costs

import (
	"errors"
	"slices"
	"testing"
)

func TestMeasureSkipsSizes(t *testing.T) {
	errTooLarge := errors.New("too large")
	for _, tt := range []struct {
		name          string
		limits        map[string]int // largest size that runs
		skippable     bool
		rows, skipped []int // no rows means an error
	}{
		{"all fit", map[string]int{"a": 100, "b": 100}, true, []int{2, 10, 50, 100}, nil},
		{"two too large", map[string]int{"a": 49, "b": 49}, true, []int{2, 10}, []int{50, 100}},
		{"half a row", map[string]int{"a": 100, "b": 50}, true, []int{2, 10, 50}, []int{100}},
		{"none fits", map[string]int{"a": 1, "b": 1}, true, nil, nil},
		{"not skippable", map[string]int{"a": 50, "b": 50}, false, nil, nil},
	} {
		t.Run(tt.name, func(t *testing.T) {
			type key struct {
				name string
				n    int
			}
			ran := map[key]bool{}
			table, err := Measure([]string{"a", "b"}, []int{2, 10, 50, 100}, func(name string, n int) (Cost, error) {
				if ran[key{name, n}] {
					t.Errorf("%s ran twice with n=%d", name, n)
				}
				ran[key{name, n}] = true
				if n > tt.limits[name] {
					return Cost{}, errTooLarge
				}
				return Cost{Requests: map[string]int{"a": n * n, "b": 5*n + 1}[name]}, nil
			}, func(error) bool { return tt.skippable })
			if tt.rows == nil && errors.Is(err, errTooLarge) {
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			var rows, skipped []int
			for _, r := range table.Rows {
				rows = append(rows, r.N)
			}
			if table.Skipped != nil {
				skipped = table.Skipped.Sizes
			}
			if !slices.Equal(rows, tt.rows) || !slices.Equal(skipped, tt.skipped) || table.Crossovers[0].N != 6 {
				t.Errorf("rows %v, skipped %v, crossovers %v; want %v, %v and a crossover at 6", rows, skipped, table.Crossovers, tt.rows, tt.skipped)
			}
		})
	}
}
