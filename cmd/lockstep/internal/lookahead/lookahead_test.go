package lookahead

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"pgregory.net/rapid"
)

type sampleTask struct {
	duration time.Duration
	bytes    int
	adds     int // to the premise of all later tasks
}

// An outcome is what a run of sample tasks has done.
type outcome struct {
	results   []int
	elapsed   time.Duration
	peakBytes int // of the attempts that were not canceled
	err       error
}

var errNegative = errors.New("negative task")

// runSample runs tasks in virtual time. The result of each is its premise, and a task that adds a negative number fails.
func runSample(t *testing.T, tasks []sampleTask, workers, memory int) (o outcome) {
	synctest.Test(t, func(t *testing.T) {
		sum := 0
		s := Sequence[int, int]{Tasks: len(tasks), Workers: workers, Memory: memory}
		s.Premise = func(int) int { return sum }
		s.Try = func(ctx context.Context, i, premise int, a *Attempt) (int, error) {
			a.Uses(tasks[i].bytes)
			a.ledger.mu.Lock()
			o.peakBytes = max(o.peakBytes, a.ledger.total())
			a.ledger.mu.Unlock()
			select {
			case <-ctx.Done():
				return -1, nil // as a search that reports only a doubt
			case <-time.After(tasks[i].duration):
			}
			if tasks[i].adds < 0 {
				return 0, errNegative
			}
			return premise, nil
		}
		s.Accept = func(i, result int) {
			o.results = append(o.results, result)
			sum += tasks[i].adds
		}
		start := time.Now()
		o.err = s.Run(t.Context())
		o.elapsed = time.Since(start)
	})
	return o
}

func TestResultsAreThoseOfOneWorker(t *testing.T) {
	const memory = 10
	task := rapid.Custom(func(t *rapid.T) sampleTask {
		return sampleTask{
			duration: time.Duration(rapid.IntRange(1, 9).Draw(t, "seconds")) * time.Second,
			bytes:    rapid.IntRange(0, memory).Draw(t, "bytes"),
			adds:     rapid.SampledFrom([]int{0, 0, 0, 0, 0, 1, 2, -1}).Draw(t, "adds"),
		}
	})
	for seed := range 300 {
		tasks := rapid.SliceOfN(task, 1, 12).Example(seed)
		want := runSample(t, tasks, 1, memory)
		got := runSample(t, tasks, 2+seed%4, memory)
		if !slices.Equal(got.results, want.results) || got.err != want.err {
			t.Fatalf("%v: got %v and %v, want %v and %v", tasks, got.results, got.err, want.results, want.err)
		}
		if got.peakBytes > memory || got.elapsed > want.elapsed {
			t.Fatalf("%v: took %d bytes and %v, want at most %d and %v", tasks, got.peakBytes, got.elapsed, memory, want.elapsed)
		}
	}
}

func TestWorkersShareTheTasksThatFitInMemory(t *testing.T) {
	tasks := slices.Repeat([]sampleTask{{duration: time.Second, bytes: 6}}, 6)
	for memory, want := range map[int]time.Duration{0: 2 * time.Second, 18: 2 * time.Second, 10: 6 * time.Second, 5: 6 * time.Second} {
		if got := runSample(t, tasks, 3, memory); got.elapsed != want || !slices.Equal(got.results, make([]int, 6)) {
			t.Errorf("memory %d: got %v in %v, want six zeros in %v", memory, got.results, got.elapsed, want)
		}
	}
}

func TestCancellationEndsAllAttempts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		var ended, endedAsNext atomic.Int32
		s := Sequence[bool, bool]{Tasks: 3, Workers: 3, Premise: func(int) bool { return true }}
		s.Try = func(ctx context.Context, _ int, _ bool, a *Attempt) (bool, error) {
			<-ctx.Done()
			ended.Add(1)
			if a.IsNext() {
				endedAsNext.Add(1)
			}
			return false, ctx.Err()
		}
		s.Accept = func(task int, _ bool) { t.Errorf("task %d was accepted", task) }
		if err := s.Run(ctx); !errors.Is(err, context.DeadlineExceeded) || ended.Load() != 3 || endedAsNext.Load() != 1 {
			t.Errorf("got %v after %d attempts, %d of them next; want the deadline, 3 and 1", err, ended.Load(), endedAsNext.Load())
		}
	})
}
