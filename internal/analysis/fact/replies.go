package fact

import (
	"cmp"
	"path"
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/internal/record/label"
	"lockstep/trace"
	"lockstep/zk"
)

// This file finds what a ZooKeeper client learns from a reply.

func (s *scanner) reply(e *trace.Event) {
	m := &e.Msg
	request := s.requestOf(e)
	tellsExistence := m.Err == "" || m.Err == "NoNode"
	switch {
	case m.Op == trace.Create && m.Err == "NodeExists":
		s.nodeExists(e, request)
	case m.Op == trace.Exists && tellsExistence:
		s.exists(e, request)
	case m.Op == trace.Delete && m.Err == "NoNode" && s.deletedBy(e.Node, m.Path, request.N):
		s.add(e, AlreadyDeleted, e.Node, quoting(e))
	case errorKind(m) == BadVersion: // without the rest of the reply, so that the losers of a race share a sentence
		s.add(e, BadVersion, e.Node, Fact{Path: m.Path, Msg: trace.Msg{Op: m.Op, Err: m.Err}})
	case m.Err != "":
		s.add(e, errorKind(m), e.Node, quoting(e))
	case isWrite(m):
		s.writeReply(e, request)
	case m.Op == trace.GetChildren:
		s.children(e, request)
	case m.Op != trace.Get:
		s.wire(e)
	case !s.inferWait(e, request):
		s.add(e, withValue(m.Text, ReadsData, ReadsZnode), e.Node, Fact{Path: m.Path, Text: m.Text})
	}
}

func errorKind(m *trace.Msg) *Kind {
	checksDataVersion := m.Op == trace.Set || m.Op == trace.Delete
	switch {
	case m.Op == trace.Delete && m.Err == "NoNode":
		return DeleteFindsNoNode
	case m.Op == trace.Multi && m.Text != "":
		return MultiFails
	case m.Err == "BadVersion" && checksDataVersion:
		return BadVersion
	}
	return RequestFails
}

// withValue chooses a kind by whether a znode's data is known. It is empty if it is null or was not recorded.
func withValue(data string, known, unknown *Kind) *Kind {
	if data == "" {
		return unknown
	}
	return known
}

// writeReply finds the facts of the reply to a successful write.
func (s *scanner) writeReply(e, request *trace.Event) {
	m := &e.Msg
	_, exists := s.state.Znodes[trace.ZnodeKey{Server: e.Peer, Path: cmp.Or(m.Text, m.Path)}]
	createdAndGone := request.N < s.first && m.Op == trace.Create && !exists
	switch next := s.cursor.At(min(request.N+1, e.N)); {
	case s.reported[request.N]:
	case s.isLate(e), createdAndGone:
		s.add(e, LateReply, e.Node, quoting(request))
	case next.N < s.first && next.Msg.Class == trace.Notice && next.Cause == request.N: // an earlier step told the write
		s.add(e, WriteConfirmed, e.Node, quoting(request))
	case m.Op == trace.Create:
		s.created(e, request)
	case m.Op == trace.Multi:
		s.add(e, CommitsMulti, e.Node, quoting(request))
	case m.Op == trace.Delete:
		s.add(e, DeleteConfirmed, e.Node, Fact{Path: m.Path})
	case m.Op == trace.Set:
		s.add(e, withValue(request.Msg.Text, WritesData, UpdatesZnode), e.Node, Fact{Path: m.Path, Text: request.Msg.Text})
	default:
		s.add(e, WriteConfirmed, e.Node, quoting(request))
	}
}

// CreatedPath returns the path of the znode in a create reply, which may contain only the base name.
func CreatedPath(m *trace.Msg) string { return path.Join(zk.Parent(m.Path), label.ZnodeName(m.Text)) }

// created reports a new znode.
func (s *scanner) created(e, request *trace.Event) {
	f := quoting(request)
	f.Path = CreatedPath(&e.Msg)
	f.Next = s.next(e.Node, e.N)
	f.Own = f.Path
	if request.Msg.Append {
		s.add(e, CreatesSequential, e.Node, f)
	} else {
		s.add(e, CreatesZnode, e.Node, f)
	}
}

// lastSequenceNumber is the value at which a parent's counter stops, since ZooKeeper 3.6.
const lastSequenceNumber = "2147483647"

// nodeExists reports why a create request fails with NodeExists.
func (s *scanner) nodeExists(e, request *trace.Event) {
	path := e.Msg.Path
	f := Fact{Path: path, Other: s.creator(path, e), Next: s.next(e.Node, e.N)}
	switch {
	case request.Msg.Append:
		kind := NumberTaken
		if s.creator(path+lastSequenceNumber, e) != trace.NoNode {
			kind = CounterExhausted
		}
		s.add(e, kind, e.Node, Fact{Path: zk.Parent(path), Own: path + lastSequenceNumber})
	case f.Other == e.Node && s.isLeftOver(path, e):
		s.add(e, FormerNameTaken, e.Node, f)
	case f.Other == e.Node:
		s.add(e, OwnNameTaken, e.Node, f)
	case f.Next == Holds:
		s.add(e, IgnoresNameTaken, e.Node, f)
	case request.N != e.N && s.followsWakeup(request):
		s.add(e, LosesRace, e.Node, f)
	default:
		s.add(e, NameTaken, e.Node, f)
	}
}

// followsWakeup reports whether a client sent the request that arrives in e in reaction to a watch event.
func (s *scanner) followsWakeup(e *trace.Event) bool {
	sent := s.cause(e)
	return isReceived(s.cause(sent), trace.Notice)
}

// whenAnswered returns the view at the moment when a server sent the reply that arrives in e.
func (s *scanner) whenAnswered(e *trace.Event) *view.View {
	if e.Cause < 0 {
		return s.before(e.N)
	}
	return s.after(e.Cause)
}

// creator returns the client that had created a znode when the server sent a reply, or NoNode if it is unknown.
func (s *scanner) creator(path string, reply *trace.Event) trace.Node {
	znodes := s.whenAnswered(reply).State().Znodes
	for _, server := range append([]trace.Node{reply.Peer}, s.servers.Nodes...) {
		if z, ok := znodes[trace.ZnodeKey{Server: server, Path: path}]; ok && z.Creator != trace.NoNode {
			return z.Creator
		}
	}
	return trace.NoNode
}

// isLeftOver reports whether the receiver of a reply created a znode in an earlier session.
func (s *scanner) isLeftOver(path string, reply *trace.Event) bool {
	return slices.ContainsFunc(s.whenAnswered(reply).Claims(), func(c view.Claim) bool { return c.Name == path && c.Former })
}

// exists reports the reply to an "exists" request. A positive reply can be stale if the server lags behind the leader.
func (s *scanner) exists(e, request *trace.Event) {
	f := Fact{Path: e.Msg.Path, Peer: e.Peer}
	switch missing, watch := e.Msg.Err != "", request.Msg.Watch; {
	case missing && !watch:
		s.add(e, FindsNoZnode, e.Node, f)
	case missing && !s.missedDeletion(e):
		s.add(e, WatchesMissing, e.Node, f)
	case missing:
		f.Next = s.next(e.Node, e.N)
		s.add(e, DeletedUnwatched, e.Node, f)
	case watch && s.inferWait(e, request):
	case watch:
		s.add(e, WatchRegistered, e.Node, f)
	default:
		then := s.whenAnswered(e)
		kind := FindsZnode
		newest := then.Servers().Shown
		if _, exists := then.State().Znodes[trace.ZnodeKey{Server: newest, Path: f.Path}]; !exists && newest != e.Peer {
			kind = ReadsStaleZnode
		}
		s.add(e, kind, e.Node, f)
	}
}

// missedDeletion reports whether the receiver of a reply is acquiring a lock, and asked about a znode that has just been
// deleted. Any other client that watches a missing znode may mean to wait for its creation.
func (s *scanner) missedDeletion(reply *trace.Event) bool {
	acquiring := s.before(reply.N).State().Procs[reply.Node].Phase == trace.Acquiring
	return acquiring && WasDeleted(s.cursor, reply.Msg.Path, reply.N)
}

// isRecorded reports whether n is a client of a real application, which reports neither its phase nor its waits.
func (s *scanner) isRecorded(n trace.Node) bool { return s.state.Procs[n].Phase == trace.NotStarted }

// inferWait reports the wait of a recorded client that has set a watch on another client's claim with a successful read.
// It reports whether there is one.
func (s *scanner) inferWait(reply, request *trace.Event) bool {
	if !s.isRecorded(reply.Node) || !request.Msg.Watch {
		return false
	}
	w := s.end.Wait(reply.Node)
	waits := w.Way == view.Watches && w.On == reply.Msg.Path && w.Claim.Owner != reply.Node
	if waits {
		s.wait(reply, reply.Node)
	}
	return waits
}
