package rdcore_test

import (
	"flag"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/redis/rdcore"
	"lockstep/internal/repotest/redisclient"
)

var numSequences = flag.Int("redis.sequences", 150, "number of sequences for TestEveryCommandMatchesRedis")

// commandFamilies groups command patterns by the kind of value that they need. Lower-case words are placeholders.
var commandFamilies = []string{
	`SET k v|SET k v so so|SET k v so EX ttl|SET k v EXAT at|SETNX k v|SETEX k ttl v|PSETEX k at v|GET k|GETSET k v|GETDEL k|GETRANGE k i i|
	MGET k k|MSET k v k v|MSETNX k v k v|INCR k|DECR k|INCRBY k i|DECRBY k i`,
	`HSET k v v|HSETNX k v v|HMSET k v v v v|HGET k v|HMGET k v v|HGETALL k|HKEYS k|HVALS k|HEXISTS k v|HINCRBY k v i|HDEL k v|HLEN k`,
	`LPUSH k v v v|RPUSH k v v v|RPUSH k v|LPOP k|RPOP k|LPOP k i|RPOP k i|LMOVE k k end end|RPOPLPUSH k k|LLEN k|LINDEX k i|LPOS k v|
	LRANGE k i i|LREM k i v|LTRIM k i i|BLPOP k k wait|BRPOP k wait|BLMOVE k k LEFT RIGHT wait|BRPOPLPUSH k k wait`,
	`SADD k v v|SREM k v v|SCARD k|SISMEMBER k v|SMEMBERS k|ZINTERSTORE k 2 k k`,
	`ZADD k f v f v f v|ZADD k f v|ZADD k zo f v|ZADD k zo zo f v|ZADD k zo f v f v|ZINCRBY k f v|ZREM k v v|ZCARD k|ZSCORE k v|ZRANK k v|ZCOUNT k b b|
	ZRANGE k i i|ZRANGE k i i ro ro|ZRANGE k b b BYSCORE ro LIMIT i i|ZREVRANGE k i i ro|ZRANGEBYSCORE k b b|ZRANGEBYSCORE k b b LIMIT i i ro|
	ZREMRANGEBYSCORE k b b|ZREMRANGEBYRANK k i i|ZPOPMIN k|ZPOPMAX k i|ZINTERSTORE k 2 k k WEIGHTS f f`,
	`DEL k|UNLINK k k|EXISTS k k|TYPE k|KEYS glob|PERSIST k|EXPIRE k ttl|PEXPIRE k at|EXPIREAT k at|PEXPIREAT k at|PUBLISH k v|
	SCRIPT LOAD return|SCRIPT EXISTS sha|SCRIPT FLUSH|EVAL return 0|EVALSHA sha 0|UNWATCH`,
}

var placeholders = map[string]string{
	"k": "a a a b c/é", "v": "x y z 7 hello", "i": "0 0 1 1 2 5 -1 -1 -2 -9 x 9223372036854775807",
	"f": "0 1 1 2 -3 0.1 1767225610000 1e20 inf -inf nan", "b": "-inf -inf +inf +inf 0 1 (1 (2 2 x", "ttl": "90000 90000 0 x",
	"at": "4000000000 4000000000000 0", "so": "NX XX GET KEEPTTL", "zo": "NX XX GT LT CH INCR", "ro": "WITHSCORES WITHSCORES REV BYSCORE",
	"end": "LEFT right UP", "wait": "0 0.5 1 -1 x", "glob": `* ? c* c??? [ab] [^a]* [a-c] \a`, "sha": "63143b6f8007b98c53ca2149822777b3566f9241",
}

func randomCommand(rng *rand.Rand, family int) []string {
	if rng.IntN(4) == 0 {
		family = rng.IntN(len(commandFamilies))
	}
	patterns := strings.Split(commandFamilies[family], "|")
	words := strings.Fields(patterns[rng.IntN(len(patterns))])
	for i, w := range words {
		if choices := strings.Fields(placeholders[w]); len(choices) > 0 {
			words[i] = choices[rng.IntN(len(choices))]
		}
	}
	if len(words) > 1 && words[0] != "SCRIPT" && rng.IntN(30) == 0 {
		return words[:len(words)-1]
	}
	return words
}

func connect(t *testing.T, addr string) *redisclient.Client {
	c := redisclient.New(addr, redisclient.Options{ReadTimeout: time.Minute})
	t.Cleanup(func() { c.Close() })
	return c
}

// sortUnordered sorts a reply whose order Redis does not define.
func sortUnordered(name string, r redis.Reply) {
	if slices.Contains([]string{"KEYS", "SMEMBERS", "HKEYS", "HVALS", "HGETALL"}, name) {
		slices.SortFunc(r.Items, func(a, b redis.Reply) int { return strings.Compare(a.Text, b.Text) })
		for _, item := range r.Items {
			sortUnordered(name, item)
		}
	}
}

// scriptCall precedes a command to send it from Lua.
var scriptCall = []string{"EVAL", "return redis.pcall(unpack(ARGV))", "0"}

// Each command is sent directly, from Lua or in a transaction. After each one, a second client's WATCH must see the same
// writes as on a real server, a replica must equal its master, and a clone must be unaffected.
func TestEveryCommandMatchesRedis(t *testing.T) {
	addr, isRedis8 := startRedis(t)
	conns := []*redisclient.Client{connect(t, addr), connect(t, addr)}
	core, replica, now := rdcore.New(), rdcore.New(), time.Now().UnixMilli()
	succeeded := map[string]bool{"TIME": true, "TTL": true, "PTTL": true} // these depend on the clock
	var history [][]string
	runOnBoth := func(client int, name string, words ...string) {
		history = append(history, words)
		out := core.Serve(now, int64(client), words...)
		if isRedis8 && isRefusedPop(name, out.Reply) {
			pop := words[len(scriptCall):]
			out = core.Serve(now, int64(client), redis.Transaction{Commands: [][]string{pop}}.Encode()...)
			out.Reply = out.Reply.Items[0]
		}
		if isRedis8 && strings.HasPrefix(name, "Z") {
			out.Reply = withShortScores(out.Reply)
		}
		replica.Apply(now, out.Effects)
		if tx, ok := redis.ParseTransaction(words); ok {
			for _, queued := range append([][]string{{"MULTI"}}, tx.Commands...) {
				send(t, conns[client], queued...)
			}
			words = []string{"EXEC"}
		}
		want := send(t, conns[client], words...)
		sortUnordered(name, out.Reply)
		sortUnordered(name, want)
		if out.Reply.String() != want.String() {
			t.Fatalf("%q\nfake %v\nreal %v", history, out.Reply, want)
		}
		succeeded[name] = succeeded[name] || !strings.Contains(want.String(), "(error)")
	}
	for seed := range *numSequences {
		rng := rand.New(rand.NewPCG(uint64(seed), 1))
		history = nil
		runOnBoth(0, "DEL", "DEL", "a", "b", "c/é")
		for range 25 {
			clone, before := core.Clone(), core.Dump()
			runOnBoth(1, "WATCH", "WATCH", "a")
			switch words, mode := randomCommand(rng, seed%len(commandFamilies)), rng.IntN(6); {
			case mode == 0 && words[0] != "SCRIPT" && !strings.HasPrefix(words[0], "EVAL"):
				runOnBoth(0, words[0], slices.Concat(scriptCall, words)...)
			case mode == 1 || redis.IsBlockingPop(words[0]):
				runOnBoth(0, words[0], redis.Transaction{Commands: [][]string{words, {"EXISTS", "a"}}}.Encode()...)
			default:
				runOnBoth(0, words[0], words...)
			}
			runOnBoth(1, "EXEC", redis.Transaction{Watched: []string{"a"}}.Encode()...)
			if core.Keys().Dump() != replica.Keys().Dump() || clone.Dump() != before {
				t.Fatalf("%q: the replica differs, or the clone has changed", history)
			}
		}
		for _, read := range []string{"GET a", "HGETALL a", "LRANGE a 0 -1", "SMEMBERS a", "ZRANGE a 0 -1 WITHSCORES", "PERSIST a"} {
			runOnBoth(0, strings.Fields(read)[0], strings.Fields(read)...)
		}
	}
	for _, name := range rdcore.Commands() {
		if !succeeded[name] {
			t.Errorf("%s was never compared without an error", name)
		}
	}
}

func TestBlockingCommandsMatchRedis(t *testing.T) {
	addr, _ := startRedis(t)
	core, pusher := rdcore.New(), connect(t, addr)
	var replies []chan redis.Reply
	for i, line := range []string{"BLPOP c 0", "BRPOP b a 0", "BRPOPLPUSH a c 0", "BLPOP a 0", "BLMOVE a text LEFT LEFT 0", "BLPOP a b 0"} {
		if !core.Serve(0, int64(i), strings.Fields(line)...).Blocked {
			t.Fatalf("%s did not block", line)
		}
		conn, reply := connect(t, addr), make(chan redis.Reply, 1)
		replies = append(replies, reply)
		go func() {
			r, _ := conn.Do(strings.Fields(line)...) // an error appears as a nil reply
			reply <- r
		}()
		deadline := time.Now().Add(time.Minute)
		for !strings.Contains(send(t, pusher, "INFO", "clients").Text, "blocked_clients:"+strconv.Itoa(i+1)) {
			if time.Now().After(deadline) {
				t.Fatalf("%s did not block on the real server within a minute", line)
			}
			time.Sleep(time.Millisecond)
		}
	}
	woken := 0
	for _, words := range [][]string{{"SET", "text", "x"}, {"EVAL", "redis.call('rpush', 'a', 0) redis.call('del', 'a')", "0"},
		{"RPUSH", "a", "1", "2"}, {"EXISTS", "a", "c"}, {"RPUSH", "a", "3", "4", "5"}, {"LRANGE", "a", "0", "-1"}} {
		core = core.Clone()
		out := core.Do(0, words...)
		if want := send(t, pusher, words...); out.Reply.String() != want.String() {
			t.Fatalf("%q: fake %v, real %v", words, out.Reply, want)
		}
		for _, w := range out.Wakeups {
			woken++
			if want := <-replies[w.To]; w.Reply.String() != want.String() {
				t.Errorf("client %d: fake %v, real %v", w.To, w.Reply, want)
			}
		}
	}
	if woken != len(replies) {
		t.Errorf("%d of %d clients were woken", woken, len(replies))
	}
}

func TestAllCommandsImplementedOrOmitted(t *testing.T) {
	implemented := append(rdcore.Commands(), "MULTI", "EXEC", "DISCARD", "SUBSCRIBE", "UNSUBSCRIBE", "WAIT")
	addr, isRedis8 := startRedis(t)
	names := send(t, connect(t, addr), "COMMAND", "LIST").Items
	if len(names) < len(implemented) {
		t.Fatalf("the server lists only %d commands", len(names))
	}
	for _, item := range names {
		name, _, _ := strings.Cut(strings.ToUpper(item.Text), "|")
		if isRedis8 && slices.Contains(redis8Commands, name) {
			if reply := rdcore.New().Do(0, name).Reply; !strings.HasPrefix(reply.Text, "ERR unknown command") {
				t.Errorf("%s: got %v, want an unknown command, as in Redis 7.0", name, reply)
			}
			continue
		}
		if slices.Contains(implemented, name) == (redis.LookupUnsupported(name) != nil) {
			t.Errorf("%s must be either implemented or listed as omitted", name)
		}
	}
}

func TestCloneKeepsDistinctStates(t *testing.T) {
	var seen []string
	for _, script := range []string{"GET k", "SET k a", "RPUSH k a", "SADD k a", "ZADD k 0 a", "ZADD k 1 a", "RPUSH k a b", "RPUSH k b a",
		"WATCH k", "WATCH k; SET k a; DEL k", "BLPOP k 0", "BRPOP k 0", "SCRIPT LOAD return"} {
		core := rdcore.New()
		for line := range strings.SplitSeq(script, ";") {
			core.Serve(0, 1, strings.Fields(line)...)
		}
		got := core.Clone().Dump()
		if slices.Contains(seen, got) {
			t.Errorf("the clone after %s equals an earlier one", script)
		}
		seen = append(seen, got)
	}
}
