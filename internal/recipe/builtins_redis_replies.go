package recipe

import (
	"slices"
	"strconv"

	"go.starlark.net/starlark"

	"lockstep/internal/redis"
)

// replyValue converts a Redis reply to a Starlark value.
func replyValue(r redis.Reply) starlark.Value {
	switch r.Kind {
	case redis.Nil:
		return starlark.None
	case redis.Integer:
		return starlark.MakeInt64(r.Int)
	case redis.Array:
		var list []starlark.Value
		for _, item := range r.Items {
			list = append(list, replyValue(item))
		}
		return starlark.NewList(list)
	}
	return starlark.String(r.Text)
}

func asIs(_ []string, r redis.Reply) starlark.Value   { return replyValue(r) }
func asBool(_ []string, r redis.Reply) starlark.Value { return replyValue(r).Truth() }

func asSetResult(args []string, r redis.Reply) starlark.Value {
	if slices.Contains(args[3:], "GET") {
		return replyValue(r)
	}
	return replyValue(r).Truth()
}

func asDeleteResult(args []string, r redis.Reply) starlark.Value {
	if len(args) > 2 {
		return replyValue(r)
	}
	return replyValue(r).Truth()
}

func asTuple(_ []string, r redis.Reply) starlark.Value {
	if list, ok := replyValue(r).(*starlark.List); ok {
		return starlark.Tuple(slices.Collect(list.Elements()))
	}
	return starlark.None
}

func asDict(_ []string, r redis.Reply) starlark.Value {
	d := starlark.NewDict(len(r.Items) / 2)
	for pair := range slices.Chunk(r.Items, 2) {
		_ = d.SetKey(starlark.String(pair[0].Text), replyValue(pair[1])) // a string is always hashable
	}
	return d
}

func asScore(_ []string, r redis.Reply) starlark.Value {
	if f, err := strconv.ParseFloat(r.Text, 64); err == nil {
		return starlark.Float(f)
	}
	return replyValue(r)
}

func asScoredMembers(_ []string, r redis.Reply) starlark.Value {
	var members []starlark.Value
	for pair := range slices.Chunk(r.Items, 2) {
		members = append(members, starlark.Tuple{replyValue(pair[0]), asScore(nil, pair[1])})
	}
	return starlark.NewList(members)
}

func asRange(args []string, r redis.Reply) starlark.Value {
	if slices.Contains(args[4:], "WITHSCORES") {
		return asScoredMembers(args, r)
	}
	return replyValue(r)
}
