package compare

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/releasecost"
	"lockstep/scenarios"
	"lockstep/tui/uitest"
)

// limitedServers stands in for real servers that accept up to 60 clients.
type limitedServers struct{ recorded []int }

func (s *limitedServers) record(ctx context.Context, p *scenarios.Plan) (*scenarios.Recording, error) {
	if len(p.Processes) > 60 {
		return nil, RefusedError{errors.New("maxClientCnxns")}
	}
	s.recorded = append(s.recorded, len(p.Processes))
	rec, err := scenarios.Record(ctx, p, 1, nil, nil)
	if err == nil {
		rec.Result.Backend = "zk"
	}
	return rec, err
}

func (s *limitedServers) lesson(t *testing.T, name string) *scenarios.Recording {
	rec, err := s.record(t.Context(), uitest.Record(t, name).Plan)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

func (s *limitedServers) open(t *testing.T) *driver {
	d := openCharted(t, 80, 24, s.lesson(t, "herd"), s.lesson(t, "queue"))
	d.opts.RecordReal = s.record
	return d.finishWork().press("G")
}

func TestRealRunsRepeatOnTheirServers(t *testing.T) {
	var servers limitedServers
	d := servers.open(t)
	d.press("r").wantText("real servers", "420 in total", "r try 100 clients").wantNoText("simulated")
	if want := []int{5, 5, 20, 20}; !slices.Equal(servers.recorded, want) {
		t.Errorf("the servers ran %v clients, want %v", servers.recorded, want)
	}
	d.press("r").wantText("maxClientCnxns", "420 in total", "r try 5 clients")
}

func TestSizeRefusedInChartIsNotOffered(t *testing.T) {
	d := new(limitedServers).open(t).press("r")
	d.Update(measurementMsg{model: d.Model, clients: 80, err: RefusedError{errors.New("maxClientCnxns")}})
	d.wantText("too many connections", "r try 5 clients")
}

func TestSimulatorDoesNotStandInForRealRun(t *testing.T) {
	d := openCharted(t, 80, 24, new(limitedServers).lesson(t, "herd"), uitest.Record(t, "queue")).finishWork()
	d.press("G").wantText("real and simulated", "linear scale, simulated").wantNoText("r try")
}

func TestCostSaysThatNotificationsAreToCome(t *testing.T) {
	d := new(limitedServers).open(t).press("g")
	releases := releasecost.Releases(d.left.rec.Trace)
	for n := releases[0] + 1; n <= releases[1]; n++ {
		d.left.cursor.Seek(n)
		line := d.costLines(d.left, 80)[0]
		if strings.Contains(line, "so far") == strings.Contains(line, "4 notifications") {
			t.Errorf("after %d events: %q", n, line)
		}
	}
}
