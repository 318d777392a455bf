package compare

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

func TestHerdAndQueueOpenOnTopology(t *testing.T) {
	d := &driver{t: t, Model: New(uitest.Record(t, "herd"), uitest.Record(t, "queue"), Options{NoQuiz: true})}
	d.SetSize(80, 24)
	d.press("n", "n").wantText("Notifying c2, c3, c4 and c5.", "notifications 4", "Notifying c2.", "notifications 1")
	d.press("T").wantText("4 notifications")
}

// A third run gets a column like the others.
func TestCompareThreeRuns(t *testing.T) {
	tier.Slow(t)
	redis, zookeeper := uitest.Record(t, "failover"), uitest.Record(t, "failover", "service", "zookeeper")
	opts := Options{Look: uitest.TruncationLook(), Names: [2]string{"redis", "zookeeper"},
		Third: uitest.Record(t, "failover", "service", "database"), ThirdName: "database"}
	for _, size := range [][2]int{{60, 18}, {80, 24}, {140, 45}} {
		for _, keys := range tier.FirstAndSample(t, 1, [][]string{nil, {"T"}, {"="}}, fmt.Sprint(size)) {
			d := &driver{t: t, Model: New(redis, zookeeper, opts)}
			d.SetSize(size[0], size[1])
			d.press(keys...)
			asked := 0
			for !d.atLastPage() {
				if d.prompt != nil {
					asked++
					d.press("1", "enter")
				} else {
					d.press("right")
				}
				d.wantText("redis", "zookeeper", "database")
				if size[0] >= 80 && d.topologyVisible && strings.Contains(d.View(), uitest.TruncationMark) {
					t.Fatalf("clipped:\n%s", d.View())
				}
			}
			d.wantText("max concurrent holders       2       1          1")
			if asked != 3 || !d.AtEnd() {
				t.Errorf("%v %v: %d questions, AtEnd = %v", size, keys, asked, d.AtEnd())
			}
		}
	}
}

// The session expires in both runs, so only the kind of znode explains their outcomes.
func TestEachRunHasItsLifelines(t *testing.T) {
	d := openCrashes(t, 120, 30, Options{NoQuiz: true}).press("right", "right")
	if n := strings.Count(d.screen(), "expired at 10 s"); n != 2 {
		t.Errorf("%d lifelines show the expiry, want 2:\n%s", n, d.screen())
	}
}
