package svg

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/trace"
)

func scenes(t *testing.T, lesson string, params ...string) (all []*scene.Scene) {
	rec := uitest.Record(t, lesson, params...)
	layout, cursor := scene.NewLayout(rec.Trace), rec.Trace.Cursor()
	for _, step := range rec.Steps() {
		cursor.Seek(step.End)
		all = append(all, layout.WithCalls(cursor, step.From, playback.CountedBefore(rec, step.From)))
	}
	return all
}

func TestEveryStepLayout(t *testing.T) {
	tier.Slow(t)
	runs := append(uitest.SampleLessons(t, "two-locks", "redlock", "gc-pause"), "herd n 1", "herd n 7", "queue n 7", "queue n 30", "herd n 100", "queue n 100")
	for _, run := range runs {
		t.Run(run, func(t *testing.T) {
			args := strings.Fields(run)
			all := scenes(t, args[0], args[1:]...)
			for _, width := range widths {
				first := newLayout(all[0], float64(width), 0)
				for i, s := range all {
					l, p := newLayout(s, float64(width), 0), Draw(s, width)
					checkStill(t, first, l)
					checkBoxes(t, s, l, p)
					checkArrows(t, s, l, p)
					checkLegend(t, p)
					checkMessageLabels(t, p)
					if t.Failed() {
						t.Fatalf("at step %d, width %d", i+1, width)
					}
				}
			}
		})
	}
}

func checkBoxes(t *testing.T, s *scene.Scene, l *layout, p Picture) {
	boxes := slices.AppendSeq(slices.Collect(maps.Values(l.nodes)), maps.Values(l.entries))
	if want := len(s.Clients) + len(s.Servers) + len(s.Entries); len(boxes) != want {
		t.Errorf("%d boxes, want %d", len(boxes), want)
	}
	for i, b := range boxes {
		if b.x < b.w/2 || b.x+b.w/2 > float64(p.Width) || b.y-b.h/2 < captionHeight || b.y+b.h/2 > float64(p.Height) {
			t.Errorf("the box at %v is clipped", b)
		}
		if slices.ContainsFunc(boxes[:i], func(other box) bool { return b.overlaps(other) }) {
			t.Errorf("the box at %v overlaps another", b)
		}
	}
}

// checkMessageLabels verifies that the labels of messages stay apart, even in a wide font.
func checkMessageLabels(t *testing.T, p Picture) {
	number := func(e Element, name string) (n float64) {
		if _, err := fmt.Sscan(fmt.Sprint(e.Attrs[name]), &n); err != nil {
			t.Fatal(err)
		}
		return n
	}
	var placed []box
	for _, shape := range p.Shapes {
		for _, e := range shape.Children {
			if e.Tag != "text" || !strings.HasPrefix(shape.Attrs["class"].(string), "message") {
				continue
			}
			size := number(e, "font-size")
			b := box{point{number(e, "x"), number(e, "y")}, textWidth(e.Text) * size, size}
			if e.Attrs["class"] == "halo strong" {
				b.w *= boldWidth
			}
			if slices.ContainsFunc(placed, b.overlaps) {
				t.Errorf("the label %q overlaps another", e.Text)
			}
			placed = append(placed, b)
		}
	}
}

// checkLegend verifies that the legend has a sample in the style of every line that needs one, and of no other.
func checkLegend(t *testing.T, p Picture) {
	// These have a label or a mark, or join things that explain them.
	plain := []string{"grants", "message", "link", "wire", "branch", "pointer"}
	lines, samples := map[string]bool{}, map[string]bool{}
	for _, shape := range p.Shapes {
		if !slices.ContainsFunc(shape.Children, func(e Element) bool { return e.Attrs["class"] == "line" }) {
			continue
		}
		if class, ok := strings.CutPrefix(shape.Attrs["class"].(string), "legend "); ok {
			samples[class] = true
		} else if kind := lineKind(shape); !slices.Contains(plain, kind) {
			lines[kind] = true
		}
	}
	if !maps.Equal(lines, samples) {
		t.Errorf("the picture has the lines %v, and its legend %v", lines, samples)
	}
}

// checkArrows verifies that each edge and message is drawn from its source all the way to its target.
func checkArrows(t *testing.T, s *scene.Scene, l *layout, p Picture) {
	shapes := map[any]Element{}
	for _, shape := range p.Shapes {
		shapes[shape.Attrs["data-key"]] = shape
	}
	if len(shapes) != len(p.Shapes) {
		t.Error("keys are not unique")
	}
	check := func(key string, from, to box) {
		shape, ok := shapes[key]
		if !ok {
			t.Errorf("%s is not drawn", key)
			return
		}
		numbers := strings.FieldsFunc(shape.Children[0].Attrs["d"].(string), func(r rune) bool { return r < '0' || r > '9' })
		var start, end point
		fmt.Sscan(strings.Join(slices.Concat(numbers[:2], numbers[len(numbers)-2:]), " "), &start.x, &start.y, &end.x, &end.y)
		if !from.overlaps(box{start, 2, 2}) || !to.overlaps(box{end, 2, 2}) {
			t.Errorf("%s runs from %v to %v, want %v to %v", key, start, end, from, to)
		}
	}
	for _, e := range s.Edges {
		client := s.Clients[e.Client]
		from, to := l.nodes[client.Node], l.entries[e.Entry]
		if l.clientsAsDots && (s.Entries[e.Entry].Shared || e.Kind == scene.Notifies) {
			to = l.store
		}
		if e.Kind == scene.Notifies {
			from, to = to, from
		}
		check(fmt.Sprintf("%s %s %s%s", e.Kind, client.Name, s.Entries[e.Entry].Path, e.Scope), from, to)
	}
	area := func(n trace.Node) box {
		if n == l.host {
			return l.store
		}
		return l.nodes[n]
	}
	for _, m := range slices.Concat(s.Writes, s.Messages) {
		from, to := area(m.From), area(m.To)
		if m.Blocked {
			link, _ := l.curveBetween(m.From, m.To)
			to = box{link.pointAt(faultPosition), 16, 16}
		}
		replacedByWrite := slices.ContainsFunc(s.Writes, func(w scene.Message) bool { return w.To == m.From && w.From == m.To })
		if (!m.Notification || m.Blocked) && !replacedByWrite && !m.Routine {
			check("message "+s.Name(m.From)+" "+s.Name(m.To), from, to)
		}
	}
}

func TestBlockedMessageStopsAtPartition(t *testing.T) {
	for _, lesson := range []string{"queue", "leader-failover"} {
		s := scenes(t, lesson)[0]
		client, server := s.Clients[0].Node, s.Servers[0].Node
		s.Links = []scene.Link{{A: client, B: server, Cut: true}}
		s.Messages = []scene.Message{{From: client, To: server, Blocked: true}, {From: server, To: client, Blocked: true, Notification: true}}
		checkArrows(t, s, newLayout(s, Wide, 0), Draw(s, Wide))
	}
}

func texts(elements []Element) (all []string) {
	for _, e := range elements {
		if e.Tag == "text" {
			all = append(all, e.Text)
		}
		all = append(all, texts(e.Children)...)
	}
	return all
}

func TestNarrowLabelsAreWhole(t *testing.T) {
	for i, s := range scenes(t, "leader-failover") {
		for _, text := range texts(Draw(s, Narrow).Shapes) {
			if strings.Contains(text, "…") {
				t.Errorf("step %d has the label %q", i+1, text)
			}
		}
	}
}

func TestAccountIsNeverCut(t *testing.T) {
	for _, lesson := range uitest.SampleLessons(t, "gc-pause", "finale") {
		for i, s := range scenes(t, lesson) {
			for _, width := range widths {
				checkAccountIsWhole(t, s, Draw(s, width))
				if t.Failed() {
					t.Fatalf("%s, step %d, width %d", lesson, i+1, width)
				}
			}
		}
	}
}

func checkAccountIsWhole(t *testing.T, s *scene.Scene, p Picture) {
	for _, account := range s.Servers {
		if !account.Resource {
			continue
		}
		i := slices.IndexFunc(p.Shapes, func(e Element) bool { return e.Attrs["data-node"] == account.Name })
		lines := texts(p.Shapes[i].Children)
		for clause := range strings.SplitSeq(account.Note, ", ") {
			inLine := func(line string) bool { return strings.Contains(strings.ReplaceAll(line, "\u00a0", " "), clause) }
			if !slices.ContainsFunc(lines, inLine) {
				t.Errorf("the account's lines %q cut %q", lines, clause)
			}
		}
	}
}

func TestRingNamesHeadAndTail(t *testing.T) {
	if !slices.ContainsFunc(scenes(t, "queue", "n", "100"), func(s *scene.Scene) bool {
		all := texts(Draw(s, Wide).Shapes)
		return slices.Contains(all, "head: lock-0 (c1)") && slices.Contains(all, "tail: lock-99 (c100)")
	}) {
		t.Error("no step names both ends of the queue")
	}
}

func TestTreeLayout(t *testing.T) {
	rec := uitest.RecordShell(t, "create /lock", "create -e -s /lock/lock-", "c2: create -e -s /lock/lock-", "c2: ls -w /lock", "c2: get -w /lock")
	c := rec.Trace.Cursor()
	c.Seek(rec.Trace.Len())
	s := scene.NewLayout(rec.Trace).At(c, 0)
	for _, width := range []int{Narrow, Wide} {
		l := newLayout(s, float64(width), 0)
		checkBoxes(t, s, l, Draw(s, width))
		for _, row := range l.rows[1:] {
			if child, parent := l.entries[row.Entry], l.entries[l.rows[row.Parent].Entry]; child.y <= parent.y || child.w >= parent.w {
				t.Errorf("%s is not indented below its parent", row.Name)
			}
		}
	}
}

func TestTreeLinesDoNotCross(t *testing.T) {
	for _, c := range []struct {
		commands string
		omitted  int
	}{
		{"create -e /lock; c2: stat -w /lock; c3: stat -w /lock; c4: stat -w /lock; c2: ls -w /lock", 0},
		{"create -e /n1; c2: create -e /n2; c3: create -e /n3; c2: stat -w /n1; c3: stat -w /n2; delete /n1", 0},
		{"create -e /z; c2: create -e /a; c3: create -e /m; c3: get -w /z", 1},
		{"create /a; create /b; c2: get -w /a; c2: get -w /b; c3: get -w /a; c3: get -w /b", 1},
	} {
		rec := uitest.RecordShell(t, strings.Split(c.commands, "; ")...)
		s := scene.Latest(rec.Trace, rec.Trace.Len(), rec.Trace.End())
		for _, width := range []int{Narrow, Half, Wide} {
			p := Draw(s, width)
			checkLegend(t, p)
			if got := newLayout(s, float64(width), 0).crossing; got != c.omitted {
				t.Errorf("%s: %d lines are omitted, want %d", c.commands, got, c.omitted)
			}
			all := segments(p)
			for i, a := range all {
				for _, b := range all[:i] {
					if separates(a, b) && separates(b, a) {
						t.Errorf("%s: %v crosses %v", c.commands, a, b)
					}
				}
			}
		}
	}
}

// segments returns the straight pieces of all lines.
func segments(p Picture) (all [][2]point) {
	for _, shape := range p.Shapes {
		for _, e := range shape.Children {
			if e.Attrs["class"] != "line" {
				continue
			}
			var from, to point
			for i, text := range strings.Split(e.Attrs["d"].(string)[1:], "L") {
				fmt.Sscan(text, &to.x, &to.y)
				if i > 0 {
					all = append(all, [2]point{from, to})
				}
				from = to
			}
		}
	}
	return all
}

// separates reports whether the ends of b lie on opposite sides of the line through a.
func separates(a, b [2]point) bool {
	side := func(p point) float64 { return (a[1].x-a[0].x)*(p.y-a[0].y) - (a[1].y-a[0].y)*(p.x-a[0].x) }
	return side(b[0])*side(b[1]) < 0
}

func TestOmittedClientsAreReported(t *testing.T) {
	p := Draw(scenes(t, "queue", "n", "230")[3], Wide)
	if got := p.Shapes[len(p.Shapes)-1].Children[0].Text; got != "30 more clients are not shown." {
		t.Errorf("the footnote is %q", got)
	}
}

func TestWriteEscapesText(t *testing.T) {
	const name = `<b>"&lt;锁`
	s := &scene.Scene{Clients: []scene.Client{{Name: name}}, SharedSlots: 1,
		Entries: []scene.Entry{{Path: name, Name: strings.Repeat(name, 100), Shared: true}}}
	var out bytes.Buffer
	if err := Write(&out, Panel{name, Draw(s, Wide)}); err != nil {
		t.Fatal(err)
	}
	var doc struct {
		Texts []string `xml:"g>g>text"`
	}
	if err := xml.Unmarshal(out.Bytes(), &doc); err != nil || !slices.Contains(doc.Texts, name) {
		t.Errorf("texts = %q, error = %v", doc.Texts, err)
	}
}
