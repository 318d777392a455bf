package main

import (
	"encoding/csv"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/cmd/lockstep/internal/costs"
	"lockstep/internal/presentation/chart"
	"lockstep/internal/presentation/comparability"
	"lockstep/scenarios"
)

// compareOutput returns what compare prints for the given arguments.
func compareOutput(t *testing.T, args string) []byte {
	t.Helper()
	out, err := programCommand(t, strings.Fields("compare "+args)...).Output()
	if err != nil {
		t.Fatalf("compare %s: %v", args, err)
	}
	return out
}

// checkCompareCSV compares the columns that a CSV shares with the JSON. The language must not change them.
func checkCompareCSV(t *testing.T, args string, want []string) {
	t.Helper()
	records, err := csv.NewReader(strings.NewReader(string(compareOutput(t, args+" --format csv --lang zh")))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, record := range records {
		got = append(got, strings.Join(record[:6], ","))
	}
	want = append([]string{"n,scenario,requests,watch_events,messages,waiting"}, want...)
	if len(got) < 3 || !slices.Equal(got, want) {
		t.Errorf("compare %s: the CSV has %q, and the JSON %q", args, got, want)
	}
}

func TestCompareCSVHasTheNumbersOfJSON(t *testing.T) {
	t.Parallel()
	const sized = "herd queue crash-persistent --n 2,3,10"
	var table costs.Table
	if err := json.Unmarshal(compareOutput(t, sized+" --format json"), &table); err != nil {
		t.Fatal(err)
	}
	var want []string
	for _, r := range table.Rows {
		for i, c := range r.Costs {
			want = append(want, fmt.Sprintf("%d,%s,%d,%d,%d,%d", r.N, table.Scenarios[i], c.Requests, c.WatchEvents, c.Messages, c.Waiting))
		}
	}
	checkCompareCSV(t, sized, want)

	const once = "queue redis-lock"
	var results []scenarios.Result
	if err := json.Unmarshal(compareOutput(t, once+" --format json"), &results); err != nil {
		t.Fatal(err)
	}
	want = nil
	for _, r := range results {
		want = append(want, fmt.Sprintf(",%s,%d,%d,%d,%d", r.Scenario, r.Requests["total"], r.WatchEvents, r.Messages, len(r.Waiting)))
	}
	checkCompareCSV(t, once, want)
}

func TestChartHasBarsOnlyForTheSameWork(t *testing.T) {
	completed := comparability.RunOutcome{Acquisitions: 3, Finished: 3}
	for _, c := range []struct {
		other                    comparability.RunOutcome
		wantOther, wantCompleted error
	}{
		{comparability.RunOutcome{Acquisitions: 1, Stuck: 2}, chart.ErrStuck, nil},
		{comparability.RunOutcome{Watching: 3}, chart.ErrIncomparable, chart.ErrIncomparable},
		{comparability.RunOutcome{Acquisitions: 1, Holding: 1, Queued: 2}, chart.ErrIncomparable, chart.ErrIncomparable},
		{comparability.RunOutcome{Acquisitions: 3, Finished: 2}, nil, nil},
	} {
		for column := range 2 { // of the other run
			runs := make([]chartedRun, 2)
			runs[column].Outcome = c.other
			runs[1-column].Outcome = completed
			if _, err := chartedCost(runs, column); err != c.wantOther {
				t.Errorf("%+v in column %d: got %v, want %v", c.other, column, err, c.wantOther)
			}
			if _, err := chartedCost(runs, 1-column); err != c.wantCompleted {
				t.Errorf("beside %+v in column %d: got %v, want %v", c.other, column, err, c.wantCompleted)
			}
		}
	}
}

func TestThirdRunDoesNotCostTwoTheirBars(t *testing.T) {
	runs := make([]chartedRun, 3)
	for i, acquisitions := range []int{3, 3, 2} {
		runs[i].Outcome = comparability.RunOutcome{Acquisitions: acquisitions, Finished: acquisitions}
	}
	for column, want := range []error{nil, nil, chart.ErrIncomparable} {
		if _, err := chartedCost(runs, column); err != want {
			t.Errorf("column %d: got %v, want %v", column, err, want)
		}
	}
}

func TestCompareSVGShowsTheCurves(t *testing.T) {
	t.Parallel()
	var slide struct {
		Texts  []string `xml:"text"`
		Series []struct {
			Labels []string `xml:"text"`
			Paths  []struct {
				Steps string `xml:"d,attr"`
			} `xml:"path"`
		} `xml:"g"`
	}
	if err := xml.Unmarshal(compareOutput(t, "herd queue --format svg"), &slide); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"ZooKeeper locks: Messages by number of clients", "Number of clients", "Messages per run"} {
		if !slices.Contains(slide.Texts, want) {
			t.Errorf("%q is not among %q", want, slide.Texts)
		}
	}
	var got []string
	for _, s := range slide.Series {
		points := 0
		for _, p := range s.Paths {
			points = max(points, strings.Count(p.Steps, "L")+1)
		}
		got = append(got, fmt.Sprint(s.Labels, points))
	}
	if want := []string{"[herd 25,150] 11", "[queue 1,095] 11"}; !slices.Equal(got, want) {
		t.Errorf("labels and points: got %q, want %q", got, want)
	}
}
