package svg

import (
	"math"
	"regexp"
	"strconv"
	"testing"

	"lockstep/internal/presentation/releasecost"
	"lockstep/internal/repotest/uitest"
)

func TestReleaseBarsShareTheirScale(t *testing.T) {
	const clients = 20
	perRequest := 0.0
	for _, lesson := range []string{"herd", "queue"} {
		run, err := releasecost.Of(t.Context(), uitest.Record(t, lesson, "n", strconv.Itoa(clients)).Trace)
		if err != nil {
			t.Fatal(err)
		}
		parts := ReleaseBars{Run: run, Scale: 2 * clients}.Draw(Narrow, 240).Shapes[0].Children
		bars := regexp.MustCompile(`v-([\d.]+)`).FindAllStringSubmatch(parts[len(parts)-1].Attrs["d"].(string), -1)
		if len(bars) != clients {
			t.Fatalf("%s has %d bars, want %d", lesson, len(bars), clients)
		}
		for i, bar := range bars {
			length, err := strconv.ParseFloat(bar[1], 64)
			requests := float64(run.Bars[i].Requests)
			if perRequest == 0 {
				perRequest = length / requests
			}
			if err != nil || length == 0 || math.Abs(length-requests*perRequest) > 0.1 {
				t.Errorf("%s, release %d: %v requests have the length %s, want %v each", lesson, i+1, requests, bar[1], perRequest)
			}
		}
	}
}
