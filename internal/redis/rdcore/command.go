package rdcore

import (
	"fmt"
	"strings"

	"lockstep/internal/redis"
)

// A command describes one Redis command. Its arity is the number of arguments, including the command name. A negative
// arity -n means at least n arguments.
type command struct {
	arity   int
	isWrite bool
	run     func(c *Core, args []string) redis.Reply // args excludes the command name
}

// commands holds the commands that a Core can execute without a network or timers.
var commands map[string]command

func init() { // avoids an initialization cycle: EVAL refers back to commands
	commands = map[string]command{
		"SET":       {-3, true, (*Core).set},
		"SETNX":     {3, true, (*Core).setNX},
		"GET":       {2, false, (*Core).get},
		"INCR":      {2, true, (*Core).incr},
		"INCRBY":    {3, true, (*Core).incrBy},
		"DECR":      {2, true, (*Core).decr},
		"DEL":       {-2, true, (*Core).del},
		"EXISTS":    {-2, false, (*Core).exists},
		"EXPIRE":    {-3, true, (*Core).expire},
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
		"EXPIREAT":  {-3, true, (*Core).expireAt},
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
		"BLPOP":      {-3, true, withTimeoutArg(left.popAny)},
		"BRPOP":      {-3, true, withTimeoutArg(right.popAny)},
		"BLMOVE":     {6, true, withTimeoutArg((*Core).lmove)},
		"BRPOPLPUSH": {4, true, withTimeoutArg((*Core).rpopLPush)},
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
		"ZRANGEBYSCORE":    {-4, false, rangeQuery{byScore: true}.run},
		"ZREMRANGEBYSCORE": {4, true, removeRange(parseScoreRange, "ZREMRANGEBYSCORE")},
		"ZREMRANGEBYRANK":  {4, true, removeRange(parseIndexRange, "ZREMRANGEBYRANK")},
		"ZPOPMIN":          {-2, true, zpop(left, "ZPOPMIN")},
		"ZPOPMAX":          {-2, true, zpop(right, "ZPOPMAX")},
		"ZINTERSTORE":      {-4, true, (*Core).zinterStore},
	}
}

// acceptsArity reports whether the command accepts n arguments, including its name.
func (cmd command) acceptsArity(n int) bool {
	return n == cmd.arity || cmd.arity < 0 && n >= -cmd.arity
}

// run validates and executes a command.
func (c *Core) run(argv []string) redis.Reply {
	cmd, r := c.validate(argv)
	if isError(r) {
		return r
	}
	return cmd.run(c, argv[1:])
}

// validate performs the checks that Redis makes before it runs or queues a command.
func (c *Core) validate(argv []string) (command, redis.Reply) {
	if len(argv) == 0 {
		return command{}, redis.Fail("ERR empty command")
	}
	name := strings.ToUpper(argv[0])
	cmd, ok := c.lookupCommand(name)
	switch {
	case !ok && redis.LookupUnsupported(name) != nil:
		return cmd, redis.LookupUnsupported(name).Reply()
	case !ok:
		return cmd, unknownCommandError(argv)
	case !cmd.acceptsArity(len(argv)):
		return cmd, arityError(name)
	case cmd.isWrite && c.replica && !c.applying:
		return cmd, redis.Fail(redis.ErrReadOnly)
	}
	return cmd, redis.OK
}

func unsupportedReply(feature, alternative string) redis.Reply {
	return (&redis.UnsupportedError{Feature: feature, Alternative: alternative}).Reply()
}

func unknownCommandError(argv []string) redis.Reply {
	var args strings.Builder
	for _, a := range argv[1:] {
		if args.Len() >= 128 {
			break
		}
		fmt.Fprintf(&args, "'%.*s' ", 128-args.Len(), a)
	}
	return redis.Fail(redis.Error(fmt.Sprintf("ERR unknown command '%.128s', with args beginning with: %s", argv[0], args.String())))
}

func arityError(name string) redis.Reply {
	return redis.Fail(redis.Error("ERR wrong number of arguments for '" + strings.ToLower(name) + "' command"))
}

// Errors shared by several commands.
const (
	errSyntax     redis.Error = "ERR syntax error"
	errNotInteger redis.Error = "ERR value is not an integer or out of range"
	errOverflow   redis.Error = "ERR increment or decrement would overflow"
)
