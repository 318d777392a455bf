package svg

import (
	"maps"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/scene"
	"lockstep/trace"
)

const (
	tagHeight   = 26
	tagFontSize = 17
	tagPadding  = 10
	tagDistance = 24 // from the way, so that the dot passes the label

	// The label of a message is its longest form of at most longLabel cells. If the messages of a wave differ in that form,
	// they may still share one of at most shortLabel cells.
	longLabel  = 18
	shortLabel = len("NodeDeleted")
)

// A Labeler returns the longest label of a message that fits in a number of terminal cells, or else the shortest.
type Labeler func(m *trace.Msg, cells int) string

var (
	outcomeSigns = map[scene.HopKind]string{scene.Reply: "✓ ", scene.Refusal: "✗ "}
	generalNames = map[scene.HopKind]string{scene.Request: "flight.request", scene.Reply: "flight.reply",
		scene.Refusal: "flight.reply", scene.Notification: "flight.notification"}
)

// waveLabel returns a label that is true of every message of a wave, with their number if there are several.
func waveLabel(wave scene.Wave, name Labeler) string {
	text := commonName(wave, name)
	if !wave[0].Fails() { // the recipient of a lost reply learns no outcome
		text = outcomeSigns[wave[0].Kind] + text
	}
	if len(wave) > 1 {
		return msg.T("flight.count", "label", text, "n", len(wave))
	}
	return text
}

func commonName(wave scene.Wave, name Labeler) string {
	for _, cells := range []int{longLabel, shortLabel} {
		text := name(&wave[0].Msg, cells)
		if !slices.ContainsFunc(wave, func(h scene.Hop) bool { return name(&h.Msg, cells) != text }) {
			return text
		}
	}
	if key, ok := generalNames[wave[0].Kind]; ok {
		return msg.T(key)
	}
	return msg.T("flight.other")
}

// flight returns the shape that carries a wave across a picture, and reports whether the picture shows the ends of any of
// its messages. The shape has a curve for each message, along which js/flight.js moves a dot, and a label that stands still,
// unless text is empty. Its data-hops attribute lists the messages. after is the picture at the end of the step.
func flight(behind, after *backdrop, wave scene.Wave, text string) (Element, bool) {
	s := behind.Scene
	isDrawn := map[curve]bool{}
	var ways []curve
	var trails, marks []Element
	var hops []string
	for _, h := range wave {
		hops = append(hops, classes(s.Name(h.From), s.Name(h.To), string(h.Fate)))
		c, ok := behind.way(h, behind, after)
		if !ok || isDrawn[c] {
			continue
		}
		isDrawn[c] = true
		trail := Element{Tag: "path", Attrs: attrs{"d": c.line().Attrs["d"], "pathLength": 1}}
		ways = append(ways, c)
		trails = append(trails, trail)
		if h.Fails() {
			marks = append(marks, label{"✕", "end halo", 26}.elementAt(c.to))
		}
	}
	if ways == nil {
		return Element{}, false
	}
	parts := append([]Element{{Tag: "g", Attrs: attrs{"class": "trails"}, Children: trails}}, marks...)
	if text != "" {
		client := soleClient(s, wave)
		words, tag := behind.tag(text, ways, client)
		if behind.misleads(tag.point, client) {
			words, tag = behind.tag(i18n.WithLabel(s.Name(client), text), ways, client)
		}
		parts = append(parts, tag.rect("tag", tagHeight/2), words.elementAt(tag.point))
	}
	class := classes("flight", string(wave[0].Kind), classIf(len(ways) > maxSparse, "dense"))
	return Element{Tag: "g", Attrs: attrs{"class": class, "data-hops": strings.Join(hops, ",")}, Children: parts}, true
}

// tag returns the label of a client's messages, and its box.
func (v view) tag(text string, ways []curve, client trace.Node) (label, box) {
	words := label{text, "strong", tagFontSize}.fit(v.width * 0.6)
	return words, v.placeTag(ways, textWidth(words.text)*words.size*words.stretch()+2*tagPadding, client)
}

// linkCaptions returns the boxes of the labels of faulty links, which stay in the picture while messages play.
func linkCaptions(s *scene.Scene, l *layout) []box {
	p := &painter{layout: l, Scene: s}
	p.drawLinks()
	return p.captions
}

// placeTag returns the box of a label that covers no node, no entry and no caption. It is beside one of the ways if there is room, and
// if possible clear of them all and near the client.
func (v view) placeTag(ways []curve, width float64, client trace.Node) box {
	l := v.layout
	captionLine := box{point{l.width / 2, captionHeight - tagHeight/2}, width, tagHeight}
	if l.clientsAsDots { // the lines of a ring leave no empty place
		return captionLine
	}
	taken := append(slices.Collect(maps.Values(l.nodes)), l.store, box{point{l.width / 2, captionHeight / 2}, l.width, captionHeight})
	taken = append(taken, linkCaptions(v.Scene, l)...)
	var free []box
	for _, at := range tagPlaces(ways, width) {
		at.x = min(max(at.x, width/2), l.width-width/2)
		tag := box{at, width, tagHeight}
		if tag.y+tagHeight/2 <= l.bottom && !slices.ContainsFunc(taken, tag.overlaps) {
			free = append(free, tag)
		}
	}
	uncrossed := slices.DeleteFunc(slices.Clone(free), func(tag box) bool { return slices.ContainsFunc(ways, tag.isCrossedBy) })
	if len(uncrossed) > 0 {
		nearClient := slices.IndexFunc(uncrossed, func(tag box) bool { return !v.misleads(tag.point, client) })
		return uncrossed[max(0, nearClient)]
	}
	if len(free) > 0 && l.rows == nil {
		return free[0]
	}
	captionLine.x = min(max(ways[0].pointAt(0.5).x, width/2), l.width-width/2)
	return captionLine
}

// tagPlaces returns the centres to try for a label, the best first.
func tagPlaces(ways []curve, width float64) (places []point) {
	aside := width/2 + tagDistance
	for _, t := range []float64{0.5, 0.3, 0.7, 0.15, 0.85} {
		for _, c := range []curve{ways[len(ways)-1], ways[0]} {
			p := c.pointAt(t)
			places = append(places, p.add(aside, 0), p.add(-aside, 0), p.add(0, -tagHeight), p.add(0, tagHeight))
		}
	}
	return places
}

// isCrossedBy reports whether a dot that moves along c touches the box.
func (b box) isCrossedBy(c curve) bool {
	const samples, dotSize = 20, 18
	for i := range samples + 1 {
		if b.overlaps(box{c.pointAt(float64(i) / samples), dotSize, dotSize}) {
			return true
		}
	}
	return false
}

// A view is a scene with its layout.
type view struct {
	*scene.Scene
	*layout
}

// A backdrop is a view that messages travel across. All the waves of a step share it, because a layout takes time in
// proportion to the scene.
type backdrop struct {
	view
	shownEntries map[string]box // by path
}

func newBackdrop(s *scene.Scene, width, stripHeight float64) *backdrop {
	b := &backdrop{view: view{s, newLayout(s, width, stripHeight)}, shownEntries: map[string]box{}}
	for _, i := range slices.Backward(slices.Sorted(maps.Keys(b.entries))) { // the first entry with a path wins
		b.shownEntries[s.Entries[i].Path] = b.entries[i]
	}
	return b
}

// way returns the curve along which a message travels, and reports whether the picture shows its ends. On a standalone
// server, it joins the client to the entry that the message is about, in the first backdrop that has it. A message that does
// not arrive stops on the way.
func (l *layout) way(h scene.Hop, backdrops ...*backdrop) (curve, bool) {
	c, ok := l.curveBetween(h.From, h.To)
	if !ok {
		return c, false
	}
	if !h.Arrives() { // on the line of the connection, where a partition is marked
		return c.prefix(faultPosition), true
	}
	entry, found := findEntry(h.Msg.Path, backdrops)
	switch {
	case found && h.To == l.host:
		return l.reach(l.nodes[h.From], entry), true
	case found && h.From == l.host:
		c = l.reach(l.nodes[h.To], entry)
		return straight(c.to, c.from), true
	}
	return c, true
}

func findEntry(path string, backdrops []*backdrop) (box, bool) {
	for _, b := range backdrops {
		if entry, shown := b.shownEntries[path]; shown {
			return entry, true
		}
	}
	return box{}, false
}

// reach returns the straight line from a client to an entry.
func (l *layout) reach(client, entry box) curve {
	if l.rows != nil {
		return straight(client.add(-client.w/2, 0), entry.add(entry.w/2, 0))
	}
	points := l.route(client, entry, scene.Edge{Kind: scene.Notifies})
	return straight(points[0], points[len(points)-1])
}
