package conformance

import (
	"fmt"
	"slices"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A row records what one connection received on both servers as a result of a step.
type row struct {
	client     int
	step       fmt.Stringer // nil if the step belonged to another client
	responses  [2][]response
	connClosed [2]bool // whether each server closed the connection
	mismatch   bool
	err        error // error that prevented the step from running

	connectReplies [2]wire.ConnectReply
	closed         bool // both servers closed the connection
	sessionEnded   bool // the client closed its session
}

// noClient marks a row that belongs to none of the clients.
const noClient = -1

// A note labels a row that has no step of its own.
type note string

func (n note) String() string { return string(n) }

// addResponses normalizes and stores the frames that side i received. If isConnect is set, the first frame is a connect
// reply.
func (r *row) addResponses(side *side, i int, got readResult, requests []request, isConnect bool) {
	var pending []request
	for _, q := range requests {
		pending = append(pending, q.asDecoded())
	}
	pending = append(pending, barrierRequest)
	r.connClosed[i] = got.closed
	for n, frame := range got.frames {
		if isConnect && n == 0 {
			resp, reply := side.normalizer.connectReply(frame)
			r.responses[i] = append(r.responses[i], resp)
			r.connectReplies[i] = *reply
			continue
		}
		resp := side.normalizer.frame(frame, &pending)
		r.responses[i] = append(r.responses[i], resp)
		if hdr, err := wire.DecodeHeader(frame); err == nil && resp.kind == kindReply {
			side.zxid = max(side.zxid, hdr.Zxid)
			r.sessionEnded = r.sessionEnded || hdr.Err == zk.OK && resp.op == zk.OpCloseSession
		}
	}
}

// compare compares the two sides. If they agree, it drops the barrier's reply, which would only clutter the table.
func (r *row) compare() {
	r.mismatch = r.connClosed[0] != r.connClosed[1] || !slices.EqualFunc(r.responses[0], r.responses[1], response.equal)
	r.closed = r.connClosed[0] && r.connClosed[1]
	if r.mismatch {
		return
	}
	for i := range r.responses {
		if n := len(r.responses[i]); n > 0 && r.responses[i][n-1].op == zk.OpWhoAmI && isBarrier(r.responses[i][n-1]) {
			r.responses[i] = r.responses[i][:n-1]
		}
	}
}

func isBarrier(resp response) bool {
	_, ok := barrierReply(resp.body)
	return resp.kind == kindReply && ok
}
