package conformance

import (
	"slices"

	"lockstep/internal/repotest/zkgen"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// randomStep returns a random step, usually a single request. Expiry is slow, so it is only 1 step in 400.
func randomStep(source zkgen.Source, version zk.Version) testStep {
	g := generator{zkgen.Gen{Source: source, Root: rootPath}, version}
	switch n := g.IntN(400); {
	case n < 340:
		return sendStep{g.IntN(numClients), []request{g.request()}}
	case n < 356:
		return sendStep{g.IntN(numClients), g.pipeline()}
	case n < 368:
		return openStep{g.afterConnect()}
	case n < 374:
		return disconnectStep{g.IntN(numClients)}
	case n < 386:
		return reconnectStep{g.IntN(numClients), passwordCorrect, choose(g, zxidNone, zxidCurrent), g.afterConnect()}
	case n < 391:
		return reconnectStep{g.IntN(numClients), choose(g, passwordCorrect, passwordWrong, passwordZeros, passwordShort, passwordNull), choose(g, zxidCurrent, zxidNone, zxidFuture), g.afterConnect()}
	case n < 394:
		return g.rawStep()
	case n < 396:
		return g.rawConnectStep()
	case n < 397:
		return expireStep{g.IntN(numClients), g.IntN(2) == 1, g.afterConnect()}
	}
	return sendStep{g.IntN(numClients), []request{{req: &wire.CloseRequest{}}}}
}

// A generator produces random steps and requests.
type generator struct {
	zkgen.Gen
	version zk.Version // of the servers
}

func choose[T any](g generator, from ...T) T { return from[g.IntN(len(from))] }

// request returns a request of any kind, possibly corrupted. It must be sent on its own, without pipelining.
func (g generator) request() request {
	r := request{xid: g.xid(), req: g.Request(0)}
	switch g.IntN(40) {
	case 39:
		r.req = g.unusualRequest()
	case 38, 37:
		r.corruption = corruption{choose(g, corruptTruncate, corruptOverwrite, corruptOverwrite, corruptAppend), g.IntN(64), choose[int32](g, 0, -1, -2, -5, 1, 1<<31-1)}
	}
	if !safeToSend(r) {
		r.corruption = corruption{}
	}
	return r
}

func (g generator) xid() int32 {
	if g.IntN(40) == 39 {
		return choose[int32](g, 0, wire.XidPing, wire.XidAuth, wire.XidSetWatches, 1<<31-1, -1<<31)
	}
	return 1
}

// afterConnect returns the requests, if any, to pipeline after a connect request.
func (g generator) afterConnect() []request {
	if g.IntN(2) == 0 {
		return nil
	}
	return g.pipeline()
}

// pipeline returns requests whose outcome is deterministic when they are sent together.
func (g generator) pipeline() []request {
	var requests []request
	for i := range 1 + g.IntN(4) {
		r := request{xid: int32(i + 1), req: g.Request(0)}
		if mayOvertake(r.req, g.version) || racesWithNext(r.req) {
			r.req = g.SetWatches(0)
		}
		requests = append(requests, r)
	}
	// A closeSession must be last, because a real server may or may not answer later requests. It must not follow
	// writes, which may or may not be applied when the server lists the ephemeral znodes.
	if g.IntN(6) == 5 && !slices.ContainsFunc(requests, isWrite) {
		requests = append(requests, request{xid: 9, req: &wire.CloseRequest{}})
	}
	return requests
}
