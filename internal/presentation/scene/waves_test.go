package scene_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

// stepHops returns the hops of each step of a run.
func stepHops(rec *scenarios.Recording) (steps [][]scene.Hop) {
	c, shown := rec.Trace.Cursor(), 0
	for _, step := range rec.Steps() {
		c.Seek(step.End)
		steps, shown = append(steps, scene.Hops(c, shown)), step.End
	}
	return steps
}

func describeWaves(t *trace.Trace, waves []scene.Wave) string {
	var texts []string
	for _, w := range waves {
		h := w[0]
		text := fmt.Sprint(t.Name(h.From), ">", t.Name(h.To), " ", cmp.Or(h.Msg.Op.String(), h.Msg.Class.String()))
		if h.Kind == scene.Peer {
			text = "servers"
		} else if len(w) > 1 {
			text += fmt.Sprint(" ×", len(w))
		}
		if h.Fails() {
			text += " " + string(h.Fate)
		}
		texts = append(texts, text)
	}
	return strings.Join(texts, ", ")
}

func TestWaves(t *testing.T) {
	for _, c := range []struct {
		why, lesson string
		step        int
		lead, want  string
	}{
		{"alike messages travel together, and the reply to a delete is left out", "herd", 6, "",
			"c1>zk delete, zk>c2 delete ×4"},
		{"a notification plays once", "queue", 8, "", "c2>zk get_children, zk>c2 get_children"},
		{"a long step stops before its first repeat", "herd", 4, "", "c3>zk create, zk>c3 create, c3>zk exists"},
		{"a long step follows the narration", "herd", 4, "c5", "c5>zk create, zk>c5 create, c5>zk exists"},
		{"the servers' traffic is one wave", "leader-failover", 8, "", "servers, c2>zk3 open ×4 lost"},
		{"the lock's traffic outranks that of servers and sessions", "leader-failover", 9, "", "c1>zk1 delete, zk2>c2 delete"},
		{"a lost message plays", "orphan", 1, "", "c1>zk create, zk>c1 create lost"},
	} {
		rec := uitest.RecordEdition(t, c.lesson, 1)
		lead := trace.NoNode
		if i := slices.IndexFunc(rec.Trace.Nodes, func(n trace.NodeInfo) bool { return n.Name == c.lead }); i >= 0 {
			lead = trace.Node(i)
		}
		if got := describeWaves(rec.Trace, scene.Waves(stepHops(rec)[c.step-1], lead)); got != c.want {
			t.Errorf("%s: step %d of %s plays %q, want %q", c.why, c.step, c.lesson, got, c.want)
		}
	}
}

func TestOnlyAnswersToExistsPlay(t *testing.T) {
	rec := uitest.RecordShell(t, "create /a", "stat -w /a", "stat /a")
	c := rec.Trace.Cursor()
	c.Seek(rec.Trace.Len())
	const want = "c1>zk create, zk>c1 create, c1>zk exists, c1>zk exists, zk>c1 exists"
	if got := describeWaves(rec.Trace, scene.Waves(scene.Hops(c, 0), trace.NoNode)); got != want {
		t.Errorf("the session plays %q, want %q", got, want)
	}
}

func TestWavesOfEveryLesson(t *testing.T) {
	count := func(hops []scene.Hop, match func(scene.Hop) bool) int {
		return len(slices.DeleteFunc(slices.Clone(hops), func(h scene.Hop) bool { return !match(h) }))
	}
	for _, lesson := range uitest.SampleLessons(t, "herd") {
		for i, hops := range stepHops(uitest.Record(t, lesson)) {
			waves := scene.Waves(hops, trace.NoNode)
			played := slices.Concat(waves...)
			if got, want := count(played, scene.Hop.Fails), count(hops, scene.Hop.Fails); got != want {
				t.Errorf("%s, step %d: %d of %d failures play", lesson, i+1, got, want)
			}
			hasLockTraffic := slices.ContainsFunc(hops, func(h scene.Hop) bool { return h.Msg.Class.IsLockTraffic() })
			if len(waves) > 6 || hasLockTraffic && len(waves) == 0 {
				t.Errorf("%s, step %d has %d waves", lesson, i+1, len(waves))
			}
			if got := len(slices.Concat(scene.Kinds(hops)...)); got != len(hops) {
				t.Errorf("%s, step %d: its kinds have %d of %d messages", lesson, i+1, got, len(hops))
			}
		}
	}
}

func TestDeletedZnodeIsNeverAbsent(t *testing.T) {
	rec := uitest.Record(t, "herd")
	release, c := rec.Steps()[5], rec.Trace.Cursor()
	layout, missing := scene.NewLayout(rec.Trace), 0
	for n := release.From; n <= release.End; n++ {
		c.Seek(n)
		if e := layout.At(c, release.From).Entries[0]; e.Missing {
			missing++
			if e.Label != "deleted" {
				t.Errorf("before event %d, %s is %s", n, e.Name, e.Label)
			}
		}
	}
	if missing < 2 {
		t.Errorf("the znode is missing at only %d events", missing)
	}
}
