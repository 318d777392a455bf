package stuck

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/internal/text/reflow"
	"lockstep/internal/text/termtext"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/zk"
)

var msg = i18n.Area("locks")

const (
	maxProblems = 3 // maximum number of problems, or of reasons for an undetermined holder, shown per lock
	maxEntries  = 10
)

// Text formats the report, with each paragraph on one line. The paint function may color the headlines.
func (r *Report) Text(now time.Time, paint func(bad bool, text string) string) string {
	var b strings.Builder
	if len(r.Incomplete) > 0 {
		fmt.Fprintln(&b, paint(true, msg.T("incomplete")))
		for _, text := range r.Incomplete {
			fmt.Fprintln(&b, " ", text)
		}
		b.WriteString("\n")
	} else if len(r.Locks) == 0 {
		b.WriteString(msg.T("none") + "\n\n")
	}
	for _, l := range r.Locks {
		l.writeText(&b, now, paint)
		b.WriteString("\n")
	}
	for _, text := range slices.Concat(r.Notes, r.Unknown) {
		if !slices.Contains(r.Incomplete, text) {
			fmt.Fprintln(&b, text)
		}
	}
	return termtext.Escape(strings.TrimRight(b.String(), "\n")) + "\n"
}

func (e Entry) role() string {
	switch {
	case e.First:
		return "holder"
	case e.Undetermined:
		return "unknown"
	case e.Znode == "":
		return "watcher"
	}
	return "waiter"
}

// roleLabel returns the first column of an entry's row, which claims no more than the headline does.
func (l *Lock) roleLabel(e Entry) string {
	mayBeAbandoned := !l.Semaphore && l.selfWait.kind == queuedBehindOwn && e.Session == l.selfWait.entry.Session
	switch {
	case e.holdsGate:
		return msg.T("role.gate")
	case e.First && (l.Unconfirmed || mayBeAbandoned):
		return msg.T("role.possible_holder")
	}
	return msg.T("role." + e.role())
}

func (l *Lock) headline() string {
	count := map[string]int{}
	holder, several := "", false
	for _, e := range l.Line {
		count[e.role()]++
		if e.First && holder == "" {
			holder = clientLabel(e)
		}
		several = several || e.First && (clientLabel(e) != holder || e.Session == "" && count["holder"] > 1)
	}
	var others []string
	if n := count["waiter"]; n > 0 {
		others = append(others, msg.N("waiters", n))
	} else if n := count["watcher"]; n > 0 {
		others = append(others, msg.N("waiters.watching", n))
	}
	if n := count["unknown"]; n > 0 {
		others = append(others, msg.N("waiters.unknown", n))
	}
	waiters := cmp.Or(strings.Join(others, ", "), msg.T("waiters.none"))
	undetermined := len(l.Undetermined) > 0 && count["holder"] == 0
	key := "head.held"
	switch {
	case len(l.Wrong) > 0:
		key = "head.wrong"
	case l.Semaphore:
		key = "head.semaphore"
	case undetermined && l.Unconfirmed:
		key = "head.unconfirmed.undetermined"
	case undetermined:
		key = "head.undetermined"
	case count["holder"] == 0:
		key = "head.blocked"
	case l.Unconfirmed:
		key = "head.unconfirmed"
	case several:
		key = "head.shared"
	case l.selfWait.kind == queuedBehindOwn: // the client may not know that the first znode is its own
		return msg.T("head.held_or_abandoned", "path", l.Path, "who", holder, "waiters", waiters)
	}
	headline := msg.N(key, count["holder"], "path", l.Path, "who", holder, "waiters", waiters)
	if len(l.Wrong) > 0 {
		return headline
	}
	return l.selfWait.addTo(headline)
}

// addTo returns a headline with the evidence of a self-wait, if there is any.
func (w selfWait) addTo(headline string) string {
	switch w.kind {
	case queuedBehindOwn, watchesOwnPredecessor:
		return msg.T("head.behind_own", "headline", headline, "who", clientLabel(w.entry))
	case watchesOwnLock:
		return msg.T("head.own_watch", "headline", headline)
	}
	return headline
}

func (l *Lock) writeText(b *strings.Builder, now time.Time, paint func(bad bool, text string) string) {
	fmt.Fprintln(b, paint(len(l.Wrong) > 0, l.headline()))
	remedy := func(r Remedy) {
		intro := msg.T("remedy.delete")
		if r.On != "" {
			intro = msg.T("remedy.find", "host", r.On)
		}
		if r.Command != "" {
			fmt.Fprintf(b, "  %s\n      %s\n", intro, r.Command)
		}
	}
	for i, problem := range l.Wrong {
		if i == maxProblems {
			fmt.Fprintln(b, " ", msg.N("more.wrong", len(l.Wrong)-i))
			break
		}
		data := ""
		if e := l.entry(problem.Znode); e.Says != "" {
			data = fmt.Sprintf(" %q", e.Says)
		}
		fmt.Fprintf(b, "  %s\n", l.shortName(problem.Znode)+data+": "+problem.Text)
		remedy(problem.Free)
	}
	l.writeEntries(b, now)
	if len(l.Undetermined) > 0 {
		key := "undetermined"
		if slices.ContainsFunc(l.Line, func(e Entry) bool { return e.First }) {
			key = "undetermined.others"
		}
		fmt.Fprintln(b, " ", msg.T(key, "reasons", strings.Join(l.Undetermined, " ")))
	}
	for _, note := range l.Notes {
		fmt.Fprintln(b, " ", note)
	}
	if len(l.Wrong) == 0 && l.Free != nil && !l.Unconfirmed {
		remedy(*l.Free)
	}
}

// writeEntries writes a table of the lock's holders and waiters.
func (l *Lock) writeEntries(b *strings.Builder, now time.Time) {
	table, hasModes := reflow.Table{Indent: "  "}, l.hasModes()
	for _, e := range l.Line[:min(len(l.Line), maxEntries)] {
		row := []string{l.roleLabel(e)}
		if hasModes {
			row = append(row, e.mode())
		}
		znode, since, client := l.shortName(e.Znode), "", clientLabel(e)
		if e.WaitsFor != "" {
			znode = strings.TrimSpace(znode + " → " + l.shortName(e.WaitsFor))
		}
		if e.Since != nil {
			since = story.Duration(max(now.Sub(*e.Since), 0))
		}
		if e.Says != "" {
			client += fmt.Sprintf("  %q", e.Says)
		}
		table.Rows = append(table.Rows, append(row, znode, since, client))
	}
	for _, line := range table.Lines(0) {
		fmt.Fprintln(b, line)
	}
	if omitted := len(l.Line) - maxEntries; omitted > 0 {
		fmt.Fprintln(b, " ", msg.N("more.rows", omitted))
	}
}

// clientLabel identifies a client by its address or, if that is unknown, by its session. It marks disconnected sessions
// and znodes without a session as such.
func clientLabel(e Entry) string {
	switch e.Link {
	case NoSession:
		return msg.T("who.none")
	case Gone:
		return msg.T("who.gone", "session", e.Session)
	}
	return cmp.Or(e.From, e.Session, msg.T("who.unknown"))
}

// shortName returns the sequence number of a sequential znode, and the name of any other.
func (s *snapshot) shortName(path string) string {
	if s.isSequential(path) {
		return sequenceNumber(path)
	}
	return zk.Base(path)
}

// shortNames returns the value of l.names.
func (s *snapshot) shortNames(l *Lock) map[string]string {
	names := map[string]string{}
	for _, e := range l.Line {
		names[e.Znode], names[e.WaitsFor] = s.shortName(e.Znode), s.shortName(e.WaitsFor)
	}
	delete(names, "")
	return names
}

// shortName returns the name under which the lock's rows show a path.
func (l *Lock) shortName(path string) string {
	return cmp.Or(l.names[path], zk.Base(path))
}

// hasModes reports whether the lock's entries are named as readers or writers.
func (l *Lock) hasModes() bool {
	namesMode := func(e Entry) bool { return e.Znode != l.Path && lockname.NamesMode(zk.Base(e.Znode)) }
	return !l.Semaphore && slices.ContainsFunc(l.Line, namesMode)
}

// mode returns "read" or "write", or else the part of the entry's name that may tell its mode.
func (e Entry) mode() string {
	switch name := lockname.Parse(zk.Base(e.Znode)); {
	case e.Znode == "":
		return ""
	case name.Mode == lockname.Shared:
		return msg.T("mode.read")
	case name.Mode == lockname.Exclusive:
		return msg.T("mode.write")
	default:
		return name.Prefix
	}
}

// shellQuote quotes a path for a shell, if necessary.
func shellQuote(path string) string {
	if unsafeChar, _ := termtext.FindUnprintable(path); unsafeChar != "" {
		return "$'" + strings.ReplaceAll(strings.Trim(strconv.QuoteToASCII(path), `"`), "'", `\'`) + "'"
	}
	if strings.Trim(path, "/-_.:@%+=,0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ") != "" {
		return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
	}
	return path
}

// printableData returns data as a string if it is a short, printable, single line. Otherwise it returns "".
func printableData(data []byte) string {
	const maxLen = 40
	text := string(data)
	if unsafeChar, _ := termtext.FindUnprintable(text); unsafeChar != "" || len(text) > maxLen || strings.ContainsAny(text, "\n\t") {
		return ""
	}
	return text
}
