package lifeline_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/keystep"
	"lockstep/internal/presentation/lifeline"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/tui/uitest"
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
func after(t *testing.T, rec *scenarios.Recording, kind trace.Kind) *trace.Cursor {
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
		after        trace.Kind
		hideFuture   bool
		want         []string
	}{
		{"forecast", "crash-ephemeral", trace.Fault, false, []string{
			"c1: keepalive@2 crash@3 (timeout@8) (expiry@10) silent for 1.02 s",
			"c2: keepalive@2 heard 1.02 s ago",
		}},
		{"before a question", "crash-ephemeral", trace.Fault, true, []string{
			"c1: keepalive@2 crash@3 silent for 1.02 s",
			"c2: keepalive@2 heard 1.02 s ago",
		}},
		{"expiry", "session-expiry", trace.Expired, true, []string{
			"c1: keepalive@2 partition@3 timeout@8 expiry@10 expired at 10 s",
			"c2: keepalive@2 keepalive@4 keepalive@6 keepalive@8 heard 2.00 s ago",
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
	c.Seek(keystep.Of(rec).Events.N)
	if got := lifeline.Of(rec).At(c, lifeline.Options{Rows: 2}).Rows; got[0].Name != "c1" || got[1].Name != "c2" {
		t.Errorf("got the lifelines of %s and %s, want c1 and c2", got[0].Name, got[1].Name)
	}
}
