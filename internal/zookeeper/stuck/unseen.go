package stuck

import "slices"

// isUnseen reports whether servers have listed their connections, and none of them has the session. An empty list means
// that no server has, since the inspector has a session too. A session with watches would still be connected.
func (s *snapshot) isUnseen(id int64) bool {
	return len(s.clientAddrs) > 0 && s.clientAddrs[id] == "" && len(s.watches[id]) == 0
}

// noteUnseenHolders notes each possible holder that may be an orphan, because it is connected to none of the servers
// that answered. That is no problem by itself: the owner may be connected to a server that only Lockstep cannot reach.
func (s *snapshot) noteUnseenHolders(l *Lock) {
	isUnseenHolder := func(e Entry) bool {
		mayHold := e.First || e.Undetermined
		return mayHold && e.Link == Unknown && e.Session != "" && s.isUnseen(s.znodes[e.Znode].owner)
	}
	holders := slices.DeleteFunc(slices.Clone(l.Line), func(e Entry) bool { return !isUnseenHolder(e) })
	for _, e := range holders[:min(len(holders), maxProblems)] {
		if e.Ends == nil {
			l.addNote(msg.T("note.unseen", "entry", s.shortName(e.Znode)))
		} else {
			l.addNote(msg.T("note.unseen.until", "entry", s.shortName(e.Znode), "time", e.expiryTime()))
		}
	}
}

// expiryTime formats c.Ends, which must not be nil.
func (c Client) expiryTime() string { return c.Ends.UTC().Format("15:04:05 MST") }
