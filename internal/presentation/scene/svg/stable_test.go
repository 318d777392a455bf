package svg

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/course/catalog"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/trace"
)

var widths = []int{Narrow, Half, Wide}

// checkStill verifies that the clients, the servers and the store have the same boxes in two scenes.
func checkStill(t *testing.T, before, after *layout) {
	t.Helper()
	if !maps.Equal(after.nodes, before.nodes) || after.store != before.store || after.width != before.width {
		t.Errorf("the nodes %v and the store %v have become %v and %v", before.nodes, before.store, after.nodes, after.store)
	}
}

// Each game is played many times: by its hints, and with each move at a fixed position in the menu.
func TestChallengesStandStill(t *testing.T) {
	tier.Slow(t)
	for _, name := range catalog.ChallengeNames() {
		t.Run(name, func(t *testing.T) {
			c, err := catalog.FindChallenge(name)
			if err != nil {
				t.Fatal(err)
			}
			game, err := check.NewGame(t.Context(), c)
			if err != nil {
				t.Fatal(err)
			}
			for _, stride := range tier.FirstAndSample(t, 1, tier.Range(0, 5), name) {
				var moves []string
				var previous *scene.Scene
				for len(moves) < 20 {
					p, err := game.Play(t.Context(), moves)
					if err != nil {
						t.Fatal(err)
					}
					s := scene.NewChallengeLayout(p.Trace, c.Faults["lost-reply"]).End(p.From)
					if s.Tree || len(s.Clients) != c.Clients {
						t.Errorf("tree = %v, with %d clients", s.Tree, len(s.Clients))
					}
					if previous != nil {
						checkMove(t, previous, s)
					}
					if t.Failed() {
						t.Fatalf("after %v", moves)
					}
					if len(p.Choices) == 0 {
						break
					}
					next := p.Best
					if stride > 0 {
						next = p.Choices[stride*(len(moves)+1)%len(p.Choices)].ID
					}
					moves, previous = append(moves, next), s
				}
			}
		})
	}
}

func checkMove(t *testing.T, before, after *scene.Scene) {
	for _, width := range widths {
		old, l := newLayout(before, float64(width), 0), newLayout(after, float64(width), 0)
		checkStill(t, old, l)
		if a, b := Draw(before, width).Height, Draw(after, width).Height; a != b {
			t.Errorf("at width %d, the height changes from %d to %d", width, a, b)
		}
		for i, e := range after.Entries {
			j := slices.IndexFunc(before.Entries, func(other scene.Entry) bool { return other.Path == e.Path })
			if j >= 0 && old.entries[j] != l.entries[i] {
				t.Errorf("at width %d, %s has moved", width, e.Path)
			}
		}
	}
}

// untimed returns the tags and the text of the elements, without those of class "timed".
func untimed(elements []Element) (tags []string, text string) {
	for _, e := range elements {
		if class, _ := e.Attrs["class"].(string); slices.Contains(strings.Fields(class), "timed") {
			continue
		}
		innerTags, innerText := untimed(e.Children)
		if e.Tag != "text" { // a label without its time may need fewer lines
			tags = append(tags, e.Tag)
		}
		tags, text = append(tags, innerTags...), text+strings.ReplaceAll(e.Text, " ", "")+innerText
	}
	return tags, text
}

func TestTimedClassHidesTimers(t *testing.T) {
	for _, lesson := range []string{"herd", "session-expiry", "redis-lock", "redlock"} {
		for i, s := range scenes(t, lesson) {
			tags, text := untimed(Draw(s, Wide).Shapes)
			s.HideTimers()
			hidden := Draw(s, Wide).Shapes
			if wantTags, want := untimed(hidden); !slices.Equal(tags, wantTags) || text != want {
				t.Errorf("%s, step %d: the class leaves %q, want %q", lesson, i+1, text, want)
			}
			if slices.Contains(texts(hidden), "time left") {
				t.Errorf("%s, step %d: the legend explains a hidden timer", lesson, i+1)
			}
		}
	}
}

// A page also draws the moments between two steps.
func TestEveryEventStandsStill(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range uitest.SampleLessons(t, "two-locks") {
		t.Run(lesson, func(t *testing.T) {
			rec := uitest.Record(t, lesson)
			positions, c := scene.NewLayout(rec.Trace), rec.Trace.Cursor()
			first := positions.At(c, 0)
			for _, step := range rec.Steps() {
				for n := step.From; n <= step.End; n++ {
					if n < step.End && len(c.At(n).Changes) == 0 && c.At(n).Msg.Class != trace.Request {
						continue
					}
					c.Seek(n)
					s := positions.At(c, step.From)
					for _, width := range widths {
						checkStill(t, newLayout(first, float64(width), 0), newLayout(s, float64(width), 0))
					}
					if t.Failed() {
						t.Fatalf("at event %d: %s", n, s.Text())
					}
				}
			}
		})
	}
}

func TestServersLeaveRoomForMessages(t *testing.T) {
	for _, run := range append(uitest.SampleLessons(t, "leader-failover", "gc-pause"), "herd n 12", "herd n 100", "queue n 100") {
		args := strings.Fields(run)
		s := scenes(t, args[0], args[1:]...)[0]
		for _, width := range widths {
			l := newLayout(s, float64(width), 0)
			for _, server := range s.Servers {
				for _, client := range s.Clients {
					encircled := l.clientsAsDots && server.Node == l.host
					inRows := !l.clientsAsDots && !s.Tree
					belongsBelow := server.Resource || inRows && server.Node != l.host
					if above := l.nodes[server.Node].y < l.nodes[client.Node].y; above == belongsBelow && !encircled {
						t.Errorf("%s, width %d: %s is on the wrong side of %s", run, width, server.Name, client.Name)
					}
					if c, _ := l.curveBetween(client.Node, server.Node); c.from.distance(c.to) < 70 {
						t.Errorf("%s, width %d: the way from %s to %s is only %v", run, width, client.Name, server.Name, c)
					}
				}
			}
		}
	}
}
