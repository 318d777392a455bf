package player

import (
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// faultMenuKeys opens the fault picker, previews several faults and closes it.
var faultMenuKeys = []string{"f", " ", "down", " ", "right", " ", "end", " ", "esc"}

// BenchmarkFaultMenu measures a key in the fault picker, including its background work, halfway through each lesson.
func BenchmarkFaultMenu(b *testing.B) {
	for _, lesson := range scenarios.Names() {
		b.Run(lesson, func(b *testing.B) {
			m := halfway(uitest.Record(b, lesson))
			for b.Loop() {
				for _, key := range faultMenuKeys {
					runCmd(m, m.Update(uitest.Key(key)))
					m.View()
				}
			}
			b.ReportMetric(b.Elapsed().Seconds()*1e3/float64(b.N*len(faultMenuKeys)), "ms/key")
		})
	}
}

// BenchmarkFaultMenuCrowd measures how long a key in the fault picker blocks the interface with a thousand clients. It
// excludes the background work.
func BenchmarkFaultMenuCrowd(b *testing.B) {
	m := halfway(uitest.Record(b, "queue", "n", "1000"))
	for b.Loop() {
		for _, key := range faultMenuKeys {
			cmd := m.Update(uitest.Key(key))
			m.View()
			b.StopTimer()
			runCmd(m, cmd)
			b.StartTimer()
		}
	}
	b.ReportMetric(b.Elapsed().Seconds()*1e3/float64(b.N*len(faultMenuKeys)), "ms/key")
}

func halfway(rec *scenarios.Recording) *Model {
	m := New(rec, Options{NoQuiz: true})
	m.SetSize(80, 24)
	m.currentBranch().seekStep(m.currentBranch().steps.count() / 2)
	return m
}

// BenchmarkMoveWithHundredClients measures the time from a key to its frame, including the background work, for the keys that
// open the menu and make a move.
func BenchmarkMoveWithHundredClients(b *testing.B) {
	for _, lesson := range []string{"queue", "herd"} {
		rec := uitest.Record(b, lesson, "n", "100")
		for _, keys := range [][]string{{"f"}, {"f", "c"}, {"f", "g"}, {"f", "n"}, {"f", "S"}} {
			b.Run(lesson+"/"+strings.Join(keys, ""), func(b *testing.B) {
				for b.Loop() {
					b.StopTimer()
					m := New(rec, Options{NoQuiz: true})
					m.SetSize(80, 24)
					m.GoToStep(readyStep(rec) + 1)
					m.View()
					for i, key := range keys {
						if i == len(keys)-1 {
							b.StartTimer()
						}
						runCmd(m, m.Update(uitest.Key(key)))
						m.View()
					}
				}
			})
		}
	}
}
