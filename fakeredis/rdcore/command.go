package rdcore

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockstep/internal/rediscmd"
	"lockstep/redis"
)

// command describes one command. Its arity counts the name; less than 0 is at least so many.
type command struct {
	arity  int
	writes bool
	run    func(c *Core, args []string) redis.Reply // args without the name
}

// commands are those of the server that need nothing but its keys and subscribers. SETNX and
// PEXPIREAT are what Redis has for who does without SET's options, and what a PEXPIRE becomes.
var commands map[string]command

func init() { // run asks for scripts, which ask for commands
	commands = map[string]command{
		"SET":       {-3, true, (*Core).set},
		"SETNX":     {3, true, (*Core).setNX},
		"GET":       {2, false, (*Core).get},
		"INCR":      {2, true, (*Core).incr},
		"INCRBY":    {3, true, (*Core).incrBy},
		"DECR":      {2, true, (*Core).decr},
		"DEL":       {-2, true, (*Core).del},
		"EXISTS":    {-2, false, (*Core).exists},
		"EXPIRE":    {-3, true, (*Core).expireIn},
		"PEXPIRE":   {-3, true, (*Core).pexpire},
		"PEXPIREAT": {-3, true, (*Core).pexpireAt},
		"TTL":       {2, false, (*Core).ttl},
		"PTTL":      {2, false, (*Core).pttl},
		"HSET":      {-4, true, (*Core).hset},
		"HGET":      {3, false, (*Core).hget},
		"HGETALL":   {2, false, (*Core).hgetAll},
		"HEXISTS":   {3, false, (*Core).hexists},
		"HINCRBY":   {4, true, (*Core).hincrBy},
		"HDEL":      {-3, true, (*Core).hdel},
		"HLEN":      {2, false, (*Core).hlen},
		"PUBLISH":   {3, false, (*Core).publish},
		"TIME":      {1, false, (*Core).time},
		"EVAL":      {-3, false, (*Core).eval},
		"SETEX":     {4, true, setWithTTL("setex", "EX")},
		"PSETEX":    {4, true, setWithTTL("psetex", "PX")},
		"GETSET":    {3, true, (*Core).getSet},
		"GETDEL":    {2, true, (*Core).getDel},
		"GETRANGE":  {4, false, (*Core).getRange},
		"MGET":      {-2, false, (*Core).mget},
		"MSET":      {-3, true, (*Core).mset},
		"MSETNX":    {-3, true, (*Core).msetNX},
		"DECRBY":    {3, true, (*Core).decrBy},
		"UNLINK":    {-2, true, (*Core).del},
		"KEYS":      {2, false, (*Core).matchKeys},
		"TYPE":      {2, false, (*Core).typeOf},
		"PERSIST":   {2, true, (*Core).persist},
		"EXPIREAT":  {-3, true, (*Core).expireAtSecond},
		"HSETNX":    {4, true, (*Core).hsetNX},
		"HMSET":     {-4, true, (*Core).hmset},
		"HMGET":     {-3, false, (*Core).hmget},
		"HKEYS":     {2, false, hashColumn(0)},
		"HVALS":     {2, false, hashColumn(1)},
		"EVALSHA":   {-3, false, (*Core).evalSHA},
		"SCRIPT":    {-2, false, (*Core).script},
		"WATCH":     {-2, false, (*Core).watch},
		"UNWATCH":   {1, false, (*Core).unwatch},

		"LPUSH":      {-3, true, left.push},
		"RPUSH":      {-3, true, right.push},
		"LPOP":       {-2, true, left.pop},
		"RPOP":       {-2, true, right.pop},
		"LMOVE":      {5, true, (*Core).lmove},
		"RPOPLPUSH":  {3, true, (*Core).rpopLPush},
		"BLPOP":      {-3, true, blocking(left.popAny)},
		"BRPOP":      {-3, true, blocking(right.popAny)},
		"BLMOVE":     {6, true, blocking((*Core).lmove)},
		"BRPOPLPUSH": {4, true, blocking((*Core).rpopLPush)},
		"LLEN":       {2, false, cardinality(ListKind)},
		"LINDEX":     {3, false, (*Core).lindex},
		"LPOS":       {-3, false, (*Core).lpos},
		"LRANGE":     {4, false, (*Core).lrange},
		"LREM":       {4, true, (*Core).lrem},
		"LTRIM":      {4, true, (*Core).ltrim},

		"SADD":      {-3, true, (*Core).sadd},
		"SREM":      {-3, true, removeMembers(SetKind, "SREM")},
		"SCARD":     {2, false, cardinality(SetKind)},
		"SISMEMBER": {3, false, (*Core).sisMember},
		"SMEMBERS":  {2, false, (*Core).smembers},

		"ZADD":             {-4, true, (*Core).zadd},
		"ZINCRBY":          {4, true, (*Core).zincrBy},
		"ZREM":             {-3, true, removeMembers(SortedSetKind, "ZREM")},
		"ZCARD":            {2, false, cardinality(SortedSetKind)},
		"ZSCORE":           {3, false, (*Core).zscore},
		"ZRANK":            {3, false, (*Core).zrank},
		"ZCOUNT":           {4, false, (*Core).zcount},
		"ZRANGE":           {-4, false, rangeQuery{}.run},
		"ZREVRANGE":        {-4, false, rangeQuery{reverse: true}.run},
		"ZRANGEBYSCORE":    {-4, false, rangeQuery{scores: true}.run},
		"ZREMRANGEBYSCORE": {4, true, removeRange(byScore, "ZREMRANGEBYSCORE")},
		"ZREMRANGEBYRANK":  {4, true, removeRange(byIndex, "ZREMRANGEBYRANK")},
		"ZPOPMIN":          {-2, true, zpop(left, "ZPOPMIN")},
		"ZPOPMAX":          {-2, true, zpop(right, "ZPOPMAX")},
		"ZINTERSTORE":      {-4, true, (*Core).zinterStore},
	}
}

// takes reports whether a command may have so many words.
func (cmd command) takes(words int) bool {
	return words == cmd.arity || cmd.arity < 0 && words >= -cmd.arity
}

// Commands returns the names of the implemented commands, sorted.
func Commands() []string { return slices.Sorted(maps.Keys(commands)) }

// run carries out a command.
func (c *Core) run(words []string) redis.Reply {
	cmd, r := c.admit(words)
	if failed(r) {
		return r
	}
	return cmd.run(c, words[1:])
}

// admit makes the checks that Redis makes before it runs or queues a command.
func (c *Core) admit(words []string) (command, redis.Reply) {
	if len(words) == 0 {
		return command{}, redis.Fail("ERR empty command")
	}
	name := strings.ToUpper(words[0])
	cmd, ok := c.lookUp(name)
	switch {
	case !ok && rediscmd.Omitted(name) != nil:
		return cmd, rediscmd.Omitted(name).Reply()
	case !ok:
		return cmd, unknown(words)
	case !cmd.takes(len(words)):
		return cmd, wrongNumber(name)
	case cmd.writes && c.replica && !c.applying:
		return cmd, redis.Fail(redis.ErrReadOnly)
	}
	return cmd, redis.OK
}

func unsupported(feature, alternative string) redis.Reply {
	return (&rediscmd.UnsupportedError{Feature: feature, Alternative: alternative}).Reply()
}

func unknown(words []string) redis.Reply {
	var args strings.Builder
	for _, a := range words[1:] {
		if args.Len() >= 128 {
			break
		}
		fmt.Fprintf(&args, "'%.*s' ", 128-args.Len(), a)
	}
	return redis.Fail(redis.Error(fmt.Sprintf("ERR unknown command '%.128s', with args beginning with: %s", words[0], args.String())))
}

func wrongNumber(name string) redis.Reply {
	return redis.Fail(redis.Error("ERR wrong number of arguments for '" + strings.ToLower(name) + "' command"))
}

// Errors of more than one command.
const (
	errSyntax     redis.Error = "ERR syntax error"
	errNotInteger redis.Error = "ERR value is not an integer or out of range"
	errOverflow   redis.Error = "ERR increment or decrement would overflow"
)
