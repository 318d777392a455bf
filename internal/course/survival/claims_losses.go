package survival

import (
	"lockstep/internal/analysis/fact"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// lostReply explains a run in which a client loses a reply.
func (r *run) lostReply() (claim, bool) { return r.loss(fault.DropReply, "lost-reply") }

// lostRequest explains a run in which a client's request is lost.
func (r *run) lostRequest() (claim, bool) { return r.loss(fault.DropRequest, "lost-request") }

func (r *run) loss(kind fault.Kind, key string) (claim, bool) {
	lost, request, ok := r.findLoss(kind)
	if !ok || !isRequest(&request) {
		return claim{}, false
	}
	c := claim{key: key, who: r.name(request.Node), operation: request.Msg.Op.String(), znode: r.atStake}
	switch r.after(request).Procs[request.Node].Phase {
	case trace.Acquiring:
		return r.lossInAcquire(c, request.Node, lost)
	case trace.Releasing:
		return r.lossInRelease(c, request, lost)
	}
	return claim{}, false
}

// lossInAcquire completes the claim that a client gets the lock after a loss, with what became of its znode.
func (r *run) lossInAcquire(c claim, client trace.Node, lost trace.Event) (claim, bool) {
	acquired, ok := r.find(lost.N, fact.IsAcquisition, at(client))
	if !ok {
		return claim{}, false
	}
	c.event = acquired.N
	if c.znode == "" {
		return c, true
	}
	deletion, isDeleted := r.find(lost.N, before(acquired), deletes(c.znode))
	if isDeleted {
		c.key += ".deleted"
		return c, r.deleter(deletion) == client
	}
	if !r.hasQueuedAgain(client, c.znode, acquired) {
		c.key += ".reused"
	}
	return c, true
}

// lossInRelease completes the claim that another client gets the lock after a loss in a release.
func (r *run) lossInRelease(c claim, request, lost trace.Event) (claim, bool) {
	client := request.Node
	acquired, ok := r.find(request.N, fact.IsAcquisition, notAt(client))
	if !ok || acquired.N < lost.N {
		return claim{}, false
	}
	session := r.after(request).Procs[client].Session
	if hasZnodes(r.Plan) && r.after(acquired).Sessions[session].State != trace.SessionOpen {
		return claim{}, false // the end of the session may have released the lock
	}
	c.key += ".release"
	c.event = acquired.N
	c.other = r.name(acquired.Node)
	again, writes := r.findWriteRequest(lost.N, client, c.znode)
	isRepeat := writes && again.N > request.N && again.Msg.Op == request.Msg.Op
	if isRepeat && again.N < acquired.N && lost.Msg.Class == trace.Request {
		c.key = "lost-request.repeated"
	}
	return c, true
}
