package lua

import (
	"context"
	"math"
	"regexp"
	"slices"
	"strings"

	lua "github.com/yuin/gopher-lua"
)

// maxArrayLen limits the array part of a table. A script cannot append this many elements in one run. Larger integer
// keys go into the table's hash part, so that storing one does not allocate a slot for every smaller index.
const maxArrayLen = 1 << 12

func init() {
	lua.MaxArrayIndex = maxArrayLen
	lua.CompatVarArg = false // avoids allocating the legacy "arg" table in every vararg call
}

// functionCosts lists the functions that scripts may call. Each entry returns the steps to charge for a call, in
// addition to one step per byte of its string arguments.
var functionCosts = map[string]func(*lua.LState) float64{
	varargGuard:     func(L *lua.LState) float64 { return float64(L.GetTop()) },
	indexGuard:      func(L *lua.LState) float64 { return growCost(L.Get(1)) },
	"string.find":   matchCost,
	"string.gmatch": matchCost,
	"string.match":  matchCost,
	"string.rep":    func(L *lua.LState) float64 { return float64(len(L.CheckString(1))) * float64(L.CheckInt(2)) },
	"table.concat": func(L *lua.LState) (steps float64) {
		L.CheckTable(1).ForEach(func(_, v lua.LValue) { steps += float64(1 + len(lua.LVAsString(v)) + len(L.ToString(2))) })
		return steps
	},
	"table.insert": shiftCost,
	"table.remove": shiftCost,
	"table.sort":   func(L *lua.LState) float64 { return 100 * shiftCost(L) },
	"unpack": func(L *lua.LState) float64 {
		return float64(L.OptInt(3, L.CheckTable(1).Len())) - float64(L.OptInt(2, 1))
	},
}

func init() {
	for _, name := range append(strings.Fields(`assert error ipairs next pairs pcall select tonumber tostring type
		math.abs math.ceil math.floor math.fmod math.max math.min math.modf math.pow math.sqrt
		redis.call redis.error_reply redis.pcall redis.replicate_commands redis.status_reply
		string.byte string.char string.len string.lower string.reverse string.sub string.upper`), concatGuard) {
		functionCosts[name] = func(*lua.LState) float64 { return 0 }
	}
}

// unsupportedGlobals lists the globals that Redis provides but this package does not.
var unsupportedGlobals = strings.Fields(`bit cjson cmsgpack collectgarbage coroutine getmetatable load loadstring rawequal rawget rawset
	setmetatable struct xpcall`)

// alternatives maps unsupported functions and libraries to their nearest replacements.
var alternatives = map[string]string{"xpcall": "pcall", "string.format": "a .. b", "string.gsub": "string.match", "table.getn": "#t",
	"table.unpack": "unpack", "math.random": "ARGV", "math.huge": "1/0", "cjson": "HSET", "cmsgpack": "HSET", "struct": "HSET"}

// growCost returns the cost of extending a table's array part up to key.
func growCost(key lua.LValue) float64 {
	if n, ok := key.(lua.LNumber); ok && n < maxArrayLen {
		return float64(n) / 16
	}
	return 0
}

// shiftCost returns the cost of a call such as table.insert, which may shift every element of the list in its first
// argument. It adds the cost of growing the list if the second argument is an index.
func shiftCost(L *lua.LState) float64 { return float64(L.CheckTable(1).MaxN())/16 + growCost(L.Get(2)) }

// repetition matches the parts of a Lua pattern that can cause backtracking.
var repetition = regexp.MustCompile(`(?s)(?:%.|[^()])[*+?-]|%[b1-9]`)

// matchCost returns an upper bound on the cost of a pattern search. Backtracking may try every starting position and
// every length for each repetition in the pattern, so the cost is proportional to the number of such combinations.
func matchCost(L *lua.LState) float64 {
	text, pattern := L.CheckString(1), L.CheckString(2)
	parts := float64(1 + len(repetition.FindAllString(pattern, -1)))
	return math.Pow(float64(len(text))+parts, parts) / math.Gamma(parts+1) * float64(len(pattern)) / 200
}

// overrides returns this package's own implementations of built-in functions, keyed by name. They provide the redis
// library, which gopher-lua lacks. They also replace tostring and the ".." operator, so that these two format numbers
// as standard Lua does.
func (m *machine) overrides() map[string]func(*lua.LState) lua.LValue {
	return map[string]func(*lua.LState) lua.LValue{
		concatGuard: func(L *lua.LState) lua.LValue {
			var all strings.Builder
			for i := 1; i <= 2; i++ {
				text, ok := textOf(L.Get(i))
				if !ok {
					L.RaiseError("attempt to concatenate a %s value", L.Get(i).Type())
				}
				all.WriteString(text)
			}
			return lua.LString(all.String())
		},
		"tostring": func(L *lua.LState) lua.LValue {
			text, _ := textOf(L.CheckAny(1))
			return lua.LString(text)
		},
		"redis.call": func(L *lua.LState) lua.LValue {
			v := m.execCommand(L)
			if t, ok := v.(*lua.LTable); ok && t.RawGetString("err") != lua.LNil {
				L.Error(t, 1)
			}
			return v
		},
		"redis.pcall":              m.execCommand,
		"redis.replicate_commands": func(*lua.LState) lua.LValue { return lua.LTrue },
		"redis.status_reply":       func(L *lua.LState) lua.LValue { return m.newFieldTable("ok", L.CheckString(1)) },
		"redis.error_reply": func(L *lua.LState) lua.LValue {
			text := strings.TrimPrefix(L.CheckString(1), "-")
			if !strings.Contains(text, " ") {
				text = "ERR " + text
			}
			return m.newFieldTable("err", text)
		},
	}
}

// newMachine returns an interpreter whose globals hold only the library functions that scripts may use.
func newMachine() *machine {
	m := &machine{Context: context.Background(), LState: lua.NewState(lua.Options{SkipOpenLibs: true, RegistrySize: maxArrayLen})}
	for _, open := range []lua.LGFunction{lua.OpenBase, lua.OpenString, lua.OpenTable, lua.OpenMath} {
		m.Push(m.NewFunction(open))
		m.Call(0, 0)
	}
	m.globals = m.NewTable()
	m.globals.RawSetString("_G", m.globals)
	m.SetGlobal("pcall", m.NewFunction(m.pcall))
	overrides := m.overrides()
	for name, cost := range functionCosts {
		library, short, ok := strings.Cut(name, ".")
		if !ok {
			library, short = "_G", name
		}
		f, ok := m.FindTable(m.G.Global, library, 0).(*lua.LTable).RawGetString(short).(*lua.LFunction)
		if impl := overrides[name]; impl != nil {
			f = m.NewFunction(func(L *lua.LState) int {
				L.Push(impl(L))
				return 1
			})
		} else if !ok {
			f = m.NewFunction((*lua.LState).GetTop) // the remaining guards (see concatGuard) return their arguments unchanged
		}
		counted := m.NewFunction(func(L *lua.LState) int {
			steps := cost(L)
			for i := range L.GetTop() {
				text, _ := L.Get(i + 1).(lua.LString)
				steps += float64(len(text))
			}
			m.charge(steps)
			return f.GFunction(L)
		})
		counted.Upvalues = f.Upvalues
		m.FindTable(m.globals, library, 0).(*lua.LTable).RawSetString(short, counted)
	}
	for _, name := range []string{"math", "redis", "string", "table", "_G"} {
		library := m.globals.RawGetString(name).(*lua.LTable)
		library.Metatable = m.readOnlyMetatable(m.NewFunction(func(L *lua.LState) int {
			if missing := L.ToString(2); name != "_G" || slices.Contains(unsupportedGlobals, missing) {
				feature := strings.TrimPrefix(name+"."+missing, "_G.")
				m.raiseUnsupported(feature, alternatives[feature])
			}
			L.RaiseError("Script attempted to access nonexistent global variable '%s'", L.ToString(2))
			return 0
		}))
		proxy := m.NewUserData() // unlike a table, userdata cannot be modified by library functions
		proxy.Metatable = m.readOnlyMetatable(library)
		m.globals.RawSetString(name, proxy)
	}
	m.SetMetatable(lua.LString(""), m.globals.RawGetString("string").(*lua.LUserData).Metatable)
	m.Env = m.NewTable()
	m.Env.Metatable = m.readOnlyMetatable(m.globals)
	m.SetContext(m)
	return m
}

// readOnlyMetatable returns a metatable that delegates reads to index and rejects writes.
func (m *machine) readOnlyMetatable(index lua.LValue) *lua.LTable {
	t := m.NewTable()
	t.RawSetString("__index", index)
	t.RawSetString("__newindex", m.NewFunction(func(L *lua.LState) int {
		L.RaiseError("Attempt to modify a readonly table")
		return 0
	}))
	return t
}
