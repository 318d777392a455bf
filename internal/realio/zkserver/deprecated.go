package zkserver

// Deprecated: Use [Server.LockHolder].
func (s *Server) First(path string) int64 { return s.LockHolder(path) }
