package chart

import (
	"math/rand/v2"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/releasecost"
	"lockstep/internal/repotest/uitest"
)

func runOf(requests ...int) *releasecost.Run {
	r := &releasecost.Run{}
	for i, n := range requests {
		r.Bars = append(r.Bars, releasecost.Bar{Release: i + 1, Requests: n})
		r.Total.Requests += n
	}
	return r
}

// heightOf returns the number of lines that have a part of a bar.
func heightOf(lines []string) (h int) {
	for _, line := range lines {
		if strings.ContainsAny(line, "▁▂▃▄▅▆▇█") {
			h++
		}
	}
	return h
}

// Rising bars must stay beneath the totals, so falling ones beside them give up the same lines.
func TestChartsShareScale(t *testing.T) {
	l := uitest.PlainLook(false)
	falling, rising, flat := runOf(8, 4, 1), runOf(1, 4, 8), runOf(2, 2, 2)
	for r, want := range map[*releasecost.Run]int{falling: 8, rising: 8, flat: 2} {
		if lines := (ReleaseBars{Run: r}).Box(l, 40, 14, falling, rising, flat); heightOf(lines) != want {
			t.Errorf("want bars of %d lines:\n%s", want, uitest.Text(lines))
		}
	}
}

func TestAnyChartFits(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 1))
	for _, language := range i18n.Languages() {
		t.Run(language, func(t *testing.T) {
			defer i18n.Use(language)()
			for range 200 {
				requests := make([]int, 1+rng.IntN(1<<rng.IntN(11)))
				for i := range requests {
					requests[i] = rng.IntN(2000)
				}
				c := ReleaseBars{Name: "herd", Run: runOf(requests...), Hidden: rng.IntN(len(requests) + 1)}
				w, h := MinBarsWidth+rng.IntN(60), MinBarsHeight+rng.IntN(12)
				text := strings.Join(c.Box(uitest.TruncationLook(), w, h), "\n")
				uitest.CheckSize(t, text, w, h)
				if strings.Contains(text, uitest.TruncationMark) || !strings.Contains(text, c.Run.TotalLabel(c.played())) {
					t.Fatalf("text is cut:\n%s", text)
				}
			}
		})
	}
}
