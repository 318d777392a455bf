package lock

import (
	"errors"
	"slices"
	"strconv"

	"go.starlark.net/starlark"

	"lockstep/redis"
	"lockstep/redis/lua"
)

func scriptSHA(_ *Lock, _ *starlark.Thread, a arguments) (starlark.Value, error) {
	script, err := lua.Read(textOf(a.of(0)))
	if err != nil {
		return nil, problem("Lua syntax error: %v", err)
	}
	return starlark.String(script.SHA()), nil
}

// registerScript returns a function that calls a script by its SHA-1, and loads it if the server does not have it.
func (c client) registerScript(_ *Lock, _ *starlark.Thread, source arguments) (starlark.Value, error) {
	w := redisWord("script(keys = …, args = …)", func(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
		sha, err := scriptSHA(l, t, source)
		if err != nil {
			return nil, err
		}
		names := texts(a.of(0))
		call := request{slices.Concat([]string{"EVALSHA", textOf(sha), strconv.Itoa(len(names))}, names, texts(a.of(1))), asIs}
		if v, err := c.submit(l, t, call); !errors.Is(err, redis.ErrNoScript) {
			return v, err
		}
		remember(t, starlark.True)
		if _, err := c.do(l, t, "SCRIPT", "LOAD", textOf(source.of(0))); err != nil {
			return nil, err
		}
		return c.submit(l, t, call)
	})
	w.receiver = source.of(0)
	return w, nil
}
