package scene

import (
	"strings"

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
		if entries[key.Path] != nil && (z.Size > 0 || z.Version > 0) {
			wanted[key] = z
		}
	}
	var written *trace.ZnodeChange // the change whose request comes next
	for n := c.N() - 1; n >= 0 && (len(wanted) > 0 || written != nil); n-- {
		e := c.At(n)
		for _, change := range e.Changes {
			if z, ok := change.(*trace.ZnodeChange); ok && z.Old.Mzxid != z.New.Mzxid {
				if _, ok := wanted[z.Key]; ok {
					written = &trace.ZnodeChange{Key: z.Key, New: z.New}
					delete(wanted, z.Key)
				}
			}
		}
		m := &e.Msg
		isWrite := m.Class == trace.Request && (m.Op == trace.Create || m.Op == trace.Set)
		if written != nil && isWrite && strings.HasPrefix(written.Key.Path, m.Path) { // a sequential name is longer
			entry := entries[written.Key.Path]
			entry.Data, entry.Version = m.Text, int(written.New.Version)
			written = nil
		}
	}
}

// Contents describes the entry's data and version, or returns "" if they are not known.
// It also returns a shorter form.
func (e Entry) Contents() (long, short string) {
	if e.Data == "" && e.Version == 0 {
		return "", ""
	}
	const maxData = 14
	data := []rune(e.Data)
	if len(data) > maxData {
		data = append(data[:maxData-1], '…')
	}
	args := []any{"data", string(data), "version", e.Version}
	return strings.TrimSpace(msg.T("tree.contents", args...)), strings.TrimSpace(msg.T("tree.contents.short", args...))
}

// MarkHolder shows a client of a shell session as the holder of a lock. The token is 0 if it has none.
func (c *Client) MarkHolder(stale bool, token int) {
	c.State, c.Label = Holding, msg.T("client.holding")
	if stale {
		c.State, c.Label = Stale, msg.T("client.stale")
	}
	if token > 0 {
		c.Token = msg.T("token", "token", token)
	}
}
