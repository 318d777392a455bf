package topology

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func scenes(t *testing.T, lesson string, params ...string) []*scene.Scene {
	return scenesOf(uitest.Record(t, lesson, params...))
}

func scenesOf(rec *scenarios.Recording) (all []*scene.Scene) {
	layout, c := scene.NewLayout(rec.Trace), rec.Trace.Cursor()
	for _, step := range rec.Steps() {
		c.Seek(step.End)
		all = append(all, layout.At(c, step.From))
	}
	return all
}

// draw renders s, and fails if a cell is drawn twice or lies outside the picture, if a box is broken, or if two labels touch.
func draw(t *testing.T, s *scene.Scene, l *look.Look, w, h int, run ...*scene.Scene) (*Picture, string) {
	t.Helper()
	p := newPicture(s, l, w, h, run...)
	p.drawScene()
	text := strings.Join(p.Lines(), "\n")
	if p.canvas.Skipped > 0 || strings.Contains(text, uitest.TruncationMark) {
		t.Fatalf("%d cells overlap or are clipped at %dx%d:\n%s", p.canvas.Skipped, w, h, text)
	}
	if faults := append(teatest.PictureFlaws(p.Lines()), touchingLabels(p)...); len(faults) > 0 && !s.Tree {
		t.Fatalf("at %dx%d, %s:\n%s", w, h, faults[0], text)
	}
	return p, text
}

// touchingLabels describes the places at which the text of one client, server or entry adjoins that of another.
func touchingLabels(p *Picture) (faults []string) {
	isText := func(c *look.Cell) bool {
		r, _ := utf8.DecodeRuneInString(c.Text)
		isLine := r >= '─' && r <= '╿'
		isSign := strings.ContainsRune("+-|=#.:^vX▲△▼!●✗◆○▸·", r) // of a wire, or a dot of a crowd
		return c.Text != " " && !isLine && !isSign
	}
	for y := range p.height {
		for x := 1; x < p.width; x++ {
			left, right := p.canvas.At(x-1, y), p.canvas.At(x, y)
			if isText(left) && isText(right) && !reflect.DeepEqual(left.Tag, right.Tag) {
				faults = append(faults, fmt.Sprintf("two labels touch at column %d of line %d", x+1, y+1))
			}
		}
	}
	return faults
}

// paneSizes holds the sizes of the pane in terminals of 60, 80 and 120 columns, alone and in comparisons.
var paneSizes = [][2]int{{60, 9}, {60, 13}, {80, 8}, {80, 12}, {120, 8}, {120, 13}, {40, 11}, {40, 13}, {26, 14}}

func TestEveryStepFits(t *testing.T) {
	tier.Slow(t)
	for _, language := range []string{"en", "zh"} {
		for _, lesson := range uitest.SampleLessons(t, "two-locks", "redlock") {
			t.Run(language+"/"+lesson, func(t *testing.T) {
				defer i18n.Use(language)()
				run := scenes(t, lesson)
				for _, size := range paneSizes {
					checkSteadyClients(t, run, size[0], size[1])
				}
			})
		}
	}
}

// checkSteadyClients checks that every scene of a run fits, and shows each client in the same cells.
func checkSteadyClients(t *testing.T, run []*scene.Scene, w, h int) {
	t.Helper()
	var first *seating
	for _, s := range run {
		p, text := draw(t, s, uitest.TruncationLook(), w, h, run...)
		for _, c := range s.Clients {
			if !showsClient(p, c) {
				t.Fatalf("%s is missing:\n%s", c.Name, text)
			}
		}
		seats := newSeating(s, w, Boxed, s.Account != nil)
		if first = cmp.Or(first, seats); !reflect.DeepEqual(seats, first) {
			t.Fatalf("the clients have moved:\n%s", text)
		}
	}
}

func TestEveryStepHasItsWires(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range scenarios.Names() {
		t.Run(lesson, func(t *testing.T) {
			for _, s := range scenes(t, lesson) {
				if _, text := draw(t, s, &look.Look{Signs: look.ASCII}, 80, 12); strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxASCII }) {
					t.Fatalf("not ASCII:\n%s", text)
				}
				if !s.Tree && !checkWires(t, s, 80) {
					_, text := draw(t, s, uitest.TruncationLook(), 80, 12)
					t.Fatalf("the wires do not fit:\n%s", text)
				}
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

// checkWires reports whether a Boxed picture has room for the wires of s. If so, it checks that they end at the clients and
// entries of the scene's edges.
func checkWires(t *testing.T, s *scene.Scene, w int) bool {
	seats := newSeating(s, w, Boxed, s.Account != nil)
	if seats.isCrowd() {
		return false
	}
	g, ok := seats.arrange(s, newPicture(s, uitest.TruncationLook(), 0, 0).entryRow(seats, seats.inside))
	if !ok {
		return false
	}
	boxAt := func(boxes []rect, x int) int {
		return slices.IndexFunc(boxes, func(r rect) bool { return x >= r.x && x < r.x+r.w })
	}
	got, want := map[[2]int]bool{}, map[[2]int]bool{}
	for _, n := range g.nets {
		for _, x := range n.bottoms {
			for _, top := range n.tops {
				got[[2]int{boxAt(g.clients, x), boxAt(g.entries, top)}] = true
			}
		}
	}
	for _, e := range s.Edges {
		want[[2]int{e.Client, e.Entry}] = true
	}
	if !maps.Equal(got, want) {
		t.Fatalf("lines join %v, want %v", got, want)
	}
	return true
}

func TestDrawFitsAnySize(t *testing.T) {
	tier.Slow(t)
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
			if _, text := draw(t, release, uitest.TruncationLook(), w, 12); strings.Count(text, "◆")-strings.Count(text, "◆ notified") != want {
				t.Errorf("%s: want %d notified clients:\n%s", lesson, want, text)
			}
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
	want := regexp.MustCompile(`lock +persistent  ◁┄ children watched by c2 *│\n.*├ lock-0000000000 +ephemeral ━ c1 *│\n.*╰ lock-0000000001 +ephemeral ━ c2`)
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
		{"queue", 38, 11, []string{" gone  lock-1", "lock-1"}},
		{"failover", 26, 14, []string{"key: c1", "no key", "s1"}},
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

// rotated returns a scene in which c1 has queued again, behind the other clients.
func rotated(t *testing.T, n string) *scene.Scene {
	all := scenes(t, "queue", "n", n)
	s := all[slices.IndexFunc(all, func(s *scene.Scene) bool { return len(s.Entries) == len(s.Clients) })]
	for i := range s.Edges {
		s.Edges[i].Client = (s.Edges[i].Client + 1) % len(s.Clients)
	}
	return s
}

func TestShuffledQueueStaysInOrder(t *testing.T) {
	for _, h := range []int{8, 13} {
		_, text := draw(t, rotated(t, "4"), uitest.TruncationLook(), 80, h)
		for _, want := range []string{`lock-0.*lock-1.*lock-2.*lock-3`, `by c2 .* by c3 .* by c4 .* by c1 `, `┃ lock-3.*┃ lock-0`} {
			if !regexp.MustCompile(want).MatchString(text) {
				t.Errorf("no line matches %s:\n%s", want, text)
			}
		}
	}
	if !checkWires(t, rotated(t, "2"), 80) {
		t.Error("two znodes that have exchanged places have no wires")
	}
}

func TestShortenedNamesDiffer(t *testing.T) {
	s := scenes(t, "queue", "n", "3")[2]
	for i, zone := range []string{"eu", "us", "za"} {
		s.Clients[i].Name = "worker-of-the-pool-" + zone + "-in-the-payment-service"
	}
	for _, h := range []int{8, 13} {
		_, text := draw(t, s, uitest.TruncationLook(), 60, h)
		if !regexp.MustCompile(`…-eu-.*…-us-.*…-za-`).MatchString(text) {
			t.Errorf("the clients look alike:\n%s", text)
		}
	}
}
