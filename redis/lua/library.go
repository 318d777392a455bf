package lua

import (
	"context"
	"math"
	"regexp"
	"slices"
	"strings"

	lua "github.com/yuin/gopher-lua"
)

// longestList is more elements than a list can get in one run. A larger key takes no place for those before it.
const longestList = 1 << 12

func init() {
	lua.MaxArrayIndex = longestList
	lua.CompatVarArg = false // it would make a table in every call
}

// costs has the functions that scripts may call, and what they take besides a step for each byte that they are given.
var costs = map[string]func(*lua.LState) float64{
	several:         func(L *lua.LState) float64 { return float64(L.GetTop()) },
	placed:          func(L *lua.LState) float64 { return filling(L.Get(1)) },
	"string.find":   matching,
	"string.gmatch": matching,
	"string.match":  matching,
	"string.rep":    func(L *lua.LState) float64 { return float64(len(L.CheckString(1))) * float64(L.CheckInt(2)) },
	"table.concat": func(L *lua.LState) (steps float64) {
		L.CheckTable(1).ForEach(func(_, v lua.LValue) { steps += float64(1 + len(lua.LVAsString(v)) + len(L.ToString(2))) })
		return steps
	},
	"table.insert": moving,
	"table.remove": moving,
	"table.sort":   func(L *lua.LState) float64 { return 100 * moving(L) },
	"unpack": func(L *lua.LState) float64 {
		return float64(L.OptInt(3, L.CheckTable(1).Len())) - float64(L.OptInt(2, 1))
	},
}

func init() {
	for _, name := range append(strings.Fields(`assert error ipairs next pairs pcall select tonumber tostring type
		math.abs math.ceil math.floor math.fmod math.max math.min math.modf math.pow math.sqrt
		redis.call redis.error_reply redis.pcall redis.replicate_commands redis.status_reply
		string.byte string.char string.len string.lower string.reverse string.sub string.upper`), joined) {
		costs[name] = func(*lua.LState) float64 { return 0 }
	}
}

// leftOut are names that a real server has besides.
var leftOut = strings.Fields(`bit cjson cmsgpack collectgarbage coroutine getmetatable load loadstring rawequal rawget rawset
	setmetatable struct xpcall`)

// alternatives are the nearest replacements for what is left out.
var alternatives = map[string]string{"xpcall": "pcall", "string.format": "a .. b", "string.gsub": "string.match", "table.getn": "#t",
	"table.unpack": "unpack", "math.random": "ARGV", "math.huge": "1/0", "cjson": "HSET", "cmsgpack": "HSET", "struct": "HSET"}

// filling is what it takes to make places before a key.
func filling(key lua.LValue) float64 {
	if n, ok := key.(lua.LNumber); ok && n < longestList {
		return float64(n) / 16
	}
	return 0
}

// moving is what it takes to move the elements of a list, and to have one at a key that is told.
func moving(L *lua.LState) float64 { return float64(L.CheckTable(1).MaxN())/16 + filling(L.Get(2)) }

// repetition is what makes a pattern try again.
var repetition = regexp.MustCompile(`(?s)(?:%.|[^()])[*+?-]|%[b1-9]`)

// matching is what looking for a pattern takes at most: in how many ways its repetitions, and what is before it, can share the text.
func matching(L *lua.LState) float64 {
	text, pattern := L.CheckString(1), L.CheckString(2)
	parts := float64(1 + len(repetition.FindAllString(pattern, -1)))
	return math.Pow(float64(len(text))+parts, parts) / math.Gamma(parts+1) * float64(len(pattern)) / 200
}

// own are the functions that gopher-lua does not have, or that it writes numbers with in its own way.
func (m *machine) own() map[string]func(*lua.LState) lua.LValue {
	return map[string]func(*lua.LState) lua.LValue{
		joined: func(L *lua.LState) lua.LValue {
			var all string
			for i := 1; i <= 2; i++ {
				text, ok := textOf(L.Get(i))
				if !ok {
					L.RaiseError("attempt to concatenate a %s value", L.Get(i).Type())
				}
				all += text
			}
			return lua.LString(all)
		},
		"tostring": func(L *lua.LState) lua.LValue {
			text, _ := textOf(L.CheckAny(1))
			return lua.LString(text)
		},
		"redis.call": func(L *lua.LState) lua.LValue {
			v := m.command(L)
			if t, ok := v.(*lua.LTable); ok && t.RawGetString("err") != lua.LNil {
				L.Error(t, 1)
			}
			return v
		},
		"redis.pcall":              m.command,
		"redis.replicate_commands": func(*lua.LState) lua.LValue { return lua.LTrue },
		"redis.status_reply":       func(L *lua.LState) lua.LValue { return m.single("ok", L.CheckString(1)) },
		"redis.error_reply": func(L *lua.LState) lua.LValue {
			text := strings.TrimPrefix(L.CheckString(1), "-")
			if !strings.Contains(text, " ") {
				text = "ERR " + text
			}
			return m.single("err", text)
		},
	}
}

// newMachine makes one with gopher-lua's library, as far as scripts may use it.
func newMachine() *machine {
	m := &machine{Context: context.Background(), LState: lua.NewState(lua.Options{SkipOpenLibs: true, RegistrySize: longestList})}
	for _, open := range []lua.LGFunction{lua.OpenBase, lua.OpenString, lua.OpenTable, lua.OpenMath} {
		m.Push(m.NewFunction(open))
		m.Call(0, 0)
	}
	m.globals = m.NewTable()
	m.globals.RawSetString("_G", m.globals)
	m.SetGlobal("pcall", m.NewFunction(m.pcall))
	own := m.own()
	for name, cost := range costs {
		library, short, ok := strings.Cut(name, ".")
		if !ok {
			library, short = "_G", name
		}
		f, ok := m.FindTable(m.G.Global, library, 0).(*lua.LTable).RawGetString(short).(*lua.LFunction)
		if do := own[name]; do != nil {
			f = m.NewFunction(func(L *lua.LState) int {
				L.Push(do(L))
				return 1
			})
		} else if !ok {
			f = m.NewFunction((*lua.LState).GetTop) // a guard gives back what it gets
		}
		counted := m.NewFunction(func(L *lua.LState) int {
			steps := cost(L)
			for i := range L.GetTop() {
				text, _ := L.Get(i + 1).(lua.LString)
				steps += float64(len(text))
			}
			m.spend(steps)
			return f.GFunction(L)
		})
		counted.Upvalues = f.Upvalues
		m.FindTable(m.globals, library, 0).(*lua.LTable).RawSetString(short, counted)
	}
	for _, name := range []string{"math", "redis", "string", "table", "_G"} {
		library := m.globals.RawGetString(name).(*lua.LTable)
		library.Metatable = m.meta(m.NewFunction(func(L *lua.LState) int {
			if missing := L.ToString(2); name != "_G" || slices.Contains(leftOut, missing) {
				feature := strings.TrimPrefix(name+"."+missing, "_G.")
				m.refuse(feature, alternatives[feature])
			}
			L.RaiseError("Script attempted to access nonexistent global variable '%s'", L.ToString(2))
			return 0
		}))
		seen := m.NewUserData() // no function that changes a table takes it
		seen.Metatable = m.meta(library)
		m.globals.RawSetString(name, seen)
	}
	m.SetMetatable(lua.LString(""), m.globals.RawGetString("string").(*lua.LUserData).Metatable)
	m.Env = m.NewTable()
	m.Env.Metatable = m.meta(m.globals)
	m.SetContext(m)
	return m
}

// meta is the metatable of what has something at an index, and cannot be changed.
func (m *machine) meta(index lua.LValue) *lua.LTable {
	t := m.NewTable()
	t.RawSetString("__index", index)
	t.RawSetString("__newindex", m.NewFunction(func(L *lua.LState) int {
		L.RaiseError("Attempt to modify a readonly table")
		return 0
	}))
	return t
}
