package scene

import "slices"

// systemRoot holds the znodes that a server creates for itself.
const systemRoot = "/zookeeper"

var systemPaths = []string{systemRoot, systemRoot + "/config", systemRoot + "/quota"}

// AddSystemZnodes completes a tree whose root is that of the server. A trace omits the znodes that every server has, but a listing
// of the root does not. One entry stands for all of them, unless a client has used another.
func (s *Scene) AddSystemZnodes() {
	if !slices.ContainsFunc(s.Entries, func(e Entry) bool { return e.Path == systemRoot }) {
		s.Entries = append(s.Entries, Entry{Path: systemRoot, Name: systemRoot, unowned: true})
	}
	for i := range s.Entries {
		if e := &s.Entries[i]; slices.Contains(systemPaths, e.Path) {
			e.System = true
			e.Missing = false
			e.Label = msg.T("entry.system")
			e.Brief = ""
		}
	}
}

func (s *Scene) hasSystemZnodes() bool {
	return slices.ContainsFunc(s.Entries, func(e Entry) bool { return e.System })
}
