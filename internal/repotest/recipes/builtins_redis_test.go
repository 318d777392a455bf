package recipes

import (
	"strings"
	"testing"
)

func TestRedisResults(t *testing.T) {
	for code, want := range map[string]string{
		`set("k", 1, xx = True), set("k", 1, True, 900), set("k", 2, ex = 5.0), set("k", 3, keepttl = True, get = True), ttl("k")`:                                   `False, True, True, "2", 5`,
		`setnx("k", "abc"), setnx("k", 1), getrange("k", 0, -2), getset("k", 1), getdel("k"), get("k")`:                                                              `True, False, "ab", "abc", "1", None`,
		`setex("a", 9, 1), psetex("b", 9000.5, 1), ttl("b"), expire("a", 3000), ttl("a"), pexpire("a", 1, gt = True), persist("a"), pttl("a")`:                       `True, True, 9, True, 3, False, True, -1`,
		`mset({"a": 1, "b": 2}), msetnx({"b": 3, "c": 4}), mget(["a"], "c"), keys(), exists("a", "b"), delete("a", "c"), delete(key = "b"), unlink("b")`:             `True, False, ["1", None], ["a", "b"], 2, 1, True, 0`,
		`incr("n"), incr("n", 5), decr("n"), decrby("n", 2), incrby("n"), pexpireat("n", wall_clock() + 7000), ttl("n"), expireat("n", 1), get("n")`:                 `1, 6, 5, 3, 4, True, 7, True, None`,
		`hset("h", "a", 1), hset("h", mapping = {"b": 2}), hsetnx("h", "a", 9), hincrby("h", "a"), hdel("h", "b"), hgetall("h"), hexists("h", "b"), hmget("h", "a")`: `1, 1, 0, 2, 1, {"a": "2"}, False, ["2"]`,
		`rpush("l", 1, 2, 3, 4, 5), lrem("l", -1, 5), lpop("l", 1), lmove("l", "m"), blmove("l", "m", 1), blpop(["x", "l"]), brpop("l", 0.5), lrange("m", 0, -1)`:    `5, 1, ["1"], "2", "3", ("l", "4"), None, ["2", "3"]`,
		`sadd("s", "b", "a", "a"), sismember("s", "a"), smembers("s"), srem("s", "a"), scard("s")`:                                                                   `2, True, ["a", "b"], 1, 1`,
		`zadd("z", {"a": 1.5, "b": 1.25}), zrank("z", "a"), zincrby("z", 1, "b"), zrange("z", 0, 0, desc = True, withscores = True), zscore("z", "c")`:               `2, 1, 2.25, [("b", 2.25)], None`,
		`zadd("z", {"a": 1, "b": 2}, nx = True), zrangebyscore("z", "-inf", float("inf"), 1, 1), zinterstore("y", {"z": 2}), zpopmin("y")`:                           `2, ["b"], 2, [("a", 2.0)]`,
		`execute_command("set", "k", 1.5), get("k"), execute_command("script exists", "x")`:                                                                          `"OK", "1.5", [0]`,
		`catch("NoScriptError", evalsha, sha1("return ARGV"), [], []), register_script("return ARGV")(args = [1]), evalsha(script_load("return 2"), (), ())`:         `NOSCRIPT, ["1"], 2`,
		`pipeline().set("k", 1).llen("k").incr("k").execute(raise_on_error = False), pipeline(False).get("k").execute(), pipeline().execute()`:                       `[True, WRONGTYPE, 2], ["2"], []`,
		`catch("ExecAbortError", pipeline().set("k", 1).hset("h").execute), get("k"), catch("ResponseError", execute_command, "NONSENSE")`:                           `EXECABORT, None, ERR`,
		`p.watch("k"), p.get("k"), set("k", 1), p.multi(), catch("WatchError", p.incr("k").execute), p.incr("k").execute()`:                                          `True, None, True, None, WatchError, [2]`,
		`psetex("k", 50, 1), p.watch("k"), pause(60), catch("WatchError", p.execute)`:                                                                                `True, True, None, WatchError`,
		`p.watch("k"), set("k", 1), pipeline().incr("k").execute()`:                                                                                                  `True, True, [2]`,
	} {
		if got := evaluate(t, "redis", "p = pipeline(); ["+code+"]"); got != "= ["+want+"]" {
			t.Errorf("%s\n got %s\nwant = [%s]", code, got, want)
		}
	}
	if got := evaluate(t, "redis masters", `[m.pipeline().rpush("l", 1).execute() for m in masters()[:2]]`); got != "= [[1], [1]]" {
		t.Errorf("independent masters: %s", got)
	}
}

func TestRedisDiagnostics(t *testing.T) {
	for code, want := range map[string]string{
		`attempt(execute_command, "SCAN", 0)`:                                      "SCAN is unsupported in Lockstep; use KEYS",
		`catch("RedisError", execute_command, "ZRANGE", "k", "-", "+", "BYLEX")`:   "ZRANGE BYLEX is unsupported",
		`eval("\nredis.pcall('spop', 'k') return 1", [], [])`:                      "SPOP (line 2 of the Lua script) is unsupported in Lockstep; use LPOP",
		`eval("return pcall(redis.call, 'spop', 'k')", [], [])`:                    "SPOP (line 1 of the Lua script) is unsupported",
		`eval("pcall(function() return cjson.encode(1) end)", [], [])`:             "cjson (line 1 of the Lua script) is unsupported",
		`pipeline().execute_command("GETEX", "k").execute(raise_on_error = False)`: "GETEX is unsupported",
		`set(name = "k", value = 1, pxat = 5)`:                                     `use execute_command("SET", key, value, "PXAT", ms)`,
		`bzpopmin("k")`:                                                            "use blpop",
		`watch("k")`:                                                               "use pipeline().watch(key)",
		`execute_command("multi")`:                                                 "use pipeline().multi()",
		`time.time()`:                                                              "wall_clock() / 1000",
		`eval("return 1", 1, "k", "v")`:                                            `eval("return 1", ["k"], ["v"])`,
		`pipeline().get("k").multi()`:                                              "call watch first",
		`background(get, "k"); blpop("l")`:                                         "while another task is in a blocking pop is unsupported",
		`p = pipeline(); p.watch("a"); pipeline().watch("b"); p.execute()`:         "a second transaction",
	} {
		if got := evaluate(t, "redis", code); !strings.Contains(got, "test.yaml:") || !strings.Contains(got, want) {
			t.Errorf("%s\n got %s\nwant %s", code, got, want)
		}
	}
}

func TestRedisUnderFaults(t *testing.T) {
	for _, c := range []struct{ before, fault, after, want string }{
		{`p = pipeline(); p.watch("k")`, "disconnect: c1", `catch("WatchError", p.execute)`, "WatchError"},
		{`p = pipeline(); p.watch("k")`, "wait: 1ms", `p.execute()`, "[]"},
		{`sha = script_load("return 1")`, "crash: redis, restart: redis", `catch("NOSCRIPT", retry, evalsha, sha, [], [])`, "NOSCRIPT"},
		{`r = catch("ConnectionError", blpop, "l")`, "disconnect: c1", `r, rpush("l", 1), llen("l")`, "(ConnectionError, 1, 1)"},
		{`r = blpop("l", 60)`, "wait: 1ms", `r`, "None"},
		{`began = wall_clock()`, "jump clock: {node: c1, by: -5s}", `wall_clock() - began`, "-3000"},
	} {
		recipe := "service = 'redis'\ndef release(my): pass\ndef acquire(my): " + c.before + "; pause(2000); fail(str((" + c.after + ")))"
		if got := runRecipe(t, recipe, "start: c1, wait: 1s, "+c.fault+", wait: 5s"); got != c.want {
			t.Errorf("%s, %s: got %s, want %s", c.before, c.fault, got, c.want)
		}
	}
}
