package scenarios

import (
	"context"
	"fmt"
	"strconv"
	"testing"
)

// benchmarkRun reports the speed of a lesson in messages (requests, replies and watch events) per second.
func benchmarkRun(b *testing.B, name string, n int, keep bool) {
	s, err := Lesson(name)
	if err != nil {
		b.Fatal(err)
	}
	p, err := s.Bind(map[string]string{"n": strconv.Itoa(n)})
	if err != nil {
		b.Fatal(err)
	}
	b.ReportAllocs()
	messages, bytes, events := 0, 0, 0
	for b.Loop() {
		world, err := Simulate(p.Setup(1, keep))
		if err != nil {
			b.Fatal(err)
		}
		r, err := Run(context.Background(), p, world, 1)
		if err != nil || !r.OK() {
			b.Fatal(r, err)
		}
		messages += r.Messages
		bytes += world.Trace().Bytes()
		events += world.Trace().Len()
		world.Close()
	}
	b.ReportMetric(float64(messages)/b.Elapsed().Seconds(), "msgs/s")
	if keep {
		b.ReportMetric(float64(bytes)/float64(events), "B/event")
	}
}

func BenchmarkRunCountOnly(b *testing.B) {
	for _, n := range []int{250, 500, 1000, 2000} {
		b.Run(fmt.Sprintf("herd/%d", n), func(b *testing.B) { benchmarkRun(b, "herd", n, false) })
	}
	for _, n := range []int{1000, 10000} {
		b.Run(fmt.Sprintf("queue/%d", n), func(b *testing.B) { benchmarkRun(b, "queue", n, false) })
	}
}

func BenchmarkRunKeepEvents(b *testing.B) {
	for _, n := range []int{250, 1000} {
		b.Run(fmt.Sprintf("herd/%d", n), func(b *testing.B) { benchmarkRun(b, "herd", n, true) })
	}
}
