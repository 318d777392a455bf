package compare

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/chart"
	"lockstep/internal/presentation/releasecost"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// limitedServers stands in for real servers that accept up to 60 clients. It answers with recorded runs.
type limitedServers struct {
	t        *testing.T
	recorded []int
}

func (s *limitedServers) record(_ context.Context, p *scenarios.Plan) (*scenarios.Recording, error) {
	if len(p.Processes) > 60 {
		return nil, chart.RefusedError{Err: errors.New("maxClientCnxns")}
	}
	s.recorded = append(s.recorded, len(p.Processes))
	return fixture.OpenRealTrace(s.t, fmt.Sprintf("%s-%d", p.Scenario.Name(), len(p.Processes))), nil
}

func (s *limitedServers) open(t *testing.T) *driver {
	s.t = t
	d := openCharted(t, 80, 24, fixture.OpenRealTrace(t, "herd"), fixture.OpenRealTrace(t, "queue"))
	d.opts.RecordReal = s.record
	return d.finishWork().press("G")
}

func TestRealRunsRepeatOnTheirServers(t *testing.T) {
	var servers limitedServers
	d := servers.open(t)
	d.press("r").wantText("real servers", "420 in total", "r try 100 clients").wantNoText("simulated")
	if want := []int{20, 20}; !slices.Equal(servers.recorded, want) {
		t.Errorf("the servers ran %v clients, want %v", servers.recorded, want)
	}
	d.press("r").wantText("maxClientCnxns", "420 in total", "r try 5 clients")
}

func TestSizeRefusedInChartIsNotOffered(t *testing.T) {
	d := new(limitedServers).open(t).press("r")
	d.Update(measurementMsg{model: d.Model, clients: 80, err: chart.RefusedError{Err: errors.New("maxClientCnxns")}})
	d.wantText("too many connections", "r try 5 clients")
}

func TestSimulatorDoesNotStandInForRealRun(t *testing.T) {
	d := openCharted(t, 80, 24, fixture.OpenRealTrace(t, "herd"), uitest.Record(t, "queue")).finishWork()
	d.press("G").wantText("real and simulated", "simulated: messages").wantNoText("r try")
}

func TestCostOfRealReleaseHasAllNotifications(t *testing.T) {
	d := openCharted(t, 80, 24, fixture.OpenRealTrace(t, "herd"), fixture.OpenRealTrace(t, "queue")).finishWork()
	releases := releasecost.Releases(d.left.rec.Trace)
	counts := map[int]bool{}
	for n := releases[0] + 1; n <= releases[1]; n++ {
		counts[d.left.releaseCost(n).Notifications] = true
	}
	if want := map[int]bool{0: true, 4: true}; !maps.Equal(counts, want) {
		t.Errorf("the first release costs %v notifications in turn, want %v", counts, want)
	}
}

func TestSummaryNamesTheRealServers(t *testing.T) {
	for _, lesson := range []string{"queue", "crash-ephemeral"} { // ranked against the herd, and not
		herd, other := fixture.OpenRealTrace(t, "herd"), fixture.OpenRealTrace(t, lesson)
		herd.Result.ServerVersion = "ZooKeeper 3.8.0"
		other.Result.ServerVersion = "ZooKeeper 3.8.0"
		for _, d := range []*driver{openCharted(t, 80, 24, herd, other), open(t, herd, other, Options{NoQuiz: true})} {
			if screen := d.finishWork().press("G").screen(); strings.Count(unwrap(screen), "Servers:ZooKeeper3.8.0.") != 1 {
				t.Errorf("the summary does not name the servers once:\n%s", screen)
			}
		}
	}
}
