package trace

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockstep/trace/fault"
)

// The tables below supply the "text" values of the JSON event stream, which summarise the typed fields of an event.
// Users' scripts match on these strings, so they must not be translated or reworded.

var workText = map[WorkKind]string{
	Starts: "starts", SetUp: "set-up", Commits: "commits {zxid}", ZnodeDeleted: "deleted {path}", ZnodeReaped: "deleted {path}",
	KeyExpires: "{path} expires", Suspects: "thinks that {about} is down", Agrees: "knows that {about} is down: {count} of {of} think so",
	Answers: "{about} answers again", Campaigns: "wants to replace {about}", Chooses: "is elected, and chooses {about}",
	FindsNoReplica: "finds no replica that could replace {about}", Abandons: "waits for {about} no longer",
	Replaces: "{about} is the master now, instead of {before}", Prints: "prints {path}",
}

var peerText = map[Op]string{
	Forward: "forward", Vote: "vote for {about} (epoch {epoch}, zxid {zxid})", AnnounceLeader: "leader is {about}, epoch {epoch}",
	JoinLeader: "followerInfo, accepted epoch {epoch}", NewEpoch: "leaderInfo, new epoch {epoch}", AckEpoch: "ackEpoch, last {zxid}",
	SendDiff: "diff {zxid}", SendTrunc: "trunc {zxid}", SendSnap: "snap {zxid}", NewLeader: "newLeader {zxid}", UpToDate: "upToDate",
	Propose: "proposal", PeerClose: "close", AskSession: "is session of {about} open?", SessionIsOpen: "session of {about} is open",
	SessionIsOver: "session of {about} is over", CopyAll: "full copy", AskOffset: "REPLCONF GETACK", Promote: "REPLICAOF NO ONE",
	Follow: "REPLICAOF {about}", AskDown: "{about} is down?", IsDown: "{about} is down", AskVote: "{about} vote?, epoch {epoch}",
	GiveVote: "{about} vote, epoch {epoch}", NewMaster: "{about} new master, epoch {epoch}",
}

var noticeText = map[Op]string{Create: "Created", Delete: "Deleted", Set: "DataChanged", GetChildren: "ChildrenChanged"}

func (t *Trace) eventText(e *Event) string {
	switch {
	case e.Text != "" && e.Kind != Fault:
		return e.Text
	case e.Kind == SessionUpdate:
		return e.proc().ConnState.String()
	case e.Kind == Fault:
		f := fault.Fault{Kind: e.Fault, Node: t.Name(e.Node), By: e.By, Operation: e.Text}
		if !t.isOnlyServer(e.Peer) {
			f.Peer = t.Name(e.Peer)
		}
		return f.String()
	case e.Kind == Work:
		w := e.Work
		return strings.NewReplacer("{about}", t.Name(w.About), "{before}", t.Name(w.Before), "{path}", w.Path, "{zxid}", fmt.Sprintf("%#x", w.Number),
			"{count}", fmt.Sprint(w.Count), "{of}", fmt.Sprint(w.Of)).Replace(cmp.Or(workText[w.Kind], w.Kind.String()))
	}
	return e.Key
}

func (t *Trace) isOnlyServer(n Node) bool {
	return n == t.Server() && !slices.ContainsFunc(t.Nodes[n+1:], func(other NodeInfo) bool { return other.Role == Server })
}

func (t *Trace) messageText(m *Msg) string {
	switch {
	case m.Class == Reply && m.Op == GetChildren && m.Err == "":
		names := m.Children()
		if int64(len(names)) < m.Number {
			return fmt.Sprintf("[%s …] %d in all", strings.Join(names, " "), m.Number)
		}
		return fmt.Sprint(names)
	case m.Text != "" || m.Err != "" && m.Class != Opened:
		return m.Text
	}
	switch m.Class {
	case Open, Opened:
		if m.New {
			return "new session"
		}
		return "session resumed"
	case Request:
		if m.Append {
			return m.Mode.String() + " sequential"
		}
		return m.Mode.String()
	case Notice:
		return noticeText[m.Op]
	case Upkeep:
		if m.Op == SetWatches {
			return fmt.Sprintf("%d in all", m.Number)
		}
	case Access:
		if m.Op == Get {
			return "read"
		}
		return "write"
	case Accessed:
		return "done"
	case PeerPing:
		return "ping"
	case Peer:
		return strings.NewReplacer("{about}", t.Name(m.About), "{epoch}", strconv.FormatInt(m.Number, 10), "{zxid}", fmt.Sprintf("%#x", m.Zxid)).
			Replace(cmp.Or(peerText[m.Op], m.Op.String()))
	}
	return ""
}
