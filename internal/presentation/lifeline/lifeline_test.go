package lifeline_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/presentation/keystep"
	"lockstep/internal/presentation/lifeline"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

func recordSource(t *testing.T, source string) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte(source))
	if err != nil {
		t.Fatal(err)
	}
	return uitest.RecordScenario(t, s)
}

// after returns a cursor just after the first event of a kind.
func after(t *testing.T, rec *scenarios.Recording, kind trace.EventKind) *trace.Cursor {
	t.Helper()
	c := rec.Trace.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if e.Kind == kind {
			return c
		}
	}
	t.Fatalf("the run has no event of kind %v", kind)
	return nil
}

// describe lists the marks of each row, except for requests. A forecast is in parentheses.
func describe(s *lifeline.Strip) (rows []string) {
	for _, row := range s.Rows {
		parts := []string{row.Name + ":"}
		for _, m := range row.Marks {
			switch text := fmt.Sprint(m.Kind, "@", m.At.Milliseconds()/1000); {
			case m.IsForecast:
				parts = append(parts, "("+text+")")
			case m.Kind != lifeline.Contact:
				parts = append(parts, text)
			}
		}
		rows = append(rows, strings.Join(append(parts, row.Status), " "))
	}
	return rows
}

func TestStrips(t *testing.T) {
	for _, test := range []struct {
		name, lesson string
		after        trace.EventKind
		hideFuture   bool
		want         []string
	}{
		{"forecast", "crash-ephemeral", trace.Fault, false, []string{
			"c1: keepalive@3 crash@4 (timeout@9) (expiry@10) silent for 1.02 s",
			"c2: keepalive@3 heard 1.02 s ago",
		}},
		{"before a question", "crash-ephemeral", trace.Fault, true, []string{
			"c1: keepalive@3 crash@4 silent for 1.02 s",
			"c2: keepalive@3 heard 1.02 s ago",
		}},
		{"expiry", "session-expiry", trace.Expired, true, []string{
			"c1: keepalive@3 partition@4 timeout@9 expiry@10 expired at 10 s",
			"c2: keepalive@3 keepalive@5 keepalive@7 keepalive@9 heard 991 ms ago",
		}},
		{"restart", "former-session", trace.Expired, false, []string{
			"c1 old: crash@1 timeout@6 expiry@8 expired at 8 s",
			"c1 new: keepalive@4 keepalive@6 heard 1.98 s ago",
		}},
		{"lease", "watchdog", trace.Expired, false, []string{
			"c1: keepalive@50 keepalive@60 pause@60 expiry@90 expired at 90.014 s",
			"c2: set 0 ms ago",
		}},
	} {
		t.Run(test.name, func(t *testing.T) {
			rec := uitest.Record(t, test.lesson)
			strip := lifeline.Of(rec).At(after(t, rec, test.after), lifeline.Options{Rows: 2, HideFuture: test.hideFuture})
			if got := describe(strip); !slices.Equal(got, test.want) {
				t.Errorf("got  %q\nwant %q", got, test.want)
			}
		})
	}
}

// A timeout that ends just after a check looks as if that check had missed it.
func TestLessonsTimeOutHalfATickBeforeTheCheck(t *testing.T) {
	const roundTrips = 10 * time.Millisecond // before the holder's heartbeats begin
	isWait := func(s lifeline.Span) bool { return s.Kind == lifeline.Tick }
	for _, args := range [][]string{{"crash-ephemeral"}, {"crash-persistent"}, {"session-expiry"}, {"gc-pause"}, {"gc-pause", "fenced", "true"}} {
		rec := uitest.Record(t, args[0], args[1:]...)
		spans := lifeline.Of(rec).At(after(t, rec, trace.Expired), lifeline.Options{Rows: 1}).Rows[0].Spans
		wait := spans[slices.IndexFunc(spans, isWait)]
		if got, want := wait.To.Sub(wait.From), rec.Tick()/2; (got - want).Abs() > roundTrips {
			t.Errorf("%v: the timeout ends %v before the check, want %v", args, got, want)
		}
	}
}

func TestBothHoldersCrashAtTheSameTime(t *testing.T) {
	for _, params := range [][]string{nil, {"n", "2"}, {"timeout", "10s"}} {
		crashTime := func(lesson string) trace.Time {
			return after(t, uitest.Record(t, lesson, params...), trace.Fault).State().At
		}
		if ephemeral, persistent := crashTime("crash-ephemeral"), crashTime("crash-persistent"); ephemeral != persistent {
			t.Errorf("with %v, the holders crash at %v and %v", params, ephemeral, persistent)
		}
	}
}

func TestRunsWithoutLifelines(t *testing.T) {
	for lesson, reason := range map[string]string{
		"herd":            "no timeout matters",
		"leader-failover": "an election restarts the timeouts",
		"redlock-pause":   "each master has its own lease",
	} {
		if lifeline.Of(uitest.Record(t, lesson)) != nil {
			t.Errorf("%s has lifelines, although %s", lesson, reason)
		}
	}
	if lifeline.Of(uitest.RecordEdition(t, "last-check", 2)) != nil {
		t.Error("edition 2 of last-check has lifelines, although its expiry is forced")
	}
}

const shortPause = `
processes: [billing, reports]
lock: queue
world: {timeout: 30s, tick: 3s}
script:
  - start: billing
  - until: billing holds
  - start: reports
  - wait: 11s
  - pause: billing
  - wait: 15s
  - resume: billing
  - wait: 1s
  - say: done
  - pause: zk
  - wait: 1s
  - stop: true
`

func TestSurvivedSilence(t *testing.T) {
	rec := recordSource(t, shortPause)
	strip := lifeline.Of(rec).At(after(t, rec, trace.Say), lifeline.Options{Rows: 2})
	row := strip.Rows[0]
	if row.Alarm || len(row.Spans) != 2 || row.Spans[1].Labels[0] != "silent for 16.0 s" {
		t.Errorf("the row is %+v", row)
	}
}

func TestServerFaultEndsTheLifelines(t *testing.T) {
	rec := recordSource(t, shortPause)
	c := rec.Trace.Cursor()
	c.Seek(rec.Trace.Len())
	if strip := lifeline.Of(rec).At(c, lifeline.Options{Rows: 2}); len(strip.Rows) > 0 || !strings.Contains(strip.Text(), "server's fault") {
		t.Errorf("the strip is %+v", strip)
	}
}

func TestTimeoutStartsWhenTheLeaderHears(t *testing.T) {
	rec := uitest.Record(t, "session-expiry", "servers", "3")
	spans := lifeline.Of(rec).At(after(t, rec, trace.Expired), lifeline.Options{Rows: 2}).Rows[0].Spans
	if len(spans) != 4 || spans[1].Labels[0] != "to the leader" || spans[1].To != spans[2].From {
		t.Errorf("the spans are %+v", spans)
	}
}

func TestEndingShowsTheSessionThatItNames(t *testing.T) {
	rec, _, err := scenarios.OpenLink(t.Context(), "lesson=queue,move=104+do+crash+c1,move=106+do+crash+c5,move=155+do+finish", nil)
	if err != nil {
		t.Fatal(err)
	}
	c := rec.Trace.Cursor()
	c.Seek(keystep.Of(rec).Events.End)
	if got := lifeline.Of(rec).At(c, lifeline.Options{Rows: 2}).Rows; got[0].Name != "c1" || got[1].Name != "c2" {
		t.Errorf("got the lifelines of %s and %s, want c1 and c2", got[0].Name, got[1].Name)
	}
}
