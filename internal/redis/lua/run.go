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

	"lockstep/internal/redis"
)

// maxSteps limits the computation of one run. Each instruction counts as a step, and so does each byte of a string.
// Lock scripts take fewer than a thousand steps.
const maxSteps = 100_000

// machine is a Lua interpreter that is reused for successive runs. Scripts cannot modify the state that it keeps
// between them.
type machine struct {
	context.Context // gopher-lua calls Done before each instruction
	*lua.LState
	globals   *lua.LTable
	callRedis func(command []string) redis.Reply
	steps     float64 // a float, so that large costs cannot overflow

	unsupported *redis.UnsupportedError // unsupported feature that the script used; pcall cannot catch it
}

var machinePool = sync.Pool{New: func() any { return newMachine() }}

var (
	closedChan = make(chan struct{})
	errStopped = errors.New("ERR the script was stopped: it exceeded the limit on steps or memory")
)

func init() { close(closedChan) }

func (m *machine) Done() <-chan struct{} {
	m.steps++
	if m.overLimit() || m.unsupported != nil {
		return closedChan
	}
	return nil
}

func (m *machine) Err() error      { return errStopped }
func (m *machine) overLimit() bool { return !(m.steps <= maxSteps) }

// charge adds the cost of an operation to the step count before the operation runs. It raises a Lua error if the total
// exceeds maxSteps.
func (m *machine) charge(steps float64) {
	m.steps += max(steps, 0)
	if m.overLimit() {
		m.RaiseError("%v", errStopped)
	}
}

// Run runs the script and returns its result as a reply. It executes the script's commands by calling call. A failed
// command ends the script, unless it was sent with redis.pcall.
func (s *Script) Run(call func(command []string) redis.Reply, keys, args []string) (reply redis.Reply) {
	m := machinePool.Get().(*machine)
	m.callRedis, m.steps = call, 0
	m.Push(m.NewFunction(func(*lua.LState) int {
		m.globals.RawSetString("KEYS", m.newList(keys))
		m.globals.RawSetString("ARGV", m.newList(args))
		m.Push(m.NewFunctionFromProto(s.code))
		m.Call(0, 1)
		reply = m.toReply(m.Get(-1), 1)
		return 0
	}))
	luaErr, failed := errors.AsType[*lua.ApiError](m.PCall(0, 0, nil))
	switch {
	case m.unsupported != nil:
		return m.unsupported.Reply()
	case !failed:
		machinePool.Put(m)
		return reply
	case m.overLimit():
		return redis.Fail(redis.Error(errStopped.Error()))
	}
	text, _ := textOf(luaErr.Object)
	if t, ok := luaErr.Object.(*lua.LTable); ok {
		text, _ = textOf(t.RawGetString("err"))
	} else {
		text = "ERR " + text
	}
	for _, w := range errorTranslations {
		text = w.pattern.ReplaceAllString(text, w.replacement)
	}
	return redis.Fail(redis.Error(fmt.Sprintf("%s script: %s, on @%s.", singleLine(text), s.sha, scriptPosition.FindString(luaErr.StackTrace))))
}

var scriptPosition = regexp.MustCompile(`user_script:\d+`)

// errorTranslations rewrites gopher-lua's error messages into those of the reference Lua implementation.
var errorTranslations = []struct {
	pattern     *regexp.Regexp
	replacement string
}{
	{regexp.MustCompile(`(?s)index a non-table object\((\w+)\) with key .*`), "index a $1 value"},
	{regexp.MustCompile(`cannot perform \w+ operation between (?:number and )?(\w+).*`), "attempt to perform arithmetic on a $1 value"},
	{regexp.MustCompile(`(bad argument #\d+ to) (\w+)`), "$1 '$2'"},
}

func (m *machine) newList(texts []string) *lua.LTable {
	t := m.CreateTable(len(texts), 0)
	for _, text := range texts {
		m.charge(float64(maxSteps/maxArrayLen + len(text)))
		t.Append(lua.LString(text))
	}
	return t
}

// execCommand implements redis.pcall. It executes the command whose name and arguments are on the Lua stack, and
// returns the reply.
func (m *machine) execCommand(L *lua.LState) lua.LValue {
	if L.GetTop() == 0 {
		return m.newFieldTable("err", "ERR Please specify at least one argument for this redis lib call")
	}
	args := make([]string, L.GetTop())
	for i := range args {
		switch v := L.Get(i + 1).(type) {
		case lua.LString:
			args[i] = string(v)
		case lua.LNumber:
			args[i] = formatNumber(v, 17)
		default:
			return m.newFieldTable("err", "ERR Lua redis lib command arguments must be strings or integers")
		}
	}
	r := m.callRedis(args)
	if e := redis.AsUnsupported(r); e != nil {
		m.raiseUnsupported(e.Feature, e.Alternative)
	}
	return m.toLua(r)
}

// raiseUnsupported ends the script because it uses a feature that is not simulated.
func (m *machine) raiseUnsupported(feature, alternative string) {
	m.unsupported = &redis.UnsupportedError{Feature: feature, Alternative: alternative}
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

// pcall implements Lua's pcall function. As in Redis, it returns the error of a failed command as a string rather than
// a table.
func (m *machine) pcall(L *lua.LState) int {
	L.CheckAny(1)
	luaErr, ok := errors.AsType[*lua.ApiError](L.PCall(L.GetTop()-1, lua.MultRet, nil))
	if !ok {
		L.Insert(lua.LTrue, 1)
		return L.GetTop()
	}
	m.charge(float64(len(luaErr.StackTrace)))
	cause := luaErr.Object
	if t, ok := cause.(*lua.LTable); ok && t.RawGetString("err") != lua.LNil {
		cause = t.RawGetString("err")
	}
	L.Push(lua.LFalse)
	L.Push(cause)
	return 2
}

// toLua converts a Redis reply to a Lua value.
func (m *machine) toLua(r redis.Reply) lua.LValue {
	m.charge(float64(maxSteps/maxArrayLen + len(r.Text)))
	switch r.Kind {
	case redis.Integer:
		return lua.LNumber(r.Int)
	case redis.Bulk:
		return lua.LString(r.Text)
	case redis.Status:
		return m.newFieldTable("ok", r.Text)
	case redis.Failure:
		return m.newFieldTable("err", r.Text)
	case redis.Array:
		t := m.CreateTable(len(r.Items), 0)
		for _, item := range r.Items {
			t.Append(m.toLua(item))
		}
		return t
	}
	return lua.LFalse
}

func (m *machine) newFieldTable(key, text string) *lua.LTable {
	t := m.CreateTable(0, 1)
	t.RawSetString(key, lua.LString(text))
	return t
}

// toReply converts a script's result to a Redis reply. A list ends at its first nil, and numbers are truncated to
// integers.
func (m *machine) toReply(v lua.LValue, depth int) redis.Reply {
	m.charge(float64(depth))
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
			return redis.Fail(redis.Error(singleLine(string(text))))
		}
		if text, ok := v.RawGetString("ok").(lua.LString); ok {
			return redis.Reply{Kind: redis.Status, Text: singleLine(string(text))}
		}
		list := redis.Reply{Kind: redis.Array}
		for i := 1; v.RawGetInt(i) != lua.LNil; i++ {
			list.Items = append(list.Items, m.toReply(v.RawGetInt(i), depth+1))
		}
		return list
	}
	return redis.Reply{}
}

// singleLine replaces line breaks, which would terminate a status or error reply, with spaces.
func singleLine(text string) string { return strings.NewReplacer("\r", " ", "\n", " ").Replace(text) }

// textOf returns the text of v, and reports whether v is a string or a number. For a table, function or userdata it
// returns only the type name, because addresses differ between runs.
func textOf(v lua.LValue) (string, bool) {
	switch v := v.(type) {
	case lua.LString:
		return string(v), true
	case lua.LNumber:
		return formatNumber(v, 14), true
	case *lua.LTable, *lua.LFunction, *lua.LUserData:
		return v.Type().String(), false
	}
	return v.String(), false
}

// formatNumber formats n as Lua does, with the given number of significant digits.
func formatNumber(n lua.LNumber, precision int) string {
	return strings.ToLower(strings.TrimPrefix(strconv.FormatFloat(float64(n), 'g', precision, 64), "+"))
}
