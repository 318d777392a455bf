package pane

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/trace/view"
	"lockstep/tui/look"
)

// Queue shows who holds the lock, who waits for whom and in which order, and who only thinks that
// it holds.
type Queue struct{}

func NewQueue() *Queue { return &Queue{} }

func (*Queue) Name() string { return paneText.T("queue.name") }

func (*Queue) Help() string {
	return paneText.T("queue.help", "holds", look.Unicode.Holds, "waits", look.Unicode.Waits,
		"violation", look.Unicode.Violation)
}

// rank orders the rows: who matters most comes first.
type rank int

const (
	first rank = iota // holds by the server's state
	believer
	inLine
	outside // wants the lock, and has no place yet
	fallen
)

// contender is one row of the queue.
type contender struct {
	node  trace.Node
	rank  rank
	claim *view.Claim // nil without one
	sign  string
	role  look.Role
	name  string  // of its znode, "" without one
	text  wording // what it does
	wait  bool
}

// View draws a row a process, lock by lock.
func (*Queue) View(m *Moment, w, h int) []string {
	locks := m.locks()
	if len(locks) == 1 {
		return m.Look.FitAll(m.queue(w, h), w, h)
	}
	var lines []string
	for i, one := range locks {
		name := m.Look.Paint(look.Title, story.Called(one.only))
		if room := (h - len(lines)) / (len(locks) - i); room < 3 {
			lines = append(lines, name+one.queueInLine())
		} else {
			lines = append(append(lines, name), one.queue(w, room-1)...)
		}
	}
	return m.Look.FitAll(lines, w, h)
}

// queueInLine is who is in the queue, and how, in one line.
func (m *Moment) queueInLine() string {
	rows, _ := m.contenders()
	text := ""
	for i := range rows {
		text += "  " + m.Look.Paint(rows[i].role, strings.TrimSpace(rows[i].sign+" "+m.who(rows[i].node)))
	}
	return text
}

func (m *Moment) queue(w, h int) []string {
	rows, done := m.contenders()
	var lines []string
	if text := m.unheld(rows, done); text != "" {
		lines = append(lines, m.Look.Paint(look.Faint, text))
	}
	footer := m.queueFooter(rows, done, w)
	for len(footer) > 0 && len(lines)+len(footer)+min(len(rows), 6) > h {
		footer = footer[:len(footer)-1]
	}
	seen := m.foldQueue(rows, h-len(lines)-len(footer))
	lines = append(lines, m.drawQueue(rows, seen, w)...)
	if more := len(rows) - len(seen); more > 0 {
		lines = append(lines, m.Look.Paint(look.Faint, m.moreWait(rows, seen, more)))
	}
	for _, f := range footer {
		lines = append(lines, m.Look.Paint(look.Faint, f))
	}
	return lines
}

// Says tells who has a place in the queue, lock by lock.
func (*Queue) Says(m *Moment) (lines []Line) {
	for _, one := range m.locks() {
		if one.only != "" {
			lines = append(lines, Line{{look.Title, story.Called(one.only)}})
		}
		rows, done := one.contenders()
		if text := one.unheld(rows, done); text != "" {
			lines = append(lines, Line{{look.Faint, text}})
		}
		seen := one.foldQueue(rows, mostSaid)
		for _, i := range seen {
			r := &rows[i]
			lines = append(lines, Line{{r.role, r.sign}, {look.Normal, one.who(r.node)}, {look.Faint, znode(trace.Base(r.name))}, {r.role, r.text.usual[0]}})
		}
		if more := len(rows) - len(seen); more > 0 {
			lines = append(lines, Line{{look.Faint, one.moreWait(rows, seen, more)}})
		}
		for _, text := range one.queueFooter(rows, done, anyWidth) {
			lines = append(lines, Line{{look.Faint, text}})
		}
	}
	return lines
}

// unheld says that nobody holds; "" if somebody does.
func (m *Moment) unheld(rows []contender, done []string) string {
	switch {
	case len(rows) > 0 && rows[0].rank <= believer:
		return ""
	case len(rows) > 0 || len(done) > 0:
		return m.label("queue.nobody")
	case slices.ContainsFunc(m.State().Procs, func(p trace.Proc) bool { return p.Phase == trace.Unborn && p.Session != 0 }):
		return m.label("queue.empty")
	}
	return m.label("queue.none")
}

// foldQueue picks the rows for h lines.
func (m *Moment) foldQueue(rows []contender, h int) []int {
	acted := actors(m)
	return fold(len(rows), h, func(i int) bool {
		r := &rows[i]
		return r.rank == believer || r.node == m.Follow || len(acted) == 1 && r.node == acted[0]
	})
}

// moreWait says how many rows are not drawn.
func (m *Moment) moreWait(rows []contender, seen []int, more int) string {
	waiting := 0
	for i := range rows {
		if rows[i].wait && !slices.Contains(seen, i) {
			waiting++
		}
	}
	key := "more"
	if waiting == more {
		key = "queue.more.wait"
	}
	return m.label(key, "more", m.Look.Signs.Ellipsis, "n", strconv.Itoa(more))
}

// queueFooter says what is true of many.
func (m *Moment) queueFooter(rows []contender, done []string, w int) []string {
	var lines []string
	waiting, placed, way := 0, false, view.NotWaiting
	blocked := false // in a database's own queue
	for i := range rows {
		if rows[i].wait {
			waiting++
			placed = placed || rows[i].claim != nil
			wait := m.View().Wait(rows[i].node)
			way, blocked = wait.Way, m.View().Blockers(rows[i].node, wait.On) != nil
		}
	}
	switch owner := m.View().Owner(); {
	case waiting < 2 || placed || way == view.Pops || blocked:
	case way == view.Asks || way == view.Listens:
		lines = append(lines, m.fitting(w, "queue.unordered.asks"))
	case owner == trace.NoNode:
		lines = append(lines, m.fitting(w, "queue.unordered.none"))
	default:
		lines = append(lines, m.fitting(w, "queue.unordered", "owner", m.who(owner)))
	}
	if len(done) > 0 {
		var forms []string
		for most := min(len(done), 8); most > 0; most-- {
			names := strings.Join(done[:most], ", ")
			if more := len(done) - most; more > 0 {
				names += " +" + strconv.Itoa(more)
			}
			forms = append(forms, m.label("queue.done", "names", names))
		}
		lines = append(lines, longest(w, forms))
	}
	return lines
}

// draw writes rows in columns: sign, name, znode, what it does.
func (m *Moment) drawQueue(rows []contender, seen []int, w int) []string {
	var names, znodes []string
	for _, i := range seen {
		names = append(names, m.who(rows[i].node))
		znodes = append(znodes, znode(trace.Base(rows[i].name)))
	}
	who := widest(max(4, w/4), names...)
	// The sentence comes first: znodes are named if there is room for the shortest usual form of each sentence.
	need := 0
	for _, i := range seen {
		if r := &rows[i]; r.name != "" {
			need = max(need, 2+who+2+look.Width(r.text.shortest()))
		}
	}
	where := widest(w, znodes...)
	if w < need+2+where || w < who+where+14 {
		where = 0
	}
	var lines []string
	for k, i := range seen {
		r := &rows[i]
		text := m.Look.Paint(r.role, r.sign) + " " + m.Look.Fit(names[k], who)
		bare := r.name == "" && w < look.Width(text)+where+4+look.Width(r.text.usual[0])
		if where > 0 && !bare {
			text += "  " + m.Look.Paint(look.Faint, m.Look.Fit(znodes[k], where))
		}
		lines = append(lines, text+"  "+m.Look.Paint(r.role, r.text.fit(w-look.Width(text)-2)))
	}
	return lines
}

// contenders gives a row for each process that wants the lock, or wanted it and went wrong, in
// order; and the names of those that are done with it.
func (m *Moment) contenders() (rows []contender, done []string) {
	v := m.View()
	place := map[*view.Claim]int{}
	claims := v.Claims()
	for i := range claims {
		c := &claims[i]
		place[c] = i
		if own := v.Of(c.Owner); own != c && c.Former {
			rows = append(rows, m.ghost(c))
		}
	}
	for n, info := range m.Trace().Nodes {
		if info.Role != trace.Process || n >= len(m.State().Procs) {
			continue
		}
		node, p := trace.Node(n), m.State().Procs[n]
		claim := v.Of(node)
		if p.Phase == trace.Done && claim == nil {
			done = append(done, m.who(node))
			continue
		}
		if r, ok := m.contender(node, p, claim); ok {
			rows = append(rows, r)
		}
	}
	slices.SortStableFunc(rows, func(a, b contender) int {
		if a.rank == b.rank && a.rank == inLine && a.claim != nil && b.claim != nil {
			return cmp.Compare(place[a.claim], place[b.claim])
		}
		return cmp.Or(cmp.Compare(a.rank, b.rank), cmp.Compare(a.node, b.node))
	})
	return rows, done
}

// placed is the name of a claim's znode in the lock's directory.
func (m *Moment) placed(c *view.Claim) string {
	if c == nil {
		return ""
	}
	if name, ok := below(m.root(), c.Name); ok {
		return name
	}
	return "" // all have the same key
}

// ghost is the place that a process has kept from a former life, until the session of that ends.
func (m *Moment) ghost(c *view.Claim) contender {
	r := contender{node: c.Owner, rank: inLine, claim: c, sign: m.Look.Signs.Fault, role: look.Bad, name: m.placed(c)}
	if c.First {
		r.rank = first
	}
	r.text = worded(m.label("queue.ghost", "time", story.Span(max(0, c.Ends.Sub(m.Now())))))
	return r
}

// contender describes a process; false if there is nothing to say of it.
func (m *Moment) contender(n trace.Node, p trace.Proc, claim *view.Claim) (contender, bool) {
	s, has := m.Look.Signs, m.View().Has(n)
	r := contender{node: n, rank: outside, claim: claim, sign: " ", role: look.Normal, name: m.placed(claim)}
	switch {
	case has:
		r.rank = first
	case claim != nil:
		r.rank = inLine
	}
	key := ""
	switch {
	case p.Believes() && p.Phase == trace.Acquiring && !m.View().Stale(n):
		r.rank, r.sign, r.role, key = first, s.Holds, look.Holder, "queue.again"
		if p.Waits() {
			key = "queue.again.waits"
		}
	case p.Believes() && has:
		r.sign, r.role, key = s.Holds, look.Holder, "queue.holds"
	case p.Believes():
		r.rank, r.sign, r.role, key = believer, s.Violation, look.Bad, m.believes(n, p, claim)
	case p.Life == trace.Crashed:
		r.sign, r.role, key = s.Fault, look.Bad, "queue.crashed"
	case p.Phase == trace.Failed:
		r.sign, r.role, key = s.Fault, look.Bad, "queue.failed"
	case p.Waits() && has && m.View().Wait(n).Way == view.Dazed:
		r.sign, r.role, key = s.Waits, look.Waiter, "queue.unaware"
	case p.Waits():
		r.sign, r.role, r.wait, key = s.Waits, look.Waiter, true, m.waits(n)
		r.rank = min(r.rank, inLine)
	case p.Phase == trace.Acquiring && has:
		r.sign, r.role, key = s.Waits, look.Waiter, "queue.unaware"
	case p.View == trace.Connecting && (claim != nil || p.Phase == trace.Acquiring):
		r.role, key = look.Faint, "queue.comes"
	case p.Phase == trace.Acquiring && claim != nil && claim.Of > 1:
		key = "queue.asks.some"
	case p.Phase == trace.Acquiring:
		key = "queue.asks"
	case p.Phase == trace.Releasing:
		key = "queue.releases"
	case p.Phase == trace.Holding: // and does not believe it any more: it was told
		key = "queue.lost"
	case p.Phase == trace.Unborn && has: // it tells nothing of what it believes
		r.sign, r.role, key = s.Holds, look.Holder, "queue.first"
		if slices.ContainsFunc(m.View().Claims(), func(c view.Claim) bool { return c.First && c.Lock == claim.Lock && c.Owner != n }) {
			key = "queue.first.shared"
		}
	case p.Phase == trace.Unborn && m.View().Wait(n).Way != view.NotWaiting:
		r.sign, r.role, r.wait, key = s.Waits, look.Waiter, true, m.waits(n)
	case p.Phase == trace.Unborn && claim != nil:
		key = "queue.placed"
	case claim != nil:
		key = "queue.idle"
	default:
		return r, false
	}
	if claim == nil && r.sign == s.Fault {
		r.rank = fallen
	}
	if r.text = m.ofClaim(n, p, claim, key); r.rank != believer {
		r.text = m.whileSilent(n, p, claim, r.text)
	}
	return r, true
}

// ofClaim says what a process does, and how that stands with its claim.
func (m *Moment) ofClaim(n trace.Node, p trace.Proc, claim *view.Claim, key string) wording {
	words := []string{"time", story.Span(m.Now().Sub(p.Since)), "owner", m.whoOr(m.View().Owner())}
	if before := m.View().InWay(n); len(before) > 0 {
		words = append(words, "before", m.who(before[len(before)-1].Owner))
	}
	if at := m.Trace().Summary().Proc(n).Expired; at >= 0 {
		words = append(words, "at", at.String())
	}
	if claim == nil {
		return worded(m.label(key, words...))
	}
	words = append(words, "left", story.Span(max(0, claim.Ends.Sub(m.Now()))), "n", strconv.Itoa(claim.Has), "of", strconv.Itoa(claim.Of))
	form := ".stays" // it ends with a session
	if claim.Leased {
		form = ".leased"
	}
	switch {
	case claim.Open:
		form += ".open"
	case claim.Ends == trace.Forever:
		form += ".ever"
	}
	if paneText.Has(key + form) {
		key += form
	}
	if claim.First && paneText.Has(key+".first") {
		key += ".first"
	}
	return worded(m.label(key, words...))
}

// whileSilent puts before what a process does why the servers hear nothing from it, and how long its session still
// lasts, whose end will change that.
func (m *Moment) whileSilent(n trace.Node, p trace.Proc, claim *view.Claim, what wording) wording {
	key := ""
	switch {
	case p.Life == trace.Crashed && (claim == nil || claim.Ends == trace.Forever || claim.Leased):
		return what
	case p.Life == trace.Crashed:
		key = "queue.is.crashed"
	case p.Life == trace.Paused:
		key = "queue.is.paused"
	case m.cutOff(n):
		key = "queue.is.cut"
	case p.View == trace.Disconnected:
		key = "queue.is.lost"
	default:
		return what
	}
	state, then := m.label(key), what.shortest()
	session, known := m.State().Sessions[p.Session]
	if !known || session.State != trace.SessionOpen || !m.Servers().EndSessions(m.State()) {
		return worded(m.label("queue.state", "state", state, "what", then))
	}
	left := session.Deadline.Sub(m.Now())
	if key = "queue.left"; left <= 0 {
		key = "queue.due"
	}
	return worded(m.label(key, "state", state, "time", story.Span(left), "what", then))
}

// believes is what is said of a process that believes that it holds, and does not.
func (m *Moment) believes(n trace.Node, p trace.Proc, claim *view.Claim) string {
	session := m.State().Sessions[p.Session]
	switch owner := m.View().Owner(); {
	case session.State == trace.SessionTimeout:
		return "queue.believes.ended"
	case claim != nil && claim.Of > 1:
		return "queue.believes.some"
	case claim != nil && owner != trace.NoNode:
		return "queue.believes.before"
	case owner != trace.NoNode:
		return "queue.believes.taken"
	}
	return "queue.believes"
}

// waits is what is said of a process that waits, by whom it waits for.
func (m *Moment) waits(n trace.Node) string {
	switch w := m.View().Wait(n); {
	case w.Way == view.Watches && w.Claim.Former:
		return "queue.waits.ghost"
	case w.Way == view.Watches && w.Claim.Owner == n:
		return "queue.waits.itself"
	case w.Way == view.Watches:
		return "queue.waits.for"
	case w.Way == view.Follows:
		return "queue.waits.change"
	case w.Way == view.WatchesAll:
		return "queue.waits.list"
	case w.Way == view.Asks && m.View().Has(n):
		return "queue.tries.own"
	case w.Way == view.Asks && m.View().Of(n) != nil:
		return "queue.tries.some"
	case w.Way == view.Asks:
		return "queue.tries"
	case w.Way == view.Pops:
		return "queue.pops"
	case w.Way == view.Listens:
		return "queue.listens"
	case w.Way == view.Expects:
		return "queue.expects"
	}
	// What it watched is gone, and the event is under way.
	return "queue.waits"
}
