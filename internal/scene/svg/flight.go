package svg

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/scene"
	"lockstep/trace"
)

const (
	flightHeight   = 20
	flightFontSize = 13
	maxFlightWidth = 220
	shortLabel     = len("NodeDeleted") // shorter labels than this say too little

	// maxLabels is the number of labelled messages that can travel together. More are grouped and counted.
	maxLabels = 6
	maxNamed  = 3 // clients in the label of a group
)

// A Labeler returns the longest label of a message that fits in a number of terminal cells, or else the shortest.
type Labeler func(m *trace.Msg, cells int) string

// flights returns the shapes that carry a wave of messages across the picture of s. Each is drawn around the origin, and
// js/flight.js moves it along its data-path. A counted group also has the ways of all its messages.
func flights(s *scene.Scene, width float64, wave []scene.Hop, name Labeler) (shapes []Element) {
	l := newLayout(s, width)
	groups := group(wave, name)
	room := float64(maxFlightWidth) // decides between the forms of a label
	if len(groups) == len(wave) && len(wave) > 1 {
		room = min(room, l.columnWidth(len(s.Clients)))
	}
	var taken []box // where the labels are halfway
	for _, g := range groups {
		var ways [][]point
		var paths, senders, recipients []string
		for _, h := range g.hops {
			senders, recipients = append(senders, s.Name(h.From)), append(recipients, s.Name(h.To))
			if way := l.way(s, h); way != nil {
				ways, paths = append(ways, way), append(paths, polyline(way...).Attrs["d"].(string))
			}
		}
		if ways == nil {
			continue
		}
		h, way := g.hops[0], ways[len(ways)/2]
		sign := map[scene.HopKind]string{scene.Reply: "✓ ", scene.Refusal: "✗ "}[h.Kind]
		text := sign + cmp.Or(g.label, name(&h.Msg, max(shortLabel, int(room/(0.6*flightFontSize))-len([]rune(sign)))))
		if len(g.hops) > 1 {
			text = msg.T("flight.count", "label", text, "n", len(g.hops))
		}
		if h.Joined {
			text = msg.T("flight.joined", "label", text)
		}
		if who := clientsOf(s, g.hops); len(who) > 1 && len(who) <= maxNamed {
			text = msg.T("flight.clients", "label", text, "who", strings.Join(who, " "))
		}
		words := label{text, "strong", flightFontSize}.fit(maxFlightWidth)
		tag := box{w: textWidth(words.text)*words.size*1.08 + 16, h: flightHeight}
		left, right := min(way[0].x, way[len(way)-1].x), max(way[0].x, way[len(way)-1].x)
		tag.x = max(0, tag.w/2-left) - max(0, right+tag.w/2-l.width)
		halfway := func() box { return box{along(way, 0.5).add(tag.x, tag.y), tag.w, tag.h} }
		for shift := flightHeight + 1.0; slices.ContainsFunc(taken, halfway().overlaps); shift += flightHeight + 1 {
			if tag.y = shift; slices.ContainsFunc(taken, halfway().overlaps) {
				tag.y = -shift
			}
		}
		taken = append(taken, halfway())
		a := attrs{"class": classes("flight", string(h.Kind), string(h.Fate)), "data-path": paths[len(ways)/2],
			"data-from": strings.Join(senders, " "), "data-to": strings.Join(recipients, " ")}
		if len(g.hops) > 1 {
			a["data-ways"] = strings.Join(slices.Compact(slices.Sorted(slices.Values(paths))), "")
		}
		shapes = append(shapes, Element{Tag: "g", Attrs: a, Children: []Element{tag.rect("tag", flightHeight/2), words.elementAt(tag.point)}})
	}
	return shapes
}

// clientsOf returns the names of the clients that send or receive the messages.
func clientsOf(s *scene.Scene, hops []scene.Hop) (names []string) {
	for _, c := range s.Clients {
		if slices.ContainsFunc(hops, func(h scene.Hop) bool { return h.From == c.Node || h.To == c.Node }) {
			names = append(names, c.Name)
		}
	}
	return names
}

// A hopGroup is one or more messages of the same kind and fate that share a label. A single message may have none.
type hopGroup struct {
	label string
	hops  []scene.Hop
}

// group keeps a few messages apart if each has a link to itself. It joins others by their short labels or, if that
// leaves too many groups, by their kinds. The groups are in the order of their first messages.
func group(wave []scene.Hop, name Labeler) (groups []hopGroup) {
	byLabel := func(h scene.Hop) string { return name(&h.Msg, shortLabel) }
	byKind := func(h scene.Hop) string {
		if class := h.Msg.Class; class >= trace.Open && class <= trace.UpkeepDone { // the counters leave these out
			return msg.T("flight.session")
		}
		return msg.T("flight." + string(h.Kind))
	}
	links := map[trace.LinkKey]bool{}
	for _, h := range wave {
		links[trace.NewLinkKey(h.From, h.To)] = true
	}
	if len(wave) <= maxLabels && len(links) == len(wave) && !wave[0].Joined {
		for i := range wave {
			groups = append(groups, hopGroup{hops: wave[i : i+1]})
		}
		return groups
	}
	for _, labelOf := range []func(scene.Hop) string{byLabel, byKind} {
		groups = nil
		for _, h := range wave {
			text := labelOf(h)
			i := slices.IndexFunc(groups, func(g hopGroup) bool {
				return g.label == text && g.hops[0].Kind == h.Kind && g.hops[0].Fate == h.Fate
			})
			if i < 0 {
				i, groups = len(groups), append(groups, hopGroup{label: text})
			}
			groups[i].hops = append(groups[i].hops, h)
		}
		if len(groups) <= maxLabels {
			break
		}
	}
	return groups
}

// way returns the points along which a message travels in its step, or nil if the picture omits one of its ends. A
// notification follows its edge. A message that does not arrive stops in the middle, and goes on from there.
func (l *layout) way(s *scene.Scene, h scene.Hop) []point {
	c, ok := l.curveBetween(h.From, h.To)
	if !ok {
		return nil
	}
	at, stop := c.pointAt, l.cutPosition(c)
	if h.Kind == scene.Notification && !s.Tree {
		for _, e := range s.Edges {
			if entry, shown := l.entries[e.Entry]; shown && e.Kind == scene.Notifies && s.Clients[e.Client].Node == h.To {
				edge := l.route(l.nodes[h.To], entry, e)
				at, stop = func(t float64) point { return along(edge, 1-t) }, 0.5
			}
		}
	}
	start, end := 0.0, 1.0
	if h.Fate != scene.Delivered {
		end = stop
	} else if h.Resumed {
		start = stop
	}
	var way []point
	for i := range 5 {
		way = append(way, at(start+(end-start)*float64(i)/4))
	}
	if way[2].distance(way[0].interpolate(way[4], 0.5)) < 2 { // straight
		return []point{way[0], way[4]}
	}
	return way
}

// along returns the point at a fraction of the length of a line.
func along(line []point, fraction float64) point {
	length := 0.0
	for i := range line[1:] {
		length += line[i].distance(line[i+1])
	}
	left := fraction * length
	for i := range line[1:] {
		if d := line[i].distance(line[i+1]); left < d {
			return line[i].interpolate(line[i+1], left/d)
		}
		left -= line[i].distance(line[i+1])
	}
	return line[len(line)-1]
}
