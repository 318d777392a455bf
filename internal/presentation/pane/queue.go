package pane

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/presentation/look"
	"lockstep/internal/record/label"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
)

// Queue shows the lock's holders, its stale holders, and its waiters in queue order with the clients they wait for.
type Queue struct{}

// NewQueue returns a Queue pane.
func NewQueue() *Queue { return &Queue{} }

// Name implements [Pane].
func (*Queue) Name() string { return paneText.T("queue.name") }

// Help implements [Pane].
func (*Queue) Help() string {
	return paneText.T("queue.help", "holds", look.Unicode.Holds, "waits", look.Unicode.Waits,
		"violation", look.Unicode.Violation)
}

// rank is the primary sort key of the queue's rows. Lower ranks come first.
type rank int

const (
	rankGranted rank = iota // holds the lock according to the servers
	rankStale
	rankQueued
	rankRequesting // acquiring or releasing the lock, without a place in the queue
	rankFailed
)

// A contender is one row of the queue.
type contender struct {
	node    trace.Node
	rank    rank
	claim   *view.Claim // nil if the client has no claim
	sign    string
	role    look.Role
	znode   string    // name of the client's znode, or ""
	status  textForms // description of the client's state
	waiting bool
}

// View draws the queue of each lock, with a row for each client that is involved with it and for each claim left by a
// previous session. Rows that do not fit are replaced by a count. If there are several locks and space is short, a
// queue is reduced to one line.
func (*Queue) View(m *Moment, w, h int) []string {
	locks := m.perLock()
	if len(locks) == 1 {
		return m.Look.FitAll(m.queueLines(w, h), w, h)
	}
	var lines []string
	for i, lock := range locks {
		name := m.Look.Paint(look.Title, story.ShortName(lock.lockName))
		if room := (h - len(lines)) / (len(locks) - i); room < 3 {
			lines = append(lines, name+lock.compactQueue())
		} else {
			lines = append(append(lines, name), lock.queueLines(w, room-1)...)
		}
	}
	return m.Look.FitAll(lines, w, h)
}

// compactQueue renders the queue on a single line, with a symbol and a name for each client.
func (m *Moment) compactQueue() string {
	rows, _ := m.contenders()
	var text strings.Builder
	for i := range rows {
		text.WriteString("  " + m.Look.Paint(rows[i].role, strings.TrimSpace(rows[i].sign+" "+m.nodeName(rows[i].node))))
	}
	return text.String()
}

func (m *Moment) queueLines(w, h int) []string {
	rows, done := m.contenders()
	var lines []string
	if text := m.noHolderText(rows, done); text != "" {
		lines = append(lines, m.Look.Paint(look.Faint, text))
	}
	footer := m.queueFooter(rows, done, w)
	for len(footer) > 0 && len(lines)+len(footer)+min(len(rows), 6) > h {
		footer = footer[:len(footer)-1]
	}
	visible := m.selectQueueRows(rows, h-len(lines)-len(footer))
	describeGap := func(from, to int) string { return m.Look.Paint(look.Faint, m.hiddenRowsText(rows[from:to])) }
	lines = append(lines, markGaps(m.drawQueue(rows, visible, w), visible, len(rows), describeGap)...)
	for _, f := range footer {
		lines = append(lines, m.Look.Paint(look.Faint, f))
	}
	return lines
}

// Lines implements [TextPane]. It lists the holders and waiters, grouped by lock.
func (*Queue) Lines(m *Moment) (lines []Line) {
	for _, lock := range m.perLock() {
		if lock.lockName != "" {
			lines = append(lines, Line{{look.Title, story.ShortName(lock.lockName)}})
		}
		rows, done := lock.contenders()
		if text := lock.noHolderText(rows, done); text != "" {
			lines = append(lines, Line{{look.Faint, text}})
		}
		visible := lock.selectQueueRows(rows, maxTextRows)
		var shown []Line
		for _, i := range visible {
			r := &rows[i]
			shown = append(shown, Line{{r.role, r.sign}, {look.Normal, lock.nodeName(r.node)}, {look.Faint, story.ShortName(label.ZnodeName(r.znode))}, {r.role, r.status.preferred[0]}})
		}
		describeGap := func(from, to int) Line { return Line{{look.Faint, lock.hiddenRowsText(rows[from:to])}} }
		lines = append(lines, markGaps(shown, visible, len(rows), describeGap)...)
		for _, text := range lock.queueFooter(rows, done, unlimitedWidth) {
			lines = append(lines, Line{{look.Faint, text}})
		}
	}
	return lines
}

// noHolderText returns the line to show when the lock has no holder. It returns "" if there is a holder, even a stale
// one.
func (m *Moment) noHolderText(rows []contender, done []string) string {
	switch {
	case len(rows) > 0 && rows[0].rank <= rankStale:
		return ""
	case len(rows) > 0 || len(done) > 0 || slices.ContainsFunc(m.State().Procs, func(p trace.Proc) bool { return p.LatestHold.Lock != "" && p.Phase != trace.NotStarted }):
		return m.label("queue.nobody")
	case slices.ContainsFunc(m.State().Procs, func(p trace.Proc) bool { return p.Phase == trace.NotStarted && p.Session != 0 }):
		return m.label("queue.empty")
	}
	return m.label("queue.none")
}

// selectQueueRows returns the indexes of the rows to draw in h lines.
func (m *Moment) selectQueueRows(rows []contender, h int) []int {
	active := activeClients(m)
	return selectRows(len(rows), h, func(i int) bool {
		r := &rows[i]
		return i == 0 || r.rank == rankStale || r.node == m.Follow || len(active) == 1 && r.node == active[0]
	})
}

// hiddenRowsText returns a line such as "3 more" that stands for rows that are not drawn.
func (m *Moment) hiddenRowsText(hidden []contender) string {
	key := "queue.more.wait"
	if slices.ContainsFunc(hidden, func(r contender) bool { return !r.waiting }) {
		key = "more"
	}
	return m.label(key, "more", m.Look.Signs.Ellipsis, "n", strconv.Itoa(len(hidden)))
}

// showsQueue reports whether a row is evidence that the lock orders its waiters. A waiter whose session has expired has no
// claim, but may still watch its predecessor.
func (m *Moment) showsQueue(r contender) bool {
	if r.claim != nil {
		return r.waiting || lockname.IsSequential(r.claim.Name)
	}
	return r.waiting && lockname.IsSequential(m.View().Wait(r.node).On)
}

// queueFooter returns the lines below the queue: a note if the waiters are unordered, and the clients that have
// finished.
func (m *Moment) queueFooter(rows []contender, done []string, w int) []string {
	var lines []string
	waiting, queued, mode := 0, false, view.NotWaiting
	blocked := false // the last waiter is in the database's own lock queue
	for i := range rows {
		queued = queued || m.showsQueue(rows[i])
		if rows[i].waiting {
			waiting++
			wait := m.View().Wait(rows[i].node)
			mode, blocked = wait.Way, m.View().Blockers(rows[i].node, wait.On) != nil
		}
	}
	if waiting > 1 && !queued && mode != view.Pops && !blocked {
		lines = append(lines, m.fitLabel(w, "queue.unordered"))
	}
	if len(done) > 0 {
		var forms []string
		for n := min(len(done), 8); n > 0; n-- {
			names := strings.Join(done[:n], ", ")
			if more := len(done) - n; more > 0 {
				names += " +" + strconv.Itoa(more)
			}
			forms = append(forms, m.label("queue.done", "names", names))
		}
		lines = append(lines, firstFit(w, forms))
	}
	return lines
}

// drawQueue renders the visible rows in four columns: symbol, client, znode and status.
func (m *Moment) drawQueue(rows []contender, visible []int, w int) []string {
	var names, znodes []string
	for _, i := range visible {
		names = append(names, m.nodeName(rows[i].node))
		znodes = append(znodes, story.ShortName(label.ZnodeName(rows[i].znode)))
	}
	nameWidth := maxWidth(max(4, w/4), names...)
	// The status has priority: show the znodes only if the shortest preferred form of each status still fits.
	need := 0
	for _, i := range visible {
		if r := &rows[i]; r.znode != "" {
			need = max(need, 2+nameWidth+2+look.Width(r.status.shortest()))
		}
	}
	znodeWidth := maxWidth(w, znodes...)
	if w < need+2+znodeWidth || w < nameWidth+znodeWidth+14 {
		znodeWidth = 0
	}
	var lines []string
	for k, i := range visible {
		r := &rows[i]
		text := m.Look.Paint(r.role, r.sign) + " " + m.Look.Fit(names[k], nameWidth)
		skipZnode := r.znode == "" && w < look.Width(text)+znodeWidth+4+look.Width(r.status.preferred[0])
		if znodeWidth > 0 && !skipZnode {
			text += "  " + m.Look.Paint(look.Faint, m.Look.Fit(znodes[k], znodeWidth))
		}
		lines = append(lines, text+"  "+m.Look.Paint(r.role, r.status.fit(w-look.Width(text)-2)))
	}
	return lines
}

// contenders returns a row for each client that is involved with the lock and for each claim left by a previous
// session, in display order. It also returns the names of the clients that have finished.
func (m *Moment) contenders() (rows []contender, done []string) {
	v := m.View()
	claims := v.Claims()
	order := map[*view.Claim]int{nil: len(claims)} // a client that has lost its claim comes last
	for i := range claims {
		c := &claims[i]
		order[c] = i
		if current := v.ClaimOf(c.Owner); current != c && c.Former {
			rows = append(rows, m.orphanRow(c))
		}
	}
	for n, info := range m.Trace().Nodes {
		if info.Role != trace.Process || n >= len(m.State().Procs) {
			continue
		}
		node, p := trace.Node(n), m.State().Procs[n]
		claim := v.ClaimOf(node)
		if i := slices.IndexFunc(claims, func(c view.Claim) bool { return c.Owner == node && c.First && !c.Former }); i >= 0 && p.IsHolder() {
			claim = &claims[i] // rather than the one with which it is acquiring again
		}
		if m.status(node).Kind == status.Done && claim == nil {
			done = append(done, m.nodeName(node))
			continue
		}
		if r, ok := m.contender(node, p, claim); ok {
			rows = append(rows, r)
		}
	}
	slices.SortStableFunc(rows, func(a, b contender) int {
		return cmp.Or(cmp.Compare(a.rank, b.rank), cmp.Compare(order[a.claim], order[b.claim]), cmp.Compare(a.node, b.node))
	})
	return rows, done
}

// claimName returns the name of a claim's znode relative to the lock's directory, or "" if it has none.
func (m *Moment) claimName(c *view.Claim) string {
	if c == nil {
		return ""
	}
	if name, ok := relativePath(m.root(), c.Name); ok {
		return name
	}
	return "" // the claim is not a znode under the lock's directory
}

// orphanRow returns the row for a claim left by a client's previous session. The claim remains until that session
// expires.
func (m *Moment) orphanRow(c *view.Claim) contender {
	r := contender{node: c.Owner, rank: rankQueued, claim: c, sign: m.Look.Signs.Fault, role: look.Bad, znode: m.claimName(c)}
	if c.First {
		r.rank = rankGranted
	}
	session := m.State().Znodes[trace.ZnodeKey{Server: m.Server(), Path: c.Name}].Owner
	r.status = parseForms(m.label("queue.ghost", "time", story.Duration(m.sessionTimeLeft(session))))
	return r
}

// contender returns the row for client n, or false if the client is not involved with the lock.
func (m *Moment) contender(n trace.Node, p trace.Proc, claim *view.Claim) (contender, bool) {
	c := m.status(n)
	key := m.statusKey(n, c, claim)
	if key == "" {
		return contender{}, false
	}
	r := contender{node: n, rank: rankOf(c, claim), claim: claim, znode: m.claimName(claim), waiting: c.Blocked && !c.ThinksItHolds()}
	r.sign, r.role = statusSign(m.Look.Signs, c)
	r.sign = cmp.Or(r.sign, " ")
	r.status = m.withCondition(c, p, claim, m.statusText(n, p, claim, key))
	return r, true
}

func rankOf(c status.Client, claim *view.Claim) rank {
	switch {
	case c.IsStale():
		return rankStale
	case c.Granted, c.ThinksItHolds():
		return rankGranted
	case claim != nil, c.Blocked:
		return rankQueued
	case c.Kind == status.Crashed, c.Kind == status.Failed:
		return rankFailed
	}
	return rankRequesting
}

var kindKeys = map[status.Kind]string{
	status.Acquiring:   "queue.asks",
	status.Waking:      "queue.wakes",
	status.Holding:     "queue.holds",
	status.Split:       "queue.split",
	status.Lost:        "queue.lost",
	status.Sessionless: "queue.sessionless",
	status.Releasing:   "queue.releases",
	status.First:       "queue.first",
	status.Queued:      "queue.placed",
	status.Failed:      "queue.failed",
	status.Crashed:     "queue.crashed",
}

// statusKey returns the message key for the status c of client n, or "" if the client is not involved with the lock.
func (m *Moment) statusKey(n trace.Node, c status.Client, claim *view.Claim) string {
	connecting := m.State().Procs[n].ConnState == trace.Connecting
	sharesFirstPlace := func(other view.Claim) bool { return other.First && other.Lock == claim.Lock && other.Owner != n }
	switch {
	case c.IsStale():
		return m.staleKey(n, claim)
	case c.Kind == status.Holding && c.Requests && len(m.View().BlockingClaims(n)) > 0:
		return "queue.again.waits"
	case c.Kind == status.Holding && c.Requests:
		return "queue.again"
	case c.Kind == status.Waiting:
		return m.waitKey(n)
	case c.IsGivingUp:
		return "queue.giving_up"
	case c.Kind == status.Acquiring && c.Granted:
		return "queue.asks.granted"
	case c.Kind == status.Waking && c.Granted:
		return "queue.wakes.granted"
	case c.Kind == status.Acquiring && connecting:
		return "queue.asks.connecting"
	case c.Kind == status.Idle && connecting && claim != nil:
		return "queue.comes"
	case c.Kind == status.Acquiring && claim != nil && claim.Of > 1:
		return "queue.asks.some"
	case c.Kind == status.First && slices.ContainsFunc(m.View().Claims(), sharesFirstPlace):
		return "queue.first.shared"
	case claim != nil:
		return cmp.Or(kindKeys[c.Kind], "queue.idle")
	case m.lockName != "" && m.State().Procs[n].LatestHold.Lock != m.lockName && (c.Kind == status.Crashed || c.Kind == status.Failed):
		return "" // it stopped while using another lock
	}
	return kindKeys[c.Kind]
}

// statusText returns the status of client n by formatting the message with the given key. It uses the variant of the
// message that matches the client's claim, if there is one.
func (m *Moment) statusText(n trace.Node, p trace.Proc, claim *view.Claim, key string) textForms {
	args := []string{"time", story.Duration(m.Now().Sub(m.since(n, p))), "server", m.nodeName(m.status(n).OldMaster)}
	if ahead := m.View().BlockingClaims(n); len(ahead) > 0 {
		args = append(args, "before", m.nodeName(ahead[len(ahead)-1].Owner))
	}
	if at := m.Trace().Summary().Proc(n).Expired; at >= 0 {
		args = append(args, "at", at.String())
	}
	if claim == nil {
		return parseForms(m.label(key, args...))
	}
	args = append(args, "left", story.Duration(max(0, claim.Ends.Sub(m.Now()))), "n", strconv.Itoa(claim.Has), "of", strconv.Itoa(claim.Of))
	suffix := ".stays" // the claim is not leased
	if claim.Leased {
		suffix = ".leased"
	}
	switch {
	case claim.Open:
		suffix += ".open"
	case claim.Ends == trace.Forever:
		suffix += ".ever"
	case claim.Leased && claim.Ends <= m.Now(): // an outage can delay its removal
		suffix = ""
	}
	if paneText.Has(key + suffix) {
		key += suffix
	}
	if claim.First && paneText.Has(key+".first") {
		key += ".first"
	}
	return parseForms(m.label(key, args...))
}

var conditionKeys = map[status.Condition]string{
	status.Paused:       "queue.is.paused",
	status.Expired:      "queue.is.expired",
	status.CutOff:       "queue.is.cut",
	status.Disconnected: "queue.is.lost",
}

// withCondition prefixes a client's status text with its condition or its crash. If the client's session can expire, it
// also adds the time left. It returns text unchanged if the text already says all that matters.
func (m *Moment) withCondition(c status.Client, p trace.Proc, claim *view.Claim, text textForms) textForms {
	key := conditionKeys[c.Condition]
	endsWithSession := claim != nil && claim.Ends != trace.Forever && !claim.Leased
	switch {
	case c.Kind == status.Crashed && endsWithSession:
		key = "queue.is.crashed"
	case key == "", c.Kind == status.Crashed:
		return text
	case c.Condition == status.Expired && !c.Requests && c.Kind != status.Holding:
		return text
	case c.IsStale(): // if space is short, this takes priority over the condition
		both := parseForms(m.label("queue.state", "state", m.label(key), "what", text.preferred[0]))
		text.preferred = append(both.preferred[:1], text.preferred...)
		return text
	}
	state, brief := m.label(key), text.shortest()
	session, known := m.State().Sessions[p.Session]
	if !known || session.State != trace.SessionOpen || !m.Servers().ExpiresSessions(m.State()) {
		return parseForms(m.label("queue.state", "state", state, "what", brief))
	}
	left := m.sessionTimeLeft(p.Session)
	switch {
	case left <= 0:
		key = "queue.due"
	case c.Kind == status.Crashed:
		key = "queue.left"
	default: // without its name, the time would read as the rest of a pause or partition
		key = "queue.left.session"
	}
	return parseForms(m.label(key, "state", state, "time", story.Duration(left), "what", brief))
}

// staleKey returns the message key for a client that wrongly thinks it holds the lock.
func (m *Moment) staleKey(n trace.Node, claim *view.Claim) string {
	session := m.State().Sessions[m.State().Procs[n].Session]
	switch {
	case m.status(n).Kind == status.Early:
		return "queue.believes.early"
	case session.State == trace.SessionTimeout:
		return "queue.believes.ended"
	case claim != nil && claim.Of > 1:
		return "queue.believes.some"
	}
	return "queue.believes"
}

// waitKey returns the message key for a waiting client, according to what it waits for.
func (m *Moment) waitKey(n trace.Node) string {
	o := m.obstacles[n] // status has computed them
	isOwn := o.Cause == status.OwnClaim || o.Cause == status.Deadlocked && len(o.Owners) == 1
	switch w := m.View().Wait(n); {
	case o.Cause == status.Unserved:
		return "queue.waits.outage"
	case o.Cause == status.MissingZnode:
		return "queue.expects"
	case isOwn && w.Way == view.Watches:
		return "queue.waits.itself"
	case isOwn && w.Way == view.Polls:
		return "queue.tries.own"
	case w.Way == view.Watches && w.Claim.Former:
		return "queue.waits.ghost"
	case w.Way == view.Watches:
		return "queue.waits.for"
	case w.Way == view.WatchesChildren && slices.Contains(m.View().Watchers(w.On, true), n):
		return "queue.waits.list"
	case w.Way == view.WatchesData, w.Way == view.WatchesChildren: // without a watch on a server, its kind is a guess
		return "queue.waits.change"
	case w.Way == view.Polls && m.View().HasLock(n):
		return "queue.tries.granted"
	case w.Way == view.Polls && m.View().ClaimOf(n) != nil:
		return "queue.tries.some"
	case w.Way == view.Polls:
		return "queue.tries"
	case w.Way == view.Pops:
		return "queue.pops"
	case w.Way == view.Listens:
		return "queue.listens"
	case m.View().HasLock(n):
		return "queue.unaware"
	}
	// The watched znode has been deleted, but the notification cannot reach the client yet.
	return "queue.waits"
}

// since returns when client n entered its phase. For the holder of a run's only lock, it returns the time of the
// outermost acquisition, because nested calls do not interrupt a hold.
func (m *Moment) since(n trace.Node, p trace.Proc) trace.Time {
	if !p.IsHolder() || len(m.Trace().Permits) > 1 {
		return p.Since
	}
	depth := len(slices.Collect(p.Holds.All()))
	for _, l := range slices.Backward(m.Trace().Summary().Landmarks) {
		switch {
		case l.Event >= m.N() || l.Node != n:
		case l.Kind == trace.ReleasedMark:
			depth++
		case l.Kind == trace.AcquiredMark && depth == 1:
			return l.At
		case l.Kind == trace.AcquiredMark:
			depth--
		}
	}
	return p.Since
}
