package svg

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// checkAttribution verifies that the text of a shape is nearest to the given client, or names it.
func checkAttribution(t *testing.T, s *scene.Scene, width int, shape Element, client string) {
	t.Helper()
	lines := slices.DeleteFunc(slices.Clone(shape.Children), func(e Element) bool { return e.Tag != "text" || hasClass(e, "end") })
	l := newLayout(s, float64(width), 0)
	if len(lines) == 0 || l.clientsAsDots {
		return
	}
	middle := lines[len(lines)/2]
	const baseline = 6 // below the centre of a line
	at := point{float64(middle.Attrs["x"].(int)), float64(middle.Attrs["y"].(int) - baseline)}
	distances := map[string]float64{}
	for _, c := range s.Clients {
		distances[c.Name] = at.distance(l.nodes[c.Node].point)
	}
	const rounding = 3
	text := strings.Join(texts(lines), " ")
	for other, distance := range distances {
		if distance+rounding < distances[client] && !strings.HasPrefix(text, client+":") {
			t.Errorf("at width %d, %s's label %q stands by %s", width, client, text, other)
		}
	}
}

func checkFlights(t *testing.T, s *scene.Scene, hops []scene.Hop, name Labeler) {
	t.Helper()
	for _, hop := range hops {
		for _, c := range s.Clients {
			if c.Node != hop.From && c.Node != hop.To {
				continue
			}
			for _, width := range widths {
				wave := scene.Wave{hop}
				behind := newBackdrop(s, float64(width), 0)
				shape, _ := flight(behind, behind, wave, waveLabel(wave, name))
				checkAttribution(t, s, width, shape, c.Name)
			}
		}
	}
}

func TestTravellingLabelsBelongToTheirClients(t *testing.T) {
	shell := uitest.RecordShell(t, "create /config v1", "c2: get -w /config", "set /config v2")
	for _, rec := range []*scenarios.Recording{shell, uitest.Record(t, "queue"), uitest.Record(t, "redis-failover")} {
		c := rec.Trace.Cursor()
		c.Seek(rec.Trace.Len())
		checkFlights(t, scene.Latest(rec.Trace, 0, rec.Trace.End()), scene.Hops(c, 0), pane.MessageLabeler(rec.Trace))
	}
}

func TestLostLabelsBelongToTheirClients(t *testing.T) {
	labels := 0
	for _, lesson := range []string{"all-standby", "orphan", "second-try", "redis-failover", "redlock-error"} {
		for _, s := range scenes(t, lesson) {
			for _, width := range widths {
				for _, shape := range Draw(s, width).Shapes {
					key := strings.Fields(shape.Attrs["data-key"].(string))
					if i := slices.IndexFunc(s.Clients, func(c scene.Client) bool { return slices.Contains(key, c.Name) }); key[0] == "lost" && i >= 0 {
						labels++
						checkAttribution(t, s, width, shape, s.Clients[i].Name)
					}
				}
			}
		}
	}
	if labels == 0 {
		t.Error("no lesson loses a message")
	}
}

// The crash is the only fault of this lesson, although the reply to the client is lost with it.
func TestCrashIsNotDrawnAsLostMessage(t *testing.T) {
	for i, s := range scenes(t, "redis-expire") {
		if len(s.Lost) > 0 {
			t.Errorf("step %d shows %q", i+1, s.Lost[0].Label)
		}
	}
}
