package lock

import (
	"slices"

	"go.starlark.net/starlark"

	"lockstep/internal/rediscmd"
	"lockstep/redis"
)

// pipeline queues commands, like the Pipeline of redis-py. Between watch and multi it sends them at once.
type pipeline struct {
	opaque
	server      client
	transaction bool // execute uses MULTI and EXEC, even without a call of multi
	multi       bool
	watched     []string
	queue       []request
}

func (c client) pipeline(_ *Lock, _ *starlark.Thread, a arguments) (starlark.Value, error) {
	return &pipeline{server: c, transaction: a.of(0) != starlark.False}, nil
}

func (*pipeline) String() string { return "pipeline" }
func (*pipeline) Type() string   { return "pipeline" }

func (p *pipeline) methods() methodSet {
	return methodSet{p, map[string]deed{"watch(key, other …)": p.watch, "unwatch()": p.unwatch, "multi()": p.begin,
		"execute(raise_on_error = …)": p.execute, "reset()": p.reset}}
}

func (p *pipeline) AttrNames() []string                      { return p.methods().names() }
func (p *pipeline) Attr(name string) (starlark.Value, error) { return p.methods().find(name, p), nil }

// maxQueued bounds the memory of a pipeline that is never executed.
const maxQueued = 1000

func (p *pipeline) submit(l *Lock, t *starlark.Thread, r request) (starlark.Value, error) {
	if p.watched != nil && !p.multi {
		return p.server.submit(l, t, r)
	}
	if len(p.queue) == maxQueued {
		return nil, problem("%s", hints.T("redis.pipeline.full", "limit", maxQueued))
	}
	p.queue = append(p.queue, r)
	return p, nil
}

// claim makes the connection's watches those of p. It clears what an abandoned pipeline has left, as redis-py does
// when it collects one. If that pipeline is used again, it was not abandoned and would need its own connection.
func (p *pipeline) claim(l *Lock, t *starlark.Thread) error {
	if l.watchers == nil {
		l.watchers = make([]*pipeline, len(l.at.Redis))
	}
	previous := l.watchers[p.server]
	if previous != p && p.watched != nil {
		return limitation(hints.T("redis.pipeline.overlap"))
	}
	if previous == nil || previous == p {
		return nil
	}
	l.watchers[p.server] = nil
	if _, err := p.server.do(l, t, "UNWATCH"); err != nil {
		return err
	}
	return p.claim(l, t) // another task may have run meanwhile
}

func (p *pipeline) watch(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if p.multi {
		return nil, problem("%s", hints.T("redis.pipeline.order"))
	}
	if err := p.claim(l, t); err != nil {
		return nil, err
	}
	names := append([]string{textOf(a.of(0))}, texts(a.rest())...)
	l.watchers[p.server], p.watched = p, slices.Compact(slices.Sorted(slices.Values(append(p.watched, names...))))
	return p.server.submit(l, t, request{append([]string{"WATCH"}, names...), asBool})
}

func (p *pipeline) unwatch(l *Lock, t *starlark.Thread, _ arguments) (starlark.Value, error) {
	owned := p.watched != nil && l.watchers[p.server] == p
	if p.watched = nil; !owned {
		return starlark.True, nil
	}
	l.watchers[p.server] = nil
	return p.server.submit(l, t, request{[]string{"UNWATCH"}, asBool})
}

func (p *pipeline) reset(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	p.multi, p.queue = false, nil
	if _, err := p.unwatch(l, t, a); err != nil && !unanswered(err) { // a lost connection has no watches
		return nil, err
	}
	return starlark.None, nil
}

func (p *pipeline) begin(*Lock, *starlark.Thread, arguments) (starlark.Value, error) {
	if p.multi || p.queue != nil {
		return nil, problem("%s", hints.T("redis.pipeline.order"))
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
	remember(t, starlark.Bool(err == nil))
	if _, resetErr := p.reset(l, t, a); err == nil {
		err = resetErr
	}
	if err != nil {
		return nil, err
	}
	results := make([]starlark.Value, len(queue))
	for i, r := range replies[:len(queue)] {
		err := redisError(r, nil)
		if h, ok := err.(happened); ok && a.of(0) == starlark.False {
			results[i] = &caught{err: h.error}
		} else if err != nil {
			return nil, err
		} else {
			results[i] = queue[i].decode(queue[i].words, r)
		}
	}
	return starlark.NewList(results), nil
}

func (p *pipeline) sendTransaction(l *Lock, t *starlark.Thread) ([]redis.Reply, error) {
	tx := rediscmd.Transaction{Watched: p.watched}
	for _, r := range p.queue {
		tx.Commands = append(tx.Commands, r.words)
	}
	if err := p.claim(l, t); err != nil {
		return nil, err
	}
	l.watchers[p.server], p.watched = nil, nil
	r, err := p.server.do(l, t, tx.Words()...)
	if err == nil && r.Kind == redis.Nil {
		err = redisError(r, errWatch)
	}
	return r.Items, err
}

// sendEach sends the commands one by one, because other clients can run between those of a plain pipeline.
func (p *pipeline) sendEach(l *Lock, t *starlark.Thread) (replies []redis.Reply, err error) {
	for _, request := range p.queue {
		r, err := p.server.do(l, t, request.words...)
		if err != nil && r.Kind != redis.Failure {
			return nil, err
		}
		remember(t, starlark.String(r.String()))
		replies = append(replies, r)
	}
	return replies, nil
}

func (s *Snapshot) pipeline(p *pipeline) {
	if s.printf("pipeline"); !s.reference(p) {
		s.printf("%d %v %v %q", p.server, p.transaction, p.multi, p.watched)
		for _, r := range p.queue {
			s.printf("%q %p", r.words, r.decode)
		}
	}
}
