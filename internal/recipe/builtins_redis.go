package recipe

import (
	"slices"
	"strconv"
	"strings"

	"go.starlark.net/starlark"

	"lockstep/internal/record/recipelog"
	"lockstep/internal/redis"
)

// redisRequest is a command and the decoder for its reply.
type redisRequest struct {
	args   []string
	decode decoder
}

// commandTarget is the receiver of a Redis command: a server, which executes it, or a pipeline, which may queue it.
type commandTarget interface {
	submit(l *Lock, t *starlark.Thread, r redisRequest) (starlark.Value, error)
}

// redisServer identifies a server by its index in Place.Redis.
type redisServer int

// do sends a command. If the server replies with an error, do returns both that reply and a non-nil error.
func (s redisServer) do(l *Lock, t *starlark.Thread, args ...string) (redis.Reply, error) {
	if err := l.beforeBlocking(t); err != nil {
		return redis.Reply{}, err
	}
	r, err := l.place.Redis[s].Do(args...)
	return r, redisError(r, err)
}

func (s redisServer) submit(l *Lock, t *starlark.Thread, r redisRequest) (starlark.Value, error) {
	reply, err := s.do(l, t, r.args...)
	if err != nil {
		return nil, err
	}
	if reply.Kind == redis.Nil && redis.IsBlockingPop(r.args[0]) && t == l.mainThread {
		l.noteTimePassed(recipelog.WaitTimeout)
		if len(l.giveUp) > 0 { // a giveUp source may have fired during the pop
			return l.wait(t, nil, starlark.MakeInt(0))
		}
	}
	return r.decode(r.args, reply), nil
}

func (s redisServer) methods() methodSet {
	return methodSet{s, map[string]builtinFunc{"pipeline(transaction = …)": s.newPipeline, "register_script(script)": s.registerScript}}
}

// methodSet describes the methods of a server or pipeline: every Redis command, bound to target, and the extra methods,
// keyed by signature.
type methodSet struct {
	target commandTarget
	extra  map[string]builtinFunc
}

func signatureName(signature string) string { return signature[:strings.IndexByte(signature, '(')] }

func (s methodSet) names() (names []string) {
	for _, signature := range sortedKeys(s.extra) {
		names = append(names, signatureName(signature))
	}
	for _, c := range redisCommands {
		names = append(names, signatureName(c.signature))
	}
	return names
}

// find returns the named method bound to receiver, or nil if there is none.
func (s methodSet) find(name string, receiver starlark.Value) starlark.Value {
	var b *builtin
	for signature, impl := range s.extra {
		if signatureName(signature) == name {
			b = newRedisBuiltin(signature, impl)
		}
	}
	if c := findRedisCommand(name); c != nil {
		b = c.bind(s.target)
	}
	if b == nil {
		return nil
	}
	b.receiver = receiver
	return b
}

func defineRedisBuiltins(table map[string]starlark.Value) {
	methods := redisServer(0).methods()
	for _, name := range methods.names() {
		table[name] = methods.find(name, nil)
	}
	defineBuiltins(table, map[string]builtinFunc{"subscribe(channel)": subscribe, "replicated(count, ms)": waitForReplicas, "sha1(script)": scriptSHA})
}

func defineMastersBuiltins(table map[string]starlark.Value) {
	defineBuiltins(table, map[string]builtinFunc{"masters()": masters, "sha1(script)": scriptSHA})
}

// textsOf applies textOf to each element of a list or tuple. It returns nil for an omitted argument.
func textsOf(t *starlark.Thread, v starlark.Value) (list []string) {
	if items, ok := v.(starlark.Iterable); ok {
		for item := range starlark.Elements(items) {
			list = append(list, textOf(checkedItem(t, item)))
		}
	}
	return list
}

func subscribe(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	if err := l.beforeBlocking(t); err != nil {
		return nil, err
	}
	s, err := l.place.Redis[0].Subscribe(textOf(a.get(0)))
	if err != nil {
		return nil, redisError(redis.Reply{}, err)
	}
	sub := &subscription{Subscription: s}
	l.subscriptions = append(l.subscriptions, sub)
	return sub, nil
}

// AttrNames returns the names of a subscription's methods.
func (*subscription) AttrNames() []string { return []string{"close"} }

func (s *subscription) Attr(name string) (starlark.Value, error) {
	if name != "close" {
		return nil, nil
	}
	b := parseSignature("close()")
	b.receiver = s
	b.impl = func(l *Lock, t *starlark.Thread, _ arguments) (starlark.Value, error) {
		if err := l.beforeBlocking(t); err != nil {
			return nil, err
		}
		return starlark.None, redisError(redis.Reply{}, s.close())
	}
	return b, nil
}

// waitForReplicas implements the "replicated" built-in. It waits until the given number of replicas have acknowledged
// the client's writes or the timeout passes, and returns the number of acknowledgements.
func waitForReplicas(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
	n, _ := starlark.AsInt32(a.get(0))
	reply, err := redisServer(0).do(l, t, "WAIT", strconv.Itoa(n), redis.Millis(millis(a.get(1))))
	return starlark.MakeInt64(reply.Int), err
}

// master is one of several independent Redis servers, as a Starlark value.
type master struct {
	opaqueValue
	methods methodSet
	names   []string
}

func masters(l *Lock, _ *starlark.Thread, _ arguments) (starlark.Value, error) {
	if l.masters == nil {
		names := redisServer(0).methods().names()
		for i := range l.place.Redis {
			l.masters = append(l.masters, &master{methods: redisServer(i).methods(), names: names})
		}
	}
	return starlark.NewList(slices.Clone(l.masters)), nil
}

func (*master) String() string                             { return "master" }
func (*master) Type() string                               { return "master" }
func (m *master) AttrNames() []string                      { return m.names }
func (m *master) Attr(name string) (starlark.Value, error) { return m.methods.find(name, m), nil }
