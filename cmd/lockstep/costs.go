package main

import (
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"

	"lockstep/internal/costs"
	"lockstep/trace/story"
)

// printCosts writes the table, a chart of it, and which lock is cheaper from which size on.
func printCosts(w io.Writer, c *costs.Table) {
	paint := newPainter()
	width := 10
	for _, name := range c.Scenarios {
		width = max(width, len(name)+2)
	}
	fmt.Fprintf(w, "Requests and watch events for n clients to acquire the lock once each\n\n")
	fmt.Fprintf(w, "%7s", "n")
	for _, name := range c.Scenarios {
		fmt.Fprintf(w, "  %*s %9s", width, name, "events")
	}
	fmt.Fprintln(w)
	for _, r := range c.Rows {
		fmt.Fprintf(w, "%7d", r.N)
		for _, k := range r.Costs {
			fmt.Fprintf(w, "  %*d %9d", width, k.Requests, k.WatchEvents)
		}
		fmt.Fprintln(w)
	}
	fmt.Fprintln(w)
	printChart(w, c, paint)
	fmt.Fprintln(w)
	for _, x := range c.Crossovers {
		switch {
		case x.Stuck != nil:
			verb := "leaves"
			if len(x.Stuck) > 1 {
				verb = "leave"
			}
			fmt.Fprintf(w, "%s %s clients waiting forever, so the costs cannot be compared.\n",
				paint.bad(story.List(x.Stuck)), verb)
		case x.Cheaper != "":
			other := x.From
			if other == x.Cheaper {
				other = x.To
			}
			fmt.Fprintf(w, "%s needs no more requests than %s at any size shown.\n", paint.good(x.Cheaper), other)
		default:
			fmt.Fprintf(w, "With %d or more clients, %s needs fewer requests than %s.\n", x.N, paint.good(x.To), x.From)
		}
	}
}

// chartWidth is how many cells the longest bar takes.
const chartWidth = 48

// printChart draws a bar for each scenario at each size, all to one scale.
func printChart(w io.Writer, c *costs.Table, paint painter) {
	most, name := 1, 0
	for _, r := range c.Rows {
		for _, k := range r.Costs {
			most = max(most, k.Requests)
		}
	}
	for _, s := range c.Scenarios {
		name = max(name, len(s))
	}
	fmt.Fprintln(w, "requests")
	for _, r := range c.Rows {
		for i, k := range r.Costs {
			n := ""
			if i == 0 {
				n = strconv.Itoa(r.N)
			}
			bar := paint.line([]story.Sort{story.Bad, story.Hold, story.Event, story.Wait}[i%4], bar(float64(k.Requests)/float64(most)))
			fmt.Fprintf(w, "%7s  %-*s %s %d\n", n, name, c.Scenarios[i], bar, k.Requests)
		}
	}
}

// bar draws a part of the chart's width in eighths of a cell.
func bar(part float64) string {
	eighths := int(math.Round(part * chartWidth * 8))
	b := strings.Repeat("█", eighths/8)
	if rest := eighths % 8; rest > 0 || b == "" {
		b += string([]rune("▏▏▎▍▌▋▊▉")[rest])
	}
	return b
}
