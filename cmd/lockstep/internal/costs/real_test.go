package costs

import (
	"strings"
	"testing"

	"lockstep/trace"
)

// measureReal returns a table of real runs that match the simulator. Only the largest are timed.
func measureReal(t *testing.T) *Table {
	table := measure(t, nil, "a", "b")
	for _, r := range table.Rows {
		for i, simulated := range r.Costs {
			r.Costs[i].Real = &Measurement{Servers: []string{"ZooKeeper 3.8.0"}, Bytes: r.N * (500 - 400*i), Simulated: &simulated}
		}
	}
	table.Rows[2].Costs[0].Real.ReleasesMS = 2671
	table.Rows[2].Costs[1].Real.ReleasesMS = 472
	return table
}

func wantParts(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("missing %q in:\n%s", part, text)
		}
	}
}

func TestRealTable(t *testing.T) {
	table := measureReal(t)
	wantParts(t, textOf(t, table, 80), "Measured on ZooKeeper 3.8.0. 6 of 6 rows match", " 1000000 ", "times as many bytes as b",
		"With 2000 clients, from the first release to the last, a took 2.7 s and b took 0.47 s.")
	wantParts(t, written(t, table.WriteMarkdown), "| bytes |\n| ---: | --- | ---: | ---: | ---: | ---: |\n", "6 of 6 rows", "2.7 s")
	wantParts(t, written(t, table.WriteSVG), "ZooKeeper 3.8.0")
}

func TestRealTableNamesEachDifference(t *testing.T) {
	table := measureReal(t)
	table.Rows[0].Costs[0].Real.Simulated = nil
	table.Rows[1].Costs[1].Real.Simulated.WatchEvents = 9
	wantParts(t, textOf(t, table, 80), "4 of 6 rows match", "a with n = 2: the simulated run failed.",
		"b with n = 10: in the simulator, requests = 50, notifications = 9")
}

func TestRealTableOmitsWhatWasNotMeasured(t *testing.T) {
	table := measureReal(t)
	for _, c := range table.runs() {
		*c.Real = Measurement{Simulated: c.Real.Simulated}
	}
	text := textOf(t, table, 80)
	wantParts(t, text, "do not report their version")
	if strings.Contains(text, "bytes") || strings.Contains(text, "took") {
		t.Errorf("want neither bytes nor times:\n%s", text)
	}
}

func TestRealCSVOnlyAppendsColumns(t *testing.T) {
	simulated := strings.Fields(written(t, measure(t, nil, "a", "b").WriteCSV))
	wantParts(t, written(t, measureReal(t).WriteCSV),
		simulated[0]+",bytes,releases_ms,matches_simulator,servers\n",
		simulated[1]+",1000,,true,ZooKeeper 3.8.0\n",
		simulated[6]+",200000,472,true,ZooKeeper 3.8.0\n")
}

func TestOnlyLargeRunsAreTimed(t *testing.T) {
	landmarks := []trace.Landmark{{At: 1e9, Kind: trace.AcquiredMark}, {At: 2e9, Kind: trace.ReleasedMark}, {At: 5e9, Kind: trace.ReleasedMark}}
	for clients, want := range map[int]int64{99: 0, 100: 3000} {
		if got := ReleasesMS(clients, landmarks); got != want {
			t.Errorf("%d clients: %d ms, want %d", clients, got, want)
		}
	}
}
