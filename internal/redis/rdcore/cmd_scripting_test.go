package rdcore_test

import (
	"reflect"
	"regexp"
	"testing"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/redis/rdcore"
	"lockstep/internal/repotest/redisclient"
)

// scripts must produce the same replies and errors on the core and on a real server. Each runs with the keys k, which
// holds "x", and none, which does not exist, and with the arguments a and 30000. Only the real server names the
// offending variable in an error.
var scripts = []string{
	// Return values.
	`return 3.99`, `return -3.99`, `return 1e30`, `return 0/0`, `return true`, `return false`, `return`, ``, `return "a", "b"`,
	`return {1, 2, nil, 4}`, `return {1, {2, false, "x"}, true, 2.9}`, `return {a = 1}`, `return function() end`, `return {}`,
	`return {ok = "FINE"}`, `return {ok = 1}`, `return {err = "x y"}`, `return {err = "a"}`, `return {{err = "ERR inner"}, {ok = "st"}}`,
	`return redis.error_reply("no")`, `return redis.error_reply("MY no")`, `return redis.error_reply("-MY no")`, `return redis.error_reply("")`,
	`return redis.error_reply("a\nb")`, `return redis.status_reply("a\nb")`,
	`return KEYS`, `return #ARGV`, `return ARGV[3]`, `KEYS[1] = "zz" return KEYS[1]`, `return "\195\164\0"`, `return 1;`,
	// Command arguments and replies.
	`redis.call("set", "n", 0.1) return redis.call("get", "n")`, `redis.call("set", "n", 1e15) return redis.call("get", "n")`,
	`redis.call("set", "n", 1e20) return redis.call("get", "n")`, `redis.call("set", "n", ARGV[2] * 2) return redis.call("get", "n")`,
	`return redis.call("set", KEYS[1], "v", "nx")`, `return redis.call("set", "new", "v", "nx", "px", ARGV[2])`, `return redis.call("set", "n", "v").ok`,
	`return redis.call("get", KEYS[2]) == false`, `return type(redis.call("get", KEYS[2]))`, `return redis.call("del", 12)`,
	`return redis.call("incr", "count") + redis.call("incr", "count")`,
	// Failing commands.
	`return redis.call("incr", KEYS[1])`, `return redis.pcall("incr", KEYS[1])`, `return redis.pcall("incr", KEYS[1]).err`,
	"redis.call('set', 'before', 1)\nredis.call('incr', KEYS[1])\nredis.call('set', 'after', 1)", `return {redis.call("get", "before"), redis.call("get", "after")}`,
	`return redis.call("get")`, `return redis.call()`, `return redis.pcall()`, `return redis.call({})`, `return redis.call("get", nil)`, `return redis.call("get", true)`,
	`return redis.call("eval", "return 1", 0)`, `return redis.call("subscribe", "x")`, `return redis.call("wait", 1, 1)`,
	`error(redis.pcall("incr", KEYS[1]))`, `error(redis.pcall("incr", KEYS[1]).err)`,
	`return {pcall(redis.call, "incr", KEYS[1])}`, `return {pcall(math.max, 1, 2)}`, `return {pcall(error, "x", 0)}`, `return redis.pcall("nonsense")`,
	// Script errors.
	`error("boom")`, `error("boom", 0)`, `error({err = "MY boom"})`, `assert(false)`, `assert(nil, "msg")`, `assert(redis.call("get", "none"), "lock gone")`,
	`x = 1`, `return x`, `return x.y`, `KEYS = 1`, `string.foo = 1`, `redis.call = nil`, `function f() end`,
	`local x return x.y`, `local x = {} return x.y.z`, `local x = {} x[1][2] = 3`,
	`local x return x + 1`, `return redis.call("get", "none") + 1`, `local a = redis.call("get", "none") return a + 1`, `return 1 + nil`,
	`local a = redis.call("get", "none") return a .. "b"`, `return "a" .. {}`, `local x return function() return x.y end`, `local x local f = function() return x.y end return f()`,
	`return 1 < "2"`, `return 1 > "2"`, `return nil < 1`, `local t = {} t[nil] = 1`, `local t = {} t[0/0] = 1`,
	"-- hi\nlocal x\n\nreturn x.y", "local function f()\n  error('in f')\nend\nf()", `local function f() return 1 + f() end return f()`,
	`return tostring()`, `return math.floor({})`, `return string.rep("x", {})`,
	// Language features.
	`local s = 0 for i = 10, 1, -3 do s = s + i end return s`, `local s = 0 for i, v in ipairs({5, 6, nil, 7}) do s = s + i * v end return s`,
	`local n = 0 while true do n = n + 1 if n == 5 then break end end return n`, `local n = 0 repeat local m = n n = n + 1 until m == 3 return n`,
	`local t = {} for i = 1, 3 do t[i] = function() return i end end return t[1]() + t[3]()`, `local a, b, c = (function() return 1, 2, 3 end)() return {a, b, c}`,
	`local a, b = ((function() return 1, 2 end)()) return {a, b == nil}`, `local function f(...) return select("#", ...), ... end return {f(1, nil, 3)}`,
	`local function f(...) local a, b = ... return {a, b, #{...}} end return f(7, 8, 9)`, `local i, t = 1, {} i, t[i] = i + 1, 20 return {i, t[1]}`,
	`local t = {f = function(self, x) return self.n + x end, n = 4} return t:f(3)`, `local t = {} function t.a(x) return x end function t:b() return self.a(9) end return t:b()`,
	`return {5 % 3, -5 % 3, 5 % -3, 2 ^ 10, 7 / 2 * 2, 1 + 2 * 3 - 4}`, `return {"10" + 5, "0x10" * 1, "3" * "4", 10 .. 20}`, `return {1 == 1.0, "1" == 1, nil == false, "a" < "b", "Z" < "a", not nil}`,
	`return {nil and 1 == nil, false or "x", 1 and 2, nil or false == false}`, `return {#"abc", #{1, 2, 3}, #{1, 2, nil}, #{n = 1}}`,
	`local t = {1, 2, 3} t[#t + 1] = 4 t[2] = nil return #t`, `local t = {} t[3] = 3 t[2] = 2 t[1] = 1 return #t`, `return [[
a]b]] .. [==[]]]==]`, `return "a\
b\65\"'"`, `return 0xff + 1e2 + .5 * 2`, `local n = 1 do local n = 2 end return n`, `return redis.replicate_commands()`,
	`return next({}) == nil`, `local n = 0 for k, v in pairs({1, 2, a = 3}) do n = n + v end return n`, `return {unpack({1, 2, 3}, 2)}`, `return {select(-1, "a", "b")}`, `return select(0)`,
	`return {type(nil), type(1), type("x"), type({}), type(type), type(true)}`,
	// Numbers, strings and tables.
	`return {tostring(1/3), tostring(1e15), tostring(1e14), tostring(123456789012345), tostring(2^53), tostring(-1.5), tostring(100), tostring(1e-5)}`,
	`return {tostring(nil), tostring(true), 1 .. "", 0.1 + 0.2 .. ""}`, `return {tonumber("0x10"), tonumber("10", 2), tonumber(" 5 "), tonumber("1.5e1"), tonumber("ff", 16), tonumber("7", 36), 0xFF}`,
	`return {tostring(tonumber("z")), tostring(tonumber("")), tostring(tonumber("1 2")), tostring(tonumber("9", 8)), tostring(tonumber({}))}`,
	`return {math.floor(-1.5), math.ceil(1.2), math.max(1, 5, 3), math.min(4, 2), math.abs(-3), math.fmod(-5, 3), math.modf(3.7)}`,
	`return {string.rep("a", 3), ("x"):rep(2), ("x"):rep(-1), ("abc"):upper(), ("ABC"):lower(), ("abc"):reverse(), ("abc"):len()}`,
	`return {("hello"):sub(2, 3), ("hello"):sub(-3), ("hello"):sub(2, -2), ("hello"):sub(0), ("hello"):sub(10), ("hello"):sub(3, 2)}`,
	`return {("abc"):byte(), ("abc"):byte(2), ("abc"):byte(1, -1), string.char(72, 105), ("abc"):byte(10)}`,
	`return {("abc"):find("b", 1, true), ("abc"):find("(b)(c)"), ("a.c"):find(".", 1, true), ("abc"):find("x") == nil, ("abc"):find("", 10) == nil}`,
	`return {("0a1b2c3d-0a1b-2c3d-4e5f-0a1b2c3d4e5f"):match("(%w+)-(%w+)-(%w+)")}`, `return {("key:12:ab"):match("(%w+):(%d+)"), ("  trim "):match("^%s*(.-)%s*$"), ("abc"):match("()b()"), ("x=1"):match("=") }`,
	`return {("f(a(b)c)d"):match("%b()"), ("THE (quick) fox"):find("%((%a+)%)"), ("aaa"):match("a-b") == nil, ("hello"):match("l+"), ("[x]"):match("[%]]"), ("a-b"):match("[a%-]+")}`,
	`return {("abcabc"):match("(abc)%1"), ("0x1F"):match("%x+", 3), ("a^b"):match("[b^]"), ("x"):match("[^x]") == nil}`,
	`local t = {} for k, v in ("a=1, b=2"):gmatch("(%w+)=(%w+)") do t[#t + 1] = k .. v end return t`, `local n = 0 for w in ("one two"):gmatch("%a*") do n = n + 1 end return n`,
	`local t = {3, 1, 2} table.sort(t) return t`, `local t = {3, 1, 2} table.sort(t, function(a, b) return a > b end) return t`,
	`local t = {1, 2, 3} table.insert(t, 4) table.insert(t, 1, 0) return {table.remove(t), table.remove(t, 1), table.concat(t, "-"), #t}`, `return table.remove({}) == nil`,
	`return {table.concat({1, 2.5, "a"}, ","), table.concat({}), table.concat({1, 2, 3}, ",", 2)}`,
}

// variableRE matches the variable name in a Lua error such as "attempt to index local 'x' (a nil value)".
var variableRE = regexp.MustCompile(`(?:local|global|field|upvalue) '[^']*' \((a \w+ value)\)`)

func TestScriptsMatchRedis(t *testing.T) {
	addr, isRedis8 := startRedis(t)
	c := redisclient.New(addr, redisclient.Options{})
	defer c.Close()
	core, now := rdcore.New(), time.Now().UnixMilli()
	runOnBoth := func(command ...string) (fake, real redis.Reply) {
		return core.Do(now, command...).Reply, send(t, c, command...)
	}
	for _, text := range scripts {
		runOnBoth("SET", "k", "x")
		got, want := runOnBoth("EVAL", text, "2", "k", "none", "a", "30000")
		want.Text = variableRE.ReplaceAllString(want.Text, "$1")
		same := reflect.DeepEqual(got, want)
		if replies, differs := redis8Scripts[text]; differs && isRedis8 {
			same = got.String() == replies.core && want.String() == replies.redis8
		}
		if !same {
			t.Errorf("%s\n     fake %v\n     real %v", text, got, want)
		}
	}
}

// TestSyntaxErrorsMatchRedis compares the line and token of syntax errors. The expected token is compared only for the cases
// marked true, because the core does not always report it.
func TestSyntaxErrorsMatchRedis(t *testing.T) {
	addr, _ := startRedis(t)
	c := redisclient.New(addr, redisclient.Options{})
	defer c.Close()
	for text, same := range map[string]bool{
		`if x then`: true, `if 1 then return 1`: true, "if a then\n return 1\n\n": true, "local function f()\n return 1\n": true, "repeat\n x()": true, `x = "abc`: true,
		`retrun 1`: false, `return 1 +`: false, `local = 3`: false, `if 1 = 2 then end`: false, `return 1 2`: false, `if (1 == 1 then return 1 end`: false,
		`a != b`: false, `foo(`: false, `end`: false, `return 7 // 2`: false, `goto x`: true, "return 1\nreturn 2": false, "local a\n\nlocal b == 2": false,
	} {
		fake, real := rdcore.New().Do(0, "EVAL", text, "0").Reply.Text, send(t, c, "EVAL", text, "0").Text
		if !same {
			fake, real = withoutExpectation(fake), withoutExpectation(real)
		}
		if fake != real {
			t.Errorf("%s\n     fake %v\n     real %v", text, fake, real)
		}
	}
}

// expectationRE matches the explanation in a syntax error such as "user_script:1: '=' expected near 'x'".
var expectationRE = regexp.MustCompile(`(user_script:\d+): .* near '`)

func withoutExpectation(text string) string { return expectationRE.ReplaceAllString(text, "$1 near '") }
