package screenlaws

import (
	"fmt"
	"slices"
	"strings"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/hindsight"
	"lockstep/internal/presentation/scene"
	"lockstep/trace"
)

// notifyingKinds lists the kinds of fact whose Nodes are notified.
var notifyingKinds = []*fact.Kind{fact.Notifies, fact.AddsChild, fact.CreatesAwaited, fact.ExpiryNotifies}

// notifiedInText returns the clients that the text calls notified.
func (s *screen) notifiedInText() (clients []trace.Node) {
	for _, f := range s.facts {
		if slices.Contains(notifyingKinds, f.Kind) {
			clients = append(clients, f.Nodes...)
		}
	}
	return clients
}

// hasNotification reports whether the picture has a notification for a client, or one has arrived or been lost in the step.
func (s *screen) hasNotification(client trace.Node) bool {
	if slices.ContainsFunc(s.picture.Messages, func(m scene.Message) bool { return m.Notification && m.To == client }) {
		return true
	}
	for n := s.from; n < s.cursor.N(); n++ {
		if e := s.cursor.At(n); e.Kind != trace.Send && e.Msg.Class == trace.Notice && e.Node == client {
			return true
		}
	}
	return false
}

// notifiedClientsAreDrawn states that a client which the text notifies has a notification in the picture.
func (s *screen) notifiedClientsAreDrawn() (violations []string) {
	for _, n := range s.notifiedInText() {
		if !s.hasNotification(n) {
			violations = append(violations, s.name(n)+" is notified in the text, but not in the picture")
		}
	}
	return violations
}

// notificationsAreTogether states that a picture with one notification of a write has all of them, unless their watches were set
// later or a server's fault came in between.
func (s *screen) notificationsAreTogether() (violations []string) {
	t := s.cursor.Trace()
	writes := map[int]bool{}
	for n := s.from; n < s.cursor.N(); n++ {
		if e := s.cursor.At(n); e.Kind == trace.Send && e.Msg.Class == trace.Notice && e.Cause >= 0 {
			writes[e.Cause] = true
		}
	}
	for n := s.cursor.N(); len(writes) > 0 && n < t.Len(); n++ {
		e := s.cursor.At(n)
		if e.Kind == trace.Fault && t.Nodes[e.Node].Role == trace.Server {
			break
		}
		isSibling := e.Kind == trace.Send && e.Msg.Class == trace.Notice && writes[e.Cause]
		if isSibling && s.hasWatchOf(&e) && !s.hasNotification(e.Peer) {
			violations = append(violations, "the picture has some notifications of a write, but not that for "+s.name(e.Peer))
		}
	}
	return violations
}

// hasWatchOf reports whether the watch that a later notification fires has been set by the end of the step.
func (s *screen) hasWatchOf(notification *trace.Event) bool {
	return slices.ContainsFunc(notification.Changes, func(change trace.Change) bool {
		w, ok := change.(*trace.WatchChange)
		return ok && s.cursor.State().Watches[w.Key]
	})
}

// costCountsNotifications states that the counts include the notifications that the text names.
func (s *screen) costCountsNotifications() (violations []string) {
	if s.before != nil {
		drawn := s.picture.Notifications - s.before.Notifications
		if named := len(s.notifiedInText()); drawn < named {
			violations = append(violations, fmt.Sprintf("the text names %d notifications, but the total grows by %d", named, drawn))
		}
	}
	releases := slices.DeleteFunc(slices.Clone(s.facts), func(f fact.Fact) bool { return f.Kind.General() != fact.Released })
	if len(releases) != 1 || len(releases[0].Then) == 0 || s.picture.Release == nil {
		return violations
	}
	if then := releases[0].Then[0]; then.Kind == fact.Notifies && s.picture.Release.Notifications < then.Count {
		violations = append(violations, fmt.Sprintf("the release notifies %d clients, but costs %d notifications", then.Count, s.picture.Release.Notifications))
	}
	return violations
}

// changesAreDrawn states that the picture has a znode whose creation notifies a client, and lacks one that a release has deleted.
// It considers only the last change in a step, because a later one can reverse an earlier one.
func (s *screen) changesAreDrawn() (violations []string) {
	for _, f := range s.facts {
		if s.changesZnodesAfter(f) {
			continue
		}
		switch f.Kind {
		case fact.AddsChild, fact.CreatesAwaited:
			if !s.drawsZnode(func(path string) bool { return strings.HasPrefix(path, f.Path) }) {
				violations = append(violations, "the text creates "+f.Path+", but the picture lacks it")
			}
		case fact.ReleasesZnode, fact.DeletesZnode:
			if s.drawsZnode(func(path string) bool { return path == f.Path }) {
				violations = append(violations, "the text deletes "+f.Path+", but the picture has it")
			}
		}
	}
	return violations
}

func (s *screen) drawsZnode(matches func(path string) bool) bool {
	return slices.ContainsFunc(s.picture.Entries, func(e scene.Entry) bool { return !e.Missing && matches(e.Path) })
}

// changesZnodesAfter reports whether another request or an expiry changes a znode later in the step than a fact.
func (s *screen) changesZnodesAfter(f fact.Fact) bool {
	own := s.cursor.At(f.Event)
	for e := range hindsight.Events(s.cursor, f.Event+1, s.cursor.N()) {
		if fact.ChangesData(&e) && e.Cause != own.Cause {
			return true
		}
	}
	return false
}
