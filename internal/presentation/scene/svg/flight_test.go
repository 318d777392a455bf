package svg

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/trace"
)

// checkTags verifies that the label of each message of a step is inside the picture, and covers no node and no entry.
func checkTags(t *testing.T, s *scene.Scene, hops []scene.Hop, name Labeler) {
	t.Helper()
	for _, width := range widths {
		l := newLayout(s, float64(width), 0)
		boxes := slices.AppendSeq(slices.Collect(maps.Values(l.nodes)), maps.Values(l.entries))
		for _, wave := range append(scene.Waves(hops, trace.NoNode), everyMessage(hops)...) {
			behind := newBackdrop(s, float64(width), 0)
			shape, _ := flight(behind, behind, wave, waveLabel(wave, name))
			a := shape.Children[len(shape.Children)-2].Attrs
			x, y, w, h := float64(a["x"].(int)), float64(a["y"].(int)), float64(a["width"].(int)), float64(a["height"].(int))
			tag := box{point{x + w/2, y + h/2}, w - 2, h - 2} // without the rounding
			if x < 0 || x+w > l.width+1 || y+h > l.bottom+1 || slices.ContainsFunc(boxes, tag.overlaps) {
				t.Fatalf("at width %d, the label %q is at %v", width, waveLabel(wave, name), tag)
			}
		}
	}
}

func TestLabelsCoverNothing(t *testing.T) {
	tier.Slow(t)
	for _, run := range append(uitest.SampleLessons(t, "herd"), "herd n 12", "queue n 7") {
		t.Run(run, func(t *testing.T) {
			args := strings.Fields(run)
			rec := uitest.Record(t, args[0], args[1:]...)
			layout, c, name := scene.NewLayout(rec.Trace), rec.Trace.Cursor(), pane.MessageLabeler(rec.Trace)
			for _, step := range rec.Steps() {
				c.Seek(step.End)
				checkTags(t, layout.At(c, step.From), scene.Hops(c, step.From), name)
			}
		})
	}
}

func TestTreeGrowsAroundItsClients(t *testing.T) {
	commands := []string{"create /app", "create /app/a", "create /app/b 1", "get /app/a", "create -e /lock", "c2: ls /app"}
	var first box
	for i := range commands {
		rec := uitest.RecordShell(t, commands[:i+1]...)
		c := rec.Trace.Cursor()
		c.Seek(rec.Trace.Len())
		s := scene.Latest(rec.Trace, 0, rec.Trace.End())
		checkTags(t, s, scene.Hops(c, 0), pane.MessageLabeler(rec.Trace))
		c1 := newLayout(s, Half, 0).nodes[s.Clients[0].Node]
		if i == 0 {
			first = c1
		} else if c1 != first {
			t.Errorf("%s moves c1 from %v to %v", commands[i], first, c1)
		}
	}
}

func TestWaveLabelIsTrueOfEveryMessage(t *testing.T) {
	name := func(m *trace.Msg, _ int) string { return m.Text }
	reply := func(text string, fate scene.Fate) scene.Hop {
		return scene.Hop{Kind: scene.Reply, Fate: fate, Msg: trace.Msg{Text: text}}
	}
	for want, wave := range map[string]scene.Wave{
		"✓ yes ×2":   {reply("yes", scene.Delivered), reply("yes", scene.Delivered)},
		"✓ reply ×2": {reply("lock-1", scene.Delivered), reply("lock-2", scene.Delivered)},
		"lock-1":     {reply("lock-1", scene.Lost)},
	} {
		if got := waveLabel(wave, name); got != want {
			t.Errorf("got the label %q, want %q", got, want)
		}
	}
}

// A client that has crashed or lost its connection has a red line, and no healthy line to a server.
func TestDeadConnectionsAreRed(t *testing.T) {
	dead := 0
	for _, lesson := range uitest.SampleLessons(t, "crash-ephemeral", "session-expiry") {
		for i, s := range scenes(t, lesson) {
			if l := newLayout(s, Wide, 0); l.clientsAsDots || s.Tree {
				continue
			}
			for _, c := range s.Clients {
				if c.State != scene.Crashed && c.Note != "disconnected" {
					continue
				}
				dead++
				var red, healthy bool
				for _, shape := range Draw(s, Wide).Shapes {
					class, key := shape.Attrs["class"].(string), strings.Fields(shape.Attrs["data-key"].(string))
					if slices.Contains(key, c.Name) || shape.Attrs["data-link"] == c.Name {
						red = red || strings.Contains(class, "broken") || class == "link" || key[0] == "lost"
						healthy = healthy || class == "wire"
					}
				}
				if !red || healthy {
					t.Errorf("%s, step %d: %s has a red line: %v; a healthy one: %v", lesson, i+1, c.Name, red, healthy)
				}
			}
		}
	}
	if dead == 0 {
		t.Error("no lesson has a dead connection")
	}
}
