package conformance

import (
	"lockstep/internal/zookeeper/wire"
)

// A server is the real or fake server during one sequence. Connections are numbered from 0 in dial order. Frames in
// both directions call the sequence's root znode rootPath. An error means that the server is unavailable.
type server interface {
	// rootZxid returns the zxid that created rootPath.
	rootZxid() int64
	// dial opens a connection and calls send on it. The first frame must be a connect request.
	dial(stream []byte, last finalFrameFunc) (conn int, r readResult, err error)
	// send writes frames that end with the barrier, and returns everything received up to the barrier's reply or the
	// end of the connection.
	send(conn int, stream []byte, last finalFrameFunc) (readResult, error)
	// flush sends a barrier on each connection and returns what each received.
	flush(conns []int) ([]readResult, error)
	// disconnect closes a connection from the client side and waits until the server has noticed.
	disconnect(conn int) error
	// expire waits until an idle session has expired. The argument conn is its connection, or noConn.
	expire(session int64, conn int) (readResult, error)
	// stalled reports whether a session may have expired because the machine stalled.
	stalled() bool
	// untrackSession records that a client has closed its session.
	untrackSession(session int64)
	// close ends the sequence and closes its sessions.
	close() error
}

const noConn = -1

// A finalFrameFunc reports whether a frame is the last before the server closes the connection. Later frames depend on
// the real server's timing and are ignored.
type finalFrameFunc func(frame []byte) bool

// A readResult holds the frame bodies that a connection received, and whether it was then closed.
type readResult struct {
	frames [][]byte
	closed bool
}

// tick is the tickTime of both servers in milliseconds. It is short so that sessions time out after 200 ms to 2 s.
const tick = 100

// barrierXid is the xid of the barrier, a whoAmI request. Its reply shows that all earlier requests have been answered,
// and lists the connection's identities.
const barrierXid int32 = 0x7fffff00

var barrier = wire.AppendFrame(nil, wire.AppendRequest(nil, barrierXid, &wire.WhoAmIRequest{}))

func barrierReply(frame []byte) (wire.Header, bool) {
	hdr, err := wire.DecodeHeader(frame)
	return hdr, err == nil && hdr.Xid == barrierXid
}
