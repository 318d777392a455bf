package chart

import (
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
)

var testMessages = i18n.Messages{"chart.n": "     n", "chart.turn": "{name} from here", "chart.turn.at": "{name} from {n}", "chart.failed": "failed",
	"chart.incomparable": "not comparable"}

// fill measures every cell that the chart requests, and returns the sizes in the order requested.
func fill(c *Chart, cost ...func(n int) int) (sizes []int) {
	for range 1000 { // bounded in case Next never reports completion
		n, column, ok := c.Next()
		if !ok {
			break
		}
		if column == 0 {
			sizes = append(sizes, n)
		}
		c.Set(n, column, cost[column](n))
	}
	return sizes
}

func render(c *Chart, w int, log bool) string {
	ls := c.Lines(&look.Look{Signs: look.ASCII}, testMessages, w, log)
	for i := range ls {
		ls[i] = strings.TrimRight(ls[i], " ")
	}
	return strings.Join(ls, "\n")
}

func herdCost(n int) int  { return n*n + n }
func queueCost(n int) int { return 5*n - 2 }

// Next returns the requested sizes first, and then bisects towards the crossover.
func TestNextBisectsCrossover(t *testing.T) {
	c := New([]string{"herd", "queue"}, []int{100, 2})
	got := fill(c, herdCost, queueCost)
	want := []int{2, 100, 51, 26, 14, 8, 5, 3, 4}
	if len(got) != len(want) {
		t.Fatalf("measured %v, want %v", got, want)
	}
	for i := range want {
		if got[i] != want[i] {
			t.Fatalf("measured %v, want %v", got, want)
		}
	}
	if crossovers := c.crossovers(); len(crossovers) != 1 || crossovers[0] != (crossover{4, "queue"}) {
		t.Errorf("crossovers = %v", crossovers)
	}
}

// A size whose measurement fails is requested only once, and is ignored in the search for the crossover.
func TestNoCrossoverIsNotedBelowAnIncomparableSize(t *testing.T) {
	c := New([]string{"herd", "queue"}, []int{2, 5, 10})
	fill(c, herdCost, queueCost)
	if got := render(c, 80, false); !strings.Contains(got, "queue from") {
		t.Fatalf("the chart has no crossover:\n%s", got)
	}
	c.Set(10, 1, Incomparable)
	if got := render(c, 80, false); strings.Contains(got, "queue from") {
		t.Errorf("the chart ranks sizes that it cannot compare:\n%s", got)
	}
}

func TestFailedSizeIsNotRetried(t *testing.T) {
	c := New([]string{"herd", "queue"}, []int{2, 10})
	got := fill(c, herdCost, func(n int) int {
		if n == 6 {
			return Failed
		}
		return queueCost(n)
	})
	if len(got) != 3 {
		t.Errorf("measured %v, want 2, 10 and 6", got)
	}
}

func TestLinesRendersBars(t *testing.T) {
	c := New([]string{"herd", "queue"}, []int{2, 4, 10})
	fill(c, herdCost, queueCost)
	want := strings.Trim(`
     n  herd                      queue
     2  # 6                       # 8
     4  #### 20                   ### 18  < queue from here
    10  #################### 110  ######### 48
`, "\n")
	if got := render(c, 60, false); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	want = strings.Trim(`
     n  herd      queue
     2  ## 6      ## 8
     4  ### 20    ### 18  <
    10  #### 110  ### 48
< queue from 4
`, "\n")
	if got := render(c, 28, true); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestUnknownAndFailedCells(t *testing.T) {
	c := New([]string{"herd", "queue"}, []int{2})
	c.Set(2, 1, Failed)
	if got, want := render(c, 48, false), "     n  herd                queue\n     2  ~                   x failed"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestOnlyTheCheapestBarIsGreen(t *testing.T) {
	for _, c := range []struct {
		counts []int
		green  int // -1 for none
	}{
		{[]int{20, 30}, 0}, {[]int{30, 20}, 1}, {[]int{30, 20, 10}, 2}, {[]int{20, Stuck}, 0},
		{[]int{20, 20}, -1}, {[]int{20, Unknown}, -1}, {[]int{20, Failed}, -1},
	} {
		r := &row{counts: c.counts}
		for column, count := range c.counts {
			if isGreen := r.barRole(column) == look.Holder; count >= 0 && isGreen != (column == c.green) {
				t.Errorf("%v: bar %d is green: %v", c.counts, column, isGreen)
			}
		}
	}
}
