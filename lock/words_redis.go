package lock

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"

	"lockstep/internal/rediscmd"
	"lockstep/redis"
)

// request is a command and the conversion of its reply.
type request struct {
	words  []string
	decode decoder
}

// commandTarget is a server or a pipeline.
type commandTarget interface {
	submit(l *Lock, t *starlark.Thread, r request) (starlark.Value, error)
}

// client is the index of a server in Place.Redis.
type client int

// do sends a command. An error reply is returned both as a reply and as an error.
func (c client) do(l *Lock, t *starlark.Thread, words ...string) (redis.Reply, error) {
	if err := l.asks(t); err != nil {
		return redis.Reply{}, err
	}
	r, err := redis.Do(l.at.Redis[c], words...)
	return r, redisError(r, err)
}

func (c client) submit(l *Lock, t *starlark.Thread, r request) (starlark.Value, error) {
	reply, err := c.do(l, t, r.words...)
	if err != nil {
		return nil, err
	}
	if reply.Kind == redis.Nil && rediscmd.IsBlockingPop(r.words[0]) && t == l.main {
		if l.timePassed = true; len(l.giveUp) > 0 { // the job's own timeout may have passed meanwhile
			return l.wait(t, nil, starlark.MakeInt(0))
		}
	}
	return r.decode(r.words, reply), nil
}

func (c client) methods() methodSet {
	return methodSet{c, map[string]deed{"pipeline(transaction = …)": c.pipeline, "register_script(script)": c.registerScript}}
}

// methodSet is every command, bound to a target, and the target's own methods by signature.
type methodSet struct {
	target commandTarget
	own    map[string]deed
}

func nameOf(signature string) string { return signature[:strings.IndexByte(signature, '(')] }

func (s methodSet) names() (names []string) {
	for _, signature := range keys(s.own) {
		names = append(names, nameOf(signature))
	}
	for _, c := range redisCommands {
		names = append(names, nameOf(c.signature))
	}
	return names
}

// find returns nil if there is no such method.
func (s methodSet) find(name string, receiver starlark.Value) starlark.Value {
	var w *word
	for signature, do := range s.own {
		if nameOf(signature) == name {
			w = redisWord(signature, do)
		}
	}
	if c := findRedisCommand(name); c != nil {
		w = c.bind(s.target)
	}
	if w == nil {
		return nil
	}
	w.receiver = receiver
	return w
}

func redisWords(to map[string]starlark.Value) {
	methods := client(0).methods()
	for _, name := range methods.names() {
		to[name] = methods.find(name, nil)
	}
	define(to, map[string]deed{"subscribe(channel)": subscribe, "replicated(count, ms)": replicated, "sha1(script)": scriptSHA})
}

func mastersWords(to map[string]starlark.Value) {
	define(to, map[string]deed{"masters()": masters, "sha1(script)": scriptSHA})
}

// texts converts a list or tuple. An omitted argument is empty.
func texts(v starlark.Value) (list []string) {
	if items, ok := v.(starlark.Iterable); ok {
		for one := range starlark.Elements(items) {
			list = append(list, textOf(one))
		}
	}
	return list
}

func subscribe(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.asks(t); err != nil {
		return nil, err
	}
	s, err := l.at.Redis[0].Subscribe(textOf(a.of(0)))
	if err != nil {
		return nil, redisError(redis.Reply{}, err)
	}
	n := &subscription{Subscription: s}
	l.news = append(l.news, n)
	return n, nil
}

// AttrNames are what a subscription can do.
func (*subscription) AttrNames() []string { return []string{"close"} }

func (s *subscription) Attr(name string) (starlark.Value, error) {
	if name != "close" {
		return nil, nil
	}
	w := called("close()")
	w.receiver = s
	w.do = func(l *Lock, t *starlark.Thread, _ arguments) (starlark.Value, error) {
		if err := l.asks(t); err != nil {
			return nil, err
		}
		return starlark.None, redisError(redis.Reply{}, s.close())
	}
	return w, nil
}

// replicated waits until so many replicas have what was written, and tells how many have.
func replicated(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.asks(t); err != nil {
		return nil, err
	}
	n, _ := starlark.AsInt32(a.of(0))
	n, err := l.at.Redis[0].Wait(n, millis(a.of(1)))
	return starlark.MakeInt(n), redisError(redis.Reply{}, err)
}

// master is one of several servers.
type master struct {
	opaque
	methods methodSet
	names   []string
}

func masters(l *Lock, _ *starlark.Thread, _ arguments) (starlark.Value, error) {
	if l.masters == nil {
		names := client(0).methods().names()
		for i := range l.at.Redis {
			l.masters = append(l.masters, &master{methods: client(i).methods(), names: names})
		}
	}
	return starlark.NewList(slices.Clone(l.masters)), nil
}

func (*master) String() string                             { return "master" }
func (*master) Type() string                               { return "master" }
func (m *master) AttrNames() []string                      { return m.names }
func (m *master) Attr(name string) (starlark.Value, error) { return m.methods.find(name, m), nil }
