package recipe

import (
	"slices"

	"go.starlark.net/starlark"

	"lockstep/internal/redis"
)

// pipeline queues commands, like the Pipeline of redis-py. While it is watching keys and its "multi" method has not
// been called, it sends each command immediately instead.
type pipeline struct {
	opaqueValue
	server      redisServer
	transaction bool // wrap the commands in MULTI and EXEC even if "multi" was not called
	multi       bool
	watched     []string
	queue       []redisRequest
}

func (s redisServer) newPipeline(_ *Lock, _ *starlark.Thread, a arguments) (starlark.Value, error) {
	return &pipeline{server: s, transaction: a.get(0) != starlark.False}, nil
}

func (*pipeline) String() string { return "pipeline" }
func (*pipeline) Type() string   { return "pipeline" }

func (p *pipeline) methods() methodSet {
	return methodSet{p, map[string]builtinFunc{"watch(key, other …)": p.watch, "unwatch()": p.unwatch, "multi()": p.begin,
		"execute(raise_on_error = …)": p.execute, "reset()": p.reset}}
}

func (p *pipeline) AttrNames() []string                      { return p.methods().names() }
func (p *pipeline) Attr(name string) (starlark.Value, error) { return p.methods().find(name, p), nil }

// maxQueued bounds the memory of a pipeline that is never executed.
const maxQueued = 1000

func (p *pipeline) submit(l *Lock, t *starlark.Thread, r redisRequest) (starlark.Value, error) {
	if p.watched != nil && !p.multi {
		return p.server.submit(l, t, r)
	}
	if len(p.queue) == maxQueued {
		return nil, diagnosticf("%s", messages.English().T("redis.pipeline.full", "limit", maxQueued))
	}
	p.queue = append(p.queue, r)
	return p, nil
}

// claimConnection prepares the connection for use by p. It clears the watches of any other pipeline, as redis-py does
// when it garbage-collects an abandoned one. It returns an error if p's own watches were cleared in this way, because p
// would then need a separate connection.
func (p *pipeline) claimConnection(l *Lock, t *starlark.Thread) error {
	if l.watchingPipelines == nil {
		l.watchingPipelines = make([]*pipeline, len(l.place.Redis))
	}
	previous := l.watchingPipelines[p.server]
	if previous != p && p.watched != nil {
		return unsupportedDiagnostic(messages.English().T("redis.pipeline.overlap"))
	}
	if previous == nil || previous == p {
		return nil
	}
	l.watchingPipelines[p.server] = nil
	if _, err := p.server.do(l, t, "UNWATCH"); err != nil {
		return err
	}
	return p.claimConnection(l, t) // another task may have run meanwhile
}

func (p *pipeline) watch(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if p.multi {
		return nil, diagnosticf("%s", messages.English().T("redis.pipeline.order"))
	}
	if err := p.claimConnection(l, t); err != nil {
		return nil, err
	}
	names := append([]string{textOf(a.get(0))}, textsOf(t, a.rest())...)
	l.watchingPipelines[p.server], p.watched = p, slices.Compact(slices.Sorted(slices.Values(append(p.watched, names...))))
	return p.server.submit(l, t, redisRequest{append([]string{"WATCH"}, names...), asBool})
}

func (p *pipeline) unwatch(l *Lock, t *starlark.Thread, _ arguments) (starlark.Value, error) {
	owned := p.watched != nil && l.watchingPipelines[p.server] == p
	p.watched = nil
	if !owned {
		return starlark.True, nil
	}
	l.watchingPipelines[p.server] = nil
	return p.server.submit(l, t, redisRequest{[]string{"UNWATCH"}, asBool})
}

func (p *pipeline) reset(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	p.multi, p.queue = false, nil
	if _, err := p.unwatch(l, t, a); err != nil && !isUnanswered(err) { // a lost connection has no watches
		return nil, err
	}
	return starlark.None, nil
}

func (p *pipeline) begin(*Lock, *starlark.Thread, arguments) (starlark.Value, error) {
	if p.multi || p.queue != nil {
		return nil, diagnosticf("%s", messages.English().T("redis.pipeline.order"))
	}
	p.multi = true
	return starlark.None, nil
}

// execute sends the queued commands. Whatever the outcome, it leaves the pipeline empty.
func (p *pipeline) execute(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	queue, send := p.queue, p.sendEach
	if (p.transaction || p.multi) && (queue != nil || p.watched != nil) {
		send = p.sendTransaction
	}
	replies, err := send(l, t)
	retainOperands(t, starlark.Bool(err == nil))
	if _, resetErr := p.reset(l, t, a); err == nil {
		err = resetErr
	}
	if err != nil {
		return nil, err
	}
	results := make([]starlark.Value, len(queue))
	for i, r := range replies[:len(queue)] {
		err := redisError(r, nil)
		if h, ok := err.(operationError); ok && a.get(0) == starlark.False {
			results[i] = &caughtError{err: h.error}
		} else if err != nil {
			return nil, err
		} else {
			results[i] = queue[i].decode(queue[i].args, r)
		}
	}
	return starlark.NewList(results), nil
}

func (p *pipeline) sendTransaction(l *Lock, t *starlark.Thread) ([]redis.Reply, error) {
	tx := redis.Transaction{Watched: p.watched}
	for _, r := range p.queue {
		tx.Commands = append(tx.Commands, r.args)
	}
	if err := p.claimConnection(l, t); err != nil {
		return nil, err
	}
	l.watchingPipelines[p.server], p.watched = nil, nil
	r, err := p.server.do(l, t, tx.Encode()...)
	if err == nil && r.Kind == redis.Nil {
		err = redisError(r, errWatch)
	}
	return r.Items, err
}

// sendEach sends the queued commands one at a time, because without a transaction the commands of other clients can run
// between them.
func (p *pipeline) sendEach(l *Lock, t *starlark.Thread) (replies []redis.Reply, err error) {
	for _, request := range p.queue {
		r, err := p.server.do(l, t, request.args...)
		if err != nil && r.Kind != redis.Failure {
			return nil, err
		}
		retainOperands(t, starlark.String(r.String()))
		replies = append(replies, r)
	}
	return replies, nil
}

func (s *Snapshot) writePipeline(p *pipeline) {
	s.printf("pipeline")
	if !s.writeReference(p) {
		s.printf("%d %v %v %q", p.server, p.transaction, p.multi, p.watched)
		for _, r := range p.queue {
			s.printf("%q %p", r.args, r.decode)
		}
	}
}
