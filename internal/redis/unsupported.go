package redis

import (
	"fmt"
	"slices"
	"strings"
)

// UnsupportedError reports something that Redis can do but Lockstep does not simulate.
type UnsupportedError struct {
	Feature     string
	Alternative string // closest supported replacement, or ""
	Line        int    // line in a Lua script, or 0
}

const unsupportedFormat = "UNSUPPORTED %q, alternative %q, script line %d"

func (e *UnsupportedError) Error() string {
	return fmt.Sprintf(unsupportedFormat, e.Feature, e.Alternative, e.Line)
}

// Reply encodes the error as a reply, with a code that Redis does not use.
func (e *UnsupportedError) Reply() Reply { return Fail(Error(e.Error())) }

// AsUnsupported reverses [UnsupportedError.Reply]. It returns nil for any other reply.
func AsUnsupported(r Reply) *UnsupportedError {
	if r.Kind != Failure {
		return nil
	}
	var e UnsupportedError
	if _, err := fmt.Sscanf(r.Text, unsupportedFormat, &e.Feature, &e.Alternative, &e.Line); err != nil {
		return nil
	}
	return &e
}

// LookupUnsupported returns the error for a Redis command that is not simulated, given its name in upper case. It
// returns nil if the command is simulated or does not exist.
func LookupUnsupported(name string) *UnsupportedError {
	for _, group := range unsupportedCommands {
		if slices.Contains(strings.Fields(group.commands), name) {
			return &UnsupportedError{Feature: name, Alternative: group.alternative}
		}
	}
	return nil
}

// unsupportedCommands lists the commands of Redis 7.0, and some later ones, that are not simulated, grouped by their
// nearest alternative.
var unsupportedCommands = []struct{ alternative, commands string }{
	{"SET", "APPEND SETRANGE SETBIT BITFIELD BITOP"},
	{"GET", "STRLEN GETBIT BITCOUNT BITPOS BITFIELD_RO DUMP"},
	{"GETRANGE", "SUBSTR"},
	{"GET + PEXPIRE", "GETEX"},
	{"GET + SET", "COPY"},
	{"GETDEL + SET", "RENAME"},
	{"GETDEL + SETNX", "RENAMENX"},
	{"INCRBY", "INCRBYFLOAT"},
	{"HINCRBY", "HINCRBYFLOAT"},
	{"HGETALL", "HSCAN HRANDFIELD HSTRLEN"},
	{"KEYS", "SCAN RANDOMKEY DBSIZE"},
	{"DEL", "FLUSHALL FLUSHDB"},
	{"EXISTS", "TOUCH PING"},
	{"PTTL", "EXPIRETIME PEXPIRETIME HTTL HPTTL"},
	{"PEXPIRE", "HEXPIRE HPEXPIRE HEXPIREAT HPEXPIREAT"},
	{"EVAL", "EVAL_RO FCALL FCALL_RO FUNCTION DELEX"},
	{"EVALSHA", "EVALSHA_RO"},
	{"LPUSH", "LPUSHX"},
	{"RPUSH", "RPUSHX LINSERT LSET XADD"},
	{"LPOP", "LMPOP SPOP"},
	{"BLPOP", "BLMPOP BZPOPMIN BZPOPMAX BZMPOP XREAD XREADGROUP"},
	{"LRANGE", "SORT SORT_RO XRANGE XREVRANGE"},
	{"LLEN", "XLEN"},
	{"LREM", "XDEL XACK"},
	{"SMEMBERS", "SSCAN SRANDMEMBER SINTER SINTERCARD SINTERSTORE SUNION SUNIONSTORE SDIFF SDIFFSTORE"},
	{"SISMEMBER", "SMISMEMBER"},
	{"SREM + SADD", "SMOVE"},
	{"ZRANGE", "ZSCAN ZRANDMEMBER ZRANGEBYLEX ZREVRANGEBYLEX ZRANGESTORE ZUNION ZUNIONSTORE ZDIFF ZDIFFSTORE"},
	{"ZRANGE BYSCORE REV", "ZREVRANGEBYSCORE"},
	{"ZRANK", "ZREVRANK"},
	{"ZSCORE", "ZMSCORE"},
	{"ZCOUNT", "ZLEXCOUNT"},
	{"ZPOPMIN", "ZMPOP"},
	{"ZREM", "ZREMRANGEBYLEX"},
	{"ZINTERSTORE", "ZINTER ZINTERCARD"},
	{"PUBLISH", "SPUBLISH PUBSUB"},
	{"subscribe(channel)", "PSUBSCRIBE PUNSUBSCRIBE SSUBSCRIBE SUNSUBSCRIBE"},
	{"replicated(count, ms)", "WAITAOF"},
	{"", `ACL ASKING AUTH BGREWRITEAOF BGSAVE CLIENT CLUSTER COMMAND CONFIG DEBUG ECHO FAILOVER GEOADD GEODIST GEOHASH GEOPOS
		GEORADIUS GEORADIUSBYMEMBER GEORADIUSBYMEMBER_RO GEORADIUS_RO GEOSEARCH GEOSEARCHSTORE HELLO INFO LASTSAVE LATENCY
		LCS LOLWUT MEMORY MIGRATE MODULE MONITOR MOVE OBJECT PFADD PFCOUNT PFDEBUG PFMERGE PFSELFTEST PSYNC QUIT READONLY
		READWRITE REPLCONF REPLICAOF RESET RESTORE RESTORE-ASKING ROLE SAVE SELECT SHUTDOWN SLAVEOF SLOWLOG SWAPDB SYNC
		XAUTOCLAIM XCLAIM XGROUP XINFO XPENDING XSETID XTRIM`},
}
