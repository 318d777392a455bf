package recipe

import (
	"errors"
	"slices"
	"strconv"

	"go.starlark.net/starlark"

	"lockstep/internal/redis"
	"lockstep/internal/redis/lua"
)

func scriptSHA(_ *Lock, _ *starlark.Thread, a arguments) (starlark.Value, error) {
	script, err := lua.Read(textOf(a.get(0)))
	if err != nil {
		return nil, diagnosticf("Lua syntax error: %v", err)
	}
	return starlark.String(script.SHA()), nil
}

// registerScript implements "register_script". It returns a built-in that runs the script by its SHA-1 digest, and
// loads the script first if the server does not have it.
func (s redisServer) registerScript(_ *Lock, _ *starlark.Thread, source arguments) (starlark.Value, error) {
	b := newRedisBuiltin("script(keys = …, args = …)", func(l *Lock, t *starlark.Thread, a arguments) (starlark.Value, error) {
		sha, err := scriptSHA(l, t, source)
		if err != nil {
			return nil, err
		}
		names := textsOf(t, a.get(0))
		call := redisRequest{slices.Concat([]string{"EVALSHA", textOf(sha), strconv.Itoa(len(names))}, names, textsOf(t, a.get(1))), asIs}
		if v, err := s.submit(l, t, call); !errors.Is(err, redis.ErrNoScript) {
			return v, err
		}
		retainOperands(t, starlark.True)
		if _, err := s.do(l, t, "SCRIPT", "LOAD", textOf(source.get(0))); err != nil {
			return nil, err
		}
		return s.submit(l, t, call)
	})
	b.receiver = source.get(0)
	return b, nil
}
