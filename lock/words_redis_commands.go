package lock

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"go.starlark.net/starlark"

	"lockstep/redis"
)

// redisCommand is a built-in that sends one command.
type redisCommand struct {
	signature string
	// template lists the command's words, unless they are the built-in's name and its arguments in order. Upper-case
	// items are literal and the others name parameters; see [encodeItem].
	template string
	decode   decoder
}

// decoder converts the reply to a command into the value that redis-py returns.
type decoder func(words []string, r redis.Reply) starlark.Value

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

// redisKind returns what a Redis built-in accepts for a parameter.
func redisKind(name string) kind {
	switch name {
	case "key", "channel", "script", "ms", "px":
		return kinds[name]
	case "command", "other", "destination", "pattern", "sha", "src", "dest":
		return kinds["key"]
	case "nx", "xx", "gt", "lt", "ch", "incr", "get", "keepttl", "desc", "withscores", "byscore", "transaction", "raise_on_error":
		return kinds["nx"]
	case "keys", "arguments", "args":
		return kind{"a list", isListOrTuple}
	case "names":
		return kind{"a string or a list", func(v starlark.Value) bool { return is[starlark.String](v) || isListOrTuple(v) }}
	case "mapping":
		return kind{"a dict", is[*starlark.Dict]}
	case "sets":
		return kind{"a list of keys or a dict of weights", func(v starlark.Value) bool { return is[*starlark.Dict](v) || isListOrTuple(v) }}
	case "ex", "seconds", "timeout":
		return kind{"a number of seconds", isTime}
	}
	return kind{"a string or a number", isText}
}

func isListOrTuple(v starlark.Value) bool { return is[*starlark.List](v) || is[starlark.Tuple](v) }

// redisAliases are the parameter names of redis-py. There is none for the time of expire, which would be in seconds.
var redisAliases = map[string][]string{"key": {"name"}, "names": {"keys"}, "seconds": {"time"}, "ms": {"time_ms"},
	"text": {"message"}, "arguments": {"args"}}

// redisWord is [called] with the parameter kinds of Redis.
func redisWord(signature string, do deed) *word {
	w := called(signature)
	w.do, w.aliases, w.hintPrefix = do, redisAliases, "redis.argument."
	for i := range w.params {
		w.params[i].kind = redisKind(w.params[i].name)
	}
	return w
}

// bind returns the built-in that sends the command to a target.
func (c redisCommand) bind(to commandTarget) *word {
	w, template := redisWord(c.signature, nil), strings.Fields(c.template)
	if len(template) == 0 {
		template = []string{strings.ToUpper(w.name)}
		for _, p := range w.params {
			template = append(template, p.name)
		}
	}
	w.do = func(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
		var words []string
		for _, item := range template {
			words = append(words, encodeItem(w, a, item)...)
		}
		switch {
		case w.name == "execute_command": // as in redis-py, the name may include a subcommand
			words = append(strings.Split(strings.ToUpper(words[0]), " "), words[1:]...)
			if use := connectionCommands[words[0]]; use != "" {
				return nil, unsupported("execute_command("+quote(words[0])+")", use)
			}
		case (w.name == "incr" || w.name == "decr") && len(words) > 2:
			words[0] += "BY"
		}
		if err := spend(t, len(words)); err != nil {
			return nil, err
		}
		return to.submit(l, t, request{words, c.decode})
	}
	return w
}

// encodeItem expands one item of a template. An argument that is missing, None or False yields nothing, and True
// yields the parameter's name.
//
//	name=x  x if the argument is missing
//	X:name  the keyword X, then the argument
//	#name   the length of a list, then its items; the values of a dict follow WEIGHTS
//	~name   a dict with each value before its key
func encodeItem(w *word, a arguments, item string) (words []string) {
	name, fallback, _ := strings.Cut(strings.TrimLeft(item, "#~"), "=")
	if keyword, rest, ok := strings.Cut(name, ":"); ok {
		words, name = []string{keyword}, rest
	}
	i := w.takes(0, name)
	if i < 0 {
		return []string{item}
	}
	v, format := a.of(i), exactText
	if i == w.many && v == nil {
		v = a.rest()
	}
	if slices.Contains([]string{"value", "text", "arguments", "ms", "px", "when"}, name) {
		format = textOf
	}
	if item[0] == '#' {
		words = []string{strconv.Itoa(starlark.Len(v))}
	}
	switch v := v.(type) {
	case nil, starlark.NoneType:
		return strings.Fields(fallback)
	case starlark.Bool:
		if !v {
			return nil
		}
		return append(words, strings.ToUpper(name))[:1]
	case *starlark.Dict:
		return append(words, encodeDict(v, item[0])...)
	case starlark.Iterable:
		for x := range starlark.Elements(v) {
			words = append(words, format(x))
		}
		return words
	}
	return append(words, format(v))
}

func encodeDict(d *starlark.Dict, style byte) (words []string) {
	weights := []string{"WEIGHTS"}
	for key, value := range d.Entries() {
		switch style {
		case '#':
			words, weights = append(words, textOf(key)), append(weights, exactText(value))
		case '~':
			words = append(words, exactText(value), textOf(key))
		default:
			words = append(words, textOf(key), textOf(value))
		}
	}
	if style == '#' {
		return append(words, weights...)
	}
	return words
}

// exactText is textOf without the truncation of fractions.
func exactText(v starlark.Value) string {
	if f, ok := v.(starlark.Float); ok && !math.IsInf(float64(f), 0) {
		return strconv.FormatFloat(float64(f), 'f', -1, 64)
	} else if ok {
		return f.String()
	}
	return textOf(v)
}

// findRedisCommand returns the command behind a built-in, or nil.
func findRedisCommand(name string) *redisCommand {
	if i := slices.IndexFunc(redisCommands, func(c redisCommand) bool { return nameOf(c.signature) == name }); i >= 0 {
		return &redisCommands[i]
	}
	return nil
}
