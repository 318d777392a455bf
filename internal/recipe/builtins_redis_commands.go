package recipe

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"go.starlark.net/starlark"

	"lockstep/internal/redis"
)

// redisCommand is a built-in that sends one command.
type redisCommand struct {
	signature string
	// template lists the command's arguments. If it is empty, they are the built-in's name followed by its parameters
	// in order. Upper-case items are literal and the others name parameters; see [encodeItem].
	template string
	decode   decoder
}

// decoder converts the reply to a command into the value that redis-py returns.
type decoder func(args []string, r redis.Reply) starlark.Value

//i18n:ignore the syntax of commands
var redisCommands = []redisCommand{
	{"execute_command(command, argument …)", "command argument", asIs},

	{"set(key, value, nx = …, px = …, xx = …, ex = …, keepttl = …, get = …)", "SET key value nx xx get PX:px EX:ex keepttl", asSetResult},
	{"setnx(key, value)", "", asBool},
	{"setex(key, seconds, value)", "", asBool},
	{"psetex(key, ms, value)", "", asBool},
	{"get(key)", "", asIs},
	{"getset(key, value)", "", asIs},
	{"getdel(key)", "", asIs},
	{"getrange(key, start, end)", "", asIs},
	{"mget(names, other …)", "", asIs},
	{"mset(mapping)", "", asBool},
	{"msetnx(mapping)", "", asBool},
	{"incr(key, amount = …)", "", asIs},
	{"decr(key, amount = …)", "", asIs},
	{"incrby(key, amount = …)", "INCRBY key amount=1", asIs},
	{"decrby(key, amount = …)", "DECRBY key amount=1", asIs},

	{"delete(key, other …)", "DEL key other", asDeleteResult},
	{"unlink(key, other …)", "", asIs},
	{"exists(key, other …)", "", asIs},
	{"keys(pattern = …)", "KEYS pattern=*", asIs},
	{"expire(key, ms, nx = …, xx = …, gt = …, lt = …)", "PEXPIRE key ms nx xx gt lt", asBool},
	{"pexpire(key, ms, nx = …, xx = …, gt = …, lt = …)", "", asBool},
	{"expireat(key, when)", "", asBool},
	{"pexpireat(key, when)", "", asBool},
	{"persist(key)", "", asBool},
	{"ttl(key)", "", asIs},
	{"pttl(key)", "", asIs},

	{"hset(key, field = …, value = …, mapping = …)", "", asIs},
	{"hsetnx(key, field, value)", "", asIs},
	{"hget(key, field)", "", asIs},
	{"hmget(key, names, other …)", "", asIs},
	{"hgetall(key)", "", asDict},
	{"hkeys(key)", "", asIs},
	{"hvals(key)", "", asIs},
	{"hexists(key, field)", "", asBool},
	{"hincrby(key, field, amount = …)", "HINCRBY key field amount=1", asIs},
	{"hdel(key, field …)", "", asIs},
	{"hlen(key)", "", asIs},

	{"lpush(key, value …)", "", asIs},
	{"rpush(key, value …)", "", asIs},
	{"lpop(key, count = …)", "", asIs},
	{"rpop(key, count = …)", "", asIs},
	{"lmove(key, destination, src = …, dest = …)", "LMOVE key destination src=LEFT dest=RIGHT", asIs},
	{"rpoplpush(key, destination)", "", asIs},
	{"blpop(names, timeout = …)", "BLPOP names timeout=0", asTuple},
	{"brpop(names, timeout = …)", "BRPOP names timeout=0", asTuple},
	{"blmove(key, destination, timeout, src = …, dest = …)", "BLMOVE key destination src=LEFT dest=RIGHT timeout", asIs},
	{"brpoplpush(key, destination, timeout = …)", "BRPOPLPUSH key destination timeout=0", asIs},
	{"llen(key)", "", asIs},
	{"lindex(key, index)", "", asIs},
	{"lpos(key, value)", "", asIs},
	{"lrange(key, start, end)", "", asIs},
	{"lrem(key, count, value)", "", asIs},
	{"ltrim(key, start, end)", "", asBool},

	{"sadd(key, value …)", "", asIs},
	{"srem(key, value …)", "", asIs},
	{"scard(key)", "", asIs},
	{"sismember(key, value)", "", asBool},
	{"smembers(key)", "", asIs},

	{"zadd(key, mapping, nx = …, xx = …, ch = …, incr = …, gt = …, lt = …)", "ZADD key nx xx ch incr gt lt ~mapping", asScore},
	{"zincrby(key, amount, value)", "", asScore},
	{"zrem(key, value …)", "", asIs},
	{"zcard(key)", "", asIs},
	{"zscore(key, value)", "", asScore},
	{"zrank(key, value)", "", asIs},
	{"zcount(key, min, max)", "", asIs},
	{"zrange(key, start, end, desc = …, withscores = …, byscore = …)", "ZRANGE key start end byscore REV:desc withscores", asRange},
	{"zrevrange(key, start, end, withscores = …)", "", asRange},
	{"zrangebyscore(key, min, max, start = …, num = …, withscores = …)", "ZRANGEBYSCORE key min max LIMIT:start num withscores", asRange},
	{"zremrangebyscore(key, min, max)", "", asIs},
	{"zremrangebyrank(key, min, max)", "", asIs},
	{"zpopmin(key, count = …)", "", asScoredMembers},
	{"zpopmax(key, count = …)", "", asScoredMembers},
	{"zinterstore(key, sets)", "ZINTERSTORE key #sets", asIs},

	{"eval(script, keys, arguments)", "EVAL script #keys arguments", asIs},
	{"evalsha(sha, keys, arguments)", "EVALSHA sha #keys arguments", asIs},
	{"script_load(script)", "SCRIPT LOAD script", asIs},
	{"publish(channel, text)", "", asIs},
}

// redisParamKind returns the kind of a Redis built-in's parameter.
func redisParamKind(name string) paramKind {
	switch name {
	case "key", "channel", "script", "ms", "px":
		return paramKinds[name]
	case "command", "other", "destination", "pattern", "sha", "src", "dest":
		return paramKinds["key"]
	case "nx", "xx", "gt", "lt", "ch", "incr", "get", "keepttl", "desc", "withscores", "byscore", "transaction", "raise_on_error":
		return paramKinds["nx"]
	case "keys", "arguments", "args":
		return paramKind{"a list", isListOrTuple}
	case "names":
		return paramKind{"a string or a list", func(v starlark.Value) bool { return is[starlark.String](v) || isListOrTuple(v) }}
	case "mapping":
		return paramKind{"a dict", is[*starlark.Dict]}
	case "sets":
		return paramKind{"a list of keys or a dict of weights", func(v starlark.Value) bool { return is[*starlark.Dict](v) || isListOrTuple(v) }}
	case "ex", "seconds", "timeout":
		return paramKind{"a number of seconds", isDuration}
	}
	return paramKind{"a string or a number", isStringOrNumber}
}

func isListOrTuple(v starlark.Value) bool { return is[*starlark.List](v) || is[starlark.Tuple](v) }

// redisAliases maps parameter names to their redis-py equivalents. The "ms" parameter of "expire" does not have the
// alias "time", because that parameter of redis-py is in seconds.
var redisAliases = map[string][]string{"key": {"name"}, "names": {"keys"}, "seconds": {"time"}, "ms": {"time_ms"},
	"text": {"message"}, "arguments": {"args"}}

// newRedisBuiltin is like [parseSignature], but sets the implementation and uses the parameter kinds of Redis.
func newRedisBuiltin(signature string, impl builtinFunc) *builtin {
	b := parseSignature(signature)
	b.impl, b.aliases, b.hintPrefix = impl, redisAliases, "redis.argument."
	for i := range b.params {
		b.params[i].kind = redisParamKind(b.params[i].name)
	}
	return b
}

// bind returns the built-in that sends the command to a target.
func (c redisCommand) bind(target commandTarget) *builtin {
	b, template := newRedisBuiltin(c.signature, nil), strings.Fields(c.template)
	if len(template) == 0 {
		template = []string{strings.ToUpper(b.name)}
		for _, p := range b.params {
			template = append(template, p.name)
		}
	}
	b.impl = func(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
		var args []string
		for _, item := range template {
			args = append(args, encodeItem(t, b, a, item)...)
		}
		switch {
		case b.name == "execute_command": // as in redis-py, the name may include a subcommand
			args = append(strings.Split(strings.ToUpper(args[0]), " "), args[1:]...)
			if alternative := connectionCommands[args[0]]; alternative != "" {
				return nil, unsupported("execute_command("+quote(args[0])+")", alternative)
			}
		case (b.name == "incr" || b.name == "decr") && len(args) > 2:
			args[0] += "BY"
		}
		if err := chargeSteps(t, len(args)); err != nil {
			return nil, err
		}
		return target.submit(l, t, redisRequest{args, c.decode})
	}
	return b
}

// encodeItem expands one item of a [redisCommand] template. An argument that is missing, None or False yields nothing,
// and True yields the parameter's name in upper case. These forms modify the result:
//
//	name=x  x if the argument is missing or None
//	X:name  the keyword X, then the argument; only X if the argument is True
//	#name   the length of a list, then its items; the values of a dict follow WEIGHTS
//	~name   a dict with each value before its key
func encodeItem(t *starlark.Thread, b *builtin, a arguments, item string) (args []string) {
	name, fallback, _ := strings.Cut(strings.TrimLeft(item, "#~"), "=")
	if keyword, rest, ok := strings.Cut(name, ":"); ok {
		args, name = []string{keyword}, rest
	}
	i := b.paramIndex(0, name)
	if i < 0 {
		return []string{item}
	}
	v, format := a.get(i), exactText
	if i == b.variadic && v == nil {
		v = a.rest()
	}
	if slices.Contains([]string{"value", "text", "arguments", "ms", "px", "when"}, name) {
		format = textOf
	}
	if item[0] == '#' {
		args = []string{strconv.Itoa(starlark.Len(v))}
	}
	switch v := v.(type) {
	case nil, starlark.NoneType:
		return strings.Fields(fallback)
	case starlark.Bool:
		if !v {
			return nil
		}
		return append(args, strings.ToUpper(name))[:1]
	case *starlark.Dict:
		return append(args, encodeDict(t, v, item[0])...)
	case starlark.Iterable:
		for x := range starlark.Elements(v) {
			args = append(args, format(checkedItem(t, x)))
		}
		return args
	}
	return append(args, format(v))
}

func encodeDict(t *starlark.Thread, d *starlark.Dict, style byte) (args []string) {
	weights := []string{"WEIGHTS"}
	for key, value := range d.Entries() {
		key, value := checkedItem(t, key), checkedItem(t, value)
		switch style {
		case '#':
			args, weights = append(args, textOf(key)), append(weights, exactText(value))
		case '~':
			args = append(args, exactText(value), textOf(key))
		default:
			args = append(args, textOf(key), textOf(value))
		}
	}
	if style == '#' {
		return append(args, weights...)
	}
	return args
}

// exactText is like textOf, but does not truncate floats.
func exactText(v starlark.Value) string {
	if f, ok := v.(starlark.Float); ok && !math.IsInf(float64(f), 0) {
		return strconv.FormatFloat(float64(f), 'f', -1, 64)
	} else if ok {
		return f.String()
	}
	return textOf(v)
}

// findRedisCommand returns the command that the named built-in sends, or nil if there is none.
func findRedisCommand(name string) *redisCommand {
	if i := slices.IndexFunc(redisCommands, func(c redisCommand) bool { return signatureName(c.signature) == name }); i >= 0 {
		return &redisCommands[i]
	}
	return nil
}
