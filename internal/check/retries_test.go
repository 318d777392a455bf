package check

import (
	"context"
	"testing"
	"time"

	"lockstep/scenarios"
)

func TestTokensKeepClientsInterchangeable(t *testing.T) {
	o := Options{Budget: Budget{Crash: 1}, MostStates: 50_000}
	plain, marked := mustSearch(t, builtInPlan(t, "queue", 4), o), mustSearch(t, builtInPlan(t, "queue-marked", 4), o)
	if !marked.Holds() || marked.States > 2*plain.States {
		t.Errorf("queue-marked: %s after %d states; queue has %d states", marked.Status(), marked.States, plain.States)
	}
}

// Random runs would hide a search that wrongly ignores the contents of a dict or list.
func TestSearchSeesContainersThatDecide(t *testing.T) {
	for _, name := range []string{"dict-decides", "dict-values", "dict-computed-key", "log-decides", "log-alias", "log-join",
		"table-decides", "table-alias", "table-nested", "table-index", "table-length"} {
		p, err := recipePlan(readBase(t, "retries/"+name).Inlined(), 2)
		if err != nil {
			t.Fatal(err)
		}
		if r := mustSearch(t, p, Options{MostStates: 5000}); r.Mistake == nil {
			t.Errorf("%s: %s", name, r.Verdict(p))
		}
	}
}

// A backoff that the states omit must keep the value with which its state was first reached. If it grew with every visit,
// it would exceed the limit of pause.
func TestIgnoredDelaysDoNotGrow(t *testing.T) {
	p, err := recipePlan(readBase(t, "retries/parsed-numbers").Inlined(), 2)
	if err != nil {
		t.Fatal(err)
	}
	if r := mustSearch(t, p, Options{Budget: Budget{Restart: 1}}); !r.Holds() {
		t.Error(r.Verdict(p))
	}
}

// expiringContext is always close to its deadline but is never done, so only the search runs out of time.
type expiringContext struct{ context.Context }

func (expiringContext) Deadline() (time.Time, bool) { return time.Now().Add(time.Millisecond), true }

func TestRandomRunsFollowASearchThatRunsOutOfTime(t *testing.T) {
	out, err := Run(expiringContext{t.Context()}, [][]*scenarios.Plan{{builtInPlan(t, "queue", 9)}}, Options{Budget: Budget{LostReply: 1}})
	if err != nil {
		t.Fatal(err)
	}
	if out.Mistake == nil {
		t.Errorf("got %s after %d runs, want the deadlock after a lost reply", out.Status(), out.Runs)
	}
}

// BenchmarkTokens reports how much longer the search takes for a queue whose znodes are named with unique().
func BenchmarkTokens(b *testing.B) {
	var elapsed [2]time.Duration
	for b.Loop() {
		for i, name := range []string{"queue", "queue-marked"} {
			p, start := builtInPlan(b, name, 6), time.Now()
			if r, err := Search(b.Context(), p, Options{Budget: Budget{Crash: 1}}); err != nil || !r.Holds() {
				b.Fatal(name, r, err)
			}
			elapsed[i] += time.Since(start)
		}
	}
	b.ReportMetric(float64(elapsed[1])/float64(elapsed[0]), "marked/queue")
}
