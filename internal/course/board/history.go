package board

import (
	"maps"
	"slices"
	"strings"

	"lockstep/internal/record/recipelog"
	"lockstep/trace"
)

// A Step is a line of the recipe's main file that a client ran, with the last value that it gave in a move.
type Step struct {
	Client string `json:"client"`
	Line   int    `json:"line"`
	Value  string `json:"value"` // "" if the line has no value, or has not finished
	Remark string `json:"remark,omitempty"`
}

// A history holds the values of a whole run. Unlike the log, it is never condensed.
type history struct {
	snapshots []snapshot // in order
	ranLines  map[int]bool
	clients   map[string]*clientHistory
}

// A snapshot is the state of a client after the last of its lines that belongs to a move.
type snapshot struct {
	move   int // index in the log before it was condensed
	client string
	clientState
}

// clientState is what a client's code has produced so far.
type clientState struct {
	acquires int               // number of calls of acquire
	lines    map[int]lineValue // by line number
	fields   []fieldValue      // in the order of their first assignment
	returned acquireResult     // of the latest acquire that has returned
}

type lineValue struct {
	Step
	move    int // the move that ran the line
	acquire int // clientState.acquires at that time

	followsFault bool // the move is among the client's first after a fault
}

type fieldValue struct {
	name, value string
	acquire     int // clientState.acquires when the value last changed
}

// An acquireResult says where acquire returned, and with what in my.fence. Its line is 0 if that is unknown.
type acquireResult struct {
	line  int
	fence string
}

type clientHistory struct {
	clientState
	unplaced   []lineValue // lines that belong to the client's next move
	hasChanged bool        // since the last snapshot
	lastLine   int         // of the running entry point, or 0
	recovery   []int       // the moves in which it has run code since a fault affected it; nil if none has
}

// recoveryMoves is the number of moves in which a client typically handles a fault, such as a sync, a listing and a delete.
const recoveryMoves = 3

// noteFault records that a fault or a timeout has affected a client. A nil h records nothing.
func (h *history) noteFault(who string) {
	if h != nil && h.clients[who] != nil {
		h.clients[who].recovery = []int{}
	}
}

// isRecovering reports whether a move in which the client runs code is among its first after a fault.
func (c *clientHistory) isRecovering(move int) bool {
	if c.recovery != nil && len(c.recovery) < recoveryMoves && !slices.Contains(c.recovery, move) {
		c.recovery = append(c.recovery, move)
	}
	return slices.Contains(c.recovery, move)
}

func newHistory() *history {
	return &history{ranLines: map[int]bool{}, clients: map[string]*clientHistory{}}
}

// add takes note of an aside of the named client.
func (h *history) add(who string, a *recipelog.Aside) {
	c := h.clients[who]
	if c == nil {
		c = &clientHistory{lines: map[int]lineValue{}}
		h.clients[who] = c
	}
	switch {
	case a.Kind == recipelog.Ran:
		c.lastLine = int(a.Line)
		h.ranLines[c.lastLine] = true
		c.unplaced = append(c.unplaced, lineValue{Step: Step{who, c.lastLine, a.Text, a.Remark}, acquire: c.acquires})
	case a.Kind == recipelog.Fields:
		c.setFields(a.Text)
	case a.Kind == recipelog.Call && a.Function == "acquire":
		c.acquires++
		c.lastLine = 0
	case a.Kind == recipelog.Return && a.Function == "acquire":
		c.returned = acquireResult{c.lastLine, c.field("fence")}
	default:
		return
	}
	c.hasChanged = true
}

func (c *clientState) setFields(text string) {
	var fields []fieldValue
	for line := range strings.SplitSeq(text, "\n") {
		name, value, _ := strings.Cut(line, "=")
		f := fieldValue{name, value, c.acquires}
		if i := len(fields); i < len(c.fields) && c.fields[i].value == value { // fields are only ever appended
			f = c.fields[i]
		}
		fields = append(fields, f)
	}
	c.fields = fields
}

// field returns the value of a field of "my".
func (c *clientState) field(name string) string {
	if i := slices.IndexFunc(c.fields, func(f fieldValue) bool { return f.name == name }); i >= 0 {
		return c.fields[i].value
	}
	return "None"
}

// placeValues gives a client's new values to the last entry if the client takes part in it. Otherwise they wait for the
// client's next entry, as do the lines before its first request.
func (l *logger) placeValues(n trace.Node) {
	if l.values == nil || !l.isInvolved(n) {
		return
	}
	who, entry := l.Trace().Name(n), l.last()
	c := l.values.clients[who]
	if c == nil || !c.hasChanged {
		return
	}
	for _, v := range c.unplaced {
		v.move, v.followsFault = entry.index, c.isRecovering(entry.index)
		c.lines[v.Line] = v
		entry.Ran = slices.DeleteFunc(entry.Ran, func(s Step) bool { return s.Client == who && s.Line == v.Line })
		entry.Ran = append(entry.Ran, v.Step)
	}
	c.unplaced, c.hasChanged = nil, false
	entry.setFields(who, c.fields)
	l.values.save(snapshot{entry.index, who, c.clientState})
}

func (e *Entry) setFields(who string, fields []fieldValue) {
	if fields == nil {
		return
	}
	if e.My == nil {
		e.My = map[string]map[string]string{}
	}
	e.My[who] = map[string]string{}
	for _, f := range fields {
		e.My[who][f.name] = f.value
	}
}

// save appends a snapshot, or replaces the last one if that has the same move and client.
func (h *history) save(s snapshot) {
	s.lines = maps.Clone(s.lines)
	if last := len(h.snapshots) - 1; last >= 0 && h.snapshots[last].move == s.move && h.snapshots[last].client == s.client {
		h.snapshots[last] = s
		return
	}
	h.snapshots = append(h.snapshots, s)
}

// after returns the latest snapshot of each client after a move, the most recent first.
func (h *history) after(move int) (latest []snapshot) {
	for _, s := range slices.Backward(h.snapshots) {
		isKnown := slices.ContainsFunc(latest, func(other snapshot) bool { return other.client == s.client })
		if s.move <= move && !isKnown {
			latest = append(latest, s)
		}
	}
	return latest
}
