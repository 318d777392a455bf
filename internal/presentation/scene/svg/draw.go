package svg

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"unicode"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/scene"
	"lockstep/trace"
)

var msg = i18n.Area("svg")

// Widths of a picture, in SVG user units.
const (
	Narrow = 390 // for a phone screen
	Half   = 480 // for one of two pictures side by side
	Wide   = 760
)

// Picture is a scene rendered as SVG elements.
type Picture struct {
	Width, Height int
	Text          string // textual description, for screen readers
	// Shapes holds one SVG group per shape, in painting order. The data-key attribute identifies a shape across steps.
	// The data-node and data-link attributes name a node, so that a click can offer the faults of that node or of its
	// link.
	Shapes []Element

	Spoilers []Spoiler
}

// A Spoiler holds a part of a picture's text that could give away the answer to a question, and then its replacement.
// The picture hides the same facts while a question is open or ahead; see [Lifelines.MayBeAsking].
type Spoiler [2]string

type painter struct {
	*layout
	*scene.Scene
	shapes   []Element
	captions []box // the labels that have been placed along lines

	spoilers []Spoiler
}

// Draw lays out a scene. The picture is wider than requested if the servers need more room.
func Draw(s *scene.Scene, width int) Picture { return Lifelines{}.Draw(s, nil, width) }

// Draw is like the function [Draw], and adds the strip at the cursor.
func (l Lifelines) Draw(s *scene.Scene, c *trace.Cursor, width int) Picture {
	strip := l.size(width)
	p := &painter{layout: newLayout(s, float64(width), strip.height()), Scene: s}
	p.drawCaption()
	p.drawStore()
	p.drawConnections()
	p.drawEdges()
	p.drawLinks()
	p.drawMessages()
	p.drawLost()
	p.drawStoreHeading()
	if s.Tree {
		p.drawTree()
	} else {
		p.drawEntries()
	}
	p.drawVacancy()
	p.drawQueueEnds()
	p.drawClients()
	p.drawServers()
	text := s.Text()
	if l.MayBeAsking && s.Outlook != "" {
		p.spoilers = append(p.spoilers, Spoiler{s.Outlook, ""})
	}
	if l.Run != nil {
		text = i18n.JoinSentences(text, p.drawLifelines(l, strip, c))
	}
	p.drawFootnotes()
	return Picture{Width: round(p.width), Height: round(p.bottom), Text: text, Shapes: p.shapes, Spoilers: p.spoilers}
}

// add appends a shape and returns its attributes.
func (p *painter) add(key, class string, children ...Element) attrs {
	shape := group(key, class, children...)
	p.shapes = append(p.shapes, shape)
	return shape.Attrs
}

func (p *painter) drawCaption() {
	area := p.cell(0, 1, 2, p.width, 34)
	text := label{p.Headline, "strong", 20}
	if p.isAlarmProminent() {
		area = p.cell(0, 1, 2, p.width, captionHeight-2*gap)
		text.size = 24
	}
	p.add("headline", classIf(p.Alarm, "alarm"), area.stack(text)...)
	p.add("outlook", "outlook", p.cell(0, 1, 35, p.width, 26).stack(label{p.Outlook, "", 16})...)
}

// isAlarmProminent reports whether the headline takes the whole caption, as the damage that a run has done. With an account,
// the damage is shown there instead. A ring and a tree need the caption's second line for the labels of messages.
func (p *painter) isAlarmProminent() bool {
	hasAccount := slices.ContainsFunc(p.Servers, func(s scene.Server) bool { return s.Resource })
	needsSecondLine := p.Outlook != "" || p.clientsAsDots || p.Tree
	return p.Alarm && !hasAccount && !needsSecondLine
}

// drawStore draws the area that holds the entries. A standalone server encloses it.
func (p *painter) drawStore() {
	if i := slices.IndexFunc(p.Servers, func(s scene.Server) bool { return s.Node == p.host }); i >= 0 {
		p.add("store", classes("host", classIf(p.Servers[i].Down, "down")), p.store.rect("store", 10))
	} else if !p.clientsAsDots && !p.HasOnlyAccount() {
		p.add("store", "", p.store.rect("store", 10))
	}
}

// drawStoreHeading says where the entries are stored. In a cluster, the servers can differ.
func (p *painter) drawStoreHeading() {
	key := "stored.on"
	switch {
	case p.clientsAsDots || p.HasOnlyAccount() || p.host != trace.NoNode:
		return
	case len(p.StoredOn) == 0 && p.Reported:
		key = "stored.unknown"
	case len(p.StoredOn) == 0:
		key = "stored.spread"
	case !slices.ContainsFunc(p.Entries, func(e scene.Entry) bool { return !e.Missing }):
		key = "stored.none"
	case p.Reported:
		key = "stored.reported"
	}
	at := p.store.add(gap-p.store.w/2, p.headerHeight()/2-p.store.h/2)
	heading := label{msg.T(key, "who", i18n.List(p.StoredOn)), "muted start halo", 12}
	p.add("stored", "stored", heading.fit(p.store.x+p.store.w/2-at.x).elementAt(at))
}

// drawVacancy says that a standalone server has no entries. For a cluster, the heading says so.
func (p *painter) drawVacancy() {
	if len(p.Entries) > 0 || p.host == trace.NoNode || p.clientsAsDots {
		return
	}
	p.add("vacancy", "", label{p.Vacancy, "muted", 16}.fit(p.store.w).elementAt(p.store.add(0, p.headerHeight()/2-gap)))
}

// arrow returns the line and the head of an arrow along c. In a dense picture, the head is omitted.
func (p *painter) arrow(c curve) []Element {
	if p.isDense() {
		return []Element{c.line()}
	}
	return []Element{c.line(), c.head(10)}
}

// maxSparse is the number of clients up to which their lines have room for arrowheads and large dots.
const maxSparse = 30

func (p *painter) isDense() bool { return len(p.Clients) > maxSparse }

// holds reports whether an edge joins a lock holder to the entry that grants it the lock. A client that has crashed, or
// has yet to learn that it is first, only owns its entry.
func (p *painter) holds(e scene.Edge) bool {
	return e.Kind == scene.Owns && p.Entries[e.Entry].Grants && p.Clients[e.Client].State == scene.Holding
}

// isAbandoned reports whether an edge joins an entry to an owner that can no longer release it.
func (p *painter) isAbandoned(e scene.Edge) bool {
	owner := &p.Clients[e.Client]
	cannotRelease := owner.State == scene.Crashed || owner.Expired
	return e.Kind == scene.Owns && cannotRelease
}

// isBackground reports whether an edge has no part in the release that the picture is about.
func (p *painter) isBackground(e scene.Edge) bool {
	if p.Handover == nil || e.Kind == scene.Notifies || p.holds(e) {
		return false
	}
	return slices.ContainsFunc(p.Edges, func(other scene.Edge) bool { return other.Kind == scene.Notifies })
}

func (p *painter) drawEdges() {
	edges := p.Edges
	if p.Tree {
		edges = p.treeEdges
	}
	for _, e := range edges {
		client, entry := p.Clients[e.Client], p.Entries[e.Entry]
		from, hasClient := p.nodes[client.Node]
		to, hasEntry := p.entries[e.Entry]
		if !hasClient || !hasEntry {
			continue
		}
		points := p.route(from, to, e)
		p.separate(points, e)
		if e.Kind == scene.Notifies {
			slices.Reverse(points)
		}
		parts := []Element{polyline(points...)}
		if hasArrowhead := e.Kind != scene.Owns && !p.isDense(); hasArrowhead {
			last := len(points) - 1
			parts = append(parts, straight(points[last-1], points[last]).head(10))
		}
		class := classes(entry.Verb(e.Kind), classIf(p.holds(e), "grants"), classIf(p.isAbandoned(e), "broken"),
			classIf(p.isBackground(e), "quiet"), classIf(p.isDense(), "dense"))
		p.add(fmt.Sprint(e.Kind, " ", client.Name, " ", entry.Path, e.Scope), class, parts...)
		if p.Handover != nil && e.Kind == scene.Owns && entry.Grants && p.wasWokenToHold(e.Client) {
			p.drawSpentNotification(client.Name, straight(points[0], points[1]))
		}
	}
}

// wasWokenToHold reports whether the release has woken a client that has no watch left to show its notification.
func (p *painter) wasWokenToHold(client int) bool {
	hasArrow := slices.ContainsFunc(p.Edges, func(e scene.Edge) bool { return e.Kind == scene.Notifies && e.Client == client })
	return p.Handover.Woke(p.Clients[client].Node) && !hasArrow
}

// drawSpentNotification draws the notification of the new holder, beside the line from that client to its entry. It starts at
// the server, because the entry that caused it is gone.
func (p *painter) drawSpentNotification(client string, owns curve) {
	const offset = 14
	arrow := straight(p.store.border(owns.from), owns.from)
	if !p.clientsAsDots {
		storeBottom := p.store.y + p.store.h/2
		start := owns.from.interpolate(owns.to, (owns.from.y-storeBottom)/(owns.from.y-owns.to.y))
		arrow = straight(start.add(-offset, 0), owns.from.add(-offset, 0))
	}
	p.add("woke "+client, classes(string(scene.Notifies), classIf(p.isDense(), "dense")), p.arrow(arrow)...)
}

// timerBar returns the elements of a bar along the bottom of a box that shows the time left, if t is draining.
func timerBar(b box, t *scene.Timer) []Element {
	if t == nil || !t.Draining {
		return nil
	}
	track := box{b.add(0, b.h/2-6), b.w - 24, 4}
	bar := track.rect("timer timed draining", 2)
	bar.Attrs["width"] = round(track.w * float64(t.Left) / float64(t.Total))
	return []Element{track.rect("track timed", 2), bar}
}

// withTime appends the time left, if there is a timer, to a label.
func withTime(text string, t *scene.Timer) string {
	if t == nil {
		return text
	}
	return i18n.JoinClauses(text, strings.ReplaceAll(t.Label, " ", "\u00a0"))
}

// markTime moves what withTime has appended to the last of the texts into an element of class "timed".
func markTime(texts []Element, t *scene.Timer) []Element {
	last := &texts[len(texts)-1]
	if rest, ok := strings.CutSuffix(last.Text, withTime("", t)); ok && t != nil {
		rest = strings.TrimRightFunc(rest, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) })
		last.Children = []Element{{Tag: "tspan", Attrs: attrs{"class": "timed"}, Text: last.Text[len(rest):]}}
		last.Text = rest
	}
	return texts
}

// interior returns the part of a box that is left for text above its timer.
func interior(b box) box { return box{b.add(0, -3), b.w - 5, b.h - 11} }

func (p *painter) drawEntries() {
	for i, e := range p.Entries {
		b, ok := p.entries[i]
		if !ok {
			continue
		}
		parts := []Element{b.rect("body", 2)}
		if b.h == entryHeight {
			texts := interior(b).stack(entryHeading(e, interior(b).w), label{withTime(cmp.Or(e.Brief, e.Label), e.Timer), "", 14})
			parts = slices.Concat(parts, timerBar(b, e.Timer), markTime(texts, e.Timer))
		}
		if !p.isDense() {
			parts = append(parts, title(e.Path))
		}
		p.add("entry "+e.Path, p.entryClass(i), parts...)
	}
}

func (p *painter) entryClass(i int) string {
	held := p.Entries[i].Grants && slices.ContainsFunc(p.Edges, func(e scene.Edge) bool { return e.Entry == i && p.holds(e) })
	return classes("entry", classIf(held, "grants"), classIf(p.Entries[i].Missing, "missing"))
}

// entryHeading returns the name of an entry, followed by the longest form of its contents that is legible on one line.
func entryHeading(e scene.Entry, width float64) label {
	const size, legibleSize = 17, 11
	const symbolWidth = 1.1 // relative to textWidth, for the "#" and "=" of members
	room := width / boldWidth / symbolWidth
	long, short := e.Contents()
	for _, contents := range []string{long, short} {
		if text := i18n.WithLabel(e.Name, contents); contents != "" && textWidth(text)*legibleSize <= room {
			return label{text, "strong", size}.fit(room)
		}
	}
	return label{entryName(e, width), "strong", size}
}

// entryName returns the name of an entry or, if that cannot fit in width, its sequence number.
func entryName(e scene.Entry, width float64) string {
	if number := e.Number(); number != "" && textWidth(e.Name)*minFontSize > width {
		return number
	}
	return e.Name
}

// drawQueueEnds names the first and the last znode of the queue inside a ring, whose entries are too small for text.
func (p *painter) drawQueueEnds() {
	if !p.clientsAsDots || p.Handover != nil {
		return
	}
	queue := p.firstQueue()
	if len(queue) < 2 {
		return
	}
	width := p.ring.w * 0.38
	draw := func(key string, e scene.Edge, side float64) {
		at := p.store.add(side*(width+gap)/2, -12-p.store.h/2)
		var parts []Element
		if b, shown := p.entries[e.Entry]; shown {
			parts = append(parts, polyline(box{at, width * 0.8, 22}.border(b.point), b.point))
		}
		text := msg.T(key, "entry", p.Entries[e.Entry].Name, "who", p.Clients[e.Client].Name)
		p.add(key, "pointer", append(parts, label{text, "halo", 14}.fit(width).elementAt(at))...)
	}
	draw("head", queue[0], 1)
	draw("tail", queue[len(queue)-1], -1)
}

// firstQueue returns the edges from the owners to the sequential znodes of the first queue. They are in queue order, like
// the entries.
func (p *painter) firstQueue() (queue []scene.Edge) {
	parent := func(e scene.Edge) string { return path.Dir(p.Entries[e.Entry].Path) }
	for _, e := range p.Edges {
		entry := &p.Entries[e.Entry]
		isQueued := e.Kind == scene.Owns && !entry.Shared && entry.Number() != ""
		if !isQueued {
			continue
		}
		if queue == nil || parent(e) == parent(queue[0]) {
			queue = append(queue, e)
		}
	}
	return queue
}

// stateSymbol returns a symbol for the most important client states, so that they can be told apart without color. It
// returns "" for the other states.
func stateSymbol(c scene.Client) string {
	switch {
	case c.State == scene.Crashed:
		return "✕"
	case c.IsAlarming():
		return "!!"
	case c.State == scene.Holding:
		return "●"
	}
	return ""
}

func (p *painter) drawClients() {
	for _, c := range p.Clients {
		b, shown := p.nodes[c.Node]
		if !shown {
			continue
		}
		var parts []Element
		if p.clientsAsDots {
			parts = p.dot(b, c)
		} else {
			texts := interior(b).stack(clientLabels(c)...)
			parts = slices.Concat([]Element{b.rect("body", 14)}, timerBar(b, c.Session), texts)
		}
		parts = append(parts, title(classes(c.Name, c.Label, c.Note, c.Token)))
		p.add("node "+c.Name, clientClass(c), parts...)["data-node"] = c.Name
	}
}

func clientLabels(c scene.Client) []label {
	name := strings.TrimSpace(stateSymbol(c) + "\u00a0" + c.Name)
	return []label{{name, "strong", 18}, {c.Label, "", 14}, {c.Note, "strong", 14}, {c.Token, "", 14}}
}

func clientClass(c scene.Client) string {
	return classes(
		"client",
		string(c.State),
		classIf(c.Conflict && c.IsAlarming(), "conflict"),
		classIf(c.Notified, "notified"),
		classIf(c.Paused || c.CutOff, "unreachable"),
	)
}

// dot returns the elements for a client in the ring. If the dot is too small for text, its name is omitted and its
// symbol is placed outside the ring.
func (p *painter) dot(b box, c scene.Client) []Element {
	parts := []Element{b.rect("body", b.w/2)}
	if hasRoomForText := b.w >= 26; hasRoomForText {
		return append(parts, box{b.point, b.w - 3, b.h - 3}.stack(label{stateSymbol(c), "strong", 10}, label{c.Name, "", 14})...)
	}
	if stateSymbol(c) != "" {
		outside := b.interpolate(p.ring.point, -(b.w/2+7)/b.distance(p.ring.point))
		parts = append(parts, label{stateSymbol(c), "halo strong", 14}.elementAt(outside))
	}
	return parts
}

func (p *painter) drawServers() {
	for _, s := range p.Servers {
		b := p.nodes[s.Node]
		texts := box{b.point, b.w - 4, b.h - 3}.stack(p.serverLabels(s)...)
		class := classes("server", classIf(s.Leader, "leader"), classIf(s.Down, "down"), classIf(s.Damage != "", "damaged"),
			classIf(s.Node == p.host, "plain"))
		parts := append([]Element{title(classes(s.Name, s.Label, s.Clock, s.Note)), b.rect("body", 5)}, texts...)
		p.add("node "+s.Name, class, parts...)["data-node"] = s.Name
	}
}

// damageFontSize is the largest in a picture, because what a broken lock has cost must be seen first.
const damageFontSize = 36

func (p *painter) serverLabels(s scene.Server) []label {
	switch {
	case s.Node == p.host:
		return []label{{classes(s.Name, cmp.Or(s.Clock, s.Label)), "strong", 16}}
	case s.Damage != "":
		balance := label{i18n.WithLabel(s.Name, s.Balance), "", 14}
		damage := label{"✗\u00a0" + s.Damage, "strong", damageFontSize}.fit(p.nodes[s.Node].w/boldWidth - gap)
		return append([]label{damage}, p.withToken(balance, p.nodes[s.Node].w)...)
	case s.Resource:
		return append([]label{{s.Name, "strong", 18}, {s.Label, "", 13}}, p.withToken(label{s.Balance, "", 16}, p.nodes[s.Node].w)...)
	}
	return []label{{s.Name, "strong", 16}, {cmp.Or(s.Clock, s.Label), classIf(s.Clock != "", "strong"), 13}, {s.Note, "", 13}}
}

// withToken returns the lines for the account's balance and its highest token. They share a line only if it needs no
// wrapping, which could separate a number from its name.
func (p *painter) withToken(balance label, width float64) []label {
	width -= 2 * gap
	both := label{i18n.JoinClauses(balance.text, p.MaxToken), balance.class, balance.size}
	if len(both.wrap(width)) == 1 {
		return []label{both}
	}
	return []label{balance.fit(width), label{p.MaxToken, "", 13}.fit(width)}
}
