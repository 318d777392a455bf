package screenlaws

import (
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace"
)

var traceFiles = flag.String("screenlaws.traces", "", "also check the trace files that match this `pattern`")

func checkLaws(t *testing.T, rec *scenarios.Recording) {
	t.Helper()
	if err := Err(rec); err != nil {
		t.Error(err)
	}
	if v := rec.Result.Verdict; v != nil && !v.IsTimed() {
		return // the simulator has ordered its events, and no screen shows it before its end
	}
	if err := ErrWhileRecording(rec, sampleEvents(t, rec)); err != nil {
		t.Error(err)
	}
}

// longRun is the number of events above which a run is slow to check, because each moment costs a reading of the whole run.
const longRun = 1000

// sampleEvents returns the numbers of a run's events, or a sample if the run is long.
func sampleEvents(t *testing.T, rec *scenarios.Recording) []int {
	all := tier.Range(0, rec.Trace.Len()-1)
	if len(all) <= longRun {
		return all
	}
	return tier.Sample(t, longRun/4, all, t.Name())
}

func TestRecordedRuns(t *testing.T) {
	for _, name := range fixture.RealTraceNames(t) {
		t.Run(name, func(t *testing.T) {
			rec := fixture.OpenRealTrace(t, name)
			if rec.Trace.Len() > longRun {
				tier.Slow(t)
			}
			checkLaws(t, rec)
		})
	}
	names, err := filepath.Glob(*traceFiles)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		t.Run(filepath.Base(name), func(t *testing.T) {
			file, err := os.Open(name)
			if err != nil {
				t.Fatal(err)
			}
			defer file.Close()
			rec, err := scenarios.OpenTrace(file)
			if err != nil {
				t.Fatal(err)
			}
			checkLaws(t, rec)
		})
	}
}

func TestSimulatedLessons(t *testing.T) {
	for _, name := range scenarios.Names() {
		rec, err := scenarios.Record(t.Context(), fixture.LessonPlan(t, name), 1, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		if err := Err(rec); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func keepOneNotification(s *screen) {
	first := slices.IndexFunc(s.picture.Messages, func(m scene.Message) bool { return m.Notification })
	s.picture.Messages = s.picture.Messages[:first+1]
}

// changeServers returns a function that applies a change to each server of a picture.
func changeServers(change func(*scene.Server)) func(*screen) {
	return func(s *screen) {
		for i := range s.picture.Servers {
			change(&s.picture.Servers[i])
		}
	}
}

func replaceRole(old, new trace.ServerRoleKind) func(*screen) {
	return changeServers(func(s *scene.Server) {
		if s.Role == old {
			s.Role = new
		}
	})
}

func omitFacts(kinds ...*fact.Kind) func(*screen) {
	return func(s *screen) {
		s.facts = slices.DeleteFunc(s.facts, func(f fact.Fact) bool { return slices.Contains(kinds, f.Kind) })
	}
}

func TestLawsRejectFalseScreens(t *testing.T) {
	for _, c := range []struct {
		run     string
		falsify func(*screen)
		want    string
	}{
		{"herd", keepOneNotification, "is notified in the text"},
		{"herd", keepOneNotification, "some notifications of a write"},
		{"herd", func(s *screen) { s.picture.Notifications = 0 }, "the total grows by 0"},
		{"herd", func(s *screen) { s.picture.Release = &scene.Cost{Notifications: 1} }, "costs 1 notifications"},
		{"herd", func(s *screen) { s.picture.Entries = []scene.Entry{{Path: "/lock/lock-node"}} }, "the text deletes"},
		{"herd", func(s *screen) { s.picture.Requests++ }, "but the calls add up to"},
		{"herd", func(s *screen) { s.seen = s.cursor.N() }, "which is no new request"},
		{"children", func(s *screen) { s.picture.Entries = nil }, "the text creates"},
		{"crash-leader", replaceRole(trace.Looking, trace.Following), "there is no leader"},
		{"crash-leader", omitFacts(fact.WinsElection), "takes over in the picture"},
		{"redis-failover", omitFacts(fact.Promoted), "takes over in the picture"},
		{"redis-failover", func(s *screen) { s.picture.Clients[0].State = scene.Holding }, "loses its key in the text"},
		{"crash-leader", replaceRole(trace.Leading, trace.NoServerRole), "becomes the leader in the text"},
		{"crash-leader", func(s *screen) { s.picture.Servers[0].Note = "" }, "has no note"},
	} {
		var violations []string
		visitScreens(fixture.OpenRealTrace(t, c.run), 0, func(_ int, s *screen) {
			c.falsify(s)
			violations = append(violations, s.violations()...)
		})
		if all := strings.Join(violations, "\n"); !strings.Contains(all, c.want) {
			t.Errorf("%s: got no violation with %q, but:\n%s", c.run, c.want, all)
		}
	}
}
