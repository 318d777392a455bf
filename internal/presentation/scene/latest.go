package scene

import (
	"strings"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/trace"
)

// addData describes the data and version of each znode that has been written. A trace has the data only in the request
// that wrote it, so addData reads the events backward until it has found them all.
func (s *Scene) addData(c *trace.Cursor) {
	entries := map[string]*Entry{}
	for i, e := range s.Entries {
		entries[e.Path] = &s.Entries[i]
	}
	wanted := map[trace.ZnodeKey]trace.Znode{}
	for key, z := range c.State().Znodes {
		wasWritten := z.Size > 0 || z.Version > 0
		if entries[key.Path] != nil && wasWritten {
			wanted[key] = z
		}
	}
	var written *trace.ZnodeChange // the change whose request comes next
	foundAll := func() bool { return len(wanted) == 0 && written == nil }
	for n := c.N() - 1; n >= 0 && !foundAll(); n-- {
		e := c.At(n)
		for z := range trace.ChangesOf[*trace.ZnodeChange](e.Changes) {
			if z.Old.Mzxid != z.New.Mzxid {
				if _, ok := wanted[z.Key]; ok {
					written = &trace.ZnodeChange{Key: z.Key, New: z.New}
					delete(wanted, z.Key)
				}
			}
		}
		if written != nil && asksToWrite(&e.Msg, written.Key.Path) {
			entry := entries[written.Key.Path]
			entry.Data = e.Msg.Text
			entry.Version = int(written.New.Version)
			written = nil
		}
	}
}

// asksToWrite reports whether m is a request to create or set the znode at path. The path of the request only has to be a
// prefix, because the server appends a number to the name of a sequential znode.
func asksToWrite(m *trace.Msg, path string) bool {
	isWrite := m.Op == trace.Create || m.Op == trace.Set
	return m.Class == trace.Request && isWrite && strings.HasPrefix(path, m.Path)
}

// stored describes the entry's members, its data and version, or its value. It returns "" if they are not known.
// It also returns a shorter form.
func (e Entry) stored() (long, short string) {
	if e.members != "" {
		return e.members, e.memberOwners
	}
	if e.Data == "" && e.Version == 0 {
		return e.Value, e.briefValue
	}
	if e.hidesVersion {
		return shortenData(e.Data), shortenData(e.Data)
	}
	args := []any{"data", shortenData(e.Data), "version", e.Version}
	return strings.TrimSpace(msg.T("tree.contents", args...)), strings.TrimSpace(msg.T("tree.contents.short", args...))
}

func shortenData(data string) string {
	const maxData = 14
	if runes := []rune(data); len(runes) > maxData {
		return string(runes[:maxData-1]) + "…"
	}
	return data
}

// MarkHolder shows a client of a shell session as the holder of a lock. The token is 0 if it has none.
func (c *Client) MarkHolder(stale bool, token int) {
	c.State, c.Label = Holding, msg.T("client.holding")
	c.Brief = c.Label
	if stale {
		c.State, c.Label = Stale, msg.T("client.stale")
		c.Brief = msg.T("client.stale.short")
	}
	if token > 0 {
		c.Token = msg.T("token", "token", token)
	}
}

// Latest returns the scene at the end of a shell session's trace, without the clients that have not been used. The
// current step starts at the event numbered from, and timers count from now. Unlike [NewLayout], it reads earlier events
// only to find the znodes' data.
func Latest(t *trace.Trace, from int, now trace.Time) *Scene {
	c := t.Cursor()
	c.Seek(t.Len())
	state := c.State()
	linked := map[trace.Node]bool{}
	for key := range state.Links {
		linked[key.A], linked[key.B] = true, true
	}
	isUsed := func(n trace.Node) bool { return state.Procs[n] != trace.Proc{} || linked[n] }
	unread := &runIndex{trace: t, service: servicetraits.Of(t)}
	l := &Layout{run: unread, column: map[trace.Node]int{}}
	for i, info := range t.Nodes {
		n := trace.Node(i)
		if info.Role == trace.Process && isUsed(n) {
			l.addClient(n)
		}
	}
	s := l.build(c, from, now)
	s.addData(c)
	return s
}
