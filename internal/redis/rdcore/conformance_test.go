package rdcore_test

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"lockstep/internal/redis"
	"lockstep/internal/redis/rdcore"
	"lockstep/internal/repotest/redisclient"
)

// These tests send the same commands to a core and to a real server, and compare the replies.
//
// The results do not depend on timing. A long TTL cannot elapse during a test, and its remainder may differ by at most
// the measured elapsed time. After setting a short TTL, both sides wait until it has elapsed.

// expiryMargin is the extra time that a sequence waits for a short TTL to end.
const expiryMargin = 3 * time.Millisecond

func TestRandomSequencesMatchRedis(t *testing.T) {
	// Lazy and active expiry must be indistinguishable to clients.
	for _, active := range []string{"0", "1"} {
		t.Run("active-expire "+active, func(t *testing.T) {
			addr, _ := startRedis(t, "enable-debug-command local")
			c := redisclient.New(addr, redisclient.Options{})
			defer c.Close()
			send(t, c, "DEBUG", "SET-ACTIVE-EXPIRE", active)
			rapid.Check(t, func(r *rapid.T) { compareSequence(r, c) })
		})
	}
}

func send(t rapid.TB, c *redisclient.Client, command ...string) redis.Reply {
	reply, err := c.Do(command...)
	if err != nil {
		t.Fatalf("%q: %v", command, err)
	}
	return reply
}

// compareSequence runs a random sequence of commands on both sides and compares the replies.
func compareSequence(t *rapid.T, c *redisclient.Client) {
	core := rdcore.New()
	start := time.Now()
	now := start.UnixMilli()
	send(t, c, "FLUSHALL")
	for range rapid.IntRange(1, 40).Draw(t, "length") {
		command := commandGen().Draw(t, "command")
		if ttlTooClose(core, now, command, time.Since(start)) {
			continue
		}
		got, want := core.Do(now, command...).Reply, send(t, c, command...)
		if difference := diffReplies(command, got, want, time.Since(start)); difference != "" {
			t.Fatalf("%s: %s", strings.Join(command, " "), difference)
		}
		if remaining := shortTTLWait(core, now); remaining > 0 {
			time.Sleep(remaining)
			now += remaining.Milliseconds()
		}
	}
	// Compare the final state.
	for _, key := range testKeys {
		for _, command := range [][]string{{"EXISTS", key}, {"GET", key}, {"HLEN", key}, {"HGET", key, "f"}, {"HGET", key, "g"}, {"PTTL", key}} {
			got, want := core.Do(now, command...).Reply, send(t, c, command...)
			if difference := diffReplies(command, got, want, time.Since(start)); difference != "" {
				t.Fatalf("final state: %s: %s", strings.Join(command, " "), difference)
			}
		}
	}
}

// ttlTooClose reports whether command is a conditional PEXPIRE whose TTL is so close to the remaining one that the
// outcome depends on timing.
func ttlTooClose(core *rdcore.Core, now int64, command []string, elapsed time.Duration) bool {
	if len(command) < 4 || !strings.EqualFold(command[0], "PEXPIRE") {
		return false
	}
	requested, _ := strconv.ParseInt(command[2], 10, 64)
	remaining := core.Do(now, "PTTL", command[1]).Reply.Int
	return max(requested-remaining, remaining-requested) <= elapsed.Milliseconds()+2
}

// diffReplies describes how two replies differ, or returns "" if they match.
func diffReplies(command []string, fake, real redis.Reply, elapsed time.Duration) string {
	scripted := strings.EqualFold(command[0], "EVAL")
	switch {
	case reflect.DeepEqual(fake, real), strings.Contains(fake.Text, "compiling") && withoutExpectation(fake.Text) == withoutExpectation(real.Text):
		return ""
	case (scripted || strings.EqualFold(command[0], "PTTL")) && fake.Kind == redis.Integer && real.Kind == redis.Integer &&
		fake.Int > shortTTLLimit && real.Int > shortTTLLimit:
		slack := elapsed.Milliseconds() + 2
		if d := fake.Int - real.Int; -slack <= d && d <= slack {
			return ""
		}
	}
	return fmt.Sprintf("fake replied %v, real server replied %v", fake, real)
}

// shortTTLLimit, in milliseconds, separates the TTLs that end during a sequence from those that do not.
const shortTTLLimit = 1000

// shortTTLWait returns how long to wait until all short TTLs have ended, or 0 if there are none.
func shortTTLWait(core *rdcore.Core, now int64) time.Duration {
	var longest time.Duration
	for _, key := range testKeys {
		if remaining := core.Do(now, "PTTL", key).Reply.Int; remaining >= 0 && remaining < shortTTLLimit {
			longest = max(longest, time.Duration(remaining)*time.Millisecond+expiryMargin)
		}
	}
	return longest
}

var (
	testKeys  = []string{"a", "b", "c"}
	keyGen    = rapid.SampledFrom(testKeys)
	fieldGen  = rapid.SampledFrom([]string{"f", "g"})
	valueGen  = rapid.SampledFrom([]string{"", "token", "other", "f", "7", "-7", "007", "9223372036854775807", "x y", "\x00\xff\r\n"})
	numberGen = rapid.SampledFrom([]string{"2", "-2", "0", "9223372036854775807", "-9223372036854775808", "9223372036854775808",
		"+2", " 2", "02", "-0", "x", "", "1.5"})
	// Even the longest TTL is exact as a Lua number.
	plainTTLGen = rapid.SampledFrom([]string{"1", "30000", "10000000", "4000000000000", "0", "-1", "-30000"})
	oddTTLGen   = rapid.SampledFrom([]string{"9223372036854775807", "9223372036854775808", "-9223372036854775808", "x", "", "1.5", "+30000"})
	// ttlGen mostly generates well-formed TTLs.
	ttlGen = rapid.OneOf(plainTTLGen, plainTTLGen, plainTTLGen, plainTTLGen, oddTTLGen)
)

// Typical lock scripts.
const (
	releaseScript = `if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("del", KEYS[1]) else return 0 end`

	renewScript = `if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("PEXPIRE", KEYS[1], ARGV[2]) end return 0`

	reentrantAcquireScript = `local taken = redis.call("EXISTS", KEYS[1]) == 1
		if taken and redis.call("HEXISTS", KEYS[1], ARGV[2]) == 0 then return redis.call("PTTL", KEYS[1]) end
		redis.call("HINCRBY", KEYS[1], ARGV[2], 1)
		redis.call("PEXPIRE", KEYS[1], ARGV[1])
		return nil`

	reentrantReleaseScript = `if redis.call("HEXISTS", KEYS[1], ARGV[3]) == 0 then return nil end
		if redis.call("HINCRBY", KEYS[1], ARGV[3], -1) > 0 then
			redis.call("PEXPIRE", KEYS[1], ARGV[2])
			return 0
		end
		redis.call("DEL", KEYS[1])
		redis.call("PUBLISH", KEYS[2], ARGV[1])
		return 1`
)

// commandGen generates commands that locks use. Most are valid, and some are unusual or invalid.
func commandGen() *rapid.Generator[[]string] {
	return rapid.Custom(func(t *rapid.T) []string {
		k, v, f := keyGen.Draw(t, "key"), valueGen.Draw(t, "value"), fieldGen.Draw(t, "field")
		ttlArg := ttlGen.Draw(t, "ttl")
		switch rapid.IntRange(0, 23).Draw(t, "kind") {
		case 0, 1:
			return []string{"SET", k, v, "NX", "PX", ttlArg}
		case 2:
			return append([]string{"SET", k, v}, rapid.SliceOfN(rapid.SampledFrom([]string{"NX", "nx", "XX", "PX", "EX", "30000", "100000", "XY"}), 0, 4).Draw(t, "options")...)
		case 3:
			return []string{"SET", k, v, "px", ttlArg}
		case 4:
			return []string{"SETNX", k, v}
		case 5:
			return []string{"GET", k}
		case 6:
			return []string{"DEL", k, keyGen.Draw(t, "another")}
		case 7:
			return []string{"EXISTS", k, keyGen.Draw(t, "another")}
		case 8:
			return []string{"INCR", k}
		case 9, 10:
			options := rapid.SliceOfN(rapid.SampledFrom([]string{"NX", "xx", "GT", "LT"}), 0, 2).Draw(t, "options")
			return append([]string{"PEXPIRE", k, ttlArg}, options...)
		case 11:
			return []string{"PTTL", k}
		case 12:
			return []string{"HSET", k, f, v, fieldGen.Draw(t, "another"), valueGen.Draw(t, "value of it")}
		case 13:
			return []string{"HGET", k, f}
		case 14:
			return []string{"HEXISTS", k, f}
		case 15:
			return []string{"HINCRBY", k, f, numberGen.Draw(t, "by")}
		case 16:
			return []string{"HDEL", k, f, fieldGen.Draw(t, "another")}
		case 17:
			return []string{"HLEN", k}
		case 18:
			return []string{"EVAL", releaseScript, "1", k, v}
		case 19:
			return []string{"EVAL", renewScript, "1", k, v, ttlArg}
		case 20, 21:
			return []string{"EVAL", reentrantAcquireScript, "1", k, ttlArg, f}
		case 22:
			return []string{"EVAL", reentrantReleaseScript, "2", k, "channel", "free", ttlArg, f}
		}
		// Any command with any number of arguments.
		name := rapid.SampledFrom([]string{"set", "SetNX", "get", "del", "exists", "incr", "pexpire", "pttl", "hset", "hget",
			"hexists", "hincrby", "hdel", "hlen", "publish", "eval", "nonsense"}).Draw(t, "name")
		return append([]string{name}, rapid.SliceOfN(rapid.SampledFrom([]string{"a", "b", "f", "2", "-2"}), 0, 4).Draw(t, "arguments")...)
	})
}

// TestEdgeCasesMatchRedis compares cases that random sequences rarely produce.
func TestEdgeCasesMatchRedis(t *testing.T) {
	addr, _ := startRedis(t)
	c := redisclient.New(addr, redisclient.Options{})
	defer c.Close()
	core := rdcore.New()
	now := time.Now().UnixMilli()
	past := strconv.FormatInt(now-1000, 10)
	for _, command := range [][]string{
		{"SET", "a", "1", "EX", "1", "EX", "100000"},
		{"SET", "a", "1", "EX", "100000", "PX", "1"},
		{"SET", "a", "1", "NX", "NX"},
		{"SET", "a", "1", "PX"},
		{"SET", "a", "1", "EX", "9223372036854775"},
		{"SET", "a", "1", "EX", "9223372036854776"},
		{"SET", "a", "1", "PX", "9223372036854775807"},
		{"SET", "a", "1", "PXAT", past}, // accepted, but already expired
		{"EXISTS", "a"},
		{"SET", "a", "9223372036854775806"},
		{"INCR", "a"},
		{"INCR", "a"},
		{"PEXPIREAT", "a", past},
		{"GET", "a"},
		{"HSET", "h", "f", "9223372036854775806"},
		{"HINCRBY", "h", "f", "1"},
		{"HINCRBY", "h", "f", "1"},
		{"HINCRBY", "h", "f", "0"},
		{"HINCRBY", "h", "f", "-9223372036854775808"},
		{"HSET", "h", "f", "1", "g"},
		{"HGETALL", "h"},
		{"HGETALL", "a"},
		{"HGETALL", "none"},
		{"INCRBY", "count", "9223372036854775807"},
		{"INCRBY", "count", "1"},
		{"INCRBY", "count", "x"},
		{"DECR", "count"},
		{"TTL", "count"},
		{"EXPIRE", "count", "9223372036854775"},
		{"EXPIRE", "count", "9223372036854776"},
		{"EXPIRE", "count", "-9223372036854776"},
		{"EXPIRE", "count", "1000"},
		{"TTL", "count"},
		{"TTL", "none"},
		{"EXPIRE", "count", "-1"},
		{"EXISTS", "count"},
		{"INCR", "h"},
		{"SET", "h", "x", "NX"},
		{"SET", "h", "x", "XX"},
		{"HGET", "h", "f"},
		{"PUBLISH", "nobody", "hears it"},
		{"EVAL", "return 1", "x"},
		{"EVAL", "return 1", "-1"},
		{"EVAL", "return 1", "1"},
		{"EVAL", renewScript, "2", "a"},
		{"NONSENSE"},
		{"NONSENSE", "with", strings.Repeat("long ", 40), "arguments"},
	} {
		got, want := core.Do(now, command...).Reply, send(t, c, command...)
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s: fake replied %v, real server replied %v", strings.Join(command, " "), got, want)
		}
	}
}
