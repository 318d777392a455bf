package trace

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"

	"lockstep/internal/record/label"
)

// jsonEvent is the JSON representation of an [Event].
type jsonEvent struct {
	N        int        `json:"n"`
	TimeNS   int64      `json:"time_ns"`
	Kind     string     `json:"kind"`
	Node     string     `json:"node,omitempty"`
	Peer     string     `json:"peer,omitempty"`
	Cause    *int       `json:"cause,omitempty"`
	Msg      *jsonMsg   `json:"message,omitempty"`
	Fault    *jsonFault `json:"fault,omitempty"`
	Work     *jsonWork  `json:"work,omitempty"`
	Key      string     `json:"key,omitempty"`
	Text     string     `json:"text,omitempty"`
	Inferred bool       `json:"inferred,omitempty"`
	Changes  []any      `json:"changes,omitempty"`
}

type jsonMsg struct {
	Class      string   `json:"class"`
	Op         string   `json:"op,omitempty"`
	Purpose    string   `json:"aim,omitempty"`
	Path       string   `json:"path,omitempty"`
	Mode       string   `json:"mode,omitempty"`
	Sequential bool     `json:"append,omitempty"`
	Watch      bool     `json:"watch,omitempty"`
	Repeat     bool     `json:"again,omitempty"`
	New        bool     `json:"new,omitempty"`
	Subject    string   `json:"about,omitempty"`
	Text       string   `json:"text,omitempty"`
	Names      []string `json:"names,omitempty"`
	Number     int64    `json:"number,omitempty"`
	Err        string   `json:"error,omitempty"`
	Zxid       int64    `json:"zxid,omitempty"`
}

type jsonFault struct {
	Kind      string `json:"what"`
	AmountNS  int64  `json:"by_ns,omitempty"`
	Operation string `json:"operation,omitempty"`
}

type jsonWork struct {
	Kind     string `json:"what"`
	Subject  string `json:"about,omitempty"`
	Previous string `json:"before,omitempty"`
	Count    int32  `json:"count,omitempty"`
	Total    int32  `json:"of,omitempty"`
	Number   int64  `json:"number,omitempty"`
	Path     string `json:"path,omitempty"`
}

// WriteJSON writes the trace to w as one JSON object per line. Each object holds an event's time in nanoseconds since
// the start, its cause, and the old and new values of the registers that it changed.
//
// Session IDs, including the owners of ephemeral znodes, are hexadecimal strings as in ZooKeeper's logs, with "0x0" for
// none. As numbers they would exceed 2^53, the limit for interoperable JSON integers.
func WriteJSON(w io.Writer, t *Trace) error {
	b := bufio.NewWriterSize(w, 1<<16)
	enc := json.NewEncoder(b)
	enc.SetEscapeHTML(false)
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if err := enc.Encode(t.jsonEvent(e)); err != nil {
			return err
		}
	}
	return b.Flush()
}

func (t *Trace) jsonEvent(e *Event) jsonEvent {
	j := jsonEvent{N: e.N, TimeNS: int64(e.At), Kind: e.Kind.String(), Node: t.Name(e.Node), Peer: t.Name(e.Peer),
		Key: e.Key, Text: t.eventText(e), Inferred: e.Inferred}
	if e.Cause >= 0 {
		j.Cause = &e.Cause
	}
	switch {
	case e.Kind.HasMsg():
		j.Msg = t.jsonMsg(&e.Msg)
	case e.Kind == Fault:
		j.Fault = &jsonFault{e.Fault.String(), int64(e.By), e.Text}
	case e.Kind == Work:
		w := e.Work
		j.Work = &jsonWork{w.Kind.String(), "", "", w.Count, w.Of, w.Number, w.Path}
		if w.Kind.hasSubject() {
			j.Work.Subject = t.Name(w.About)
		}
		if w.Kind == Replaces {
			j.Work.Previous = t.Name(w.Before)
		}
	}
	for _, c := range e.Changes {
		j.Changes = append(j.Changes, c.json(t))
	}
	return j
}

// opsWithAbout lists the server-to-server operations that use Msg.About.
var opsWithAbout = []Op{Vote, AnnounceLeader, AskSession, SessionIsOpen, SessionIsOver, Follow, AskDown, IsDown, AskVote, GiveVote, NewMaster}

func (t *Trace) jsonMsg(m *Msg) *jsonMsg {
	j := &jsonMsg{Class: m.Class.String(), Op: m.Op.String(), Purpose: m.Purpose.String(), Path: m.Path, Mode: m.Mode.String(),
		Sequential: m.Append, Watch: m.Watch, Repeat: m.Again, New: m.New, Text: t.messageText(m), Number: m.Number, Err: m.Err, Zxid: m.Zxid}
	if slices.Contains(opsWithAbout, m.Op) {
		j.Subject = t.Name(m.About)
	}
	if m.Class == Reply && m.Op == GetChildren {
		j.Names = m.Children()
	}
	return j
}

// jsonChange is the JSON representation of a [Change]: the register's type and key, and its old and new values.
type jsonChange struct {
	Register string `json:"register"`
	Node     string `json:"node,omitempty"`
	Peer     string `json:"peer,omitempty"`
	Path     string `json:"path,omitempty"`
	Kind     string `json:"kind,omitempty"`
	Session  string `json:"session,omitempty"`
	Old      any    `json:"old"`
	New      any    `json:"new"`
}

func (c *ProcChange) json(t *Trace) any {
	return jsonChange{Register: "process", Node: t.Name(c.Node), Old: jsonProc(c.Old), New: jsonProc(c.New)}
}

func jsonProc(p Proc) any {
	return struct {
		Phase   string `json:"phase"`
		View    string `json:"view"`
		Life    string `json:"life"`
		Waiting bool   `json:"waiting"`
		WaitOn  string `json:"wait_on,omitempty"`
		Session string `json:"session"`
		Part    string `json:"part,omitempty"`
		Holds   string `json:"holds,omitempty"`

		Reopening bool `json:"reopening,omitempty"`
	}{p.Phase.String(), p.ConnState.String(), p.Health.String(), p.Waiting, p.WaitOn, label.SessionID(p.Session), p.LatestHold.String(), string(p.Holds),
		p.Reopening}
}

func (c *SourcePosChange) json(t *Trace) any {
	convert := func(s SourcePos) any {
		if s.Line == 0 {
			return nil
		}
		return fmt.Sprintf("%s:%d", s.File, s.Line)
	}
	return jsonChange{Register: "line", Node: t.Name(c.Node), Old: convert(c.Old), New: convert(c.New)}
}

func (c *ZnodeChange) json(t *Trace) any {
	return jsonChange{Register: "znode", Node: t.Name(c.Key.Server), Path: c.Key.Path, Old: t.jsonZnode(c.Old), New: t.jsonZnode(c.New)}
}

func (t *Trace) jsonZnode(z Znode) any {
	if z.Mode == NoZnode {
		return nil
	}
	return struct {
		Mode     string `json:"mode"`
		Owner    string `json:"owner"`
		Maker    string `json:"maker,omitempty"`
		Czxid    int64  `json:"czxid"`
		Mzxid    int64  `json:"mzxid"`
		Pzxid    int64  `json:"pzxid"`
		Version  int32  `json:"version"`
		Children int32  `json:"children"`
		Size     int32  `json:"size"`
	}{z.Mode.String(), label.SessionID(z.Owner), t.Name(z.Creator), z.Czxid, z.Mzxid, z.Pzxid, z.Version, z.Children, z.Size}
}

func (c *WatchChange) json(t *Trace) any {
	return jsonChange{Register: "watch", Node: t.Name(c.Key.Server), Path: c.Key.Path, Kind: c.Key.Kind.String(),
		Session: label.SessionID(c.Key.Session), Old: !c.Armed, New: c.Armed}
}

func (c *SessionChange) json(t *Trace) any {
	convert := func(s Session) any {
		if s.State == UnknownSession {
			return nil
		}
		return struct {
			State      string `json:"state"`
			Client     string `json:"client"`
			TimeoutMS  int32  `json:"timeout_ms"`
			DeadlineNS int64  `json:"deadline_ns"`
		}{s.State.String(), t.Name(s.Client), s.Timeout, int64(s.Deadline)}
	}
	return jsonChange{Register: "session", Session: label.SessionID(c.ID), Old: convert(c.Old), New: convert(c.New)}
}

func (c *KeyChange) json(t *Trace) any {
	convert := func(k Key) any {
		if k.Kind == NoKey {
			return nil
		}
		expires := &k.Expires
		if k.Expires == Forever {
			expires = nil
		}
		return struct {
			Kind      string `json:"kind"`
			Text      string `json:"text"`
			Owner     string `json:"owner,omitempty"`
			ExpiresNS *Time  `json:"expires_ns"` // null if the key never expires
		}{k.Kind.String(), k.Text, t.Name(k.Owner), expires}
	}
	return jsonChange{Register: "key", Node: t.Name(c.Key.Server), Path: c.Key.Name, Old: convert(c.Old), New: convert(c.New)}
}

func (c *ServerRoleChange) json(t *Trace) any {
	convert := func(d ServerRole) any {
		if d.Kind == NoServerRole {
			return nil
		}
		return struct {
			Kind string `json:"kind"`
			Of   string `json:"of,omitempty"`
		}{d.Kind.String(), t.Name(d.Of)}
	}
	return jsonChange{Register: "duty", Node: t.Name(c.Server), Old: convert(c.Old), New: convert(c.New)}
}

func (c *ServerStatusChange) json(t *Trace) any {
	convert := func(r ServerStatus) any {
		if r.Mode == NoMode {
			return nil
		}
		clients := append([]string{}, t.Names(r.Connected())...)
		var ephemerals []string
		if owners := r.Ephemerals(); owners != nil {
			ephemerals = append([]string{}, slices.Sorted(maps.Keys(owners))...)
		}
		return struct {
			Mode       string   `json:"mode"`
			Why        string   `json:"why,omitempty"`
			Clients    []string `json:"clients"`
			Watches    int32    `json:"watches"`
			Sessions   int32    `json:"sessions"`
			Owners     int32    `json:"owners"`
			Ephemerals []string `json:"ephemerals,omitzero"`
		}{r.Mode.String(), r.Reason, clients, r.Watches, r.Sessions, r.Owners, ephemerals}
	}
	return jsonChange{Register: "report", Node: t.Name(c.Server), Old: convert(c.Old), New: convert(c.New)}
}

func (c *LinkChange) json(t *Trace) any {
	convert := func(l Link) any {
		return struct {
			Cut     bool  `json:"cut"`
			DelayNS int64 `json:"delay_ns"`
		}{l.Partitioned, int64(l.Delay)}
	}
	return jsonChange{Register: "link", Node: t.Name(c.Key.A), Peer: t.Name(c.Key.B), Old: convert(c.Old), New: convert(c.New)}
}

// hasSubject reports whether the JSON form of this kind of work names the node [WorkInfo.About].
func (w WorkKind) hasSubject() bool {
	switch w {
	case NoWork, Starts, SetUp, Commits, Reports, ZnodeDeleted, KeyExpires:
		return false
	}
	return true
}
