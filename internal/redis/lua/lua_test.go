package lua_test

import (
	"reflect"
	"runtime"
	"strings"
	"testing"

	"lockstep/internal/redis"
	"lockstep/internal/redis/lua"
	"lockstep/internal/repotest/tier"
)

// run runs a script against a server that echoes each command's arguments.
func run(text string) redis.Reply {
	s, err := lua.Read(text)
	if err != nil {
		return redis.Fail(redis.Error(err.Error()))
	}
	return s.Run(func(command []string) redis.Reply {
		r := redis.Reply{Kind: redis.Array}
		for _, word := range command {
			r.Items = append(r.Items, redis.Text(word))
		}
		return r
	}, []string{"key"}, []string{"a", "30000"})
}

// unboundedScripts lists scripts that never terminate or that grow without bound.
var unboundedScripts = []string{
	`while true do end`, `repeat until false`, `for i = 1, 1/0 do end`, `for i = 2, 1, 0 do end`, `local function f() return f() end f()`,
	`local s = "x" while true do s = s .. s end`, `local s = "x" while true do s = s:rep(2) end`, `return string.rep("x", 1e9)`, `return string.rep("x", 2^62)`,
	`local s = "x" while true do s = table.concat({s, s}) end`, `local s = "x" while true do s = s:upper():reverse() .. s end`, `local s = ("x"):rep(1000) while true do s:find(".-y") end`,
	`local s, t = ("x"):rep(1e3), {} while true do t[#t + 1] = s .. #t end`,
	`local t = {} while true do t = {t} end`, `local t = {} while true do t[#t + 1] = {} end`, `local t, i = {}, 0 while true do i = i + 1 t[-i] = i end`,
	`local t = {} while true do t[6e7] = 1 t = {t} end`, `local t = {} while true do table.insert(t, 1, 1) end`, `local f while true do local g = f f = function() return g end end`,
	`local function f(...) while true do local t = {...} end end f(unpack({}, 1, 1000))`, `return unpack({}, 1, 2^62)`, `while true do redis.call("get", "x") end`, `local t = {} while true do t[#t + 1] = redis.call("get", ("x"):rep(1e3)) end`,
	`local t = {} while true do t = {t, [4000] = 1} end`, `local t = {} t[4000] = 1 t[4000] = nil while #t == 0 do end`, `for x in ("a"):rep(1e4):gmatch("a-b") do end`,
	`local t = {} t[1] = {} for i = 1, 60 do t = {t, t} end return t`, `return ("a"):rep(3000):match(("a*"):rep(20) .. "b")`, `local s = ("("):rep(900) while true do s:find("%b()") end`,
	`local a, b = ("x"):rep(4e4), ("x"):rep(4e4) while a == b do end`, `local t = {} for i = 1, 5e3 do t[-i] = 1 end for i = 1, 5e3 do t[-i] = nil end while true do next(t) end`,
	`local t = {} for i = 1, 1e3 do t[i] = i % 7 end table.sort(t, function() return true end) while true do table.sort(t) end`,
}

// Each unbounded script is stopped after allocating a bounded amount of memory, with an error that names the limit.
func TestRunStopsUnboundedScripts(t *testing.T) {
	tier.Slow(t)
	for _, text := range unboundedScripts {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		got := run(text)
		runtime.ReadMemStats(&after)
		if !strings.Contains(got.Text, "it exceeded the limit on steps or memory") {
			t.Errorf("%s\n%.200s", text, got)
		}
		if allocated := (after.TotalAlloc - before.TotalAlloc) >> 20; allocated > 300 {
			t.Errorf("%s\nallocated %d MB", text, allocated)
		}
	}
}

// FuzzRun checks that any script terminates without a panic and is deterministic.
func FuzzRun(f *testing.F) {
	for _, text := range unboundedScripts {
		f.Add(text)
	}
	for _, text := range []string{
		`local t = {3, 1, 2, x = 1, y = {}} table.sort(t) for k, v in pairs(t) do redis.call("set", k, tostring(v)) end return {tostring(t), tostring(print)}`,
		`local t = {} return {("aaxx"):match("(a*(.)%w(%s*))"), tostring(t), KEYS[t][t]}`, `_G.x = table.insert(string, 1) string.x = 1`,
		`function a.b.c:d(...) goto x; ::x:: return -#not ... end`, `return [==[ ]]` + "\n" + `]==] .. 0x1p4 .. "\065\n\z"`, `local a <const> = 1 // 2 ~ 3 & 4 return a`,
		strings.Repeat("(", 500), strings.Repeat("{", 500), strings.Repeat("not ", 500) + "1", "return " + strings.Repeat("-", 1) + strings.Repeat("1+", 500) + "1",
		"return function() if x then for i = 1, 2 do while true do repeat until 1 end end end", "#!lua\nreturn 1", "--[[ x ]] return 1", "\x00\xff",
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		first, second := run(text), run(text)
		if !reflect.DeepEqual(first, second) {
			t.Errorf("first %v, then %v", first, second)
		}
	})
}

// Read extracts a script's title and commands.
func TestReadFindsTitleAndCommands(t *testing.T) {
	s, err := lua.Read("\n  -- free it\nif redis.call('get', KEYS[1]) then return redis.pcall(\"DEL\", KEYS[1], redis.call('GET', 'x')) end")
	if err != nil || s.Title != "free it" || !reflect.DeepEqual(s.Commands, []string{"GET", "DEL"}) {
		t.Errorf("%+v, %v", s, err)
	}
}

// A script of any length and depth is either parsed in bounded memory or rejected.
func TestReadIsBounded(t *testing.T) {
	tier.Slow(t)
	for _, piece := range []string{"(", "{", "x=1 ", "a.", "return function() ", "if x then ", "not ", "x,", "f{", "1 .. ", "-", "[[", "do end ", "a{} ", "--\n", "'\\\n", "x=", "a:b()"} {
		for _, before := range []string{"", "return ", "x = "} {
			var start, end runtime.MemStats
			runtime.ReadMemStats(&start)
			lua.Read(before + strings.Repeat(piece, (1<<16)/len(piece)-10))
			runtime.ReadMemStats(&end)
			if allocated := (end.TotalAlloc - start.TotalAlloc) >> 20; allocated > 300 {
				t.Errorf("%s%s…: allocated %d MB", before, piece, allocated)
			}
		}
	}
	if _, err := lua.Read(strings.Repeat(" ", 1<<20)); err == nil {
		t.Error("Read accepted a 1 MB script")
	}
}

func BenchmarkRun(b *testing.B) {
	const text = `if redis.call("get", KEYS[1]) == ARGV[1] then return redis.call("del", KEYS[1]) end return 0`
	for b.Loop() {
		s, _ := lua.Read(text)
		s.Run(func([]string) redis.Reply { return redis.Text("a") }, []string{"key"}, []string{"a"})
	}
}
