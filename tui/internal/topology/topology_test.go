package topology

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"lockstep/internal/scene"
	"lockstep/scenarios"
	"lockstep/tui/look"
	"lockstep/tui/uitest"
)

func scenes(t *testing.T, lesson string, params ...string) (all []*scene.Scene) {
	rec := uitest.Record(t, lesson, params...)
	layout, c := scene.NewLayout(rec.Trace), rec.Trace.Cursor()
	for _, stop := range rec.Stops() {
		c.Seek(stop.N)
		all = append(all, layout.At(c, stop.From))
	}
	return all
}

// draw renders s, and fails if a cell is drawn twice or lies outside the picture.
func draw(t *testing.T, s *scene.Scene, l *look.Look, w, h int) (*Picture, string) {
	t.Helper()
	p := Draw(s, l, w, h, nil)
	text := strings.Join(p.Lines(), "\n")
	if p.canvas.Skipped > 0 || strings.Contains(text, uitest.TruncationMark) {
		t.Fatalf("%d cells overlap or are clipped at %dx%d:\n%s", p.canvas.Skipped, w, h, text)
	}
	return p, text
}

// The sizes are those of the pane in an 80x24 terminal, alone and in comparisons, and at 140x45.
func TestEveryStepFits(t *testing.T) {
	for _, lesson := range scenarios.Names() {
		t.Run(lesson, func(t *testing.T) {
			for _, s := range scenes(t, lesson) {
				for _, size := range [][2]int{{78, 8}, {78, 9}, {78, 10}, {78, 11}, {78, 12}, {78, 13}, {78, 14}, {38, 11}, {24, 12}, {94, 34}} {
					p, text := draw(t, s, uitest.TruncationLook(), size[0], size[1])
					for _, c := range s.Clients {
						if !showsClient(p, c) {
							t.Fatalf("%s is missing:\n%s", c.Name, text)
						}
					}
				}
				if _, text := draw(t, s, &look.Look{Signs: look.ASCII}, 78, 14); strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxASCII }) {
					t.Fatalf("not ASCII:\n%s", text)
				}
				checkWires(t, s)
			}
		})
	}
}

// showsClient reports whether p has a clickable cell with the symbol of c.
func showsClient(p *Picture, c scene.Client) bool {
	for y := range p.height {
		for x := range p.width {
			if t := p.TargetAt(x, y); t != nil && t.Node == c.Node && p.canvas.At(x, y).Text == clientSymbol(c).sign {
				return true
			}
		}
	}
	return false
}

// checkWires checks that the lines of a graph end at the clients and entries of the scene's edges.
func checkWires(t *testing.T, s *scene.Scene) {
	if s.SharedSlots > maxSharedColumns && s.PrivateRows > 0 {
		return // drawn as a list
	}
	g := newGraph(s, rect{0, 0, 78, 11}, graphSize{1, 2, 2}, false, true)
	if g == nil {
		t.Fatalf("no room for a graph: %s", s.Text())
	}
	nets, ok := g.route(s)
	boxAt := func(boxes []rect, x int) int {
		return slices.IndexFunc(boxes, func(r rect) bool { return x >= r.x && x < r.x+r.w })
	}
	got, want := map[[2]int]bool{}, map[[2]int]bool{}
	for _, n := range nets {
		for _, x := range n.bottoms {
			got[[2]int{boxAt(g.clients, x), boxAt(g.entries, n.top)}] = true
		}
	}
	for _, e := range s.Edges {
		want[[2]int{e.Client, e.Entry}] = true
	}
	if !ok || !maps.Equal(got, want) {
		t.Fatalf("lines join %v (routed: %v), want %v", got, ok, want)
	}
}

func TestDrawFitsAnySize(t *testing.T) {
	crowd, servers := scenes(t, "herd", "n", "40")[5], scenes(t, "redis-failover")[7]
	names := scenes(t, "queue")[4]
	names.Clients[0].Name, names.Entries[0].Name, names.Servers[0].Name = "客户端", strings.Repeat("锁", 40), "zookeeper-0.example.org:2181"
	for _, s := range []*scene.Scene{{}, crowd, servers, names} {
		for w := 0; w < 120; w += 7 {
			for h := range 26 {
				draw(t, s, uitest.TruncationLook(), w, h)
			}
		}
	}
}

func TestGridMarksNotifiedClients(t *testing.T) {
	for lesson, want := range map[string]int{"herd": 99, "queue": 1} {
		all := scenes(t, lesson, "n", "100")
		release := all[slices.IndexFunc(all, func(s *scene.Scene) bool { return s.Notifications > 0 })]
		for _, w := range []int{78, 38} {
			if _, text := draw(t, release, uitest.TruncationLook(), w, 11); strings.Count(text, "◆") != want {
				t.Errorf("%s: want %d notified clients:\n%s", lesson, want, text)
			}
		}
	}
}

func TestFailuresAreVisibleWithoutColour(t *testing.T) {
	for lesson, want := range map[string][]string{
		"crash-persistent": {"✗ c1", "persistent", "only a client can delete"},
		"crash-ephemeral":  {"✗ c1", "ephemeral ▇", "expires in"},
		"session-expiry":   {"2 HOLDERS", "! c1", "! c2", "STALE HOLDER", "session expired", "c1 ─╳─ zk"},
		"redis-failover":   {"2 HOLDERS", "✗r1 crashed", "★r2 master", "key lost: A", "key: B"},
	} {
		if !slices.ContainsFunc(scenes(t, lesson), func(s *scene.Scene) bool {
			_, text := draw(t, s, uitest.TruncationLook(), 78, 13)
			return !slices.ContainsFunc(want, func(w string) bool { return !strings.Contains(text, w) })
		}) {
			t.Errorf("%s: no step shows all of %q", lesson, want)
		}
	}
}

func TestTree(t *testing.T) {
	lines := []string{"create /lock", "create -e -s /lock/lock-", "c2: create -e -s /lock/lock-", "c2: ls -w /lock", "create /" + strings.Repeat("锁", 60)}
	for depth := range 12 {
		lines = append(lines, "create "+strings.Repeat("/deep", depth+1))
	}
	rec := uitest.RecordShell(t, lines...)
	c := rec.Trace.Cursor()
	c.Seek(rec.Trace.Len())
	s := scene.NewLayout(rec.Trace).At(c, c.N())
	for w := 0; w < 120; w += 7 {
		for h := range 26 {
			draw(t, s, uitest.TruncationLook(), w, h)
		}
	}
	_, text := draw(t, s, uitest.TruncationLook(), 78, 11)
	want := regexp.MustCompile(`lock +persistent  ◁┄ children watched by c2 *\n.*├ lock-0000000000 +ephemeral ━ c1 *\n.*╰ lock-0000000001 +ephemeral ━ c2`)
	if !want.MatchString(text) || !strings.Contains(text, " more") {
		t.Errorf("the tree does not match %s, or does not count the omitted znodes:\n%s", want, text)
	}
	if _, text := draw(t, s, &look.Look{Signs: look.ASCII}, 78, 11); strings.ContainsAny(text, "├╰│━◁┄…") {
		t.Errorf("not ASCII:\n%s", text)
	}
}

func TestNarrowPanesStayReadable(t *testing.T) {
	for _, c := range []struct {
		lesson string
		w, h   int
		want   []string
	}{
		{"queue", 38, 11, []string{"✗#0", "lock-1"}},
		{"failover", 24, 12, []string{"key: c1", "no key", "s1"}},
		{"failover", 78, 9, []string{"r1 key: c1", "r2 no key"}},
		{"leader-failover", 78, 12, []string{"△", "suspended watch"}},
	} {
		if !slices.ContainsFunc(scenes(t, c.lesson), func(s *scene.Scene) bool {
			_, text := draw(t, s, uitest.TruncationLook(), c.w, c.h)
			return !slices.ContainsFunc(c.want, func(w string) bool { return !strings.Contains(text, w) })
		}) {
			t.Errorf("%s at %dx%d: no step shows all of %q", c.lesson, c.w, c.h, c.want)
		}
	}
}
