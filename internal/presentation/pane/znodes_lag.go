package pane

import (
	"slices"
	"strconv"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// lagLines describes how the trees of lagging servers differ from the tree that is shown. Servers with the same
// difference share a line, and crashed servers are omitted.
func (m *Moment) lagLines(w int) []string {
	servers := m.Servers()
	var lagging []trace.Node
	for _, n := range servers.Nodes {
		if z := servers.Zxid(n); z != 0 && z < servers.Zxid(m.Server()) && m.State().Procs[n].Health != trace.Crashed {
			lagging = append(lagging, n)
		}
	}
	if len(lagging) == 0 {
		return nil
	}
	type lag struct {
		key, znode string
		more       int
	}
	var lags []lag
	names := map[lag][]string{}
	for _, n := range lagging {
		missing, extra := m.diffTree(n)
		l := lag{key: "znodes.behind"}
		switch {
		case len(missing) > 0:
			l = lag{"znodes.behind.unseen", missing[0], len(missing) + len(extra) - 1}
		case len(extra) > 0:
			l = lag{"znodes.behind.still", extra[0], len(extra) - 1}
		}
		if names[l] == nil {
			lags = append(lags, l)
		}
		names[l] = append(names[l], m.nodeName(n))
	}
	var lines []string
	for _, l := range lags {
		key := l.key
		if l.more > 0 {
			key += ".more"
		}
		lines = append(lines, m.fitLabel(w, m.messages().Plural(key, len(names[l])), "who", i18n.List(names[l]), "znode", story.ShortName(l.znode), "n", strconv.Itoa(l.more)))
	}
	return lines
}

// diffTree compares the lock's directory on server n with the one that is shown. It returns the znodes that n lacks and
// those that only n has.
func (m *Moment) diffTree(n trace.Node) (missing, extra []string) {
	state, root := m.State(), m.root()
	for key, z := range state.Znodes {
		other := m.Server()
		if key.Server == m.Server() {
			other = n
		} else if key.Server != n {
			continue
		}
		name, ok := relativePath(root, key.Path)
		if !ok || state.Znodes[trace.ZnodeKey{Server: other, Path: key.Path}].Czxid == z.Czxid {
			continue
		}
		if other == n {
			missing = append(missing, name)
		} else {
			extra = append(extra, name)
		}
	}
	slices.Sort(missing)
	slices.Sort(extra)
	return missing, extra
}
