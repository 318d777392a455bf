package realzk

import "lockstep/trace"

// MessageBytes returns the total size of the requests, replies and notifications so far, which are the messages that
// [trace.Counts] counts. It includes each frame's length prefix. It leaves out TCP and TLS, and the run's chroot, which is
// no part of the lock.
func (w *World) MessageBytes() int {
	w.rt.Mu.Lock()
	defer w.rt.Mu.Unlock()
	return w.messageBytes
}

// countBytes adds a message that is being sent to MessageBytes, unless it only maintains a session.
func (w *World) countBytes(m *message) {
	switch m.msg.Class {
	case trace.Request, trace.Reply, trace.Notice:
		w.messageBytes += len(m.frame) - m.rootBytes
	}
}
