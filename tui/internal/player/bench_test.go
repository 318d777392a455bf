package player

import (
	"runtime"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// BenchmarkKeys measures Update and View in a run of a thousand clients and millions of events.
func BenchmarkKeys(b *testing.B) {
	tier.Slow(b)
	rec := uitest.Record(b, "herd", "n", "1000")
	var memory runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&memory)
	b.Logf("%d events, %d steps, %d MB", rec.Trace.Len(), len(rec.Beats), memory.HeapAlloc>>20)
	for _, c := range []struct {
		name  string
		start int // starting position, as a percentage of the run
		keys  []string
	}{
		{"next from 1%", 1, []string{"right"}},
		{"next from 10%", 10, []string{"right"}},
		{"next from 25%", 25, []string{"right"}},
		{"next from 50%", 50, []string{"right"}},
		{"next from 75%", 75, []string{"right"}},
		{"next from 95%", 95, []string{"right"}},
		{"back", 50, []string{"left"}},
		{"message", 50, []string{">", "<"}},
		{"landmark", 10, []string{"n", "N"}},
		{"ends", 0, []string{"end", "home"}},
		{"middle", 0, []string{"home", "end", "left"}},
	} {
		b.Run(c.name, func(b *testing.B) { benchKeys(b, rec, c.start, c.keys) })
	}
}

// BenchmarkRedisPolling is like BenchmarkKeys, for a thousand clients that poll one Redis key.
func BenchmarkRedisPolling(b *testing.B) {
	tier.Slow(b)
	s, err := scenarios.Parse("crowd.yaml", []byte("title: A crowd\nchapter: Mine\ngoal: All want one key.\n"+
		"processes: 1000\nlock: redis\nscript:\n  - start: all\n"))
	if err != nil {
		b.Fatal(err)
	}
	plan, err := s.Bind(nil)
	if err != nil {
		b.Fatal(err)
	}
	rec, err := scenarios.Record(b.Context(), plan, 1, nil, nil)
	if err != nil {
		b.Fatal(err)
	}
	benchKeys(b, rec, 50, []string{"right", "left"})
}

func benchKeys(b *testing.B, rec *scenarios.Recording, percent int, keys []string) {
	m := New(rec, Options{NoQuiz: true})
	m.SetSize(160, 50)
	steps := m.currentBranch().steps
	m.currentBranch().seekStep(steps.count() * percent / 100)
	for i := 0; b.Loop(); i++ {
		m.Update(uitest.Key(keys[i%len(keys)]))
		if m.View() == "" {
			b.Fatal("no screen")
		}
	}
	b.ReportMetric(b.Elapsed().Seconds()*1e3/float64(b.N), "ms/key")
}
