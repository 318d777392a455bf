package fakeredis

// EntryCount returns the number of keys, hash fields and members. The simulator uses it to detect runaway loops.
func (s *Server) EntryCount() int {
	if s.core == nil {
		return 0
	}
	return s.core.EntryCount()
}
