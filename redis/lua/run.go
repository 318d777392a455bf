package lua

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"sync"

	lua "github.com/yuin/gopher-lua"

	"lockstep/internal/rediscmd"
	"lockstep/redis"
)

// mostSteps is how much one run may compute: an instruction is a step, and so is each byte of a text. Scripts of locks take less than
// a thousand.
const mostSteps = 100_000

// machine runs one script after the other. They can change nothing that it keeps.
type machine struct {
	context.Context // gopher-lua asks it before each instruction whether it is done
	*lua.LState
	globals *lua.LTable
	redis   func(command []string) redis.Reply
	steps   float64 // no product is too large for it

	unsupported *rediscmd.UnsupportedError // ends the script, even under pcall
}

var machines = sync.Pool{New: func() any { return newMachine() }}

var (
	stop       = make(chan struct{})
	errStopped = errors.New("ERR the script was stopped: it exceeded the limit on steps or memory")
)

func init() { close(stop) }

func (m *machine) Done() <-chan struct{} {
	if m.steps++; m.over() || m.unsupported != nil {
		return stop
	}
	return nil
}

func (m *machine) Err() error { return errStopped }
func (m *machine) over() bool { return !(m.steps <= mostSteps) }

// spend counts steps before they are taken.
func (m *machine) spend(steps float64) {
	if m.steps += max(steps, 0); m.over() {
		m.RaiseError("%v", errStopped)
	}
}

// Run runs the script. Its commands go to call, whose replies it gets. A command that fails ends it, unless it is called by
// redis.pcall.
func (s *Script) Run(call func(command []string) redis.Reply, keys, args []string) (reply redis.Reply) {
	m := machines.Get().(*machine)
	m.redis, m.steps = call, 0
	m.Push(m.NewFunction(func(*lua.LState) int {
		m.globals.RawSetString("KEYS", m.list(keys))
		m.globals.RawSetString("ARGV", m.list(args))
		m.Push(m.NewFunctionFromProto(s.code))
		m.Call(0, 1)
		reply = m.reply(m.Get(-1), 1)
		return 0
	}))
	var failed *lua.ApiError
	if err := m.PCall(0, 0, nil); m.unsupported != nil {
		return m.unsupported.Reply()
	} else if !errors.As(err, &failed) {
		machines.Put(m)
		return reply
	} else if m.over() {
		return redis.Fail(redis.Error(errStopped.Error()))
	}
	text, _ := textOf(failed.Object)
	if t, ok := failed.Object.(*lua.LTable); ok {
		text, _ = textOf(t.RawGetString("err"))
	} else {
		text = "ERR " + text
	}
	for _, w := range wordings {
		text = w.machine.ReplaceAllString(text, w.lua)
	}
	return redis.Fail(redis.Error(fmt.Sprintf("%s script: %s, on @%s.", line(text), s.sum, position.FindString(failed.StackTrace))))
}

var position = regexp.MustCompile(`user_script:\d+`)

// wordings are how gopher-lua says what is wrong, and how Lua does.
var wordings = []struct {
	machine *regexp.Regexp
	lua     string
}{
	{regexp.MustCompile(`(?s)index a non-table object\((\w+)\) with key .*`), "index a $1 value"},
	{regexp.MustCompile(`cannot perform \w+ operation between (?:number and )?(\w+).*`), "attempt to perform arithmetic on a $1 value"},
	{regexp.MustCompile(`(bad argument #\d+ to) (\w+)`), "$1 '$2'"},
}

func (m *machine) list(texts []string) *lua.LTable {
	t := m.CreateTable(len(texts), 0)
	for _, text := range texts {
		m.spend(float64(mostSteps/longestList + len(text)))
		t.Append(lua.LString(text))
	}
	return t
}

// command carries out a command of the script.
func (m *machine) command(L *lua.LState) lua.LValue {
	if L.GetTop() == 0 {
		return m.single("err", "ERR Please specify at least one argument for this redis lib call")
	}
	words := make([]string, L.GetTop())
	for i := range words {
		switch v := L.Get(i + 1).(type) {
		case lua.LString:
			words[i] = string(v)
		case lua.LNumber:
			words[i] = digits(v, 17)
		default:
			return m.single("err", "ERR Lua redis lib command arguments must be strings or integers")
		}
	}
	r := m.redis(words)
	if e := rediscmd.AsUnsupported(r); e != nil {
		m.refuse(e.Feature, e.Alternative)
	}
	return m.value(r)
}

// refuse ends the script because it uses something that is not simulated.
func (m *machine) refuse(feature, alternative string) {
	m.unsupported = &rediscmd.UnsupportedError{Feature: feature, Alternative: alternative}
	for level := 0; m.unsupported.Line <= 0; level++ {
		frame, ok := m.GetStack(level)
		if !ok {
			break
		}
		if _, err := m.GetInfo("l", frame, lua.LNil); err == nil {
			m.unsupported.Line = frame.CurrentLine
		}
	}
	m.RaiseError("%v", m.unsupported)
}

// pcall is Lua's pcall. As in Redis, the error of a command is returned as a string.
func (m *machine) pcall(L *lua.LState) int {
	L.CheckAny(1)
	failed, ok := errors.AsType[*lua.ApiError](L.PCall(L.GetTop()-1, lua.MultRet, nil))
	if !ok {
		L.Insert(lua.LTrue, 1)
		return L.GetTop()
	}
	m.spend(float64(len(failed.StackTrace)))
	cause := failed.Object
	if t, ok := cause.(*lua.LTable); ok && t.RawGetString("err") != lua.LNil {
		cause = t.RawGetString("err")
	}
	L.Push(lua.LFalse)
	L.Push(cause)
	return 2
}

// value is what a script gets for a reply.
func (m *machine) value(r redis.Reply) lua.LValue {
	m.spend(float64(mostSteps/longestList + len(r.Text)))
	switch r.Kind {
	case redis.Integer:
		return lua.LNumber(r.Int)
	case redis.Bulk:
		return lua.LString(r.Text)
	case redis.Status:
		return m.single("ok", r.Text)
	case redis.Failure:
		return m.single("err", r.Text)
	case redis.Array:
		t := m.CreateTable(len(r.Items), 0)
		for _, item := range r.Items {
			t.Append(m.value(item))
		}
		return t
	}
	return lua.LFalse
}

func (m *machine) single(key, text string) *lua.LTable {
	t := m.CreateTable(0, 1)
	t.RawSetString(key, lua.LString(text))
	return t
}

// reply makes a reply of what a script returns. A list ends at its first nil, and numbers lose what is behind the point.
func (m *machine) reply(v lua.LValue, depth int) redis.Reply {
	m.spend(float64(depth))
	switch v := v.(type) {
	case lua.LBool:
		if v {
			return redis.Number(1)
		}
	case lua.LNumber:
		return redis.Number(int64(v))
	case lua.LString:
		return redis.Text(string(v))
	case *lua.LTable:
		if text, ok := v.RawGetString("err").(lua.LString); ok {
			return redis.Fail(redis.Error(line(string(text))))
		}
		if text, ok := v.RawGetString("ok").(lua.LString); ok {
			return redis.Reply{Kind: redis.Status, Text: line(string(text))}
		}
		list := redis.Reply{Kind: redis.Array}
		for i := 1; v.RawGetInt(i) != lua.LNil; i++ {
			list.Items = append(list.Items, m.reply(v.RawGetInt(i), depth+1))
		}
		return list
	}
	return redis.Reply{}
}

// line is a text without ends of lines, which would end a reply.
func line(text string) string { return strings.NewReplacer("\r", " ", "\n", " ").Replace(text) }

// textOf gives the text of a string or a number, and tells whether it is one. Of something else it is what that is, without its address,
// which differs from run to run.
func textOf(v lua.LValue) (string, bool) {
	switch v := v.(type) {
	case lua.LString:
		return string(v), true
	case lua.LNumber:
		return digits(v, 14), true
	case *lua.LTable, *lua.LFunction, *lua.LUserData:
		return v.Type().String(), false
	}
	return v.String(), false
}

// digits writes a number as Lua does.
func digits(n lua.LNumber, most int) string {
	return strings.ToLower(strings.TrimPrefix(strconv.FormatFloat(float64(n), 'g', most, 64), "+"))
}
