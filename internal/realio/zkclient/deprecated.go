package zkclient

import "lockstep/zk"

// Deprecated: Use [Session.Do].
func (s *Session) Ask(req zk.Request) (zk.Header, zk.Reply, error) { return s.Do(req) }

// Deprecated: Use [Session.Disconnect].
func (s *Session) HangUp() { s.Disconnect() }
